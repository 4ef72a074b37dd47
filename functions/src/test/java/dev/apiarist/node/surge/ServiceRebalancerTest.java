package dev.apiarist.node.surge;

import static dev.apiarist.fake.TaskTemplates.withPreferences;
import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.StackDeployment;
import dev.apiarist.cluster.Surge;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskTemplate;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.cluster.change.Pause;
import dev.apiarist.controller.LifecycleTestCluster;
import dev.apiarist.fake.ServiceDraft;
import dev.apiarist.store.Decision;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.PauseParameter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

class ServiceRebalancerTest {
  private static final Map<String, String> OPTED_IN = Map.of("com.df.reschedule", "true");

  private final LifecycleTestCluster cluster = LifecycleTestCluster.withThreeManagers();

  @Nested
  class AServiceThatOptedIn {
    @Test
    void usesANewNodeWithoutRunningFewerTasks() {
      ServiceId service = spread(6, OPTED_IN, List.of());
      InstanceId instance = cluster.launch(1).getFirst();
      long fewest = 6;
      for (int i = 0; i < 80; i++) {
        cluster.step();
        fewest = Math.min(fewest, cluster.swarm.serving(service));
      }

      assertThat(fewest).isEqualTo(6);
      assertThat(cluster.swarm.servingOn(cluster.node(instance).id())).hasSize(3);
      assertThat(cluster.swarm.serving(service)).isEqualTo(6);
      assertThat(cluster.swarm.surges()).containsExactly(service);
      assertThat(cluster.swarm.forcedUpdates()).isEmpty();
      assertThat(cluster.swarm.service("web").labels()).isEqualTo(OPTED_IN);
      assertThat(reasons())
          .containsExactly(
              "3 additional tasks start to use the new node, then as many stop on the busiest"
                  + " nodes",
              "it returns to 6 replicas, because the additional tasks are no longer needed");
      assertThat(outcomes()).containsExactly(Decision.Outcome.WAITING, Decision.Outcome.DONE);
    }

    @Test
    void movesAsSoonAsAPauseEnds() {
      postponed();

      cluster.parameters.delete(List.of(Pause.PARAMETER));
      cluster.step();

      assertThat(cluster.swarm.surges()).hasSize(1);
    }

    @Test
    void isDecidedOnlyOnceAMinuteWhileItWaits() {
      cluster.swarm.change(postponed(), it -> it.labels(Map.of()));

      cluster.step();
      assertThat(cluster.clients().memory().subjects(ServiceRebalancer.JOINED)).hasSize(1);

      cluster.run(Duration.ofMinutes(1));
      assertThat(cluster.clients().memory().subjects(ServiceRebalancer.JOINED)).isEmpty();
    }

    /** Ends after the first pass of a minute. */
    private ServiceId postponed() {
      ServiceId service = spread(6, OPTED_IN, List.of());
      PauseParameter.write(cluster.parameters, new Pause("alice", Optional.empty()));
      join();
      cluster.clock.advance(Duration.ofSeconds(60 - cluster.clock.instant().getEpochSecond() % 60));
      cluster.step();
      assertThat(cluster.swarm.surges()).isEmpty();
      return service;
    }

    @Test
    void canUseApiaristsLabel() {
      spread(6, Map.of("apiarist.reschedule", "true"), List.of());

      assertThat(cluster.swarm.servingOn(join())).hasSize(3);
    }

    @Test
    void isMovedOneAtATime() {
      ServiceId first = spread(4, OPTED_IN, List.of());
      ServiceId second = cluster.swarm.createService("second", 4, OPTED_IN, List.of());
      cluster.swarm.settle();
      cluster.launch(2);
      for (int i = 0; i < 120; i++) {
        cluster.step();
        assertThat(cluster.swarm.services().stream().filter(Service::hasSurge)).hasSizeLessThan(2);
      }
      cluster.runUntilIdle();

      assertThat(cluster.swarm.surges()).contains(first, second);
    }

    @Test
    void isNotMovedWhenBalanced() {
      spread(1, OPTED_IN, List.of());
      join();

      assertThat(cluster.swarm.surges()).isEmpty();
      assertThat(reasons()).singleElement().asString().contains("it is balanced");
    }

    @Test
    void isNotMovedWhenItsConstraintsExcludeTheNewNode() {
      spread(6, OPTED_IN, List.of("node.labels.docker.role != web"));
      InstanceId instance = cluster.workers(1).getFirst();

      assertThat(cluster.swarm.servingOn(cluster.node(instance).id())).isEmpty();
      assertThat(cluster.swarm.surges()).isEmpty();
      assertThat(reasons()).singleElement().asString().contains("does not meet its constraint");
    }

    @Test
    void isMovedOnlyOnceForEachNode() {
      ServiceId service = spread(6, OPTED_IN, List.of());
      InstanceId instance = cluster.launch(1).getFirst();
      cluster.neverBoot.add(instance);
      NodeId newNode = cluster.boot(instance);
      while (cluster.swarm.surges().isEmpty()) {
        cluster.step();
      }
      cluster.swarm.changeNode(newNode, NodeChange.availability(Node.Availability.PAUSE));
      cluster.runUntilIdle();
      cluster.swarm.changeNode(newNode, NodeChange.availability(Node.Availability.ACTIVE));
      cluster.runUntilIdle();

      assertThat(cluster.swarm.surges()).containsExactly(service);
    }

    @Test
    void isMovedAfterAnUpdateByItsOwner() {
      ServiceId service = spread(6, OPTED_IN, List.of());
      cluster.swarm.setUpdateStatus(service, Service.UpdateStatus.PAUSED);
      cluster.launch(1);
      cluster.run(Duration.ofMinutes(2));
      assertThat(cluster.swarm.surges()).isEmpty();

      cluster.swarm.setUpdateStatus(service, Service.UpdateStatus.COMPLETED);
      cluster.runUntilIdle();

      assertThat(cluster.swarm.surges()).containsExactly(service);
    }

    @Test
    void doesNotBlockOthersWhenItCannotBeMoved() {
      ServiceId web = spread(6, OPTED_IN, List.of());
      ServiceId first = cluster.swarm.createService("first", 6, OPTED_IN, List.of());
      cluster.swarm.settle();
      cluster.swarm.refuseChangesOf(first);

      NodeId newNode = join();

      assertThat(cluster.swarm.surges()).containsExactly(web);
      assertThat(cluster.swarm.servingOn(newNode)).hasSize(3);
      assertThat(cluster.journal.decisions(DecisionKind.REBALANCE))
          .filteredOn(decision -> decision.subject().name().equals("first"))
          .filteredOn(decision -> decision.outcome() == Decision.Outcome.FAILED)
          .extracting(Decision::reason)
          .containsExactly("Swarm refuses to reschedule it: invalid service specification");
    }

    @Test
    void isUpdatedWithItsOwnSettingsWhenItUsesTaskSlots() {
      ServiceId service = spread(6, OPTED_IN, List.of());
      cluster.swarm.change(service, ServiceDraft::slotNamed);

      assertThat(cluster.swarm.servingOn(join())).hasSize(3);
      assertThat(cluster.swarm.forcedUpdates()).containsExactly(service);
      assertThat(cluster.swarm.surges()).isEmpty();
      assertThat(reasons()).singleElement().asString().contains("named by their slots");
    }

    @Test
    void isUpdatedWithItsOwnSettingsWhenPlacementPreferencesHaveSpreadIt() {
      cluster.workers(1);
      ServiceId service = spread(6, OPTED_IN, List.of());
      cluster.swarm.change(
          service,
          it ->
              it.template(
                  withPreferences(
                      Resources.NONE, new TaskTemplate.SpreadPreference(false, "apiarist.zone"))));
      join();

      assertThat(cluster.swarm.forcedUpdates()).containsExactly(service);
      assertThat(cluster.swarm.surges()).isEmpty();
    }

    @Test
    void waitsForTheNewNodeToBeReady() {
      ServiceId service = spread(6, OPTED_IN, List.of());
      cluster.swarm.setUpdateStatus(service, Service.UpdateStatus.PAUSED);
      InstanceId instance = cluster.launch(1).getFirst();
      cluster.run(Duration.ofMinutes(1));
      NodeId node = cluster.node(instance).id();
      cluster.swarm.state(node, Node.State.DOWN);
      cluster.swarm.setUpdateStatus(service, Service.UpdateStatus.COMPLETED);
      cluster.run(Duration.ofMinutes(1));
      assertThat(cluster.swarm.surges()).isEmpty();

      cluster.swarm.state(node, Node.State.READY);
      cluster.runUntilIdle();
      assertThat(cluster.swarm.servingOn(node)).hasSize(3);
    }

    @Test
    void isNotMovedAwayFromItsLocalVolumes() {
      cluster.swarm.mountVolume(spread(6, OPTED_IN, List.of()));

      assertThat(cluster.swarm.servingOn(join())).isEmpty();
      assertThat(reasons()).singleElement().asString().contains("local volumes");
    }

    @Test
    void isNotMovedWhenItsTasksAreNotRestarted() {
      ServiceId service = spread(6, OPTED_IN, List.of());
      cluster.swarm.change(service, it -> it.restarts(Service.RestartPolicy.NEVER));

      assertThat(cluster.swarm.servingOn(join())).isEmpty();
      assertThat(cluster.swarm.surges()).isEmpty();
      assertThat(cluster.swarm.forcedUpdates()).isEmpty();
      assertThat(reasons()).singleElement().asString().contains("restart condition none");
    }
  }

  @Nested
  class WithTwoReplicasOnTwoNodes {
    private final NodeId other = cluster.node(cluster.workers(1).getFirst()).id();
    private final ServiceId service = spread(2, OPTED_IN, List.of());

    @Test
    void aNodeThatReturnsGetsItsTaskBack() {
      cutOff();
      minutes(4);
      assertThat(usedNodes()).isEqualTo(1);

      minutes(4);
      assertThat(usedNodes()).isEqualTo(2);
    }

    @Test
    void aFlappingNodeMustStayReadyForADay() {
      for (int i = 0; i < 4; i++) {
        cutOff();
        minutes(8);
        cluster.clock.advance(Duration.ofHours(13));
        minutes(1);
      }
      assertThat(cluster.swarm.surges()).hasSize(1);

      cluster.clock.advance(Duration.ofHours(11));
      minutes(3);
      assertThat(usedNodes()).isEqualTo(2);
    }

    @Test
    void anUpdateThatEndsOnOneNodeIsSpreadAfterTheTimeToRollItBack() {
      updateOnOneNode();
      minutes(9);
      assertThat(usedNodes()).isEqualTo(1);

      minutes(5);
      assertThat(usedNodes()).isEqualTo(2);
      assertThat(cluster.swarm.serving(service)).isEqualTo(2);
      assertThat(outcomes()).containsExactly(Decision.Outcome.WAITING, Decision.Outcome.DONE);
    }

    @Test
    void eachUpdateIsSpreadOnlyOnce() {
      updateOnOneNode();
      minutes(14);
      set(Node.Availability.DRAIN);
      set(Node.Availability.ACTIVE);
      minutes(14);
      assertThat(usedNodes()).isEqualTo(1);
      assertThat(cluster.swarm.surges()).hasSize(1);

      updateOnOneNode();
      minutes(14);
      assertThat(usedNodes()).isEqualTo(2);
    }

    @Test
    void anUpdateIsNotSpreadWithoutRoom() {
      updateOnOneNode();
      set(Node.Availability.PAUSE);
      minutes(14);

      assertThat(cluster.swarm.surges()).isEmpty();
    }

    @Test
    void anUpdateIsNotSpreadIfTheServiceUsesItsSlots() {
      cluster.swarm.change(service, ServiceDraft::slotNamed);
      updateOnOneNode();
      minutes(14);

      assertThat(usedNodes()).isEqualTo(1);
      assertThat(reasons()).isEmpty();
    }

    @Test
    void anUpdateIsSpreadOnlyAfterAPause() {
      PauseParameter.write(cluster.parameters, new Pause("alice", Optional.empty()));
      updateOnOneNode();
      minutes(14);
      assertThat(usedNodes()).isEqualTo(1);

      cluster.parameters.delete(List.of(Pause.PARAMETER));
      minutes(3);
      assertThat(usedNodes()).isEqualTo(2);
    }

    @Test
    void aNodeThatReturnsWaitsForTheLockOfTheStack() {
      cutOff();
      assertWaitsForTheLock();
    }

    @Test
    void anUpdateIsSpreadOnlyAfterTheLockOfItsStack() {
      updateOnOneNode();
      assertWaitsForTheLock();
    }

    private void assertWaitsForTheLock() {
      cluster.swarm.change(
          service,
          it ->
              it.labels(Map.of("apiarist.reschedule", "true", StackDeployment.NAMESPACE, "shop")));
      cluster.swarm.lockStack("shop", cluster.clock.instant().plus(Duration.ofMinutes(15)));
      minutes(14);
      assertThat(usedNodes()).isEqualTo(1);

      minutes(3);
      assertThat(usedNodes()).isEqualTo(2);
    }

    private void cutOff() {
      cluster.swarm.state(other, Node.State.DOWN);
      minutes(2);
      cluster.swarm.state(other, Node.State.READY);
    }

    private void updateOnOneNode() {
      set(Node.Availability.PAUSE);
      cluster.swarm.edit(service, ServiceDraft::newRevision);
      cluster.run(Duration.ofSeconds(30));
      set(Node.Availability.ACTIVE);
    }

    private void set(Node.Availability availability) {
      cluster.swarm.changeNode(other, NodeChange.availability(availability));
      cluster.swarm.settle();
    }

    private void minutes(int count) {
      for (int i = 0; i < count; i++) {
        cluster.nextMinute();
        cluster.swarm.settle();
      }
    }

    private long usedNodes() {
      return cluster.swarm.tasksOf(service).stream()
          .filter(Task::isRunning)
          .map(Task::node)
          .distinct()
          .count();
    }
  }

  @Nested
  class AMoveInProgress {
    @Test
    void endsWhenThereIsNoRoom() {
      ServiceId service = surging();
      Node newNode = cluster.swarm.nodes().getLast();
      cluster.swarm.nodes().forEach(node -> put(node, Node.Availability.PAUSE));
      put(newNode, Node.Availability.DRAIN);
      cluster.swarm.settle();
      cluster.clock.advance(Duration.ofSeconds(5));

      cluster.pass();

      assertThat(cluster.swarm.serving(service)).isEqualTo(6);
      assertThat(cluster.swarm.service("web").hasSurge()).isFalse();
      assertThat(reasons()).last().asString().contains("no room to move (no suitable node");
      assertThat(outcomes()).last().isEqualTo(Decision.Outcome.FAILED);
    }

    @Test
    void doesNotEndWhileThatMightStopRunningTasks() {
      surging();
      NodeId newNode = cluster.swarm.nodes().getLast().id();
      cluster.swarm.state(newNode, Node.State.UNKNOWN);
      cluster.clock.advance(Surge.TIMEOUT);

      cluster.pass();

      assertThat(cluster.swarm.service("web").hasSurge()).isTrue();
      assertThat(reasons())
          .last()
          .asString()
          .isEqualTo(
              "6 of its 9 tasks run: tasks did not move in time; the additional tasks stay for now,"
                  + " because Swarm might stop running ones");
      cluster.swarm.state(newNode, Node.State.READY);
      cluster.swarm.tick();
      cluster.pass();
      assertThat(cluster.swarm.service("web").hasSurge()).isFalse();
      assertThat(reasons()).last().asString().startsWith("it returns to 6 replicas");
    }

    @Test
    void doesNotEndWhileTheOwnerUpdatesTheService() {
      ServiceId service = surging();
      cluster.swarm.settle();
      cluster.swarm.setUpdateStatus(service, Service.UpdateStatus.PAUSED);

      cluster.pass();
      assertThat(cluster.swarm.service("web").hasSurge()).isTrue();

      cluster.swarm.setUpdateStatus(service, Service.UpdateStatus.COMPLETED);
      cluster.pass();
      assertThat(cluster.swarm.service("web").hasSurge()).isFalse();
    }

    @Test
    void keepsReplicasThatWereSetMeanwhile() {
      ServiceId service = surging();
      cluster.swarm.scale(service, 4);

      cluster.pass();
      cluster.runUntilIdle();

      assertThat(cluster.swarm.service("web").tasks()).hasValue(4);
      assertThat(cluster.swarm.service("web").hasSurge()).isFalse();
      assertThat(reasons()).anyMatch(it -> it.contains("were changed during the move"));
    }

    @Test
    void keepsItsAdditionalTasksWhenTheServiceIsScaled() {
      surging();

      cluster.swarm.changeReplicas("web", now -> OptionalInt.of(now.replicas().orElseThrow() + 1));

      assertThat(cluster.swarm.service("web").tasks()).hasValue(10);
      cluster.runUntilIdle();
      assertThat(cluster.swarm.service("web").tasks()).hasValue(7);
    }

    private ServiceId surging() {
      ServiceId service = spread(6, OPTED_IN, List.of());
      cluster.launch(1);
      while (!cluster.swarm.service("web").hasSurge()) {
        cluster.step();
      }
      return service;
    }

    private void put(Node node, Node.Availability availability) {
      cluster.swarm.changeNode(node.id(), NodeChange.availability(availability));
    }
  }

  @Nested
  class AnyOtherService {
    @Test
    void isNotMoved() {
      spread(6, Map.of("com.df.reschedule", "no"), List.of());
      join();

      assertThat(cluster.swarm.forcedUpdates()).isEmpty();
      assertThat(cluster.journal.decisions(DecisionKind.REBALANCE)).isEmpty();
    }

    @Test
    void isNotMovedWhenApiaristsLabelForbidsIt() {
      spread(6, Map.of("com.df.reschedule", "true", "apiarist.reschedule", "false"), List.of());
      join();

      assertThat(cluster.swarm.forcedUpdates()).isEmpty();
    }

    @Test
    void isRefusedWithAReasonWhenItIsGlobal() {
      cluster.workers(1);
      cluster.swarm.createGlobalService("agent", OPTED_IN, List.of());
      join();

      assertThat(cluster.swarm.forcedUpdates()).isEmpty();
      assertThat(reasons()).singleElement().asString().contains("only replicated services");
    }
  }

  private ServiceId spread(int replicas, Map<String, String> labels, List<String> constraints) {
    cluster.workers(1);
    ServiceId service = cluster.swarm.createService("web", replicas, labels, constraints);
    cluster.swarm.settle();
    return service;
  }

  private NodeId join() {
    return cluster.node(cluster.workers(1).getFirst()).id();
  }

  private List<Decision.Outcome> outcomes() {
    return cluster.journal.decisions(DecisionKind.REBALANCE).stream()
        .map(Decision::outcome)
        .toList();
  }

  private List<String> reasons() {
    return cluster.journal.decisions(DecisionKind.REBALANCE).stream()
        .map(Decision::reason)
        .toList();
  }
}
