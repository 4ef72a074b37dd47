package dev.apiarist.benchmarks;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.DoubleStream;

/**
 * Compares what the nodes for a day cost with {@code sizes: any}, with one size, with ECS, and at
 * least. The exit status is 1 when the first exceeds {@link #LIMIT}.
 */
public final class Fleets {
  /** For the sum, as a multiple of the lower bound. */
  private static final double LIMIT = 1.15;

  /** That of m7g.xlarge. */
  private static final String COMMON_SIZE = "4x16";

  static final int STEPS_PER_HOUR = 4;

  private Fleets() {}

  /**
   * What the nodes for a workload cost on a day, in dollars.
   *
   * @param commonSize with {@link #COMMON_SIZE} instead of {@code sizes: any}
   * @param bestSize with the single size that is cheapest for this workload
   */
  record Row(
      String workload,
      double bound,
      double apiarist,
      double bestSize,
      double commonSize,
      double ecs) {
    static Row of(Workload workload) {
      List<NodeSize> fitting = NodeSize.ANY.stream().filter(workload::fitsOn).toList();
      Map<String, Double> bySize =
          fitting.stream()
              .collect(toMap(NodeSize::name, it -> day(new PlannedFleet(workload, List.of(it)))));
      return new Row(
          workload.name(),
          day(hour -> LowerBound.dollarsPerHour(workload, hour)),
          day(new PlannedFleet(workload, NodeSize.ANY)),
          Collections.min(bySize.values()),
          bySize.getOrDefault(COMMON_SIZE, Double.NaN),
          fitting.stream()
              .flatMap(it -> NodeSize.GPU.stream().map(gpu -> new PackedFleet(workload, it, gpu)))
              .mapToDouble(Fleets::day)
              .min()
              .orElseThrow());
    }

    Row plus(Row other) {
      return new Row(
          "sum",
          bound + other.bound,
          apiarist + other.apiarist,
          bestSize + other.bestSize,
          commonSize + other.commonSize,
          ecs + other.ecs);
    }

    double ratio() {
      return apiarist / bound;
    }

    private String line() {
      return String.format(Locale.ROOT, "%-9s %12.2f", workload, bound)
          + DoubleStream.of(apiarist, bestSize, commonSize, ecs)
              .mapToObj(it -> String.format(Locale.ROOT, " %9.2f x%.2f", it, it / bound))
              .collect(joining());
    }
  }

  /** Takes the names of workloads; without any, all run. */
  public static void main(String[] arguments) {
    List<String> names = Arrays.asList(arguments);
    List<Row> rows =
        new ArrayList<>(
            Workload.ALL.parallelStream()
                .filter(it -> names.isEmpty() || names.contains(it.name()))
                .map(Row::of)
                .toList());
    Row sum = rows.stream().reduce(Row::plus).orElseThrow();
    rows.add(sum);
    System.out.println(
        "USD a day  lower bound      sizes: any       best size      m7g.xlarge  ECS, best size");
    rows.forEach(row -> System.out.println(row.line()));
    if (sum.ratio() > LIMIT) {
      System.out.printf(Locale.ROOT, "LIMIT MISSED %.2f times the lower bound%n", LIMIT);
      System.exit(1);
    }
  }

  /** Starts six hours before the day, so that the nodes do not depend on the start. */
  private static double day(DoubleUnaryOperator dollarsPerHour) {
    double dollars = 0;
    for (int step = -6 * STEPS_PER_HOUR; step < 24 * STEPS_PER_HOUR; step++) {
      double hour = (double) (step + 24 * STEPS_PER_HOUR) / STEPS_PER_HOUR % 24;
      double price = dollarsPerHour.applyAsDouble(hour);
      dollars += step < 0 ? 0 : price / STEPS_PER_HOUR;
    }
    return dollars;
  }
}
