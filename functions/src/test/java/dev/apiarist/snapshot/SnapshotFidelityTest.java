package dev.apiarist.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.autoscaling.CapacityPlanner;
import dev.apiarist.autoscaling.ConfirmedPlan;
import dev.apiarist.autoscaling.plan.CapacityPlan;
import dev.apiarist.autoscaling.plan.CapacityPlanJson;
import dev.apiarist.autoscaling.stay.RemovalCheck;
import dev.apiarist.autoscaling.stay.RemovalCheck.Blocker;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Task;
import dev.apiarist.json.Json;
import dev.apiarist.scheduler.SimulationRuns;
import java.io.ByteArrayInputStream;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The controller plans with the engine's answers, and {@code ./apiarist plan} with a snapshot. */
class SnapshotFidelityTest {
  static IntStream seeds() {
    return IntStream.rangeClosed(1, 100);
  }

  /** The controller plans only the removal of nodes that Apiarist has launched. */
  static IntStream clusterSeeds() {
    return seeds()
        .filter(
            seed ->
                read(Json.write(RandomSwarm.of(seed)))
                    .swarm()
                    .nodes()
                    .getFirst()
                    .instance()
                    .isPresent());
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aSwarmAndItsSnapshotGiveTheSameServicesAndPlan(int seed) {
    Map<String, @Nullable Object> answers = RandomSwarm.of(seed);
    String text = snapshotOf(answers);
    ClusterSnapshot swarm = read(Json.write(answers));
    ClusterSnapshot snapshot = read(text);

    assertThat(text).doesNotContain(RandomSwarm.SECRET);
    assertThat(swarm.swarm().services()).noneMatch(it -> text.contains(it.templateHash()));
    assertThat(snapshot.swarm().services())
        .usingRecursiveComparison()
        .ignoringFields("labels", "templateHash", "traits")
        .ignoringFieldsMatchingRegexes("specs.*hash")
        .isEqualTo(swarm.swarm().services());
    assertThat(snapshot.swarm().services().stream().map(Service::allowsAdditionalTasks))
        .isEqualTo(swarm.swarm().services().stream().map(Service::allowsAdditionalTasks).toList());
    assertThat(snapshot.swarm().tasks().stream().map(it -> it.revision().number()))
        .isEqualTo(swarm.swarm().tasks().stream().map(it -> it.revision().number()).toList());
    assertThat(reasons(snapshot).toString()).isEqualTo(withoutErrors(reasons(swarm).toString()));
    assertThat(plan(snapshot)).isEqualTo(withoutErrors(plan(swarm)));
  }

  @ParameterizedTest
  @MethodSource("clusterSeeds")
  void theControllerRemovesTheNodesThatThePlanOfASnapshotNames(int seed) {
    Map<String, @Nullable Object> answers = RandomSwarm.of(seed);
    answers.put("policy", Map.of("scaleDown", "on"));
    ClusterSnapshot swarm = read(Json.write(answers));

    CapacityPlan executed = ConfirmedPlan.toExecute(withoutEndedTasks(swarm), swarm::swarm);

    assertThat(removed(executed)).isEqualTo(removed(planOf(read(snapshotOf(answers)))));
  }

  @ParameterizedTest
  @MethodSource("clusterSeeds")
  void theStatusAdvisesWhatThePlanOfASnapshotAdvises(int seed) {
    Map<String, @Nullable Object> answers = RandomSwarm.of(seed);
    ClusterSnapshot swarm = read(Json.write(answers));

    CapacityPlan shown =
        ConfirmedPlan.toShow(withoutEndedTasks(swarm), swarm::swarm, SimulationRuns.DEFAULT);

    assertThat(removed(shown)).isEqualTo(removed(planOf(read(snapshotOf(answers)))));
  }

  @Test
  void endedTasksChangeTheRemovalsOfSomeSwarms() {
    assertThat(clusterSeeds().mapToObj(seed -> read(Json.write(RandomSwarm.of(seed)))))
        .anyMatch(it -> !removed(planOf(it)).equals(removed(planOf(withoutEndedTasks(it)))));
  }

  @Test
  void theSwarmsHaveEveryReasonToStayAndNodesWithoutOne() {
    Set<Blocker.Kind> kinds = EnumSet.noneOf(Blocker.Kind.class);
    StringBuilder plans = new StringBuilder();
    seeds()
        .mapToObj(seed -> read(Json.write(RandomSwarm.of(seed))))
        .forEach(
            swarm -> {
              reasons(swarm).forEach(it -> kinds.add(it.kind()));
              plans.append(plan(swarm));
            });

    assertThat(kinds).isEqualTo(EnumSet.complementOf(EnumSet.of(Blocker.Kind.REJECTED)));
    assertThat(plans).contains("was rejected by", "elsewhere in every simulated order");
  }

  private static String snapshotOf(Map<String, @Nullable Object> answers) {
    SnapshotWriter writer = new SnapshotWriter(Long.MAX_VALUE);
    Map<String, String> others = new LinkedHashMap<>();
    answers.forEach(
        (name, value) -> {
          if (Set.of("nodes", "services", "tasks").contains(name)) {
            Json.listAt(answers, name).forEach(it -> writer.accept(name, it));
          } else {
            others.put(name, Json.write(value));
          }
        });
    return writer.build(others).orElseThrow();
  }

  private static ClusterSnapshot read(String text) {
    return SnapshotReader.read(new ByteArrayInputStream(text.getBytes(UTF_8)));
  }

  private static List<Blocker> reasons(ClusterSnapshot snapshot) {
    RemovalCheck check = new RemovalCheck(snapshot);
    return snapshot.swarm().nodes().stream().flatMap(it -> check.blockers(it).stream()).toList();
  }

  private static String plan(ClusterSnapshot snapshot) {
    return CapacityPlanJson.write(planOf(snapshot));
  }

  private static CapacityPlan planOf(ClusterSnapshot snapshot) {
    return CapacityPlanner.plan(snapshot, SimulationRuns.DEFAULT);
  }

  private static List<NodeId> removed(CapacityPlan plan) {
    return plan.scaleDown().stream().map(CapacityPlan.NodeRemoval::node).toList();
  }

  /** What a pass of the controller reads first. */
  private static ClusterSnapshot withoutEndedTasks(ClusterSnapshot all) {
    return new ClusterSnapshot(
        all.takenAt(),
        all.swarm().only(Task::isActive),
        all.groups(),
        all.capacity(),
        all.restrictions());
  }

  private static String withoutErrors(String text) {
    return text.replace(RandomSwarm.ERROR, SnapshotRedactor.ROLLBACK_ERROR);
  }
}
