package dev.apiarist.cli.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.autoscaling.CapacityPlanner;
import dev.apiarist.cluster.ClusterSnapshot;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.Usage;
import dev.apiarist.fake.TestCluster;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PlanTextTest {
  @Test
  void tasksGoToOneOfTheNodesThatStay() {
    TestCluster cluster =
        new TestCluster()
            .nodes("n1", "n2", "n3", "n4")
            .service("shop", 0.1, 0.1)
            .running("shop", "n1", "n2", "n3", "n3", "n4", "n4")
            .group("web", 2, 4, "n1", "n2", "n3", "n4")
            .policy("{\"groups\": {\"web\": {\"maxUnavailable\": 2}}}");

    assertThat(PlanText.of(cluster.snapshot(), cluster.plan()).lines())
        .filteredOn(line -> line.contains("1 task of shop to "))
        .hasSize(2)
        .allSatisfy(line -> assertThat(line).matches(".* to \\S*n[34] or \\S*n[34]"));
  }

  @Test
  void advisesTheReliefOfAHotNode() {
    TestCluster cluster = new TestCluster().nodes("n1").group("web", 1, 4, "n1");
    cluster.service("a", it -> it.replicas(1)).running("a", "n1");
    cluster.service("b", it -> it.replicas(1)).running("b", "n1");
    Usage.NodeUse hot =
        new Usage.NodeUse(
            Resources.ofMilliAndMib(1900, 0), Optional.of(Instant.EPOCH), Optional.empty());
    Usage.TaskUse half = new Usage.TaskUse(Resources.ofMilliAndMib(950, 0), 0);
    Usage usage =
        new Usage(
            false,
            Map.of(new NodeId("n1"), hot),
            Map.of("t1", half, "t2", half),
            Map.of(),
            Map.of(),
            Map.of(),
            Map.of(),
            Usage.Curves.NONE);
    ClusterSnapshot snapshot = cluster.snapshot().with(usage);

    assertThat(PlanText.of(snapshot, CapacityPlanner.plan(snapshot, CapacityPlanner.DEFAULT_RUNS)))
        .containsSubsequence(
            "hot nodes (capacity.relieve: on moves their tasks)\n",
            "  + group web from 1 to 2: no room for tasks of the hot node ",
            "  ! node ",
            "n1: it uses 95 % of its CPU\n",
            "      restart 1 task of a, to move it to a new node\n");
  }
}
