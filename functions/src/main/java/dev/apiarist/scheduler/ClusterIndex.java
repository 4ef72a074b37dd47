package dev.apiarist.scheduler;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskSpecRevision;
import dev.apiarist.cluster.TaskTemplate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * An index of a swarm for fast simulation: nodes, services, resource kinds and ports are numbered,
 * so that their data fits in arrays.
 *
 * <p>It is built once per swarm and shared by all its scenarios. Scenarios add numbers for new
 * ports and resource kinds. It is therefore not thread-safe.
 */
final class ClusterIndex {
  /** The scheduler ignores older failures (moby/swarmkit {@code scheduler.go}). */
  private static final Duration FAILURE_WINDOW = Duration.ofMinutes(5);

  final List<Node> nodes;
  final boolean[] isSchedulable;
  final Map<NodeId, Integer> nodeIndexes = new HashMap<>();
  final Map<ServiceId, Service> services = new LinkedHashMap<>();
  final List<Service> globalServices;
  final Map<ServiceId, Integer> serviceIndexes = new HashMap<>();
  final Map<EligibleNodes.Needs, Integer> needsIndexes = new HashMap<>();
  final Map<String, Integer> resourceKinds = new HashMap<>();
  final Map<TaskTemplate.HostPort, Integer> hostPorts = new HashMap<>();
  final NodeResources resources;
  final StaticFilters staticFilters;
  final VolumeUsage volumes;

  /** The number of block volumes that the tasks of each node use. */
  final int[] attachments;

  final Map<TaskSpecRevision, List<Task>> pendingTasks = new LinkedHashMap<>();

  /** The pending tasks of global services, which are already assigned to a node. */
  final List<Task> preassignedTasks = new ArrayList<>();

  private final Map<TaskSpecRevision, IndexedRequirements> requirements = new HashMap<>();
  private final NodeList[] activeNodes;
  private final Map<NodeId, List<Task>> activeTasks = new HashMap<>();
  private final Map<TaskSpecRevision, int[]> failures = new HashMap<>();

  ClusterIndex(SwarmState swarm, Instant now) {
    nodes = swarm.nodes();
    isSchedulable = new boolean[nodes.size()];
    for (Node node : nodes) {
      isSchedulable[nodeIndexes.size()] = node.isSchedulable();
      nodeIndexes.put(node.id(), nodeIndexes.size());
      node.resources().generic().forEach(it -> indexOf(resourceKinds, it.kind()));
    }
    swarm.services().forEach(service -> services.put(service.id(), service));
    globalServices =
        services.values().stream().filter(it -> it.mode() == Service.Mode.GLOBAL).toList();
    swarm.tasks().forEach(task -> requirements(task.revision()));
    resources = new NodeResources(nodes.size(), resourceKinds.size(), hostPorts.size());
    for (int node = 0; node < nodes.size(); node++) {
      resources.setCapacity(node, nodes.get(node), resourceKinds);
    }
    staticFilters = new StaticFilters(nodes);
    volumes = new VolumeUsage(swarm.volumes());
    attachments = new int[nodes.size()];
    activeNodes = new NodeList[serviceIndexes.size()];
    Arrays.setAll(activeNodes, _ -> new NodeList());
    swarm.tasks().forEach(this::addTask);
    Instant since = now.minus(FAILURE_WINDOW);
    swarm.tasks().stream()
        .filter(Task::hasFailed)
        .filter(task -> task.statusUpdatedAt().filter(time -> !time.isBefore(since)).isPresent())
        .forEach(this::countFailure);
  }

  private void addTask(Task task) {
    Integer node = task.node().map(nodeIndexes::get).orElse(null);
    if (task.isPending()) {
      if (!services.containsKey(task.service())) {
        // Swarm drops tasks without a service. Docker 20.10 leaves them behind when a job is
        // removed.
        return;
      }
      pendingTasks.computeIfAbsent(task.revision(), it -> new ArrayList<>()).add(task);
    } else if (task.isPendingOnItsNode() && node != null) {
      preassignedTasks.add(task);
    } else if (task.holdsResources() && node != null) {
      addPlacedTask(task, node);
    }
  }

  private void addPlacedTask(Task task, int node) {
    IndexedRequirements needs = requirements(task.revision());
    resources.addTask(node, needs, task.isActive());
    attachments[node] += needs.attachments;
    volumes.addRunningTask(task, node);
    if (task.isActive()) {
      activeNodes[needs.service].add(node);
      activeTasks.computeIfAbsent(nodes.get(node).id(), it -> new ArrayList<>()).add(task);
    }
  }

  /**
   * Counts a failure against its node. Failures of global services do not count, because the
   * scheduler does not choose their nodes.
   */
  private void countFailure(Task failed) {
    Integer node = failed.node().map(nodeIndexes::get).orElse(null);
    Service service = services.get(failed.service());
    if (node != null && service != null && !service.isGlobal()) {
      failures.computeIfAbsent(failed.revision(), it -> new int[nodes.size()])[node]++;
    }
  }

  /** Returns the index of an element. New elements get the next free index. */
  static <T> int indexOf(Map<T, Integer> indexes, T element) {
    return indexes.computeIfAbsent(element, it -> indexes.size());
  }

  int indexOf(NodeId node) {
    return Objects.requireNonNull(nodeIndexes.get(node));
  }

  IndexedRequirements requirements(TaskSpecRevision revision) {
    return requirements.computeIfAbsent(revision, it -> new IndexedRequirements(it, this));
  }

  NodeList copyActiveNodes(int service) {
    return service < activeNodes.length ? activeNodes[service].copy() : new NodeList();
  }

  /**
   * Returns the number of recent failures of a revision on each node. The array is empty when there
   * are none.
   */
  int[] failuresPerNode(TaskSpecRevision revision) {
    return failures.getOrDefault(revision, new int[0]);
  }

  List<Task> activeTasksOn(NodeId node) {
    return activeTasks.getOrDefault(node, List.of());
  }
}
