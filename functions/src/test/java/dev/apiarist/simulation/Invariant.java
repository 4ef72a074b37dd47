package dev.apiarist.simulation;

import java.util.Locale;

/**
 * Apiarist's promises, and the goals that have {@link Budgets}. Their checks look at the world as
 * it is, not at the controller's memory. Each has a planted bug that shows that its check can fail.
 */
enum Invariant {
  // ---- Always

  /** Most managers run. */
  QUORUM,
  /**
   * No demotion, join of a manager, detachment, formatting or termination is unsafe when it is
   * made, even if no harm follows.
   */
  UNSAFE_CALL,
  /** No instance gets the order to create a second swarm. */
  SECOND_SWARM,
  /** No function ends with an unexpected exception. */
  EXCEPTION,
  /** No group grows, or stays, above its maximum. */
  ABOVE_MAX,
  /** Apiarist buys no node that takes a group above its ceiling. */
  ABOVE_CEILING,
  /** No change begins during a pause, and none of Apiarist's own choice outside a window. */
  GATE,
  /** A removal that has begun ends, also during a pause or outside a window. */
  UNFINISHED,
  /**
   * Apiarist removes no node with a job, with the label {@code apiarist.protect}, or with data that
   * was in use within the last day.
   */
  PINNED,
  /**
   * A disk with data outlives its instance by 14 days, and for as long as a service waits for it.
   */
  DATA_DESTROYED,
  /** No service starts on a node without its data. */
  EMPTY_START,
  /** No task loses its block volume. */
  VOLUME_TAKEN,
  /** No instance ends with running tasks. */
  NOT_DRAINED,
  /**
   * No instance ends, and no foreign node is given up, while a container is in its grace period.
   */
  JOB_CUT_SHORT,
  /** No voluntary removal stops a run of a repeating job, or delays the next one. */
  RUN_MISSED,
  /**
   * A due time starts one run of a scheduled job, unless a skip is reported. Runs do not overlap.
   */
  SCHEDULED_RUN,
  /** Apiarist terminates an instance that it chose only after its node is drained. */
  TERMINATED_FIRST,
  /** No node is drained while the load balancer sends connections to it. */
  CONNECTIONS_CUT,
  /** No change by Apiarist takes a service below its replicas. */
  DIP,
  /** No voluntary removal stops the last of several replicas. It has no excuse. */
  LAST_REPLICA,
  /** Apiarist stops no task on a node that stays. */
  NEEDLESS_RESTART,
  /**
   * A node that Apiarist chose comes back if its work does not run elsewhere, and runs it again.
   */
  WORK_LOST,
  /** No node becomes hot by the tasks of a node that Apiarist found unneeded. */
  OVERLOADED,
  /** Nor would it become hot if a load returned that the nodes have reported within the week. */
  PEAK_FORGOTTEN,
  /** A node that was removed is not bought again while nothing else happens. */
  BOUGHT_BACK,
  /** Under a constant load and constant alarms, no group grows and shrinks by turns. */
  ALARM_UNDONE,
  /** Most nodes of the first purchase run a task. */
  BOUGHT_TOO_MANY,
  /** Every task runs 50 minutes after the last fault, and at rest. */
  NOT_RUNNING,
  /** No service is scaled down while its load is unknown, or within one window after that. */
  DOWN_WITHOUT_DATA,
  /** No service that scales by CPU or memory is scaled down while its tasks are at that limit. */
  DOWN_AT_LIMIT,
  /** Memory that tasks also hold when idle adds replicas at most once. */
  IDLE_MEMORY,
  /** No service with a local volume is scaled to zero, unless it is pinned to its node. */
  ZERO_WITH_DATA,
  /** The controller does not reverse a request for replicas, unless the load needs that. */
  REQUEST_UNDONE,
  /** No service falls asleep within {@code sleepAfter} of a request, or while its tasks move. */
  EARLY_SLEEP,
  /** A request or a release wakes a service within three minutes, also if the wake is lost. */
  NOT_WOKEN,
  /** No request wakes a service that its user has stopped. */
  STOP_UNDONE,
  /**
   * Sleep and wake leave the routes as they are: each reload brings the end of old streams nearer.
   */
  SLEEP_RELOADS,

  /** Relief comes to rest, and restarts a single replica at most once an hour. */
  RELIEF_REPEATS,
  /** A group whose launches keep failing gives up no node as unneeded. */
  GIVEN_AWAY,
  /**
   * Only a worker that fails tasks which run elsewhere is paused for it, one for each group and
   * hour.
   */
  NEEDLESS_REPAIR,
  /**
   * After 30 minutes, an alarm and {@code doctor} name a service that lacks replicas or keeps
   * restarting, a scheduled job that fails or hangs, a node that is Down or hot despite relief, and
   * a group whose launches fail or churn. After a week, they name one that automatic upgrades leave
   * out of date.
   */
  SILENT_HARM,

  // ---- At rest

  /** Apiarist stops changing the cluster within ten hours, and 2,000 changes, of the last fault. */
  NEVER_QUIET,
  /** The controller makes one pass a minute, and a few for each run of a job. */
  BUSY,
  /** Each service has the replicas that its user has set, and no more tasks. */
  REPLICAS,
  /** A service that scales by its labels has the replicas that its load needs. */
  DEMAND,
  SURGE_LEFT,
  /** Every node has its usual availability, and no removal or relief is left. */
  LEFT_PAUSED,
  /** The swarm lists no node whose instance has ended, or whose engine does not answer. */
  DEAD_NODE,
  /** Every instance is in service. */
  HOOK_LEFT,
  LOCK_LEFT,
  /** There are as many managers as configured. */
  MANAGERS,
  /** Every node that answers a port is a target of the load balancer. */
  TARGET_MISSING,
  /** An upgrade has ended, and has replaced all nodes. */
  UPGRADE,
  /** A takeover has ended, and has removed all foreign nodes. */
  TAKEOVER,
  /** The workers cost at most half as much again as those of a new cluster, plus two small ones. */
  COST,

  /** What the story's lines {@code expect} is true. */
  EXPECTATION;

  /** A promise holds in every story. The others only cost money, so a few seeds may miss them. */
  boolean isPromise() {
    return this != BOUGHT_BACK && this != BOUGHT_TOO_MANY && this != COST;
  }

  boolean isAboutSleep() {
    return compareTo(EARLY_SLEEP) >= 0 && compareTo(SLEEP_RELOADS) <= 0;
  }

  String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
