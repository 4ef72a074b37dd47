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
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.cluster.change.Removal;
import dev.apiarist.cluster.change.RouterUpdate;
import dev.apiarist.controller.LifecycleTestCluster;
import dev.apiarist.node.GroupScaleDown.Requester;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** While one router restarts, the controller stops no other. */
class RouterUpdateTest {
  private final LifecycleTestCluster cluster = LifecycleTestCluster.withThreeManagers();
  private final List<InstanceId> workers = cluster.oldWorkers(3);
  private final ServiceId router =
      cluster.swarm.createGlobalService(
          "router", Map.of(), List.of("node.role==worker", "node.labels.routes!=no"));

  @BeforeEach
  void beginASlowUpdate() {
    // Four minutes: a second of the fake Swarm takes a step of five.
    UpdateConfig slow = new UpdateConfig(1, Duration.ofSeconds(48), Duration.ZERO, 0);
    cluster.swarm.change(
        router, it -> it.hostPort(new TaskTemplate.HostPort("tcp", 80)).updateConfig(slow));
    cluster.swarm.settle();
    cluster.swarm.edit(router, it -> it.newRevision());
    cluster.run(Duration.ofSeconds(30));
  }

  private List<NodeId> outdated() {
    Service service = cluster.swarm.services().getFirst();
    return cluster.swarm.tasks().stream()
        .filter(it -> it.isActive() && !it.revision().equals(service.currentRevision()))
        .map(it -> it.node().orElseThrow())
        .toList();
  }

  @Test
  void aPauseEndsOnlyWhenItsRouterIsDue() {
    NodeId node = outdated().getLast();
    cluster.swarm.changeNode(node, GroupScaleDown.cordon(Instant.EPOCH));

    cluster.run(Duration.ofMinutes(2));
    assertThat(outdated()).hasSize(2);
    assertThat(cluster.swarm.node(node).isHeld()).isTrue();

    cluster.run(Duration.ofMinutes(10));
    assertThat(outdated()).isEmpty();
    assertThat(cluster.swarm.node(node).isSchedulable()).isTrue();
  }

  /** Pauses a node with the label that {@code compat/0.7/labels.json} has. */
  private void pauseAsLastRouter(NodeId node) {
    cluster.swarm.changeNode(node, NodeChange.availability(Node.Availability.PAUSE));
    cluster.swarm.changeNode(
        node, NodeChange.labels(Map.of(LabelKeys.LAST_ROUTER, "2026-11-21T08:02:25Z")));
  }

  @Test
  void aStoredPauseOfTheLastRouterBecomesAHold() {
    NodeId node = outdated().getLast();
    pauseAsLastRouter(node);

    cluster.run(Duration.ofMinutes(2));
    assertThat(outdated()).contains(node);
    assertThat(cluster.swarm.node(node).isHeld()).isTrue();

    cluster.run(Duration.ofMinutes(10));
    assertThat(cluster.swarm.node(node).isSchedulable()).isTrue();
    assertThat(cluster.swarm.node(node).nodeLabels())
        .doesNotContainKeys(LabelKeys.LAST_ROUTER, LabelKeys.HELD);
  }

  @Test
  void keepsTheOtherNodesWhileTheRouterOfAPausedNodeRestarts() {
    NodeId late = outdated().getLast();
    NodeId other = outdated().getFirst();
    cluster.run(Duration.ofMinutes(20));
    cluster.swarm.changeNode(late, NodeChange.availability(Node.Availability.PAUSE));
    UpdateConfig quick = new UpdateConfig(1, Duration.ZERO, Duration.ZERO, 0);
    cluster.swarm.edit(router, it -> it.updateConfig(quick).newRevision());
    cluster.swarm.settle();
    cluster.swarm.changeNode(late, NodeChange.availability(Node.Availability.ACTIVE));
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
  void anAlarmRemovesARoutersNodeOnlyAfterwards() {
    assertThat(removeForAlarm().shortfall())
        .get()
        .asString()
        .contains("waits, because router is being updated");
    assertThat(cluster.asg.terminations()).isEmpty();

    cluster.run(Duration.ofMinutes(20));
    assertThat(removeForAlarm().leaving()).hasSize(1);
  }

  private GroupScaleDown.Result removeForAlarm() {
    return cluster.request(group -> cluster.scaleDown().removeWorkers(group, 1, Requester.ALARM));
  }

  @Test
  void aPlainRequestPrefersANodeWithoutARouterButDoesNotWait() {

    InstanceId plain = workers.getLast();
    cluster.swarm.changeNode(cluster.node(plain).id(), NodeChange.labels(Map.of("routes", "no")));
    cluster.run(Duration.ofSeconds(30));

    assertThat(cluster.shrink(1).leaving()).containsExactly(plain);
    assertThat(cluster.shrink(1).leaving()).hasSize(1);
  }

  @Test
  void surplusManagersAndWorkersLeaveAfterwards() {
    cluster.asg.resize(cluster.managers, 1, 5);
    cluster.asg.setDesiredCapacity(cluster.managers, 1);
    cluster.asg.setDesiredCapacity(cluster.web, workers.size() - 1);

    cluster.run(Duration.ofMinutes(6));
    assertThat(cluster.swarm.nodes()).hasSize(6).noneMatch(Removal::isLeaving);

    cluster.run(Duration.ofMinutes(20));
    assertThat(cluster.swarm.nodes()).hasSize(3);
  }
}
