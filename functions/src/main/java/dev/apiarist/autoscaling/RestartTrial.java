package dev.apiarist.autoscaling;

import dev.apiarist.autoscaling.NodeLoads.Hot;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.scheduler.Scenario;
import dev.apiarist.scheduler.SimulationResult.Placement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Simulates the forced updates of a relief, and judges them. In every order each service must leave
 * its hot node, and no node that gets a task may exceed a limit.
 *
 * <p>Swarm prefers the node with the fewest tasks, however busy it is. So such nodes are paused
 * too. If the hot nodes must keep some replicas, they are not paused.
 */
final class RestartTrial {
  /** Limits the writes of a pass, and the nodes that take no tasks. */
  private static final int MAX_PAUSED = 30;

  /** Counts a node for each simulated task. This many take about half a second. */
  private static final long MAX_WORK = 30_000_000;

  /** What an order costs before its first task, in tasks. */
  private static final int START_WORK = 10;

  private final PlanningContext context;
  private final NodeLoads loads;
  private final double limit;
  private final Set<NodeId> own;
  private final Map<NodeId, Boolean> pausable = new HashMap<>();
  private long work;

  /** A service that is to leave a hot node. */
  record Choice(Service service, Hot from) {}

  /** New nodes of one group. */
  record Purchase(GroupForecast group, int count) {}

  /**
   * Forced updates that are safe.
   *
   * @param changes for each order: how many tasks of a service each node gains or loses
   */
  record Result(
      List<Choice> choices,
      Set<NodeId> paused,
      List<Map<NodeId, Map<ServiceId, Integer>>> changes) {
    static final Result NOTHING = new Result(List.of(), Set.of(), List.of(Map.of()));

    /** Returns the nodes that gain a task in some order. */
    Set<NodeId> receivers() {
      return changes.stream()
          .flatMap(it -> it.entrySet().stream())
          .filter(it -> it.getValue().values().stream().anyMatch(count -> count > 0))
          .map(Map.Entry::getKey)
          .collect(Collectors.toSet());
    }
  }

  /**
   * @param limit the share of a node that may be in use if it gets a task
   */
  RestartTrial(PlanningContext context, NodeLoads loads, double limit) {
    this.limit = limit;
    this.context = context;
    this.loads = loads;
    this.own =
        context.groups.stream()
            .flatMap(group -> group.nodes().stream())
            .map(Node::id)
            .collect(Collectors.toSet());
  }

  boolean isExhausted() {
    return work > MAX_WORK;
  }

  /** Empty if the updates are not safe. */
  Optional<Result> run(List<Choice> choices, Optional<Purchase> purchase) {
    Set<NodeId> hot = new LinkedHashSet<>();
    choices.stream().map(it -> it.from.node().id()).filter(this::canPause).forEach(hot::add);
    Optional<Result> result = run(choices, purchase, hot);
    return result.isEmpty() && choices.stream().anyMatch(it -> replicas(it.service) > 1)
        ? run(choices, purchase, new LinkedHashSet<>())
        : result;
  }

  private Optional<Result> run(
      List<Choice> choices, Optional<Purchase> purchase, Set<NodeId> paused) {
    Scenario state = context.currentState.withoutPendingTasks();
    Scenario scenario = purchase.map(it -> it.group.withNodes(state, it.count)).orElse(state);
    List<Service> services = choices.stream().map(Choice::service).toList();
    long tasks = START_WORK + services.stream().mapToLong(RestartTrial::replicas).sum();
    while (paused.size() <= MAX_PAUSED && !isExhausted()) {
      List<Map<NodeId, Map<ServiceId, Integer>>> orders = new ArrayList<>();
      Set<NodeId> inTheWay = new LinkedHashSet<>();
      Iterator<Optional<Placement>> runs = scenario.restart(services, paused, context.runs);
      while (inTheWay.isEmpty() && runs.hasNext()) {
        work += tasks * context.swarm.nodes().size();
        Optional<Placement> placement = runs.next();
        if (placement.isEmpty() || endsOnOneNode(placement.get())) {
          return Optional.empty();
        }
        orders.add(changes(placement.get()));
        inTheWay.addAll(inTheWay(choices, orders.getLast(), purchase));
      }
      if (inTheWay.isEmpty()) {
        return Optional.of(new Result(choices, paused, orders));
      }
      if (!inTheWay.stream().allMatch(this::canPause) || !paused.addAll(inTheWay)) {
        return Optional.empty();
      }
    }
    return Optional.empty();
  }

  private List<NodeId> inTheWay(
      List<Choice> choices,
      Map<NodeId, Map<ServiceId, Integer>> changes,
      Optional<Purchase> purchase) {
    List<NodeId> found = new ArrayList<>();
    for (Choice choice : choices) {
      NodeId from = choice.from.node().id();
      if (changes.getOrDefault(from, Map.of()).getOrDefault(choice.service.id(), 0) >= 0) {
        found.add(from);
      }
    }
    changes.forEach(
        (id, counts) -> {
          Node node = context.node(id).orElseGet(() -> newNode(id, purchase.orElseThrow()));
          List<Service> gained =
              counts.keySet().stream()
                  .filter(it -> counts.getOrDefault(it, 0) > 0)
                  .flatMap(it -> context.service(it).stream())
                  .toList();
          if (!gained.isEmpty()
              && (NodeLoads.shareOf(node, loads.after(id, counts)) > limit
                  || gained.stream().anyMatch(it -> mayFail(it, node)))) {
            found.add(id);
          }
        });
    return found;
  }

  private static Node newNode(NodeId id, Purchase purchase) {
    return purchase.group.template().orElseThrow().node(id, Node.Role.WORKER);
  }

  /** The rules of {@link MoveCheck}. */
  private boolean mayFail(Service service, Node node) {
    long memory = node.resources().memoryBytes();
    return context.rejections().has(service.id(), node.id())
        || node.platform()
            .flatMap(it -> context.platforms().obstacle(service.currentRevision(), it))
            .isPresent()
        || (memory < service.currentRevision().template().limit().memoryBytes()
            && loads.tasksOf(service.id()).keySet().stream()
                .flatMap(it -> context.node(it).stream())
                .allMatch(it -> memory < it.resources().memoryBytes() * MoveCheck.SAME_SIZE));
  }

  private boolean endsOnOneNode(Placement placement) {
    return placement.tasks().entrySet().stream()
        .anyMatch(it -> it.getValue().size() == 1 && loads.tasksOf(it.getKey()).size() > 1);
  }

  private Map<NodeId, Map<ServiceId, Integer>> changes(Placement placement) {
    Map<NodeId, Map<ServiceId, Integer>> changes = new LinkedHashMap<>();
    placement
        .tasks()
        .forEach(
            (service, after) -> {
              Map<NodeId, Integer> counts = new LinkedHashMap<>(after);
              loads
                  .tasksOf(service)
                  .forEach((node, tasks) -> counts.merge(node, -tasks.size(), Integer::sum));
              counts.forEach(
                  (node, count) ->
                      changes.computeIfAbsent(node, _ -> new HashMap<>()).put(service, count));
            });
    return changes;
  }

  /** Nodes of others, and nodes that their operator has paused, are left as they are. */
  private boolean canPause(NodeId id) {
    return pausable.computeIfAbsent(
        id, _ -> canChange(id) && context.node(id).orElseThrow().isSchedulable());
  }

  boolean canChange(NodeId id) {
    return own.contains(id) && !context.swarm.isOverbooked(context.node(id).orElseThrow());
  }

  static int replicas(Service service) {
    return service.replicas().orElse(0);
  }
}
