package dev.apiarist.infra.config;

import static dev.apiarist.settings.Quantities.INTEGER;
import static dev.apiarist.settings.Quantities.PERCENT;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;

import dev.apiarist.settings.Section;
import java.time.Duration;
import java.util.Optional;

/**
 * The thresholds of the CloudWatch alarms that scale a worker group by one node.
 *
 * @param pendingTasks the number of pending tasks that adds a node
 * @param reservedAbove the percentage of reserved processors or memory above which a node is added
 * @param reservedBelow the percentage of reserved processors and memory below which a node is
 *     removed
 * @param upAfter how long the condition must last before a node is added, in whole minutes
 * @param downAfter how long the condition must last before a node is removed, in whole minutes
 */
public record ScalingConfig(
    Optional<Integer> pendingTasks,
    Optional<Integer> reservedAbove,
    Optional<Integer> reservedBelow,
    Duration upAfter,
    Duration downAfter) {
  static final ScalingConfig NONE =
      new ScalingConfig(
          Optional.empty(), Optional.empty(), Optional.empty(), ofMinutes(2), ofMinutes(15));

  public ScalingConfig {
    requireMinutes("upAfter", upAfter);
    requireMinutes("downAfter", downAfter);
    if (reservedAbove.isPresent() && reservedBelow.isPresent()) {
      int most = reservedAbove.get() / 2;
      if (reservedBelow.get() > most) {
        throw new IllegalArgumentException(
            "reservedBelow: "
                + reservedBelow.get()
                + "%: is more than half of reservedAbove, which allows at most "
                + most
                + "%: removing one of two nodes doubles the percentage, and the group would scale"
                + " up again");
      }
    }
  }

  static ScalingConfig read(Section section) {
    return new ScalingConfig(
        section.optional(INTEGER, "pendingTasks", 1, 10_000),
        section.optional(PERCENT, "reservedAbove", 1, 99),
        section.optional(PERCENT, "reservedBelow", 1, 50),
        section.duration("upAfter", NONE.upAfter, ofMinutes(1), ofHours(1)),
        section.duration("downAfter", NONE.downAfter, ofMinutes(5), ofHours(3)));
  }

  /** Whether an alarm adds nodes. */
  public boolean scalesUp() {
    return pendingTasks.isPresent() || reservedAbove.isPresent();
  }

  private static void requireMinutes(String key, Duration duration) {
    if (!duration.equals(Duration.ofMinutes(duration.toMinutes()))) {
      throw new IllegalArgumentException(
          key + ": must be in whole minutes, because metrics have one value per minute");
    }
  }
}
