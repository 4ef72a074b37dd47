package dev.apiarist.routing;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a router reports with its request for routes (stacks/ingress/reports.sh): its name, and two
 * samples of the same HAProxy process. A sample has the router's own clock in seconds, and the
 * counters of each backend. For example: {@code 0123456789ab 100.5 web=0/7, 130.5 web=2/67,}.
 *
 * @param router the short ID of its container, which is its host name
 * @param seconds the time between the samples
 */
record CounterSamples(String router, double seconds, String first, String last) {
  private static final String SAMPLE = " (\\d{1,12}(?:\\.\\d{1,9})?) (\\S+)";
  private static final Pattern REPORT = Pattern.compile("([0-9a-z]{12})" + SAMPLE + SAMPLE);

  /** Reads a header. Empty if it is malformed. */
  static Optional<CounterSamples> read(String header) {
    Matcher report = REPORT.matcher(header);
    if (!report.matches()) {
      return Optional.empty();
    }
    double seconds = Double.parseDouble(report.group(4)) - Double.parseDouble(report.group(2));
    return seconds < 1
        ? Optional.empty()
        : Optional.of(
            new CounterSamples(report.group(1), seconds, report.group(3), report.group(5)));
  }

  /**
   * Returns how much a counter has grown, by the name of the service.
   *
   * @param position which of a backend's counters, from 0
   */
  Map<String, Double> increases(List<String> backends, int position) {
    Map<String, Long> before = counters(first, position);
    Map<String, Long> after = counters(last, position);
    Map<String, Double> increases = new TreeMap<>();
    for (String backend : backends) {
      Long from = before.get(backend);
      Long to = after.get(backend);
      // A counter that has fallen was reset. Its service is left out, even with other ports.
      double increase = from == null || to == null || to < from ? Double.NaN : (double) (to - from);
      increases.merge(ServiceRoutes.serviceOfBackend(backend), increase, Double::sum);
    }
    increases.values().removeIf(increase -> increase.isNaN());
    return increases;
  }

  /**
   * Returns a gauge by the name of the service: the highest value of its ports. A service is left
   * out if its samples differ.
   */
  Map<String, Long> steadyValues(List<String> backends, int position) {
    Map<String, Long> values = highest(backends, counters(last, position));
    values.entrySet().retainAll(highest(backends, counters(first, position)).entrySet());
    return values;
  }

  private static Map<String, Long> highest(List<String> backends, Map<String, Long> sample) {
    Map<String, Long> values = new TreeMap<>();
    for (String backend : backends) {
      Long value = sample.get(backend);
      if (value != null) {
        values.merge(ServiceRoutes.serviceOfBackend(backend), value, Math::max);
      }
    }
    return values;
  }

  /** Returns the backends that HAProxy's configuration names after this beginning of a line. */
  static List<String> backends(String configuration, String beginning) {
    return configuration
        .lines()
        .filter(line -> line.startsWith(beginning))
        .map(line -> line.substring(beginning.length()))
        .toList();
  }

  private static Map<String, Long> counters(String sample, int position) {
    Map<String, Long> counters = new HashMap<>();
    for (String backend : sample.split(",", -1)) {
      String[] parts = backend.split("[=/]", -1);
      if (parts.length > position + 1 && parts[position + 1].matches("\\d{1,14}")) {
        counters.put(parts[0], Long.valueOf(parts[position + 1]));
      }
    }
    return counters;
  }
}
