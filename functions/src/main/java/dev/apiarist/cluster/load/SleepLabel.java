package dev.apiarist.cluster.load;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceLabels;
import dev.apiarist.settings.Quantities;
import java.time.Duration;
import java.util.Optional;

/** The label {@code apiarist.sleepAfter}: after so long without a request, a service sleeps. */
public final class SleepLabel {
  public static final String NAME = "sleepAfter";

  /** The controller decides once a minute. */
  private static final Duration SHORTEST = Duration.ofMinutes(1);

  private static final Duration LONGEST = Duration.ofDays(30);

  private SleepLabel() {}

  /** Returns its time; empty unless the service may sleep. Its route may be invalid. */
  public static Optional<Duration> read(Service service) {
    return whyNever(service).isPresent() ? Optional.empty() : time(service);
  }

  /** Says why the label has no effect. An empty value switches it off. */
  public static Optional<String> problem(Service service) {
    String text = text(service);
    if (text.isEmpty()) {
      return Optional.empty();
    }
    if (time(service).isEmpty()) {
      return Optional.of("must be a duration from 1m to 30d, such as 30m, not " + text);
    }
    return whyNever(service).map("has no effect, because "::concat);
  }

  private static String text(Service service) {
    return service.label(NAME).orElse("").strip();
  }

  private static Optional<Duration> time(Service service) {
    return Quantities.DURATION
        .read(text(service))
        .filter(it -> it.compareTo(SHORTEST) >= 0 && it.compareTo(LONGEST) <= 0);
  }

  private static Optional<String> whyNever(Service service) {
    if (service.mode() != Service.Mode.REPLICATED || service.runsToCompletion()) {
      return Optional.of("only a replicated server can sleep");
    }
    if (ServiceLabels.named(service, "port").isEmpty()) {
      return Optional.of(
          "it needs a route of HAProxy, such as apiarist.port=80 with apiarist.servicePath=/");
    }
    if (!service.publishedPorts().isEmpty()) {
      return Optional.of("connections to its published port could not wake it: remove the port");
    }
    if (ScalingLabels.losesDataAtZero(service)) {
      return Optional.of(
          "it could wake on another node, without its local data: use a block volume or a network volume");
    }
    if (hasTraefikLabels(service)) {
      return Optional.of("requests through Traefik could not wake it");
    }
    return Optional.empty();
  }

  private static boolean hasTraefikLabels(Service service) {
    return !"false".equalsIgnoreCase(service.labels().get("traefik.enable"))
        && service.labels().keySet().stream().anyMatch(it -> it.startsWith("traefik."));
  }
}
