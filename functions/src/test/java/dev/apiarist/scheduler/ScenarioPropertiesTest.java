package dev.apiarist.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.TaskSpecRevision;
import dev.apiarist.cluster.TaskTemplate;
import dev.apiarist.scheduler.SimulationResult.Placement;
import dev.apiarist.scheduler.SimulationResult.TaskGroupResult;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests properties of the simulation on random swarms. */
@Tag("simulation")
class ScenarioPropertiesTest {
  private static final int SWARM_COUNT = 3000;
  private static final SimulationRuns RUNS = new SimulationRuns(5, 11);

  private static void forEach(BiConsumer<SchedulerTestCluster, SimulationResult> check) {
    for (int seed = 0; seed < SWARM_COUNT; seed++) {
      SchedulerTestCluster cluster = new RandomSwarm(seed).make();
      try {
        check.accept(cluster, cluster.scenario().run(RUNS));
      } catch (AssertionError broken) {
        throw new AssertionError("swarm of seed " + seed, broken);
      }
    }
  }

  private static Map<NodeId, PlacementRules> rulesByNode(SwarmState state) {
    Map<NodeId, PlacementRules> rulesByNode = new LinkedHashMap<>();
    for (Node node : state.nodes()) {
      rulesByNode.put(node.id(), new PlacementRules(node, state));
    }
    return rulesByNode;
  }

  /** Places all tasks and asserts for each that the node accepts it. */
  private static Map<NodeId, PlacementRules> placeAll(
      SchedulerTestCluster cluster, Placement placement) {
    Map<NodeId, PlacementRules> rulesByNode = rulesByNode(cluster.snapshot().swarm());
    placement
        .tasks()
        .forEach(
            (service, nodes) ->
                nodes.forEach((node, count) -> place(cluster, service, rulesByNode, node, count)));
    return rulesByNode;
  }

  private static void place(
      SchedulerTestCluster cluster,
      ServiceId service,
      Map<NodeId, PlacementRules> rulesByNode,
      NodeId node,
      int count) {
    PlacementRules placementRules = Objects.requireNonNull(rulesByNode.get(node));
    TaskTemplate template = cluster.revision(service.value()).template();
    for (int i = 0; i < count; i++) {
      assertThat(placementRules.passes(service, template)).as("%s on %s", service, node).isTrue();
      placementRules.place(service, template);
    }
  }

  @Test
  void singleFailuresDoNotChangeTheResult() {
    for (int seed = 0; seed < SWARM_COUNT; seed++) {
      SchedulerTestCluster cluster = new RandomSwarm(seed).make();
      SimulationResult before = cluster.scenario().run(RUNS);
      SwarmState state = cluster.snapshot().swarm();
      String first = state.nodes().getFirst().id().value();
      state.services().forEach(service -> cluster.failed(service.name(), first, 1, Duration.ZERO));

      assertThat(cluster.scenario().run(RUNS)).as("swarm of seed %d", seed).isEqualTo(before);
    }
  }

  @Test
  void everyPlacementRespectsTheFilters() {
    forEach(
        (cluster, result) ->
            result.placements().forEach(placement -> placeAll(cluster, placement)));
  }

  @Test
  void tasksRemainPendingOnlyWhenNoNodeFits() {
    forEach(
        (cluster, result) ->
            result
                .placements()
                .forEach(
                    placement -> {
                      Map<NodeId, PlacementRules> rulesByNode = placeAll(cluster, placement);
                      result
                          .groups()
                          .forEach(group -> assertNoNodeFits(group, placement, rulesByNode));
                    }));
  }

  private static void assertNoNodeFits(
      TaskGroupResult group, Placement placement, Map<NodeId, PlacementRules> rulesByNode) {
    TaskSpecRevision revision = group.revision();
    int placed =
        placement.tasks().getOrDefault(revision.service(), Map.of()).values().stream()
            .mapToInt(Integer::intValue)
            .sum();
    assertThat(placed).isBetween(group.minPlaced(), group.maxPlaced());
    if (placed < group.count()) {
      assertThat(group.reasons()).isNotEmpty();
      assertThat(rulesByNode.values())
          .as("%s has pending tasks", revision.service())
          .noneMatch(
              placementRules -> placementRules.passes(revision.service(), revision.template()));
    }
  }

  @Test
  void resultMatchesThePlacementsOfAllRuns() {
    forEach(
        (cluster, result) ->
            result
                .groups()
                .forEach(
                    group -> {
                      var placed =
                          result.placements().stream()
                              .map(
                                  placement ->
                                      placement
                                          .tasks()
                                          .getOrDefault(group.revision().service(), Map.of())
                                          .values()
                                          .stream()
                                          .mapToInt(Integer::intValue)
                                          .sum());
                      switch (group.fit()) {
                        case ALWAYS -> assertThat(placed).containsOnly(group.count());
                        case NEVER -> assertThat(placed).containsOnly(0);
                        case SOMETIMES -> assertThat(placed).contains(group.minPlaced());
                      }
                    }));
  }
}
