package dev.apiarist.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.TaskTemplate.SpreadPreference;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/**
 * Compares the index with a check of every node. A preference for a label that no node has changes
 * no placement, but makes the scheduler check every node.
 */
class EligibleNodesTest {
  private static final List<SpreadPreference> ABSENT = List.of(new SpreadPreference(false, "rack"));
  private static final SimulationRuns RUNS = new SimulationRuns(3, 11);

  @Test
  void givesPendingTasksTheSameNodesAndMessages() {
    compare(
        cluster -> {
          SimulationResult result = cluster.scenario().run(RUNS);
          return List.of(
              result.placements(), result.groups().stream().map(it -> it.reasons()).toList());
        });
  }

  @Test
  void givesRestartedTasksTheSameNodes() {
    compare(
        cluster -> {
          List<Service> services =
              cluster.snapshot().swarm().services().stream().filter(it -> !it.isGlobal()).toList();
          List<Object> placements = new ArrayList<>();
          cluster.scenario().restart(services, Set.of(), RUNS).forEachRemaining(placements::add);
          return placements;
        });
  }

  private static void compare(Function<SchedulerTestCluster, Object> simulation) {
    for (int seed = 0; seed < 1000; seed++) {
      assertThat(simulation.apply(new RandomSwarm(seed).make()))
          .as("swarm of seed %d", seed)
          .isEqualTo(simulation.apply(new RandomSwarm(seed, ABSENT).make()));
    }
  }
}
