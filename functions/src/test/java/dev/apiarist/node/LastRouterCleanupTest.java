package dev.apiarist.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.TaskTemplate;
import dev.apiarist.cluster.UpdateConfig;
import dev.apiarist.cluster.change.LastRouter;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.cluster.change.Removal;
import dev.apiarist.cluster.change.RouterUpdate;
import dev.apiarist.controller.LifecycleTestCluster;
import dev.apiarist.controller.capacity.ClusterObserver;
import dev.apiarist.routing.ServiceRoutes;
import dev.apiarist.settings.CapacitySettings;
import dev.apiarist.status.ClusterStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The command {@code router} has paused a node, and is then killed. */
class LastRouterCleanupTest {
  private final LifecycleTestCluster cluster = LifecycleTestCluster.withThreeManagers();
  private final List<InstanceId> workers = cluster.oldWorkers(2);
  private final NodeId last = cluster.node(workers.getLast()).id();
  private final NodeId other = cluster.node(workers.getFirst()).id();
  private final ServiceId router =
      cluster.swarm.createGlobalService(
          ServiceRoutes.ROUTER, Map.of(), List.of("node.role==worker"));

  @BeforeEach
  void pauseANode() {
    cluster.swarm.change(router, it -> it.hostPort(new TaskTemplate.HostPort("tcp", 80)));
    cluster.swarm.settle();
    pause();
  }

  private void pause() {
    cluster.clock.advance(Duration.ofSeconds(1));
    cluster.swarm.changeNode(last, LastRouter.begin(cluster.clock.instant()));
  }

  /** A second command has paused the node again, so the pause lasts for ten minutes. */
  private void updateTheOtherAndPauseAgain() {
    cluster.swarm.edit(router, it -> it.newRevision());
    cluster.swarm.settle();
    pause();
  }

  private void assertActiveAfter(int minutes) {
    cluster.run(Duration.ofMinutes(minutes));
    assertThat(cluster.swarm.node(last).isSchedulable()).isTrue();
    assertThat(cluster.swarm.node(last).nodeLabels())
        .doesNotContainKeys(LabelKeys.LAST_ROUTER, LabelKeys.HELD);
  }

  private void assertPausedAfter(int minutes) {
    cluster.run(Duration.ofMinutes(minutes));
    assertThat(cluster.swarm.node(last).availability()).isEqualTo(Node.Availability.PAUSE);
  }

  @Test
  void givesTheCommandTimeToWrite() {
    assertPausedAfter(9);
    assertActiveAfter(2);
  }

  @Test
  void doesNotWaitForACommandThatHasWritten() {
    cluster.swarm.edit(router, it -> it.newRevision());
    assertPausedAfter(1);
    assertActiveAfter(1);
  }

  @Test
  void waitsForAnotherRouter() {
    cluster.swarm.edit(router, it -> it.newRevision());
    cluster.swarm.changeNode(other, NodeChange.availability(Node.Availability.DRAIN));
    assertPausedAfter(12);

    cluster.swarm.changeNode(other, NodeChange.availability(Node.Availability.ACTIVE));
    assertPausedAfter(1);
    assertActiveAfter(1);
  }

  @Test
  void doesNotRelyOnARouterWhoseNodeIsCordoned() {
    updateTheOtherAndPauseAgain();
    assertPausedAfter(9);
    cluster.swarm.changeNode(other, GroupScaleDown.cordon(cluster.clock.instant()));

    assertPausedAfter(2);
    assertThat(cluster.swarm.servingOn(other)).isNotEmpty();
  }

  @Test
  void doesNotRelyOnAnOutdatedRouter() {
    cluster.swarm.edit(router, it -> it.newRevision());
    cluster.swarm.setUpdateStatus(router, Service.UpdateStatus.PAUSED);

    assertPausedAfter(12);

    assertThat(cluster.swarm.node(last).isHeld()).isFalse();
  }

  @Test
  void waitsForAllOtherRouters() {
    cluster.workers(1);
    assertPausedAfter(6);
    UpdateConfig slow = new UpdateConfig(1, Duration.ofMinutes(1), Duration.ZERO, 0);
    cluster.swarm.edit(router, it -> it.updateConfig(slow).newRevision());

    cluster.run(Duration.ofMinutes(5));

    assertThat(cluster.swarm.service(router).isUpdating()).isTrue();
    assertThat(LastRouter.on(cluster.swarm.node(last))).isPresent();
    assertActiveAfter(12);
  }

  @Test
  void needsNoOtherRouterIfItsOwnIsCurrent() {
    cluster.swarm.changeNode(other, NodeChange.availability(Node.Availability.DRAIN));
    assertActiveAfter(11);
  }

  @Test
  void endsThePauseAtOnceWhenItsRouterFails() {
    cluster.swarm.fail(router, "task: non-zero exit (1)");
    assertActiveAfter(1);
  }

  @Test
  void namesTheWayOutForTheOnlyRouter() {
    cluster.swarm.edit(router, it -> it.newRevision());
    cluster.swarm.changeNode(other, NodeChange.availability(Node.Availability.DRAIN));
    String command = "docker node update --availability active " + last;

    assertPausedAfter(14);
    assertThat(advice()).noneMatch(it -> it.endsWith(command));
    assertPausedAfter(2);
    assertThat(advice()).anyMatch(it -> it.endsWith(command));
  }

  private Stream<String> advice() {
    ClusterObserver observer =
        new ClusterObserver(
            cluster.cluster(), CapacitySettings.DEFAULT, cluster.policy.tagLabels());
    return ClusterStatus.read(cluster.cluster(), observer, List.of()).problems().stream()
        .map(ClusterStatus.Problem::action);
  }

  @Test
  void aScaleRequestChoosesAnotherNode() {
    assertThat(cluster.shrink(1).leaving()).containsExactly(workers.getFirst());
  }

  @Test
  void aSmallerGroupKeepsItsNode() {
    cluster.asg.setDesiredCapacity(cluster.web, 1);
    cluster.run(Duration.ofMinutes(9));

    assertThat(workers).map(cluster::state).containsExactly("gone", "InService");
  }

  @Test
  void keepsTheOtherNodeWhileTheLastRouterRestarts() {
    cluster.swarm.edit(router, it -> it.newRevision());
    cluster.swarm.settle();
    cluster.swarm.changeNode(last, NodeChange.availability(Node.Availability.ACTIVE));
    cluster.swarm.orchestrate();
    assertThat(cluster.swarm.service(router).isUpdating()).isFalse();

    assertThat(whyKeep(other)).isPresent();
    cluster.swarm.settle();
    assertThat(whyKeep(other)).isEmpty();
  }

  private Optional<String> whyKeep(NodeId node) {
    return RouterUpdate.whyKeep(
        cluster.swarm.node(node), cluster.swarm.state(), cluster.clock.instant());
  }

  @Test
  void leavesThePauseOfARemovalThatBeganAtTheSameTime() {
    Instant now = cluster.clock.instant();
    Removal removal = Removal.begin(cluster.swarm.node(last), Removal.Cause.UPGRADE, now);
    Node leaving = cluster.swarm.changeNode(last, removal.change(Map.of()));

    assertThat(
            new LastRouter(leaving)
                .whyWait(
                    cluster.swarm.service(router),
                    cluster.swarm.tasks(),
                    cluster.swarm.nodes(),
                    now))
        .hasValue("its node is leaving");
  }

  @Test
  void endsThePauseWhenTheRoutersAreRemoved() {
    cluster.swarm.removeService(router);
    assertActiveAfter(1);
  }

  @Test
  void forgetsAPauseThatTheUserHasEnded() {
    cluster.swarm.changeNode(last, NodeChange.availability(Node.Availability.ACTIVE));
    assertActiveAfter(1);
  }

  @Test
  void aSurplusNodeLeavesAfterTheLastRouterIsUpdated() {
    cluster.swarm.edit(router, it -> it.newRevision());
    cluster.run(Duration.ofSeconds(10));
    cluster.asg.setDesiredCapacity(cluster.web, 1);

    assertPausedAfter(1);
    assertThat(cluster.swarm.nodes()).hasSize(5).noneMatch(Removal::isLeaving);

    cluster.run(Duration.ofMinutes(15));
    assertThat(cluster.swarm.nodes()).hasSize(4);
  }
}
