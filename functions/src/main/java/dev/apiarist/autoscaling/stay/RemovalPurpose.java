package dev.apiarist.autoscaling.stay;

import static dev.apiarist.autoscaling.stay.RemovalLimit.DOUBT;
import static dev.apiarist.autoscaling.stay.RemovalLimit.JOINING;
import static dev.apiarist.autoscaling.stay.RemovalLimit.LACKED_ROOM;
import static dev.apiarist.autoscaling.stay.RemovalLimit.LONG_JOB;
import static dev.apiarist.autoscaling.stay.RemovalLimit.MISSING_NODE;
import static dev.apiarist.autoscaling.stay.RemovalLimit.MORE_REQUESTED;
import static dev.apiarist.autoscaling.stay.RemovalLimit.OTHER_CHANGE;
import static dev.apiarist.autoscaling.stay.RemovalLimit.OUTAGE;
import static dev.apiarist.autoscaling.stay.RemovalLimit.RECENTLY_DOWN;
import static dev.apiarist.autoscaling.stay.RemovalLimit.REJECTED;
import static dev.apiarist.autoscaling.stay.RemovalLimit.REPEATING_JOB;
import static dev.apiarist.autoscaling.stay.RemovalLimit.ROLLBACK;
import static dev.apiarist.autoscaling.stay.RemovalLimit.ROUTER_UPDATE;
import static dev.apiarist.autoscaling.stay.RemovalLimit.RUN;
import static dev.apiarist.autoscaling.stay.RemovalLimit.SUCCESSOR;
import static dev.apiarist.autoscaling.stay.RemovalLimit.UNKNOWN_NODES;
import static dev.apiarist.autoscaling.stay.RemovalLimit.UNKNOWN_STATE;

import java.util.Collections;
import java.util.EnumSet;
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

  /** Returns the limits that this purpose ignores. */
  private Set<RemovalLimit> ignoredLimits() {
    return switch (this) {
      // It pauses the node, and waits for the runs then. Plans wait for other changes node by node.
      case UNNEEDED -> EnumSet.of(RUN, SUCCESSOR, OTHER_CHANGE);
      case ALARM -> EnumSet.noneOf(RemovalLimit.class);
      // The group shrinks anyway, and best loses a Down node.
      case SURPLUS, FAILING_NODE -> groupLimitsAnd(RUN, REJECTED, RECENTLY_DOWN, OUTAGE);
      // A repair has its own grace period.
      case DEAD_NODE -> groupLimitsAnd(REJECTED, LACKED_ROOM, RECENTLY_DOWN, REPEATING_JOB);
      // New nodes give the tasks new room, and the drain waits for long jobs.
      case UPGRADE -> groupLimitsAnd(RUN, LONG_JOB, REJECTED, LACKED_ROOM);
      case TAKEOVER -> groupLimitsAnd(LONG_JOB, REJECTED, LACKED_ROOM);
      case MANAGER_WITHOUT_SUCCESSOR ->
          groupLimitsAnd(LONG_JOB, REJECTED, LACKED_ROOM, REPEATING_JOB);
      // An even number of managers must not last.
      case MANAGER ->
          groupLimitsAnd(
              RUN, LONG_JOB, REJECTED, LACKED_ROOM, MISSING_NODE, RECENTLY_DOWN, REPEATING_JOB);
      // Nothing would repeat it, so it does not wait.
      case REQUEST ->
          groupLimitsAnd(
              ROLLBACK,
              REJECTED,
              LACKED_ROOM,
              UNKNOWN_STATE,
              RECENTLY_DOWN,
              OUTAGE,
              REPEATING_JOB,
              ROUTER_UPDATE);
    };
  }

  private static Set<RemovalLimit> groupLimitsAnd(RemovalLimit... others) {
    Set<RemovalLimit> limits =
        EnumSet.of(MORE_REQUESTED, JOINING, DOUBT, SUCCESSOR, OTHER_CHANGE, UNKNOWN_NODES);
    Collections.addAll(limits, others);
    return limits;
  }

  boolean heeds(RemovalLimit limit) {
    return !ignoredLimits().contains(limit);
  }

  /** Returns the reason of a limit, unless this purpose ignores it. */
  <T> Optional<T> check(RemovalLimit limit, Supplier<Optional<T>> reason) {
    return heeds(limit) ? reason.get() : Optional.empty();
  }
}
