package dev.apiarist.benchmarks.use;

import static dev.apiarist.benchmarks.use.ScaledService.NODE_WAIT;
import static java.util.Comparator.comparingDouble;

import dev.apiarist.benchmarks.use.Autoscalers.Autoscaler;
import dev.apiarist.benchmarks.use.Autoscalers.Hpa;
import dev.apiarist.benchmarks.use.ScaledService.History;
import dev.apiarist.replicas.Reserve;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * Compares ways to scale a service by its CPU.
 *
 * @param percent the target
 * @param hasLimit whether its tasks are limited to the CPU that they reserve
 */
record CpuRows(List<Series> loads, int percent, boolean hasLimit) {
  private static final int PERCENT = 70;
  private static final int MIN_REPLICAS = 2;
  private static final int WINDOW_MINUTES = 15;
  private static final int PASSES_PER_WAKE = 2;
  private static final int PASSES_PER_DAY = 1440;

  /** The most that Apiarist may have, as multiples of the figures of the HPA with its window. */
  record Goals(double overload, double nodeHours, double changes, double launches) {
    static final Goals TRACES = new Goals(0.5, 1.02, 1.2, 1.4);

    /** Their bursts are too rare to teach a reserve. */
    static final Goals GENERATED = new Goals(0.93, 1.02, 1.25, 1.4);
  }

  /** Each load is played twice: its 99th percentile keeps 4 tasks fully busy, and then 20. */
  static CpuRows of(List<Series> traces) {
    List<Series> loads = new ArrayList<>();
    for (Series trace : traces) {
      DoubleStream.of(4, 20)
          .map(tasks -> tasks / trace.percentile(0.99))
          .forEach(factor -> loads.add(trace.every(ScaledService.SECONDS_PER_STEP, factor)));
    }
    return new CpuRows(loads, PERCENT, true);
  }

  void compareMethods(Goals goals, Report report) {
    report.table("services at 70 % CPU, in a day", "minutes overloaded|" + Row.COSTS);
    Row.mean(track(NODE_WAIT, () -> Hpa.byCpu(5))).print("HPA", report);
    List<Row> hpaRows = hpa(NODE_WAIT);
    Row hpa = Row.mean(hpaRows).print("HPA with a window of 15 minutes", report);
    Row.mean(hpa(Reserve.NODE_WAIT)).print("the same, nodes wait 2 minutes", report);
    Map.Entry<String, Row> tuned = bestHpa(goals.nodeHours * hpa.cost().nodeHours());
    tuned.getValue().print(tuned.getKey(), report);
    Row.mean(track(NODE_WAIT, () -> new Autoscalers.Ecs(60))).print("ECS", report);
    Row.mean(track(NODE_WAIT, () -> new Autoscalers.Ecs(20)))
        .print("ECS with 20-second metrics", report);
    Row.mean(track(NODE_WAIT, Autoscalers.Prometheus::new))
        .print("the rules for Prometheus", report);
    List<Row> ownRows = apiarist();
    Row own = Row.mean(ownRows).print("Apiarist", report);

    Row ratio = own.times(hpa);
    String times = ", times the HPA's with that window";
    report.goal("overload" + times, ratio.harm(), goals.overload);
    report.goal("node-hours" + times, ratio.cost().nodeHours(), goals.nodeHours);
    report.goal("changes" + times, ratio.cost().changes(), goals.changes);
    report.goal("launches" + times, ratio.cost().launches(), goals.launches);

    report.table("Apiarist, times an HPA", "overload|" + Row.COSTS);
    own.times(tuned.getValue()).print("the tuned one", report);
    if (loads.size() > 2) {
      withoutWorstTwo(ownRows, hpaRows)
          .times(withoutWorstTwo(hpaRows, hpaRows))
          .print("without its two worst loads", report);
    }
  }

  /** Compares Apiarist with the HPA for other services than those of {@link #compareMethods}. */
  void compareServices(Report report) {
    report.table("other services, times the HPA", "overload|" + Row.COSTS);
    new CpuRows(loads, 50, true).ratio().print("at 50 % CPU", report);
    new CpuRows(loads, 90, true).ratio().print("at 90 % CPU", report);
    new CpuRows(loads, PERCENT, false).ratio().print("without a CPU limit", report);
  }

  private Row ratio() {
    return Row.mean(apiarist()).times(Row.mean(hpa(NODE_WAIT)));
  }

  private List<Row> hpa(Duration nodeWait) {
    return track(nodeWait, () -> Hpa.byCpu(WINDOW_MINUTES));
  }

  /** Its service frees each node itself, so all nodes have the short wait. */
  private List<Row> apiarist() {
    return track(
        Reserve.NODE_WAIT, () -> new Autoscalers.ApiaristByCpu(percent, hasLimit, MIN_REPLICAS));
  }

  /** Returns the HPA with the least overload within these node-hours, or else the cheapest. */
  private Map.Entry<String, Row> bestHpa(double nodeHours) {
    Map<String, Row> tried = new HashMap<>();
    for (int target : List.of(65, 70, 75, 80)) {
      for (int window : List.of(15, 30, 60)) {
        for (Duration wait : List.of(Reserve.NODE_WAIT, NODE_WAIT)) {
          tried.put(
              "tuned: %d %%, %d and %d minutes".formatted(target, window, wait.toMinutes()),
              Row.mean(new CpuRows(loads, target, hasLimit).track(wait, () -> Hpa.byCpu(window))));
        }
      }
    }
    return tried.entrySet().stream()
        .min(
            Map.Entry.comparingByValue(
                comparingDouble((Row it) -> Math.max(nodeHours, it.cost().nodeHours()))
                    .thenComparingDouble(Row::harm)))
        .orElseThrow();
  }

  /** Leaves out the two loads under which the HPA has the most overload. */
  private static Row withoutWorstTwo(List<Row> rows, List<Row> hpa) {
    return Row.mean(
        IntStream.range(0, rows.size())
            .boxed()
            .sorted(comparingDouble(i -> -hpa.get(i).harm()))
            .skip(2)
            .map(rows::get)
            .toList());
  }

  /** Counts the wakes that noise alone causes. Each load is in tasks at their target. */
  static void steady(List<Double> loads, int days, Report report) {
    report.table("steady loads, in a day", "wakes|% more passes|changes");
    CpuRows standard = new CpuRows(List.of(), PERCENT, true);
    double most = 0;
    for (int i = 0; i < loads.size(); i++) {
      double tasks = loads.get(i);
      Series load =
          new Series(
              "steady",
              ScaledService.SECONDS_PER_STEP,
              days * ScaledService.DAY,
              _ -> tasks * (PERCENT / 100.0));
      Autoscalers.ApiaristByCpu apiarist = new Autoscalers.ApiaristByCpu(PERCENT, true, 1);
      Row row = standard.track(load, i, new ScaledService(1, Reserve.NODE_WAIT), apiarist);
      double wakes = (double) apiarist.wakes() / days;
      double morePasses = 100 * PASSES_PER_WAKE * wakes / PASSES_PER_DAY;
      report.row(tasks + " tasks at their target", wakes, morePasses, row.cost().changes());
      most = Math.max(most, morePasses);
    }
    report.goal("% more passes", most, 5);
  }

  /** The index of a load is the seed of its noise, so all methods get the same. */
  private List<Row> track(Duration nodeWait, Supplier<Autoscaler> autoscaler) {
    return IntStream.range(0, loads.size())
        .mapToObj(
            i ->
                track(loads.get(i), i, new ScaledService(MIN_REPLICAS, nodeWait), autoscaler.get()))
        .toList();
  }

  /** An overloaded service uses less than its load, so its autoscaler sees too little. */
  private Row track(Series load, int seed, ScaledService service, Autoscaler autoscaler) {
    NoisyTasks tasks = new NoisyTasks(seed, hasLimit);
    History need = new History();
    double overloaded = 0;
    for (int step = 0; step < load.length(); step++) {
      int serving = service.step(autoscaler.decide(service, need));
      double[] cpus = tasks.step(load.at(step), serving);
      autoscaler.measure(cpus);
      need.add(DoubleStream.of(cpus).sum() / (percent / 100.0));
      overloaded += step >= ScaledService.HOUR && load.at(step) > serving ? 1 : 0;
    }
    return new Row(1440 * overloaded / load.length(), service.cost());
  }
}
