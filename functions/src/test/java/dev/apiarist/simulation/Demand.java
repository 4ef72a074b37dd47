package dev.apiarist.simulation;

import dev.apiarist.cluster.Resources;
import dev.apiarist.fake.MutableClock;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** How many tasks a service with scaling labels really needs, and what its source shows of that. */
final class Demand {
  private static final int PER_TASK = 5;
  private static final int PERCENT = 50;
  private static final String FIRST = "-first";
  private static final ZoneId ZONE = ZoneId.of("Europe/Berlin");

  /** From when until when its source last gave nothing. */
  long silentFrom = -1;

  long silentUntil = -1;

  private final World world;
  private final Workload workload;
  private final Line line;

  /** The necessary tasks, from each of these seconds on. */
  private final NavigableMap<Long, Integer> tasks = new TreeMap<>();

  Demand(World world, Workload workload) {
    this.world = world;
    this.workload = workload;
    this.line = workload.line;
    int load = line.number("load", 0);
    tasks.put(0L, isBy("schedule") ? 0 : load);
    if (isBy("schedule")) {
      tasks.put(minute("from"), load);
      tasks.put(minute("until"), 0);
      world.disturbedAt = Math.max(world.disturbedAt, minute("until"));
    }
  }

  private long minute(String key) {
    return (World.HISTORY + line.number(key, key.equals("from") ? 0 : 600)) / 60 * 60L;
  }

  boolean isBy(String source) {
    return line.text("scaleBy").equals(source);
  }

  /** Whether its load shows in the use of its tasks. */
  boolean isByUse() {
    return isBy("cpu") || isBy("memory");
  }

  static boolean needsReports(Line line) {
    return line.text("scaleBy").equals("cpu") || hasMemoryTarget(line);
  }

  private static boolean hasMemoryTarget(Line line) {
    return line.text("scaleBy").equals("memory") || line.has("memoryTarget");
  }

  Map<String, String> labels() {
    Map<String, String> labels = new HashMap<>();
    labels.put("apiarist.scaleMin", String.valueOf(line.number("min", 1)));
    labels.put("apiarist.scaleMax", String.valueOf(max()));
    if (line.has("noReserve")) {
      labels.put("apiarist.reserve", "off");
    }
    switch (line.text("scaleBy")) {
      case "cpu" -> labels.put("apiarist.cpu", line.number("cpuTarget", PERCENT) + "%");
      case "memory" -> {}
      case "queue" -> sources().forEach((number, it) -> labels.put("apiarist.queue" + number, it));
      case "metric" -> {
        sources()
            .forEach((number, it) -> labels.put("apiarist.metric" + number, "Shop " + it + " Sum"));
        labels.put("apiarist.metricPerTask", String.valueOf(PER_TASK));
      }
      case "schedule" ->
          labels.put(
              "apiarist.schedule",
              "%d sat %s-%s %s"
                  .formatted(line.number("load", 0), clock("from"), clock("until"), ZONE));
      default -> throw new IllegalArgumentException("nothing to scale by: " + line);
    }
    if (hasMemoryTarget(line)) {
      labels.put("apiarist.memory", line.number("memoryTarget", PERCENT) + "%");
    }
    return labels;
  }

  /** Returns the names of its queues or metrics, by the endings of their labels. */
  private Map<String, String> sources() {
    String name = line.text("name");
    return line.has("numbered") ? Map.of(".1", name + FIRST, ".2", name) : Map.of("", name);
  }

  private LocalTime clock(String key) {
    return LocalTime.ofInstant(MutableClock.START.plusSeconds(minute(key)), ZONE);
  }

  int min() {
    return Math.max(line.number("min", 1), isByUse() || workload.hasUnpinnedVolume() ? 1 : 0);
  }

  int max() {
    return line.number("max", 8);
  }

  /** How long replicas stay after they were last needed. */
  int window() {
    return isBy("queue") && !hasMemoryTarget(line) ? 300 : 900;
  }

  void play(Line event) {
    if (event.kind() == Kind.LOAD) {
      tasks.put(world.now, event.number("to", 0));
    } else {
      silentFrom = isSilent() ? silentFrom : world.now;
      silentUntil = Math.max(silentUntil, world.now + event.duration());
    }
  }

  boolean isSilent() {
    return world.now < silentUntil;
  }

  /** Returns the most replicas that were necessary since a second, within the bounds. */
  int highestSince(long second) {
    int highest =
        tasks.subMap(tasks.floorKey(Math.max(0, second)), true, world.now, true).values().stream()
            .reduce(0, Math::max);
    return Math.clamp(highest, Math.min(min(), max()), max());
  }

  /** The running tasks share the load, so that as many as it needs are at their target. */
  Resources useOfOneTask() {
    double share = load() / Math.max(1, workload.running().size());
    if (isBy("memory")) {
      long shared = Math.round(share * Math.max(0, memoryTarget() - idleMemory()));
      return Resources.ofMilliAndMib(line.number("useCpu", 0), idleMemory() + shared);
    }
    // Without a limit, a task can use its reservation, or else one CPU.
    long reserved = reservation().milliCpus();
    long full = reserved > 0 ? reserved : Math.min(1000, line.number("cpuLimit", 1000));
    long wanted = Math.round(share * line.number("cpuTarget", PERCENT) / 100 * full);
    return Resources.ofMilliAndMib(
        line.has("cpuLimit") ? wanted : Math.min(full, wanted), idleMemory());
  }

  /** Whether its load needs more CPU than its serving tasks reserve. */
  boolean lacksCpu() {
    return load() * line.number("cpuTarget", PERCENT) / 100 > workload.serving().size();
  }

  private Resources reservation() {
    return workload.service().currentRevision().template().reservation();
  }

  private int idleMemory() {
    return line.number("useMemory", isByUse() ? 64 : 0);
  }

  private double memoryTarget() {
    return reservation().memoryMib() * line.number("memoryTarget", PERCENT) / 100.0;
  }

  /** Whether no number of replicas brings its tasks' memory to the target. */
  boolean isIdleAboveTarget() {
    return hasMemoryTarget(line) && idleMemory() > memoryTarget();
  }

  /** Returns the memory that a task uses now, as a multiple of its target. */
  double memoryToTarget() {
    return workload.limitedUse().memoryMib() / memoryTarget();
  }

  /** A little below the whole number, as real loads never hit it. */
  private double load() {
    return Math.max(0, tasks.floorEntry(world.now).getValue() - 0.2);
  }

  void step() {
    if (line.has("numbered")) {
      world.loads.set(line.text("name") + FIRST, 0);
    }
    if (isSilent() && isByUse()) {
      workload.running().stream()
          .map(task -> world.machines.of(task.node().orElseThrow()))
          .forEach(machine -> world.uses.spoil(machine, "missing", silentUntil));
    } else if (isSilent()) {
      world.loads.remove(line.text("name"));
    } else {
      world.loads.set(line.text("name"), Math.rint(load() * PER_TASK));
    }
  }
}
