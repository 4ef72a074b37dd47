package dev.apiarist.routing;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A router's last three rates of the services that scale by requests, each over five seconds. The
 * header has the form of {@link CounterSamples}, with four samples.
 *
 * @param router the short ID of its container, which is its host name
 * @param rates requests per second by the name of the service, the oldest first
 */
public record RecentRequests(String router, List<Map<String, Double>> rates) {
  public static final String HEADER = "x-apiarist-recent";

  private static final int RATES = 3;

  /**
   * Reads the header. Empty if it is malformed, or has no rate of a backend that is counted.
   *
   * @param configuration the current one of HAProxy
   */
  public static Optional<RecentRequests> read(String header, String configuration) {
    List<String> words = List.of(header.split(" ", -1));
    if (words.size() != 1 + 2 * (RATES + 1)) {
      return Optional.empty();
    }
    String router = words.getFirst();
    List<Map<String, Double>> rates = new ArrayList<>();
    for (int first = 1; rates.size() < RATES; first += 2) {
      String twoSamples = String.join(" ", words.subList(first, first + 4));
      Optional<RequestCounters> counters =
          RequestCounters.read(router + " " + twoSamples, configuration);
      if (counters.isEmpty()) {
        return Optional.empty();
      }
      rates.add(counters.get().rates());
    }
    return Optional.of(new RecentRequests(router, rates));
  }

  /**
   * Returns the services whose three rates all exceed their threshold, each with the mean of the
   * last two. A spike of five seconds reaches only two rates, and a rise may begin within the
   * first.
   */
  public Map<String, Double> above(Map<String, Double> thresholds) {
    Map<String, Double> rises = new TreeMap<>();
    thresholds.forEach(
        (service, threshold) -> {
          List<Double> own = rates.stream().map(it -> it.getOrDefault(service, 0.0)).toList();
          if (own.stream().allMatch(rate -> rate > threshold)) {
            rises.put(service, (own.get(1) + own.get(2)) / 2);
          }
        });
    return rises;
  }
}
