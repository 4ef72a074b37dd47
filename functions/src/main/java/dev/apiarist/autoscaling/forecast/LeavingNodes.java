package dev.apiarist.autoscaling.forecast;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskSpecRevision;
import dev.apiarist.cluster.change.Removal;
import dev.apiarist.scheduler.Scenario;
import dev.apiarist.scheduler.SimulationResult.TaskGroupResult;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Finds the leaving nodes that pending tasks get back, which is faster than a new instance. */
public final class LeavingNodes {
  /** By then Swarm has noticed new room. */
  public static final Duration TIME_TO_PLACE = Duration.ofMinutes(1);

  private LeavingNodes() {}

  /** Returns each of these nodes with a service that needs it. Nodes that left last come first. */
  public static Map<NodeId, Service> neededByPendingTasks(PlanningContext context) {
    List<Task> pending =
        context.swarm.tasks().stream()
            .filter(task -> task.isPending() && task.hasNoSuitableNode())
            .toList();
    List<Node> leaving =
        context.swarm.nodes().stream()
            .filter(node -> !pending.isEmpty() && node.isReady() && canComeBack(node))
            .sorted(Comparator.comparing(node -> Removal.of(node).orElseThrow().step()))
            .toList();
    if (leaving.isEmpty()) {
      return Map.of();
    }
    Map<NodeId, Service> needed = new LinkedHashMap<>();
    // A node that comes back keeps its tasks, although a surge has made them surplus.
    Set<NodeId> ids = leaving.stream().map(Node::id).collect(Collectors.toSet());
    Set<String> load = context.swarm.tasks().stream().map(Task::id).collect(Collectors.toSet());
    Scenario scenario =
        Scenario.of(
            context.observed.only(
                task ->
                    !context.isStopping(task)
                        && (load.contains(task.id())
                            || task.node().filter(ids::contains).isPresent())),
            context.now);
    Map<TaskSpecRevision, Integer> missing = shortfalls(scenario, context);
    for (Node node : leaving) {
      Scenario with = scenario.withActiveNode(node.id());
      Removal removal = Removal.of(node).orElseThrow();
      boolean addsNodes = removal.cause().addsNodes();
      // A task that was stuck before the pause would not start here, so it waits for a new node.
      Set<TaskSpecRevision> waiting =
          pending.stream()
              .filter(it -> !addsNodes || !mayBeStuck(it, context.swarm, removal.since()))
              .map(Task::revision)
              .collect(Collectors.toSet());
      Set<NodeId> back = new HashSet<>(needed.keySet());
      back.add(node.id());
      Map<TaskSpecRevision, Integer> after = shortfalls(with, context);
      replacing(context, back)
          .forEach(
              task ->
                  after.computeIfPresent(task.revision(), (_, count) -> Math.max(0, count - 1)));
      Set<ServiceId> services = helped(waiting, missing, after);
      Optional<Service> helped =
          context.swarm.services().stream()
              .filter(it -> services.contains(it.id()))
              // In an upgrade or a takeover, the tasks of a surge wait for a new node.
              .filter(it -> !addsNodes || it.surge().isEmpty())
              .findFirst();
      if (helped.isPresent()) {
        needed.put(node.id(), helped.get());
        scenario = with;
        missing = after;
      }
    }
    return needed;
  }

  /**
   * Returns the pending tasks of surges that stand in for tasks on these nodes. They need no room
   * if the nodes come back, which is better than a new node in place of an unneeded one.
   */
  static List<Task> replacing(PlanningContext context, Set<NodeId> nodes) {
    if (nodes.isEmpty()) {
      return List.of();
    }
    Map<ServiceId, Long> kept =
        context.observed.tasks().stream()
            .filter(task -> task.isDesired() && task.node().filter(nodes::contains).isPresent())
            .filter(task -> context.service(task.service()).flatMap(Service::surge).isPresent())
            .collect(Collectors.groupingBy(Task::service, HashMap::new, Collectors.counting()));
    return context.swarm.tasks().stream()
        .filter(task -> task.isPending() && kept.merge(task.service(), -1L, Long::sum) >= 0)
        .toList();
  }

  /**
   * Whether pending tasks would get a node back as soon as it was paused.
   *
   * @param counts which of them are considered
   */
  public static boolean wouldComeBack(
      SwarmState swarm, NodeId node, Predicate<Task> counts, Instant now) {
    Set<TaskSpecRevision> waiting =
        swarm.tasks().stream()
            .filter(it -> it.hasNoSuitableNode() && counts.test(it))
            .map(Task::revision)
            .collect(Collectors.toSet());
    if (waiting.isEmpty()) {
      return false;
    }
    PlanningContext context = PlanningContext.of(swarm, now);
    SwarmState with = context.swarm.only(task -> !context.isStopping(task));
    SwarmState without =
        new SwarmState(
            with.nodes().stream().filter(it -> !it.id().equals(node)).toList(),
            with.services(),
            with.only(task -> !task.node().equals(Optional.of(node))).tasks(),
            with.volumes(),
            with.unreadable());
    Map<TaskSpecRevision, Integer> before = shortfalls(Scenario.of(without, now), context);
    return !helped(waiting, before, shortfalls(Scenario.of(with, now), context)).isEmpty();
  }

  /** Returns the services of those waiting revisions whose shortfall shrinks. */
  private static Set<ServiceId> helped(
      Set<TaskSpecRevision> waiting,
      Map<TaskSpecRevision, Integer> before,
      Map<TaskSpecRevision, Integer> after) {
    return waiting.stream()
        .filter(it -> after.getOrDefault(it, 0) < before.getOrDefault(it, 0))
        .map(TaskSpecRevision::service)
        .collect(Collectors.toSet());
  }

  /**
   * Whether a pending task had waited for long at some time. In a running update, or for a while
   * after its creation, it may only wait for the room of a task that is stopping.
   */
  public static boolean mayBeStuck(Task task, SwarmState swarm, Instant at) {
    return swarm.service(task.service()).stream()
        .filter(
            it ->
                it.updateStatus() != Service.UpdateStatus.IN_PROGRESS
                    || !task.revision().equals(it.currentRevision()))
        .map(it -> at.minus(it.stopGracePeriod()).minus(TIME_TO_PLACE))
        .anyMatch(early -> task.createdAt().filter(early::isAfter).isPresent());
  }

  private static boolean canComeBack(Node node) {
    return Removal.active(node)
        .filter(removal -> removal.availability() == Node.Availability.ACTIVE)
        .filter(removal -> !removal.hasReached(Removal.Step.TERMINATE))
        .isPresent();
  }

  private static Map<TaskSpecRevision, Integer> shortfalls(
      Scenario scenario, PlanningContext context) {
    return scenario.run(context.runs).groups().stream()
        .collect(
            Collectors.toMap(
                TaskGroupResult::revision, TaskGroupResult::shortfall, Integer::sum, HashMap::new));
  }
}
