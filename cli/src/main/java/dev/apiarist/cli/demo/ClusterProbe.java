package dev.apiarist.cli.demo;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.Pool;
import dev.apiarist.cluster.port.AutoScalingGroups;
import dev.apiarist.cluster.port.SwarmClient;
import dev.apiarist.store.Decision;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.Journal;
import dev.apiarist.store.Subject;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The running cluster: its Auto Scaling groups, its swarm and its journal. */
public record ClusterProbe(
    AutoScalingGroups autoScaling, Supplier<? extends SwarmClient> managers, Journal journal) {
  private static final int WHOLE_JOURNAL = 500;

  /** A client of the swarm, connected to a reachable manager. */
  public SwarmClient swarm() {
    return managers.get();
  }

  public Pool group(String name) {
    return Pool.named(name, autoScaling.groups())
        .orElseThrow(() -> new CommandException("no group '" + name + "' in this cluster"));
  }

  /** Returns the subjects of the decisions of a kind and outcome that have an input. */
  public Set<Subject> subjects(DecisionKind kind, Decision.Outcome outcome, String input) {
    return journal.recent(WHOLE_JOURNAL).stream()
        .filter(it -> it.is(kind) && it.outcome() == outcome && it.inputs().containsKey(input))
        .map(Decision::subject)
        .collect(Collectors.toSet());
  }

  /** The nodes with a group's node label. */
  public List<Node> nodesOf(String shortName) {
    return swarm().nodes().stream()
        .filter(node -> shortName.equals(node.nodeLabels().get(LabelKeys.GROUP)))
        .toList();
  }

  /** The instances of a group that are in service. */
  public Set<InstanceId> inService(String shortName) {
    return group(shortName).members().stream()
        .filter(Group.Member::isInService)
        .map(Group.Member::instance)
        .collect(Collectors.toUnmodifiableSet());
  }

  List<Task> runningTasks(String serviceName) {
    SwarmClient swarm = swarm();
    return running(swarm.service(serviceName), swarm.state().tasks());
  }

  private static List<Task> running(Service service, List<Task> tasks) {
    return tasks.stream()
        .filter(it -> it.service().equals(service.id()) && it.isRunning())
        .toList();
  }

  /** The number of a service's running tasks on each node. Tasks that shut down do not count. */
  public Map<NodeId, Long> running(String serviceName) {
    return runningTasks(serviceName).stream()
        .flatMap(task -> task.node().stream())
        .collect(Collectors.groupingBy(node -> node, Collectors.counting()));
  }

  /** The number of a service's running tasks. */
  public long runningCount(String serviceName) {
    return running(serviceName).values().stream().mapToLong(Long::longValue).sum();
  }

  /** Whether every replicated service has all its replicas and no service is being updated. */
  public boolean isComplete() {
    SwarmState swarm = swarm().state();
    return swarm.services().stream().allMatch(service -> isComplete(service, swarm.tasks()));
  }

  /** Whether one service has all its replicas and is not being updated. */
  public boolean isComplete(String serviceName) {
    SwarmClient swarm = swarm();
    return isComplete(swarm.service(serviceName), swarm.state().tasks());
  }

  private static boolean isComplete(Service service, List<Task> tasks) {
    int running = running(service, tasks).size();
    return !service.isUpdating()
        && (service.replicas().isEmpty() || running == service.replicas().getAsInt());
  }
}
