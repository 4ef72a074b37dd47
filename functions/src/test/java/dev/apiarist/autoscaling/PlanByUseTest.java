package dev.apiarist.autoscaling;

import static dev.apiarist.fake.TaskTemplates.limited;
import static dev.apiarist.fake.TestCluster.reserving;
import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.autoscaling.forecast.PlanningContext;
import dev.apiarist.autoscaling.forecast.TaskNeeds;
import dev.apiarist.autoscaling.plan.CapacityPlan;
import dev.apiarist.autoscaling.plan.CapacityPlan.CapacityIncrease;
import dev.apiarist.autoscaling.plan.CapacityPlan.Rejection;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.use.Disk;
import dev.apiarist.cluster.use.Usage;
import dev.apiarist.fake.TestCluster;
import dev.apiarist.scheduler.SimulationRuns;
import dev.apiarist.snapshot.ClusterSnapshot;
import dev.apiarist.snapshot.SnapshotReader;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each node has 2 CPUs and 4 GiB. Only the node a can leave. */
class PlanByUseTest {
  private final TestCluster cluster = new TestCluster().policy("{\"scaleDown\": \"on\"}");
  private final Map<ServiceId, Usage.Peak> peaks = new HashMap<>();
  private final Map<NodeId, Resources> overhead = new HashMap<>();
  private final Map<NodeId, Usage.NodeUse> nodes = new HashMap<>();
  private final Map<ServiceId, Usage.Kills> kills = new HashMap<>();

  private void reserve(double cpus, double gib) {
    cluster.nodes("a", "b").group("g", 0, 9, "a");
    cluster.service("web", cpus, gib).running("web", "a");
    cluster.service("db", cpus, gib).running("db", "b");
  }

  private void use(String service, long milliCpus, long mib, boolean isSettled) {
    peaks.put(
        new ServiceId(service), new Usage.Peak(Resources.ofMilliAndMib(milliCpus, mib), isSettled));
  }

  private void eachUses(long milliCpus, long mib) {
    use("web", milliCpus, mib, true);
    use("db", milliCpus, mib, true);
  }

  private Usage usage() {
    return new Usage(false, nodes, Map.of(), peaks, overhead, Map.of(), kills, Usage.Curves.NONE);
  }

  private CapacityPlan plan() {
    return CapacityPlanner.plan(cluster.snapshot().with(usage()), SimulationRuns.DEFAULT);
  }

  private static String whyItStays(CapacityPlan plan) {
    return plan.rejections().stream()
        .filter(it -> it.node().isPresent())
        .map(Rejection::why)
        .findFirst()
        .orElseThrow();
  }

  @Test
  void removesANodeWithoutReservationsWhoseUseFitsElsewhere() {
    reserve(0, 0);
    eachUses(800, 500);

    assertThat(plan().scaleDown()).hasSize(1);
    assertThat(plan().unreserved().isEmpty()).isTrue();
  }

  @Test
  void saysHowFullTheReceiverWouldBe() {
    reserve(0, 0);
    eachUses(930, 500);

    assertThat(whyItStays(plan())).isEqualTo("its tasks would fill host-b to 93 % of its CPU");
  }

  @Test
  void countsWhatANodeUsesOutsideItsTasks() {
    reserve(0, 0);
    eachUses(100, 1024);
    overhead.put(new NodeId("b"), Resources.ofMilliAndMib(0, 1536));

    assertThat(whyItStays(plan())).isEqualTo("its tasks would fill host-b to 88 % of its memory");
  }

  @Test
  void countsTheReserveOfNodesThatHaveNotReportedOrLaunchedYet() {
    cluster
        .nodes("old")
        .node("young", it -> it.engineLabels = Map.of(LabelKeys.MEMORY_RESERVE, "400"));
    overhead.put(new NodeId("old"), Resources.ofMilliAndMib(0, 250));
    TaskNeeds needs =
        new PlanningContext(cluster.snapshot().with(usage()), SimulationRuns.DEFAULT).needs();

    assertThat(List.of("old", "young", "next"))
        .map(it -> needs.overhead(new NodeId(it), TaskNeeds.Resource.MEMORY) >> 20)
        .containsExactly(250L, 400L, 400L);
  }

  @Test
  void waitsUntilAServiceHasBeenMeasuredForAnHour() {
    reserve(0, 0);
    eachUses(100, 100);
    use("web", 100, 100, false);

    assertThat(whyItStays(plan())).startsWith("web has not been measured for an hour yet");
    assertThat(plan().unreserved().text()).endsWith("does not know yet what it needs");
    assertThat(plan().unreserved().action()).endsWith("measured for an hour");

    cluster.policy("{\"scaleDown\": \"on\", \"useInterval\": \"5s\"}");
    assertThat(whyItStays(plan())).startsWith("web has not been measured for 5 minutes");
    assertThat(plan().unreserved().action()).endsWith("measured for 5 minutes");
  }

  @Test
  void fillsANodeWithReservationsThatAreUnmeasuredOrUnused() {
    reserve(1, 2);
    assertThat(plan().scaleDown()).hasSize(1);

    eachUses(300, 500);
    assertThat(plan().scaleDown()).hasSize(1);
  }

  @Test
  void judgesByUseAboveTheReservationsUnlessTheLimitIsOff() {
    reserve(0.1, 0.1);
    eachUses(850, 100);
    assertThat(plan().scaleDown()).isEmpty();

    cluster.policy("{\"scaleDown\": \"on\", \"maxUse\": \"90%\"}");
    assertThat(plan().scaleDown()).hasSize(1);

    eachUses(1500, 100);
    cluster.policy("{\"scaleDown\": \"on\", \"maxUse\": \"off\"}");
    assertThat(plan().scaleDown()).hasSize(1);
  }

  @Test
  void movesNothingToANodeThatHasJustBecomeHot() {
    reserve(0, 0);
    eachUses(100, 100);
    nodes.put(new NodeId("b"), hot(1850));

    assertThat(whyItStays(plan())).isEqualTo("its tasks would fill host-b to 98 % of its CPU");
  }

  @ParameterizedTest
  @CsvSource({"94, 100, 94, 1", "95, 5119, 1, 0", "99, 5120, 1, 1", "10, 99999, 95, 0"})
  void movesNothingToAFullDisk(int blocks, long freeMib, int inodes, int removals) {
    reserve(0, 0);
    eachUses(100, 100);
    nodes.put(
        new NodeId("b"),
        new Usage.NodeUse(
            Resources.NONE,
            Optional.empty(),
            Optional.empty(),
            Optional.of(new Disk(blocks, freeMib, inodes))));

    assertThat(plan().scaleDown()).hasSize(removals);
  }

  @Test
  void keepsAFullNodeBecauseItHidesItsDemand() {
    reserve(0, 0);
    eachUses(100, 100);
    nodes.put(new NodeId("a"), hot(2000));

    assertThat(whyItStays(plan())).startsWith("host-a is full");
  }

  private Usage.NodeUse hot(long milliCpus) {
    return new Usage.NodeUse(
        Resources.ofMilliAndMib(milliCpus, 500),
        Optional.of(cluster.clock.instant()),
        Optional.empty());
  }

  @Test
  void aRequestIsJudgedByMeasuredUseOnly() {
    reserve(0, 0);
    assertThat(CapacityPlanner.planRequest(cluster.snapshot()).scaleDown()).hasSize(1);

    eachUses(930, 500);
    assertThat(whyItStays(CapacityPlanner.planRequest(cluster.snapshot().with(usage()))))
        .endsWith("93 % of its CPU");
  }

  @Test
  void aRequestAlsoCountsThePeaksOfLessThanAnHour() {
    reserve(0, 0);
    use("web", 100, 100, false);
    use("db", 930, 500, false);
    assertThat(CapacityPlanner.planRequest(cluster.snapshot().with(usage())).scaleDown())
        .hasSize(1);

    use("web", 930, 500, false);
    assertThat(whyItStays(CapacityPlanner.planRequest(cluster.snapshot().with(usage()))))
        .endsWith("93 % of its CPU");
  }

  /** Both services are idle now. */
  private void webUsedEarlier(int milliCpus, int mib) {
    eachUses(100, 100);
    peaks.put(
        new ServiceId("web"),
        new Usage.Peak(
            Resources.ofMilliAndMib(100, 100),
            true,
            List.of(new Usage.Hour(Instant.parse("2026-11-25T00:00:00Z"), milliCpus, mib))));
  }

  @Test
  void leavesRoomForTheWeeksPeakOfMemoryAndNamesIt() {
    reserve(0, 0);
    cluster.policy("{\"scaleDown\": \"on\", \"relieve\": \"on\"}");
    webUsedEarlier(100, 3584);

    assertThat(List.of(plan(), CapacityPlanner.planRequest(cluster.snapshot().with(usage()))))
        .extracting(PlanByUseTest::whyItStays)
        .containsOnly(
            "its tasks would fill host-b to 90 % of its memory, counting the week's peak of web, 3.5 GiB on 2026-11-25");
  }

  @Test
  void aLimitThatWasSetSinceCapsTheWeeksPeak() {
    cluster.nodes("a", "b").group("g", 0, 9, "a");
    cluster.replicated("web", limited(reserving(0, 0), reserving(0, 1).reservation()));
    cluster.running("web", "a").service("db", 0, 0).running("db", "b");
    webUsedEarlier(100, 3584);

    assertThat(plan().scaleDown()).hasSize(1);
  }

  @Test
  void leavesRoomForTheWeeksPeakOfCpuUnlessReliefMayActAtAnyTime() {
    reserve(0, 0);
    webUsedEarlier(1600, 100);
    for (String policy :
        List.of(
            "\"relieve\": \"advise\"",
            "\"relieve\": \"on\", \"windows\": [\"sat 02:00-06:00 UTC\"]",
            "\"relieve\": \"on\", \"scaleUp\": \"off\"")) {
      cluster.policy("{\"scaleDown\": \"on\", " + policy + "}");
      assertThat(whyItStays(plan())).as(policy).endsWith("peak of web, 1.6 CPUs on 2026-11-25");
    }

    cluster.policy("{\"scaleDown\": \"on\", \"relieve\": \"on\"}");
    assertThat(plan().scaleDown()).hasSize(1);
  }

  @Test
  void aSnapshotOfAnEarlierVersionHasTheWeekInItsCurves() {
    cluster.nodes("a", "b", "c").group("g", 1, 9, "a", "b", "c");
    Map<ServiceId, List<Usage.Hour>> curves = new HashMap<>();
    for (String node : List.of("a", "b", "c")) {
      cluster.service("job-" + node, 0, 0).running("job-" + node, node);
      use("job-" + node, 20, 200, true);
      curves.put(new ServiceId("job-" + node), Usage.Hour.parse("29926200,20,2500 60,20,200"));
    }
    assertThat(plan().scaleDown()).hasSize(2);

    Usage usage = usage().with(new Usage.Curves(curves, Map.of()));
    CapacityPlan plan =
        CapacityPlanner.plan(cluster.snapshot().with(usage), SimulationRuns.DEFAULT);

    assertThat(plan.scaleDown()).isEmpty();
    assertThat(whyItStays(plan)).endsWith("2.44 GiB on 2026-11-25");
  }

  private void killed(String service, Duration ago) {
    kills.put(new ServiceId(service), new Usage.Kills(40, cluster.clock.instant().minus(ago)));
  }

  @ParameterizedTest
  @CsvSource({"web, 0", "db, 0", "web, 0.25"})
  void aKillMakesTheNeedForMemoryUnknownForADay(String service, double reservedGib) {
    reserve(0, reservedGib);
    eachUses(20, 200);

    killed(service, Duration.ofHours(24));
    assertThat(whyItStays(plan()))
        .isEqualTo(
            service
                + " was killed for lack of memory, so its need is unknown, and a move could overload host-b");

    killed(service, Duration.ofHours(25));
    assertThat(plan().scaleDown()).hasSize(1);
  }

  @Test
  void aKilledServiceNeedsAtMostItsLimit() {
    cluster.nodes("a", "b").group("g", 0, 9, "a");
    cluster.replicated("web", limited(reserving(0, 0), reserving(0, 1).reservation()));
    cluster.running("web", "a").service("db", 0, 0).running("db", "b");
    eachUses(20, 200);
    killed("web", Duration.ofMinutes(10));
    assertThat(plan().scaleDown()).hasSize(1);

    use("db", 20, 2500, true);
    assertThat(plan().scaleDown()).isEmpty();
  }

  /** An hourly job waits on b. It reserves nothing, and no report has ever had it. */
  private void repeatingJob() {
    reserve(0, 0);
    eachUses(100, 100);
    cluster.service("cleanup", it -> it.repeatDelay(Duration.ofHours(1)));
    cluster.task("cleanup", "b", Task.State.READY, Task.State.READY);
    overhead.put(new NodeId("b"), Resources.ofMilliAndMib(50, 400));
    reportsCpu("b", 150);
  }

  private void reportsCpu(String node, long milliCpus) {
    nodes.put(
        new NodeId(node),
        new Usage.NodeUse(
            Resources.ofMilliAndMib(milliCpus, 500), Optional.empty(), Optional.empty()));
  }

  @Test
  void aTaskThatIsTooShortToMeasureNeedsWhatItsNodeUsesBesideTheOthers() {
    repeatingJob();
    cluster.clock.advance(Duration.ofMinutes(61));
    assertThat(plan().scaleDown()).hasSize(1);

    reportsCpu("b", 1500);
    assertThat(whyItStays(plan())).isEqualTo("its tasks would fill host-b to 88 % of its CPU");

    nodes.clear();
    assertThat(whyItStays(plan())).startsWith("cleanup reserves no memory, so its need is unknown");
  }

  @Test
  void shortTasksShareWhatTheirNodeUses() {
    repeatingJob();
    for (String job : List.of("mail", "report", "sync")) {
      cluster.service(job, it -> it.repeatDelay(Duration.ofHours(1)));
      cluster.task(job, "b", Task.State.READY, Task.State.READY);
    }
    reportsCpu("b", 600);
    cluster.clock.advance(Duration.ofMinutes(61));

    assertThat(plan().scaleDown()).hasSize(1);
  }

  @Test
  void aTaskThatRunsLongEnoughMustBeMeasured() {
    repeatingJob();
    cluster.running("cleanup", "b");
    cluster.clock.advance(Duration.ofMinutes(61));

    assertThat(whyItStays(plan())).startsWith("cleanup reserves no memory, so its need is unknown");
  }

  @Test
  void aNewRepeatingJobIsUnknownAndGetsTheAdviceToReserve() {
    repeatingJob();
    use("cleanup", 10, 10, false);
    Instant created = cluster.swarm.view().services().getLast().createdAt();
    ClusterSnapshot now = cluster.snapshot();
    ClusterSnapshot young =
        new ClusterSnapshot(
            created.plus(Duration.ofMinutes(59)),
            now.swarm(),
            now.groups(),
            now.capacity(),
            now.restrictions(),
            usage());

    CapacityPlan plan = CapacityPlanner.plan(young, SimulationRuns.DEFAULT);

    assertThat(plan.rejections())
        .extracting(Rejection::action)
        .contains("reserve CPU and memory for cleanup");
    assertThat(plan.unreserved().action()).startsWith("set cpus and memory");
  }

  @Test
  void aTakeoverBuysByUse() throws IOException {
    ClusterSnapshot snapshot;
    try (InputStream in = getClass().getResourceAsStream("untidy/takeover.json")) {
      snapshot = SnapshotReader.read(Objects.requireNonNull(in));
    }
    List<String> bought = new ArrayList<>();
    for (long milliCpus : List.of(10, 100, 200)) {
      snapshot.swarm().services().forEach(it -> use(it.id().value(), milliCpus, 10, true));
      CapacityPlanner.plan(snapshot.with(usage()), SimulationRuns.DEFAULT).scaleUp().stream()
          .map(CapacityIncrease::what)
          .forEach(it -> bought.add(milliCpus + ": " + it));
    }

    // 67 tasks, 1.6 usable CPUs on each node, and one node exists.
    assertThat(bought)
        .containsExactly(
            "100: group web: 4 nodes of the group's own type",
            "200: group web: 8 nodes of the group's own type");
  }
}
