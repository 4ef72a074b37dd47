package dev.apiarist.replicas;

import static java.util.Comparator.comparingDouble;
import static java.util.Comparator.comparingInt;

import dev.apiarist.settings.Quantities;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides once a minute how many replicas a service gets. The highest demand counts. The service
 * goes up at once, and down to the highest number of the last {@code downAfter}.
 *
 * <p>A minute with missing data counts as one that needed all replicas. So does a minute in which
 * somebody else has added replicas. Replicas that somebody else has removed come back, because
 * {@code docker stack deploy} resets them.
 *
 * @param downBy the most replicas that one decision removes
 */
public record ReplicaRule(int min, int max, Duration downAfter, int downBy) {
  public static final Duration DOWN_AFTER = Duration.ofMinutes(15);
  public static final Duration DOWN_AFTER_FOR_QUEUES = Duration.ofMinutes(5);

  /** One late or lost decision is no gap. */
  private static final Duration GAP = Duration.ofSeconds(150);

  public ReplicaRule(int min, int max, Duration downAfter) {
    this(min, max, downAfter, Integer.MAX_VALUE);
  }

  /**
   * A decision.
   *
   * @param needed the replicas that the known demands ask for at this moment
   * @param reason completes "12 replicas: "
   * @param inputs those of the highest demand
   * @param window for the next decision, if the service gets these replicas
   */
  public record Result(
      int replicas, int needed, String reason, Map<String, String> inputs, ReplicaWindow window) {
    public Result withNeeded(int other) {
      return new Result(replicas, other, reason, inputs, window);
    }

    public Result withRemark(String remark) {
      return new Result(replicas, needed, reason + "; " + remark, inputs, window);
    }
  }

  /**
   * Decides for a service.
   *
   * @param replicas what it has now
   * @param demands at least one
   * @param earlier the window of the last result, or {@link ReplicaWindow#EMPTY}
   */
  public Result decide(
      int replicas, List<ReplicaDemand> demands, ReplicaWindow earlier, Instant now) {
    int beforeReset = Math.max(replicas, Math.min(earlier.replicas(), max));
    ReplicaDemand highest =
        demands.stream()
            .max(
                comparingInt((ReplicaDemand it) -> it.replicas(beforeReset))
                    .thenComparing(comparingDouble(ReplicaDemand::tasks)))
            .orElseThrow();
    int asked = highest.replicas(beforeReset);
    int needed = Math.clamp(asked, min, max);
    Optional<ReplicaDemand> incomplete =
        demands.stream().filter(ReplicaDemand::mayNeedMore).findFirst();
    boolean keepsAll =
        incomplete.isPresent()
            || replicas > earlier.replicas()
            || now.isAfter(earlier.decidedAt().plus(GAP));
    ReplicaWindow window =
        earlier
            .after(now.minus(downAfter))
            .with(now, keepsAll ? Math.max(needed, beforeReset) : needed);
    ReplicaWindow.Peak peak = window.peaks().getFirst();
    int to =
        Math.clamp(Math.max(peak.replicas(), beforeReset - downBy), min, Math.max(max, replicas));

    String reason;
    if (to == needed && asked >= min) {
      reason = highest.reason() + (asked > max ? "; scaleMax allows no more" : "");
    } else if (to == needed) {
      reason = "scaleMin allows no fewer; " + incomplete.orElse(highest).reason();
    } else if (to > replicas) {
      reason =
          to > earlier.replicas()
              ? "it needed them recently, and can get them now"
              : "it needed them recently, and they come back after a deployment";
    } else if (incomplete.isPresent()) {
      reason = "it does not scale down while " + incomplete.get().reason();
    } else if (to > peak.replicas()) {
      reason = "scaleDownBy is %d; %s".formatted(downBy, highest.reason());
    } else if (to < replicas) {
      reason =
          "it needed %d within the last %s".formatted(to, Quantities.DURATION.write(downAfter));
    } else {
      reason =
          "kept for another %s, although %d would do: %s"
              .formatted(remaining(peak, now), needed, highest.reason());
    }
    if (to > max) {
      reason += "; scaleMax is " + max;
    } else if (to == needed && replicas < Math.min(to, beforeReset)) {
      reason += "; a deployment or a command had left it with " + replicas;
    }
    return new Result(
        to, needed, reason, highest.inputs(), new ReplicaWindow(now, to, window.peaks()));
  }

  /** Returns the highest demand of a load, if it asks for more than the maximum. */
  public Optional<ReplicaDemand> beyondMaximum(List<ReplicaDemand> demands) {
    return demands.stream()
        .filter(it -> !it.inputs().isEmpty() && it.replicas(max) > max)
        .max(comparingDouble(ReplicaDemand::tasks));
  }

  private String remaining(ReplicaWindow.Peak peak, Instant now) {
    long seconds = Duration.between(now, peak.at().plus(downAfter)).toSeconds();
    return Quantities.DURATION.write(Duration.ofMinutes(Math.max(1, Math.round(seconds / 60.0))));
  }
}
