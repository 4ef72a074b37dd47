package dev.apiarist.benchmarks.use;

import dev.apiarist.benchmarks.use.Autoscalers.Autoscaler;
import dev.apiarist.benchmarks.use.ScaledService.History;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;

/** Compares ways to scale a service by its CPU, and by a queue. */
final class ServiceRows {
  private static final int PERCENT = 70;
  private static final double TARGET = PERCENT / 100.0;
  private static final int MESSAGES_PER_TASK = 5;
  private static final int STEPS_PER_MESSAGE = ScaledService.steps(30);
  private static final String COLUMNS = "replica-hours|node-hours|changes";

  private static final int MIN_REPLICAS = 2;
  private static final int PASSES_PER_WAKE = 2;
  private static final int PASSES_PER_DAY = 1440;

  private ServiceRows() {}

  /** The most that Apiarist may have, as multiples of the figures of the HPA with its window. */
  record Goals(double overload, double nodeHours, double changes) {
    static final Goals STANDARD = new Goals(Math.nextDown(1.0), 1.02, 1.2);
  }

  /**
   * @param harm the minutes of overload in a day, or the seconds that a message waits
   */
  private record Row(double harm, ScaledService.Cost cost) {
    static Row mean(List<Row> rows) {
      return new Row(
          mean(rows, Row::harm),
          new ScaledService.Cost(
              mean(rows, it -> it.cost.replicaHours()),
              mean(rows, it -> it.cost.nodeHours()),
              mean(rows, it -> it.cost.changes())));
    }

    private static double mean(List<Row> rows, ToDoubleFunction<Row> figure) {
      return rows.stream().mapToDouble(figure).average().orElseThrow();
    }

    Row print(String name, Report report) {
      report.row(name, harm, cost.replicaHours(), cost.nodeHours(), cost.changes());
      return this;
    }
  }

  /** Each load is played twice: its 99th percentile keeps 4 tasks fully busy, and then 20. */
  static void byCpu(List<Series> traces, Goals goals, Report report) {
    List<Series> loads = new ArrayList<>();
    for (Series trace : traces) {
      DoubleStream.of(4, 20)
          .map(tasks -> tasks / trace.percentile(0.99))
          .forEach(factor -> loads.add(trace.every(ScaledService.SECONDS_PER_STEP, factor)));
    }
    report.table("services at 70 % CPU, in a day", "minutes overloaded|" + COLUMNS);
    track(loads, () -> Autoscalers.Hpa.byCpu(5)).print("HPA", report);
    Row hpa =
        track(loads, () -> Autoscalers.Hpa.byCpu(15))
            .print("HPA with a window of 15 minutes", report);
    track(loads, () -> new Autoscalers.Ecs(60)).print("ECS", report);
    track(loads, () -> new Autoscalers.Ecs(20)).print("ECS with 20-second metrics", report);
    track(loads, Autoscalers.Prometheus::new).print("the rules for Prometheus", report);
    Row own =
        track(loads, () -> new Autoscalers.ApiaristByCpu(PERCENT, MIN_REPLICAS))
            .print("Apiarist", report);
    String times = ", times the HPA's with that window";
    report.goal("overload" + times, own.harm / hpa.harm, goals.overload);
    report.goal("node-hours" + times, own.cost.nodeHours() / hpa.cost.nodeHours(), goals.nodeHours);
    report.goal("changes" + times, own.cost.changes() / hpa.cost.changes(), goals.changes);
  }

  /** Counts the wakes that noise alone causes. Each load is in tasks at their target. */
  static void steady(List<Double> loads, int days, Report report) {
    report.table("steady loads, in a day", "wakes|% more passes|changes");
    double most = 0;
    for (int i = 0; i < loads.size(); i++) {
      double tasks = loads.get(i);
      Series load =
          new Series(
              "steady",
              ScaledService.SECONDS_PER_STEP,
              days * ScaledService.DAY,
              _ -> tasks * TARGET);
      Autoscalers.ApiaristByCpu apiarist = new Autoscalers.ApiaristByCpu(PERCENT, 1);
      Row row = track(load, new ScaledService(1), new NoisyTasks(i), apiarist);
      double wakes = (double) apiarist.wakes() / days;
      double percent = 100 * PASSES_PER_WAKE * wakes / PASSES_PER_DAY;
      report.row(tasks + " tasks at their target", wakes, percent, row.cost.changes());
      most = Math.max(most, percent);
    }
    report.goal("% more passes", most, 5);
  }

  /** The index of a load is the seed of its noise, so all methods get the same. */
  private static Row track(List<Series> loads, Supplier<Autoscaler> autoscaler) {
    List<Row> rows = new ArrayList<>();
    for (int i = 0; i < loads.size(); i++) {
      rows.add(
          track(
              loads.get(i), new ScaledService(MIN_REPLICAS), new NoisyTasks(i), autoscaler.get()));
    }
    return Row.mean(rows);
  }

  /** An overloaded service uses less than its load, so its autoscaler sees too little. */
  private static Row track(
      Series load, ScaledService service, NoisyTasks tasks, Autoscaler autoscaler) {
    History need = new History();
    double overloaded = 0;
    for (int step = 0; step < load.length(); step++) {
      int serving = service.step(autoscaler.decide(service, need));
      double[] cpus = tasks.step(load.at(step), serving);
      autoscaler.measure(cpus);
      need.add(DoubleStream.of(cpus).sum() / TARGET);
      overloaded += step >= ScaledService.HOUR && load.at(step) > serving ? 1 : 0;
    }
    return new Row(1440 * overloaded / load.length(), service.cost());
  }

  /** Messages arrive at random moments of their interval. Each keeps a task busy for 30 seconds. */
  static void byQueue(Series trace, Report report) {
    int parts = trace.secondsPerValue / ScaledService.SECONDS_PER_STEP;
    int[] arrivals = new int[trace.length() * parts];
    Random random = new Random(1);
    for (int i = 0; i < trace.length(); i++) {
      for (int message = 0; message < trace.at(i); message++) {
        arrivals[i * parts + random.nextInt(parts)]++;
      }
    }
    report.table("queue " + trace.name + ", in a day", "95 % wait at most, s|" + COLUMNS);
    Row keda = workOff(arrivals, new Autoscalers.Keda()).print("KEDA", report);
    Row own = workOff(arrivals, new Autoscalers.ApiaristByQueue()).print("Apiarist", report);
    report.goal("waiting, times KEDA's", own.harm / keda.harm, 1.2);
  }

  private static Row workOff(int[] arrivals, Autoscaler autoscaler) {
    ScaledService service = new ScaledService(0);
    History need = new History();
    Deque<Integer> waitingSince = new ArrayDeque<>();
    Deque<Integer> doneAt = new ArrayDeque<>();
    DoubleStream.Builder waits = DoubleStream.builder();
    for (int step = 0; step < arrivals.length; step++) {
      for (int i = 0; i < arrivals[step]; i++) {
        waitingSince.addLast(step);
      }
      need.add((double) (waitingSince.size() + doneAt.size()) / MESSAGES_PER_TASK);
      int serving = service.step(autoscaler.decide(service, need));
      while (!doneAt.isEmpty() && doneAt.getFirst() <= step) {
        doneAt.removeFirst();
      }
      while (doneAt.size() < serving && !waitingSince.isEmpty()) {
        waits.add((double) (step - waitingSince.removeFirst()) * ScaledService.SECONDS_PER_STEP);
        doneAt.addLast(step + STEPS_PER_MESSAGE);
      }
    }
    return new Row(Series.percentile(waits.build(), 0.95), service.cost());
  }
}
