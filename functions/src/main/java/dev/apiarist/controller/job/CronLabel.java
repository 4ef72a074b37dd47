package dev.apiarist.controller.job;

import dev.apiarist.cluster.Service;
import dev.apiarist.settings.Cron;
import java.util.Optional;

/** Reads the label {@code apiarist.cron} of a service. */
public final class CronLabel {
  public static final String FORM =
      "needs a replicated service with replicas: 0 and restart_policy: {condition: none}, and no scaleMin or scaleMax";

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
}
