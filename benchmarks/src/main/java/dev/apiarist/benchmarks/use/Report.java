package dev.apiarist.benchmarks.use;

import java.util.List;
import java.util.Locale;

/** Tables of figures, each followed by its goals. */
final class Report {
  private final StringBuilder text = new StringBuilder();
  private List<String> columns = List.of();
  private boolean hasMissed;

  /** Starts a table. Bars separate the names of its columns. */
  void table(String title, String names) {
    columns = List.of(names.split("\\|", -1));
    text.append("%n%-36s  %s%n".formatted(title, String.join("  ", columns)));
  }

  void row(String name, double... figures) {
    text.append("%-36s".formatted(name));
    for (int i = 0; i < figures.length; i++) {
      text.append(("  %" + columns.get(i).length() + "s").formatted(figure(figures[i])));
    }
    text.append('\n');
  }

  /** A figure that is not a number misses its goal. */
  void goal(String name, double figure, double most) {
    boolean isMet = figure <= most;
    hasMissed |= !isMet;
    text.append(
        "  %s %s: %s (at most %s)%n"
            .formatted(isMet ? "ok" : "GOAL MISSED", name, figure(figure), figure(most)));
  }

  boolean hasMissed() {
    return hasMissed;
  }

  private static String figure(double value) {
    return Double.isInfinite(value)
        ? "never"
        : String.format(Locale.ROOT, value < 10 ? "%.2f" : "%.1f", value);
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
