package dev.apiarist.autoscaling.advice;

import static dev.apiarist.fake.TaskTemplates.limited;
import static dev.apiarist.fake.TestCluster.machine;
import static dev.apiarist.fake.TestCluster.reserving;
import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.StackDeployment;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.use.Usage;
import dev.apiarist.fake.TestCluster;
import dev.apiarist.json.Json;
import dev.apiarist.snapshot.ClusterSnapshot;
import dev.apiarist.status.UseReport;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nodes have 2 CPUs and 4 GiB, and cost $73 a month. */
class ReservationAdviceTest {
  private final TestCluster cluster = new TestCluster();
  private final Map<ServiceId, List<Usage.Hour>> history = new HashMap<>();
  private final Map<ServiceId, Usage.Kills> kills = new HashMap<>();
  private final Map<String, Usage.TaskUse> current = new HashMap<>();

  @Test
  void givesLinesForTheStackFileAndWhatTheySave() {
    String[] nodes = nodes(4, 10);
    cluster.asg.setInstanceTypes(cluster.asg.view().getFirst().name(), List.of("c7g.large"));
    cluster.service(
        "my_shop_web",
        it -> it.template(reserving(1, 2)).labels(Map.of(StackDeployment.NAMESPACE, "my_shop")));
    cluster.running("my_shop_web", nodes).running("my_shop_web", nodes);
    used("my_shop_web", 168, 260, 410);

    Object advice = advice();

    assertThat(first(advice, "why"))
        .isEqualTo(
            "reserves 1 CPU and 2G, and used 0.26 CPUs and 410M in 7 days: saves up to $204 a month");
    assertThat(first(advice, "lines"))
        .isEqualTo(
            """
              web:
                deploy:
                  resources:
                    reservations:
                      cpus: "0.3"
                      memory: 480M
            """);
    assertThat(Json.at(advice, "summary"))
        .isEqualTo(
            "The reservations of 1 service do not fit the use. With the advised ones, the swarm needs 2 fewer"
                + " nodes, which saves $146 a month");
  }

  @Test
  void saysThatBurstableNodesSaveLess() {
    cluster.size("all.2x4", 5, "t4g.medium", 0.1, "n0", "n1");
    cluster.service("web", 2, 1).running("web", "n0", "n1");
    used("web", 168, 300, 100);

    assertThat(advice().get("summary"))
        .asString()
        .endsWith(". Savings leave out the CPU credits that busy t4g.medium nodes cost");
  }

  @Test
  void raisesAReservationAfterThreeDays() {
    cluster.service("web", 0.1, 0).running("web", nodes(1, 1));

    used("web", 71, 260, 410);
    assertThat(advice()).isEmpty();
    assertThat(missing())
        .containsExactly(
            "No advice yet for web: that needs three days of use. The first can come in 1 hour");
    used("web", 72, 260, 410);
    assertThat(lines()).isEqualTo("--reserve-cpu 0.3 --reserve-memory 480M");
    assertThat(missing()).isEmpty();
  }

  @Test
  void lowersAReservationOnlyAfterAWeek() {
    cluster.service("web", 1, 3).running("web", nodes(1, 1));

    used("web", 72, 260, 300);
    assertThat(advice()).isEmpty();
    assertThat(missing())
        .containsExactly(
            "No lower reservation yet for web: that needs a week of use. The first can come in 4 days");
    used("web", 167, 260, 300);
    assertThat(advice()).isEmpty();

    cluster.clock.advance(Duration.ofMinutes(1));
    assertThat(lines()).isEqualTo("--reserve-cpu 0.3 --reserve-memory 350M");
    assertThat(missing()).isEmpty();
  }

  @Test
  void neverLowersCpuBelowTheBusiestHour() {
    cluster.service("web", 2, 1).running("web", nodes(1, 1));

    used("web", 168, hour -> hour % 24 == 14 ? 1900 : 5, _ -> 900);
    assertThat(advice()).isEmpty();
    assertThat(missing()).isEmpty();

    used("web", 168, hour -> hour % 24 == 14 ? 1000 : 5, _ -> 900);
    assertThat(lines()).isEqualTo("--reserve-cpu 1.2 --reserve-memory 1G");
    assertThat(first(advice(), "why")).contains("used 0.005 CPUs (1 in its busiest hour) and 900M");
  }

  @Test
  void namesTheCacheThatALowerReservationLeavesOut() {
    cluster.service("web", 1, 3.5).running("web", nodes(1, 1));
    used("web", 168, 900, 1200);
    String task = cluster.swarm.tasks().getFirst().id();

    current.put(task, new Usage.TaskUse(Resources.NONE, 2100L << 20));
    assertThat(first(advice(), "why"))
        .endsWith("That leaves out 2100M of file cache, without which it may be slower");
    current.put(task, new Usage.TaskUse(Resources.NONE, 100L << 20));
    assertThat(first(advice(), "why")).doesNotContain("cache");
  }

  @Test
  void ignoresRareHoursOfCpuButNotOfMemory() {
    cluster.service("web", 0, 0).running("web", nodes(1, 1));

    used("web", 100, hour -> hour < 5 ? 1500 : 100, hour -> hour == 7 ? 1000 : 100);
    assertThat(lines()).isEqualTo("--reserve-cpu 0.12 --reserve-memory 1200M");
    used("web", 100, hour -> hour < 6 ? 1500 : 100, _ -> 1);
    assertThat(lines()).isEqualTo("--reserve-cpu 1.8 --reserve-memory 32M");
  }

  @Test
  void leavesAReservationThatFits() {
    cluster.service("web", 0.35, 0.5).running("web", nodes(1, 1));
    used("web", 168, 260, 410);

    assertThat(advice()).isEmpty();
  }

  @Test
  void keepsTheReservationThatATargetRefersTo() {
    cluster.service(
        "web", it -> it.template(reserving(1, 2)).labels(Map.of("apiarist.cpu", "70%")));
    cluster.running("web", nodes(1, 1));
    used("web", 168, 260, 410);
    assertThat(lines()).isEqualTo("--reserve-cpu 1 --reserve-memory 480M");

    cluster.service(
        "web",
        it ->
            it.template(reserving(1, 2))
                .labels(Map.of("apiarist.cpu", "70%", "com.df.memory", "70%")));
    assertThat(advice()).isEmpty();
  }

  @Test
  void staysWithinTheLimitAndWhatANodeHasBesideGlobalTasks() {
    String[] node = nodes(1, 1);
    cluster.global("agent", reserving(0.25, 0)).running("agent", node);
    cluster.replicated("web", limited(reserving(0, 0), reserving(0, 1).reservation()));
    cluster.running("web", node);
    used("web", 168, 1900, 1000);

    assertThat(lines()).isEqualTo("--reserve-cpu 1.75 --reserve-memory 1G");
  }

  @Test
  void theTotalIsNegativeIfTheReservationsNeedMoreNodes() {
    nodes(1, 10);
    cluster.service("web", 0.1, 0.1).running("web", "n0", "n0", "n0");
    used("web", 168, 100, 2000);

    assertThat(advice()).containsEntry("savedNodes", -2).containsEntry("dollarsPerMonth", -146L);
    assertThat(advice().get("summary"))
        .asString()
        .endsWith("2 more nodes, which costs $146 a month");
    assertThat(first(advice(), "why")).doesNotContain("saves");
  }

  @Test
  void warnsOfTasksThatWouldFindNoNode() {
    nodes(1, 1);
    cluster.service("web", 0, 0).running("web", "n0", "n0");
    used("web", 168, 100, 2000);

    assertThat(advice().get("summary")).asString().endsWith("Tasks of web would find no node");
  }

  @Test
  void theTotalCountsAllNodesButNotThoseThatCouldGoAnyway() {
    String[] nodes = nodes(30, 30);
    cluster
        .service("web", 2, 1)
        .running("web", List.of(nodes).subList(0, 25).toArray(String[]::new));
    used("web", 168, 300, 100);

    // Five tasks of 0.35 CPUs fit on a node.
    assertThat(advice()).containsEntry("savedNodes", 20);
  }

  @Test
  void aSingleReadingOnlyRaisesReservations() {
    cluster.service("web", 1, 0).running("web", nodes(2, 2));
    int tasks = 0;
    for (Task task : cluster.snapshot().swarm().tasks()) {
      current.put(task.id(), new Usage.TaskUse(reserving(0.1, 0.25 * ++tasks).reservation(), 0));
    }

    assertThat(lines()).isEqualTo("--reserve-cpu 1 --reserve-memory 590M");
    assertThat(first(advice(), "why")).endsWith("uses 0.1 CPUs and 512M at this moment");
    assertThat(advice().get("summary"))
        .isEqualTo(
            "At this moment, 1 service uses more than reserved. Treat these values as a minimum");
    assertThat(missing()).singleElement().asString().endsWith("not a single reading");
  }

  @Test
  void namesAKilledServiceAndDoesNotLowerItsMemory() {
    cluster.replicated("web", limited(reserving(1, 2), reserving(0, 3).reservation()));
    cluster.running("web", nodes(1, 1));
    used("web", 168, 260, 410);
    kills.put(id("web"), new Usage.Kills(3, Instant.parse("2026-12-01T10:30:12Z")));

    assertThat(lines()).isEqualTo("--reserve-cpu 0.3 --reserve-memory 2G");
    assertThat(Json.asObject(Json.listAt(advice(), "killed").getFirst()))
        .containsEntry("text", "killed for lack of memory 3 times, last at 2026-12-01 10:30 UTC")
        .containsEntry(
            "action",
            "if it needs more than its limit of 3G, raise deploy.resources.limits.memory");
  }

  @ParameterizedTest
  @CsvSource({
    "3.75, 0, all containers on host-a can use only 3584M together",
    "3.75, 3.75, a larger instance type or memoryReserve: false",
    "1, 4, a larger instance type or memoryReserve: false",
    "1, 3.5, raise deploy.resources.limits.memory",
    "3.5, 0, a memory limit and a reservation"
  })
  void blamesAKillOnANodeThatLeavesLessThanTheTaskAsksFor(
      double reserved, double limit, String action) {
    cluster.node("a", it -> it.engineLabels = Map.of(LabelKeys.MEMORY_RESERVE, "512"));
    cluster.replicated("web", limited(reserving(1, reserved), reserving(0, limit).reservation()));
    cluster.running("web", "a");
    kills.put(id("web"), new Usage.Kills(1, cluster.clock.instant()));

    assertThat(Json.textAt(Json.listAt(advice(), "killed").getFirst(), "", "action"))
        .contains(action);
  }

  @Test
  void advisesNoMoreMemoryThanContainersCanUse() {
    cluster.node("a", it -> it.engineLabels = Map.of(LabelKeys.MEMORY_RESERVE, "512"));
    cluster.service("web", 0.3, 1).running("web", "a");
    used("web", 168, 260, 3400);

    assertThat(lines()).isEqualTo("--reserve-cpu 0.3 --reserve-memory 3584M");
  }

  @Test
  void putsTheLargestChangeFirst() {
    String[] node = nodes(1, 1);
    cluster.service("a", 0.5, 0.5).running("a", node).service("b", 1.5, 0.5).running("b", node);
    used("a", 168, 10, 10);
    used("b", 168, 10, 10);

    assertThat(first(advice(), "name")).isEqualTo("b");
  }

  /** Lambda returns 6 MB, and a status or a plan has other members too. */
  @Test
  void useAndAdviceOfFiveHundredNodesLeaveRoomInAResponse() {
    String[] nodes = nodes(500, 500);
    cluster.policy("{\"scaleDown\": \"off\"}").service("s0", 0, 0);
    used("s0", 168, 1234, 1234);
    List<Usage.Hour> week = history.getOrDefault(id("s0"), List.of());
    Map<NodeId, List<Usage.Hour>> days = new HashMap<>();
    for (String node : nodes) {
      String service = "a_service_with_a_long_name_" + node;
      cluster.service(service, 0, 0).running(service, node);
      history.put(new ServiceId(service), week);
      days.put(new NodeId(node), week);
    }
    Usage usage = Usage.NONE.with(new Usage.Curves(history, days));

    Object use =
        UseReport.write(cluster.swarm.view(), usage, cluster.clock.instant()).orElseThrow();

    assertThat(Json.write(use).length()).isBetween(200_000, 500_000);
    assertThat(Json.write(advice()).length()).isBetween(100_000, 300_000);
  }

  private String[] nodes(int count, int max) {
    String[] ids = IntStream.range(0, count).mapToObj(it -> "n" + it).toArray(String[]::new);
    cluster
        .nodes(ids)
        .group("all", 1, max, Optional.of(machine(2, 4).withPrice(Optional.of(0.1))), ids);
    return ids;
  }

  private void used(String service, int hours, int milliCpus, int mib) {
    used(service, hours, _ -> milliCpus, _ -> mib);
  }

  private void used(String service, int hours, IntUnaryOperator cpus, IntUnaryOperator mib) {
    Instant first = cluster.clock.instant().minus(Duration.ofHours(hours));
    history.put(
        id(service),
        IntStream.range(0, hours)
            .mapToObj(
                it ->
                    new Usage.Hour(
                        first.plusSeconds(3600L * it), cpus.applyAsInt(it), mib.applyAsInt(it)))
            .toList());
  }

  private ServiceId id(String service) {
    return cluster.revision(service).service();
  }

  private Map<String, @Nullable Object> advice() {
    return AdviceJson.write(snapshot());
  }

  private List<String> missing() {
    return Json.listAt(AdviceJson.withMissingEvidence(snapshot()), "missing").stream()
        .map(String::valueOf)
        .toList();
  }

  private ClusterSnapshot snapshot() {
    Usage.Curves curves = new Usage.Curves(history, Map.of());
    return cluster
        .snapshot()
        .with(
            new Usage(
                history.isEmpty(), Map.of(), current, Map.of(), Map.of(), Map.of(), kills, curves));
  }

  /** A service without a stack gets a command. */
  private String lines() {
    return first(advice(), "lines").replaceFirst("^docker service update (.*) web\n$", "$1");
  }

  private static String first(Object advice, String member) {
    return Json.textAt(Json.listAt(advice, "services").getFirst(), "", member);
  }
}
