package dev.apiarist.pass;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.group.Instance;
import dev.apiarist.controller.LifecycleTestCluster;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClusterStateTest {
  private final LifecycleTestCluster cluster = LifecycleTestCluster.withThreeManagers();

  @Test
  void nodesJoinWhileTheListOfManagersCannotBeStored() {
    cluster.parameters.delete(List.of(ManagerDirectory.PARAMETER));
    cluster.parameters.throttleWrites();

    InstanceId worker = cluster.launch(1).getFirst();
    cluster.run(Duration.ofMinutes(2));

    assertThat(cluster.state(worker)).isEqualTo("InService");
    assertThat(cluster.controllerDecisions())
        .singleElement()
        .matches(it -> it.reason().endsWith("Rate exceeded"));
  }

  @Test
  void eachNewLeaderHasOneGracePeriodWhileTheListOfManagersCannotBeStored() {
    cluster.run(Duration.ofMinutes(2));
    cluster.parameters.throttleWrites();
    ManagerDirectory directory = new ManagerDirectory(cluster.cluster());
    List<Node> leaderLast =
        cluster.swarm.nodes().stream().sorted(Comparator.comparing(Node::isLeader)).toList();

    for (Node leader : leaderLast) {
      cluster.swarm.changeLeader(leader.id());
      cluster.swarm.nodes().forEach(it -> cluster.swarm.state(it.id(), Node.State.READY));
      cluster.pass();
      assertThat(directory.leaderGracePeriod()).isPresent();

      cluster.run(Duration.ofMinutes(2));
      assertThat(directory.leaderGracePeriod()).isEmpty();
    }
  }

  @Test
  void describesAnInstanceAgainThatWasPendingInAnEarlierPass() {
    InstanceId worker = cluster.workers(1).getFirst();
    cluster.run(Duration.ofMinutes(1));
    Instance now = cluster.instances.get(worker);
    Instance before =
        new Instance(
            worker,
            "pending",
            new Instance.NetworkInterface("", "", List.of()),
            now.type(),
            now.zone(),
            false,
            now.launchedAt(),
            now.metadataHops());
    ClusterState state =
        new ClusterState(cluster.cluster(), new HashMap<>(Map.of(worker, before)), true);

    assertThat(state.nodes()).anyMatch(node -> node.isBoundTo(worker));
    assertThat(state.instance(worker)).hasValue(now);
  }
}
