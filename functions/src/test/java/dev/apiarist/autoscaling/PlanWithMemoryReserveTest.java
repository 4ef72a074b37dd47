package dev.apiarist.autoscaling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.fake.TestCluster;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A worker with 4 GiB keeps 529 MiB, which leaves 3.48 GiB. */
class PlanWithMemoryReserveTest {
  private final TestCluster cluster =
      new TestCluster()
          .node(
              "manager",
              it -> {
                it.role = Node.Role.MANAGER;
                it.availability = Node.Availability.DRAIN;
                it.engineLabels = reserve("768");
              });

  private static Map<String, String> reserve(String mib) {
    return Map.of(LabelKeys.NODE_SCRIPT, "3", LabelKeys.MEMORY_RESERVE, mib);
  }

  private List<String> growing() {
    return cluster.plan().scaleUp().stream().map(it -> it.group().shortName()).toList();
  }

  @ParameterizedTest
  @CsvSource({"3.45, web.2x4", "3.5, web.2x8"})
  void buysASizeThatCanGiveATaskItsReservation(double gib, String size) {
    cluster.service("db", 1, gib).pending("db", 1);
    cluster.size("web.2x4", 9, "c7g.large", 0.07).size("web.2x8", 9, "m7g.large", 0.08);

    assertThat(growing()).containsExactly(size);
  }

  @Test
  void growsTheSmallGroupIfThereIsNoOther() {
    cluster.service("db", 1, 3.5).pending("db", 1).group("small", 0, 9);

    assertThat(growing()).containsExactly("small");
  }

  @ParameterizedTest
  @CsvSource({"2, large", "3, small"})
  void expectsNoReserveInAGroupWhoseNewNodesHaveNone(String script, String group) {
    cluster.node("a", it -> it.engineLabels = Map.of(LabelKeys.NODE_SCRIPT, script));
    cluster.group("small", 0, 9, "a").group("large", 0, 9, Optional.of(TestCluster.machine(2, 8)));
    cluster.service("db", 1, 3.5).running("db", "a").pending("db", 1);

    assertThat(growing()).containsExactly(group);
  }

  @Test
  void expectsAReserveBesideAnOldWorkerThatHasRebootedWithoutOne() {
    cluster.node("a", it -> it.engineLabels = reserve("0"));
    cluster.group("small", 0, 9, "a").group("large", 0, 9, Optional.of(TestCluster.machine(2, 8)));
    cluster.service("db", 1, 3.5).running("db", "a").pending("db", 1);

    assertThat(growing()).containsExactly("large");
  }

  @ParameterizedTest
  @CsvSource({"3.45, 1", "3.5, 0"})
  void replacesANodeOnlyByOneThatIsLargeEnough(double gib, int replacements) {
    cluster.size("web.2x4", 9, "c7g.large", 0.07).size("web.4x16", 9, "m7g.xlarge", 0.16, "a");
    cluster.service("db", 1, gib).running("db", "a");

    assertThat(cluster.plan().replacements()).hasSize(replacements);
  }

  @ParameterizedTest
  @CsvSource({"3.45, 80%, 1", "3.5, 80%, 0", "3.5, off, 0"})
  void movesATaskOnlyToANodeThatIsLargeEnough(double gib, String maxUse, int removals) {
    cluster.policy("{\"scaleDown\": \"on\", \"maxUse\": \"" + maxUse + "\"}");
    cluster.nodes("a").node("b", it -> it.engineLabels = reserve("529")).group("web", 0, 9, "a");
    cluster.service("db", 1, gib).running("db", "a");

    assertThat(cluster.plan().scaleDown()).hasSize(removals);
  }
}
