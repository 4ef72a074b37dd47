package dev.apiarist.simulation;

import dev.apiarist.cluster.LabelKeys;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks that alarms and plans do not undo each other, while nothing else happens. */
final class AlarmChecks {
  /** So many changes of direction follow no change of load. */
  private static final int TURNS = 3;

  private record Change(long at, boolean isGrowth, boolean isRequested) {}

  private final World world;

  /** By pool, since the last event of the story. */
  private final Map<Pool, List<Change>> changes = new HashMap<>();

  private final Set<Machine> chosen = new HashSet<>();

  AlarmChecks(World world) {
    this.world = world;
  }

  void grew(Pool pool, Call.Caller caller) {
    note(pool, new Change(world.now, true, caller == Call.Caller.WEBHOOK));
  }

  /** An alarm has begun the removal of a node. */
  void chosen(Machine machine) {
    chosen.add(machine);
  }

  /** Upgrades and repairs replace nodes, and do not shrink their group. */
  void terminated(Machine machine) {
    boolean isRequested = machine.cause() == Machine.Cause.REQUESTED || chosen.contains(machine);
    boolean isUnneeded =
        machine.cause() == Machine.Cause.CHOSEN
            && !machine.isOutOfDate()
            && !machine.hasLabel(LabelKeys.FAILING);
    if (isRequested || isUnneeded) {
      note(machine.pool, new Change(world.now, false, isRequested));
    }
  }

  private void note(Pool pool, Change change) {
    if (!world.lastingAlarms.concern(pool)) {
      return;
    }
    List<Change> calm = changes.computeIfAbsent(pool, _ -> new ArrayList<>());
    calm.add(change);
    calm.removeIf(it -> it.at < world.disturbedAt);
    world.violations.arm(Invariant.ALARM_UNDONE, !calm.isEmpty());
    if (turns(calm) >= TURNS) {
      world.violations.report(
          Invariant.ALARM_UNDONE, "", pool.name() + " grows and shrinks by turns under an alarm");
    }
  }

  /** Counts the changes of direction in which an alarm takes part. */
  private static int turns(List<Change> changes) {
    int turns = 0;
    for (int i = 1; i < changes.size(); i++) {
      Change before = changes.get(i - 1);
      Change next = changes.get(i);
      if (before.isGrowth != next.isGrowth && (before.isRequested || next.isRequested)) {
        turns++;
      }
    }
    return turns;
  }
}
