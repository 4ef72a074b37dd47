package dev.apiarist.cluster.load;

import dev.apiarist.cluster.Service;
import dev.apiarist.settings.Cron;
import dev.apiarist.settings.Quantities;
import java.time.Duration;
import java.util.Optional;

/** Reads the labels {@code apiarist.cron} and {@code apiarist.runTimeout} of a service. */
public final class CronLabel {
  public static final String FORM =
      "needs a replicated service with replicas: 0 and restart_policy: {condition: none}, and no scaleMin or scaleMax";

  public static final String TIMEOUT = "runTimeout";

  private CronLabel() {}

  /** Returns the times of a scheduled job; empty for other services, and for a wrong label. */
  public static Optional<Cron> read(Service service) {
    try {
      return service.isScheduled() ? service.label("cron").map(Cron::parse) : Optional.empty();
    } catch (IllegalArgumentException reportedAsProblem) {
      return Optional.empty();
    }
  }

  /** Says why the label has no effect. The text continues "its label apiarist.cron". */
  public static Optional<String> problem(Service service) {
    String text = service.label("cron").orElse("");
    if (text.isBlank()) {
      return Optional.empty();
    }
    try {
      Cron _ = Cron.parse(text);
      return Optional.of(FORM).filter(_ -> !service.isScheduled());
    } catch (IllegalArgumentException wrong) {
      return Optional.of(String.valueOf(wrong.getMessage()));
    }
  }

  /** Returns the time limit of each run; empty without the label, and for a wrong one. */
  public static Optional<Duration> timeout(Service service) {
    return service
        .label(TIMEOUT)
        .map(String::strip)
        .flatMap(Quantities.DURATION::read)
        .filter(Duration::isPositive);
  }
}
