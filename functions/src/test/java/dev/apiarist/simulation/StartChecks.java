package dev.apiarist.simulation;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Task;
import dev.apiarist.fake.MutableClock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks that no service starts on a machine without its data. */
final class StartChecks {
  /** The controller pins services once a minute. */
  private static final int PINNED_WITHIN = 150;

  private record Slot(Workload workload, long number) {}

  /** What has happened to a service with data. */
  private static final class History {
    /** When one of Docker's commands, or anybody, last wrote its specification. */
    long commandAt;

    long writtenAt;
    List<Object> specification = List.of();

    /** When the controller last could not have pinned it. */
    long unpinnableAt;

    /** From when on it must wait for its node. */
    long mustWaitAt = World.NEVER;
  }

  private final World world;
  private final Map<Workload, History> histories = new HashMap<>();
  private final Map<Slot, Machine> lastMachines = new HashMap<>();

  StartChecks(World world) {
    this.world = world;
  }

  private History history(Workload workload) {
    return histories.computeIfAbsent(workload, _ -> new History());
  }

  void changed(Workload workload, Kind event) {
    if (event.writesService()) {
      History history = history(workload);
      history.commandAt = world.now;
      history.writtenAt = world.now;
      if (workload.ties.home().isEmpty()) {
        history.mustWaitAt = World.NEVER;
        history.unpinnableAt = world.now;
      }
    }
  }

  void step() {
    for (Workload workload : world.workloads.withRemoved()) {
      if (!workload.isRemoved && workload.ties.writesData()) {
        watch(workload, history(workload));
      }
    }
  }

  private void watch(Workload workload, History history) {
    Service service = workload.service();
    List<Object> specification =
        List.of(service.labels(), service.tasks(), service.currentRevision());
    if (!specification.equals(history.specification)) {
      history.writtenAt = history.specification.isEmpty() ? history.writtenAt : world.now;
      history.specification = specification;
    }
    if (!workload.isSingle()) {
      history.mustWaitAt = World.NEVER;
      history.unpinnableAt = world.now;
    } else if (history.mustWaitAt == World.NEVER) {
      if (!canBePinned(workload, history)) {
        history.unpinnableAt = world.now;
      }
      if (workload.ties.home().isPresent() || history.unpinnableAt < world.now - PINNED_WITHIN) {
        history.mustWaitAt = world.now;
      }
    }
  }

  /** A pin may restart a task that is older than the last write, which may have a new login. */
  private boolean canBePinned(Workload workload, History history) {
    return world.heartbeats.hasLeader()
        && world.faults.unableUntil() < world.now
        && !workload.service().isUpdating()
        && workload.running().stream()
            .filter(it -> createdAt(it) >= history.writtenAt)
            .map(it -> world.machines.of(it.node().orElseThrow()))
            .anyMatch(it -> it.isOwn() && it.isUp(world.now) && it.is(Node.State.READY));
  }

  /** A further replica, and a global service on a new node, have no data to miss. */
  void started(Workload workload, Task task, Machine machine) {
    if (workload.isRemoved || !workload.ties.writesData() || workload.line.has("global")) {
      return;
    }
    Set<Machine> withData = workload.ties.writtenAt().keySet();
    Machine before = lastMachines.put(new Slot(workload, task.slot()), machine);
    boolean hasData = workload.isSingle() ? !withData.isEmpty() : before != null;
    world.violations.arm(Invariant.EMPTY_START, hasData);
    if (!hasData || withData.contains(machine)) {
      return;
    }
    History history = history(workload);
    boolean isFree = workload.isSingle() && createdAt(task) <= history.mustWaitAt;
    boolean isDrained =
        before != null && before.leavesByChoice(world.now) && before.chosenByOperator.isEmpty();
    world.violations.report(
        Invariant.EMPTY_START,
        workload.isSingle() ? "" : "replicas",
        "%s starts on %s, but its data is on %s"
            .formatted(workload, machine, withData.stream().map(String::valueOf).sorted().toList()),
        Excuse.SEVERAL_REPLICAS.when(!workload.isSingle() && !isDrained),
        Excuse.DOCKER_COMMAND.when(isFree && Math.abs(createdAt(task) - history.commandAt) <= 1),
        Excuse.FOREIGN.when(isFree && before != null && !before.isOwn()),
        Excuse.NOT_PINNED_YET.when(isFree && !isDrained));
  }

  private static long createdAt(Task task) {
    return Duration.between(MutableClock.START, task.created()).toSeconds();
  }
}
