package dev.apiarist.routing;

import dev.apiarist.cluster.load.Responses;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A router's report about all services. In its {@link CounterSamples}, each backend has the
 * responses with a status 5xx, the requests that have ended, and the tasks that accept connections.
 *
 * @param router the short ID of its container
 * @param responses by the name of the service
 * @param reachable how many tasks of a service the router has reached in both samples
 */
public record ResponseCounters(
    String router, Map<String, Responses> responses, Map<String, Long> reachable) {
  public static final String HEADER = "x-apiarist-responses";

  /**
   * Reads the header. Empty if it is malformed, or has the responses of no service with a route.
   *
   * @param configuration the current one of HAProxy
   */
  public static Optional<ResponseCounters> read(String header, String configuration) {
    // A request that has waited in vain for a sleeping service is no error of that service.
    List<String> backends =
        CounterSamples.backends(configuration, "backend ").stream()
            .filter(it -> !WaitingBackend.isOne(it))
            .toList();
    return CounterSamples.read(header)
        .map(samples -> of(samples, backends))
        .filter(it -> !it.responses.isEmpty());
  }

  private static ResponseCounters of(CounterSamples samples, List<String> backends) {
    Map<String, Double> errors = samples.increases(backends, 0);
    Map<String, Responses> responses = new TreeMap<>();
    long seconds = Math.round(samples.seconds());
    for (Map.Entry<String, Double> service : samples.increases(backends, 1).entrySet()) {
      long count = service.getValue().longValue();
      Double failed = errors.get(service.getKey());
      // The router's own backends have a dot.
      if (failed != null && !service.getKey().contains(".")) {
        // HAProxy does not read both counters at the same moment.
        responses.put(
            service.getKey(), new Responses(seconds, count, Math.min(count, failed.longValue())));
      }
    }
    Map<String, Long> reachable = samples.steadyValues(backends, 2);
    reachable.keySet().retainAll(responses.keySet());
    return new ResponseCounters(samples.router(), responses, reachable);
  }
}
