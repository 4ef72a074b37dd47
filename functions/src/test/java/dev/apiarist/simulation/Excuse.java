package dev.apiarist.simulation;

/**
 * The exceptions to the {@link Invariant}s. Each is a limit that the manual's reference documents,
 * so users know it too. Never document a fault to make a story pass: fix the controller.
 */
enum Excuse {
  /** A pass does not see what changes after it has read the state. */
  JUST_CHANGED("rules.md#what-starts-the-controller"),
  /** A single replica stops, then starts elsewhere. */
  ONE_REPLICA("rules.md#when-a-node-leaves"),
  /** A task with a local volume stops, then starts elsewhere. */
  LOCAL_VOLUME("rules.md#when-a-node-leaves"),
  /** A task that has a block volume, or uses its slot, stops, then starts elsewhere. */
  BLOCK_VOLUME("rules.md#when-a-node-leaves"),
  /** A node that must go waits only three minutes for an update. */
  UPDATING("rules.md#nodes-that-cannot-come-back"),
  /** A node that must go is drained although a move has failed. The journal must record that. */
  LEFT_TO_THE_DRAIN("rules.md#nodes-that-cannot-come-back"),
  /** A service needs only as many running tasks as before the move. */
  AS_BEFORE("rules.md#the-watch"),
  /** An update waits if the group cannot grow for the additional tasks of a surge. */
  UPDATE_WAITS("rules.md#what-you-will-notice"),
  /** The additional tasks keep running while an update is paused. */
  SURGE_OF_PAUSED_UPDATE("rules.md#what-you-will-notice"),
  /** A surge stays while Swarm would keep its failing tasks in place of running ones. */
  FAILING_SURGE("rules.md#what-you-will-notice"),
  /** The end of a surge may stop as many tasks on other nodes as the leaving node had. */
  END_OF_SURGE("rules.md#when-a-node-leaves"),
  /** The drain starts within 90 seconds of a Spot warning. */
  SPOT("rules.md#behind-the-load-balancer"),
  /** EC2 interrupts a Spot instance. */
  INTERRUPTED("rules.md#nodes-that-cannot-come-back"),
  /** No other node can serve a port before the drain. */
  ONLY_HOST("rules.md#behind-the-load-balancer"),
  /** Each wait for the load balancer lasts at most a third of {@code timeouts.drain}. */
  LONGEST_WAIT("rules.md#behind-the-load-balancer"),
  /** While the functions do not run, no group grows, and a worker is terminated without a drain. */
  FUNCTIONS_FAIL("rules.md#without-the-functions"),
  /** A single replica waits while the node with its data is gone, or takes no tasks. */
  WAITS_FOR_DATA("limits.md#data"),
  /** It also waits while that node has no room for it. */
  NO_ROOM_BESIDE_DATA("limits.md#data"),
  /** One of Docker's own commands starts a service that has no pin on any node. */
  DOCKER_COMMAND("limits.md#data"),
  /** The controller pins a service only after it has seen a task that the pin cannot restart. */
  NOT_PINNED_YET("limits.md#data"),
  /** Swarm replaces one of several replicas on any node. Only if Apiarist has not drained it. */
  SEVERAL_REPLICAS("limits.md#data"),
  /** A disk is kept only after a pass has seen a task with data on its node. */
  DATA_NOT_SEEN("limits.md#data"),
  /** CloudFormation cannot wait, so the nodes of a deleted group leave. */
  GROUP_DELETED("limits.md#data"),
  /** A node that is cut off loses its block volume by force. */
  CUT_OFF("service-rules.md#block-volumes"),
  /**
   * A node that needs or releases a block volume wakes the controller. One pass for each request,
   * and only for tasks that keep failing.
   */
  VOLUME_NEEDED("rules.md#what-starts-the-controller"),
  /** A service is not scaled while its update is running or paused. */
  NOT_DURING_UPDATE("service-rules.md#scaling"),
  /** A group keeps its nodes while requests for more keep coming. */
  MORE_REQUESTED("rules.md#requests-for-more-nodes"),
  /** A service that a user scales to 0 stays off. */
  SWITCHED_OFF("service-rules.md#scaling"),
  /** A full node hides how much CPU its tasks need. */
  FULL_NODE("service-rules.md#cpu-and-memory"),
  /** Missing data never scales a service down. */
  MISSING_DATA("service-rules.md#scaling"),
  /** Relief waits for a pause or a window, and the removal of an empty node does not. */
  RELIEF_WAITS("rules.md#pauses-and-windows"),
  AT_MAXIMUM("rules.md#when-a-group-does-not-grow"),
  AT_CEILING("rules.md#when-a-group-does-not-grow"),
  /** The temporary nodes of an upgrade or replacement may exceed the ceiling. */
  TEMPORARY_NODE("rules.md#when-a-group-does-not-grow"),
  /** A task waits while no group that could run it gets a new node. */
  LAUNCHES_FAIL("rules.md#when-a-group-does-not-grow"),
  FITS_NO_GROUP("rules.md#adding-nodes"),
  /** Some services get no additional task to release a stuck task. */
  STUCK("rules.md#stuck-tasks"),
  /**
   * Stuck tasks are not released during an update. Only while the update is paused, or itself waits
   * for room that no group can add, or has just got it.
   */
  STUCK_IN_UPDATE("rules.md#stuck-tasks"),
  /** An update waits for a task on a Down node for as long as that node stays. */
  UPDATE_GOES_ON("rules.md#nodes-that-cannot-come-back"),
  /**
   * A service whose update is paused gets no additional tasks. Only on an instance that must go.
   */
  PAUSED_UPDATE("rules.md#when-a-node-leaves"),
  /** A node that Apiarist has paused becomes active after an hour. The journal must announce it. */
  HELD_FOR_AN_HOUR("rules.md#stalled-releases"),
  /**
   * An instance that must go waits at most {@code timeouts.drain}. The journal must record that.
   */
  CUT_SHORT("rules.md#long-jobs"),
  /**
   * Apiarist knows a task that Swarm has deleted only if a pass has seen it, and from its notes.
   */
  UNKNOWN_JOB("rules.md#long-jobs"),
  /** A run that has lasted for an hour is stopped like any other task. */
  ENDLESS_RUN("rules.md#repeating-jobs"),
  /** A leaving node stays paused during the first hour of a run. */
  AWAITS_RUN("rules.md#nodes-with-jobs"),
  /** An upgrade waits for a job for up to a day. */
  AWAITS_JOB("rules.md#nodes-with-jobs"),
  /** The failures of a service that was failing before the move do not bring the node back. */
  FAILS_REPEATEDLY("rules.md#the-watch"),
  /** The tasks of a service may complete, if they did so before the move. */
  COMPLETES("rules.md#the-watch"),
  /** A rollback cannot help a single replica that no longer starts even on its own node. */
  STARTS_NOWHERE("rules.md#when-a-node-comes-back"),
  /** After a rollback, Apiarist keeps that node, and the others of the service that failed. */
  CAME_BACK("rules.md#when-a-node-comes-back"),
  /**
   * A node comes back when the time runs out, because no group can add room, or an update lasts.
   */
  OUT_OF_TIME("rules.md#when-a-node-comes-back"),
  /** A foreign node comes back if its tasks would still overload other nodes after 15 minutes. */
  WOULD_OVERLOAD("rules.md#takeovers"),
  /** A node keeps the availability that an operator has chosen. */
  OPERATOR("rules.md#when-a-node-comes-back"),
  /** A node stays with a task that a paused or failing release might not replace. */
  FAILED_RELEASE("rules.md#nodes-that-stay"),
  /** Managers are not replaced or taken over while a release has stalled. */
  MANAGER_WAITS("rules.md#stalled-releases"),
  /** A group may exceed its maximum by one node while its nodes are replaced. */
  ONE_MORE("rules.md#upgrades"),
  MUST_STAY("rules.md#nodes-that-stay"),
  /**
   * After 23 hours, Apiarist cannot tell whether a Down node has a volume. Only for a node that had
   * another reason to stay until then.
   */
  DOWN_FOR_LONG("rules.md#nodes-that-stay"),
  /** A node stays while it is the last healthy target of a port. */
  LAST_TARGET("rules.md#behind-the-load-balancer"),
  /** A group with sizes keeps three nodes for a service with three or more replicas. */
  THREE_NODES("rules.md#sizes"),
  /** Nodes whose tasks reserve nothing rarely leave, and rarely take other tasks. */
  UNKNOWN_NEED("rules.md#peaks"),
  /** A group that may not get a working node keeps those that it has. */
  IN_DOUBT("rules.md#a-group-in-doubt"),
  /** A node that fails its tasks stays paused if it must stay, or if no other does its work. */
  STAYS_PAUSED("rules.md#a-node-that-fails-its-tasks"),
  /** Such a node stays active without repair, if a service needs it, or if others fail too. */
  NOT_REPAIRED("rules.md#a-node-that-fails-its-tasks"),
  /** A group with {@code scaleDown: advise} keeps its nodes. */
  ADVISE("rules.md#unneeded-nodes"),
  /** Apiarist leaves foreign nodes alone until a takeover. */
  FOREIGN("rules.md#takeovers"),
  /** One foreign manager stays beside a cluster's two managers. */
  LAST_FOREIGN_MANAGER("rules.md#takeovers"),
  /** An upgrade stops when a new node does not join. */
  DID_NOT_JOIN("rules.md#upgrades");

  /** A page in {@code docs/}, and the anchor of a heading. */
  final String section;

  Excuse(String section) {
    this.section = section;
  }

  /** An excuse, and whether the world is as its section describes. */
  record Claim(Excuse excuse, boolean applies) {}

  Claim when(boolean applies) {
    return new Claim(this, applies);
  }
}
