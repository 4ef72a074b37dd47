package dev.apiarist.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.autoscaling.shrink.FullNodes;
import dev.apiarist.autoscaling.stay.RemovalCheck;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskTemplate;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.controller.LifecycleTestCluster;
import dev.apiarist.controller.capacity.ClusterObserver;
import dev.apiarist.data.DataNote;
import dev.apiarist.fake.Agent;
import dev.apiarist.fake.ServiceDraft;
import dev.apiarist.pass.SwarmMemory;
import dev.apiarist.scheduler.NodeRecheck;
import dev.apiarist.settings.CapacitySettings;
import dev.apiarist.status.ClusterStatus;
import dev.apiarist.store.Decision;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A write to a node makes Swarm replace the tasks that a stalled release has left running. */
class StalledReleaseTest {
  enum Release {
    /** The first task of a global service has failed, so its update is paused. */
    PAUSED_GLOBAL,
    /** The first task of a start-first service waits for a node that meets a new constraint. */
    UNMET_CONSTRAINT
  }

  private final LifecycleTestCluster cluster = LifecycleTestCluster.withThreeManagers();
  private final Node second = cluster.node(cluster.workers(2).getLast());

  private Node node() {
    return cluster.swarm.node(second.id());
  }

  private ServiceId stall(Release release) {
    ServiceId id =
        release == Release.PAUSED_GLOBAL
            ? cluster.swarm.createGlobalService("app", Map.of(), List.of())
            : cluster.swarm.createService("app", 2, Map.of(), List.of());
    cluster.swarm.settle();
    if (release == Release.PAUSED_GLOBAL) {
      cluster.swarm.simulate(
          (task, ticks) ->
              task.service().equals(id) && task.isDesired() && !task.isRunning()
                  ? Agent.Report.of(Task.State.REJECTED, "invalid mount config")
                  : Agent.INSTANT.advance(task, ticks),
          1);
      cluster.swarm.edit(id, ServiceDraft::newRevision);
    } else {
      cluster.swarm.edit(id, it -> it.startsFirst().constraints(List.of("node.labels.ssd==yes")));
    }
    cluster.swarm.settle();
    assertThat(cluster.swarm.service(id).isUpdating()).isTrue();
    assertThat(cluster.swarm.servingOn(second.id())).hasSize(1);
    return id;
  }

  @ParameterizedTest
  @EnumSource
  void theLabelAboutDataWaitsUntilTheReleaseIsGone(Release release) {
    ServiceId app = stall(release);
    cluster.swarm.mountVolume(
        cluster.swarm.createService("db", 1, Map.of(), List.of("node.id==" + second.id())));
    cluster.swarm.settle();
    long version = node().version();

    cluster.pass();

    assertThat(node().version()).isEqualTo(version);

    cluster.swarm.removeService(app);
    cluster.swarm.settle();
    cluster.pass();

    assertThat(DataNote.read(node(), cluster.swarm.services())).hasSize(1);
  }

  @ParameterizedTest
  @EnumSource
  void outdatedLabelsWaitUntilTheReleaseIsGone(Release release) {
    Map<String, String> outdated =
        Map.of(LabelKeys.ZONE, "old", LabelKeys.ROLLBACK, "old", LabelKeys.DATA, "removed:1");
    cluster.swarm.changeNode(second.id(), NodeChange.labels(outdated));
    ServiceId app = stall(release);

    cluster.pass();

    assertThat(node().nodeLabels()).containsAllEntriesOf(outdated);

    cluster.swarm.removeService(app);
    cluster.swarm.settle();
    cluster.pass();

    assertThat(node().nodeLabels()).isEqualTo(second.nodeLabels());
  }

  @ParameterizedTest
  @EnumSource
  void itsNodeIsNotPausedForOtherTasks(Release release) {
    assertThat(FullNodes.mayPause(cluster.swarm.state(), node())).isTrue();

    stall(release);

    assertThat(FullNodes.mayPause(cluster.swarm.state(), node())).isFalse();
  }

  @ParameterizedTest
  @EnumSource
  void aPostponedLabelKeepsTheNodeAlsoIfTheMemoryIsLost(Release release) {
    ServiceId app = stall(release);
    ServiceId db =
        cluster.swarm.createService("db", 1, Map.of(), List.of("node.id==" + second.id()));
    cluster.swarm.mountVolume(db);
    cluster.swarm.settle();
    cluster.pass();
    cluster.swarm.edit(db, it -> it.constraints(List.of("node.id!=" + second.id())));
    cluster.swarm.settle();
    cluster.cluster().memory().retain(SwarmMemory.DELAYED_DATA, _ -> false);

    cluster.pass();

    assertThat(cluster.swarm.servingOn(second.id())).extracting(Task::service).containsExactly(app);
    assertThat(new RemovalCheck(observer().observe(cluster.swarm).snapshot()).blockers(node()))
        .extracting(RemovalCheck.Blocker::why)
        .contains("db ran on it, and has left a local volume");
  }

  private ClusterObserver observer() {
    return new ClusterObserver(
        cluster.cluster(), CapacitySettings.DEFAULT, cluster.policy.tagLabels());
  }

  /** The cordon has no removal, so it ends after three minutes. */
  private ServiceId stallWhilePaused(Release release) {
    ServiceId app = stall(release);
    cluster.swarm.changeNode(second.id(), GroupScaleDown.cordon(cluster.clock.instant()));
    IntStream.range(0, 5).forEach(_ -> cluster.nextMinute());
    cluster.swarm.settle();
    assertThat(node().isHeld()).isTrue();
    assertThat(cluster.swarm.servingOn(second.id())).hasSize(1);
    return app;
  }

  @ParameterizedTest
  @EnumSource
  void aPausedNodeBecomesActiveWhenTheReleaseIsGone(Release release) {
    ServiceId app = stallWhilePaused(release);
    assertThat(ClusterStatus.read(cluster.cluster(), observer(), List.of()).problems())
        .anyMatch(it -> it.what().endsWith("may stop tasks of app, whose release has stalled"));

    cluster.swarm.removeService(app);
    cluster.swarm.settle();
    cluster.pass();

    assertThat(node().isSchedulable()).isTrue();
    assertThat(node().nodeLabels()).isEqualTo(second.nodeLabels());
  }

  @ParameterizedTest
  @EnumSource
  void aPausedNodeBecomesActiveAfterAnHourAndTheJournalNamesTheTasks(Release release) {
    stallWhilePaused(release);
    cluster.clock.advance(Duration.ofMinutes(57));
    cluster.pass();
    assertThat(node().isHeld()).isTrue();

    cluster.clock.advance(Duration.ofMinutes(3));
    cluster.pass();

    assertThat(node().isSchedulable()).isTrue();
    assertThat(cluster.controllerDecisions())
        .filteredOn(it -> it.outcome() == Decision.Outcome.FORCED)
        .extracting(Decision::reason)
        .containsExactly(
            "it becomes active after an hour, which may stop tasks of app, whose release has stalled");
  }

  @Test
  void aReleaseCanStallAfterItsFirstTask() {
    ServiceId app = cluster.swarm.createService("app", 2, Map.of(), List.of());
    cluster.swarm.settle();
    TaskTemplate.HostPort port = new TaskTemplate.HostPort("tcp", 80);
    cluster.swarm.edit(
        app, it -> it.startsFirst().constraints(List.of("node.id!=" + second.id())).hostPort(port));
    cluster.swarm.settle();

    assertThat(cluster.swarm.tasksOf(app))
        .anyMatch(
            it ->
                it.isRunning()
                    && it.revision().equals(cluster.swarm.service(app).currentRevision()));
    assertThat(new NodeRecheck(cluster.swarm.state()).risk(node())).isPresent();
  }

  @Test
  void managersStayBecauseANewLeaderChecksAllNodes() {
    stall(Release.PAUSED_GLOBAL);

    assertThat(reasonsToStay(cluster.swarm.nodes().getFirst()))
        .containsExactly("a change of managers could stop tasks of app, whose release has stalled");
  }

  @Test
  void noMoveBringsANewNetworkToAnEndangeredNode() {
    Node first = cluster.swarm.nodes().get(3);
    ServiceId shop =
        cluster.swarm.createService("shop", 1, Map.of(), List.of("node.id==" + first.id()));
    cluster.swarm.edit(shop, it -> it.networks("back"));
    cluster.swarm.settle();
    cluster.swarm.edit(shop, it -> it.constraints(List.of()));
    cluster.swarm.settle();
    assertThat(reasonsToStay(first)).isEmpty();

    stall(Release.PAUSED_GLOBAL);

    assertThat(reasonsToStay(first))
        .singleElement()
        .asString()
        .startsWith("a move of shop to " + second.name());
  }

  private List<String> reasonsToStay(Node node) {
    return new RemovalCheck(cluster.swarm.state(), cluster.clock.instant())
        .blockers(node).stream().map(RemovalCheck.Blocker::why).toList();
  }

  @Test
  void aTerminationDoesNotWait() {
    stallWhilePaused(Release.PAUSED_GLOBAL);
    InstanceId instance = second.instance().orElseThrow();

    cluster.asg.terminate(instance, true);
    cluster.run(Duration.ofMinutes(2));

    assertThat(cluster.state(instance)).isEqualTo("gone");
  }

  @Test
  void aNodeStaysWhoseTaskMissesTheNewConstraint() {
    stall(Release.UNMET_CONSTRAINT);

    assertThat(reasonsToStay(node()))
        .contains("app runs an earlier revision on it, and its new tasks find no node");
  }
}
