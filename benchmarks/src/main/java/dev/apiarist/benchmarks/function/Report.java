package dev.apiarist.benchmarks.function;

import static java.util.Locale.ROOT;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Compares the medians of cold starts with their limits. Ratios are comparable only within one
 * report, because the baseline depends on the machine and its load.
 *
 * @param baseline cold starts of the empty handler
 * @param functions cold starts by function
 * @param artifactBytes size of the deployed artifact
 */
record Report(
    List<Measurement> baseline,
    Map<BenchmarkTarget, List<Measurement>> functions,
    long artifactBytes) {
  /** The highest allowed peak resident memory of a function's process, in MiB. */
  private static final double RESIDENT_MEBIBYTES = 110;

  /** Ratios of processor time are up to a quarter higher than those of durations. */
  private static final double PROCESSOR_TOLERANCE = 1.25;

  /** The largest allowed artifact, in MB (a million bytes). */
  private static final double ARTIFACT_MEGABYTES = 25;

  Report {
    baseline = List.copyOf(baseline);
    functions = Map.copyOf(functions);
    if (baseline.isEmpty() || functions.values().stream().anyMatch(List::isEmpty)) {
      throw new IllegalArgumentException(
          "a report needs measurements of the baseline and of every function");
    }
  }

  /** The median cold start of a function, divided by the baseline's. */
  double ratio(BenchmarkTarget function) {
    return Median.of(of(function), Measurement::totalMillis)
        / Median.of(baseline, Measurement::totalMillis);
  }

  /** The same ratio for processor time, which depends less on other load. */
  private double processorRatio(BenchmarkTarget function) {
    return Median.of(of(function), Measurement::processorMillis)
        / Median.of(baseline, Measurement::processorMillis);
  }

  /**
   * A line for each function that makes more calls than allowed, or needs much more processor time.
   * A busy machine affects that time less than the duration.
   */
  List<String> worse() {
    List<String> worse = new ArrayList<>();
    for (BenchmarkTarget function : measured()) {
      double calls = Median.of(of(function), each -> each.calls().size());
      if (calls > function.maxCalls()) {
        worse.add(
            String.format(ROOT, "%s: %.0f calls, limit %d", function, calls, function.maxCalls()));
      }
      double limit = function.limit() * PROCESSOR_TOLERANCE;
      if (processorRatio(function) > limit) {
        worse.add(
            String.format(
                ROOT,
                "%s: %.2fx the baseline's processor time, limit %.1fx",
                function,
                processorRatio(function),
                limit));
      }
    }
    return worse;
  }

  /** A line for each exceeded limit. */
  List<String> missed() {
    List<String> missed = new ArrayList<>(worse());
    for (BenchmarkTarget function : measured()) {
      if (ratio(function) > function.limit()) {
        missed.add(
            String.format(
                ROOT,
                "%s: %.2fx the baseline, limit %.1fx",
                function,
                ratio(function),
                function.limit()));
      }
      double resident = Median.of(of(function), Measurement::residentMebibytes);
      if (resident > RESIDENT_MEBIBYTES) {
        missed.add(
            String.format(
                ROOT, "%s: %.0f MiB resident, limit %.0f", function, resident, RESIDENT_MEBIBYTES));
      }
    }
    if (artifactBytes / 1e6 > ARTIFACT_MEGABYTES) {
      missed.add(
          String.format(
              ROOT, "artifact: %.1f MB, limit %.0f", artifactBytes / 1e6, ARTIFACT_MEGABYTES));
    }
    return missed;
  }

  /** The report as a table. */
  List<String> lines() {
    List<String> lines = new ArrayList<>();
    lines.add("function     total   ratio  limit processor   ratio     RSS  calls");
    lines.add(line("baseline", baseline, "", "", ""));
    for (BenchmarkTarget function : measured()) {
      lines.add(
          line(
              function.name().toLowerCase(ROOT),
              of(function),
              String.format(ROOT, "%.2fx", ratio(function)),
              String.format(ROOT, "%.1fx", function.limit()),
              String.format(ROOT, "%.2fx", processorRatio(function))));
    }
    lines.add(
        String.format(
            ROOT,
            "medians of %d cold starts in ms, C1, no cache; peak RSS in MiB (limit %.0f)",
            baseline.size(),
            RESIDENT_MEBIBYTES));
    lines.add(
        String.format(
            ROOT, "artifact %.1f MB (limit %.0f)", artifactBytes / 1e6, ARTIFACT_MEGABYTES));
    return lines;
  }

  private static String line(
      String name, List<Measurement> all, String ratio, String limit, String processorRatio) {
    return String.format(
        ROOT,
        "%-10s %7.0f %7s %6s %9.0f %7s %7.0f %6.0f",
        name,
        Median.of(all, Measurement::totalMillis),
        ratio,
        limit,
        Median.of(all, Measurement::processorMillis),
        processorRatio,
        Median.of(all, Measurement::residentMebibytes),
        Median.of(all, each -> each.calls().size()));
  }

  private List<BenchmarkTarget> measured() {
    return functions.keySet().stream().sorted().toList();
  }

  private List<Measurement> of(BenchmarkTarget function) {
    return functions.getOrDefault(function, List.of());
  }
}
