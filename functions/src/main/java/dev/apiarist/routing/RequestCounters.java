package dev.apiarist.routing;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a router reports with its request for routes (stacks/ingress/entrypoint.sh): its name, and
 * two samples of the same HAProxy process. A sample has the router's own clock in seconds, and the
 * requests of each backend. For example: {@code 0123456789ab 100.5 web=7, 130.5 web=67,}.
 *
 * @param router the short ID of its container, which is its host name
 * @param rates requests per second, by the name of the service
 */
public record RequestCounters(String router, Map<String, Double> rates) {
  public static final String HEADER = "x-apiarist-requests";

  /** Begins a line of HAProxy's configuration that names a backend whose counter is needed. */
  static final String MARK = "# count ";

  private static final String SAMPLE = " (\\d{1,12}(?:\\.\\d{1,9})?) (\\S+)";
  private static final Pattern REPORT = Pattern.compile("([0-9a-z]{12})" + SAMPLE + SAMPLE);

  /**
   * Reads the header. Empty if it is malformed, or has no rate of a backend that is counted.
   *
   * @param configuration the current one of HAProxy
   */
  public static Optional<RequestCounters> read(String header, String configuration) {
    Matcher report = REPORT.matcher(header);
    if (!report.matches()) {
      return Optional.empty();
    }
    double seconds = Double.parseDouble(report.group(4)) - Double.parseDouble(report.group(2));
    Map<String, Long> before = counters(report.group(3));
    Map<String, Long> after = counters(report.group(5));
    Map<String, Double> rates = new TreeMap<>();
    for (String line : configuration.lines().filter(it -> it.startsWith(MARK)).toList()) {
      String backend = line.substring(MARK.length());
      Long first = before.get(backend);
      Long last = after.get(backend);
      // A counter that has fallen was reset. Its service has no rate, even with other ports.
      double rate =
          first == null || last == null || last < first || seconds < 1
              ? Double.NaN
              : (last - first) / seconds;
      rates.merge(backend.replaceFirst("\\.\\d+$", ""), rate, Double::sum);
    }
    rates.values().removeIf(rate -> rate.isNaN());
    return rates.isEmpty()
        ? Optional.empty()
        : Optional.of(new RequestCounters(report.group(1), rates));
  }

  private static Map<String, Long> counters(String sample) {
    Map<String, Long> counters = new HashMap<>();
    for (String counter : sample.split(",", -1)) {
      String[] parts = counter.split("=", 2);
      if (parts.length == 2 && parts[1].matches("\\d{1,18}")) {
        counters.put(parts[0], Long.valueOf(parts[1]));
      }
    }
    return counters;
  }
}
