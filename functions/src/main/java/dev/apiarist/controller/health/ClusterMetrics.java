package dev.apiarist.controller.health;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.Pool;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;

/** The metrics of all pools and services, sorted by name. */
public record ClusterMetrics(List<GroupMetrics> groups, List<ServiceMetrics> services) {
  /** The pending tasks need a node of the pool with this name. */
  public static ClusterMetrics of(List<Group> groups, SwarmState swarm, Map<String, Long> pending) {
    Map<NodeId, Resources> reserved = new HashMap<>();
    for (Task task : swarm.tasks()) {
      if (task.holdsResources()) {
        task.node().ifPresent(it -> reserved.merge(it, task.reservation(), Resources::plus));
      }
    }
    return new ClusterMetrics(
        Pool.of(groups).stream()
            .sorted(Comparator.comparing(Pool::name))
            .map(
                pool ->
                    measure(
                        pool,
                        nodesOf(pool, swarm.nodes()),
                        reserved,
                        pending.getOrDefault(pool.name(), 0L)))
            .toList(),
        services(swarm.services(), swarm.tasks()));
  }

  private static GroupMetrics measure(
      Pool pool, List<Node> nodes, Map<NodeId, Resources> reserved, long pending) {
    List<Node> schedulable = nodes.stream().filter(Node::isSchedulable).toList();
    return new GroupMetrics(
        pool.name(),
        schedulable.size(),
        countLaunching(pool),
        pool.members().stream().filter(Group.Member::isTerminating).count(),
        nodes.stream()
            .filter(node -> node.availability() == Node.Availability.DRAIN)
            .filter(node -> node.state() != Node.State.DOWN)
            .count(),
        nodes.stream().filter(node -> node.state() == Node.State.DOWN).count(),
        schedulable.stream().map(Node::resources).reduce(Resources.NONE, Resources::plus),
        schedulable.stream()
            .map(node -> reserved.getOrDefault(node.id(), Resources.NONE))
            .reduce(Resources.NONE, Resources::plus),
        pending);
  }

  /** Counts launching instances and those that Auto Scaling has not launched yet. */
  private static long countLaunching(Pool pool) {
    long launching = pool.members().stream().filter(Group.Member::isLaunching).count();
    long present = pool.instancesInDesiredCapacity();
    return launching + Math.max(0, pool.desired() - present);
  }

  private static List<ServiceMetrics> services(List<Service> services, List<Task> tasks) {
    Map<ServiceId, Long> running =
        tasks.stream()
            .filter(Task::isAtWork)
            .collect(Collectors.groupingBy(Task::service, Collectors.counting()));
    return services.stream()
        // Each has a new name, and CloudWatch charges for each name.
        .filter(service -> !service.isOneOff())
        .sorted(Comparator.comparing(Service::name))
        .map(
            service ->
                new ServiceMetrics(
                    service.name(), service.replicas(), running.getOrDefault(service.id(), 0L)))
        .toList();
  }

  /** Includes nodes with the group's engine label whose instance is gone. */
  public static List<Node> nodesOf(Pool pool, List<Node> nodes) {
    Set<InstanceId> members =
        pool.members().stream().map(Group.Member::instance).collect(Collectors.toSet());
    return nodes.stream()
        .filter(
            node ->
                node.instance().map(members::contains).orElse(false)
                    || pool.name().equals(node.engineLabels().get(LabelKeys.GROUP)))
        .toList();
  }

  /** Global services and jobs have no desired number of tasks. */
  public record ServiceMetrics(String name, OptionalInt desired, long running) {}
}
