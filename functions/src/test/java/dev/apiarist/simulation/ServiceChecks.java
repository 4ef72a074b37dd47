package dev.apiarist.simulation;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Task;
import dev.apiarist.store.Decision;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;

/** Checks that services keep their tasks, and that pending tasks get a node. */
final class ServiceChecks {
  /** Longer than the longest backoff of a group. */
  private static final int RUNS_WITHIN = 50 * 60;

  /** How long a node that must go waits for an update. */
  private static final int UPDATE_TIMEOUT = 180;

  /** The tasks that had not ended before a change, and the services that were being updated. */
  record Before(List<Task> tasks, List<Workload> updating) {
    List<Task> running(Workload workload) {
      return tasks.stream()
          .filter(task -> task.isRunning() && task.service().equals(workload.id))
          .toList();
    }
  }

  private final World world;

  /** The instances for which the journal says that their tasks could not move first. */
  private final Set<String> leftToTheDrain = new HashSet<>();

  /** When the journal last said that the activation of an instance or a node will stop tasks. */
  private final Map<String, Long> announcedAt = new HashMap<>();

  ServiceChecks(World world) {
    this.world = world;
  }

  Before before() {
    world.swarm.orchestrate();
    return new Before(
        world.swarm.tasks().stream().filter(task -> !task.hasEnded()).toList(),
        world.workloads.list().stream()
            .filter(it -> it.service().updateStatus() == Service.UpdateStatus.IN_PROGRESS)
            .toList());
  }

  /** A lack of room is no reason to give up while a new worker boots, unless EC2 does not wait. */
  void recorded(Decision decision) {
    if (decision.reason().contains("whose release has stalled")
        && decision.outcome() == Decision.Outcome.FORCED) {
      announcedAt.put(decision.subject().name(), world.now);
    }
    if (decision.kind().equals("leave") && decision.outcome() == Decision.Outcome.FAILED) {
      boolean isEarly =
          decision.reason().contains("no place")
              && world.machines.stream()
                  .anyMatch(it -> it.isOwnWorker() && it.isLaunching() && world.faults.isListed(it))
              && world.machines.stream()
                  .anyMatch(
                      it ->
                          it.id().value().equals(decision.subject().name())
                              && it.cause() == Machine.Cause.TERMINATED);
      if (!isEarly) {
        leftToTheDrain.add(decision.subject().name());
      }
    }
  }

  /** Checks which tasks a change has stopped. It may be the change of a machine's node. */
  void check(String change, Optional<Machine> machine, Before before) {
    check(change, machine, before, 0);
  }

  /** Checks a change that may have ended a surge of so many additional tasks. */
  void check(String change, Optional<Machine> machine, Before before, int extra) {
    Before after = before();
    for (Workload workload : world.workloads.list()) {
      List<Task> stopped = new ArrayList<>(before.running(workload));
      stopped.removeAll(after.running(workload));
      if (stopped.isEmpty()) {
        continue;
      }
      world.voluntaryRemovals.stopped(workload, machine);
      world.violations.arm(Invariant.NEEDLESS_RESTART);
      if (change.equals("drain")
          && machine.filter(it -> !it.is(Node.Availability.DRAIN)).isPresent()) {
        reportWrite(machine.orElseThrow(), workload, stopped);
        continue;
      }
      for (Task task : stopped) {
        if (machine.filter(it -> it.has(task)).isEmpty()) {
          world.violations.report(
              Invariant.NEEDLESS_RESTART,
              change,
              workload.describe(task),
              Excuse.END_OF_SURGE.when(
                  stopped.size() <= extra
                      && (!workload.staysWithItsData() || change.equals("removeSurplusTasks"))),
              Excuse.UPDATE_GOES_ON.when(
                  change.equals("remove")
                      && machine.filter(it -> updateWaited(workload, it, before)).isPresent()));
        }
      }
      if (workload.repeats()) {
        continue;
      }
      int running = after.running(workload).size();
      if (workload.isReplicated()
          && workload.wanted > 1
          && machine.map(it -> it.leavesByChoice(world.now)).orElse(true)) {
        world.violations.arm(Invariant.LAST_REPLICA);
        if (running == 0) {
          world.violations.report(Invariant.LAST_REPLICA, change, workload.describe());
        }
      }
      // If the replicas in Swarm are not those of the user, that is the violation.
      if (workload.service().replicas().equals(OptionalInt.of(workload.wanted))
          && machine.filter(it -> !it.isUp(world.now)).isEmpty()) {
        world.violations.arm(Invariant.DIP);
        if (running < workload.wanted) {
          reportDip(change, machine, workload, running);
        }
      }
    }
  }

  /** A write to a node that stays has made Swarm check its tasks again. */
  private void reportWrite(Machine machine, Workload workload, List<Task> stopped) {
    boolean isAnnounced =
        Stream.of(machine.id().value(), machine.toString())
            .anyMatch(it -> announcedAt.getOrDefault(it, 0L) > world.now - 60);
    world.violations.report(
        Invariant.NEEDLESS_RESTART,
        "write",
        "a write to " + machine + " stops " + stopped.stream().map(workload::describe).toList(),
        Excuse.HELD_FOR_AN_HOUR.when(isAnnounced),
        Excuse.JUST_CHANGED.when(world.isUnseen(workload.disturbedAt)));
  }

  /** Whether Swarm was updating a service, and had a task on a node that has died since. */
  private boolean updateWaited(Workload workload, Machine machine, Before before) {
    return !machine.isUp(world.now)
        && before.updating.contains(workload)
        && before.tasks.stream()
            .anyMatch(it -> it.service().equals(workload.id) && machine.has(it));
  }

  private void reportDip(String change, Optional<Machine> machine, Workload workload, int running) {
    Optional<Machine> mustGo = machine.filter(it -> it.cause() != Machine.Cause.CHOSEN);
    Optional<RemovalChecks.Work> work = world.removals.work(machine, workload);
    long pausedAt = work.map(RemovalChecks.Work::since).orElse(world.now);
    int needed =
        Math.min(workload.wanted, work.map(RemovalChecks.Work::tasks).orElse(workload.wanted));
    Service.UpdateStatus update = workload.service().updateStatus();
    boolean hasWaited =
        mustGo
            .filter(
                it ->
                    it.cause() == Machine.Cause.SPOT
                        || it.terminatedAt <= world.now - UPDATE_TIMEOUT)
            .isPresent();

    long exitedUnseen =
        workload.failures.stream()
            .filter(it -> workload.exitsAfter > 0 && world.isUnseen(it.at()))
            .count();
    world.violations.report(
        Invariant.DIP,
        change + machine.map(it -> "/" + it.cause()).orElse(""),
        "%s runs %d of %d: %s".formatted(workload, running, workload.wanted, workload.describe()),
        Excuse.ONE_REPLICA.when(
            machine.isPresent() && workload.wanted == 1 && !workload.mayOverlap()),
        Excuse.LOCAL_VOLUME.when(machine.isPresent() && workload.staysWithItsData()),
        Excuse.BLOCK_VOLUME.when(machine.isPresent() && workload.line.has("block")),
        Excuse.AS_BEFORE.when(running >= needed),
        Excuse.UPDATING.when(update == Service.UpdateStatus.IN_PROGRESS && hasWaited),
        Excuse.PAUSED_UPDATE.when(update == Service.UpdateStatus.PAUSED && mustGo.isPresent()),
        Excuse.LEFT_TO_THE_DRAIN.when(
            mustGo.filter(it -> leftToTheDrain.contains(it.id().value())).isPresent()),
        workload.failsRepeatedly(
            pausedAt, work.filter(RemovalChecks.Work::wasFailing).isPresent(), needed - running),
        workload.completes(pausedAt, needed - running),
        Excuse.JUST_CHANGED.when(
            world.isUnseen(workload.disturbedAt)
                || (mustGo.isPresent() && exitedUnseen >= needed - running)));
  }

  void step() {
    if (world.now == world.disturbedAt + RUNS_WITHIN && world.heartbeats.hasLeader()) {
      checkTasksRun(Duration.ofMinutes(20));
    }
  }

  /** Checks the tasks that have had this much time to start. */
  void checkTasksRun(Duration age) {
    world.violations.arm(Invariant.NOT_RUNNING);
    Instant latest = world.clock.instant().minus(age);
    for (Workload workload : world.workloads.list()) {
      for (Task task : workload.tasks()) {
        // Apiarist gives tasks a node. It cannot make their program work.
        boolean couldRun =
            !workload.isFaulty()
                && !world.badDays.lacksImage(task)
                && (task.hasNoSuitableNode() || !workload.keepsEnding());
        if (couldRun
            && !(workload.repeats() && task.desiredState() == Task.State.READY)
            && task.isActive()
            && task.state() != Task.State.RUNNING
            && !workload.line.has("global")
            && !hasJustGotRoom(workload, task)
            && !isNewRun(workload, task)
            && !task.createdAt().orElseThrow().isAfter(latest)) {
          reportNotRunning(workload, task);
        }
      }
    }
  }

  /** Runs also start at rest. */
  private boolean isNewRun(Workload workload, Task task) {
    return workload.runs.isPresent()
        && task.created().plusSeconds(60).isAfter(world.clock.instant());
  }

  /** The end of a job's task makes room at any time, also at rest. */
  private boolean hasJustGotRoom(Workload workload, Task task) {
    Instant recently = world.clock.instant().minusSeconds(workload.line.number("start", 3) + 10L);
    return task.node().isPresent()
        && task.createdAt().orElseThrow().isBefore(recently)
        && task.statusUpdatedAt().filter(recently::isBefore).isPresent();
  }

  private void reportNotRunning(Workload workload, Task task) {
    boolean needsNode = task.isPending() && !world.swarm.hasRoomFor(task);
    List<Pool> suitable =
        world.machines.workers.stream().filter(pool -> suits(pool, workload, task)).toList();
    Optional<Machine> home = needsNode ? workload.ties.home() : Optional.empty();
    world.violations.report(
        Invariant.NOT_RUNNING,
        (needsNode ? "no-growth" : task.isPending() ? "has-room" : "starting")
            + (workload.service().isUpdating() ? "/updating" : ""),
        workload.describe(),
        Excuse.STUCK.when(
            task.isPending()
                && !needsNode
                && (workload.line.has("block") || workload.staysWithItsData())
                && workload.ties.home().isEmpty()),
        Excuse.STUCK_IN_UPDATE.when(
            task.isPending()
                && workload.service().isUpdating()
                && !task.revision().equals(workload.service().currentRevision())
                && ((!needsNode && workload.service().updateStatus() == Service.UpdateStatus.PAUSED)
                    || workload.tasks().stream()
                        .anyMatch(
                            it -> lacksRoomForGood(workload, it) || hasJustGotRoom(workload, it)))),
        Excuse.UPDATE_GOES_ON.when(
            task.isPending()
                && !needsNode
                && !task.revision().equals(workload.service().currentRevision())
                && waitsForNodeThatStays(workload)),
        Excuse.NOT_REPAIRED.when(world.repairs.cannotHelp(task)),
        Excuse.WAITS_FOR_DATA.when(home.filter(it -> !takesTasks(it)).isPresent()),
        Excuse.NO_ROOM_BESIDE_DATA.when(home.isPresent()),
        Excuse.FITS_NO_GROUP.when(needsNode && suitable.isEmpty()),
        Excuse.AT_MAXIMUM.when(needsNode && suitable.stream().allMatch(Pool::isAtMaximum)),
        Excuse.AT_CEILING.when(needsNode && lacksRoomForGood(workload, task)),
        Excuse.LAUNCHES_FAIL.when(
            needsNode
                && suitable.stream()
                    .allMatch(it -> isFull(it, task) || world.badDays.spoilsLaunches(it))),
        Excuse.FUNCTIONS_FAIL.when(world.faults.outageUntil() > world.now));
  }

  private static boolean takesTasks(Machine machine) {
    return machine.is(Node.State.READY) && machine.is(Node.Availability.ACTIVE);
  }

  /**
   * Whether an update waits for its new task to start on a Down node that Apiarist must not remove.
   * That wait has no limit (moby/swarmkit {@code update/updater.go}: {@code updateTask}).
   */
  private boolean waitsForNodeThatStays(Workload workload) {
    return workload.service().updateStatus() == Service.UpdateStatus.IN_PROGRESS
        && workload.tasks().stream()
            .filter(task -> task.revision().equals(workload.service().currentRevision()))
            .filter(task -> task.state().compareTo(Task.State.RUNNING) < 0)
            .flatMap(task -> task.node().stream())
            .map(world.machines::of)
            .anyMatch(it -> it.is(Node.State.DOWN) && world.workloads.pins(it));
  }

  /** Whether no node has room for a task, and no group can grow for it. */
  boolean lacksRoomForGood(Workload workload, Task task) {
    return task.isPending() && !world.swarm.hasRoomFor(task) && noGroupCanGrow(workload, task);
  }

  private boolean noGroupCanGrow(Workload workload, Task task) {
    return world.machines.workers.stream()
        .allMatch(pool -> isFull(pool, task) || !suits(pool, workload, task));
  }

  private boolean isFull(Pool pool, Task task) {
    return pool.isAtMaximum() || pool.isAtCeiling(size -> fits(size, task));
  }

  /** Whether Swarm has found no node for a task, and no group could launch one lately. */
  boolean waitsForRoomInVain(Task task) {
    return task.isActive()
        && task.hasNoSuitableNode()
        && (noGroupCanGrow(world.workloads.of(task.service()), task)
            || world.machines.launchesFailedSince(world.now - RUNS_WITHIN));
  }

  /** Whether a new node of a pool could run a task, beside those of the global services. */
  boolean suits(Pool pool, Workload workload, Task task) {
    return !workload.ties.excludesGroups()
        && workload.ties.home().isEmpty()
        && !Workload.isUnmet(task.revision())
        && (!workload.line.has("group") || workload.line.text("group").equals(pool.name()))
        && (!workload.line.has("block") || pool.line.has("zonal"))
        && pool.sizes.values().stream().anyMatch(size -> fits(size, task));
  }

  private boolean fits(Size size, Task task) {
    Resources needed =
        world.workloads.list().stream()
            .filter(it -> it.line.has("global"))
            .map(it -> it.service().currentRevision().template().reservation())
            .reduce(task.reservation(), Resources::plus);
    return needed.nanoCpus() <= size.resources().nanoCpus()
        && needed.memoryBytes() <= size.resources().memoryBytes();
  }
}
