package dev.apiarist.controller.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.controller.LifecycleTestCluster;
import dev.apiarist.controller.recovery.SurvivorOrder.Answer;
import dev.apiarist.fake.FakeAutoScalingGroups;
import dev.apiarist.fake.Interruptions;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.LeftOutManagers;
import dev.apiarist.pass.Quorum;
import dev.apiarist.pass.SwarmKeySettings;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QuorumRecoveryTest {
  private static final Duration USUAL = Duration.ofSeconds(5);
  private static final Duration LONG = Duration.ofSeconds(30);

  private LifecycleTestCluster cluster = LifecycleTestCluster.withThreeManagers();
  private List<InstanceId> managers = inService();
  private int orders;

  private List<InstanceId> inService() {
    return cluster.asg.view(cluster.managers).members().stream()
        .filter(Group.Member::isInService)
        .map(Group.Member::instance)
        .toList();
  }

  private void lose(int count, String state) {
    for (InstanceId manager : managers.subList(0, count)) {
      cluster.swarm.kill(cluster.node(manager).id());
      switch (state) {
        case "terminated" -> cluster.asg.kill(manager);
        case "stopped" -> {
          cluster.asg.terminate(manager);
          cluster.instances.state(manager, state);
        }
        default -> cluster.instances.state(manager, state);
      }
    }
  }

  private SurvivorOrder order(String... lost) {
    return new SurvivorOrder("order-" + ++orders, List.of(lost), false);
  }

  private Answer await(SurvivorOrder order, int seconds) {
    for (int i = 0; i < seconds / 5; i++) {
      order.renew(cluster.clients().memory());
      cluster.step();
    }
    return order.answer(cluster.clients().memory()).orElseThrow();
  }

  private void stopTwoInService() {
    lose(2, "running");
    managers.subList(0, 2).forEach(it -> cluster.instances.state(it, "stopped"));
  }

  private void recoverWhileStopped(int count) {
    lose(count, "stopped");
    SurvivorOrder order = order();
    for (int i = 0; i < 30 && cluster.swarm.forcedStarts.isEmpty(); i++) {
      await(order, 5);
    }
  }

  private void assertRefused(String text) {
    Answer answer = await(order(), 150);
    assertThat(answer.outcome()).isEqualTo(Outcome.REFUSED);
    assertThat(answer.text()).contains(text);
    assertThat(cluster.swarm.forcedStarts).isEmpty();
  }

  private void assertRecovers(SurvivorOrder order) {
    assertThat(await(order, 150).outcome()).isEqualTo(Outcome.DONE);
    assertThat(cluster.swarm.forcedStarts).startsWith(USUAL).endsWith(LONG);
    assertThat(cluster.swarm.heartbeat).isEqualTo(USUAL);
  }

  @ParameterizedTest
  @ValueSource(strings = {"terminated", "stopped"})
  void replacesTheLostManagers(String state) {
    lose(2, state);

    assertRecovers(order());
    cluster.run(Duration.ofMinutes(5));

    assertThat(Quorum.of(cluster.swarm.nodes())).isEqualTo(new Quorum(3, 3));
    assertThat(cluster.swarm.nodes()).hasSize(3);
    assertThat(inService()).hasSize(3).contains(managers.getLast());
    assertThat(managers.subList(0, 2))
        .as("cannot start again")
        .map(cluster::state)
        .containsOnly("gone");
  }

  @Test
  void terminatesAnOldManagerThatStartsAgainButIsCutOff() {
    List<InstanceId> old = managers.subList(0, 1);
    recoverWhileStopped(2);
    assertThat(old).map(cluster::state).containsOnly("Terminating:Wait");

    old.forEach(it -> cluster.instances.start(it, cluster.clock.instant()));
    assertThat(cluster.clients().directory().candidates())
        .contains(cluster.instances.get(managers.getLast()).privateAddress())
        .doesNotContainAnyElementsOf(
            old.stream().map(it -> cluster.instances.get(it).privateAddress()).toList());
    cluster.run(Duration.ofSeconds(110));
    assertThat(old).as("may still rejoin").map(cluster::state).containsOnly("Terminating:Wait");
    cluster.run(Duration.ofMinutes(3));

    assertThat(old).map(cluster::state).containsOnly("gone");
    assertThat(Quorum.of(cluster.swarm.nodes())).isEqualTo(new Quorum(3, 3));
  }

  @Test
  void replacesCutOffManagersThatTheirGroupHasNotGivenUp() {
    List<InstanceId> old = managers.subList(0, 2);
    stopTwoInService();
    assertRecovers(order());
    assertThat(old).map(cluster::state).containsExactly("InService", "gone");
    cluster.instances.start(old.getFirst(), cluster.clock.instant());
    cluster.run(Duration.ofMinutes(6));

    assertThat(old).map(cluster::state).containsOnly("gone");
    assertThat(Quorum.of(cluster.swarm.nodes())).isEqualTo(new Quorum(3, 3));
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 5})
  void leavesOnlyTheLastLeaderAbleToStartAgain(int count) {
    cluster.asg.resize(cluster.managers, count, count);
    cluster.runUntilIdle();
    managers = inService();

    recoverWhileStopped(count - 1);

    assertThat(cluster.swarm.forcedStarts).isNotEmpty();
    assertThat(cluster.state(managers.getFirst())).isEqualTo("Terminating:Wait");
    assertThat(managers.subList(1, count - 1)).map(cluster::state).containsOnly("gone");
  }

  @Test
  void waitsWhileAStoppedManagerCannotBeTerminated() {
    stopTwoInService();
    cluster.asg.failTerminations(ErrorCode.CLOUD_UNAVAILABLE);

    assertThat(await(order(), 200).outcome()).isEqualTo(Outcome.WAITING);
    assertThat(cluster.swarm.forcedStarts).isEmpty();
  }

  @Test
  void terminatesNoManagerInADryRunOrAfterAnInterruption() {
    lose(2, "stopped");

    assertThat(await(new SurvivorOrder("dry", List.of(), true), 150).text())
        .contains("terminates " + managers.get(1));
    await(order(), 80);
    cluster.run(Duration.ofMinutes(3));

    assertThat(managers.subList(0, 2)).map(cluster::state).containsOnly("Terminating:Wait");
  }

  @Test
  void needsTheOperatorsWordForStoppedManagersThatTheirGroupKeeps() {
    cluster.asg.suspend(cluster.managers, "ReplaceUnhealthy");
    stopTwoInService();

    assertRefused("--lost " + managers.get(1));
    assertRecovers(order(managers.get(1).value()));
    assertThat(managers).map(cluster::state).containsOnly("InService");
  }

  @Test
  void terminatesALostManagerThatItsGroupWouldReplace() {
    stopTwoInService();

    assertRecovers(order(managers.get(0).value(), managers.get(1).value()));

    assertThat(managers).map(cluster::state).containsExactly("InService", "gone", "InService");
  }

  @Test
  void refusesALostManagerThatRuns() {
    lose(2, "terminated");

    assertThat(await(order(managers.getLast().value()), 150).text())
        .startsWith("--lost does not apply to managers that EC2 shows as running");
    assertThat(cluster.swarm.forcedStarts).isEmpty();
  }

  @Test
  void goesOnWithoutALostManagerWhoseTerminationHangs() {
    stopTwoInService();
    cluster.asg.failTerminations(ErrorCode.CLOUD_UNAVAILABLE);
    assertThat(await(order(), 200).text()).contains("--lost " + managers.get(1));

    assertRecovers(order(managers.get(1).value()));
  }

  @Test
  void keepsNoStoppedManagerThatALostOneCouldVoteWith() {
    stopTwoInService();
    cluster.instances.disrupt(cluster.instances.get(managers.getFirst()).zone());

    assertRecovers(order(managers.getFirst().value()));

    assertThat(cluster.state(managers.get(1))).isEqualTo("gone");
  }

  @Test
  void keepsNoStoppedManagerIfAnInterruptedRecoveryHadAnotherSurvivor() {
    stopTwoInService();
    Survivor earlier = new Survivor(managers.getFirst(), "10.0.0.1", "10.0.0.1", Optional.empty());
    cluster.clients().memory().put(Survivor.SAVED, ControllerMemory.CLUSTER, earlier);

    assertThat(await(new SurvivorOrder("dry", List.of(), true), 10).text())
        .contains("terminates " + managers.get(0) + " " + managers.get(1));
  }

  @Test
  void warnsAndKeepsNoStoppedManagerIfTheSurvivorWasLeftOut() {
    leftOut().add(managers.getLast());
    stopTwoInService();

    assertThat(await(new SurvivorOrder("dry", List.of(), true), 10).text())
        .contains("terminates " + managers.get(0) + " " + managers.get(1), "may run twice");
  }

  @Test
  void terminatesAManagerThatItsGroupHasRetained() {
    lose(2, "stopped");
    cluster.controllerIsDown = true;
    cluster.run(FakeAutoScalingGroups.HOOK_TIMEOUT.plusMinutes(1));
    assertThat(cluster.state(managers.get(1))).isEqualTo("Terminating:Retained");
    cluster.controllerIsDown = false;

    assertThat(await(order(), 200).outcome()).isEqualTo(Outcome.DONE);

    assertThat(cluster.state(managers.get(1))).isEqualTo("gone");
  }

  @Test
  void doesNotMistakeAManagerThatItHasTerminatedForAForeignOne() {
    lose(2, "stopped");
    cluster.clients().memory().put(ClusterState.SHARED_QUORUM, ControllerMemory.CLUSTER, true);

    assertRecovers(order());
  }

  @Test
  void terminatesAReadyManagerThatNeverJoinsRaft() {
    InstanceId stuck = managers.getLast();
    cluster.swarm.setRaftMember(cluster.node(stuck).id(), false);
    cluster.swarm.setReachable(cluster.node(stuck).id(), false);

    cluster.asg.terminate(stuck);
    cluster.run(Duration.ofMinutes(1));
    assertThat(cluster.state(stuck)).isEqualTo("Terminating:Wait");
    cluster.run(Duration.ofMinutes(15));

    assertThat(cluster.state(stuck)).isEqualTo("gone");
  }

  @Test
  void trustsAManagerAgainOnceItHasRejoined() {
    leftOut().add(managers.getLast());

    cluster.run(Duration.ofMinutes(1));

    assertThat(managers).noneMatch(leftOut()::contains);
  }

  @Test
  void doesNotPreferAManagerThatAnEarlierRecoveryHasLeftOut() {
    leftOut().add(managers.getLast());
    lose(2, "running");

    assertRefused("stop-instances --instance-ids " + managers.getLast());
  }

  private LeftOutManagers leftOut() {
    return new LeftOutManagers(cluster.clients().memory());
  }

  @Test
  void onlyAdvisesWithoutAnOrder() {
    lose(2, "terminated");
    cluster.run(Duration.ofMinutes(17));

    assertThat(cluster.swarm.forcedStarts).isEmpty();
    assertThat(cluster.journal.decisions(DecisionKind.ALARM))
        .isNotEmpty()
        .allMatch(it -> it.reason().contains("--from-survivor"));
  }

  @Test
  void dropsTheOrderOfAnInterruptedCommand() {
    lose(2, "terminated");
    assertThat(await(order(), 80).text()).contains("within two minutes");
    cluster.run(Duration.ofMinutes(5));

    assertThat(cluster.swarm.forcedStarts).isEmpty();
  }

  @Test
  void changesNothingInADryRun() {
    lose(2, "terminated");

    assertThat(await(new SurvivorOrder("dry", List.of(), true), 150).text())
        .startsWith(managers.getLast() + " would");
    assertThat(cluster.swarm.forcedStarts).isEmpty();
  }

  @Test
  void leavesASwarmWithALeaderAlone() {
    lose(1, "terminated");

    assertThat(await(order(), 150).text()).contains("has a leader");
    assertThat(cluster.swarm.forcedStarts).isEmpty();
  }

  @Test
  void doesNotTrustALeaderThatIsAboutToStepDown() {
    SurvivorOrder order = order();
    await(order, 20);
    lose(2, "terminated");

    assertRecovers(order);
  }

  @Test
  void refusesWhileSilentManagersRun() {
    lose(2, "running");

    assertRefused("stop-instances --instance-ids " + managers.get(0) + " " + managers.get(1));
  }

  @Test
  void refusesAnAutolockedSwarm() {
    new SwarmKeySettings(0, true).save(cluster.clients().memory());
    lose(2, "terminated");

    assertRefused("--autolock");
  }

  @Test
  void reportsOtherManagersThatLeadAfterAnInterruption() {
    lose(1, "running");
    cluster
        .clients()
        .memory()
        .put(
            Survivor.SAVED,
            ControllerMemory.CLUSTER,
            new Survivor(managers.getFirst(), "", "", Optional.empty()));

    assertRefused("two swarms");
    cluster.asg.kill(managers.getFirst());
    assertThat(await(order(), 10).outcome()).isEqualTo(Outcome.DONE);
  }

  @Test
  void refusesTwoSurvivorsOfFive() {
    cluster.asg.resize(cluster.managers, 5, 5);
    cluster.runUntilIdle();
    managers = inService();
    lose(3, "terminated");

    assertRefused("stop-instances --instance-ids " + managers.getLast());
  }

  @Test
  void advisesABackupOnlyIfNoManagerAnswers() {
    lose(3, "running");

    assertRefused("no manager answers");
  }

  @Test
  void needsTheOperatorsWordForAManagerInALostZone() {
    lose(2, "terminated");
    cluster.instances.disrupt(cluster.instances.get(managers.getFirst()).zone());

    assertRefused("--lost " + managers.getFirst());
    assertRecovers(order(managers.getFirst().value()));
  }

  @Test
  void needsTheOperatorsWordForAnAddressThatEc2CannotLookUp() {
    InstanceId early = managers.getFirst();
    lose(1, "running");
    cluster.step();
    cluster.instances.disrupt(cluster.instances.get(early).zone());
    cluster.swarm.kill(cluster.node(managers.get(1)).id());
    cluster.asg.kill(managers.get(1));

    assertThat(await(order(early.value()), 150).text()).endsWith("--lost " + early + ",existing");
    assertRecovers(order(early.value(), "existing"));
  }

  @Test
  void keepsTheNodeOfAnOldManagerThatEc2CannotDescribe() {
    InstanceId unseen = managers.getFirst();
    recoverWhileStopped(2);

    cluster.instances.disrupt(cluster.instances.get(unseen).zone());
    cluster.run(Duration.ofMinutes(5));

    assertThat(cluster.swarm.nodesOf(unseen)).hasSize(1);
  }

  @Test
  void needsTheOperatorsWordForAForeignManager() {
    cluster.swarm.join(
        "foreign", "10.9.0.1", Node.Role.MANAGER, Node.Availability.ACTIVE, Map.of());
    cluster.step();
    lose(2, "terminated");

    assertRefused("10.9.0.1");
    assertRecovers(order("existing"));
  }

  @Test
  @Tag("simulation")
  void survivesAKillAtAnyCall() {
    int call = 0;
    do {
      cluster = LifecycleTestCluster.withThreeManagers();
      lose(2, "terminated");
      SurvivorOrder order = order();
      await(order, 120);
      cluster.interruptions.killBeforeCall(call++);
      await(order, 5);
      cluster.interruptions.killBeforeCall(Interruptions.NEVER);

      assertRecovers(order);
    } while (cluster.kills > 0);
    assertThat(call).isGreaterThan(10);
  }
}
