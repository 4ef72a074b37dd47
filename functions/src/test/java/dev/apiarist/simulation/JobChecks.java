package dev.apiarist.simulation;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskSpecRevision;
import dev.apiarist.store.Decision;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Checks that containers get their grace period, and that repeating jobs run on time. */
final class JobChecks {
  private static final int HOUR = 3600;

  /** Beyond its usual start, a task may need an election, and the preparation on another node. */
  private static final int TOLERANCE = 45;

  private record Slot(Workload workload, long number) {}

  /** The next run of a slot, and the machines that were drained while it waited on them. */
  private record Run(long dueAt, TaskSpecRevision revision, Set<Machine> drained) {}

  private final World world;
  private final Map<Slot, Run> nextRuns = new LinkedHashMap<>();

  /** The instances for which the journal says that their jobs are cut short. */
  private final Set<String> cutShort = new HashSet<>();

  /** When a pass last saw each long job, or running task of a leaving node, by its ID. */
  private final Map<String, Long> seenAt = new HashMap<>();

  /** The containers that were stopping when their node was removed. */
  private final Map<Machine, List<Task>> abandoned = new HashMap<>();

  JobChecks(World world) {
    this.world = world;
  }

  /** The controller has read the tasks. */
  void read() {
    world.swarm.tasks().stream()
        .filter(it -> it.state() == Task.State.RUNNING)
        .filter(
            it ->
                it.revision().stopsSlowly()
                    || !world.machines.of(it.node().orElseThrow()).is(Node.Availability.ACTIVE))
        .forEach(it -> seenAt.put(it.id(), world.now));
  }

  private static boolean isStopping(Task task) {
    return task.state() == Task.State.RUNNING && !task.isActive();
  }

  void recorded(Decision decision) {
    if (decision.kind().equals("leave")
        && decision.outcome() != Decision.Outcome.WAITING
        && decision.reason().contains("cut short")) {
      cutShort.add(decision.subject().name());
    }
  }

  /** Returns containers within their grace period, since engines kill all others. */
  List<Task> stoppingOn(Machine machine) {
    return world.swarm.containers().stream()
        .filter(it -> machine.isUp(world.now) && machine.has(it) && isStopping(it))
        .toList();
  }

  /** The journal may explain the removal of an instance's node until the instance ends. */
  void removed(Machine machine, List<Task> stopping) {
    abandoned.put(machine, stopping);
    if (!machine.isOwn()) {
      left(machine);
    }
  }

  /** An instance ends, or a foreign node is given up. */
  void left(Machine machine) {
    world.violations.arm(Invariant.JOB_CUT_SHORT, machine.isUp(world.now) && machine.hasRunTasks);
    for (Task task : abandoned.getOrDefault(machine, stoppingOn(machine))) {
      world.violations.report(
          Invariant.JOB_CUT_SHORT,
          machine.cause().name(),
          machine + " leaves with " + world.workloads.of(task.service()).describe(task),
          Excuse.CUT_SHORT.when(
              machine.cause() != Machine.Cause.CHOSEN && cutShort.contains(machine.id().value())),
          Excuse.UNKNOWN_JOB.when(!isKnown(task)),
          world.faults.missedHook());
    }
  }

  /** Whether Swarm still lists a task, or the controller has been able to remember it. */
  private boolean isKnown(Task task) {
    return world.swarm.tasks().stream().anyMatch(it -> it.id().equals(task.id()) && !it.hasEnded())
        || seenAt.getOrDefault(task.id(), -1L) > world.faults.forgotAt;
  }

  /** An engine reports the next state of a task. */
  void reported(Workload workload, Task task, Task.State state) {
    if (workload.repeats() && workload.isReplicated()) {
      Slot slot = new Slot(workload, task.slot());
      if (state == Task.State.COMPLETE) {
        nextRuns.put(
            slot,
            new Run(world.now + workload.restartDelay(), task.revision(), new LinkedHashSet<>()));
      } else if (state == Task.State.RUNNING
          || state == Task.State.FAILED
          || state == Task.State.REJECTED) {
        nextRuns.remove(slot);
      }
    }
  }

  void drained(Machine machine, ServiceChecks.Before before) {
    world.violations.arm(
        Invariant.RUN_MISSED,
        machine.leavesByChoice(world.now)
            && world.swarm.tasks().stream()
                .anyMatch(it -> machine.has(it) && world.workloads.of(it.service()).repeats()));
    for (Task task : before.tasks()) {
      Workload workload = world.workloads.of(task.service());
      if (!workload.repeats()
          || !workload.isReplicated()
          || !task.isActive()
          || !machine.has(task)
          || !machine.leavesByChoice(world.now)) {
        continue;
      }
      Optional.ofNullable(nextRuns.get(new Slot(workload, task.slot())))
          .ifPresent(it -> it.drained.add(machine));
      if (task.isRunning()) {
        long age =
            Duration.between(task.statusUpdatedAt().orElseThrow(), world.clock.instant())
                .toSeconds();
        world.violations.report(
            Invariant.RUN_MISSED,
            "stopped",
            "the drain stops " + workload.describe(task),
            Excuse.ENDLESS_RUN.when(age >= HOUR),
            Excuse.JUST_CHANGED.when(world.isUnseen(world.now - age)));
      }
    }
  }

  void step() {
    nextRuns.forEach(
        (slot, run) -> {
          Workload workload = slot.workload;
          if (world.now == run.dueAt + workload.line.number("start", 3) + TOLERANCE
              && run.drained.stream()
                  .anyMatch(
                      it ->
                          it.cause() == Machine.Cause.CHOSEN
                              && (it.isUp(world.now) || it.isTerminating()))
              && workload.tasks().stream()
                  .anyMatch(
                      it ->
                          it.slot() == slot.number
                              && it.isActive()
                              && it.revision().equals(run.revision))) {
            world.violations.report(
                Invariant.RUN_MISSED,
                "late",
                "%s is late after the drain of %s".formatted(workload.describe(), run.drained));
          }
        });
  }
}
