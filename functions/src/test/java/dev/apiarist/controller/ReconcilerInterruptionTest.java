package dev.apiarist.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.PortRange;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.TaskTemplate.HostPort;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.port.LoadBalancer.TargetGroup;
import dev.apiarist.controller.ingress.PublishedPorts;
import dev.apiarist.fake.FakeLoadBalancer;
import dev.apiarist.fake.Interruptions;
import dev.apiarist.node.NodeLifecyclePolicy;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.Decision;
import dev.apiarist.store.Upgrade;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Kills the function before each of its calls to other services. The queue then delivers the
 * message again, and the final state must be the same as without the interruption.
 */
@Execution(ExecutionMode.CONCURRENT)
@Tag("simulation")
class ReconcilerInterruptionTest {
  @Test
  void aPassWithoutChangesReadsEachListOnce() {
    LifecycleTestCluster cluster =
        play(
            ReconcilerInterruptionTest::join, settled -> settled.nextMinute(), Interruptions.NEVER);
    cluster.interruptions.killBeforeCall(Interruptions.NEVER);

    cluster.pass();

    assertThat(cluster.interruptions.calls())
        .filteredOn(
            call ->
                call.startsWith("AutoScalingGroups.")
                    || call.startsWith("Instances.")
                    || call.startsWith("SwarmClient."))
        .containsExactly("AutoScalingGroups.groups", "SwarmClient.nodes", "SwarmClient.state");
  }

  @TestFactory
  List<DynamicTest> joinOfAWorkerKilledAtAnyCall() {
    return atEveryCall(cluster -> {}, ReconcilerInterruptionTest::join);
  }

  @TestFactory
  List<DynamicTest> joinOfAManagerKilledAtAnyCall() {
    return atEveryCall(
        cluster -> {},
        cluster -> {
          cluster.asg.resize(cluster.managers, 4, 4);
          cluster.runUntilIdle();
        });
  }

  @TestFactory
  List<DynamicTest> abandonedJoinKilledAtAnyCall() {
    return atEveryCall(
        cluster -> {},
        cluster -> {
          cluster.nothingBoots = true;
          cluster.asg.setDesiredCapacity(cluster.web, 2);
          for (int i = 0; i < NodeLifecyclePolicy.MAX_ABANDONED_LAUNCHES; i++) {
            cluster.step();
            cluster.asg.view(cluster.web).members().stream()
                .filter(Group.Member::isLaunching)
                .forEach(member -> cluster.bootstrapFails(member.instance(), "no disk"));
            cluster.run(Duration.ofMinutes(1));
          }
          cluster.runUntilIdle();
        });
  }

  @TestFactory
  List<DynamicTest> terminationOfAWorkerKilledAtAnyCall() {
    return atEveryCall(
        ReconcilerInterruptionTest::join,
        cluster -> {
          cluster.asg.terminate(worker(cluster), true);
          cluster.runUntilIdle();
        });
  }

  @TestFactory
  List<DynamicTest> terminationOfATargetKilledAtAnyCall() {
    return atEveryCall(
        cluster -> {
          cluster.loadBalancer.listen(80, "TCP");
          join(cluster);
          cluster.run(FakeLoadBalancer.DELAY.plusMinutes(1));
        },
        cluster -> {
          TargetGroup http = cluster.loadBalancer.targetGroups().getFirst();
          cluster.asg.terminate(worker(cluster), true);
          for (int i = 0; i < 28; i++) {
            // Most of the passes in which the drain only waits are left out.
            cluster.controllerIsDown = i >= 4 && i < 22;
            cluster.step();
            assertThat(cluster.loadBalancer.connected(http))
                .isNotEmpty()
                .noneMatch(it -> cluster.node(it).availability() == Node.Availability.DRAIN);
          }
          cluster.runUntilIdle();
        });
  }

  @TestFactory
  List<DynamicTest> publishedPortsKilledAtAnyCall() {
    return atEveryCall(
        cluster -> cluster.allowPublishing(new PortRange(8000, 8999)),
        cluster -> {
          ServiceId web = cluster.swarm.services().getFirst().id();
          for (int port : List.of(8080, 8081)) {
            cluster.swarm.change(web, it -> it.ingressPort(new HostPort("tcp", port)));
            cluster.runUntilIdle();
          }
          for (int minute = 0; minute < 3; minute++) {
            cluster.clock.advance(PublishedPorts.CLOSE_AFTER);
            cluster.runUntilIdle();
          }
          assertThat(cluster.loadBalancer.openedTargetGroups()).hasSize(1);
        });
  }

  @TestFactory
  List<DynamicTest> forcedTerminationKilledAtAnyCall() {
    return atEveryCall(
        cluster -> {
          join(cluster);
          cluster.policy = LifecycleTestCluster.SHORT_DRAIN_TIMEOUT;
          cluster.swarm.ignoreStopSignals(cluster.node(worker(cluster)).id());
        },
        cluster -> {
          cluster.asg.terminate(worker(cluster), true);
          cluster.run(Duration.ofMinutes(2));
          cluster.runUntilIdle();
        });
  }

  @TestFactory
  List<DynamicTest> terminationOfAManagerKilledAtAnyCall() {
    return atEveryCall(
        cluster -> {},
        cluster -> {
          InstanceId manager = cluster.asg.view(cluster.managers).members().get(1).instance();
          cluster.asg.terminate(manager, false);
          cluster.runUntilIdle();
          cluster.runUntilIdle();
        });
  }

  /** Removes two managers and replaces a worker. */
  @TestFactory
  List<DynamicTest> upgradeKilledAtAnyCall() {
    return atEveryCall(
        cluster -> cluster.policy = LifecycleTestCluster.SHORT_WATCH,
        cluster -> {
          cluster.asg.resize(cluster.managers, 1, 1);
          cluster.asg.setTemplateVersion(cluster.web, "2");
          new Upgrade.Request("1", 0, false, true, Map.of())
              .write(new ControllerMemory(cluster.leases, cluster.clock.instant()));
          cluster.runUntilIdle();
        });
  }

  @TestFactory
  List<DynamicTest> terminationOfADeadManagerKilledAtAnyCall() {
    return atEveryCall(
        cluster -> {},
        cluster -> {
          InstanceId manager = cluster.asg.view(cluster.managers).members().get(1).instance();
          cluster.swarm.kill(cluster.node(manager).id());
          cluster.asg.kill(manager);
          cluster.runUntilIdle();
          cluster.runUntilIdle();
        });
  }

  @TestFactory
  List<DynamicTest> aKilledControllerIsReplacedBeforeAnyHookExpires() {
    String finalState =
        finalStateWithoutPlacement(
            play(
                ReconcilerInterruptionTest::join,
                ReconcilerInterruptionTest::joinAndLeave,
                Interruptions.NEVER));
    return atEveryCallOfAController(
        index -> {
          LifecycleTestCluster disturbed =
              play(
                  ReconcilerInterruptionTest::join,
                  ReconcilerInterruptionTest::joinAndLeave,
                  index);
          assertThat(disturbed.kills).isEqualTo(1);
          assertThat(disturbed.outage).isLessThanOrEqualTo(Duration.ofSeconds(190));
          assertThat(finalStateWithoutPlacement(disturbed)).isEqualTo(finalState);
        });
  }

  @TestFactory
  List<DynamicTest> aSecondControllerThatStartsAtAnyCallChangesNothing() {
    String finalState =
        finalState(
            play(
                ReconcilerInterruptionTest::join,
                ReconcilerInterruptionTest::joinAndLeave,
                Interruptions.NEVER));
    return atEveryCallOfAController(
        index -> {
          LifecycleTestCluster disturbed =
              play(
                  cluster -> {
                    join(cluster);
                    cluster.interruptions.beforeCall(index, () -> cluster.invoke(true));
                  },
                  ReconcilerInterruptionTest::joinAndLeave);
          assertThat(finalState(disturbed)).isEqualTo(finalState);
        });
  }

  /**
   * Returns the final state without the placement of tasks, which depends on the nodes that are
   * there at the time.
   */
  private static String finalStateWithoutPlacement(LifecycleTestCluster cluster) {
    long serving = cluster.swarm.serving(cluster.swarm.services().getFirst().id());
    return finalState(cluster).replaceAll(" serving \\d+", "") + "\nserving " + serving;
  }

  private static List<DynamicTest> atEveryCallOfAController(IntConsumer test) {
    List<String> calls =
        play(
                ReconcilerInterruptionTest::join,
                ReconcilerInterruptionTest::joinAndLeave,
                Interruptions.NEVER)
            .interruptions
            .calls();
    return Interruptions.testEach(calls, test);
  }

  /**
   * Lets a worker join while another one is terminated, with scheduled invocations of the function.
   */
  private static void joinAndLeave(LifecycleTestCluster cluster) {
    // Whether the service is rebalanced depends on the order of join and termination, so it opts
    // out.
    ServiceId web = cluster.swarm.services().getFirst().id();
    cluster.swarm.change(web, service -> service.labels(Map.of()));
    cluster.asg.setDesiredCapacity(cluster.web, 3);
    cluster.asg.terminate(cluster.asg.view(cluster.web).members().getFirst().instance());
    cluster.runInvocations(Duration.ofMinutes(6));
  }

  private static List<DynamicTest> atEveryCall(
      Consumer<LifecycleTestCluster> before, Consumer<LifecycleTestCluster> scenario) {
    LifecycleTestCluster undisturbed = play(before, scenario, Interruptions.NEVER);
    String finalState = finalState(undisturbed);
    List<String> calls = undisturbed.interruptions.calls();
    assertThat(calls).hasSizeGreaterThan(10);
    return Interruptions.testEach(
        calls,
        index -> {
          LifecycleTestCluster disturbed = play(before, scenario, index);
          assertThat(disturbed.kills).isEqualTo(1);
          assertThat(finalState(disturbed)).isEqualTo(finalState);
        });
  }

  private static LifecycleTestCluster play(
      Consumer<LifecycleTestCluster> before, Consumer<LifecycleTestCluster> scenario, int killAt) {
    return play(
        cluster -> {
          before.accept(cluster);
          cluster.interruptions.killBeforeCall(killAt);
        },
        scenario);
  }

  private static LifecycleTestCluster play(
      Consumer<LifecycleTestCluster> before, Consumer<LifecycleTestCluster> scenario) {
    LifecycleTestCluster cluster = LifecycleTestCluster.withThreeManagers();
    cluster.workers(1);
    cluster.swarm.createService("web", 4, Map.of("com.df.reschedule", "true"), List.of());
    cluster.swarm.settle();
    before.accept(cluster);
    scenario.accept(cluster);
    return cluster;
  }

  private static void join(LifecycleTestCluster cluster) {
    cluster.launch(1);
    cluster.runUntilIdle();
  }

  private static InstanceId worker(LifecycleTestCluster cluster) {
    return cluster.asg.view(cluster.web).members().get(1).instance();
  }

  /**
   * Describes the final state, without times and without the number of waiting entries in the
   * journal.
   */
  private static String finalState(LifecycleTestCluster cluster) {
    List<String> lines = new ArrayList<>();
    for (Group group : cluster.asg.view()) {
      lines.add(group.shortName() + " desired " + group.desired() + " " + group.members());
    }
    cluster
        .swarm
        .nodes()
        .forEach(
            node ->
                lines.add(
                    node.id()
                        + " "
                        + node.role()
                        + " "
                        + node.availability()
                        + " "
                        + node.state()
                        + " "
                        + node.manager()
                        + " "
                        + new TreeMap<>(node.nodeLabels())
                        + " serving "
                        + cluster.swarm.servingOn(node.id()).size()));
    cluster
        .swarm
        .services()
        .forEach(it -> lines.add(it.name() + " " + it.labels() + " " + it.constraints()));
    lines.add("moved " + cluster.swarm.surges());
    lines.add("managers " + cluster.parameters.get(List.of("managers")));
    lines.add("answers " + cluster.asg.answers().stream().map(String::valueOf).sorted().toList());
    cluster
        .loadBalancer
        .targetGroups()
        .forEach(it -> lines.add(it.name() + " " + cluster.loadBalancer.registered(it)));
    lines.add("in progress " + cluster.inProgress);
    lines.add("decisions " + decisions(cluster));
    return String.join("\n", lines);
  }

  private static Set<String> decisions(LifecycleTestCluster cluster) {
    return cluster.journal.decisions().stream()
        .filter(decision -> decision.outcome() != Decision.Outcome.WAITING)
        .map(decision -> decision.kind() + " " + decision.subject() + " " + decision.outcome())
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
