package dev.apiarist.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskTemplate;
import dev.apiarist.cluster.change.FailingNode;
import dev.apiarist.fake.Agent;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Only the busy replica exits, which looks like a failed health check on its node. */
class RecyclingServerTest {
  private final LifecycleTestCluster cluster = LifecycleTestCluster.withThreeManagers();
  private final List<Node> nodes = cluster.workers(2).stream().map(cluster::node).toList();

  private void sendLoadTo(Node busy) {
    cluster.swarm.simulate(
        (task, ticks) ->
            task.isRunning() && ticks > 4 && task.node().equals(Optional.of(busy.id()))
                ? Agent.Report.of(Task.State.COMPLETE, "")
                : Agent.INSTANT.advance(task, ticks),
        1);
  }

  @Test
  void keepsItsNodeIfTheExitsFollowTheLoad() {
    ServiceId api = cluster.swarm.createService("api", 2, Map.of(), List.of());
    cluster.swarm.change(api, it -> it.hostPort(new TaskTemplate.HostPort("tcp", 80)));
    cluster.swarm.settle();
    cluster.clock.advance(Duration.ofDays(1));
    Node suspect = nodes.getLast();
    sendLoadTo(suspect);
    cluster.run(Duration.ofMinutes(6));
    assertThat(FailingNode.isPaused(cluster.swarm.node(suspect.id()))).isTrue();

    sendLoadTo(nodes.getFirst());
    cluster.run(Duration.ofMinutes(3));

    assertThat(cluster.swarm.node(suspect.id()).isSchedulable()).isTrue();
  }
}
