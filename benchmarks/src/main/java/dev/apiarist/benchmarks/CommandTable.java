package dev.apiarist.benchmarks;

import dev.apiarist.benchmarks.Archive.Cost;
import dev.apiarist.benchmarks.function.Median;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/** The costs of commands in this version and in the last release. */
final class CommandTable {
  /**
   * @param limit the most CPU time, as a multiple of the last release's
   */
  record Row(String name, String script, double limit) {
    Row(String name, String script) {
      this(name, script, Double.POSITIVE_INFINITY);
    }
  }

  enum Version {
    THIS,
    LAST
  }

  private record Run(Version version, Cost cost) {}

  private final Map<Row, List<Run>> runs = new LinkedHashMap<>();

  void add(Row row, Version version, Cost cost) {
    runs.computeIfAbsent(row, _ -> new ArrayList<>()).add(new Run(version, cost));
  }

  List<String> lines() {
    List<String> lines = new ArrayList<>();
    lines.add("%-40s %20s %20s".formatted("seconds", "CPU: now, last, ratio", "wall: the same"));
    for (Row row : runs.keySet()) {
      lines.add("%-40s %s %s".formatted(row.name(), cells(row, Cost::cpu), cells(row, Cost::wall)));
    }
    return lines;
  }

  /** Returns a line for each exceeded limit. */
  List<String> missed() {
    return runs.keySet().stream()
        .filter(row -> ratio(row, Cost::cpu) > row.limit())
        .map(
            row ->
                String.format(
                    Locale.ROOT,
                    "%s: %.2f times the CPU time of the last release, limit %.2f",
                    row.name(),
                    ratio(row, Cost::cpu),
                    row.limit()))
        .toList();
  }

  private String cells(Row row, ToDoubleFunction<Cost> time) {
    return String.format(
        Locale.ROOT,
        "%7.2f %7.2f %5.2f",
        median(row, Version.THIS, time),
        median(row, Version.LAST, time),
        ratio(row, time));
  }

  private double ratio(Row row, ToDoubleFunction<Cost> time) {
    return median(row, Version.THIS, time) / median(row, Version.LAST, time);
  }

  private double median(Row row, Version version, ToDoubleFunction<Cost> time) {
    return Median.of(
        runs.getOrDefault(row, List.of()).stream().filter(it -> it.version() == version).toList(),
        it -> time.applyAsDouble(it.cost()));
  }
}
