package dev.apiarist.node.removal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.autoscaling.stay.RemovalCheck;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.cluster.change.Removal;
import dev.apiarist.cluster.change.Removal.Step;
import dev.apiarist.cluster.change.Rollback;
import dev.apiarist.cluster.port.LoadBalancer.TargetGroup;
import dev.apiarist.controller.LifecycleTestCluster;
import dev.apiarist.controller.capacity.ClusterObserver;
import dev.apiarist.fake.Agent;
import dev.apiarist.fake.FakeSwarm;
import dev.apiarist.fake.Interruptions;
import dev.apiarist.fake.ServiceDraft;
import dev.apiarist.json.Json;
import dev.apiarist.node.ExistingSwarm;
import dev.apiarist.node.GroupScaleDown;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.settings.CapacitySettings;
import dev.apiarist.status.ClusterStatus;
import dev.apiarist.status.StatusReport;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.Decision;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.Subject;
import dev.apiarist.store.Takeover;
import dev.apiarist.store.Upgrade;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.assertj.core.api.ListAssert;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** The stories {@code removal-*} of the simulation have the cases of the watch. */
class NodeRemovalTest {
  private static final String ERROR = "bind source path does not exist: /srv/db";

  /** A group with a surplus. Its first node runs a service, and the other one is protected. */
  private static final class Surplus {
    final LifecycleTestCluster cluster = LifecycleTestCluster.withThreeManagers();
    final InstanceId instance = cluster.workers(1).getFirst();
    final NodeId node = cluster.node(instance).id();
    final ServiceId service;
    final InstanceId other;

    Surplus(int replicas) {
      service = cluster.swarm.createService("db", replicas, Map.of(), List.of());
      cluster.swarm.settle();
      other = cluster.oldWorkers(1).getFirst();
      cluster.swarm.changeNode(
          cluster.node(other).id(), NodeChange.labels(Map.of(LabelKeys.PROTECT, "true")));
      cluster.asg.setDesiredCapacity(cluster.web, 1);
    }

    Surplus worksOnlyOnItsNode() {
      return isRejectedElsewhere(ERROR);
    }

    Surplus isRejectedElsewhere(String error) {
      cluster.swarm.simulate(
          (task, ticks) ->
              task.desiredState() == Task.State.RUNNING && !task.node().equals(Optional.of(node))
                  ? Agent.Report.of(Task.State.REJECTED, error)
                  : Agent.INSTANT.advance(task, ticks),
          1);
      return this;
    }

    Surplus runUntil(Step step) {
      for (int i = 0; i < 100 && !step().equals(Optional.of(step)); i++) {
        cluster.step();
      }
      assertThat(step()).contains(step);
      return this;
    }

    Optional<Step> step() {
      return Removal.of(cluster.swarm.node(node)).map(Removal::step);
    }

    ListAssert<Decision> assertFailures() {
      return cluster.journal.assertDecisions(
          DecisionKind.REMOVAL, Subject.of(instance), Decision.Outcome.FAILED);
    }

    List<String> story() {
      return cluster.journal.decisions().stream()
          .filter(it -> it.subject().equals(Subject.of(instance)))
          .map(it -> it.outcome().word() + " " + it.reason())
          .toList();
    }

    ClusterStatus status() {
      ClusterObserver observer =
          new ClusterObserver(
              cluster.cluster(), CapacitySettings.DEFAULT, cluster.policy.tagLabels());
      return ClusterStatus.read(cluster.cluster(), observer, List.of());
    }

    Object shown(String key) {
      return Json.listAt(
              new StatusReport("demo", "", List.of()).write(status(), cluster.clock.instant()),
              "nodes")
          .stream()
          .filter(it -> Json.textAt(it, "", "node").equals(node.value()))
          .map(it -> Json.objectAt(it, key))
          .findFirst()
          .orElseThrow();
    }

    void assertBack() {
      assertThat(cluster.swarm.node(node).isSchedulable()).isTrue();
      assertThat(cluster.swarm.node(node).nodeLabels())
          .doesNotContainKeys(LabelKeys.REMOVAL, LabelKeys.CORDONED);
      assertThat(cluster.asg.isTarget(instance)).isTrue();
      assertThat(cluster.state(instance)).isEqualTo("InService");
    }

    void assertGone() {
      assertThat(cluster.asg.terminations())
          .singleElement()
          .matches(it -> it.instance().equals(instance) && !it.decremented());
      assertThat(cluster.swarm.nodesOf(instance)).isEmpty();
      assertThat(cluster.swarm.serving(service))
          .isEqualTo(cluster.swarm.service(service).replicas().orElseThrow());
    }
  }

  /** The task that has to return fails on the other node, which is the emptier one. */
  private static Surplus withOtherNodePaused() {
    Surplus group = new Surplus(1).worksOnlyOnItsNode().runUntil(Step.ROLLBACK);
    LifecycleTestCluster cluster = group.cluster;
    cluster.swarm.simulate(Agent.INSTANT, 1);
    cluster.swarm.settle();
    cluster.swarm.createService("web", 2, Map.of(), List.of());
    cluster.swarm.settle();
    cluster.swarm.createService("load", 4, Map.of(), List.of("node.id==" + group.node.value()));
    cluster.swarm.settle();
    cluster.swarm.reject(group.service, ERROR, cluster.clock.instant());
    cluster.swarm.settle();
    cluster.pass();
    assertThat(cluster.node(group.other).nodeLabels()).containsKey(LabelKeys.PAUSED_FOR);
    return group;
  }

  @Test
  void aTaskThatEndsRightAfterThePauseIsWatchedOnItsNextNode() {
    Surplus group = new Surplus(1).worksOnlyOnItsNode().runUntil(Step.PAUSE);
    group.cluster.clock.advance(Duration.ofSeconds(1));
    group.cluster.swarm.complete(group.service);
    group.cluster.swarm.tick();

    group.runUntil(Step.ROLLBACK);

    group.assertFailures().singleElement().matches(it -> it.reason().contains(ERROR + " (on "));
  }

  @Test
  void aTaskThatLeftAfterThePauseAndItsSuccessorCountOnce() {
    Surplus group = new Surplus(1).runUntil(Step.PAUSE);
    Instant pausedAt = group.cluster.clock.instant();
    group.cluster.clock.advance(Duration.ofSeconds(1));
    group.cluster.swarm.forceUpdate(group.service);
    group.cluster.swarm.settle();
    List<Task> tasks = group.cluster.swarm.tasksOf(group.service);
    Service service = group.cluster.swarm.service(group.service);

    Removal.Move move =
        ServiceWatch.move(service, tasks, group.node, pausedAt, group.cluster.clock.instant());

    assertThat(tasks)
        .anyMatch(Task::isRunning)
        .anyMatch(it -> ServiceWatch.hasLeftAfter(it, pausedAt));
    assertThat(move.tasks()).isEqualTo(1);
  }

  @Test
  void theTasksOfANodeThatIsPausedForARollbackDoNotMove() {
    LifecycleTestCluster cluster = withOtherNodePaused().cluster;
    Service web =
        cluster.swarm.services().stream()
            .filter(it -> it.name().equals("web"))
            .findFirst()
            .orElseThrow();
    cluster.swarm.beginSurge(web, 1, cluster.clock.instant());
    cluster.swarm.settle();
    cluster.clock.advance(Duration.ofSeconds(5));

    cluster.pass();

    assertThat(cluster.swarm.service(web.id()).hasSurge()).isFalse();
  }

  @Test
  void aNodeThatIsPausedForARollbackTakesThePendingTaskOfAnotherService() {
    Surplus group = withOtherNodePaused();
    LifecycleTestCluster cluster = group.cluster;
    Node other = cluster.node(group.other);
    ServiceId pinned =
        cluster.swarm.createService(
            "pinned", 1, Map.of(), List.of("node.id==" + other.id().value()));
    cluster.swarm.settle();

    cluster.pass();
    cluster.swarm.settle();
    cluster.pass();

    assertThat(cluster.swarm.serving(pinned)).isOne();
    assertThat(cluster.node(group.other).availability()).isEqualTo(Node.Availability.PAUSE);
  }

  @Test
  void aNodeThatCameBackLeavesOnceTheServiceHasPassedTheWatchWithoutIt() {
    Surplus group = new Surplus(1).worksOnlyOnItsNode().runUntil(Step.ROLLBACK);
    LifecycleTestCluster cluster = group.cluster;
    cluster.swarm.simulate(Agent.INSTANT, 1);
    cluster.swarm.settle();
    assertThat(cluster.swarm.servingOn(group.node)).isEmpty();

    cluster.pass();
    cluster.pass();
    assertThat(cluster.swarm.node(group.node).isSchedulable()).isTrue();
    assertThat(cluster.swarm.node(group.node).nodeLabels()).containsKey(LabelKeys.ROLLBACK);
    assertThat(cluster.asg.isTarget(group.instance)).isTrue();
    assertThat(cluster.state(group.instance)).isEqualTo("InService");

    cluster.clock.advance(cluster.policy.watch().plusSeconds(1));
    cluster.runUntilIdle();
    group.assertGone();
  }

  @Test
  void theJournalAndTheStatusShowEachStep() {
    Surplus group = new Surplus(2).runUntil(Step.SURGE);
    assertThat(Json.textAt(group.shown("removal"), "", "step")).isEqualTo("surge");
    assertThat(group.cluster.state(group.instance)).isEqualTo("InService");

    group.cluster.runUntilIdle();

    group.assertGone();
    group
        .cluster
        .journal
        .assertDecisions(DecisionKind.REMOVAL, Subject.of(group.instance), Decision.Outcome.DONE)
        .extracting(it -> it.inputs().get("step"))
        .containsExactly("terminate");
    assertThat(group.story())
        .containsSubsequence(
            "done it is chosen to leave: the group has more instances than desired",
            "waiting its tasks move to other nodes",
            "waiting it is moving its tasks to other nodes: db",
            "waiting the new tasks of db have passed the watch",
            "waiting its node is drained",
            "done it is terminated: the group has more instances than desired");
  }

  @Test
  void aSingleReplicaIsWatchedAfterTheDrain() {
    Surplus group = new Surplus(1);

    group.cluster.runUntilIdle();

    assertThat(group.story())
        .containsSubsequence(
            "waiting its node is drained", "waiting the new tasks of db have passed the watch");
  }

  @Test
  void aSurgeDoesNotReadLikeAnOutage() {
    Surplus group = new Surplus(2).runUntil(Step.SURGE);

    assertThat(group.cluster.inProgress)
        .containsValue(
            "surge: db: 2 new tasks must still start on other nodes before the old ones stop");
  }

  @Test
  void eachStepReadsItsOwnNodeAgain() {
    Surplus group = new Surplus(1).runUntil(Step.DEREGISTER);
    group.cluster.interruptions.before(
        "SwarmClient.node",
        () ->
            group.cluster.swarm.changeNode(
                group.node, NodeChange.availability(Node.Availability.ACTIVE)));

    group.cluster.step();

    assertThat(group.step()).contains(Step.DEREGISTER);
    assertThat(group.cluster.swarm.servingOn(group.node)).hasSize(1);
  }

  @Test
  void theLastStepFollowsTheNextPlan() {
    Surplus group = new Surplus(1).runUntil(Step.TERMINATE);
    assertThat(group.cluster.asg.terminations()).isEmpty();

    group.cluster.step();

    assertThat(group.cluster.asg.terminations()).hasSize(1);
  }

  @Test
  void theLastStepWaitsAMinuteForAPlan() {
    Surplus group = new Surplus(1).runUntil(Step.DRAIN);
    group
        .cluster
        .clients()
        .memory()
        .put(ClusterState.OPTIONAL_PHASES_SKIPPED, ControllerMemory.CLUSTER, true);
    group.runUntil(Step.TERMINATE).cluster.run(Duration.ofSeconds(45));
    assertThat(group.cluster.asg.terminations()).isEmpty();

    group.cluster.run(Duration.ofSeconds(30));

    assertThat(group.cluster.asg.terminations()).hasSize(1);
  }

  @Test
  void newTasksRunForAMinuteBeforeTheOldOnesStop() {
    Surplus group = new Surplus(2).runUntil(Step.SURGE);

    group.cluster.run(Duration.ofSeconds(55));
    assertThat(group.step()).contains(Step.SURGE);
    assertThat(group.cluster.swarm.serving(group.service)).isEqualTo(4);
    assertThat(group.cluster.asg.isTarget(group.instance)).isTrue();
  }

  @Test
  void aNodeWithoutTasksNeedsNoWatch() {
    Surplus group = new Surplus(0);

    group.cluster.run(Duration.ofSeconds(30));

    group.assertGone();
  }

  @Test
  void theDrainWaitsForTheTargetGroupsOfTheGroup() {
    Surplus group = new Surplus(1);
    group.cluster.asg.attachTargetGroup(Duration.ofMinutes(20));

    group.runUntil(Step.DEREGISTER).cluster.run(Duration.ofMinutes(19));
    assertThat(group.cluster.swarm.servingOn(group.node)).hasSize(1);

    group.cluster.run(Duration.ofMinutes(4));
    group.assertGone();
  }

  @Test
  void theLastHealthyTargetOfAPortStays() {
    Surplus group = new Surplus(1);
    group.cluster.asg.setDesiredCapacity(group.cluster.web, 2);
    group.cluster.swarm.changeNode(
        group.cluster.node(group.other).id(), NodeChange.availability(Node.Availability.PAUSE));
    group.cluster.swarm.scale(group.service, 0);
    TargetGroup port = group.cluster.loadBalancer.listen(80, "TCP");
    group.cluster.run(Duration.ofMinutes(4));

    group.cluster.asg.setDesiredCapacity(group.cluster.web, 1);
    group.cluster.run(Duration.ofMinutes(17));

    group.assertBack();
    assertThat(group.cluster.loadBalancer.registered(port)).containsExactly(group.instance);
    group
        .assertFailures()
        .singleElement()
        .matches(
            it ->
                it.reason()
                    .endsWith("port 80/tcp has no other healthy target (in the step deregister)"));
  }

  @Test
  void aTaskThatHasNotStartedWithinTheDrainTimeoutMeansARollback() {
    Surplus group = new Surplus(1);
    group.cluster.swarm.simulate(
        (task, ticks) ->
            task.desiredState() == Task.State.RUNNING
                ? Optional.empty()
                : Agent.INSTANT.advance(task, ticks),
        1);

    group.cluster.run(group.cluster.policy.drainTimeout());
    assertThat(group.step()).contains(Step.DRAIN);
    group.cluster.run(Duration.ofMinutes(3));

    group.assertBack();
    group.assertFailures().singleElement().matches(it -> it.reason().contains("the time ran out"));
    assertThat(
            new RemovalCheck(group.cluster.swarm.state(), group.cluster.clock.instant())
                .blocker(group.cluster.swarm.node(group.node)))
        .get()
        .matches(it -> it.remedy().startsWith("fix the cause, then wait until 20"));
  }

  @Test
  void aReplacementThatEndsWithStatusZeroDoesNotPassTheWatch() {
    Surplus group = new Surplus(1);
    group.cluster.swarm.simulate(
        (task, ticks) ->
            task.isRunning() && !task.node().equals(Optional.of(group.node))
                ? Agent.Report.of(Task.State.COMPLETE)
                : Agent.INSTANT.advance(task, ticks),
        1);

    group.cluster.run(Duration.ofMinutes(3));

    group.assertBack();
    assertThat(group.cluster.swarm.servingOn(group.node)).hasSize(1);
  }

  @Test
  void oldTasksThatDiedOnceDoNotSwitchTheWatchOff() {
    Surplus group = new Surplus(2);
    group.cluster.swarm.simulate(
        (task, ticks) -> task.isRunning() ? Agent.Report.of(Task.State.FAILED) : Optional.empty(),
        1);
    NodeId other = group.cluster.node(group.other).id();
    group.cluster.swarm.changeNode(other, NodeChange.availability(Node.Availability.PAUSE));
    group.cluster.swarm.tick();
    group.cluster.swarm.simulate(Agent.INSTANT, 1);
    group.cluster.swarm.settle();
    group.cluster.swarm.changeNode(other, NodeChange.availability(Node.Availability.ACTIVE));

    group.runUntil(Step.SURGE);

    assertThat(Removal.of(group.cluster.swarm.node(group.node)).orElseThrow().moves())
        .extracting(Removal.Move::watch)
        .containsExactly(Removal.Watch.DUE);
  }

  @Test
  void failuresOfAReleaseThatIsAlreadyFixedBringNoNodeBack() {
    Surplus group = new Surplus(1).runUntil(Step.DRAIN);
    FakeSwarm swarm = group.cluster.swarm;
    swarm.settle();
    swarm.edit(group.service, ServiceDraft::newRevision);
    swarm.settle();
    swarm.reject(group.service, ERROR, group.cluster.clock.instant());
    group.cluster.clock.advance(Duration.ofSeconds(1));
    swarm.edit(group.service, ServiceDraft::newRevision);
    swarm.settle();
    swarm.scale(group.service, 2);

    group.cluster.runUntilIdle();

    group.assertFailures().isEmpty();
    group.assertGone();
  }

  @Test
  void aNodeThatIsProtectedMeanwhileStays() {
    Surplus group = new Surplus(1).runUntil(Step.DRAIN);
    group.cluster.swarm.changeNode(
        group.node, NodeChange.labels(Map.of(LabelKeys.PROTECT, "true")));

    group.cluster.runUntilIdle();

    group.assertBack();
    group.assertFailures().isEmpty();
  }

  @Test
  void aNodeThatWasPausedIsPausedAgain() {
    Surplus group = new Surplus(2).worksOnlyOnItsNode();
    group.cluster.swarm.changeNode(group.node, NodeChange.availability(Node.Availability.PAUSE));

    group.cluster.run(Duration.ofMinutes(2));

    group.assertFailures().hasSize(1);
    assertThat(group.step()).isEmpty();
    assertThat(group.cluster.swarm.node(group.node).availability())
        .isEqualTo(Node.Availability.PAUSE);
  }

  @Nested
  class AfterARollback {
    private final Surplus group = new Surplus(1).worksOnlyOnItsNode().runUntil(Step.DRAIN);

    AfterARollback() {
      group.cluster.run(Duration.ofMinutes(3));
    }

    @Test
    void theServiceAndTheErrorAreReported() {
      group.assertBack();
      assertThat(group.cluster.swarm.servingOn(group.node)).hasSize(1);
      group
          .assertFailures()
          .singleElement()
          .extracting(Decision::reason)
          .isEqualTo(
              "it comes back: db did not run on other nodes: %s (on %s, in the step drain)"
                  .formatted(ERROR, group.cluster.node(group.other).hostname()));
      group
          .cluster
          .journal
          .assertDecisions(
              DecisionKind.REMOVAL, Subject.of(group.instance), Decision.Outcome.FAILED)
          .flatExtracting(Decision::concerns)
          .containsExactlyInAnyOrder(Subject.service("db"));
      assertThat(Json.textAt(group.shown("rollback"), "", "error")).isEqualTo(ERROR);
      assertThat(group.status().problems())
          .anyMatch(
              it ->
                  it.subject().equals("db")
                      && it.what().endsWith(ERROR)
                      && it.action().contains("deploy"));
    }

    @Test
    void theNodeStaysUntilTheTaskTemplateChanges() {
      group.cluster.clock.advance(Duration.ofDays(30));
      group.cluster.runUntilIdle();
      group.assertFailures().hasSize(1);

      group.cluster.swarm.simulate(Agent.INSTANT, 1);
      group.cluster.swarm.edit(group.service, ServiceDraft::newRevision);
      group.cluster.run(Duration.ofMinutes(4));

      assertThat(group.cluster.state(group.instance)).isEqualTo("gone");
    }

    @Test
    void aRequestStillRemovesTheNode() {
      assertThat(group.cluster.shrink(1).leaving()).containsExactly(group.instance);
    }
  }

  @Test
  void aMoveThatFailedAtPullingIsTriedOnceMoreAfterADay() {
    Surplus group = new Surplus(1).isRejectedElsewhere("No such image: db:1");
    group.cluster.run(Duration.ofMinutes(5));
    group.cluster.clock.advance(Duration.ofHours(23));
    group.cluster.run(Duration.ofMinutes(1));
    group.assertFailures().hasSize(1);

    for (int hours : List.of(1, 25, 30 * 24)) {
      group.cluster.clock.advance(Duration.ofHours(hours));
      group.cluster.run(Duration.ofMinutes(5));
      group.assertFailures().hasSize(2);
    }
  }

  @Test
  @Tag("simulation")
  void aNodeThatRunsOutOfTimeAgainWaitsForADay() {
    Surplus group = new Surplus(2);
    group.cluster.swarm.simulate(
        (task, ticks) ->
            task.desiredState() == Task.State.RUNNING
                    && !task.node().equals(Optional.of(group.node))
                ? Optional.empty()
                : Agent.INSTANT.advance(task, ticks),
        1);

    for (Duration delay : List.of(Duration.ofHours(1), Duration.ofDays(1))) {
      group.cluster.run(Duration.ofMinutes(25));
      Rollback rollback = Rollback.of(group.cluster.swarm.node(group.node)).orElseThrow();
      assertThat(rollback.until()).contains(rollback.at().plus(delay));
      group.cluster.clock.advance(delay);
    }
  }

  @Test
  void anAttemptThatStoppedNoTaskIsRepeatedAfterADay() {
    Surplus group = new Surplus(2).worksOnlyOnItsNode();
    group.cluster.run(Duration.ofMinutes(5));
    group.cluster.clock.advance(Duration.ofHours(23));
    group.cluster.run(Duration.ofMinutes(1));
    group.assertFailures().hasSize(1);

    group.cluster.clock.advance(Duration.ofHours(1));
    group.cluster.run(Duration.ofMinutes(1));

    group.assertFailures().hasSize(2);
  }

  @Nested
  class APausedUpdate {
    private final Surplus group = new Surplus(2);

    private Optional<RemovalCheck.Blocker> blocker() {
      return new RemovalCheck(group.cluster.swarm.state(), group.cluster.clock.instant())
          .blocker(group.cluster.swarm.node(group.node));
    }

    @Test
    void keepsANodeWithTasksOfTheCurrentRevisionOnlyIfTheyWouldNeedASurge() {
      group.cluster.swarm.setUpdateStatus(group.service, Service.UpdateStatus.PAUSED);
      assertThat(blocker()).isPresent();

      group.cluster.swarm.change(group.service, it -> it.replicas(1));
      assertThat(blocker()).isEmpty();
    }

    @Test
    void keepsANodeWithAnEarlierRevisionUntilItIsDown() {
      group.cluster.swarm.change(
          group.service, it -> it.newRevision().update(Service.UpdateStatus.PAUSED));
      assertThat(blocker())
          .hasValueSatisfying(it -> assertThat(it.holdsAgainstRequests()).isTrue());

      group.cluster.swarm.kill(group.node);
      assertThat(blocker()).isEmpty();
    }
  }

  @Nested
  class InATakeover {
    private final LifecycleTestCluster cluster = LifecycleTestCluster.besideExistingSwarm();
    private final Node manager = cluster.swarm.nodes().get(1);

    InATakeover() {
      cluster.parameters.putSecret(ExistingSwarm.TOKEN, "SWMTKN-manager");
      cluster.runUntilIdle();
      cluster.run(Duration.ofMinutes(2));
      cluster.workers(1);
    }

    private ServiceId serviceOnlyOn(Node node, String... constraints) {
      List<Node> others =
          cluster.swarm.nodes().stream()
              .filter(it -> it.isSchedulable() && !it.id().equals(node.id()))
              .toList();
      others.forEach(
          it ->
              cluster.swarm.changeNode(it.id(), NodeChange.availability(Node.Availability.PAUSE)));
      ServiceId service = cluster.swarm.createService("tool", 1, Map.of(), List.of(constraints));
      cluster.swarm.settle();
      others.forEach(
          it ->
              cluster.swarm.changeNode(it.id(), NodeChange.availability(Node.Availability.ACTIVE)));
      return service;
    }

    private void request(List<String> demote, List<String> remove) {
      new Takeover.Request("1", demote, remove, List.of(), false, "takeover")
          .write(cluster.cluster().memory());
    }

    private Takeover takeover() {
      return Takeover.read(cluster.cluster().memory()).orElseThrow();
    }

    @Test
    void aManagerIsDemotedOnlyAfterTheWatch() {
      serviceOnlyOn(manager);
      request(List.of(), List.of(manager.id().value()));

      cluster.run(Duration.ofSeconds(55));
      assertThat(cluster.swarm.node(manager.id()))
          .matches(it -> it.isReachableManager() && it.availability() == Node.Availability.DRAIN);

      cluster.runUntilIdle();
      assertThat(cluster.swarm.nodes()).extracting(Node::id).doesNotContain(manager.id());
    }

    @Test
    void aManagerStaysOneIfNoOtherCanRunItsTasks() {
      ServiceId service =
          serviceOnlyOn(manager, "node.role==manager", "node.hostname==" + manager.hostname());
      request(List.of(manager.id().value()), List.of());

      cluster.runUntilIdle();

      assertThat(takeover().progress())
          .endsWith("must stay a manager: tool needs a manager, and no other one can run it");
      assertThat(cluster.swarm.serving(service)).isOne();
    }

    @Test
    void aNodeThatAnEarlierVersionHasCordonedLeaves() {
      Node worker = cluster.swarm.nodes().get(4);
      ServiceId service = serviceOnlyOn(worker);
      cluster.swarm.changeNode(worker.id(), GroupScaleDown.cordon(cluster.clock.instant()));
      request(List.of(), List.of(worker.id().value()));

      cluster.runUntilIdle();

      assertThat(takeover().status()).isEqualTo(Upgrade.Status.DONE);
      assertThat(cluster.swarm.nodes()).extracting(Node::id).doesNotContain(worker.id());
      assertThat(cluster.swarm.serving(service)).isOne();
    }
  }

  @TestFactory
  @Tag("simulation")
  List<DynamicTest> aKilledControllerStillRemovesTheNode() {
    return killed(2, _ -> {}, Surplus::assertGone);
  }

  @TestFactory
  @Tag("simulation")
  List<DynamicTest> aKilledControllerStillRollsBack() {
    return killed(
        1,
        Surplus::worksOnlyOnItsNode,
        group -> {
          group.assertBack();
          assertThat(group.cluster.swarm.servingOn(group.node)).hasSize(1);
          group.assertFailures().isNotEmpty();
        });
  }

  /** Kills it before and after each change. Between two reads, a kill makes no difference. */
  private static List<DynamicTest> killed(
      int replicas, Consumer<Surplus> prepare, Consumer<Surplus> check) {
    List<String> calls = play(replicas, prepare, Interruptions.NEVER).cluster.interruptions.calls();
    String change = ".*\\.(changeNode|removeNode|\\w+Surge|terminate|\\w+Targets|record)";
    return IntStream.range(1, calls.size())
        .filter(index -> calls.get(index).matches(change) || calls.get(index - 1).matches(change))
        .mapToObj(
            index ->
                DynamicTest.dynamicTest(
                    "before call " + index + ", " + calls.get(index),
                    () -> {
                      Surplus group = play(replicas, prepare, index);
                      assertThat(group.cluster.kills).isOne();
                      check.accept(group);
                    }))
        .toList();
  }

  private static Surplus play(int replicas, Consumer<Surplus> prepare, int killAt) {
    Surplus group = new Surplus(replicas);
    prepare.accept(group);
    group.cluster.interruptions.killBeforeCall(killAt);
    group.cluster.run(Duration.ofMinutes(5));
    return group;
  }
}
