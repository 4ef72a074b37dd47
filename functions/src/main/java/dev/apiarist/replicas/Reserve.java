package dev.apiarist.replicas;

import java.time.Duration;
import java.time.Instant;

/**
 * The replicas that a service keeps beyond its need, so that it bears its {@link UsualRise} until
 * new ones serve. A calm service has none, because its target leaves enough room.
 *
 * @param asked the replicas, needed ones included, that the last decision asked for
 * @param without the window that the service would have without it; empty if that is its own
 * @param limit the most replicas that it may have for a while after {@code limitedAt}
 * @param limitedAt when the nodes last lacked room for it
 */
public record Reserve(
    UsualRise rise, int asked, ReplicaWindow without, int limit, Instant limitedAt) {
  public static final Reserve NONE =
      new Reserve(UsualRise.NONE, 0, ReplicaWindow.EMPTY, 0, Instant.EPOCH);

  /** A node that such a service has freed leaves after this time, which pays for the reserve. */
  public static final Duration NODE_WAIT = Duration.ofMinutes(2);

  /** The room that a limit frees must not bring the reserve back at once. */
  private static final Duration STAYS_LIMITED = Duration.ofMinutes(30);

  /**
   * Returns the tasks that would be fully busy after the usual rise. A task's capacity is its
   * reservation, or what the rule tolerates if that is more.
   *
   * @param perTask the CPUs that a task should use
   * @param percent that target, as a share of the reservation
   */
  public ReplicaDemand demand(ReplicaDemand cpu, double perTask, int percent) {
    double afterRise = cpu.tasks() + rise.nanoCpus() / 1e9 / perTask;
    double share = Math.min(percent / 100.0, 1 / ReplicaDemand.TOLERANCE);
    return new ReplicaDemand(
        ReplicaDemand.Kind.EXACT, afterRise * share, cpu.reason(), cpu.inputs());
  }

  public Reserve with(UsualRise other) {
    return new Reserve(other, asked, without, limit, limitedAt);
  }

  /** Returns how many of these replicas the service has only as a reserve. */
  public int heldOf(int replicas) {
    return without.equals(ReplicaWindow.EMPTY) ? 0 : Math.max(0, replicas - without.replicas());
  }

  public Reserve limitedTo(int replicas, Instant now) {
    return new Reserve(rise, asked, without, replicas, now);
  }

  public boolean isLimited(Instant now) {
    return now.isBefore(limitedAt.plus(STAYS_LIMITED));
  }

  /** Returns it after a decision that has asked for so many replicas. */
  public Reserve after(int asks, ReplicaWindow other) {
    return new Reserve(rise, asks, other, limit, limitedAt);
  }
}
