package dev.apiarist.simulation;

import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.Removal;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.Decision;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.Takeover;
import dev.apiarist.store.Upgrade;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Checks what Apiarist buys. */
final class CapacityChecks {
  /** A purchase this soon after a removal shows that the node was needed. */
  private static final int BOUGHT_BACK_WITHIN = 900;

  /** After this time without an event, the controller knows all that has happened. */
  private static final int CALM = 120;

  /** A new cluster runs its services after this time. */
  private static final int STARTED = 900;

  /** How often Apiarist has raised a desired capacity during the history. */
  int increases;

  private final World world;
  private String lastGrowth = "";
  private List<Workload> grewFor = List.of();
  private final List<Sale> sales = new ArrayList<>();

  /** By how many nodes a user has lowered each pool, less those that have left since. */
  private final Map<Pool, Integer> unwanted = new HashMap<>();

  /** When AWS showed that a user had last raised each pool. */
  private final Map<Pool, Long> raisedAt = new HashMap<>();

  private int soldUnused;

  /** A removal, and where the tasks that keep ending were at that time. */
  private record Sale(long at, Machine machine, List<String> restless) {}

  CapacityChecks(World world) {
    this.world = world;
  }

  void recorded(Decision decision) {
    if (decision.is(DecisionKind.UPGRADE) && decision.reason().contains("needs a higher max")) {
      world.machines.workers.stream()
          .filter(it -> decision.isAbout(it.name()) && it.isAtMaximum())
          .forEach(it -> it.tooFullToUpgradeAt = world.now);
    }
    if (decision.outcome() == Decision.Outcome.DONE && decision.inputs().containsKey("to")) {
      lastGrowth = decision.reason();
      grewFor =
          world.workloads.list().stream().filter(it -> decision.isAbout(it.toString())).toList();
    }
  }

  void grew(Pool pool) {
    increases += world.now >= World.HISTORY ? 1 : 0;
    checkMaximum(
        pool,
        "bought",
        Excuse.ONE_MORE.when(pool.view().desired() <= pool.view().max() + Group.REPLACEMENTS));
    // An increase takes back only the surplus instances of its own size.
    int surplus = pool.view().sizes().stream().mapToInt(Group::surplus).sum();
    unwanted.computeIfPresent(pool, (_, count) -> Math.min(count, surplus));
  }

  /** Apiarist has launched an instance. */
  void bought(Size size) {
    sales.removeIf(sale -> sale.at <= world.now - BOUGHT_BACK_WITHIN);
    boolean isForRelief = lastGrowth.contains("tasks of the hot node");
    for (Sale sale : sales) {
      if (lastGrowth.contains("no room for")
          && isCalm(sale)
          && (isForRelief ? wouldRelieve(sale.machine, size) : wouldHelp(sale.machine.pool))) {
        world.violations.report(
            Invariant.BOUGHT_BACK,
            lastGrowth.contains("headroom") ? "headroom" : "",
            "a node was removed at " + (sale.at - World.HISTORY) + ", and now " + lastGrowth,
            Excuse.RELIEF_WAITS.when(isForRelief && world.gate.closedAt >= sale.at));
      }
    }
  }

  void checkCeiling(Pool pool, Call.Caller caller) {
    world.violations.arm(Invariant.ABOVE_CEILING, pool.line.has("ceiling"));
    if (pool.dollarsLeft() < 0) {
      boolean replaces =
          caller == Call.Caller.CONTROLLER
              && (lastGrowth.contains("it gets new nodes that replace")
                  || lastGrowth.contains(": replacing ")
                  || lastGrowth.endsWith("fails its tasks"));
      world.violations.report(
          Invariant.ABOVE_CEILING,
          "",
          "%s costs $%.0f too much".formatted(pool.name(), -pool.dollarsLeft()),
          Excuse.TEMPORARY_NODE.when(replaces),
          Excuse.JUST_CHANGED.when(world.isUnseen(raisedAt.getOrDefault(pool, Long.MIN_VALUE))));
    }
  }

  /** A user has changed a desired capacity or its bounds. To undo that is not to undo Apiarist. */
  void changedByUser(Pool pool, int by) {
    unwanted.put(pool, Math.max(0, unwanted.getOrDefault(pool, 0) - by));
    if (by > 0) {
      raisedAt.put(pool, world.faults.shownAt());
    }
  }

  /** False if all tasks that wait need another pool, whose launches may have failed until now. */
  private boolean wouldHelp(Pool pool) {
    List<Task> pending =
        world.swarm.tasks().stream().filter(it -> it.isPending() && !isSurplus(it)).toList();
    return pending.isEmpty()
        || lastGrowth.contains("headroom")
        || pending.stream()
            .anyMatch(it -> world.services.suits(pool, world.workloads.of(it.service()), it));
  }

  /** Whether a task belongs to a surge whose service already runs its replicas. */
  private boolean isSurplus(Task pending) {
    Workload workload = world.workloads.of(pending.service());
    return workload.service().hasSurge()
        && !grewFor.contains(workload)
        && workload.running().size() >= workload.wanted;
  }

  /**
   * False if the tasks that are to leave a hot node need another pool, or a larger size. Relief
   * buys the cheapest size that has room for them.
   */
  private boolean wouldRelieve(Machine sold, Size bought) {
    return bought.dollarsPerHour() <= sold.size.dollarsPerHour()
        && grewFor.stream()
            .anyMatch(
                workload ->
                    workload.running().stream()
                        .anyMatch(task -> world.services.suits(sold.pool, workload, task)));
  }

  /** Returns the places of the tasks that keep ending, and that take room wherever they restart. */
  private List<String> restless() {
    return world.workloads.list().stream()
        .filter(it -> it.keepsEnding() && (it.line.has("cpu") || it.line.has("memory")))
        .flatMap(it -> it.tasks().stream().map(task -> it + "@" + task.node()))
        .sorted()
        .toList();
  }

  /** Whether nothing else has happened since before the removal, not even an upgrade. */
  private boolean isCalm(Sale sale) {
    return world.disturbedAt < sale.at - CALM
        && sale.restless.equals(restless())
        && !isUpgradingOrTakingOver();
  }

  private boolean isUpgradingOrTakingOver() {
    ControllerMemory memory = world.clients().memory();
    return Upgrade.running(memory).isPresent() || Takeover.running(memory).isPresent();
  }

  /** An unneeded node is different: Apiarist can keep it until the other moves have ended. */
  private boolean isSurplusAmidOtherMoves(Machine machine) {
    return machine
            .node
            .flatMap(it -> Removal.of(world.swarm.node(it.id)))
            .filter(it -> it.cause() == Removal.Cause.SURPLUS)
            .isPresent()
        && isUpgradingOrTakingOver();
  }

  /** After a user has lowered the maximum, the nodes that cannot leave stay. */
  void checkMaximumAtRest(Pool pool) {
    checkMaximum(
        pool,
        "kept",
        Excuse.MUST_STAY.when(
            world.story.all(Kind.BOUNDS).stream()
                    .anyMatch(it -> it.text("group").equals(pool.name()))
                && pool.view().desired() <= pool.view().instancesInDesiredCapacity()
                && nodes(world, pool).noneMatch(this::isFreeToLeave)),
        Excuse.STAYS_PAUSED.when(
            pool.view().desired() <= pool.view().max() + Group.REPLACEMENTS
                && nodes(world, pool).anyMatch(world.repairs::staysPaused)));
  }

  private boolean isFreeToLeave(Machine machine) {
    return machine.is(Node.State.READY)
        && machine.is(Node.Availability.ACTIVE)
        && machine.cameBackAt < 0
        && !hasTasksToMove(machine)
        && !world.workloads.pins(machine)
        && !isLastTarget(machine)
        && machine.pool.view().sizes().stream()
            .anyMatch(it -> it.member(machine.id()).isPresent() && it.desired() > it.min());
  }

  private void checkMaximum(Pool pool, String detail, Excuse.Claim... excuses) {
    var group = pool.view();
    world.violations.arm(
        Invariant.ABOVE_MAX, pool.role == Node.Role.WORKER && group.desired() >= group.max());
    if (group.desired() > group.max()) {
      String what =
          "%s has %d nodes, its maximum is %d".formatted(pool.name(), group.desired(), group.max());
      world.violations.report(Invariant.ABOVE_MAX, detail, what, excuses);
    }
  }

  void terminated(Machine machine) {
    if (machine.cause() != Machine.Cause.CHOSEN
        || !machine.isOwnWorker()
        || machine.isOutOfDate()
        || machine.hasLabel(LabelKeys.FAILING)) {
      return;
    }
    if (unwanted.getOrDefault(machine.pool, 0) > 0) {
      unwanted.merge(machine.pool, -1, Integer::sum);
    } else if (!isSurplusAmidOtherMoves(machine)) {
      sales.add(new Sale(world.now, machine, restless()));
      world.violations.arm(Invariant.BOUGHT_BACK, isCalm(sales.getLast()));
    }
    // Purchases suffice for the worst order in which Swarm can place the tasks, so some are spare.
    long used = world.machines.launched.stream().filter(it -> it.hasRunTasks).count();
    boolean wasSpare = world.now < World.HISTORY && !machine.hasRunTasks;
    world.violations.arm(Invariant.BOUGHT_TOO_MANY, wasSpare);
    if (wasSpare && ++soldUnused > used + 2) {
      world.violations.report(
          Invariant.BOUGHT_TOO_MANY,
          "",
          "%d nodes ran tasks, %d did not".formatted(used, soldUnused));
    }
  }

  /** Compares the price with that of a new cluster for the same services. */
  void checkCost() {
    double price = dollarsPerHour(world, _ -> true);
    if (world.violations.list().stream().anyMatch(it -> it.invariant().isPromise())
        || !isExpensive(price, lowestPrice())) {
      return;
    }
    World fresh = new World(sameServices());
    fresh.runUntil(STARTED);
    boolean runsAll =
        fresh.workloads.list().stream()
            .allMatch(it -> !it.isReplicated() || it.running().size() >= it.wanted);
    double compared = dollarsPerHour(fresh, _ -> true);
    Predicate<Machine> isAdvised = it -> it.pool.line.has("advise");
    Predicate<Machine> mustStay = isAdvised.or(world.workloads::pins);
    Predicate<Machine> isKept = mustStay.or(it -> it.chosenByOperator.isPresent());
    Predicate<Predicate<Machine>> explains =
        which -> !isExpensive(dollarsPerHour(world, which.negate()), compared);
    world.violations.arm(Invariant.COST, runsAll);
    if (runsAll && isExpensive(price, compared)) {
      world.violations.report(
          Invariant.COST,
          "",
          "it costs %.2f dollars an hour, a new cluster %.2f".formatted(price, compared),
          Excuse.ADVISE.when(explains.test(isAdvised)),
          Excuse.MUST_STAY.when(explains.test(mustStay)),
          Excuse.OPERATOR.when(explains.test(isKept)),
          Excuse.MORE_REQUESTED.when(
              explains.test(isKept.or(it -> world.lastingAlarms.askForMore(it.pool)))),
          Excuse.IN_DOUBT.when(explains.test(isKept.or(world.doubts::mayKeep))),
          Excuse.LAST_TARGET.when(explains.test(isKept.or(this::isLastTarget))),
          Excuse.THREE_NODES.when(!isExpensive(price - thirdNodes(fresh), compared)),
          Excuse.UNKNOWN_NEED.when(
              world.machines.stream().anyMatch(this::hasUnknownNeed)
                  && explains.test(isAdvised.or(this::hasTasksToMove))));
    }
  }

  /** The price of the third nodes that groups with sizes keep, and a new cluster does not buy. */
  private double thirdNodes(World fresh) {
    return world.machines.workers.stream()
        .filter(pool -> pool.line.has("sizes") && nodes(world, pool).count() == 3)
        .filter(pool -> nodes(fresh, pool).count() < 3)
        .filter(pool -> world.workloads.list().stream().anyMatch(it -> tasks(it, pool) >= 3))
        .mapToDouble(
            pool -> nodes(world, pool).mapToDouble(it -> it.size.dollarsPerHour()).min().orElse(0))
        .sum();
  }

  private static Stream<Machine> nodes(World world, Pool pool) {
    return world.machines.stream()
        .filter(it -> it.isOwnWorker() && it.pool.name().equals(pool.name()));
  }

  private long tasks(Workload workload, Pool pool) {
    return workload.running().stream()
        .filter(task -> workload.isReplicated() && nodes(world, pool).anyMatch(it -> it.has(task)))
        .count();
  }

  boolean isLastTarget(Machine machine) {
    return world.port.map(world.loadBalancer::registered).equals(Optional.of(Set.of(machine.id())));
  }

  private boolean hasTasksToMove(Machine machine) {
    return world.workloads.on(machine).stream().anyMatch(it -> !it.service().isGlobal());
  }

  private boolean hasUnknownNeed(Machine machine) {
    return world.workloads.on(machine).stream()
        .filter(it -> !it.service().isGlobal())
        .map(it -> it.service().currentRevision().template().reservation())
        .anyMatch(it -> it.nanoCpus() == 0 || it.memoryBytes() == 0);
  }

  private static boolean isExpensive(double price, double compared) {
    return price > 1.5 * compared + 2 * Size.SMALL.dollarsPerHour();
  }

  /** No cluster costs less than the nodes of its minimums. */
  private double lowestPrice() {
    return world.machines.workers.stream()
        .mapToDouble(
            pool -> pool.view().min() * pool.sizes.values().iterator().next().dollarsPerHour())
        .sum();
  }

  private Story sameServices() {
    List<Line> lines =
        new ArrayList<>(List.of(Line.parse("cluster managers=1").with("seed", world.seed)));
    for (Pool pool : world.machines.workers) {
      lines.add(
          pool.line.with("min", pool.view().min()).with("max", pool.view().max()).without("boot"));
    }
    for (Workload workload : world.workloads.list()) {
      long milliCpus =
          workload.service().currentRevision().template().reservation().nanoCpus() / 1_000_000;
      if (!workload.line.has("job")) {
        lines.add(
            workload
                .line
                .without("scaleBy")
                .with("replicas", workload.wanted)
                .with("cpu", milliCpus));
      }
    }
    return new Story(lines);
  }

  private static double dollarsPerHour(World world, Predicate<Machine> which) {
    return world.machines.stream()
        .filter(which.and(Machine::isOwnWorker))
        .mapToDouble(it -> it.size.dollarsPerHour())
        .sum();
  }
}
