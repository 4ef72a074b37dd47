package dev.apiarist.routing;

import java.util.Map;
import java.util.Optional;

/**
 * A router's report about the services that scale by requests. In its {@link CounterSamples}, each
 * backend has the requests that have begun.
 *
 * @param router the short ID of its container, which is its host name
 * @param rates requests per second, by the name of the service
 */
public record RequestCounters(String router, Map<String, Double> rates) {
  public static final String HEADER = "x-apiarist-requests";

  /** Begins a line of HAProxy's configuration that names a backend whose counter is needed. */
  static final String MARK = "# count ";

  /**
   * Reads the header. Empty if it is malformed, or has no rate of a backend that is counted.
   *
   * @param configuration the current one of HAProxy
   */
  public static Optional<RequestCounters> read(String header, String configuration) {
    return CounterSamples.read(header)
        .map(samples -> of(samples, configuration))
        .filter(it -> !it.rates.isEmpty());
  }

  private static RequestCounters of(CounterSamples samples, String configuration) {
    Map<String, Double> rates = samples.increases(CounterSamples.backends(configuration, MARK), 0);
    rates.replaceAll((_, requests) -> requests / samples.seconds());
    return new RequestCounters(samples.router(), rates);
  }
}
