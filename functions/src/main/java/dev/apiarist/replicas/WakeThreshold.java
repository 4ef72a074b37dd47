package dev.apiarist.replicas;

import java.time.Duration;
import java.time.Instant;

/**
 * How far above its target a service's load wakes the controller. Each wake in vain raises the
 * threshold, and quiet hours lower it again. So it settles just above the noise of the load.
 *
 * @param raises how many steps it is above its lowest value
 * @param changedAt when it last went up or down
 * @param addedAt when the service last got more replicas
 */
public record WakeThreshold(int raises, Instant changedAt, Instant addedAt) {
  public static final WakeThreshold LOWEST = new WakeThreshold(0, Instant.EPOCH, Instant.EPOCH);

  /**
   * The lowest threshold for one task is so far above its target. Three samples must exceed it, so
   * it is within the {@link ReplicaDemand#TOLERANCE}. With less, the noise of a single task would
   * add a second replica about twice an hour.
   */
  private static final double MARGIN = 0.08;

  private static final double STEP = 1.03;

  /** The threshold of a node or router with more than its share of the load rises in such steps. */
  private static final double UNEVEN_STEP = 1.25;

  /** New replicas may need a node, and the old ones stay above the threshold until they serve. */
  private static final Duration TIME_TO_SERVE = Duration.ofMinutes(5);

  /** A wake costs two passes, so one in this time adds 3 % to the passes of each minute. */
  private static final Duration LOWERS_AFTER = Duration.ofHours(1);

  /**
   * Returns the threshold for one node or router. If it gets more than the others, it stays quiet
   * until the whole service would be above the threshold.
   *
   * @param target its load when the service is at its target, and the load is even
   * @param own its present load
   * @param mean the present mean of all
   * @param tasks how many tasks its load is the mean of. More tasks have less noise
   */
  public double of(double target, double own, double mean, int tasks) {
    double lowest = target * (1 + MARGIN / Math.sqrt(tasks));
    double steps = own > target ? Math.rint(Math.log(own / mean) / Math.log(UNEVEN_STEP)) : 0;
    return lowest * Math.pow(STEP, raises) * Math.pow(UNEVEN_STEP, Math.max(0, steps));
  }

  public boolean isRaised() {
    return raises > 0;
  }

  public WakeThreshold afterMoreReplicas(Instant now) {
    return new WakeThreshold(raises, changedAt, now);
  }

  /** Whether the service has just got more replicas. A wake in vain then raises nothing. */
  public boolean awaitsReplicas(Instant now) {
    return now.isBefore(addedAt.plus(TIME_TO_SERVE));
  }

  /** Returns the threshold after a wake at which the service needed no more replicas. */
  public WakeThreshold afterWakeInVain(Instant now) {
    return awaitsReplicas(now) ? this : new WakeThreshold(raises + 1, now, addedAt);
  }

  /**
   * Lowers the threshold by a step if it has been unchanged for long enough.
   *
   * @param raised the number of services whose thresholds are raised. Each step down may cause a
   *     wake in vain, so they share one step an hour
   */
  public WakeThreshold loweredIfQuiet(int raised, Instant now) {
    return isRaised() && !now.isBefore(changedAt.plus(LOWERS_AFTER.multipliedBy(raised)))
        ? new WakeThreshold(raises - 1, now, addedAt)
        : this;
  }
}
