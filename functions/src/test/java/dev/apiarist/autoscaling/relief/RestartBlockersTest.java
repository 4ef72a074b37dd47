package dev.apiarist.autoscaling.relief;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.autoscaling.CapacityPlanner;
import dev.apiarist.autoscaling.plan.ReliefPlan;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.use.Usage;
import dev.apiarist.fake.TestCluster;
import dev.apiarist.json.Json;
import dev.apiarist.scheduler.SimulationRuns;
import dev.apiarist.snapshot.SwarmReader;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A hot node runs all replicas of {@code web}, and two others are empty. */
class RestartBlockersTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          4 | "Parallelism": 0                           | would stop all its replicas at once
          4 | "Parallelism": 4                           | would stop all its replicas at once
          4 | "FailureAction": "continue"                | would go on restarting after a failed task
          4 | "MaxFailureRatio": 0.25                    | would go on restarting after a failed task
          4 | "Delay": 780000000000                      | would take more than an hour to restart
          4 | "Delay": 780000000000, "Parallelism": 3    |
          4 | "Parallelism": 0, "Order": "start-first"   |
          4 | "MaxFailureRatio": 0.2                     |
          4 | "FailureAction": "rollback"                |
          1 | "Parallelism": 0, "FailureAction": "continue" |
          """)
  void movesOnlyAServiceWhoseUpdateIsSafe(int replicas, String updateConfig, String why) {
    ReliefPlan plan = plan(cluster(replicas, updateConfig));

    assertThat(plan.hot().getFirst().cause())
        .isEqualTo(Optional.ofNullable(why).map("web "::concat));
    assertThat(plan.isDue()).isEqualTo(why == null);
  }

  @Test
  void waitsForATaskThatFinishesItsJob() {
    TestCluster cluster = cluster(4, "");
    Optional<Instant> now = Optional.of(cluster.clock.instant());
    cluster.task(
        new Task(
            "finishing",
            5,
            cluster.swarm.tasks().getFirst().revision(),
            Optional.of(new NodeId("n2")),
            Optional.empty(),
            Task.State.RUNNING,
            Task.State.REMOVE,
            "",
            List.of(),
            now,
            now,
            now));

    ReliefPlan plan = plan(cluster);

    assertThat(plan.isDue()).isFalse();
    assertThat(plan.hot().getFirst().cause().orElseThrow()).contains("is finishing its work");
  }

  private static TestCluster cluster(int replicas, String updateConfig) {
    Service read =
        SwarmReader.readService(
            Json.parseObject(
                "{\"ID\": \"s\", \"Spec\": {\"UpdateConfig\": {" + updateConfig + "}}}"));
    TestCluster cluster = new TestCluster().policy("{\"relieve\": \"on\"}");
    cluster.nodes("n1", "n2", "n3").group("all", 0, 3, "n1", "n2", "n3");
    cluster.service(
        "web",
        it ->
            (read.startsFirst() ? it.startsFirst() : it)
                .replicas(replicas)
                .stopGracePeriod(Duration.ofMinutes(2))
                .updateConfig(read.updateConfig()));
    cluster.running("web", Collections.nCopies(replicas, "n1").toArray(String[]::new));
    return cluster;
  }

  private static ReliefPlan plan(TestCluster cluster) {
    Map<String, Usage.TaskUse> tasks = new HashMap<>();
    Usage.TaskUse one =
        new Usage.TaskUse(Resources.ofMilliAndMib(1400 / cluster.swarm.tasks().size(), 1), 0);
    cluster.swarm.tasks().forEach(it -> tasks.put(it.id(), one));
    Optional<Instant> since = Optional.of(cluster.clock.instant().minusSeconds(600));
    Usage.NodeUse idle = new Usage.NodeUse(Resources.NONE, Optional.empty(), Optional.empty());
    Map<NodeId, Usage.NodeUse> nodes =
        Map.of(
            new NodeId("n1"),
                new Usage.NodeUse(Resources.ofMilliAndMib(1900, 10), since, Optional.empty()),
            new NodeId("n2"), idle,
            new NodeId("n3"), idle);
    Usage usage =
        new Usage(false, nodes, tasks, Map.of(), Map.of(), Map.of(), Map.of(), Usage.Curves.NONE);
    return CapacityPlanner.plan(cluster.snapshot().with(usage), SimulationRuns.DEFAULT).relief();
  }
}
