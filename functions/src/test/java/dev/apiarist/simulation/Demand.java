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
  private static final int CPU_PERCENT = 50;
  private static final ZoneId ZONE = ZoneId.of("Europe/Berlin");

  /** From when until when its source last gave nothing. */
  long silentFrom = -1;

  long silentUntil = -1;

  private final World world;
  private final Line line;

  /** The necessary tasks, from each of these seconds on. */
  private final NavigableMap<Long, Integer> tasks = new TreeMap<>();

  Demand(World world, Line line) {
    this.world = world;
    this.line = line;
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

  Map<String, String> labels() {
    String name = line.text("name");
    Map<String, String> labels = new HashMap<>();
    labels.put("apiarist.scaleMin", String.valueOf(line.number("min", 1)));
    labels.put("apiarist.scaleMax", String.valueOf(max()));
    switch (line.text("scaleBy")) {
      case "cpu" -> labels.put("apiarist.cpu", CPU_PERCENT + "%");
      case "queue" -> labels.put("apiarist.queue", name);
      case "metric" -> {
        labels.put("apiarist.metric", "Shop " + name + " Sum");
        labels.put("apiarist.metricPerTask", String.valueOf(PER_TASK));
      }
      case "schedule" ->
          labels.put(
              "apiarist.schedule",
              "%d sat %s-%s %s"
                  .formatted(line.number("load", 0), clock("from"), clock("until"), ZONE));
      default -> throw new IllegalArgumentException("nothing to scale by: " + line);
    }
    return labels;
  }

  private LocalTime clock(String key) {
    return LocalTime.ofInstant(MutableClock.START.plusSeconds(minute(key)), ZONE);
  }

  int min() {
    return Math.max(line.number("min", 1), isBy("cpu") ? 1 : 0);
  }

  int max() {
    return line.number("max", 8);
  }

  /** How long replicas stay after they were last needed. */
  int window() {
    return isBy("queue") ? 300 : 900;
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

  /** The running tasks share the load. Each can use its reservation, or else one CPU. */
  Resources useOfOneTask(Workload workload) {
    long reserved = workload.service().currentRevision().template().reservation().milliCpus();
    double share = load() * CPU_PERCENT / 100 / Math.max(1, workload.running().size());
    return Resources.ofMilliAndMib(
        Math.round(Math.min(1, share) * (reserved > 0 ? reserved : 1000)), 64);
  }

  /** A little below the whole number, as real loads never hit it. */
  private double load() {
    return Math.max(0, tasks.floorEntry(world.now).getValue() - 0.2);
  }

  void step(Workload workload) {
    if (isSilent() && isBy("cpu")) {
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
