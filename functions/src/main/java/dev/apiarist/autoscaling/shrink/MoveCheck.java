package dev.apiarist.autoscaling.shrink;

import dev.apiarist.autoscaling.forecast.GroupCompatibility.Obstacle;
import dev.apiarist.autoscaling.forecast.GroupForecast;
import dev.apiarist.autoscaling.forecast.MoveTarget;
import dev.apiarist.autoscaling.forecast.NodeTemplateEstimate;
import dev.apiarist.autoscaling.forecast.PlanningContext;
import dev.apiarist.autoscaling.forecast.SurplusTasks;
import dev.apiarist.autoscaling.plan.ResourceText;
import dev.apiarist.autoscaling.shrink.Consolidation.Candidate;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskSpecRevision;
import dev.apiarist.scheduler.Scenario;
import dev.apiarist.scheduler.SimulationResult;
import dev.apiarist.scheduler.SimulationResult.Placement;
import dev.apiarist.scheduler.SimulationRuns;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Judges where a removal or replacement that Apiarist chooses would move tasks. That Swarm's
 * scheduler accepts a node does not mean that the task runs well there. Swarm does not know these
 * rules, so every simulated order must meet them.
 */
final class MoveCheck {

  private final PlanningContext context;
  private final Optional<GroupForecast> replacement;
  private final boolean isOwnChoice;
  private final List<Candidate> chosen;
  private final Set<NodeId> leaving;
  private final List<LoadCheck> loads;

  /** The services that move, each with the chosen nodes that run it. */
  private final Map<ServiceId, List<Candidate>> moves = new LinkedHashMap<>();

  /**
   * @param chosen the nodes that the plan removes
   * @param replacement the group of the nodes that the simulation adds
   * @param isOwnChoice false if the user has asked for fewer nodes; only measured use counts then
   */
  MoveCheck(
      PlanningContext context,
      List<Candidate> chosen,
      Optional<GroupForecast> replacement,
      boolean isOwnChoice) {
    this.isOwnChoice = isOwnChoice;
    this.chosen = chosen;
    this.context = context;
    this.replacement = replacement;
    this.leaving = new LinkedHashSet<>(context.leaving());
    // The last node is the one in question, so a reason names its services if it can.
    for (Candidate node : chosen.reversed()) {
      leaving.add(node.node().id());
      node.moves()
          .keySet()
          .forEach(it -> moves.computeIfAbsent(it, _ -> new ArrayList<>()).add(node));
    }
    this.loads = LoadCheck.of(context, leaving, isOwnChoice);
  }

  /**
   * Returns why the tasks must not move as in this result.
   *
   * @param before the placements without the chosen removals. An empty node may be waiting for the
   *     tasks of a node that leaves already
   */
  Optional<Obstacle> find(SimulationResult result, List<Placement> before) {
    Set<ServiceId> services = new LinkedHashSet<>(moves.keySet());
    chosen.forEach(node -> node.runs().forEach(job -> services.add(job.id())));
    for (Placement placement : before) {
      placement.tasks().keySet().stream()
          .filter(it -> !Collections.disjoint(placement.nodes(it), leaving))
          .filter(it -> !Collections.disjoint(context.nodesOf(it), leaving))
          .filter(it -> context.service(it).filter(service -> !service.isGlobal()).isPresent())
          .forEach(services::add);
    }
    for (Placement placement : result.placements()) {
      Set<NodeId> checked = new HashSet<>();
      for (ServiceId id : services) {
        Service service = context.service(id).orElseThrow();
        for (NodeId receiver : placement.nodes(id)) {
          Node node = node(receiver);
          Optional<Obstacle> obstacle =
              (isOwnChoice ? unsuitable(service, node) : Optional.<Obstacle>empty())
                  .or(() -> checked.add(receiver) ? overload(node, placement) : Optional.empty());
          if (obstacle.isPresent()) {
            return obstacle;
          }
        }
        if (isOwnChoice && endsOnOneNode(id, placement)) {
          return Optional.of(
              new Obstacle("all replicas of " + context.name(id) + " would run on one node"));
        }
      }
    }
    return hiddenDemand();
  }

  /**
   * Returns an overload by the tasks that may outlast a surge. The drain makes Swarm replace the
   * old tasks too, on further nodes, and the end of the surge often stops the additional ones. A
   * service that is not measured yet counts too, because the node that it reaches may be full.
   */
  Optional<Obstacle> findAfterSurges(
      Scenario changed, SimulationRuns runs, SimulationResult first) {
    if (loads.isEmpty() || context.usage.peaks().isEmpty()) {
      return Optional.empty();
    }
    Map<ServiceId, Integer> counts = new LinkedHashMap<>();
    chosen
        .reversed()
        .forEach(it -> it.moves().forEach((id, n) -> counts.merge(id, n, Integer::sum)));
    movesUnderWay().forEach(task -> counts.merge(task.service(), 1, Integer::sum));
    for (Placement placement : afterSurges(context, counts, changed, runs, first)) {
      Optional<Obstacle> obstacle =
          counts.keySet().stream()
              .flatMap(it -> placement.nodes(it).stream())
              .distinct()
              .flatMap(it -> overload(node(it), placement).stream())
              .findFirst();
      if (obstacle.isPresent()) {
        return obstacle;
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the tasks that earlier removals add for a time. Plans do not see {@link SurplusTasks},
   * but Swarm's scheduler does.
   */
  private Stream<Task> movesUnderWay() {
    Set<String> seen = context.swarm.tasks().stream().map(Task::id).collect(Collectors.toSet());
    return context.observed.tasks().stream()
        .filter(Task::isDesired)
        .filter(
            it ->
                !seen.contains(it.id())
                    || it.node().filter(context.leaving()::contains).isPresent())
        .filter(
            it -> context.service(it.service()).filter(Service::allowsAdditionalTasks).isPresent());
  }

  /**
   * Returns the placements in which these services keep the tasks that the drain starts. The other
   * services start before those tasks, or get the room that they leave.
   */
  static List<Placement> afterSurges(
      PlanningContext context,
      Map<ServiceId, Integer> moves,
      Scenario changed,
      SimulationRuns runs,
      SimulationResult first) {
    Map<TaskSpecRevision, Integer> additional = new LinkedHashMap<>();
    moves.forEach(
        (id, count) ->
            context
                .service(id)
                .filter(Service::allowsAdditionalTasks)
                .ifPresent(it -> additional.put(it.currentRevision(), count)));
    if (additional.isEmpty()) {
      return List.of();
    }
    List<Placement> placements = new ArrayList<>();
    List<Placement> both = changed.withPendingTasks(additional).run(runs).placements();
    for (int i = 0; i < Math.min(both.size(), first.placements().size()); i++) {
      Map<ServiceId, Map<NodeId, Integer>> early =
          new LinkedHashMap<>(first.placements().get(i).tasks());
      Map<ServiceId, Map<NodeId, Integer>> late = new LinkedHashMap<>(both.get(i).tasks());
      Map<ServiceId, Map<NodeId, Integer>> kept = new LinkedHashMap<>();
      for (TaskSpecRevision revision : additional.keySet()) {
        ServiceId id = revision.service();
        kept.put(id, kept(early.getOrDefault(id, Map.of()), late.getOrDefault(id, Map.of())));
      }
      early.putAll(kept);
      late.putAll(kept);
      Stream.of(early, late).distinct().map(Placement::new).forEach(placements::add);
    }
    return placements;
  }

  /**
   * Returns the most tasks that each node may keep: those that the drain starts, and any of the
   * additional ones in place of those that find no room.
   */
  private static Map<NodeId, Integer> kept(
      Map<NodeId, Integer> additional, Map<NodeId, Integer> all) {
    int withoutRoom = Math.max(0, 2 * sum(additional) - sum(all));
    Map<NodeId, Integer> kept = new LinkedHashMap<>(all);
    additional.forEach(
        (node, count) -> kept.merge(node, Math.min(0, withoutRoom - count), Integer::sum));
    kept.values().removeIf(count -> count <= 0);
    return kept;
  }

  private static int sum(Map<NodeId, Integer> tasks) {
    return tasks.values().stream().mapToInt(Integer::intValue).sum();
  }

  private Optional<Obstacle> hiddenDemand() {
    return chosen.stream()
        .filter(it -> !loads.isEmpty() && it.tasks() > 0 && context.usage.isFull(it.node()))
        .findFirst()
        .map(
            it ->
                new Obstacle(
                    it.node().name() + " is full, so its tasks may need more than they use"));
  }

  private Optional<Obstacle> unsuitable(Service service, Node node) {
    return new MoveTarget(context, node, replacement)
        .obstacle(service)
        .or(() -> belowLimit(service.currentRevision(), node));
  }

  /** A limit above the memory of the task's present node says no more than that node does. */
  private Optional<Obstacle> belowLimit(TaskSpecRevision revision, Node node) {
    long limit = revision.template().limit().memoryBytes();
    long memory = node.resources().memoryBytes();
    boolean isTooSmall =
        memory < limit
            && moves.getOrDefault(revision.service(), List.of()).stream()
                .map(it -> it.node().resources().memoryBytes())
                .anyMatch(
                    present ->
                        present >= limit || memory < present * NodeTemplateEstimate.SAME_SIZE);
    return isTooSmall
        ? Optional.of(
            new Obstacle(
                "%s may use %s GiB, but could move to %s, which has only %s GiB"
                    .formatted(
                        context.name(revision.service()),
                        ResourceText.gib(limit),
                        node.name(),
                        ResourceText.gib(memory))))
        : Optional.empty();
  }

  private Optional<Obstacle> overload(Node node, Placement placement) {
    return loads.stream().flatMap(it -> it.overload(node, placement).stream()).findFirst();
  }

  /** A pool with several sizes keeps {@linkplain PlanningContext#fewestNodes enough nodes}. */
  private boolean endsOnOneNode(ServiceId service, Placement placement) {
    Set<NodeId> receivers = placement.nodes(service);
    Set<NodeId> before = context.nodesOf(service);
    return receivers.size() == 1
        && before.size() > 1
        && before.stream().allMatch(it -> leaving.contains(it) || receivers.contains(it))
        && moves.getOrDefault(service, List.of()).stream()
            .anyMatch(it -> !context.pool(it.group()).hasSizes());
  }

  private Node node(NodeId id) {
    return context
        .node(id)
        .orElseGet(
            () ->
                replacement
                    .flatMap(GroupForecast::template)
                    .orElseThrow()
                    .node(id, Node.Role.WORKER));
  }
}
