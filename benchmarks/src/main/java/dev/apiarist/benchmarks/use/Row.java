package dev.apiarist.benchmarks.use;

import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * How well a method has scaled a service, and at what cost.
 *
 * @param harm the minutes of overload in a day, or the seconds that a message waits
 */
record Row(double harm, ScaledService.Cost cost) {
  static final String COSTS = "replica-hours|node-hours|changes|launches";

  static Row mean(List<Row> rows) {
    return new Row(
        mean(rows, Row::harm),
        new ScaledService.Cost(
            mean(rows, it -> it.cost.replicaHours()),
            mean(rows, it -> it.cost.nodeHours()),
            mean(rows, it -> it.cost.changes()),
            mean(rows, it -> it.cost.launches())));
  }

  private static double mean(List<Row> rows, ToDoubleFunction<Row> figure) {
    return rows.stream().mapToDouble(figure).average().orElseThrow();
  }

  /** Returns each figure as a multiple of another row's. */
  Row times(Row other) {
    return new Row(
        harm / other.harm,
        new ScaledService.Cost(
            cost.replicaHours() / other.cost.replicaHours(),
            cost.nodeHours() / other.cost.nodeHours(),
            cost.changes() / other.cost.changes(),
            cost.launches() / other.cost.launches()));
  }

  Row print(String name, Report report) {
    report.row(name, harm, cost.replicaHours(), cost.nodeHours(), cost.changes(), cost.launches());
    return this;
  }
}
