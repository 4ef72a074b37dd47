package dev.apiarist.controller;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.use.LoadWatch;
import dev.apiarist.cluster.use.Usage;
import dev.apiarist.cluster.use.UsageHistory;
import dev.apiarist.cluster.use.UsageReports;
import dev.apiarist.cluster.use.UsageReports.Container;
import dev.apiarist.cluster.use.UsageReports.Report;
import dev.apiarist.controller.capacity.ClusterObserver;
import dev.apiarist.controller.capacity.UsageRecorder;
import dev.apiarist.fake.TestCluster;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.LoadWakes;
import dev.apiarist.pass.UsageStore;
import dev.apiarist.settings.CapacitySettings;
import dev.apiarist.settings.UsePolicy;
import dev.apiarist.snapshot.SnapshotReader;
import dev.apiarist.snapshot.UsageJson;
import dev.apiarist.status.ClusterStatus;
import dev.apiarist.store.Subject;
import java.io.ByteArrayInputStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.IntSupplier;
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

  @Test
  void showsARiseAfterAWakeButKeepsItOutOfThePeaks() {
    InstanceId instance = worker.instance().orElseThrow();
    // Other processes have filled the node, and the task takes their CPU.
    Report regular =
        new Report(
            cluster.clients().now(), Resources.ofMilliAndMib(2000, 500), web(200, 100), Set.of());
    cluster.usageReports.put(
        instance, regular.with(new LoadWatch("key", "", Map.of(container(), 1500L))));
    assertThat(pass().of(task).orElseThrow().current().milliCpus()).isEqualTo(200);
    Map<ServiceId, Usage.Peak> peaks = pass().peaks();

    new LoadWakes(cluster.clients().leases(), cluster.clients().clock(), () -> {})
        .send(LoadWakes.Sender.WORKER, List.of(Subject.of(instance)));
    Usage risen = pass();

    assertThat(risen.of(task).orElseThrow().current())
        .isEqualTo(Resources.ofMilliAndMib(1500, 100));
    assertThat(risen.of(worker.id()).orElseThrow().current().milliCpus()).isEqualTo(2000);
    assertThat(pass().peaks()).isEqualTo(peaks);
  }

  /** Each pass has a new recorder, so all that it knows comes from the store. */
  private Usage pass() {
    return pass(
        new UsageRecorder(
            cluster.clients().usage(), cluster.clients().leases(), cluster.clients().clock()));
  }

  private Usage pass(UsageRecorder recorder) {
    ClusterState state = new ClusterState(cluster.clients(), new HashMap<>(), true);
    state.takeLoadWakes();
    recorder.run(state);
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

  private static Resources highestOfWeek(Usage usage) {
    return usage.week(WEB).map(Usage.Hour::use).reduce(Resources.NONE, Resources::max);
  }

  @Test
  void aPassKnowsAPeakForAWeekAndThenTheNextHighest() {
    use(5, 1500, 900);
    use(5, 100, 200);
    cluster.clock.advance(Duration.ofDays(3));
    use(5, 100, 500);
    cluster.clock.advance(Duration.ofDays(4).plusHours(1));
    assertThat(highestOfWeek(use(5, 100, 200))).isEqualTo(Resources.ofMilliAndMib(1500, 900));

    cluster.clock.advance(Duration.ofHours(25));
    assertThat(highestOfWeek(use(5, 100, 200))).isEqualTo(Resources.ofMilliAndMib(100, 500));

    cluster.clock.advance(Duration.ofDays(3));
    assertThat(use(5, 100, 200).week(WEB)).isEmpty();
  }

  @Test
  void theFirstPassAfterAnUpgradeTakesTheWeekFromTheCurves() {
    use(5, 100, 200);
    UsageStore store = cluster.clients().usageStore();
    Instant then = cluster.clock.instant().minus(Duration.ofDays(2));
    store.save(new Usage.Curves(Map.of(WEB, List.of(new Usage.Hour(then, 700, 900))), Map.of()));
    assertThat(use(1, 100, 200).week(WEB)).as("a usual pass reads no curves").isEmpty();

    store.save(
        UsageHistory.parse(
            store.history().write().stream().filter(it -> !it.startsWith("w ")).toList()));

    assertThat(highestOfWeek(use(1, 100, 200))).isEqualTo(Resources.ofMilliAndMib(700, 900));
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
  void measuredTimeAddsUpAcrossTheTimesWithoutATask() {
    use(40, 300, 900);
    UsageStore store = cluster.clients().usageStore();
    for (int i = 0; i < 180; i++) {
      nextReport(0);
      store.save(
          store
              .history()
              .add(store.reading(cluster.swarm.view().only(_ -> false)), UsePolicy.DEFAULT));
    }

    assertThat(use(1, 100, 200).peak(WEB))
        .contains(new Usage.Peak(Resources.ofMilliAndMib(300, 900), false));
    assertThat(use(19, 100, 200).isMeasured(WEB)).isFalse();
    assertThat(use(1, 100, 200).isMeasured(WEB)).isTrue();
  }

  @Test
  void aTaskThatRunsUnreportedIsAGap() {
    assertThat(use(61, 100, 200).isMeasured(WEB)).isTrue();
    for (int i = 0; i < 8; i++) {
      cluster.clock.advance(ofMinutes(1));
      pass();
    }

    assertThat(use(1, 100, 200).isMeasured(WEB)).isFalse();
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
    use(5, 100, 250);
    Usage ofPass = use(175, 1900, 240);
    assertThat(ofPass.week(WEB)).isNotEmpty();

    Usage usage = observed();

    assertThat(usage.with(Usage.Curves.NONE)).isEqualTo(ofPass);
    assertThat(usage.curves().services().get(WEB))
        .extracting(Usage.Hour::memoryMib)
        .containsExactly(200, 200, 250, 240, 240, 240);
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
    UsageStore store = cluster.clients().usageStore();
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

  private void nextReport(long milliCpus) {
    cluster.clock.advance(ofMinutes(1));
    Resources node = Resources.ofMilliAndMib(milliCpus + 50, 600);
    report(cluster.clock.instant(), node, web(milliCpus, 200), Set.of());
  }

  /** Returns clients whose calls about the curves fail. */
  private ClusterClients withThrottledCurves() {
    return cluster.clients(
        new TestCluster.Wrapper() {
          @Override
          public <T> T wrap(Class<T> port, T target) {
            InvocationHandler handler =
                (_, method, arguments) -> {
                  if (arguments != null && "use-hours".equals(arguments[0])) {
                    throw new DependencyException(ErrorCode.THROTTLED, "slow down");
                  }
                  return method.invoke(target, arguments);
                };
            return port.cast(
                Proxy.newProxyInstance(port.getClassLoader(), new Class<?>[] {port}, handler));
          }
        });
  }

  @Test
  void measuringAndPlansGoOnWhileTheCurvesFail() {
    use(1, 100, 200);
    cluster.clock.advance(ofMinutes(59));
    nextReport(100);
    ClusterClients clients = withThrottledCurves();

    assertThatThrownBy(
            () -> pass(new UsageRecorder(clients.usage(), clients.leases(), clients.clock())))
        .hasMessageContaining("slow down");

    assertThat(clients.usageStore().history().lastReading()).isEqualTo(cluster.clock.instant());
    assertThat(
            new ClusterObserver(clients, CapacitySettings.DEFAULT, TestCluster.LABELS)
                .observe(cluster.swarm)
                .snapshot()
                .usage()
                .peaks())
        .containsKey(WEB);
  }

  @Test
  void skipsACurveThatItCannotRead() {
    UsageStore store = cluster.clients().usageStore();
    List<Usage.Hour> good = List.of(new Usage.Hour(Instant.EPOCH, 1, 1));
    List<Usage.Hour> bad = List.of(new Usage.Hour(Instant.EPOCH, -1, 1));

    store.save(new Usage.Curves(Map.of(WEB, good, new ServiceId("bad"), bad), Map.of()));

    assertThat(store.curves().services()).isEqualTo(Map.of(WEB, good));
  }

  @Test
  void aWarmFunctionStoresEveryThirdReadingAndEachThatIsNews() {
    UsageRecorder recorder =
        new UsageRecorder(
            cluster.clients().usage(), cluster.clients().leases(), cluster.clients().clock());
    List<Boolean> stored = new ArrayList<>();
    for (long milliCpus : List.of(100, 200, 300, 400, 1900, 1900, 100)) {
      nextReport(milliCpus);
      pass(recorder);
      Instant last = cluster.clients().usageStore().history().lastReading();
      stored.add(last.equals(cluster.clock.instant()));
    }

    assertThat(stored).containsExactly(true, false, false, true, true, false, true);
  }

  /** The figures of docs/benchmarks.md. DynamoDB charges for each KB of a write. */
  @Test
  void thirtyServicesTakeFourKilobytesAndTheirWeekTwentyFive() {
    Random random = new Random(1);
    Map<ServiceId, List<Usage.Hour>> curves = new HashMap<>();
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < 30; i++) {
      String id = new BigInteger(129, random).toString(36);
      int cpu = 20 + random.nextInt(400);
      int mib = 50 + random.nextInt(900);
      IntSupplier some = () -> cpu + random.nextInt(cpu);
      lines.add(
          "s %s 1798102800,%d/%s/5400,%d,%d,%d,60/1800,%d,%d,%d,30"
              .formatted(
                  id,
                  60 * random.nextInt(50_000),
                  IntStream.generate(some).limit(5).mapToObj(it -> "" + it).collect(joining(",")),
                  some.getAsInt(),
                  mib,
                  61 * some.getAsInt(),
                  some.getAsInt(),
                  mib + 3,
                  31 * some.getAsInt()));
      curves.put(
          new ServiceId(id),
          IntStream.range(0, 168)
              .mapToObj(hour -> Instant.ofEpochSecond(1798102800L + 3600L * hour))
              .map(start -> new Usage.Hour(start, some.getAsInt(), mib + random.nextInt(mib / 10)))
              .toList());
    }
    UsageStore store = cluster.clients().usageStore();

    Usage.Curves week = new Usage.Curves(curves, Map.of());
    Instant end = Instant.ofEpochSecond(1798102800L).plus(Duration.ofDays(7));
    store.save(UsageHistory.parse(lines).with(week, end, UsePolicy.DEFAULT));
    store.save(week);

    assertThat(store.history().write()).hasSize(60);
    assertThat(storedLength("use")).as("with room for a node").isLessThan(4 * 1024 - 400);
    assertThat(storedLength("use-hours")).isLessThan(25 * 1024);
  }

  private int storedLength(String list) {
    return String.join("", cluster.leases.notes(list, cluster.clock.instant()).values()).length();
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
    return ClusterStatus.read(cluster.clients(), observer, List.of()).problems().stream()
        .filter(it -> it.subject().equals(subject))
        .toList();
  }
}
