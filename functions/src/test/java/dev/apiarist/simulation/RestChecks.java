package dev.apiarist.simulation;

import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Surge;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.Relief;
import dev.apiarist.cluster.port.LoadBalancer;
import dev.apiarist.fake.FakeAutoScalingGroups;
import dev.apiarist.fake.FakeNode;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.Takeover;
import dev.apiarist.store.Upgrade;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Checks a cluster in which nothing has changed for a long time: nothing may be left half done. */
record RestChecks(World world) {
  static final int MINUTES = 10;

  /** The passes that follow the start or the end of a run. */
  private static final int PASSES_PER_CHANGE = 4;

  void check() {
    arm();
    checkIdle();
    world.services.checkTasksRun(Duration.ZERO);
    world.removals.checkGivenBack();
    world.workloads.list().forEach(this::checkService);
    world.machines.present.forEach(this::checkMachine);
    world.machines.workers.forEach(world.capacity::checkMaximumAtRest);
    checkManagers();
    world.port.ifPresent(this::checkTargets);
    new TargetGroupChecks(world).checkAtRest();
    world.locks.held(world.clock.instant()).forEach(lock -> report(Invariant.LOCK_LEFT, "", lock));
    ControllerMemory memory = world.clients().memory();
    Upgrade.read(memory).ifPresentOrElse(this::checkUpgrade, this::checkWithoutUpgrade);
    Takeover.read(memory).ifPresent(this::checkTakeover);
  }

  /** Most of these checks can fail only if the story had something that could be left. */
  private void arm() {
    List<Machine> machines = world.machines.launched;
    boolean hadSurge = world.workloads.list().stream().anyMatch(it -> it.hadSurge);
    long managers = machines.stream().filter(it -> it.pool == world.machines.managers).count();
    world.violations.arm(Invariant.BUSY);
    world.violations.arm(Invariant.LOCK_LEFT);
    world.violations.arm(Invariant.REPLICAS, hadSurge);
    world.violations.arm(Invariant.SURGE_LEFT, hadSurge);
    world.violations.arm(
        Invariant.LEFT_PAUSED, machines.stream().anyMatch(it -> it.cameBackAt >= 0));
    world.violations.arm(
        Invariant.DEAD_NODE, machines.stream().anyMatch(it -> it.hasJoined && !it.isUp(world.now)));
    world.violations.arm(Invariant.HOOK_LEFT, machines.stream().anyMatch(Machine::isTerminating));
    world.violations.arm(Invariant.MANAGERS, managers != world.machines.managers.view().min());
    world.violations.arm(Invariant.TARGET_MISSING, world.port.isPresent());
  }

  private void checkIdle() {
    int changes =
        world.workloads.schedules().mapToInt(it -> it.changesSince(world.now - MINUTES * 60)).sum();
    long passes = world.idlePasses - (long) PASSES_PER_CHANGE * changes;
    if (passes > MINUTES + 2) {
      report(
          Invariant.BUSY,
          "",
          "%d passes in %d minutes: %s".formatted(passes, MINUTES, world.functions.lastResult),
          Excuse.VOLUME_NEEDED.when(passes <= MINUTES + 2 + world.drivers.requestsOfFailingTasks));
    }
  }

  private void checkService(Workload workload) {
    Service service = workload.service();
    workload.demand.ifPresent(demand -> world.scaling.checkAtRest(workload, demand));
    if (service.hasSurge()) {
      report(
          Invariant.SURGE_LEFT,
          service.isUpdating() ? "updating" : "",
          service.labels().get(Surge.LABEL) + " " + workload.describe(),
          Excuse.SURGE_OF_PAUSED_UPDATE.when(service.updateStatus() == Service.UpdateStatus.PAUSED),
          Excuse.FAILING_SURGE.when(
              workload.isFaulty()
                  && workload.running().stream().map(Task::node).distinct().count()
                      < workload.wanted),
          Excuse.UPDATE_WAITS.when(
              service.updateStatus() == Service.UpdateStatus.IN_PROGRESS
                  && workload.tasks().stream()
                      .anyMatch(it -> world.services.lacksRoomForGood(workload, it))));
    } else if (service.replicas().orElse(workload.wanted) != workload.wanted
        && workload.runs.filter(ScheduledRuns::needsItsReplica).isEmpty()) {
      int replicas = service.replicas().orElseThrow();
      report(
          Invariant.REPLICAS,
          "",
          "%s has %d replicas, its user has set %d".formatted(workload, replicas, workload.wanted));
    } else if (workload.surplus() > 0) {
      report(Invariant.REPLICAS, "surplus", workload.describe());
    }
  }

  private void checkMachine(Machine machine) {
    if (machine.isOwn()
        && !machine.isInService()
        && !machine.lifecycle.equals(FakeAutoScalingGroups.GONE)) {
      report(
          Invariant.HOOK_LEFT, machine.pool.role.word(), machine + " stays " + machine.lifecycle);
    }
    if (machine.node.isEmpty()) {
      return;
    }
    FakeNode node = machine.node.get();
    if (machine.isOff) {
      report(
          Invariant.DEAD_NODE,
          node.described ? "ended" : "never-connected",
          "the node of " + machine + " is left");
    } else if (node.state != Node.State.READY) {
      report(
          Invariant.DEAD_NODE,
          node.role.word(),
          machine + " stays " + node.state,
          Excuse.MUST_STAY.when(world.workloads.pins(machine)),
          isDownForLong(machine),
          Excuse.FOREIGN.when(!machine.isOwn()));
    } else {
      checkAvailability(machine, node);
    }
  }

  private void checkAvailability(Machine machine, FakeNode node) {
    boolean isDrained =
        machine.pool == world.machines.managers && !world.story.cluster().has("activeManagers");
    if (node.availability != (isDrained ? Node.Availability.DRAIN : Node.Availability.ACTIVE)) {
      report(
          Invariant.LEFT_PAUSED,
          machine.isOwn() ? "" : "foreign",
          machine + " stays " + node.availability,
          Excuse.STAYS_PAUSED.when(world.repairs.staysPaused(machine)),
          Excuse.OPERATOR.when(machine.chosenByOperator.equals(Optional.of(node.availability))),
          isLastForeignManager(machine));
    } else if (node.nodeLabels.containsKey(LabelKeys.REMOVAL)) {
      report(
          Invariant.LEFT_PAUSED,
          "label",
          machine + " keeps " + node.nodeLabels.get(LabelKeys.REMOVAL));
    } else if (node.nodeLabels.containsKey(Relief.LABEL)) {
      report(
          Invariant.LEFT_PAUSED, "relief", machine + " keeps " + node.nodeLabels.get(Relief.LABEL));
    }
  }

  private void checkManagers() {
    var managers = world.machines.managers.view();
    if (managers.members().size() != managers.min()) {
      report(
          Invariant.MANAGERS,
          "",
          "there are %d, not %d".formatted(managers.members().size(), managers.min()));
    }
  }

  private void checkTargets(LoadBalancer.TargetGroup port) {
    List<Workload> hosts = world.removals.hostServices();
    Predicate<Machine> answers =
        hosts.isEmpty()
            ? machine -> machine.pool.name().equals(world.story.cluster().text("ingress"))
            : machine ->
                hosts.stream()
                    .filter(it -> !it.isFaulty() && !it.keepsEnding())
                    .anyMatch(it -> it.running().stream().anyMatch(machine::has));
    world.machines.stream()
        .filter(
            it -> it.isOwnWorker() && it.is(Node.State.READY) && it.is(Node.Availability.ACTIVE))
        .filter(answers.and(it -> !world.loadBalancer.registered(port).contains(it.id())))
        .forEach(it -> report(Invariant.TARGET_MISSING, "", it + " is no target"));
  }

  private void checkUpgrade(Upgrade upgrade) {
    world.violations.arm(Invariant.UPGRADE);
    if (upgrade.status() == Upgrade.Status.RUNNING) {
      boolean awaitsJob =
          world.machines.stream().filter(Machine::isOutOfDate).anyMatch(this::hasLongRun);
      report(
          Invariant.UPGRADE,
          "running",
          upgrade.progress(),
          Excuse.AWAITS_JOB.when(awaitsJob && upgrade.isWaiting()));
      return;
    }
    long since = world.history.upgradedAt.orElseThrow();
    // After a failure, another automatic upgrade may have gone on with other groups.
    boolean hasStopped =
        upgrade.status() == Upgrade.Status.STOPPED
            || (upgrade.request().isAutomatic() && world.gate.upgradeFailedAt >= since);
    for (Machine machine : world.machines.stream().filter(Machine::isOutOfDate).toList()) {
      report(
          Invariant.UPGRADE,
          upgrade.status().name(),
          machine + " is out of date: " + upgrade.progress(),
          whySkipped(
              machine,
              since,
              upgrade.request().isAutomatic(),
              hasStopped,
              Excuse.DID_NOT_JOIN.when(hasStopped && world.machines.launchFailedAt >= since)));
    }
  }

  private boolean hasLongRun(Machine machine) {
    return world.workloads.list().stream().anyMatch(it -> it.hasLongRunOn(machine));
  }

  private void checkWithoutUpgrade() {
    world.machines.stream()
        .filter(it -> world.story.cluster().has("autoUpgrade") && it.isOutOfDate())
        .forEach(it -> report(Invariant.UPGRADE, "none", it + " is out of date"));
  }

  private void checkTakeover(Takeover takeover) {
    world.violations.arm(Invariant.TAKEOVER);
    if (takeover.status() == Upgrade.Status.RUNNING) {
      report(Invariant.TAKEOVER, "running", takeover.progress());
      return;
    }
    boolean hasStopped = takeover.status() == Upgrade.Status.STOPPED;
    for (Machine machine :
        world.machines.stream().filter(it -> !it.isOwn() && it.node.isPresent()).toList()) {
      report(
          Invariant.TAKEOVER,
          takeover.status().name(),
          machine + " stays: " + takeover.progress(),
          whySkipped(machine, World.HISTORY, false, hasStopped, isLastForeignManager(machine)));
    }
  }

  private Excuse.Claim isLastForeignManager(Machine machine) {
    long own = world.machines.stream().filter(it -> it.isOwn() && it.isRaftMember()).count();
    return Excuse.LAST_FOREIGN_MANAGER.when(!machine.isOwn() && machine.isRaftMember() && own < 3);
  }

  /** Returns the excuses for a node that an upgrade or a takeover has not removed. */
  private Excuse.Claim[] whySkipped(
      Machine machine, long since, boolean isAutomatic, boolean hasStopped, Excuse.Claim other) {
    // Only an operator's command tries again after an earlier rollback.
    boolean anyCameBack =
        world.machines.launched.stream()
            .anyMatch(it -> it.cameBackAt >= (isAutomatic ? 0 : since) && it.ranFaultyAt >= since);
    return new Excuse.Claim[] {
      Excuse.MUST_STAY.when(machine.pinnedAt >= since || world.workloads.pins(machine)),
      isDownForLong(machine),
      Excuse.CAME_BACK.when(hasStopped && anyCameBack && machine.ranFaultyAt >= since),
      Excuse.FAILED_RELEASE.when(hasStopped && machine.ranFailedReleaseAt >= since),
      Excuse.MANAGER_WAITS.when(
          hasStopped && machine.isRaftMember() && world.workloads.stalledAt >= since),
      Excuse.OPERATOR.when(machine.chosenByOperator.isPresent()),
      Excuse.WOULD_OVERLOAD.when(
          hasStopped
              && !machine.isOwn()
              && machine.cameBackAt >= since
              && world.uses.couldOverloadAnother(machine)),
      Excuse.AT_MAXIMUM.when(hasStopped && machine.pool.tooFullToUpgradeAt >= since),
      Excuse.OUT_OF_TIME.when(hasStopped && machine.outOfTimeAt >= since),
      Excuse.LAST_TARGET.when(hasStopped && machine.lastTargetAt >= since),
      other
    };
  }

  private static Excuse.Claim isDownForLong(Machine machine) {
    return Excuse.DOWN_FOR_LONG.when(machine.is(Node.State.DOWN) && machine.wasKeptForLong);
  }

  private void report(Invariant invariant, String detail, String what, Excuse.Claim... excuses) {
    world.violations.report(invariant, detail, what, excuses);
  }
}
