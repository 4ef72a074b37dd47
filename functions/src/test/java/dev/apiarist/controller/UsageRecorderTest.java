package dev.apiarist.controller;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.Usage;
import dev.apiarist.cluster.UsageHistory;
import dev.apiarist.cluster.UsageReports;
import dev.apiarist.cluster.UsageReports.Container;
import dev.apiarist.cluster.UsageReports.Report;
import dev.apiarist.controller.capacity.ClusterObserver;
import dev.apiarist.controller.capacity.UsageRecorder;
import dev.apiarist.fake.TestCluster;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.UsageStore;
import dev.apiarist.settings.CapacitySettings;
import dev.apiarist.snapshot.SnapshotReader;
import dev.apiarist.snapshot.UsageJson;
import dev.apiarist.status.ClusterStatus;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The worker has 2 CPUs and 4 GiB, and runs a task of web. The manager never reports. */
class UsageRecorderTest {
  private static final ServiceId WEB = new ServiceId("web");

  private final CapacityTestCluster cluster = new CapacityTestCluster().launchGroup("g", 1, 9);
  private final Node worker = cluster.nodesOf("g").getFirst();
  private final ClusterObserver observer;
  private final Task task;

  UsageRecorderTest() {
    cluster.pass();
    cluster.measuresUsage = true;
    cluster.swarm.removeUsageProgram(cluster.view("managers").members().getFirst().instance());
    cluster.service("web", 0, 0).running("web", worker.id().value());
    cluster.swarm.identify(cluster.swarm.tasks().getFirst(), "t1", "a".repeat(64));
    task = cluster.swarm.tasks().getFirst();
    observer = new ClusterObserver(cluster.clients(), CapacitySettings.DEFAULT, TestCluster.LABELS);
  }

  private void report(Instant at, Resources node, Map<String, Container> all, Set<String> killed) {
    cluster.usageReports.put(worker.instance().orElseThrow(), new Report(at, node, all, killed));
  }

  private Map<String, Container> web(long milliCpus, long mib) {
    return Map.of(container(), new Container(Resources.ofMilliAndMib(milliCpus, mib), 0));
  }

  private String container() {
    return UsageReports.shortId(task.container().orElseThrow());
  }

  /** Each pass has a new recorder, so all that it knows comes from the store. */
  private Usage pass() {
    ClusterState state = new ClusterState(cluster.clients(), new HashMap<>(), true);
    new UsageRecorder(cluster.clients()).run(state);
    return state.usage();
  }

  private Usage use(int minutes, long milliCpus, long mib) {
    Usage usage = Usage.NONE;
    for (int i = 0; i < minutes; i++) {
      cluster.clock.advance(ofMinutes(1));
      Resources node = Resources.ofMilliAndMib(milliCpus + 50, mib + 400);
      report(cluster.clock.instant(), node, web(milliCpus, mib), Set.of());
      usage = pass();
    }
    return usage;
  }

  private Usage observed() {
    return observer.observe(cluster.swarm).snapshot().usage();
  }

  @Test
  void thePeakOfCpuIsAMeanOfFiveMinutesAndLastsIntoTheNextHour() {
    use(10, 100, 200);
    use(1, 1100, 900);

    Usage later = use(55, 100, 200);
    assertThat(later.peak(WEB)).contains(new Usage.Peak(Resources.ofMilliAndMib(300, 900), true));
    assertThat(later.overhead()).containsEntry(worker.id(), Resources.ofMilliAndMib(50, 400));
    assertThat(use(70, 100, 200).peak(WEB).orElseThrow().use())
        .isEqualTo(Resources.ofMilliAndMib(100, 200));
  }

  @Test
  void aServiceIsMeasuredAfterAnHourWithoutAGap() {
    assertThat(use(60, 100, 200).peak(WEB).orElseThrow().isSettled()).isFalse();
    assertThat(use(1, 100, 200).peak(WEB).orElseThrow().isSettled()).isTrue();

    cluster.clock.advance(ofMinutes(6));
    assertThat(pass().peak(WEB).orElseThrow().isSettled()).isFalse();
    assertThat(use(5, 100, 200).peak(WEB).orElseThrow().isSettled()).isFalse();
  }

  @Test
  void ignoresStaleHugeAndForeignValues() {
    Usage before = use(6, 100, 200);
    Instant now = cluster.clock.instant().plus(ofMinutes(1));
    Resources large = Resources.ofMilliAndMib(1900, 3000);
    Map<String, Container> foreign = new HashMap<>(web(100, 200));
    foreign.put("b".repeat(12), new Container(large, 0));

    cluster.clock.advance(ofMinutes(1));
    report(now.minus(ofSeconds(91)), large, web(1800, 2000), Set.of());
    assertThat(pass().nodes()).isEmpty();
    cluster.clock.advance(ofMinutes(1));
    report(now.plus(ofMinutes(30)), large, web(1800, 2000), Set.of());
    assertThat(pass().nodes()).isEmpty();
    cluster.clock.advance(ofMinutes(1));
    report(cluster.clock.instant(), large.plus(large), web(1800, 2000), Set.of());
    assertThat(pass().nodes()).isEmpty();
    cluster.clock.advance(ofMinutes(1));
    report(cluster.clock.instant(), large, web(900_000, 200), Set.of());
    assertThat(pass().tasks()).isEmpty();
    cluster.clock.advance(ofMinutes(1));
    report(cluster.clock.instant(), Resources.ofMilliAndMib(150, 600), foreign, Set.of());
    Usage after = pass();

    assertThat(after.peaks()).isEqualTo(before.peaks()).isNotEmpty();
    assertThat(after.overhead()).isEqualTo(before.overhead());
    assertThat(after.tasks()).isEqualTo(before.tasks());
  }

  @Test
  void aNodeIsHotSinceTheFirstOfItsHighReadings() {
    use(2, 1900, 200);
    use(1, 100, 200);
    Instant first = cluster.clock.instant().plus(ofMinutes(1));

    Usage.NodeUse node = use(3, 1900, 200).of(worker.id()).orElseThrow();

    assertThat(node.cpuHotSince()).contains(first);
    assertThat(node.memoryHotSince()).isEmpty();
  }

  @Test
  void countsAKillOnceAlthoughItsTaskHasEnded() {
    cluster.task("web", worker.id().value(), Task.State.FAILED, Task.State.SHUTDOWN);
    cluster.swarm.identify(cluster.swarm.tasks().getLast(), "t2", "c".repeat(64));
    for (int i = 0; i < 3; i++) {
      cluster.clock.advance(ofMinutes(1));
      report(cluster.clock.instant(), Resources.NONE, web(0, 0), Set.of("c".repeat(12)));
      pass();
    }

    assertThat(observed().kills()).hasEntrySatisfying(WEB, it -> assertThat(it.count()).isOne());
  }

  @Test
  void theWebhookAndItsSnapshotsHaveTheSameUseWithCurves() {
    use(130, 100, 200);
    assertThat(observed().curves().services().get(WEB)).hasSize(3);
    Usage ofPass = use(180, 1900, 300);

    Usage usage = observed();

    assertThat(usage.with(Usage.Curves.NONE)).isEqualTo(ofPass);
    assertThat(usage.curves().services().get(WEB))
        .extracting(Usage.Hour::memoryMib)
        .containsExactly(200, 200, 300, 300, 300, 300);
    String text =
        "{\"takenAt\":\"2026-11-28T12:00:00Z\",\"nodes\":[],\"services\":[],\"tasks\":[],\"usage\":"
            + UsageJson.write(usage)
            + "}";
    assertThat(
            SnapshotReader.read(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)))
                .usage())
        .isEqualTo(usage);
  }

  @Test
  void splitsALargeHistoryIntoItemsThatDynamoDbAccepts() {
    UsageStore store = new UsageStore(cluster.clients());
    List<String> lines =
        IntStream.range(10_000, 30_000).mapToObj(i -> "m node" + i + " 1798102800 true").toList();

    store.save(UsageHistory.parse(lines));

    assertThat(cluster.leases.notes("use", cluster.clock.instant()).values())
        .hasSize(2)
        .allMatch(it -> it.length() < 390_000);
    assertThat(store.history().write()).isEqualTo(lines);
    store.save(UsageHistory.parse(List.of("s broken", lines.getFirst())));
    assertThat(store.history().write()).containsExactly(lines.getFirst());
  }

  @Test
  void statusNamesNodesThatHaveNotReportedForFiveMinutes() {
    use(4, 100, 200);
    assertThat(problems()).isEmpty();

    for (int i = 0; i < 7; i++) {
      cluster.clock.advance(ofMinutes(1));
      pass();
    }

    assertThat(problems())
        .satisfiesExactlyInAnyOrder(
            it -> assertThat(it.what()).startsWith("no report from " + worker.name()),
            it ->
                assertThat(it.what() + it.action())
                    .contains("earlier version", "./apiarist upgrade"));
  }

  @Test
  void aNodeThatStaysHotWithoutACureIsAProblem() {
    cluster.swarm.scale(WEB, 1);
    use(5, 1900, 200);
    assertThat(problems(worker.id().value())).isEmpty();

    use(1, 1900, 200);

    assertThat(problems(worker.id().value()))
        .containsExactly(
            new ClusterStatus.Problem(
                worker.id().value(),
                "it uses 98 % of its CPU, but a task of web would make a new node hot too",
                "limit it, give the service more replicas, or choose larger instances"));
  }

  private List<ClusterStatus.Problem> problems() {
    return problems("use");
  }

  private List<ClusterStatus.Problem> problems(String subject) {
    return ClusterStatus.read(cluster.clients(), observer).problems().stream()
        .filter(it -> it.subject().equals(subject))
        .toList();
  }
}
