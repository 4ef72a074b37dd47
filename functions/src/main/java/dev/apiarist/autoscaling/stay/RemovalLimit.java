package dev.apiarist.autoscaling.stay;

import dev.apiarist.autoscaling.stay.RemovalCheck.Blocker;

/** What can keep a node. A {@link RemovalPurpose} may ignore some of it. */
public enum RemovalLimit {
  /** It is protected, or data or tasks would be lost with it. */
  LOSS,
  /** A scheduled job runs on it. */
  RUN,
  /** An earlier removal was rolled back, because tasks failed elsewhere. */
  ROLLBACK,
  /** A stopping task is finishing its work. */
  LONG_JOB,
  /** The other nodes have rejected its tasks. */
  REJECTED,
  /** An earlier removal was rolled back, because tasks lacked room. */
  LACKED_ROOM,
  /** Its instance is in service, but the swarm lacks the node. */
  MISSING_NODE,
  UNKNOWN_STATE,
  RECENTLY_DOWN,
  /** It is Down together with many others, so the fault is probably not its own. */
  OUTAGE,
  /** A drain would cancel the next run of a repeating job on it. */
  REPEATING_JOB,
  ROUTER_UPDATE,

  // ---- The limits from here on keep the capacity of a whole group.

  /** An alarm, an alert or a program keeps asking for more nodes in its group. */
  MORE_REQUESTED,
  /** Other nodes of its group are still joining, so somebody has just bought them. */
  JOINING,
  /** Its group may be unable to get a working node again. */
  DOUBT,
  /** Its group has a node that looks spare, because an upgrade, a saving or a repair bought it. */
  SUCCESSOR,
  /** An upgrade, a takeover or a relief is moving tasks. */
  OTHER_CHANGE,
  /** The state of some node is unknown, so no plan can tell which room is needed. */
  UNKNOWN_NODES;

  static RemovalLimit of(Blocker.Kind kind) {
    return switch (kind) {
      case PROTECTED, DATA, NOT_RESTARTED, PINNED, FAILED_RELEASE -> LOSS;
      case RUN -> RUN;
      case ROLLBACK -> ROLLBACK;
      case REJECTED -> REJECTED;
    };
  }
}
