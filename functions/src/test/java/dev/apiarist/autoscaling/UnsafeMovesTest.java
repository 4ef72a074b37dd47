package dev.apiarist.autoscaling;

import static dev.apiarist.fake.TaskTemplates.limited;
import static dev.apiarist.fake.TestCluster.reserving;
import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.autoscaling.plan.CapacityPlan;
import dev.apiarist.autoscaling.plan.CapacityPlan.CapacityIncrease;
import dev.apiarist.autoscaling.plan.CapacityPlan.Rejection;
import dev.apiarist.autoscaling.plan.CapacityPlanJson;
import dev.apiarist.autoscaling.plan.UnreservedTasks;
import dev.apiarist.autoscaling.stay.RestartOrder;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Platform;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskTemplate;
import dev.apiarist.cluster.group.NodeTemplate;
import dev.apiarist.fake.FakeNode;
import dev.apiarist.fake.TestCluster;
import dev.apiarist.scheduler.SimulationRuns;
import dev.apiarist.settings.UsePolicy;
import dev.apiarist.snapshot.ClusterSnapshot;
import dev.apiarist.snapshot.SnapshotReader;
import java.io.IOException;
import java.io.InputStream;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Moves and purchases that Swarm's scheduler would accept, but that are not known to be safe. */
class UnsafeMovesTest {
  private static final Platform ARM = new Platform("linux", "aarch64");

  private final TestCluster cluster = new TestCluster().policy("{\"scaleDown\": \"on\"}");

  private static ClusterSnapshot snapshot(String name) throws IOException {
    try (InputStream in = UnsafeMovesTest.class.getResourceAsStream("untidy/" + name + ".json")) {
      return SnapshotReader.read(Objects.requireNonNull(in));
    }
  }

  private static CapacityPlan plan(String name) throws IOException {
    return CapacityPlanner.plan(snapshot(name), SimulationRuns.DEFAULT);
  }

  private static List<String> removed(CapacityPlan plan) {
    return plan.scaleDown().stream().map(it -> it.node().value()).toList();
  }

  private static List<String> growth(CapacityPlan plan) {
    return plan.scaleUp().stream().map(CapacityIncrease::what).toList();
  }

  private static Rejection stays(CapacityPlan plan, String node) {
    return plan.rejections().stream()
        .filter(it -> it.node().equals(Optional.of(new NodeId(node))))
        .findFirst()
        .orElseThrow();
  }

  private static Resources resources(double cpus, double gib) {
    return reserving(cpus, gib).reservation();
  }

  @Test
  void keepANodeIfSwarmCouldChooseOneThatHasRejectedItsTask() {
    cluster.nodes("a", "b", "c").group("g", 0, 9, "a").service("web", 0.1, 0.1).running("web", "a");
    cluster.task("web", "b", Task.State.REJECTED, Task.State.SHUTDOWN);

    assertThat(stays(cluster.plan(), "a").why())
        .isEqualTo("web could move to host-b, which has rejected it");
  }

  @Nested
  class UnknownNeeds {
    @Test
    void keepTheNodesOfASwarmWithoutReservations() throws IOException {
      CapacityPlan plan = plan("healthy-cluster");

      assertThat(plan.scaleDown()).isEmpty();
      assertThat(plan.replacements()).isEmpty();
      assertThat(stays(plan, "w3").why()).contains("reserves no memory, so its need is unknown");
      assertThat(stays(plan, "w3").action()).startsWith("reserve CPU and memory for ");
      assertThat(CapacityPlanJson.write(plan))
          .contains("\"unreserved\":{\"tasks\":67,\"nothing\":67,\"partly\":0,");
    }

    @Test
    void areCountedWithoutGlobalTasks() {
      cluster.nodes("a", "b").global("agent", TaskTemplate.PLAIN).running("agent", "a", "b");
      cluster.service("db", 1, 1).service("cache", 0, 1).service("web", 0, 0);
      cluster.running("db", "a").running("cache", "a").running("web", "a", "b");

      assertThat(cluster.plan().unreserved())
          .isEqualTo(
              new UnreservedTasks(
                  4,
                  2,
                  1,
                  List.of(new ServiceId("web"), new ServiceId("cache")),
                  List.of(),
                  false,
                  UsePolicy.DEFAULT));
    }

    @ParameterizedTest
    @CsvSource({"0, 0.5, CPU", "0.2, 0, memory"})
    void holdForEachResourceAlone(double cpus, double gib, String missing) {
      cluster.nodes("a", "b").group("g", 0, 9, "a", "b");
      cluster
          .service("web", cpus, gib)
          .running("web", "a")
          .service("db", 0.2, 0.5)
          .running("db", "b");

      CapacityPlan plan = cluster.plan();

      assertThat(plan.scaleDown()).isEmpty();
      // The task with reservations stays too, because the other node may be full.
      assertThat(List.of(stays(plan, "a").why(), stays(plan, "b").why()))
          .allMatch(why -> why.startsWith("web reserves no " + missing));
    }

    @Test
    void doNotStopTasksWithReservationsFromFillingANode() {
      cluster.nodes("a", "b").group("g", 0, 9, "a", "b");
      cluster.node("c", node -> node.resources = resources(0.5, 1));
      cluster.global("agent", TaskTemplate.PLAIN).running("agent", "a", "b", "c");
      cluster.service("one", 1, 2).running("one", "a").service("two", 1, 2).running("two", "b");
      cluster.service("other", 0, 0).running("other", "c");

      assertThat(removed(cluster.plan())).containsExactly("a");
    }

    @ParameterizedTest
    @CsvSource({"1.5, 1", "1.7, 0"})
    void areAtMostTheLimits(double gib, int removed) {
      TaskTemplate limited = limited(TaskTemplate.PLAIN, resources(0.5, gib));
      cluster.nodes("a", "b").group("g", 0, 9, "a", "b");
      cluster
          .replicated("one", limited)
          .running("one", "a")
          .replicated("two", limited)
          .running("two", "b");

      assertThat(cluster.plan().scaleDown()).hasSize(removed);
    }

    @Test
    void includeWhatTheLimitsOfOtherTasksLeave() {
      cluster.nodes("a", "b").group("g", 0, 9, "a");
      cluster.replicated("tiny", limited(TaskTemplate.PLAIN, resources(0.01, 0.01)));
      cluster.running("tiny", "a", "a", "a").service("web", 0, 0).running("web", "a");
      cluster.service("db", 0.5, 1).running("db", "b");

      assertThat(cluster.plan().scaleDown()).isEmpty();
    }

    @Test
    void keepNoEmptyNodeNotEvenWithHeadroom() {
      cluster.policy(
          """
          {"scaleDown": "on", "headroom": {"tasks": 1, "NanoCPUs": 100000000}}""");
      cluster.nodes("a", "b").group("g", 0, 9, "a", "b").service("web", 0, 0).running("web", "a");

      assertThat(removed(cluster.plan())).containsExactly("b");
    }

    @Test
    void allowACheaperNodeThatIsAsLarge() {
      cluster.service("web", 0, 0).size("g.2x4", 9, "small", 0.03).size("g.4x16", 9, "cheap", 0.1);
      cluster.size("g.4x8", 9, "expensive", 0.2, "a").running("web", "a");

      assertThat(cluster.plan().replacements())
          .singleElement()
          .matches(it -> it.by().shortName().equals("g.4x16"));
    }

    @ParameterizedTest
    @CsvSource({"last-cluster, false", "new-cluster, false", "takeover-with-reservations, true"})
    void shrinkNothingWhileASwarmMoves(String name, boolean grows) throws IOException {
      CapacityPlan plan = plan(name);

      assertThat(plan.scaleDown()).isEmpty();
      assertThat(plan.replacements()).isEmpty();
      assertThat(!plan.scaleUp().isEmpty()).isEqualTo(grows);
    }

    @Test
    void doNotHoldAgainstARequest() throws IOException {
      assertThat(CapacityPlanner.planRequest(snapshot("healthy-cluster")).scaleDown()).isNotEmpty();
    }

    @Test
    void makeATakeoverBuyLikeForLike() throws IOException {
      List<Resources> bought =
          plan("takeover").scaleUp().stream()
              .flatMap(
                  it ->
                      Collections.nCopies(
                          it.to() - it.from(), it.group().template().orElseThrow().resources())
                          .stream())
              .toList();

      // Seven nodes with 4 CPUs and 14.8 GiB leave, and one with 2 CPUs and 3.7 GiB is empty.
      assertThat(bought.stream().mapToLong(Resources::nanoCpus).sum() / 1e9).isBetween(26.0, 32.0);
      assertThat(bought.stream().mapToLong(Resources::memoryBytes).sum() >> 30)
          .isBetween(100L, 120L);
    }
  }

  @Nested
  class MemoryLimits {
    @Test
    void preventAReplacementByASmallerNode() throws IOException {
      CapacityPlan plan = plan("limits-only");

      assertThat(plan.replacements()).isEmpty();
      assertThat(plan.scaleDown()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"16, 6, 0", "16, 3, 1", "4, 64, 1", "8, 64, 0"})
    void mustFitTheNextNodeUnlessItIsAsLargeAsTheLast(double present, double limit, int removed) {
      cluster
          .node("a", node -> node.resources = resources(2, present))
          .nodes("b")
          .group("g", 0, 9, "a");
      cluster
          .replicated("web", limited(reserving(0.5, 1), resources(0, limit)))
          .running("web", "a");

      assertThat(cluster.plan().scaleDown()).hasSize(removed);
    }
  }

  @Nested
  class UnknownPlatforms {
    private final Optional<NodeTemplate> arm =
        Optional.of(
            new NodeTemplate(
                resources(2, 4), Map.of(), Map.of("cpu", "arm"), ARM, FakeNode.PLUGINS));

    @Test
    void preventAReplacementByAnotherArchitecture() throws IOException {
      assertThat(plan("x86-replaced-by-arm").replacements()).isEmpty();
    }

    @Test
    void keepANodeUntilTheServiceRunsOnTheOtherPlatformToo() {
      cluster.nodes("a").node("b", node -> node.platform = Optional.of(ARM)).group("g", 0, 9, "a");
      cluster.nodes("c").service("full", 2, 4).running("full", "c");
      cluster.service("web", 0.5, 1).running("web", "a");
      assertThat(stays(cluster.plan(), "a").why())
          .endsWith("the image of web is known to run only on linux/x86_64, not on linux/aarch64");

      cluster.node("d", node -> node.platform = Optional.of(ARM)).running("web", "d");
      assertThat(removed(cluster.plan())).containsExactly("a");
    }

    @Test
    void getNoNodeOfAnotherPlatform() {
      cluster
          .nodes("a")
          .group("arm", 0, 9, arm)
          .service("web", 2, 4)
          .running("web", "a")
          .pending("web", 1);

      CapacityPlan plan = cluster.plan();

      assertThat(plan.scaleUp()).isEmpty();
      assertThat(plan.rejections().getFirst().action())
          .isEqualTo("deploy web with --resolve-image always");
    }

    @Test
    void getAnyNodeWhileTheServiceRunsNowhere() {
      cluster.group("arm", 0, 9, arm).service("web", 2, 4).pending("web", 1);

      assertThat(growth(cluster.plan())).containsExactly("group arm from 0 to 1");
    }

    @Test
    void getTheNodeThatANewConstraintAsksFor() {
      cluster.nodes("a").group("arm", 0, 9, arm).service("web", 2, 4).running("web", "a");
      cluster.service("web", 2, 4, "node.labels.cpu==arm").pending("web", 1);

      assertThat(growth(cluster.plan())).containsExactly("group arm from 0 to 1");
    }
  }

  @Nested
  class GlobalServices {
    @Test
    void needRoomOnAReplacement() throws IOException {
      assertThat(plan("agent-too-large").replacements())
          .singleElement()
          .matches(it -> it.by().instanceTypes().contains("m7g.large"));
    }

    @ParameterizedTest
    @CsvSource({"1, 2x4", "6, 2x8", "64, 2x4"})
    void needRoomOnANewNodeIfAnySizeHasIt(double gib, String size) {
      cluster.global("agent", reserving(0.1, gib)).service("web", 0.5, 1).pending("web", 1);
      cluster.size("g.2x4", 9, "small", 0.03).size("g.2x8", 9, "large", 0.08);

      assertThat(growth(cluster.plan())).singleElement().asString().contains(size);
    }
  }

  @Nested
  class Spreading {
    private void zones(String... nodes) {
      for (String node : nodes) {
        cluster.labelled(node, LabelKeys.ZONE, node.substring(0, 1));
      }
      cluster.group("g", 0, 9, nodes);
    }

    private TaskTemplate overZones() {
      return new TaskTemplate(
          resources(0.1, 0.1),
          TaskTemplate.NodeRequirements.NONE,
          Set.of(),
          0,
          List.of(new TaskTemplate.SpreadPreference(false, LabelKeys.ZONE)),
          List.of(),
          List.of(),
          Resources.NONE);
    }

    @Test
    void mayRestartATaskOnABusierNode() {
      zones("a1", "b1");
      cluster.replicated("spread", overZones()).service("plain", 0.1, 0.1);
      cluster.service("db", 0.1, 0.1).running("db", "b1", "b1");

      assertThat(chosenBeforeA1("plain")).containsExactly("a1");
      assertThat(chosenBeforeA1("spread")).containsExactlyInAnyOrder("a1", "b1");
    }

    private List<String> chosenBeforeA1(String service) {
      SwarmState swarm = cluster.snapshot().swarm();
      return RestartOrder.before(
              new NodeId("a1"),
              swarm.services().stream()
                  .filter(it -> it.name().equals(service))
                  .findFirst()
                  .orElseThrow(),
              swarm,
              List.of(),
              cluster.clock.instant())
          .stream()
          .map(NodeId::value)
          .toList();
    }

    @Test
    void countsTheZonesOfAllSizesTogether() throws IOException {
      assertThat(removed(plan("three-zones-to-one"))).hasSize(2).allMatch(it -> it.startsWith("a"));
    }

    @Test
    void keepsTheLastNodeOfAZoneWhileAnotherHasTwo() {
      zones("a1", "a2", "b1");
      cluster.service("web", 2, 4, "node.labels.apiarist.zone==a").running("web", "a1", "a2");

      assertThat(stays(cluster.plan(), "b1").why()).contains("last node in b");
      assertThat(removed(CapacityPlanner.planRequest(cluster.snapshot()))).containsExactly("b1");
    }

    /** In the first plan with the new node, another node may have been the one that fitted. */
    @Test
    void removesAReplacedNodeBeforeOtherUnneededNodes() {
      zones("a1", "a2", "b1", "b2", "b3");
      cluster.policy("{\"maxUnavailable\": 1, \"replaced\": [\"a1\"], \"unneeded\": [\"b1\"]}");

      assertThat(removed(cluster.plan())).containsExactly("a1");
    }

    /** If they took turns, neither would be unneeded for long enough. */
    @Test
    void keepsItsChoiceBetweenTwoReplacedNodes() {
      zones("a1", "a2", "b1", "b2", "b3");
      cluster.policy(
          """
          {"maxUnavailable": 1, "replaced": ["a1", "b1"], "unneeded": ["a1"],
           "unneededSince": {"a1": "2026-11-21T07:58:00Z"}}
          """);

      assertThat(removed(cluster.plan())).containsExactly("a1");
    }

    @Test
    void removesTheNewNodeIfTheReplacedOneMustStay() {
      zones("a1", "a2", "b1", "b2", "b3");
      cluster.service("db", 2, 4, "node.id==a1").running("db", "a1");
      cluster.service("web", 0.1, 0.1).running("web", "b1", "b2", "b3");
      cluster.policy("{\"maxUnavailable\": 1, \"replaced\": [\"a1\"]}");

      assertThat(removed(cluster.plan())).containsExactly("a2");
    }

    @Test
    void letsAnEmptyGroupReachItsMinimum() {
      zones("a1", "a2", "b1", "c1");

      assertThat(cluster.plan().scaleDown()).hasSize(4);
    }

    @ParameterizedTest
    @CsvSource({"3, 0", "2, 1"})
    void keepsAZoneForEachReplicaOfAServiceThatSpreads(int replicas, int removed) {
      zones("a1", "b1", "c1");
      cluster.service("web", it -> it.template(overZones()).replicas(replicas));
      List.of("a1", "b1", "c1").subList(0, replicas).forEach(it -> cluster.running("web", it));
      cluster.service("db", 0.1, 0.1).running("db", "c1", "c1");

      assertThat(cluster.plan().scaleDown()).hasSize(removed);
    }

    @Test
    void keepsReplicasOnTwoNodes() {
      cluster.nodes("a", "b", "c").group("g", 1, 9, "a", "b", "c");
      cluster.service("web", 0.1, 0.1).running("web", "a", "b", "c");

      CapacityPlan plan = cluster.plan();

      assertThat(removed(plan)).containsExactly("a");
      assertThat(stays(plan, "b").why()).isEqualTo("all replicas of web would run on one node");
      assertThat(CapacityPlanner.planRequest(cluster.snapshot()).scaleDown()).hasSize(2);
    }

    @Test
    void movesReplicasThatShareANodeAlready() {
      cluster
          .nodes("a", "b")
          .group("g", 0, 9, "a")
          .service("web", 0.1, 0.1)
          .running("web", "a", "a");

      assertThat(removed(cluster.plan())).containsExactly("a");
    }
  }
}
