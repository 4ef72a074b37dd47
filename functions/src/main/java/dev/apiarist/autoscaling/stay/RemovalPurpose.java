package dev.apiarist.autoscaling.stay;

import static dev.apiarist.autoscaling.stay.RemovalLimit.LACKED_ROOM;
import static dev.apiarist.autoscaling.stay.RemovalLimit.LONG_JOB;
import static dev.apiarist.autoscaling.stay.RemovalLimit.MISSING_NODE;
import static dev.apiarist.autoscaling.stay.RemovalLimit.OUTAGE;
import static dev.apiarist.autoscaling.stay.RemovalLimit.RECENTLY_DOWN;
import static dev.apiarist.autoscaling.stay.RemovalLimit.REJECTED;
import static dev.apiarist.autoscaling.stay.RemovalLimit.ROLLBACK;
import static dev.apiarist.autoscaling.stay.RemovalLimit.ROUTER_UPDATE;
import static dev.apiarist.autoscaling.stay.RemovalLimit.RUN;
import static dev.apiarist.autoscaling.stay.RemovalLimit.SLEEPING_JOB;
import static dev.apiarist.autoscaling.stay.RemovalLimit.UNKNOWN_STATE;

import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Why a node would leave, and what the {@link RemovalRules} ignore for it. */
public enum RemovalPurpose {
  /** A plan does not need it. */
  UNNEEDED,
  /** Its group is above its desired capacity or its maximum. */
  SURPLUS,
  /** It fails its tasks. */
  FAILING_NODE,
  /** It stays Down, and gets a replacement. */
  DEAD_NODE,
  /** It is an out-of-date worker. */
  UPGRADE,
  /** It is a manager, and another one has joined in its place. */
  MANAGER,
  /** It is a manager whose successor has yet to be launched. */
  MANAGER_WITHOUT_SUCCESSOR,
  TAKEOVER,
  /** An alarm or an alert has asked for fewer nodes. It repeats its request while it lasts. */
  ALARM,
  /** A person or a program has asked for fewer nodes, and expects the answer now. */
  REQUEST;

  /**
   * A removal that pauses the node first waits for its runs then. One that adds nodes gives the
   * tasks new room, and its drain waits for long jobs. A group that shrinks best loses a Down node.
   * A manager never waits for long, because an even number of managers must not last.
   */
  private Set<RemovalLimit> ignoredLimits() {
    return switch (this) {
      case UNNEEDED -> Set.of(RUN);
      case ALARM -> Set.of();
      case SURPLUS, FAILING_NODE -> Set.of(RUN, REJECTED, RECENTLY_DOWN, OUTAGE);
      case DEAD_NODE -> Set.of(REJECTED, LACKED_ROOM, RECENTLY_DOWN, SLEEPING_JOB);
      case UPGRADE -> Set.of(RUN, LONG_JOB, REJECTED, LACKED_ROOM);
      case MANAGER ->
          Set.of(RUN, LONG_JOB, REJECTED, LACKED_ROOM, MISSING_NODE, RECENTLY_DOWN, SLEEPING_JOB);
      case MANAGER_WITHOUT_SUCCESSOR -> Set.of(LONG_JOB, REJECTED, LACKED_ROOM, SLEEPING_JOB);
      case TAKEOVER -> Set.of(LONG_JOB, REJECTED, LACKED_ROOM);
      case REQUEST ->
          Set.of(
              ROLLBACK,
              REJECTED,
              LACKED_ROOM,
              UNKNOWN_STATE,
              RECENTLY_DOWN,
              OUTAGE,
              SLEEPING_JOB,
              ROUTER_UPDATE);
    };
  }

  /** Only removals that follow the load heed the limits of a whole group. */
  boolean heeds(RemovalLimit limit) {
    if (RemovalLimit.OF_GROUPS.contains(limit)) {
      return this == UNNEEDED || this == ALARM;
    }
    return !ignoredLimits().contains(limit);
  }

  <T> Optional<T> check(RemovalLimit limit, Supplier<Optional<T>> reason) {
    return heeds(limit) ? reason.get() : Optional.empty();
  }
}
