package dev.apiarist.controller.load;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.load.UseTarget;
import dev.apiarist.cluster.use.CpuThreshold;
import dev.apiarist.cluster.use.LoadWatch;
import dev.apiarist.cluster.use.UsageReports;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.replicas.WakeThreshold;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Tells each node at which CPU its containers need more replicas. A node's item shows the
 * thresholds that it has, so only a change costs a call.
 */
final class NodeThresholds {
  /** All nodes of a service report its rise at the same moment, so a few wakes are enough. */
  private static final int WAKING_NODES = 3;

  /** Leaves time for the plan. The other nodes follow after the next reading. */
  private static final Duration TIME_PER_PASS = Duration.ofSeconds(2);

  private final ClusterClients clients;
  private final ClusterState state;
  private final Map<InstanceId, List<CpuThreshold>> thresholds = new HashMap<>();

  NodeThresholds(ClusterClients clients, ClusterState state) {
    this.clients = clients;
    this.state = state;
  }

  /** Returns the instances that have reported a rise of a service, if this pass has read them. */
  static List<InstanceId> withRise(ClusterState state, Service service) {
    List<InstanceId> instances = new ArrayList<>();
    for (Task task : state.tasksOf(service)) {
      Optional<InstanceId> instance = instanceOf(task, state);
      Map<String, Long> rises =
          instance.map(state.loadWatches()::get).map(LoadWatch::rises).orElse(Map.of());
      if (task.container().map(UsageReports::shortId).filter(rises::containsKey).isPresent()) {
        instances.add(instance.orElseThrow());
      }
    }
    return instances;
  }

  private static Optional<InstanceId> instanceOf(Task task, ClusterState state) {
    return task.node().flatMap(state::node).flatMap(Node::instance);
  }

  /**
   * Adds the thresholds for a service. Tasks that warm up get one only while the service grows: the
   * old tasks have already reported their rise, so only the new ones can show that it needs more.
   */
  void add(Service service, UseTarget target, WakeThreshold threshold) {
    List<Task> all =
        threshold.awaitsReplicas(clients.now())
            ? state.tasksOf(service).stream().filter(Task::isRunning).toList()
            : new UseDemand(clients.usage(), clients.clock(), state).warmTasks(service);
    Map<InstanceId, List<Task>> watched = new HashMap<>();
    for (Task task : all) {
      instanceOf(task, state)
          .filter(state.loadWatches()::containsKey)
          .ifPresent(it -> watched.computeIfAbsent(it, _ -> new ArrayList<>()).add(task));
    }
    double perTask = 1000 * target.perTask().doubleValue();
    double mean = meanMilliCpus(all);
    List<InstanceId> waking = wakingNodes(watched);
    watched.forEach(
        (instance, tasks) -> {
          long milliCpus =
              (long) Math.ceil(threshold.of(perTask, meanMilliCpus(tasks), mean, tasks.size()));
          thresholds
              .computeIfAbsent(instance, _ -> new ArrayList<>())
              .add(new CpuThreshold(containers(tasks), milliCpus, waking.contains(instance)));
        });
  }

  /** The nodes with the most tasks have the least noise. */
  private static List<InstanceId> wakingNodes(Map<InstanceId, List<Task>> watched) {
    Map<InstanceId, Integer> counts = new HashMap<>();
    watched.forEach((instance, tasks) -> counts.put(instance, tasks.size()));
    return counts.keySet().stream()
        .sorted(
            Comparator.<InstanceId, Integer>comparing(counts::get)
                .reversed()
                .thenComparing(InstanceId::value))
        .limit(WAKING_NODES)
        .toList();
  }

  private static List<String> containers(List<Task> tasks) {
    return tasks.stream()
        .flatMap(it -> it.container().map(UsageReports::shortId).stream())
        .toList();
  }

  private double meanMilliCpus(List<Task> tasks) {
    return tasks.stream()
        .flatMap(it -> state.usage().of(it).stream())
        .mapToLong(it -> it.current().milliCpus())
        .average()
        .orElse(0);
  }

  /** Writes the thresholds that have changed, and removes those of all other services. */
  void publish() {
    Instant until = clients.now().plus(TIME_PER_PASS);
    for (Map.Entry<InstanceId, LoadWatch> watch : state.loadWatches().entrySet()) {
      String text = CpuThreshold.write(thresholds.getOrDefault(watch.getKey(), List.of()));
      if (!text.equals(watch.getValue().thresholds()) && clients.now().isBefore(until)) {
        clients.usage().orElseThrow().setThresholds(watch.getValue().key(), text);
      }
    }
  }
}
