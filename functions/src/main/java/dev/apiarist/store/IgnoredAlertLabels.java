package dev.apiarist.store;

import dev.apiarist.store.ControllerMemory.Kind;
import java.time.Duration;
import java.util.List;

/**
 * The labels of recent alerts that had no effect. Requests store them, and the status shows them.
 */
public final class IgnoredAlertLabels {
  /** The labels in the last notification, by the phrase for its sender. */
  public static final Kind<String> IGNORED =
      Kind.text("IGNORED_ALERT_LABELS", Duration.ofDays(1), "labels").in("alerts");

  private IgnoredAlertLabels() {}

  /** Replaces the labels of a sender; empty text if all had an effect. */
  public static void store(ControllerMemory memory, String sender, String labels) {
    if (labels.isEmpty()) {
      memory.forget(IGNORED, sender);
    } else {
      memory.renew(IGNORED, sender, labels);
    }
  }

  public static List<String> describe(ControllerMemory memory) {
    return memory.subjects(IGNORED).stream()
        .sorted()
        .flatMap(it -> memory.get(IGNORED, it).map(labels -> labels + " of " + it).stream())
        .toList();
  }
}
