package dev.apiarist.simulation;

/**
 * The exceptions to the {@link Invariant}s. Each rests on words of the documentation, so users know
 * it too. Never add one to make a story pass: fix the controller, or change the promise first.
 */
enum Excuse {
  JUST_CHANGED(
      "concepts.md",
      "A pass takes a few seconds, and does not see changes that happen after it has read the"
          + " state."),
  ONE_REPLICA("rescheduling.md", "| one replica | It stops, then starts elsewhere."),
  LOCAL_VOLUME("rescheduling.md", "| has a named local volume | It stops, then starts elsewhere,"),
  BLOCK_VOLUME(
      "rescheduling.md",
      "has a block volume, or [uses its slot](#services-that-use-their-slot) | It stops, then"
          + " starts elsewhere."),
  UPDATING("rescheduling.md", "Apiarist waits for up to 3 minutes. Then the drain moves it."),
  /** Only for a node that must go, and only if the journal has that entry. */
  LEFT_TO_THE_DRAIN(
      "rescheduling.md", "The drain moves it. The journal records `leave` … `failed`."),
  AS_BEFORE("rescheduling.md", "a service needs as many running tasks as before the move"),
  SCALED_TO_SURGE(
      "rescheduling.md",
      "With 6 replicas and 2 additional tasks, Swarm's replica count is already 8. If you scale to"
          + " exactly 8 during that move, Apiarist does not notice, and returns the service to 6"
          + " replicas."),
  UPDATE_WAITS(
      "rescheduling.md",
      "If you update a service during a move, Swarm updates the additional tasks too, and Apiarist"
          + " adds nodes for them. If the group cannot grow, the update waits"),
  SURGE_OF_PAUSED_UPDATE(
      "rescheduling.md", "While an update is paused, Apiarist keeps the additional tasks running."),
  END_OF_SURGE(
      "rescheduling.md",
      "may stop running tasks on other nodes. It stops at most as many tasks as the service had on"
          + " the leaving node."),
  SPOT("rescheduling.md", "the drain starts within 90 seconds of the warning."),
  INTERRUPTED(
      "runbook.md",
      "*EC2 interrupts this Spot instance* | Its tasks move, and a replacement launches."),
  ONLY_HOST(
      "rescheduling.md",
      "No other node can serve that port before the drain, so Apiarist does not wait for another"
          + " target."),
  LONGEST_WAIT("rescheduling.md", "each last at most a third of `timeouts.drain`."),
  FUNCTIONS_FAIL("recovery.md", "| a terminating worker | It is terminated without a drain. |"),
  CUT_OFF("data.md", "**A node that is cut off** loses the volume by force"),
  /** Only while Swarm keeps restarting a broken task on other nodes. */
  VOLUME_NEEDED("concepts.md", "a node needs or releases a block volume,"),
  NOT_DURING_UPDATE(
      "scaling-services.md", "**A service is not scaled** while its update is running or paused."),
  FULL_NODE("scaling-services.md", "A full node hides how much CPU its tasks need"),
  MISSING_DATA("scaling-services.md", "**Missing data** never scales a service down."),
  RELIEF_WAITS(
      "pausing.md",
      "Growth, repairs, lifecycle hooks, and the removal of empty nodes or surplus managers never"
          + " wait."),
  AT_MAXIMUM("planning.md", "No group grows above its `max`."),
  AT_CEILING("costs.md", "Apiarist buys no node that takes the group above $500 a month."),
  TEMPORARY_NODE(
      "costs.md", "the temporary nodes of an upgrade or replacement, may exceed the ceiling."),
  FITS_NO_GROUP("planning.md", "If no group could run a task, no node is added."),
  STUCK(
      "planning.md",
      "get no additional task. The plan and the journal name a command for the stuck task."),
  /**
   * Only while the update is paused, or itself waits for room that no group can add, or has just
   * got it.
   */
  STUCK_IN_UPDATE(
      "runbook.md", "*its stuck tasks cannot be released* | The service is being updated"),
  UPDATE_GOES_ON(
      "rescheduling.md",
      "Once Apiarist removes that node, Swarm continues, pauses or rolls back the update."),
  PAUSED_UPDATE(
      "rescheduling.md",
      "If a service's update is paused, Apiarist starts no additional tasks for it. Tasks that are"
          + " already updated stop in the drain, and restart elsewhere."),
  FAILS_REPEATEDLY(
      "rescheduling.md",
      "If a service was already failing repeatedly before the move, further failures do not bring"
          + " the node back."),
  COMPLETES(
      "rescheduling.md", "If a service did so before the move, Apiarist accepts these exits."),
  STARTS_NOWHERE(
      "rescheduling.md",
      "A rollback cannot help a single replica that no longer starts even on its own node."),
  CAME_BACK(
      "rescheduling.md",
      "After a rollback, Apiarist keeps the node that came back. It also keeps every other node"
          + " that runs the service whose move failed."),
  OUT_OF_TIME("rescheduling.md", "The time ran out, for example for lack of room."),
  WOULD_OVERLOAD("moving.md", "If that does not help within 15 minutes, the node comes back."),
  OPERATOR("rescheduling.md", "You changed the node's availability. The node keeps your choice."),
  EARLIER_REVISION(
      "planning.md",
      "still runs a service's old version, and the update to the new version is paused or failing"),
  ONE_MORE("upgrade.md", "So a group may exceed its `max` by one node"),
  MUST_STAY("planning.md", "Apiarist never chooses a node for removal in these cases"),
  /** Only for a node that had another reason to stay until then. */
  DOWN_FOR_LONG(
      "planning.md",
      "| has been Down for 23 hours | Swarm may then delete the node's tasks, so Apiarist cannot"
          + " tell whether the node has a volume."),
  LAST_TARGET(
      "rescheduling.md",
      "if the node is a port's last healthy target and no other target becomes healthy."),
  THREE_NODES("planning.md", "With three or more replicas, it keeps three nodes."),
  UNKNOWN_NEED(
      "planning.md",
      "So nodes with such tasks rarely leave, and rarely take the tasks of another node."),
  ADVISE("planning.md", "To keep those nodes too, set `scaleDown: advise`."),
  FOREIGN("moving.md", "Apiarist then leaves your nodes and join tokens alone."),
  LAST_FOREIGN_MANAGER(
      "moving.md", "One of your managers stays beside the cluster's two managers."),
  DID_NOT_JOIN("upgrade.md", "The upgrade stops when a new node does not join.");

  /** The page in {@code docs/}. */
  final String page;

  final String words;

  Excuse(String page, String words) {
    this.page = page;
    this.words = words;
  }

  /** An excuse, and whether the world is as its words describe. */
  record Claim(Excuse excuse, boolean applies) {}

  Claim when(boolean applies) {
    return new Claim(this, applies);
  }
}
