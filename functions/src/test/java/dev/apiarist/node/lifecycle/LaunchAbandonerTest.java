package dev.apiarist.node.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.GroupName;
import dev.apiarist.controller.LifecycleTestCluster;
import dev.apiarist.fake.FakeAutoScalingGroups;
import dev.apiarist.node.NodeLifecyclePolicy;
import dev.apiarist.pass.ManagerDirectory;
import dev.apiarist.pass.Purchases;
import dev.apiarist.store.Decision;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.LeaseKeys;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.assertj.core.api.ListAssert;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

class LaunchAbandonerTest {
  private final LifecycleTestCluster cluster = LifecycleTestCluster.withThreeManagers();

  @Nested
  class AnInstanceThatNeverBoots {
    @Test
    void isAbandonedAfterTheJoinTimeout() {
      InstanceId instance = cluster.launchWithoutBoot();
      cluster.run(Duration.ofMinutes(9));
      assertThat(cluster.state(instance)).isEqualTo("Pending:Wait");
      cluster.run(Duration.ofMinutes(2));

      assertThat(cluster.state(instance)).isEqualTo("gone");
      assertJoins(instance, Decision.Outcome.FAILED)
          .singleElement()
          .extracting(Decision::reason)
          .isEqualTo("it was not Ready in time: it has not joined the swarm");
    }

    @Test
    void isRecordedWithTheEndOfItsConsoleOutput() {
      cluster.instances.console(
          "x".repeat(9000) + "\r\nKernel panic\r\njoin --token SWMTKN-1-abc-def\r\n");
      InstanceId instance = cluster.launchWithoutBoot();
      cluster.run(Duration.ofMinutes(11));

      assertJoins(instance, Decision.Outcome.FAILED)
          .extracting(it -> it.inputs().get("console"))
          .first()
          .asString()
          .endsWith("x\nKernel panic\njoin --token SWMTKN-...")
          .hasSize(2000);
    }

    @Test
    void isReplacedOnlyAFewTimes() {
      cluster.nothingBoots = true;
      cluster.asg.setDesiredCapacity(cluster.web, 1);
      cluster.run(Duration.ofHours(1));

      assertThat(cluster.journal.decisions(DecisionKind.JOIN))
          .filteredOn(decision -> decision.outcome() == Decision.Outcome.FAILED)
          .hasSize(NodeLifecyclePolicy.MAX_ABANDONED_LAUNCHES);
      assertThat(cluster.asg.view(cluster.web).desired()).isZero();
      assertThat(cluster.journal.decisions(DecisionKind.JOIN))
          .filteredOn(decision -> decision.subject().name().equals("web"))
          .singleElement()
          .extracting(Decision::reason)
          .asString()
          .contains("cools down");
    }

    @Test
    void startsTheCoolDownOfItsGroup() {
      abandonThree();

      assertThat(
              cluster.leases.claimedUntil(LeaseKeys.coolDown(cluster.web), cluster.clock.instant()))
          .isPresent();
    }

    @Test
    void startsTheCoolDownOfAllSizesOfItsGroupAfterThreeLaunchesInAny() {
      Map<String, String> pool = Map.of(Group.POOL_TAG, "many");
      List<GroupName> sizes =
          Stream.of("many", "many.2x4", "many.4x16", "many.8x32")
              .map(name -> cluster.asg.create(name, Node.Role.WORKER, 0, 5, pool))
              .toList();
      cluster.nothingBoots = true;
      sizes.stream().skip(1).forEach(size -> cluster.asg.setDesiredCapacity(size, 1));
      cluster.run(Duration.ofMinutes(12));

      assertThat(sizes)
          .allSatisfy(
              size -> {
                assertThat(cluster.asg.view(size).desired()).isZero();
                assertThat(
                        cluster.leases.claimedUntil(
                            LeaseKeys.coolDown(size), cluster.clock.instant()))
                    .isPresent();
              });
      assertThat(cluster.journal.decisions(DecisionKind.JOIN))
          .filteredOn(decision -> decision.subject().name().startsWith("many"))
          .hasSize(1);
    }

    @Test
    void neverLowersDesiredCapacityBelowTheInstancesInService() {
      cluster.workers(2);
      cluster.nothingBoots = true;
      cluster.asg.setDesiredCapacity(cluster.web, 4);
      cluster.run(Duration.ofMinutes(40));

      assertThat(cluster.asg.view(cluster.web).desired()).isEqualTo(2);
      assertThat(cluster.asg.view(cluster.web).members()).hasSize(2);
    }

    @Test
    void keepsDesiredCapacityDuringAnInstanceRefresh() {
      cluster.asg.setRefreshing(cluster.web, true);
      cluster.nothingBoots = true;
      cluster.asg.setDesiredCapacity(cluster.web, 1);
      cluster.run(Duration.ofMinutes(32));

      assertThat(cluster.asg.view(cluster.web).desired()).isEqualTo(1);
      assertThat(cluster.journal.decisions(DecisionKind.JOIN))
          .filteredOn(decision -> decision.subject().name().equals("web"))
          .singleElement()
          .extracting(Decision::reason)
          .asString()
          .contains("desired stays 1 (an instance refresh is in progress)");
    }

    @Test
    void doesNotUndoAConcurrentScaleUp() {
      abandon("a");
      abandon("b");
      InstanceId third = cluster.launchWithoutBoot();
      cluster.interruptions.before(
          "Locks.take",
          () ->
              cluster.request(
                  group -> {
                    new Purchases(cluster.clients(), cluster.clients().memory())
                        .buy(group.own(), 3 - group.pool().desired(), Purchases.Purpose.REQUEST);
                    return group;
                  }));
      fail(third, "c");

      assertThat(cluster.state(third)).isEqualTo("gone");
      assertThat(cluster.asg.view(cluster.web).desired()).isEqualTo(3);
    }

    @Test
    void isNotCountedAfterASuccessfulLaunch() {
      abandon("no space");
      abandon("no space");
      cluster.workers(1);
      abandon("no space");

      assertThat(
              cluster.leases.claimedUntil(LeaseKeys.coolDown(cluster.web), cluster.clock.instant()))
          .isEmpty();
    }

    @Test
    void isNotCountedInAWarmPool() {
      for (int i = 0; i < NodeLifecyclePolicy.MAX_ABANDONED_LAUNCHES; i++) {
        InstanceId instance = cluster.asg.launchIntoWarmPool(cluster.web);
        fail(instance, "no space");
        assertThat(cluster.state(instance)).isEqualTo("gone");
      }

      assertThat(
              cluster.leases.claimedUntil(LeaseKeys.coolDown(cluster.web), cluster.clock.instant()))
          .isEmpty();
    }

    private void abandonThree() {
      abandon("a");
      abandon("b");
      abandon("c");
    }

    private void abandon(String reason) {
      InstanceId instance = cluster.launchWithoutBoot();
      fail(instance, reason);
      cluster.asg.setDesiredCapacity(
          cluster.web,
          (int)
              cluster.asg.view(cluster.web).members().stream()
                  .filter(member -> member.isInService())
                  .count());
      cluster.runUntilIdle();
    }
  }

  @Nested
  class ABootstrapThatFailed {
    @Test
    void abandonsTheLaunchWithItsReason() {
      InstanceId instance = cluster.launch(1).getFirst();
      fail(instance, "dockerd did not start");

      assertThat(cluster.asg.answers())
          .last()
          .extracting(FakeAutoScalingGroups.Answer::result)
          .isEqualTo(Group.LifecycleHook.Result.ABANDON);
      assertJoins(instance, Decision.Outcome.FAILED)
          .singleElement()
          .extracting(Decision::reason)
          .isEqualTo("its bootstrap failed: dockerd did not start");
    }

    @Test
    void changesNothingAfterTheHookWasCompleted() {
      cluster.asg.waitForOtherHooks();
      InstanceId instance = cluster.workers(1).getFirst();
      assertThat(cluster.state(instance)).isEqualTo("Pending:Wait");
      fail(instance, "late");

      assertThat(cluster.state(instance)).isEqualTo("Pending:Wait");
      assertJoins(instance, Decision.Outcome.FAILED).isEmpty();
    }

    @Test
    void changesNothingWhenTheNodeIsInService() {
      InstanceId instance = cluster.workers(1).getFirst();
      fail(instance, "late");

      assertThat(cluster.state(instance)).isEqualTo("InService");
    }
  }

  @Nested
  class AnInvalidClaim {
    private final InstanceId instance = cluster.launch(1).getFirst();

    @Test
    void ofTwoNodesIsRefusedForBoth() {
      cluster.boot(instance);
      cluster.swarm.join(instance, "10.0.0.99", Node.Role.WORKER, Map.of());
      cluster.runUntilIdle();

      assertThat(cluster.swarm.nodesOf(instance))
          .allSatisfy(node -> assertThat(node.nodeLabels()).doesNotContainKey(LabelKeys.INSTANCE));
      assertJoins(instance, Decision.Outcome.REFUSED)
          .singleElement()
          .extracting(Decision::reason)
          .asString()
          .startsWith("2 nodes claim to be this instance");
      assertJoins(instance, Decision.Outcome.FAILED).hasSize(1);
    }

    @Test
    void fromAnotherAddressIsRefused() {
      cluster.neverBoot.add(instance);
      cluster.swarm.join(instance, "10.0.0.99", Node.Role.WORKER, Map.of());
      cluster.run(Duration.ofMinutes(1));

      assertThat(cluster.state(instance)).isEqualTo("Pending:Wait");
      assertJoins(instance, Decision.Outcome.REFUSED)
          .singleElement()
          .extracting(Decision::reason)
          .asString()
          .contains("10.0.0.99", "but EC2 says");
    }

    @Test
    void ofAManagerInAGroupOfWorkersIsRefused() {
      cluster.neverBoot.add(instance);
      cluster.swarm.join(
          instance, cluster.instances.get(instance).privateAddress(), Node.Role.MANAGER, Map.of());
      cluster.run(Duration.ofMinutes(1));

      assertThat(cluster.state(instance)).isEqualTo("Pending:Wait");
      assertJoins(instance, Decision.Outcome.REFUSED).hasSize(1);
    }

    @Test
    void ofADeadNodeIsIgnored() {
      cluster.swarm.kill(cluster.boot(instance));
      cluster.boot(instance);
      cluster.runUntilIdle();

      assertThat(cluster.state(instance)).isEqualTo("InService");
    }
  }

  @Nested
  class WhenTheSwarmIsUnavailable {
    @Test
    void aLaunchWaitsForANewLeader() {
      InstanceId instance = cluster.launch(1).getFirst();
      cluster.swarm.setLeaderless(true);
      cluster.run(Duration.ofMinutes(2));
      assertThat(cluster.state(instance)).isEqualTo("Pending:Wait");
      assertJoins(instance, Decision.Outcome.WAITING)
          .singleElement()
          .extracting(Decision::reason)
          .asString()
          .startsWith("SWARM_UNAVAILABLE");

      cluster.swarm.setLeaderless(false);
      cluster.runUntilIdle();
      assertThat(cluster.state(instance)).isEqualTo("InService");
    }

    @Test
    void aLaunchWaitsForTheDockerApi() {
      InstanceId instance = cluster.launch(1).getFirst();
      cluster.swarm.setUnresponsive(true);
      cluster.run(Duration.ofMinutes(6));

      assertThat(cluster.state(instance)).isEqualTo("Pending:Wait");
      assertJoins(instance, Decision.Outcome.WAITING)
          .singleElement()
          .extracting(Decision::reason)
          .asString()
          .startsWith("SWARM_UNREACHABLE");
      cluster.swarm.setUnresponsive(false);
      cluster.runUntilIdle();
      assertThat(cluster.state(instance)).isEqualTo("InService");
    }

    @Test
    void theJoinTimeoutRestarts() {
      InstanceId instance = cluster.launchWithoutBoot();
      cluster.swarm.setUnresponsive(true);
      cluster.run(Duration.ofMinutes(30));
      cluster.swarm.setUnresponsive(false);
      cluster.run(Duration.ofMinutes(9));
      assertThat(cluster.state(instance)).isEqualTo("Pending:Wait");

      cluster.run(Duration.ofMinutes(2));
      assertThat(cluster.state(instance)).isEqualTo("gone");
    }

    @Test
    void aLaunchIsAbandonedAfterALongOutage() {
      InstanceId instance = cluster.launch(1).getFirst();
      cluster.swarm.setUnresponsive(true);
      cluster.run(Duration.ofMinutes(69));
      assertThat(cluster.state(instance)).isEqualTo("Pending:Wait");

      cluster.run(Duration.ofMinutes(2));
      assertThat(cluster.state(instance)).isEqualTo("gone");
      assertJoins(instance, Decision.Outcome.FAILED)
          .singleElement()
          .extracting(Decision::reason)
          .asString()
          .startsWith("the managers did not answer for too long: SWARM_UNREACHABLE");
    }

    @Test
    void fewLaunchesFailAndDesiredCapacityStays() {
      cluster.nothingBoots = true;
      cluster.asg.setDesiredCapacity(cluster.web, 1);
      cluster.swarm.setUnresponsive(true);
      cluster.run(Duration.ofHours(5));

      assertThat(cluster.journal.decisions(DecisionKind.JOIN))
          .filteredOn(decision -> decision.outcome() == Decision.Outcome.FAILED)
          .hasSize(4)
          .allSatisfy(
              decision ->
                  assertThat(decision.inputs()).containsEntry("managersUnreachable", "true"));
      assertThat(cluster.asg.view(cluster.web).desired()).isEqualTo(1);
      assertThat(
              cluster.leases.claimedUntil(LeaseKeys.coolDown(cluster.web), cluster.clock.instant()))
          .isEmpty();
    }

    @Test
    void aFailedBootstrapIsAbandonedAfterTheOutage() {
      InstanceId instance = cluster.launchWithoutBoot();
      cluster.swarm.setUnresponsive(true);
      fail(instance, "no answer");
      cluster.run(Duration.ofMinutes(20));
      assertThat(cluster.state(instance)).isEqualTo("Pending:Wait");

      cluster.swarm.setUnresponsive(false);
      cluster.run(Duration.ofSeconds(15));
      assertThat(cluster.state(instance)).isEqualTo("gone");
      assertJoins(instance, Decision.Outcome.FAILED)
          .singleElement()
          .satisfies(
              decision -> {
                assertThat(decision.reason()).endsWith(": no answer");
                assertThat(decision.inputs()).containsEntry("managersUnreachable", "true");
              });
    }

    @Test
    void theFirstManagersOfAClusterAreReplacedInTime() {
      LifecycleTestCluster unborn = new LifecycleTestCluster();
      unborn.nothingBoots = true;
      unborn.run(Duration.ofMinutes(11));

      assertThat(unborn.journal.decisions(DecisionKind.JOIN))
          .filteredOn(decision -> decision.outcome() == Decision.Outcome.FAILED)
          .hasSize(3);
    }

    @Test
    void anotherManagerIsUsedWhenTheFirstIsDown() {
      InstanceId first = cluster.asg.view(cluster.managers).members().getFirst().instance();
      cluster.swarm.kill(cluster.node(first).id());
      cluster.swarm.changeLeader(
          cluster.node(cluster.asg.view(cluster.managers).members().get(1).instance()).id());
      cluster.asg.view(cluster.managers).members().stream()
          .skip(1)
          .forEach(
              member ->
                  cluster.swarm.state(cluster.node(member.instance()).id(), Node.State.READY));
      InstanceId instance = cluster.workers(1).getFirst();

      assertThat(cluster.state(instance)).isEqualTo("InService");
    }

    @Test
    void managersAreFoundThroughTheirGroupWhenNoStoredAddressAnswers() {
      cluster.parameters.put(
          ManagerDirectory.PARAMETER,
          "[{\"instance\":\"i-00000000000000fff\",\"address\":\"10.9.9.9\"}]");
      InstanceId instance = cluster.workers(1).getFirst();

      assertThat(cluster.state(instance)).isEqualTo("InService");
      assertThat(cluster.parameters.get(List.of(ManagerDirectory.PARAMETER)).values())
          .singleElement()
          .asString()
          .doesNotContain("10.9.9.9");
    }
  }

  @Test
  void throttlingOnlyDelaysALaunch() {
    InstanceId instance = cluster.launch(1).getFirst();
    cluster.asg.failNext(4, ErrorCode.THROTTLED);
    for (int i = 0; i < 4; i++) {
      cluster.pass();
      assertThat(cluster.inProgress).containsKey("cluster");
    }
    cluster.runUntilIdle();

    assertThat(cluster.state(instance)).isEqualTo("InService");
  }

  /** Reports that the bootstrap of an instance has failed. */
  private void fail(InstanceId instance, String reason) {
    cluster.bootstrapFails(instance, reason);
    cluster.pass();
  }

  private ListAssert<Decision> assertJoins(InstanceId instance, Decision.Outcome outcome) {
    return cluster.journal.assertDecisions(DecisionKind.JOIN, Subject.of(instance), outcome);
  }
}
