package dev.apiarist.simulation;

import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Task;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Checks what happens when a node leaves: to the quorum, to data, to connections and to work. */
final class RemovalChecks {
  /** Two waits for the load balancer, each a third of {@code timeouts.drain}. */
  private static final int LONGEST_WAIT = 600;

  /** How long the time of a step does not count while an update is running. */
  private static final int LONGEST_UPDATE = 15 * 60;

  private static final String GIVEN_BACK = "given-back";

  /**
   * How many tasks a service ran before a node with some of them began to leave.
   *
   * @param working those of them that would not exit on their node
   * @param wasFailing whether tasks like those on the node had failed repeatedly
   */
  record Work(Workload workload, int tasks, long working, boolean wasFailing, long since) {
    Work asWanted() {
      int wanted = workload.wanted;
      return new Work(
          workload, Math.min(tasks, wanted), Math.min(working, wanted), wasFailing, since);
    }
  }

  private final World world;
  private final Map<Machine, List<Work>> leaving = new LinkedHashMap<>();

  /** The work of nodes that were drained and have come back. */
  private final List<Work> givenBack = new ArrayList<>();

  private final Set<Machine> drained = new HashSet<>();

  RemovalChecks(World world) {
    this.world = world;
  }

  void checkQuorum() {
    if (!world.heartbeats.hasLeader() && !world.heartbeats.hasQuorumWithout(List.of())) {
      List<String> members =
          world.machines.stream()
              .filter(Machine::isRaftMember)
              .map(it -> it + (it.isUp(world.now) ? "" : " (dead)"))
              .toList();
      if (!members.isEmpty()) {
        world.violations.report(Invariant.QUORUM, "", "the members are " + members);
      }
    }
  }

  void availabilityChanged(Machine machine, ServiceChecks.Before before) {
    if (machine.is(Node.Availability.ACTIVE)) {
      List<Work> work = leaving.remove(machine);
      if (work != null) {
        cameBack(machine, work, before);
      }
      if (drained.remove(machine) && work != null) {
        givenBack.addAll(work);
      }
      return;
    }
    if (machine
            .node
            .filter(it -> "removal".equals(it.nodeLabels.get(LabelKeys.PAUSED_FOR)))
            .isPresent()
        && machine.is(Node.Availability.PAUSE)) {
      // It is only full. It does not leave, so it does not come back either.
      return;
    }
    begin(machine, before);
    if (machine.is(Node.Availability.DRAIN)) {
      drained.add(machine);
      world.jobs.drained(machine, before);
      leaving.computeIfPresent(
          machine, (_, all) -> all.stream().filter(it -> !isScaledAway(it, machine)).toList());
      checkConnections(machine, before);
      if (machine.cause() != Machine.Cause.CHOSEN) {
        // It leaves even if its tasks fit nowhere, which is not the fault of an earlier removal.
        givenBack.removeIf(it -> before.running(it.workload).stream().anyMatch(machine::has));
      }
      if (!machine.isTerminating()) {
        checkPinned(machine, before);
      }
    }
  }

  /** Whether a user's scale-down has taken the work off a node before any of it had to move. */
  private boolean isScaledAway(Work work, Machine machine) {
    return work.workload.loweredAt >= work.since
        && world.swarm.tasks().stream()
            .filter(it -> it.service().equals(work.workload.id) && machine.has(it))
            .allMatch(it -> it.desiredState() == Task.State.REMOVE);
  }

  /** Replicas that are added after a service's last task has left a node were never on it. */
  void beforeScaling(Workload workload) {
    leaving.replaceAll(
        (machine, all) ->
            drained.contains(machine)
                    || workload.tasks().stream().noneMatch(it -> it.isActive() && machine.has(it))
                ? all.stream().map(it -> it.workload == workload ? it.asWanted() : it).toList()
                : all);
  }

  private void cameBack(Machine machine, List<Work> work, ServiceChecks.Before before) {
    machine.cameBackAt = world.now;
    for (Work moved : work) {
      if (moved.workload.crashedTaskCreatedAt >= moved.since) {
        machine.ranFaultyAt = world.now;
        moved.workload.keepsNodesUntil = world.now + 24 * 3600;
      }
    }
    if (work.stream().anyMatch(it -> it.workload.updatingAt >= it.since + LONGEST_UPDATE)
        || before.tasks().stream().anyMatch(world.services::waitsForRoomInVain)) {
      machine.outOfTimeAt = world.now;
    }
    if (world.capacity.isLastTarget(machine)) {
      machine.lastTargetAt = world.now;
    }
  }

  /** Returns what a service ran before a machine began to leave. */
  Optional<Work> work(Optional<Machine> machine, Workload workload) {
    return machine.map(leaving::get).orElse(List.of()).stream()
        .filter(it -> it.workload == workload)
        .findFirst();
  }

  /** An operator has taken over. */
  void forget(Machine machine) {
    leaving.remove(machine);
    drained.remove(machine);
  }

  private void begin(Machine machine, ServiceChecks.Before before) {
    leaving.computeIfAbsent(
        machine,
        _ ->
            world.workloads.list().stream()
                .filter(it -> it.isReplicated() && !it.repeats())
                .flatMap(it -> count(it, machine, before).stream())
                .toList());
  }

  private Optional<Work> count(Workload workload, Machine machine, ServiceChecks.Before before) {
    List<Task> here =
        before.tasks().stream()
            .filter(it -> it.isActive() && it.service().equals(workload.id) && machine.has(it))
            .toList();
    List<Task> running = before.running(workload);
    long working = running.stream().filter(task -> !workload.isAway(task)).count();
    boolean wasFailing = here.stream().allMatch(workload::isFailingLike);
    return here.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Work(workload, running.size(), working, wasFailing, world.now).asWanted());
  }

  /** Apiarist has terminated an instance, which cannot be undone. */
  void terminated(Machine machine) {
    ServiceChecks.Before now = world.services.before();
    begin(machine, now);
    checkPinned(machine, now);
    world.violations.arm(
        Invariant.TERMINATED_FIRST, machine.cause() == Machine.Cause.CHOSEN && machine.hasRunTasks);
    if (machine.is(Node.Availability.DRAIN)) {
      checkWork(machine);
    } else if (machine.cause() == Machine.Cause.CHOSEN && !served(machine).isEmpty()) {
      world.violations.report(
          Invariant.TERMINATED_FIRST,
          "",
          machine + " is terminated with tasks of " + served(machine));
    }
  }

  private List<Workload> served(Machine machine) {
    return world.workloads.list().stream()
        .filter(it -> !it.line.has("global") && it.running().stream().anyMatch(machine::has))
        .toList();
  }

  /** A manager of a takeover is not terminated. Its demotion begins the last step. */
  void demoted(Machine machine) {
    world.violations.arm(Invariant.QUORUM);
    if (drained.contains(machine) && !machine.isOwn()) {
      checkWork(machine);
    }
  }

  /** Apiarist has removed a node from the swarm. */
  void removed(Machine machine) {
    checkWork(machine);
  }

  /** Auto Scaling shuts an instance down. */
  void ends(Machine machine) {
    world.jobs.left(machine);
    List<Workload> served = served(machine);
    world.violations.arm(Invariant.NOT_DRAINED, machine.isUp(world.now) && machine.hasRunTasks);
    if (machine.isUp(world.now) && !served.isEmpty()) {

      world.violations.report(
          Invariant.NOT_DRAINED,
          "",
          machine + " ends with tasks of " + served,
          world.faults.missedHook());
    }
  }

  private void checkPinned(Machine machine, ServiceChecks.Before before) {
    world.violations.arm(
        Invariant.PINNED, world.machines.stream().anyMatch(it -> it.pinnedAt >= world.now - 1));
    Excuse.Claim mustGo =
        machine.pool.isDeleted
            ? Excuse.GROUP_DELETED.when(true)
            : Excuse.INTERRUPTED.when(machine.cause() == Machine.Cause.SPOT);
    if (machine.isProtected()) {
      world.violations.report(
          Invariant.PINNED,
          machine.cause().name(),
          machine + " leaves although it is protected",
          mustGo,
          Excuse.JUST_CHANGED.when(world.isUnseen(machine.protectedAt)));
    }
    for (Workload workload : world.workloads.withRemoved()) {
      if (workload.ties.keeps(machine) || workload.ties.needs(machine, before)) {
        world.violations.report(
            Invariant.PINNED,
            machine.cause().name(),
            machine + " leaves although " + workload + " needs it",
            mustGo);
      }
    }
    for (Task task : before.tasks()) {
      Workload workload = world.workloads.of(task.service());
      // A dead node still has the data of the tasks that Swarm has replaced.
      boolean keepsNode =
          task.isActive()
              ? workload.pinsNodes()
              : workload.ties.writesData() && !workload.isRemoved && machine.is(Node.State.DOWN);
      if (keepsNode && machine.has(task) && task.state() == Task.State.RUNNING) {
        world.violations.report(
            Invariant.PINNED,
            machine.cause().name(),
            machine + " leaves with " + workload.describe(task),
            mustGo);
      }
    }
  }

  private void checkConnections(Machine machine, ServiceChecks.Before before) {
    world.violations.arm(
        Invariant.CONNECTIONS_CUT,
        world.port.isPresent() && machine.isUp(world.now) && machine.wasTarget);
    if (world.port.isEmpty()
        || !machine.isUp(world.now)
        || !world.loadBalancer.connected(world.port.get()).contains(machine.id())) {
      return;
    }
    List<Workload> hosts = hostServices();
    List<Task> tasks =
        before.tasks().stream()
            .filter(it -> it.isActive() && hosts.contains(world.workloads.of(it.service())))
            .toList();
    if (hosts.isEmpty() || tasks.stream().anyMatch(it -> it.isRunning() && machine.has(it))) {
      world.violations.report(
          Invariant.CONNECTIONS_CUT,
          machine.cause().name(),
          machine + " is drained while it gets connections",
          Excuse.SPOT.when(machine.cause() == Machine.Cause.SPOT),
          Excuse.ONLY_HOST.when(!tasks.isEmpty() && tasks.stream().allMatch(machine::has)),
          Excuse.LONGEST_WAIT.when(machine.terminatedAt <= world.now - LONGEST_WAIT));
    }
  }

  /** Returns the services that publish the load balancer's port in host mode. */
  List<Workload> hostServices() {
    return world.workloads.list().stream().filter(it -> it.line.number("port", 0) == 80).toList();
  }

  private void checkWork(Machine machine) {
    List<Work> all = leaving.remove(machine);
    if (all != null && machine.cause() == Machine.Cause.CHOSEN && machine.isUp(world.now)) {
      for (Work work : all) {
        long since = Math.min(machine.terminatedAt, world.now);
        check(
            work,
            "removed",
            machine + " has left",
            work.workload.disturbedAt > since || world.isUnseen(work.workload.disturbedAt));
      }
    }
  }

  /** At rest, services must run again on the nodes that have come back. */
  void checkGivenBack() {
    givenBack.stream()
        .filter(work -> work.workload.disturbedAt < work.since)
        .forEach(work -> check(work, GIVEN_BACK, "its node has come back", false));
  }

  /** Tasks that run now but will exit on their node count neither before nor after. */
  private void check(Work work, String detail, String what, boolean hasJustChanged) {
    Workload workload = work.workload;
    long needed = work.asWanted().working;
    long running = workload.running().stream().filter(task -> !workload.isAway(task)).count();
    world.violations.arm(Invariant.WORK_LOST, !workload.isRemoved && needed > 0);
    if (!workload.isRemoved && running < needed) {
      world.violations.report(
          Invariant.WORK_LOST,
          detail,
          "%s, but %d of %d tasks work: %s".formatted(what, running, needed, workload.describe()),
          workload.failsRepeatedly(work.since, work.wasFailing, needed - workload.running().size()),
          workload.completes(work.since, needed - running),
          Excuse.STARTS_NOWHERE.when(
              detail.equals(GIVEN_BACK) && workload.wanted == 1 && workload.startsNowhere()),
          Excuse.JUST_CHANGED.when(hasJustChanged));
    }
  }
}
