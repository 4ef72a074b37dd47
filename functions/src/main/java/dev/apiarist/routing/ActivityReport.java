package dev.apiarist.routing;

import dev.apiarist.cluster.Times;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A router's report about the services that may sleep (stacks/ingress/reports.sh). After its name
 * and the seconds without a gap, it lists backends and their servers, each with the backend's name,
 * its open requests and the seconds since its last one: {@code 0123456789ab 600
 * web=0/12,web.waiting=0/-1,}. A request that a rule refuses reaches no server.
 *
 * @param router the short ID of its container
 * @param since the last time at which it had an old process, or began to count anew
 * @param lastRequests by the name of the service; the epoch if it has had none
 */
public record ActivityReport(String router, Instant since, Map<String, Instant> lastRequests) {
  public static final String HEADER = "x-apiarist-activity";

  private static final Pattern REPORT = Pattern.compile("([0-9a-z]{12}) (\\d{1,10}) (\\S+)");
  private static final Pattern SERVER = Pattern.compile("([\\w.-]+)=(\\d{1,10})/(-1|\\d{1,10})");

  /**
   * Reads the header. Empty if it is malformed, or names no service that may sleep.
   *
   * @param configuration the current one of HAProxy
   */
  public static Optional<ActivityReport> read(String header, String configuration, Instant now) {
    Matcher report = REPORT.matcher(header);
    if (!report.matches()) {
      return Optional.empty();
    }
    Map<String, Instant> lastRequests = new TreeMap<>();
    for (String text : report.group(3).replaceFirst(",$", "").split(",", -1)) {
      Matcher server = SERVER.matcher(text);
      if (!server.matches()) {
        return Optional.empty();
      }
      lastRequests.merge(
          ServiceRoutes.serviceOfBackend(server.group(1)), lastRequest(server, now), Times::later);
    }
    lastRequests
        .keySet()
        .retainAll(
            CounterSamples.backends(configuration, "backend ").stream()
                .filter(WaitingBackend::isOne)
                .map(ServiceRoutes::serviceOfBackend)
                .collect(Collectors.toSet()));
    Instant since = now.minus(Duration.ofSeconds(Long.parseLong(report.group(2))));
    return Optional.of(new ActivityReport(report.group(1), since, lastRequests))
        .filter(it -> !it.lastRequests.isEmpty());
  }

  /** An open WebSocket or stream counts as a request of this moment. */
  private static Instant lastRequest(Matcher server, Instant now) {
    if (Long.parseLong(server.group(2)) > 0) {
      return now;
    }
    long seconds = Long.parseLong(server.group(3));
    return seconds < 0 ? Instant.EPOCH : now.minusSeconds(seconds);
  }
}
