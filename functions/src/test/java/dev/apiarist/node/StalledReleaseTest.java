package dev.apiarist.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.autoscaling.FullNodes;
import dev.apiarist.autoscaling.RemovalCheck;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.LocalData;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.SwarmClient.NodeChange;
import dev.apiarist.cluster.Task;
import dev.apiarist.controller.LifecycleTestCluster;
import dev.apiarist.fake.Agent;
import dev.apiarist.fake.ServiceDraft;
import java.util.List;
import java.util.Map;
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

    assertThat(LocalData.of(node())).hasSize(1);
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

  @Test
  void aNodeStaysWhoseTaskMissesTheNewConstraint() {
    stall(Release.UNMET_CONSTRAINT);

    assertThat(new RemovalCheck(cluster.swarm.state(), cluster.clock.instant()).blockers(node()))
        .extracting(RemovalCheck.Blocker::why)
        .contains("app runs an earlier revision on it, and its new tasks find no node");
  }
}
