package dev.apiarist.benchmarks;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The times of plans for swarms of several sizes, and the limits for a thousand nodes.
 *
 * @param rows by step, each from the smallest swarm to the largest
 */
record PlanTimings(List<Row> rows) {
  static final int LIMIT_NODES = 1000;
  static final double PLACED_PER_SECOND = 10_000;
  static final double PLAN_MILLIS = 2000;
  static final double COLD_MILLIS = 6000;

  /** How many times as long a whole pass may take for ten times the nodes. */
  static final double WHOLE_GROWTH = 12;

  /** A measured step. */
  enum Step {
    /** Reading the snapshot. */
    READ,
    /** Simulating the scheduler for all pending tasks, in every order. */
    PASS,
    /** The whole plan, without reading the snapshot. */
    PLAN,
    /** The same if both groups have {@code sizes: any}, so nine sizes each. */
    SIZES,
    /** The whole plan if every service and node is measured. */
    USE,
    /** All steps in a new JVM. */
    COLD,
    /** A whole pass of the controller: {@link ControllerPass}. */
    WHOLE;

    String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * A measurement.
   *
   * @param millis the median
   * @param placed how many tasks were placed, in all orders together. 0 for steps that place none
   */
  record Row(Step step, int nodes, double millis, int placed) {
    double placedPerSecond() {
      return placed / millis * 1000;
    }

    private Optional<String> missed() {
      return switch (step) {
        case READ, WHOLE -> Optional.empty();
        case PASS ->
            placedPerSecond() < PLACED_PER_SECOND
                ? Optional.of(
                    String.format(Locale.ROOT, "%.0f tasks placed per second", placedPerSecond()))
                : Optional.empty();
        case PLAN, SIZES, USE -> slowerThan(PLAN_MILLIS);
        case COLD -> slowerThan(COLD_MILLIS);
      };
    }

    private Optional<String> slowerThan(double limit) {
      return millis > limit
          ? Optional.of(String.format(Locale.ROOT, "%s %.0f ms", step.word(), millis))
          : Optional.empty();
    }

    private String line(Optional<Row> smaller) {
      return String.format(Locale.ROOT, "%-5s %5d nodes %9.1f ms", step.word(), nodes, millis)
          + smaller.map(this::growth).orElse(" ".repeat(22))
          + (placed > 0
              ? String.format(Locale.ROOT, "  %.0f tasks placed per second", placedPerSecond())
              : "");
    }

    private String growth(Row smaller) {
      return String.format(
          Locale.ROOT,
          "  x%-4.1f for x%.1f nodes",
          millis / smaller.millis,
          (double) nodes / smaller.nodes);
    }
  }

  PlanTimings {
    rows =
        rows.stream().sorted(Comparator.comparing(Row::step).thenComparingInt(Row::nodes)).toList();
  }

  /** A line for each missed limit. */
  List<String> missed() {
    return Stream.concat(
            rows.stream()
                .filter(row -> row.nodes() == LIMIT_NODES)
                .flatMap(row -> row.missed().stream()),
            missedGrowth().stream())
        .toList();
  }

  private Optional<String> missedGrowth() {
    List<Row> whole = rows.stream().filter(row -> row.step() == Step.WHOLE).toList();
    return whole.isEmpty() || whole.getLast().millis() <= WHOLE_GROWTH * whole.getFirst().millis()
        ? Optional.empty()
        : Optional.of("whole" + whole.getLast().growth(whole.getFirst()));
  }

  /** A table with the growth of each step, the limits, and results of other autoscalers. */
  List<String> lines() {
    List<String> lines = new ArrayList<>();
    Optional<Row> previous = Optional.empty();
    for (Row row : rows) {
      lines.add(row.line(previous.filter(it -> it.step() == row.step())).stripTrailing());
      previous = Optional.of(row);
    }
    lines.add(
        String.format(
            Locale.ROOT,
            "limits at %d nodes: %.0f tasks placed per second, plan, sizes and use %.0f ms, cold %.0f ms",
            LIMIT_NODES,
            PLACED_PER_SECOND,
            PLAN_MILLIS,
            COLD_MILLIS));
    lines.add(
        String.format(
            Locale.ROOT,
            "limit for a whole pass of the controller, with 7 tasks on each node: x%.0f for x10 nodes",
            WHOLE_GROWTH));
    lines.add(
        "for comparison: Karpenter's scheduler benchmark requires 100 pods per second; loops in"
            + " cluster-autoscaler's report took less than 10 s (1000 nodes, 30 pods each)");
    return lines;
  }
}
