package dev.apiarist.replicas;

import java.time.Duration;
import java.time.Instant;

/**
 * The replicas that a service keeps beyond its need, so that it bears its {@link UsualRise} until
 * new ones serve. A calm service has none, because its target leaves enough room.
 *
 * @param asked the replicas, needed ones included, that the last decision asked for
 * @param held how many of its replicas the service has only as a reserve
 * @param droppedAt when tasks last lacked room that the reserve could take
 */
public record Reserve(UsualRise rise, int asked, int held, Instant droppedAt) {
  public static final Reserve NONE = new Reserve(UsualRise.NONE, 0, 0, Instant.EPOCH);

  /** A node that such a service has freed leaves after this time, which pays for the reserve. */
  public static final Duration NODE_WAIT = Duration.ofMinutes(2);

  /** The room that a drop frees must not bring the reserve back at once. */
  private static final Duration STAYS_DROPPED = Duration.ofMinutes(30);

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
    return new Reserve(other, asked, held, droppedAt);
  }

  /** Returns it for a service that has not got this many of the decided replicas. */
  public Reserve lacking(int replicas) {
    return new Reserve(rise, asked, Math.clamp(held - replicas, 0, held), droppedAt);
  }

  public Reserve dropped(Instant now) {
    return new Reserve(rise, asked, held, now);
  }

  public boolean isDropped(Instant now) {
    return now.isBefore(droppedAt.plus(STAYS_DROPPED));
  }

  /** Returns a window that no longer keeps the reserve's replicas. */
  public ReplicaWindow takenFrom(ReplicaWindow window) {
    return new ReplicaWindow(
        window.decidedAt(), window.replicas(), window.loweredTo(window.replicas() - held).peaks());
  }

  /**
   * Returns it after a decision. Replicas that the window keeps stay part of the reserve until they
   * are needed, and are the first to go.
   *
   * @param asks the replicas that it asks for now
   */
  public Reserve after(int replicas, ReplicaRule.Result result, int asks) {
    int kept = held - Math.max(0, replicas - result.replicas());
    int most = result.replicas() - result.needed();
    int holds = Math.min(most, Math.max(kept, asks - result.needed()));
    return new Reserve(rise, asks, Math.max(0, holds), droppedAt);
  }
}
