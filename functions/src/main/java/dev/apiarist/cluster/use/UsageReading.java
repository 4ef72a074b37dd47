package dev.apiarist.cluster.use;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.use.Usage.NodeUse;
import dev.apiarist.cluster.use.Usage.Peak;
import dev.apiarist.cluster.use.Usage.TaskUse;
import dev.apiarist.cluster.use.UsageReports.Container;
import dev.apiarist.cluster.use.UsageReports.Report;
import dev.apiarist.settings.UsePolicy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What can be believed of the nodes' reports at one moment. */
public final class UsageReading {
  /** A report that is older, or as far in the future, is missing. */
  public static final Duration STALE_AFTER = Duration.ofSeconds(90);

  /** Counters are not read at the same instant, so a value can exceed the node's size a little. */
  private static final double PLAUSIBLE = 1.25;

  final SwarmState swarm;
  final Instant at;
  final Map<NodeId, Resources> nodes = new HashMap<>();
  final Map<String, TaskUse> tasks = new HashMap<>();
  final Map<ServiceId, List<Resources>> services = new HashMap<>();
  final Map<NodeId, Set<String>> killed = new HashMap<>();
  private final Map<NodeId, Report> reports;
  private final Map<NodeId, Disk> disks = new HashMap<>();
  private final Map<InstanceId, Map<String, VolumeSpace>> volumes = new HashMap<>();
  private final Map<InstanceId, LoadWatch> watches = new LinkedHashMap<>();

  /** What each node uses outside its tasks. It is unknown while a running task has no value. */
  final Map<NodeId, Resources> overhead = new HashMap<>();

  /** Takes the reports of the instances that are bound to nodes. */
  public static UsageReading ofInstances(
      Map<InstanceId, Report> reports, SwarmState swarm, Instant now) {
    Map<NodeId, Report> byNode = new HashMap<>();
    for (Node node : swarm.nodes()) {
      node.instance()
          .filter(node::isBoundTo)
          .map(reports::get)
          .ifPresent(report -> byNode.put(node.id(), report));
    }
    return new UsageReading(byNode, swarm, now);
  }

  public UsageReading(Map<NodeId, Report> reports, SwarmState swarm, Instant now) {
    this(reports, swarm, now, false);
  }

  private UsageReading(
      Map<NodeId, Report> reports, SwarmState swarm, Instant now, boolean withRises) {
    this.reports = reports;
    this.swarm = swarm;
    this.at = now;
    Map<NodeId, List<Task>> placed = new HashMap<>();
    for (Task task : swarm.tasks()) {
      if (task.holdsResources()) {
        placed.computeIfAbsent(task.node().orElseThrow(), _ -> new ArrayList<>()).add(task);
      }
    }
    for (Node node : swarm.nodes()) {
      Report report = reports.get(node.id());
      if (report != null
          && node.state() != Node.State.DOWN
          && Duration.between(report.at(), now).abs().compareTo(STALE_AFTER) <= 0
          && isPlausible(report.node(), node)) {
        List<Task> own = placed.getOrDefault(node.id(), List.of());
        read(node, report, own);
        if (withRises && nodes.containsKey(node.id())) {
          report.watch().ifPresent(watch -> own.forEach(task -> raise(node, task, watch)));
        }
      }
    }
  }

  /** Returns this reading with the CPU of the last seconds, where that has risen. */
  public UsageReading withRises() {
    return new UsageReading(reports, swarm, at, true);
  }

  /** On a full node, the task takes its CPU from others. So the sum may exceed the node's size. */
  private void raise(Node node, Task task, LoadWatch watch) {
    TaskUse before = tasks.get(task.id());
    Long rise = task.container().map(UsageReports::shortId).map(watch.rises()::get).orElse(null);
    if (before != null && rise != null && rise > before.current().milliCpus()) {
      Resources more = Resources.ofMilliAndMib(rise - before.current().milliCpus(), 0);
      tasks.put(
          task.id(), new TaskUse(capped(before.current().plus(more), node), before.cacheBytes()));
      nodes.merge(node.id(), more, (total, added) -> capped(total.plus(added), node));
    }
  }

  private void read(Node node, Report report, List<Task> placed) {
    node.instance().ifPresent(it -> volumes.put(it, report.volumes()));
    node.instance().ifPresent(it -> report.watch().ifPresent(watch -> watches.put(it, watch)));
    Resources sum = Resources.NONE;
    Map<String, TaskUse> values = new HashMap<>();
    boolean isComplete = true;
    for (Task task : placed) {
      Container container =
          task.container().map(UsageReports::shortId).map(report.containers()::get).orElse(null);
      if (container != null && isPlausible(container.use(), node)) {
        Resources use = capped(container.use(), node);
        long cache = Math.min(container.cacheBytes(), node.resources().memoryBytes());
        values.put(task.id(), new TaskUse(use, cache >> 20 << 20));
        sum = sum.plus(use);
      } else if (task.state() == Task.State.RUNNING) {
        isComplete = false;
      }
    }
    if (!isPlausible(sum, node)) {
      return;
    }
    Resources total = capped(report.node(), node);
    nodes.put(node.id(), total);
    killed.put(node.id(), report.killed());
    report.disk().ifPresent(it -> disks.put(node.id(), it));
    tasks.putAll(values);
    for (Task task : placed) {
      TaskUse use = values.get(task.id());
      if (use != null) {
        services.computeIfAbsent(task.service(), _ -> new ArrayList<>()).add(use.current());
      }
    }
    if (isComplete) {
      overhead.put(
          node.id(),
          new Resources(
              Math.max(0, total.nanoCpus() - sum.nanoCpus()),
              Math.max(0, total.memoryBytes() - sum.memoryBytes())));
    }
  }

  /** Returns the block volumes that each instance has mounted, by name. */
  public Map<InstanceId, Map<String, VolumeSpace>> volumes() {
    return Map.copyOf(volumes);
  }

  /** Returns what each instance watches between its reports. */
  public Map<InstanceId, LoadWatch> watches() {
    return Collections.unmodifiableMap(watches);
  }

  /** Returns this reading alone, which then stands in for the peaks. */
  public Usage momentary() {
    Map<NodeId, NodeUse> used = new HashMap<>();
    for (Node node : swarm.nodes()) {
      use(node, Optional.empty(), Optional.empty()).ifPresent(it -> used.put(node.id(), it));
    }
    Map<ServiceId, Peak> peaks = new HashMap<>();
    services.forEach((id, all) -> peaks.put(id, new Peak(highest(all), true)));
    return new Usage(true, used, tasks, peaks, overhead, Map.of(), Map.of(), Usage.Curves.NONE);
  }

  /** Returns the use of a node that was hot since these times, if it was. */
  Optional<NodeUse> use(Node node, Optional<Instant> cpuHot, Optional<Instant> memoryHot) {
    Resources size = node.resources();
    return Optional.ofNullable(nodes.get(node.id()))
        .map(
            it ->
                new NodeUse(
                    it,
                    hotSince(it.nanoCpus(), size.nanoCpus(), cpuHot),
                    hotSince(it.memoryBytes(), size.memoryBytes(), memoryHot),
                    Optional.ofNullable(disks.get(node.id()))));
  }

  private Optional<Instant> hotSince(long used, long size, Optional<Instant> before) {
    return used > size / 100 * UsePolicy.HOT_PERCENT
        ? Optional.of(before.orElse(at))
        : Optional.empty();
  }

  /** Whether a task has run for so long that its node's report should have it. */
  public static boolean isMeasurable(Task task, Instant now) {
    return task.isRunning()
        && task.statusUpdatedAt().filter(now.minus(STALE_AFTER)::isBefore).isEmpty();
  }

  static Resources highest(List<Resources> all) {
    return all.stream().reduce(Resources.NONE, Resources::max);
  }

  private static boolean isPlausible(Resources use, Node node) {
    return use.nanoCpus() <= PLAUSIBLE * node.resources().nanoCpus()
        && use.memoryBytes() <= PLAUSIBLE * node.resources().memoryBytes();
  }

  /** Rounds as snapshots and the history do, so that all of them give the same plan. */
  private static Resources capped(Resources use, Node node) {
    Resources capped = use.min(node.resources());
    return Resources.ofMilliAndMib(capped.milliCpus(), capped.memoryMib());
  }
}
