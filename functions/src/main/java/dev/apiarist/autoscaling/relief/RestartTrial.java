package dev.apiarist.autoscaling.relief;

import dev.apiarist.autoscaling.forecast.GroupForecast;
import dev.apiarist.autoscaling.forecast.MoveTarget;
import dev.apiarist.autoscaling.forecast.NodeTemplateEstimate;
import dev.apiarist.autoscaling.forecast.PlanningContext;
import dev.apiarist.autoscaling.relief.NodeLoads.Hot;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.scheduler.Constraint;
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
import java.util.stream.Stream;

/**
 * Simulates the forced updates of a relief, and judges them. In every order each service must leave
 * its hot node, and no node that gets a task may exceed a limit.
 *
 * <p>Swarm prefers the node with the fewest tasks, however busy it is. So such nodes are paused
 * too. If the hot nodes must keep some replicas, they are not paused.
 */
public final class RestartTrial {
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
  public record Purchase(GroupForecast group, int count) {}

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
          if (!gained.isEmpty() && isUnsuitable(node, counts, gained, purchase)) {
            found.add(id);
          }
        });
    return found;
  }

  private boolean isUnsuitable(
      Node node,
      Map<ServiceId, Integer> changes,
      List<Service> gained,
      Optional<Purchase> purchase) {
    return NodeLoads.shareOf(node, loads.after(node.id(), changes)) > limit
        || gained.stream().anyMatch(it -> mayFail(it, node, purchase));
  }

  /**
   * Returns the nodes to pause. An update takes minutes, in which other tasks end and restart
   * elsewhere. So an unsuitable node is paused too if only one such task keeps Swarm from choosing
   * it. A node whose tasks could not restart on a receiver stays open, as they would end the
   * relief.
   */
  List<NodeId> pausedWithMargin(Result result) {
    List<Service> services = result.choices.stream().map(Choice::service).toList();
    List<Node> receivers =
        result.receivers().stream().flatMap(it -> context.node(it).stream()).toList();
    int most =
        result.changes.stream()
            .flatMap(order -> order.entrySet().stream())
            .filter(it -> it.getValue().values().stream().anyMatch(count -> count >= 0))
            .mapToInt(
                it ->
                    it.getValue().values().stream().reduce(loads.count(it.getKey()), Integer::sum))
            .max()
            .orElse(-1);
    Stream<NodeId> margin =
        context.swarm.nodes().stream()
            .filter(node -> loads.count(node.id()) <= most && !receivers.contains(node))
            .filter(node -> services.stream().allMatch(it -> loads.count(it.id(), node.id()) == 0))
            .filter(node -> services.stream().anyMatch(it -> mustAvoid(it, node)))
            .map(Node::id)
            .filter(id -> canPause(id) && couldRunOn(loads.servicesOn(id), receivers));
    return Stream.concat(result.paused.stream(), margin).distinct().limit(MAX_PAUSED).toList();
  }

  private boolean mustAvoid(Service service, Node node) {
    return Constraint.areMet(node, service.constraints())
        && isUnsuitable(node, Map.of(service.id(), 1), List.of(service), Optional.empty());
  }

  private static boolean couldRunOn(List<Service> services, List<Node> nodes) {
    return services.stream()
        .filter(it -> !it.isGlobal())
        .allMatch(it -> nodes.stream().anyMatch(node -> Constraint.areMet(node, it.constraints())));
  }

  private static Node newNode(NodeId id, Purchase purchase) {
    return purchase.group.template().orElseThrow().node(id, Node.Role.WORKER);
  }

  private boolean mayFail(Service service, Node node, Optional<Purchase> purchase) {
    long memory = node.resources().memoryBytes();
    return new MoveTarget(context, node, purchase.map(Purchase::group))
            .obstacle(service)
            .isPresent()
        || (memory < service.currentRevision().template().limit().memoryBytes()
            && loads.tasksOf(service.id()).keySet().stream()
                .flatMap(it -> context.node(it).stream())
                .allMatch(
                    it -> memory < it.resources().memoryBytes() * NodeTemplateEstimate.SAME_SIZE));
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
    return own.contains(id) && risk(id).isEmpty();
  }

  Optional<String> risk(NodeId id) {
    return context.recheck().risk(context.node(id).orElseThrow());
  }

  static int replicas(Service service) {
    return service.replicas().orElse(0);
  }
}
