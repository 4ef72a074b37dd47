package dev.apiarist.node.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.GroupName;
import dev.apiarist.controller.LifecycleTestCluster;
import dev.apiarist.fake.FakeAutoScalingGroups;
import dev.apiarist.fake.Interruptions;
import dev.apiarist.pass.ManagerDirectory;
import dev.apiarist.store.Decision;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.assertj.core.api.ListAssert;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LaunchHandlerTest {
  private final LifecycleTestCluster cluster = LifecycleTestCluster.withThreeManagers();

  @Nested
  class ANodeThatBoots {
    @Test
    void isInServiceOnlyWhenReadyBoundAndLabelled() {
      InstanceId instance = cluster.launchWithoutBoot();
      cluster.run(Duration.ofMinutes(1));
      assertThat(cluster.state(instance)).isEqualTo("Pending:Wait");

      cluster.boot(instance);
      cluster.runUntilIdle();

      assertThat(cluster.state(instance)).isEqualTo("InService");
      Node node = cluster.node(instance);
      assertThat(node.availability()).isEqualTo(Node.Availability.ACTIVE);
      assertThat(node.nodeLabels())
          .containsEntry("docker.role", "web")
          .containsEntry(LabelKeys.INSTANCE, instance.value())
          .containsEntry(LabelKeys.GROUP, "web")
          .containsEntry(LabelKeys.PURCHASE, "on-demand")
          .containsEntry(LabelKeys.INSTANCE_TYPE, "t4g.small")
          .containsKey(LabelKeys.ZONE)
          .doesNotContainKey("team");
    }

    @Test
    void staysPausedWhileItPullsButOnlyForAMinute() {
      InstanceId instance = cluster.launchWithoutBoot();
      cluster.pulls(instance);
      cluster.boot(instance);

      cluster.run(Duration.ofSeconds(50));
      assertThat(cluster.node(instance).availability()).isEqualTo(Node.Availability.PAUSE);

      cluster.run(Duration.ofSeconds(30));
      assertThat(cluster.node(instance).availability()).isEqualTo(Node.Availability.ACTIVE);
    }

    @Test
    void hasItsHostnameInTheJournal() {
      InstanceId instance = cluster.launch(1).getFirst();
      cluster.runUntilIdle();

      Decision joined = cluster.journal.decisions(DecisionKind.JOIN).getLast();
      String hostname = cluster.node(instance).hostname();
      assertThat(joined.subject()).isEqualTo(Subject.of(instance));
      assertThat(joined.hostnames()).containsEntry(instance.value(), hostname);
      assertThat(Set.copyOf(joined.hostnames().values())).containsExactly(hostname);
      assertThat(joined.isAbout(hostname)).isTrue();
    }

    @Test
    void isNotInServiceWhileItIsUnlabelled() {
      InstanceId instance = cluster.launch(1).getFirst();
      cluster.swarm.failNextNodeChanges(1000);
      cluster.run(Duration.ofMinutes(1));

      assertThat(cluster.node(instance).isReady()).isTrue();
      assertThat(cluster.state(instance)).isEqualTo("Pending:Wait");

      cluster.swarm.failNextNodeChanges(0);
      cluster.runUntilIdle();
      assertThat(cluster.state(instance)).isEqualTo("InService");
    }

    @Test
    void isNotInServiceWhileItIsNotReady() {
      InstanceId instance = cluster.launchWithoutBoot();
      NodeId node = cluster.boot(instance);
      cluster.swarm.state(node, Node.State.UNKNOWN);
      cluster.run(Duration.ofMinutes(1));

      assertThat(cluster.state(instance)).isEqualTo("Pending:Wait");
    }

    @Test
    void keepsItsHookOpenWithHeartbeats() {
      InstanceId instance = cluster.launchWithoutBoot();
      cluster.run(Duration.ofMinutes(6));

      Instant before = null;
      List<FakeAutoScalingGroups.Heartbeat> heartbeats =
          cluster.asg.heartbeats().stream()
              .filter(beat -> beat.hook().instance().equals(instance))
              .toList();
      assertThat(heartbeats).hasSizeGreaterThanOrEqualTo(5);
      for (FakeAutoScalingGroups.Heartbeat beat : heartbeats) {
        if (before != null) {
          assertThat(Duration.between(before, beat.at()))
              .isLessThan(FakeAutoScalingGroups.HOOK_TIMEOUT.dividedBy(2));
        }
        before = beat.at();
      }
    }

    @Test
    void getsItsFirstHeartbeatAfterAMinute() {
      cluster.launchWithoutBoot();
      int before = cluster.asg.heartbeats().size();

      cluster.run(Duration.ofSeconds(55));
      assertThat(cluster.asg.heartbeats()).hasSize(before);
      cluster.run(Duration.ofSeconds(10));
      assertThat(cluster.asg.heartbeats()).hasSize(before + 1);
    }

    @Test
    void getsAHeartbeatAtOnceAfterAnOutageOfTheController() {
      cluster.launchWithoutBoot();
      int before = cluster.asg.heartbeats().size();
      cluster.clock.advance(Duration.ofSeconds(90));

      cluster.pass();

      assertThat(cluster.asg.heartbeats()).hasSize(before + 1);
    }

    @Test
    void keepsLabelsOfUsersAndLosesLabelsOfRemovedTags() {
      InstanceId instance = cluster.launchWithoutBoot();
      NodeId node = cluster.boot(instance);
      cluster.swarm.changeNode(
          node,
          new NodeChange(
              Optional.empty(),
              Optional.empty(),
              Map.of("mine", "kept", "docker.old", "x", LabelKeys.MANAGED, "docker.old"),
              Set.of()));
      cluster.runUntilIdle();

      assertThat(cluster.node(instance).nodeLabels())
          .containsEntry("mine", "kept")
          .doesNotContainKey("docker.old");
      assertThat(cluster.node(instance).nodeLabels().get(LabelKeys.MANAGED))
          .contains("docker.role")
          .doesNotContain("mine");
    }

    @Test
    void completesItsHookOnceWhileAutoScalingIsSlow() {
      cluster.asg.waitForOtherHooks();
      InstanceId instance = cluster.launch(1).getFirst();
      cluster.runUntilIdle();

      assertThat(cluster.state(instance)).isEqualTo("Pending:Wait");
      assertJoins(instance, Decision.Outcome.DONE).hasSize(1);
      assertThat(cluster.inProgress).isEmpty();
    }

    @Test
    void getsTasksWhileAutoScalingStillPutsItIntoService() {
      cluster.workers(1);
      cluster.swarm.createService("web", 4, Map.of("com.df.reschedule", "true"), List.of());
      cluster.swarm.settle();
      cluster.asg.proceedSlowly();
      InstanceId instance = cluster.launch(1).getFirst();
      cluster.runUntilIdle();

      assertThat(cluster.state(instance)).isEqualTo("Pending:Proceed");
      assertThat(cluster.swarm.servingOn(cluster.node(instance).id())).hasSize(2);
      assertJoins(instance, Decision.Outcome.DONE).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void completesItsHookOnceWhenTheFunctionIsKilled(int after) {
      cluster.asg.proceedSlowly();
      int answer = callsOfAJoin().indexOf("AutoScalingGroups.complete");
      InstanceId instance = cluster.launch(1).getFirst();
      cluster.interruptions.killBeforeCall(answer + after);
      cluster.runUntilIdle();

      assertThat(cluster.kills).isEqualTo(1);
      assertThat(cluster.state(instance)).isEqualTo("Pending:Proceed");
      assertJoins(instance, Decision.Outcome.DONE).hasSize(1);
      assertThat(cluster.asg.answers())
          .filteredOn(given -> given.hook().instance().equals(instance))
          .hasSize(1);
    }

    private List<String> callsOfAJoin() {
      LifecycleTestCluster undisturbed = LifecycleTestCluster.withThreeManagers();
      undisturbed.asg.proceedSlowly();
      undisturbed.launch(1);
      undisturbed.interruptions.killBeforeCall(Interruptions.NEVER);
      undisturbed.runUntilIdle();
      return undisturbed.interruptions.calls();
    }

    @Test
    void isRecordedWithTheInputsOfTheDecision() {
      InstanceId instance = cluster.workers(1).getFirst();

      assertJoins(instance, Decision.Outcome.DONE)
          .singleElement()
          .satisfies(
              decision ->
                  assertThat(decision.inputs())
                      .containsEntry("group", "web")
                      .containsKeys("node", "labels", "seconds", "since"));
    }
  }

  @Test
  void aNodeThatBecameReadyWithoutAControllerIsInServiceAfterOnePass() {
    cluster.controllerIsDown = true;
    InstanceId instance = cluster.launch(1).getFirst();
    cluster.run(Duration.ofMinutes(4));
    cluster.pass();

    assertThat(cluster.state(instance)).isEqualTo("InService");
  }

  @Test
  void aCordonByAnOperatorIsKept() {
    InstanceId instance = cluster.workers(1).getFirst();
    cluster.swarm.changeNode(
        cluster.node(instance).id(), NodeChange.availability(Node.Availability.PAUSE));
    cluster.run(Duration.ofMinutes(5));

    assertThat(cluster.node(instance).availability()).isEqualTo(Node.Availability.PAUSE);
  }

  @Nested
  class AnInstanceBackFromStandby {
    private final InstanceId instance = cluster.workers(1).getFirst();

    @Test
    void isCheckedAgain() {
      cluster.asg.enterStandby(instance);
      cluster.swarm.state(cluster.node(instance).id(), Node.State.UNKNOWN);
      cluster.asg.returnToService(instance);
      cluster.run(Duration.ofMinutes(1));
      assertThat(cluster.state(instance)).isEqualTo("Pending:Wait");

      cluster.swarm.state(cluster.node(instance).id(), Node.State.READY);
      cluster.runUntilIdle();
      assertThat(cluster.state(instance)).isEqualTo("InService");
      assertJoins(instance, Decision.Outcome.DONE).hasSize(2);
    }

    @Test
    void isCheckedAgainWhenAutoScalingWasSlow() {
      cluster.asg.proceedSlowly();
      InstanceId slow = cluster.workers(1).getFirst();
      cluster.asg.enterStandby(slow);
      cluster.pass();
      cluster.swarm.state(cluster.node(slow).id(), Node.State.UNKNOWN);
      cluster.asg.returnToService(slow);
      cluster.run(Duration.ofMinutes(1));

      assertThat(cluster.state(slow)).isEqualTo("Pending:Wait");
    }

    @Test
    void hasTheFullJoinTimeoutAgain() {
      InstanceId late = cluster.launch(1).getFirst();
      cluster.run(Duration.ofMinutes(1));
      cluster.pass();
      cluster.runUntilIdle();
      assertThat(cluster.state(late)).isEqualTo("InService");
      cluster.clock.advance(Duration.ofHours(2));
      cluster.swarm.state(cluster.node(late).id(), Node.State.UNKNOWN);
      cluster.asg.returnToService(late);
      cluster.pass();

      assertThat(cluster.state(late)).isEqualTo("Pending:Wait");
    }
  }

  @Nested
  class AnInstanceOfAWarmPool {
    private final InstanceId instance = cluster.asg.launchIntoWarmPool(cluster.web);

    @Test
    void isStoppedWhenItIsPreparedAndJoinsWhenItEntersService() {
      cluster.step();
      assertThat(cluster.state(instance)).isEqualTo("Warmed:Stopped");
      assertThat(cluster.swarm.nodesOf(instance)).isEmpty();

      cluster.neverBoot.add(instance);
      cluster.asg.setDesiredCapacity(cluster.web, 1);
      cluster.asg.returnToService(instance);
      cluster.run(Duration.ofMinutes(1));
      assertThat(cluster.state(instance)).isEqualTo("Pending:Wait");

      cluster.neverBoot.clear();
      cluster.runUntilIdle();
      assertThat(cluster.state(instance)).isEqualTo("InService");
    }

    @Test
    void isReplacedWhenItIsNotPreparedInTime() {
      cluster.neverBoot.add(instance);
      cluster.run(cluster.policy.joinTimeout());
      assertThat(cluster.state(instance)).isEqualTo("Warmed:Pending:Wait");

      cluster.step();

      assertThat(cluster.state(instance)).isEqualTo("gone");
    }

    @Test
    void terminatesAtOnceWhileNoManagerAnswers() {
      cluster.swarm.setUnresponsive(true);
      cluster.asg.kill(instance);

      cluster.pass();

      assertThat(cluster.state(instance)).isEqualTo("gone");
    }
  }

  @Nested
  class TwelveNodesAtOnce {
    @Test
    void areAllBoundAndLabelled() {
      GroupName many =
          cluster.asg.create(
              "many.4x16",
              Node.Role.WORKER,
              0,
              12,
              Map.of("docker.x", "y", Group.POOL_TAG, "many"));
      cluster.asg.setDesiredCapacity(many, 12);

      cluster.runUntilIdle();

      List<Group.Member> members = cluster.asg.view(many).members();
      assertThat(members).hasSize(12).allMatch(Group.Member::isInService);
      assertThat(members)
          .extracting(member -> cluster.node(member.instance()))
          .doesNotHaveDuplicates()
          .allSatisfy(
              node ->
                  assertThat(node.nodeLabels())
                      .containsEntry("docker.x", "y")
                      .containsEntry(LabelKeys.GROUP, "many"));
      assertThat(cluster.swarm.nodes()).hasSize(3 + 12);
    }
  }

  @Nested
  class AWorkerThatIsStillBooting {
    private final List<InstanceId> booting =
        List.of(cluster.launchWithoutBoot(), cluster.launchWithoutBoot());

    @Test
    void joinsAfterAnotherWorkerWasRemoved() {
      List<InstanceId> leaving = cluster.shrink(1).leaving();
      cluster.run(Duration.ofMinutes(1));
      assertThat(leaving).hasSize(1).isSubsetOf(booting);
      InstanceId other = booting.stream().filter(it -> !leaving.contains(it)).findFirst().get();
      assertThat(cluster.state(other)).isEqualTo("Pending:Wait");

      cluster.boot(other);
      cluster.runUntilIdle();

      assertThat(cluster.state(other)).isEqualTo("InService");
      assertThat(cluster.state(leaving.getFirst())).isEqualTo("gone");
    }

    @Test
    void joinsAfterManagersHaveJoined() {
      cluster.asg.resize(cluster.managers, 5, 5);
      cluster.run(Duration.ofMinutes(2));
      assertThat(cluster.asg.view(cluster.managers).members())
          .hasSize(5)
          .allMatch(Group.Member::isInService);
      assertThat(booting).allMatch(it -> cluster.state(it).equals("Pending:Wait"));

      booting.forEach(cluster::boot);
      cluster.runUntilIdle();

      assertThat(booting).allMatch(it -> cluster.state(it).equals("InService"));
    }
  }

  @Nested
  class AManager {
    @Test
    void isInServiceWhenReachableWithTheConfiguredAvailability() {
      cluster.asg.resize(cluster.managers, 4, 4);
      InstanceId instance = cluster.asg.tick().getFirst();
      cluster.neverBoot.add(instance);
      NodeId node = cluster.boot(instance);
      cluster.swarm.setReachable(node, false);
      cluster.run(Duration.ofMinutes(1));
      assertThat(cluster.state(instance)).isEqualTo("Pending:Wait");

      cluster.swarm.setReachable(node, true);
      cluster.runUntilIdle();
      assertThat(cluster.state(instance)).isEqualTo("InService");
      assertThat(cluster.node(instance).availability()).isEqualTo(Node.Availability.DRAIN);
      assertThat(cluster.parameters.get(List.of(ManagerDirectory.PARAMETER)).values())
          .singleElement()
          .asString()
          .contains(instance.value());
    }

    @Test
    void waitsWhileAnotherManagerChangesItsRole() {
      cluster.asg.resize(cluster.managers, 4, 4);
      InstanceId instance = cluster.asg.tick().getFirst();
      cluster.boot(instance);
      InstanceId other = cluster.asg.view(cluster.managers).members().get(1).instance();
      cluster.swarm.changeNode(cluster.node(other).id(), NodeChange.role(Node.Role.WORKER));
      cluster.pass();

      assertThat(cluster.state(instance)).isEqualTo("Pending:Wait");
      assertJoins(instance, Decision.Outcome.WAITING)
          .singleElement()
          .extracting(Decision::reason)
          .asString()
          .contains("changing its role");
    }
  }

  private ListAssert<Decision> assertJoins(InstanceId instance, Decision.Outcome outcome) {
    return cluster.journal.assertDecisions(DecisionKind.JOIN, Subject.of(instance), outcome);
  }
}
