package dev.apiarist.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.controller.LifecycleTestCluster;
import dev.apiarist.pass.ManagerChange;
import dev.apiarist.pass.Quorum;
import dev.apiarist.store.Decision;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

class TerminationHandlerManagersTest {
  private final LifecycleTestCluster cluster = LifecycleTestCluster.withThreeManagers();

  @Nested
  class AManager {
    private final List<InstanceId> managers =
        cluster.asg.view(cluster.managers).members().stream().map(Group.Member::instance).toList();
    private final InstanceId leaving = managers.get(1);

    @Test
    void isDemotedDrainedAndRemovedAndItsSuccessorJoins() {
      NodeId node = cluster.node(leaving).id();
      cluster.asg.terminate(leaving, false);
      cluster.runUntilIdle();
      cluster.runUntilIdle();

      assertThat(cluster.state(leaving)).isEqualTo("gone");
      assertThat(cluster.swarm.nodes()).noneMatch(it -> it.id().equals(node));
      assertThat(Quorum.of(cluster.swarm.nodes())).isEqualTo(new Quorum(3, 3));
      assertThat(cluster.parameters.get(List.of("managers")).get("managers"))
          .doesNotContain(leaving.value());
    }

    @Test
    void neverLeavesOnlyTwoManagersIfItsSuccessorJoins() {
      cluster.asg.terminate(leaving, false);
      for (int i = 0; i < 60; i++) {
        cluster.step();
        assertThat(Quorum.of(cluster.swarm.nodes()).reachable()).isGreaterThanOrEqualTo(3);
      }

      assertThat(cluster.state(leaving)).isEqualTo("gone");
    }

    @Test
    void leavesAfterHalfTheDrainTimeoutIfNoSuccessorJoins() {
      cluster.asg.terminate(leaving, false);
      cluster.nothingBoots = true;
      cluster.run(Duration.ofMinutes(7));
      assertThat(cluster.node(leaving).role()).isEqualTo(Node.Role.MANAGER);

      cluster.run(Duration.ofMinutes(2));
      assertThat(cluster.state(leaving)).isEqualTo("gone");
      assertThat(decisions(leaving).getLast().outcome()).isEqualTo(Decision.Outcome.DONE);
    }

    /** An active node would get some of the additional tasks. */
    @Test
    void isCordonedBeforeItsTasksMove() {
      ServiceId web = cluster.swarm.createService("web", 6, Map.of(), List.of());
      managers.forEach(
          it ->
              cluster.swarm.changeNode(
                  cluster.node(it).id(), NodeChange.availability(Node.Availability.ACTIVE)));
      cluster.swarm.settle();
      cluster.asg.terminate(leaving, false);
      for (int i = 0; i < 100 && !cluster.swarm.service(web.value()).hasSurge(); i++) {
        cluster.step();
      }

      assertThat(cluster.swarm.service(web.value()).hasSurge()).isTrue();
      assertThat(cluster.node(leaving).availability()).isEqualTo(Node.Availability.PAUSE);
    }

    @Test
    void handsOverItsLeadership() {
      cluster.asg.terminate(managers.getFirst(), false);
      cluster.runUntilIdle();
      cluster.runUntilIdle();

      assertThat(cluster.state(managers.getFirst())).isEqualTo("gone");
      assertThat(Quorum.of(cluster.swarm.nodes())).isEqualTo(new Quorum(3, 3));
    }

    @Test
    void isReplacedIfItWasRestoredFromABackupAndNoWorkerLooksForIt() {
      NodeId worker = cluster.node(cluster.workers(1).getFirst()).id();
      NodeId node = cluster.node(leaving).id();
      cluster.swarm.kill(node);
      cluster.instances.assignAddress(cluster.instances.get(leaving).network(), "10.0.1.9");
      cluster.pass();
      cluster.swarm.setAddress(node, "10.0.1.9");
      cluster.swarm.revive(node);
      cluster.swarm.state(worker, Node.State.UNKNOWN);
      cluster.run(Duration.ofMinutes(5));
      assertThat(cluster.state(leaving)).isEqualTo("InService");

      cluster.swarm.revive(worker);
      cluster.run(Duration.ofMinutes(5));

      assertThat(cluster.state(leaving)).isEqualTo("gone");
      assertThat(Quorum.of(cluster.swarm.nodes())).isEqualTo(new Quorum(3, 3));
    }

    @Test
    void staysAlthoughItWasRestoredIfItIsProtected() {
      NodeId node = cluster.node(leaving).id();
      Map<String, String> label = Map.of(LabelKeys.PROTECT, "true");
      cluster.swarm.changeNode(
          node, new NodeChange(Optional.empty(), Optional.empty(), label, Set.of()));
      cluster.swarm.kill(node);
      cluster.instances.assignAddress(cluster.instances.get(leaving).network(), "10.0.1.9");
      cluster.pass();
      cluster.swarm.setAddress(node, "10.0.1.9");
      cluster.swarm.revive(node);
      cluster.run(Duration.ofMinutes(5));
      assertThat(cluster.state(leaving)).isEqualTo("InService");

      cluster.swarm.changeNode(node, NodeChange.withoutLabel(LabelKeys.PROTECT));
      cluster.run(Duration.ofMinutes(5));

      assertThat(cluster.state(leaving)).isEqualTo("gone");
    }

    @Test
    void staysAlthoughItWasRestoredWhileItRunsReplicas() {
      NodeId node = cluster.node(leaving).id();
      NodeChange activation = NodeChange.availability(Node.Availability.ACTIVE);
      cluster.swarm.changeNode(node, activation);
      ServiceId tool =
          cluster.swarm.createService("tool", 1, Map.of(), List.of("node.role==manager"));
      cluster.swarm.kill(node);
      cluster.instances.assignAddress(cluster.instances.get(leaving).network(), "10.0.1.9");
      cluster.pass();
      cluster.swarm.setAddress(node, "10.0.1.9");
      cluster.swarm.revive(node);
      cluster.swarm.settle();
      cluster.run(Duration.ofMinutes(5));
      assertThat(cluster.state(leaving)).isEqualTo("InService");

      cluster.swarm.changeNode(cluster.node(managers.get(2)).id(), activation);
      cluster.run(Duration.ofMinutes(5));

      assertThat(cluster.state(leaving)).isEqualTo("InService");
      assertThat(cluster.swarm.serving(tool)).isEqualTo(1);
      assertThat(cluster.journal.decisions(DecisionKind.CONTROLLER))
          .map(Decision::reason)
          .anyMatch(it -> it.contains("no other manager takes tasks"))
          .anyMatch(it -> it.endsWith("it runs tool"));
    }

    @Test
    void isNotRemovedWhileAnotherIsUnreachable() {
      cluster.asg.suspend(cluster.managers, "Launch");
      cluster.swarm.setReachable(cluster.node(managers.get(2)).id(), false);
      cluster.asg.terminate(leaving, false);
      cluster.run(Duration.ofMinutes(30));

      assertThat(cluster.state(leaving)).isEqualTo("Terminating:Wait");
      assertThat(cluster.node(leaving).manager()).isPresent();
      assertThat(decisions(leaving))
          .filteredOn(decision -> decision.outcome() == Decision.Outcome.REFUSED)
          .first()
          .extracting(Decision::reason)
          .asString()
          .startsWith("QUORUM_AT_RISK")
          .contains("another manager is unreachable (2 of 3 are reachable)");

      cluster.swarm.setReachable(cluster.node(managers.get(2)).id(), true);
      cluster.run(Duration.ofMinutes(2));
      assertThat(cluster.state(leaving)).isEqualTo("gone");
    }

    @Test
    void isDemotedRemovedAndReplacedWhenDead() {
      NodeId node = cluster.node(leaving).id();
      cluster.swarm.kill(node);
      cluster.asg.kill(leaving);
      cluster.runUntilIdle();
      cluster.runUntilIdle();

      assertThat(cluster.swarm.nodes()).noneMatch(it -> it.id().equals(node));
      assertThat(Quorum.of(cluster.swarm.nodes())).isEqualTo(new Quorum(3, 3));
    }

    @Test
    void isNotDemotedWhileAnotherIsBeingDemoted() {
      cluster.asg.suspend(cluster.managers, "Launch");
      cluster.asg.terminate(leaving, false);
      cluster.asg.terminate(managers.get(2), false);
      cluster.pass();

      assertThat(cluster.swarm.nodes())
          .filteredOn(node -> node.role() == Node.Role.MANAGER)
          .hasSize(2);
    }

    /** Swarm cannot complete the demotion. */
    @Test
    void isPromotedAgainIfAnotherFailsDuringItsDemotion() {
      cluster.asg.suspend(cluster.managers, "Launch");
      cluster.asg.terminate(leaving, false);
      cluster.pass();
      assertThat(cluster.node(leaving).role()).isEqualTo(Node.Role.WORKER);

      cluster.swarm.setReachable(cluster.node(managers.get(2)).id(), false);
      cluster.run(Duration.ofMinutes(1));

      assertThat(cluster.node(leaving).role()).isEqualTo(Node.Role.MANAGER);
    }

    @Test
    void isNotDemotedWhileAnotherHoldsTheLease() {
      cluster.asg.suspend(cluster.managers, "Launch");
      InstanceId other = new InstanceId("i-0123456789abcdef0");
      ManagerChange change = cluster.cluster().managerChange();
      assertThat(change.begin(other)).isEmpty();
      cluster.asg.terminate(leaving, false);
      cluster.run(Duration.ofMinutes(1));
      assertThat(cluster.node(leaving).role()).isEqualTo(Node.Role.MANAGER);
      assertThat(decisions(leaving).getLast().reason())
          .isEqualTo(
              "managers change one at a time, and i-0123456789abcdef0 is joining or leaving");

      cluster.run(ManagerChange.TERM);
      assertThat(cluster.state(leaving)).isEqualTo("gone");
    }

    @Test
    void keepsTheLeaseUntilItIsAPlainWorker() {
      cluster.asg.suspend(cluster.managers, "Launch");
      cluster.asg.terminate(leaving, false);
      cluster.pass();
      InstanceId other = managers.get(2);
      ManagerChange change = cluster.cluster().managerChange();
      assertThat(cluster.node(leaving).manager()).isPresent();
      assertThat(change.begin(other)).isPresent();
      change.end(other);
      assertThat(change.begin(other)).isPresent();

      cluster.run(Duration.ofSeconds(15));
      assertThat(change.begin(other)).isEmpty();
    }

    @Test
    void isNotDemotedInTheFirstMinuteAfterTheLeaderChanged() {
      cluster.asg.suspend(cluster.managers, "Launch");
      NodeId node = cluster.node(leaving).id();
      cluster.swarm.changeLeader(cluster.node(managers.get(2)).id());
      cluster.swarm.nodes().forEach(it -> cluster.swarm.state(it.id(), Node.State.READY));
      cluster.asg.terminate(leaving, false);
      cluster.run(Duration.ofSeconds(55));
      assertThat(cluster.node(leaving).role()).isEqualTo(Node.Role.MANAGER);
      assertThat(decisions(leaving).getLast().reason())
          .startsWith("the managers changed their leader");

      cluster.run(Duration.ofMinutes(1));
      assertThat(cluster.swarm.nodes()).noneMatch(it -> it.id().equals(node));
    }

    @Test
    void isNotRemovedWhenOnlyOneManagerWouldRemain() {
      cluster.swarm.changeNode(
          cluster.node(managers.get(2)).id(), NodeChange.role(Node.Role.WORKER));
      cluster.swarm.tick();
      cluster.asg.suspend(cluster.managers, "Launch");
      cluster.asg.terminate(leaving, false);
      cluster.run(Duration.ofMinutes(30));

      assertThat(cluster.node(leaving).manager()).isPresent();
      assertThat(cluster.state(leaving)).isEqualTo("Terminating:Wait");
    }

    @Test
    void isReleasedWithoutASwarmWhenItsInstanceIsTerminated() {
      cluster.asg.kill(leaving);
      cluster.swarm.setUnresponsive(true);
      cluster.step();

      assertThat(cluster.state(leaving)).isEqualTo("gone");
      assertThat(decisions(leaving).getLast().outcome()).isEqualTo(Decision.Outcome.FORCED);
    }

    @Test
    void isRemovedAfterItsHookTimedOut() {
      cluster.asg.suspend(cluster.managers, "Launch");
      cluster.asg.terminate(leaving, false);
      cluster.controllerIsDown = true;
      cluster.run(Duration.ofMinutes(6));
      cluster.controllerIsDown = false;
      assertThat(cluster.state(leaving)).isEqualTo("Terminating:Retained");
      assertThat(cluster.node(leaving).manager()).isPresent();

      for (int i = 0; i < 8; i++) {
        cluster.pass();
        cluster.run(Duration.ofSeconds(30));
      }
      assertThat(cluster.state(leaving)).isEqualTo("gone");
      assertThat(cluster.swarm.nodesOf(leaving)).isEmpty();
      assertThat(Quorum.of(cluster.swarm.nodes())).isEqualTo(new Quorum(2, 2));
      cluster
          .journal
          .assertDecisions(DecisionKind.LEAVE, Subject.of(leaving), Decision.Outcome.FAILED)
          .singleElement()
          .extracting(Decision::reason)
          .asString()
          .startsWith("its termination hook timed out");
    }

    @Test
    void staysAMemberWhileTheQuorumNeedsItEvenWhenRetained() {
      cluster.asg.suspend(cluster.managers, "Launch");
      cluster.asg.terminate(leaving, false);
      cluster.controllerIsDown = true;
      cluster.run(Duration.ofMinutes(6));
      cluster.controllerIsDown = false;
      cluster.swarm.setReachable(cluster.node(managers.get(2)).id(), false);
      for (int i = 0; i < 8; i++) {
        cluster.pass();
        cluster.run(Duration.ofSeconds(30));
      }

      assertThat(cluster.state(leaving)).isEqualTo("Terminating:Retained");
      assertThat(cluster.node(leaving).role()).isEqualTo(Node.Role.MANAGER);
    }
  }

  @Nested
  class ASingleManager {
    private final LifecycleTestCluster alone = new LifecycleTestCluster();
    private final InstanceId leaving;

    ASingleManager() {
      alone.asg.create("managers", Node.Role.MANAGER, 1, 3, Map.of());
      alone.runUntilIdle();
      leaving = alone.asg.view(alone.managers).members().getFirst().instance();
    }

    @Test
    void isReplacedByItsSuccessor() {
      alone.asg.terminate(leaving, false);
      alone.run(Duration.ofMinutes(5));

      assertThat(alone.state(leaving)).isEqualTo("gone");
      assertThat(alone.swarm.nodesOf(leaving)).isEmpty();
      assertThat(Quorum.of(alone.swarm.nodes())).isEqualTo(new Quorum(1, 1));
    }

    @Test
    void staysWhileTheLaunchOfItsSuccessorMayStillBeAbandoned() {
      alone.asg.waitForOtherHooks();
      alone.asg.terminate(leaving, false);
      alone.run(Duration.ofMinutes(5));

      assertThat(Quorum.of(alone.swarm.nodes())).isEqualTo(new Quorum(2, 2));
      assertThat(alone.node(leaving).role()).isEqualTo(Node.Role.MANAGER);
    }

    @Test
    void staysUntilItsSuccessorIsReachable() {
      alone.asg.suspend(alone.managers, "Launch");
      alone.asg.terminate(leaving, false);
      alone.run(Duration.ofMinutes(5));

      assertThat(alone.node(leaving).manager()).isPresent();
    }
  }

  private List<Decision> decisions(InstanceId instance) {
    return cluster.journal.decisions(DecisionKind.LEAVE).stream()
        .filter(decision -> decision.subject().name().equals(instance.value()))
        .toList();
  }
}
