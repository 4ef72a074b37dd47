package dev.apiarist.simulation;

import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.Removal;
import dev.apiarist.cluster.use.Disk;
import dev.apiarist.cluster.use.UsageReports;
import dev.apiarist.cluster.use.UsageReports.Container;
import dev.apiarist.cluster.use.UsageReports.Report;
import dev.apiarist.fake.CpuWatcher;
import dev.apiarist.settings.UsePolicy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.LongSupplier;

/** What tasks and nodes really use, what the nodes report of it, and whom a removal overloads. */
final class Uses {
  /** What a node uses without tasks. */
  static final Resources IDLE = Resources.ofMilliAndMib(50, 400);

  /** How often nodes report. */
  static final int INTERVAL = 30;

  private static final long DISK_MIB = 30 << 10;
  private static final int FULL_DISK = 95;

  /** The CPU's peak is a mean of five minutes, so a plan sees a change that much later. */
  private static final int TIME_TO_NOTICE = 420;

  /** How long a node's memory must be nearly full before the node is hot. */
  private static final int HOT_AFTER = 120;

  /** A node that has got tasks of one that left, and how full it is now, or at a past peak. */
  private record Overload(
      Invariant invariant, Machine receiver, Machine left, long reportAt, LongSupplier percent) {}

  private record Fault(String kind, long until) {}

  private record Departure(long at, Instant time, List<Task> tasks) {}

  private final World world;
  private final Map<Machine, Fault> faults = new HashMap<>();
  private final Map<Machine, Departure> departures = new HashMap<>();
  private final List<Overload> overloads = new ArrayList<>();

  private final LoadWatchers watchers;

  /** Apart from the faults, so that noise does not change these. */
  private final Random noise;

  Uses(World world) {
    this.world = world;
    watchers = new LoadWatchers(world);
    noise = new Random(world.story.cluster().number("seed", 0));
    world.measuresUsage =
        world.story.cluster().has("measured")
            || world.story.all(Kind.SERVICE).stream().anyMatch(Demand::needsReports);
  }

  /**
   * Lets the reports of a machine be {@code missing}, {@code stale}, {@code huge} or {@code
   * foreign}.
   */
  void spoil(Machine machine, String kind, long until) {
    faults.put(machine, new Fault(kind, until));
  }

  private String fault(Machine machine) {
    Fault fault = faults.get(machine);
    return fault == null || fault.until <= world.now ? "" : fault.kind;
  }

  /** The controller drops a report that is too old or impossible. */
  boolean isSilent(Machine machine) {
    return List.of("missing", "stale", "huge").contains(fault(machine));
  }

  boolean reportsTruly(Machine machine) {
    return world.measuresUsage
        && machine.isOwn()
        && machine.node.isPresent()
        && machine.isUp(world.now)
        && fault(machine).isEmpty();
  }

  /** Returns what a machine and its tasks would use now if it were large enough. */
  Resources demand(Machine machine) {
    return demand(running().stream().filter(machine::has).toList());
  }

  Resources demand(List<Task> tasks) {
    return tasks.stream().map(this::demand).reduce(IDLE, Resources::plus);
  }

  private Resources demand(Task task) {
    Workload workload = world.workloads.of(task.service());
    boolean spins =
        world.now >= World.HISTORY
            && task.slot() > 0
            && task.slot() <= workload.line.number("spinning", 0);
    return spins
        ? workload.limitedUse().max(Resources.ofMilliAndMib(2000, 0))
        : workload.limitedUse();
  }

  private List<Task> running() {
    return world.swarm.containers();
  }

  void step() {
    checkOverloads();
    if (!world.measuresUsage) {
      return;
    }
    if (world.now % CpuWatcher.INTERVAL == 0) {
      world.machines.stream()
          .filter(this::reportsTruly)
          .toList()
          .forEach(it -> watchers.sample(it, () -> sample(it)));
    }
    if (world.now % INTERVAL == 0) {
      report();
    }
  }

  private Map<String, Long> sample(Machine machine) {
    List<Task> tasks = running().stream().filter(machine::has).toList();
    double share = cpuShare(machine, demand(tasks));
    Map<String, Long> milliCpus = new HashMap<>();
    tasks.forEach(
        it ->
            milliCpus.put(
                name(it),
                (long) (share * noise(it, CpuWatcher.INTERVAL) * demand(it).milliCpus())));
    return milliCpus;
  }

  private double cpuShare(Machine machine, Resources demand) {
    return Math.min(1, (double) size(machine).nanoCpus() / demand.nanoCpus());
  }

  /** Returns the factor by which a task's mean over some seconds differs from its load. */
  private double noise(Task task, int seconds) {
    double deviation = world.workloads.of(task.service()).line.number("noise", 0) / 100.0;
    return deviation == 0
        ? 1
        : Math.max(
            0,
            1
                + deviation
                    * noise.nextGaussian()
                    * Math.sqrt((double) CpuWatcher.INTERVAL / seconds));
  }

  private void report() {
    Map<NodeId, List<Task>> tasks = new HashMap<>();
    running()
        .forEach(
            it -> tasks.computeIfAbsent(it.node().orElseThrow(), _ -> new ArrayList<>()).add(it));
    world.machines.stream()
        .filter(it -> it.isOwn() && it.node.isPresent() && it.isUp(world.now))
        .forEach(it -> report(it, tasks.getOrDefault(it.node.orElseThrow().id, List.of())));
    world.peaks.endReports();
  }

  /** On a full node everything gets the same share of its demand. */
  private void report(Machine machine, List<Task> tasks) {
    Resources size = size(machine);
    Resources demand = demand(tasks);
    double cpu = cpuShare(machine, demand);
    double memory = Math.min(1, (double) size.memoryBytes() / demand.memoryBytes());
    Map<String, Container> containers = new HashMap<>();
    Map<ServiceId, Resources> uses = new HashMap<>();
    for (Task task : tasks) {
      Resources own = demand(task);
      Resources granted =
          new Resources(
              (long) (cpu * noise(task, INTERVAL) * own.nanoCpus()),
              (long) (memory * own.memoryBytes()));
      long cache = world.workloads.of(task.service()).line.number("useCache", 0);
      containers.put(name(task), new Container(granted, cache << 20));
      uses.put(task.service(), granted);
    }
    Instant at = world.clock.instant();
    Resources total = demand.min(size);
    String fault = fault(machine);
    switch (fault) {
      case "" -> world.peaks.reported(machine, uses);
      case "missing" -> {
        return;
      }
      case "stale" -> {
        at = at.minusSeconds(600);
        total = IDLE;
        containers.replaceAll((_, _) -> new Container(Resources.NONE, 0));
      }
      case "huge" -> {
        total = new Resources(1000 * size.nanoCpus(), 1000 * size.memoryBytes());
        containers.replaceAll((_, _) -> new Container(size.plus(size), Long.MAX_VALUE));
      }
      case "foreign" ->
          running().forEach(it -> containers.putIfAbsent(name(it), new Container(size, 0)));
      default -> throw new IllegalArgumentException("unknown fault of reports: " + fault);
    }
    int disk = diskPercent(machine, tasks);
    if (disk >= FULL_DISK) {
      world.repairs.suspect(machine);
    }
    watchers.send(
        machine,
        new Report(
            at,
            total,
            containers,
            Set.of(),
            Optional.of(new Disk(disk, (100 - disk) * DISK_MIB / 100, 1))));
  }

  private int diskPercent(Machine machine, List<Task> tasks) {
    return tasks.stream()
        .mapToInt(it -> world.workloads.of(it.service()).line.number("useDisk", 0))
        .reduce(world.badDays.diskPercent(machine), Math::max);
  }

  private static String name(Task task) {
    return UsageReports.shortId(task.container().orElseThrow());
  }

  private Resources size(Machine machine) {
    return machine.node.orElseThrow().resources;
  }

  /** A machine was paused or drained, or is active again. */
  void availabilityChanged(Machine machine) {
    if (!world.measuresUsage) {
      return;
    }
    boolean isChosen =
        world.swarm.view().nodes().stream()
            .filter(it -> it.isBoundTo(machine.id()))
            .flatMap(it -> Removal.of(it).stream())
            .findFirst()
            .filter(it -> it.cause() == Removal.Cause.UNNEEDED)
            .isPresent();
    if (!isChosen) {
      departures.remove(machine);
    } else {
      departures.computeIfAbsent(
          machine,
          _ ->
              new Departure(
                  world.now,
                  world.clock.instant(),
                  running().stream().filter(machine::has).toList()));
    }
  }

  /**
   * Checks the nodes that got the tasks of a node which Apiarist chose. The real order need not be
   * among the simulated ones, so a node may exceed {@code maxUse}, but must not be hot. Until a
   * surge ends, a node may run an additional task beside the replacement of the drained one. That
   * makes it hot only if it lasts.
   */
  void terminated(Machine machine) {
    Departure left = departures.remove(machine);
    if (left == null || world.disturbedAt > left.at - TIME_TO_NOTICE) {
      return;
    }
    world.violations.arm(
        Invariant.OVERLOADED,
        left.tasks.stream().anyMatch(it -> world.workloads.of(it.service()).isReplicated()));
    boolean isSurging =
        world.workloads.list().stream()
            .filter(
                workload -> left.tasks.stream().anyMatch(it -> it.service().equals(workload.id)))
            .anyMatch(workload -> workload.service().hasSurge());
    long reportAt = world.now + (isSurging ? HOT_AFTER : 0);
    running().stream()
        .filter(task -> task.createdAt().filter(it -> !it.isBefore(left.time)).isPresent())
        .filter(task -> world.workloads.of(task.service()).isReplicated())
        // Swarm restarts such tasks on any node, also without a removal.
        .filter(task -> !world.workloads.of(task.service()).keepsEnding())
        .filter(task -> left.tasks.stream().anyMatch(it -> it.service().equals(task.service())))
        .map(task -> world.machines.of(task.node().orElseThrow()))
        .distinct()
        .forEach(
            receiver -> {
              LongSupplier now = () -> percent(receiver);
              LongSupplier atPeak = () -> world.peaks.percent(receiver, left.at);
              world.violations.arm(Invariant.PEAK_FORGOTTEN, atPeak.getAsLong() > now.getAsLong());
              overloads.add(new Overload(Invariant.OVERLOADED, receiver, machine, reportAt, now));
              overloads.add(
                  new Overload(Invariant.PEAK_FORGOTTEN, receiver, machine, reportAt, atPeak));
            });
    checkOverloads();
  }

  private void checkOverloads() {
    overloads.removeIf(
        it -> it.receiver.node.isEmpty() || it.percent.getAsLong() <= UsePolicy.HOT_PERCENT);
    List<Overload> due = overloads.stream().filter(it -> it.reportAt <= world.now).toList();
    overloads.removeAll(due);
    for (Overload it : due) {
      world.violations.report(
          it.invariant,
          "",
          it.receiver + " needs " + it.percent.getAsLong() + " % with the tasks of " + it.left);
    }
  }

  /**
   * Whether another node would exceed {@code maxUse} with all the tasks of a machine, at their
   * peaks.
   */
  boolean couldOverloadAnother(Machine machine) {
    double most = UsePolicy.DEFAULT.maxShare();
    return world.measuresUsage
        && world.machines.stream()
            .filter(it -> !it.equals(machine) && it.node.isPresent())
            .anyMatch(
                other -> {
                  Resources both =
                      running().stream()
                          .filter(it -> machine.has(it) || other.has(it))
                          .map(it -> demand(it).max(world.peaks.highest(it.service())))
                          .reduce(IDLE, Resources::plus);
                  return both.nanoCpus() > most * size(other).nanoCpus()
                      || both.memoryBytes() > most * size(other).memoryBytes();
                });
  }

  /** Returns the higher share of a machine's CPU and memory that its tasks demand. */
  long percent(Machine machine) {
    return percent(machine, demand(machine));
  }

  long percent(Machine machine, Resources demand) {
    Resources size = size(machine);
    return Math.max(
        100 * demand.nanoCpus() / size.nanoCpus(), 100 * demand.memoryBytes() / size.memoryBytes());
  }
}
