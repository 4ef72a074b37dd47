package dev.apiarist.benchmarks.use;

import static dev.apiarist.benchmarks.use.TracedService.DAY;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("simulation")
class UseBenchmarkTest {
  @Test
  void countsTheTasksOfAnOverloadedNodeAsShort() {
    List<TracedService> services = constant(3, 900);

    Fleet.Result result = Fleet.Result.of(new ModelFleet(services, 1), services);

    assertThat(result).isEqualTo(new Fleet.Result(1, DAY, 0, 0, 0));
    assertThat(Fleet.Result.of(new ModelFleet(services, 2), services))
        .isEqualTo(new Fleet.Result(2, 0, 0, 0, 0));
  }

  @Test
  void countsTheMovesOfTheRealControllerButNotReleases() {
    List<TracedService> calm = constant(3, 100);
    ControlledFleet released = new ControlledFleet(calm, 1);
    ControlledFleet overloaded = new ControlledFleet(constant(3, 900), 1);

    IntStream.range(0, 40).forEach(released::step);
    IntStream.range(0, 40).forEach(overloaded::step);

    assertThat(released.replay.trace()).anyMatch(line -> line.contains("release of s0"));
    assertThat(released.moves()).isZero();
    assertThat(released.starts()).isZero();
    assertThat(overloaded.moves()).isPositive();
    assertThat(overloaded.step(40)).allMatch(tasks -> Fleet.cpu(tasks, 40) <= 1);
  }

  @Test
  void givesEveryMethodThatScalesTheSameStart() {
    List<TracedService> services = constant(15, 100);

    assertThat(
            List.of(
                new AverageFleet(services),
                new VpaFleet(services),
                new ControlledFleet(services, Fleet.firstNodes(services))))
        .allSatisfy(
            fleet -> assertThat(fleet.step(0)).map(List::size).containsExactly(3, 3, 3, 3, 3));
  }

  @Test
  void countsTheExtraTasksOfASurgeAsStartsButNotAsMoves() {
    Series little = new Series("little", 60, DAY, _ -> 10);
    List<TracedService> services =
        IntStream.range(0, 3)
            .mapToObj(i -> new TracedService("s" + i, 8, little, little, Set.of()))
            .toList();
    ControlledFleet fleet = new ControlledFleet(services, 6);

    IntStream.range(0, 120).forEach(fleet::step);

    assertThat(fleet.step(120)).hasSize(Fleet.FEWEST_NODES);
    assertThat(fleet.moves()).isPositive().isLessThan(fleet.starts());
  }

  @Test
  void findsTheEndOfTheFirstOverload() {
    List<TracedService> services = constant(3, 900);

    assertThat(new ModelFleet(services, 2).calmAfter()).isZero();
    assertThat(new ModelFleet(services, 1).calmAfter()).isInfinite();
    assertThat(new ControlledFleet(services, 1).calmAfter()).isBetween(3.0, 35.0);
  }

  @Test
  void givesATaskTheSameNoiseWhateverTheEarlierReplicasWere() {
    NoisyTasks few = new NoisyTasks(1, true);
    NoisyTasks many = new NoisyTasks(1, true);
    few.step(1, 2);
    many.step(1, 9);

    assertThat(many.step(2, 4)).startsWith(few.step(1, 2)).doesNotHaveDuplicates();
  }

  @Test
  void variesTheUseOfTasksByFifteenPercentUpToTheirLimit() {
    double[] cpus = new NoisyTasks(1, true).step(5000, 10_000);

    double variance =
        DoubleStream.of(cpus).map(it -> Math.pow(it / 0.5 - 1, 2)).sum() / cpus.length;
    assertThat(Math.sqrt(variance)).isBetween(0.145, 0.155);
    assertThat(new NoisyTasks(1, true).step(9, 3)).containsOnly(1);
  }

  @Test
  void onlyTheirNodeLimitsTasksWithoutALimit() {
    double[] cpus = new NoisyTasks(1, false).step(10, 5);

    assertThat(DoubleStream.of(cpus).limit(4).sum()).isCloseTo(4, within(1e-9));
    assertThat(cpus[4]).isGreaterThan(1);
  }

  @Test
  void forgetsAMaximumAfterItsWindow() {
    RecentMaximum maximum = new RecentMaximum(3);

    assertThat(IntStream.of(5, 1, 3, 2, 0, 0, 4).map(maximum::add))
        .containsExactly(5, 5, 5, 3, 3, 2, 4);
  }

  @Test
  void judgesTheGoalsForServices() {
    Series waves = new Series("waves", 300, 100, i -> i % 12 < 6 ? 1 : 5);
    Report strict = new Report();
    Report lenient = new Report();

    CpuRows.of(List.of(waves)).compareMethods(new CpuRows.Goals(9, 0.5, 9, 9), strict);
    CpuRows.of(List.of(waves)).compareMethods(new CpuRows.Goals(9, 9, 9, 9), lenient);

    assertThat(strict.toString()).containsOnlyOnce("GOAL MISSED").contains("MISSED node-hours");
    assertThat(lenient.hasMissed()).as("%s", lenient).isFalse();
  }

  @Test
  void missesAGoalThatHasNoFigure() {
    Report report = new Report();

    report.goal("met", 1, 1);
    assertThat(report.hasMissed()).isFalse();
    report.goal("waiting", Double.NaN, 1.2);

    assertThat(report.hasMissed()).isTrue();
    assertThat(report.toString()).contains("ok met: 1.00", "GOAL MISSED waiting");
  }

  @Test
  void readsTracesAndNamesOneThatIsBroken(@TempDir Path folder) throws IOException {
    write(folder.resolve("tasks-a.txt.gz"), "a.cpu 300 0 500\na.memory 300 10 10\n");
    write(folder.resolve("load.txt.gz"), "load 60 1 2\n");
    write(folder.resolve("queue.txt.gz"), "queue 60 1 2\n");
    List<String> arguments = List.of("--traces", folder.toString());

    assertThat(UseBenchmark.loads(arguments).swarms().values())
        .singleElement()
        .satisfies(
            traces ->
                assertThat(TracedService.of(traces).getFirst().cpu().between(0, 5))
                    .containsExactly(0.0, 100.0, 200.0, 300.0, 400.0));

    write(folder.resolve("queue.txt.gz"), "queue 60 one\n");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> UseBenchmark.loads(arguments))
        .withMessageContaining("queue.txt.gz cannot be read");
  }

  private static List<TracedService> constant(int count, double milliCpus) {
    Series cpu = new Series("cpu", 60, Fleet.UNCOUNTED + DAY, _ -> milliCpus);
    Series memory = new Series("memory", 60, cpu.length(), _ -> 100);
    return IntStream.range(0, count)
        .mapToObj(i -> new TracedService("s" + i, 1, cpu, memory, Set.of(30)))
        .toList();
  }

  private static void write(Path file, String text) throws IOException {
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
      out.write(text.getBytes(UTF_8));
    }
  }
}
