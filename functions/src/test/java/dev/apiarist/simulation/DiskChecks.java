package dev.apiarist.simulation;

import dev.apiarist.cluster.Task;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Checks that the disk of a machine with data outlives it, for as long as the manual says. */
final class DiskChecks {
  private static final int KEPT_FOR = 14 * World.DAY;

  /** The pass that has seen a task ends within this time, or the next pass does. */
  private static final int MARKED_WITHIN = 70;

  private final World world;

  /** When the controller first read a task with data on a machine. */
  private final Map<Machine, Long> seenAt = new HashMap<>();

  /** The machines whose disks the controller has had time to keep. */
  private final Set<Machine> hadTime = new HashSet<>();

  /** When the machines ended whose disks still have data. */
  private final Map<Machine, Long> endedAt = new LinkedHashMap<>();

  DiskChecks(World world) {
    this.world = world;
  }

  /** The controller has read the tasks. That of a scheduled run is listed after its end too. */
  void read() {
    for (Workload workload : world.workloads.list()) {
      if (workload.ties.writtenAt().keySet().stream().allMatch(seenAt::containsKey)) {
        continue;
      }
      for (Task task : world.swarm.tasks()) {
        if (task.service().equals(workload.id) && (task.isRunning() || workload.runs.isPresent())) {
          workload.ties.writtenAt().keySet().stream()
              .filter(it -> it.has(task))
              .forEach(it -> seenAt.putIfAbsent(it, world.now));
        }
      }
    }
  }

  void step() {
    if (world.faults.unableUntil() < world.now - MARKED_WITHIN) {
      seenAt.entrySet().stream()
          .filter(it -> it.getValue() < world.now - MARKED_WITHIN)
          .forEach(it -> hadTime.add(it.getKey()));
    }
    for (Machine machine : List.copyOf(endedAt.keySet())) {
      if (!world.disks.exists(machine.id())) {
        checkDeletion(machine, world.now - Objects.requireNonNull(endedAt.remove(machine)));
      }
    }
  }

  /** EC2 has terminated an instance. */
  void ended(Machine machine) {
    if (!machine.isOwn() || owners(machine).isEmpty()) {
      return;
    }
    world.violations.arm(Invariant.DATA_DESTROYED);
    if (world.disks.exists(machine.id())) {
      endedAt.put(machine, world.now);
      return;
    }
    world.violations.report(
        Invariant.DATA_DESTROYED,
        machine.cause().name(),
        "the disk of %s ends with it, and has data of %s".formatted(machine, owners(machine)),
        Excuse.DATA_NOT_SEEN.when(
            !seenAt.containsKey(machine)
                || (!hadTime.contains(machine) && !isApiaristsChoice(machine))));
  }

  private static boolean isApiaristsChoice(Machine machine) {
    return machine.isTerminating()
        && List.of(Machine.Cause.CHOSEN, Machine.Cause.REQUESTED).contains(machine.cause());
  }

  private void checkDeletion(Machine machine, long age) {
    world.log("the disk of " + machine + " is deleted");
    boolean isAwaited =
        owners(machine).stream().anyMatch(it -> it.ties.home().filter(machine::equals).isPresent());
    if (age < KEPT_FOR || isAwaited) {
      world.violations.report(
          Invariant.DATA_DESTROYED,
          isAwaited ? "awaited" : "early",
          "the disk of %s is deleted after %d s, with data of %s"
              .formatted(machine, age, owners(machine)));
    }
  }

  private List<Workload> owners(Machine machine) {
    return world.workloads.withRemoved().stream()
        .filter(it -> it.ties.writtenAt().containsKey(machine))
        .toList();
  }
}
