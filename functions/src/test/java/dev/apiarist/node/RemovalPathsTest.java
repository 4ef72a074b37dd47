package dev.apiarist.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.autoscaling.CapacityPlanner;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.TaskTemplate;
import dev.apiarist.cluster.UpdateConfig;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.cluster.change.Removal;
import dev.apiarist.controller.LifecycleTestCluster;
import dev.apiarist.node.GroupScaleDown.Requester;
import dev.apiarist.node.removal.WorkerChooser;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.scheduler.SimulationRuns;
import dev.apiarist.snapshot.ClusterSnapshot;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One table of nodes runs through the real callers that can remove a worker. */
class RemovalPathsTest {
  enum Path {
    PLAN,
    CALL,
    ALARM,
    ABOVE_MAXIMUM,
    UPGRADE,
    REPAIR
  }

  enum Situation {
    FREE,
    PROTECTED,
    ROUTER_UPDATE,
    UNKNOWN,
    JUST_DOWN,
    MISSING
  }

  @ParameterizedTest(name = "a node that is {0} leaves for [{1}]")
  @CsvSource({
    "FREE,        PLAN CALL ALARM ABOVE_MAXIMUM UPGRADE REPAIR",
    "PROTECTED,   ''",
    "ROUTER_UPDATE, CALL",
    "UNKNOWN,     CALL",
    "JUST_DOWN,   CALL ABOVE_MAXIMUM REPAIR",
    "MISSING,     ''"
  })
  void eachPathHeedsItsLimits(Situation situation, String expected) {
    Set<Path> removing = EnumSet.allOf(Path.class);
    removing.removeIf(path -> !removes(path, situation));

    assertThat(String.join(" ", removing.stream().map(Path::name).toList())).isEqualTo(expected);
  }

  private static boolean removes(Path path, Situation situation) {
    LifecycleTestCluster cluster = LifecycleTestCluster.withThreeManagers();
    InstanceId worker = cluster.workers(1).getFirst();
    Node node = cluster.node(worker);
    arrange(cluster, node, situation);
    WorkerChooser chooser = new WorkerChooser(cluster.cluster());
    ClusterState state = new ClusterState(cluster.cluster(), new HashMap<>(), true);
    var group = cluster.asg.view(cluster.web);
    switch (path) {
      case PLAN -> {
        return isDueInPlan(cluster);
      }
      case CALL -> cluster.shrink(1);
      case ALARM ->
          cluster.request(pool -> cluster.scaleDown().removeWorkers(pool, 1, Requester.ALARM));
      case ABOVE_MAXIMUM -> chooser.removeAboveMaximum(state, state.pool(group), 1);
      case UPGRADE -> chooser.removeOutOfDate(state, group, _ -> true, 1);
      case REPAIR -> chooser.removeFailing(state, group, node);
    }
    return !cluster.asg.terminations().isEmpty()
        || cluster.swarm.nodes().stream().anyMatch(Removal::isLeaving);
  }

  private static boolean isDueInPlan(LifecycleTestCluster cluster) {
    cluster.policy("{\"scaleDown\": \"on\"}");
    ClusterSnapshot snapshot = cluster.scaleDown().snapshots().snapshotOf(cluster.swarm.state());
    return CapacityPlanner.plan(snapshot, SimulationRuns.DEFAULT).scaleDown().stream()
        .anyMatch(it -> it.waits().isEmpty());
  }

  private static void arrange(LifecycleTestCluster cluster, Node node, Situation situation) {
    switch (situation) {
      case FREE -> {}
      case PROTECTED -> label(cluster, node, LabelKeys.PROTECT, "true");
      case ROUTER_UPDATE -> beginAnUpdateThatHangs(cluster);
      case UNKNOWN -> cluster.swarm.state(node.id(), Node.State.UNKNOWN);
      case JUST_DOWN -> cluster.swarm.kill(node.id());
      case MISSING -> {
        cluster.swarm.kill(node.id());
        cluster.swarm.removeNode(node.id(), true);
        new MissingNodes(cluster.cluster().memory())
            .noteAll(cluster.asg.view(), cluster.swarm.nodes());
      }
    }
  }

  private static void beginAnUpdateThatHangs(LifecycleTestCluster cluster) {
    ServiceId router =
        cluster.swarm.createGlobalService("router", Map.of(), List.of("node.role==worker"));
    UpdateConfig slow = new UpdateConfig(1, Duration.ofHours(1), Duration.ofHours(1), 0);
    cluster.swarm.change(
        router, it -> it.hostPort(new TaskTemplate.HostPort("tcp", 80)).updateConfig(slow));
    cluster.swarm.settle();
    cluster.swarm.edit(router, it -> it.newRevision());
    cluster.run(Duration.ofSeconds(5));
  }

  private static void label(LifecycleTestCluster cluster, Node node, String key, String value) {
    cluster.swarm.changeNode(node.id(), NodeChange.labels(Map.of(key, value)));
  }
}
