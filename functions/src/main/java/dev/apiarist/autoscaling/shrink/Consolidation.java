package dev.apiarist.autoscaling.shrink;

import dev.apiarist.autoscaling.forecast.GroupCompatibility.Obstacle;
import dev.apiarist.autoscaling.forecast.GroupForecast;
import dev.apiarist.autoscaling.forecast.PlanningContext;
import dev.apiarist.autoscaling.forecast.PoolForecast;
import dev.apiarist.autoscaling.forecast.SpareRoom;
import dev.apiarist.autoscaling.forecast.TaskNeeds;
import dev.apiarist.autoscaling.forecast.TaskNeeds.Resource;
import dev.apiarist.autoscaling.plan.CapacityPlan;
import dev.apiarist.autoscaling.plan.CapacityPlan.NodeRemoval;
import dev.apiarist.autoscaling.plan.CapacityPlan.Rejection;
import dev.apiarist.autoscaling.plan.CapacityPlan.Rejection.About;
import dev.apiarist.autoscaling.plan.CapacityPlan.TaskMove;
import dev.apiarist.autoscaling.plan.ResourceText;
import dev.apiarist.autoscaling.relief.NodeLoads;
import dev.apiarist.autoscaling.stay.EvictionBlockers;
import dev.apiarist.autoscaling.stay.RemovalCheck;
import dev.apiarist.autoscaling.stay.RemovalPurpose;
import dev.apiarist.autoscaling.stay.RemovalRules;
import dev.apiarist.autoscaling.stay.ShrinkRules;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.TaskSpecRevision;
import dev.apiarist.cluster.change.Removal;
import dev.apiarist.scheduler.Constraint;
import dev.apiarist.scheduler.Scenario;
import dev.apiarist.scheduler.SimulationResult;
import dev.apiarist.scheduler.SimulationResult.Fit;
import dev.apiarist.scheduler.SimulationResult.Placement;
import dev.apiarist.scheduler.SimulationResult.TaskGroupResult;
import dev.apiarist.scheduler.SimulationRuns;
import dev.apiarist.settings.CapacitySettings.ScaleDown;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds nodes that can be removed: the tasks of all of them, and the headroom, fit on the remaining
 * nodes in every simulated order, and {@link MoveCheck} and {@link NodeSpread} allow it.
 */
public final class Consolidation {
  /** The search stops after this many nodes that turned out to be needed. */
  private static final int MAX_FAILED_CANDIDATES = 200;

  /**
   * Each removal simulates the whole swarm. So a plan has at most this many removals times nodes.
   */
  private static final int MAX_WORK = 50_000;

  /** One task can overload a busy node, and a rare tie can send it there: so try more orders. */
  private static final int ORDERS_FACTOR_IF_BUSY = 5;

  private static final Comparator<Candidate> FEWEST_TASKS =
      Comparator.comparingInt(Candidate::tasks)
          .thenComparingInt(it -> it.runs().size())
          .thenComparing(it -> it.node().id().value());

  private final PlanningContext context;
  private final EvictionBlockers evictionBlockers;
  private final RemovalRules rules;
  private final ShrinkRules shrinkRules;
  private final RemovalWaits waits;
  private final Predicate<GroupForecast> hasPendingTasksFor;
  private final Map<NodeId, TaskSpecRevision> nodesForPendingTasks;
  private final Map<NodeId, String> keptForRelief;
  private final List<NodeRemoval> removals = new ArrayList<>();
  private final List<Rejection> refused;
  private final List<Candidate> all = new ArrayList<>();
  private final List<Candidate> chosen = new ArrayList<>();
  private final boolean isOwnChoice;
  private final List<Node> fullNodes;
  private final PinnedJobs pinnedJobs;

  /** How many nodes may still leave, by pool. */
  private final Map<String, Integer> allowed = new HashMap<>();

  /** How many nodes it has above its minimum, by group. */
  private final Map<String, Integer> removable = new HashMap<>();

  private final Set<String> limited = new HashSet<>();
  private final Map<TaskSpecRevision, TaskGroupResult> beforeRemovals = new HashMap<>();

  /** The number of nodes that stay, by pool and zone, and by size and zone. */
  private final Map<List<String>, Integer> nodesPerZone = new HashMap<>();

  /** Where the tasks of leaving nodes go without any further removal. */
  private List<Placement> unchanged = List.of();

  private Scenario scenario;
  private int failures;

  /**
   * A node that can be removed if all its tasks fit elsewhere.
   *
   * @param runs the scheduled jobs that run on it. They do not move, but their next runs need room
   * @param tasks the sum of the moves, which every sort of the candidates compares many times
   */
  record Candidate(
      Node node,
      GroupForecast group,
      Map<ServiceId, Integer> moves,
      List<Service> runs,
      int tasks) {
    Candidate(Node node, GroupForecast group, Map<ServiceId, Integer> moves, List<Service> runs) {
      this(node, group, moves, runs, moves.values().stream().mapToInt(Integer::intValue).sum());
    }
  }

  /** A simulated change, and why it must not happen. */
  private record Trial(SimulationResult result, Optional<Obstacle> obstacle) {}

  /**
   * @param isOwnChoice false if the user has asked for fewer nodes
   */
  public Consolidation(
      PlanningContext context,
      SimulationResult baseline,
      Predicate<GroupForecast> hasPendingTasksFor,
      Map<NodeId, String> keptForRelief,
      List<Rejection> refused,
      boolean isOwnChoice) {
    this.isOwnChoice = isOwnChoice;
    this.keptForRelief = keptForRelief;
    this.context = context;
    this.hasPendingTasksFor = hasPendingTasksFor;
    this.nodesForPendingTasks = context.nodesForPendingTasks(baseline);
    this.rules = new RemovalRules(context, RemovalRules.Faults.NONE);
    this.shrinkRules = new ShrinkRules(context, RemovalPurpose.UNNEEDED);
    this.evictionBlockers = rules.check().evictionBlockers();
    this.waits = new RemovalWaits(context, rules, isOwnChoice);
    this.refused = refused;
    this.pinnedJobs = new PinnedJobs(context);
    Predicate<Node> isOwn =
        node -> context.groups.stream().anyMatch(it -> it.facts().hasInService(node));
    this.fullNodes =
        FullNodes.toPause(context.observed, context.usage, context.capacity.use(), isOwn);
    Scenario present = context.currentState.withoutPendingTasks();
    Scenario remaining =
        isOwnChoice ? SpareRoom.add(context, present) : context.withHeadroom(present);
    Map<TaskSpecRevision, Integer> fitting = new LinkedHashMap<>();
    for (TaskGroupResult taskResult : baseline.groups()) {
      if (taskResult.fit() == Fit.ALWAYS) {
        fitting.put(taskResult.revision(), taskResult.count());
      }
    }
    remaining = remaining.withPendingTasks(fitting);
    for (NodeId leaving : context.leaving()) {
      remaining = remaining.withoutNode(leaving);
    }
    this.scenario = remaining;
  }

  public List<NodeRemoval> removals() {
    context.groups.forEach(group -> all.addAll(candidates(group)));
    all.sort(FEWEST_TASKS);
    if (!all.isEmpty()) {
      // What has no room even before a removal must not keep nodes from being removed.
      SimulationResult before = scenario.run(context.runs);
      unchanged = before.placements();
      for (TaskGroupResult taskResult : before.groups()) {
        beforeRemovals.put(taskResult.revision(), taskResult);
      }
    }
    Comparator<Candidate> order = order();
    List<Candidate> candidates = new ArrayList<>(all);
    candidates.sort(order);
    while (!candidates.isEmpty()) {
      if (failures == MAX_FAILED_CANDIDATES) {
        refuse(
            "scale-down",
            "",
            MAX_FAILED_CANDIDATES + " nodes turned out to be needed; the search stopped there");
        break;
      }
      Candidate next = candidates.removeFirst();
      if (Math.min(
              allowed.getOrDefault(next.group().pool(), 0),
              removable.getOrDefault(next.group().name(), 0))
          <= 0) {
        limited.add(next.group().name());
        candidates.removeIf(it -> it.group().name().equals(next.group().name()));
      } else if (hasChosenEnough(next.group())) {
        refuse(
            next.group().pool(),
            moreNodesOf(next.group()),
            "one plan for so large a swarm chooses no more");
        candidates.removeIf(it -> it.group().name().equals(next.group().name()));
      } else if (choose(next)) {
        candidates.sort(order);
      }
    }
    context.groups.forEach(this::reportLimit);
    return removals;
  }

  /** Advice is never carried out, so it does not count against the groups that do shrink. */
  private boolean hasChosenEnough(GroupForecast group) {
    long count =
        chosen.stream()
            .filter(it -> it.group().policy().scaleDown() == group.policy().scaleDown())
            .count();
    return isOwnChoice
        && count >= group.policy().maxUnavailable()
        && count * context.swarm.nodes().size() >= MAX_WORK;
  }

  /** The order changes with each node that is chosen, as its zone then has one node fewer. */
  private Comparator<Candidate> order() {
    // Empty nodes can leave at any time, so they are not kept for the tasks of nodes that wait.
    Set<String> closed =
        context.pools().stream()
            .map(PoolForecast::name)
            .filter(pool -> context.gate.whyWait(pool).isPresent())
            .collect(Collectors.toSet());
    // If a replaced node must stay, no node that is cheaper than its empty successor leaves first.
    Predicate<Node> isReplaced = it -> context.restrictions.replaced().contains(it.id());
    boolean isReplacing =
        context.swarm.nodes().stream().filter(Node::isSchedulable).anyMatch(isReplaced);
    Set<NodeId> withJobs =
        all.stream().filter(this::hasJobs).map(it -> it.node().id()).collect(Collectors.toSet());
    // Auto Scaling launches instances in a zone that has fewer than the others:
    // https://docs.aws.amazon.com/autoscaling/ec2/userguide/auto-scaling-benefits.html
    return Comparator.comparing(
            (Candidate it) -> closed.contains(it.group().pool()) && it.tasks() > 0)
        .thenComparing(it -> !isReplaced.test(it.node()))
        // Apiarist's own choice must not change with each run.
        .thenComparing(it -> !isOwnChoice && !it.runs().isEmpty())
        .thenComparing(it -> withJobs.contains(it.node().id()))
        .thenComparingInt(it -> it.group().policy().priority())
        .thenComparing(this::wasUnneededBefore, Comparator.reverseOrder())
        .thenComparingDouble(it -> isReplacing ? -it.group().price().orElse(0.0) : 0)
        .thenComparing(it -> isReplacing && it.tasks() > 0)
        .thenComparingInt(it -> -nodesInZone("pool", it.group().pool(), it))
        .thenComparingInt(it -> -nodesInZone("size", it.group().name(), it))
        .thenComparing(FEWEST_TASKS);
  }

  /** Such a node has to wait for its jobs, or a request cuts them short. */
  private boolean hasJobs(Candidate candidate) {
    return candidate.moves().keySet().stream()
        .anyMatch(
            id ->
                context
                    .service(id)
                    .filter(it -> it.mayRepeat() || it.currentRevision().stopsSlowly())
                    .isPresent());
  }

  private int lingering(PoolForecast pool) {
    return (int)
        context.leaving().stream()
            .flatMap(id -> context.node(id).stream())
            .filter(
                node -> Removal.isLingering(node, context.now) && pool.facts().hasInService(node))
            .count();
  }

  private List<Candidate> candidates(GroupForecast group) {
    PoolForecast pool = context.pool(group);
    if (group.hasManagers()
        || ((pool.hasSizes() || group.facts().isForeign()) && group.facts().members().isEmpty())) {
      return List.of();
    }
    Optional<String> obstacle = obstacle(group);
    if (obstacle.isPresent()) {
      refuse(pool.name(), group.facts().title(), obstacle.get());
      return List.of();
    }
    removable.put(group.name(), group.removable());
    if (!allowed.containsKey(pool.name())) {
      allowed.put(
          pool.name(),
          Math.min(
              group.policy().maxUnavailable() - pool.sum(GroupForecast::leaving) + lingering(pool),
              nodesAboveFewest(pool)));
    }
    List<Candidate> candidates = new ArrayList<>();
    for (Node node : group.nodes()) {
      countInZone(group, node, 1);
      Optional<String> doubt = doubt(group, node);
      if (doubt.isPresent()) {
        refuse(pool.name(), group.facts().title(), doubt.get());
      } else if (node.isSchedulable()) {
        Optional<RemovalCheck.Blocker> blocker = rules.whyStay(node, RemovalPurpose.UNNEEDED);
        Optional<String> why =
            blocker
                .map(RemovalCheck.Blocker::why)
                .or(() -> pendingTasksFor(node.id()))
                .or(() -> waits.whyStay(node.id()))
                .or(() -> Optional.ofNullable(keptForRelief.get(node.id())));
        if (why.isPresent()) {
          String remedy = blocker.map(RemovalCheck.Blocker::remedy).orElse("");
          refuse(node.id(), group, Optional.empty(), why.get(), remedy);
        } else {
          candidates.add(
              new Candidate(
                  node,
                  group,
                  evictionBlockers.tasksToMove(node.id()),
                  evictionBlockers.awaitedJobs(node.id())));
        }
      }
    }
    return candidates;
  }

  /** Returns the doubt that keeps a node. None keeps one that was bought for a failed move. */
  private Optional<String> doubt(GroupForecast group, Node node) {
    Optional<String> doubt = shrinkRules.doubt(group);
    return doubt.isPresent() && evictionBlockers.wasBoughtForRollback(node)
        ? Optional.empty()
        : doubt;
  }

  private void countInZone(GroupForecast group, Node node, int change) {
    nodesPerZone.merge(List.of("pool", group.pool(), node.zone()), change, Integer::sum);
    nodesPerZone.merge(List.of("size", group.name(), node.zone()), change, Integer::sum);
  }

  private int nodesInZone(String kind, String name, Candidate candidate) {
    return nodesPerZone.getOrDefault(List.of(kind, name, candidate.node().zone()), 0);
  }

  private Optional<String> pendingTasksFor(NodeId node) {
    return Optional.ofNullable(nodesForPendingTasks.get(node))
        .map(task -> "pending tasks of " + context.name(task.service()) + " may need it");
  }

  private Optional<String> obstacle(GroupForecast group) {
    if (group.policy().scaleDown() == ScaleDown.OFF) {
      return Optional.of("scale-down is switched off");
    }
    if (hasPendingTasksFor.test(group)) {
      return Optional.of(
          group.facts().isForeign()
              ? "pending tasks may need them"
              : "pending tasks may need its nodes");
    }
    return shrinkRules.whyNot(group).or(() -> minimum(group));
  }

  private Optional<String> minimum(GroupForecast group) {
    PoolForecast pool = context.pool(group);
    return group.removable() <= 0
        ? Optional.of(
                pool.hasSizes()
                    ? "its minimum is " + CapacityPlan.nodesOf(group.facts(), group.facts().min())
                    : "it is at its minimum of " + group.facts().min())
            .map(it -> group.failing() > 0 ? it + ", not counting nodes that fail their tasks" : it)
        : Optional.empty();
  }

  /** Returns the nodes that could leave if their tasks had room, those with fewest tasks first. */
  List<Candidate> candidates() {
    return all;
  }

  RemovalWaits waits() {
    return waits;
  }

  /** Whether no node of a pool arrives or leaves, and no pending task may need one. */
  boolean isSettled(PoolForecast pool) {
    return pool.sum(group -> group.arriving() + group.leaving()) == 0
        && pool.groups().stream().noneMatch(hasPendingTasksFor)
        && pool.nodes().stream()
            .noneMatch(node -> node.nodeLabels().containsKey(LabelKeys.CORDONED))
        && removals.stream().noneMatch(it -> it.group().pool().equals(pool.name()));
  }

  /** Returns where tasks go if new nodes replace others; empty if the old ones must stay. */
  Optional<Placement> placementWith(
      GroupForecast by, int count, List<Candidate> old, Set<ServiceId> moved) {
    List<Candidate> leaving = chosenWith(old);
    if (!new NodeSpread(context, leaving).allowsReplacement(old, by, count)) {
      return Optional.empty();
    }
    Scenario changed = by.withNodes(scenario, count);
    for (Candidate node : old) {
      changed = changed.withoutNode(node.node().id());
    }
    Trial trial = simulate(changed, moved, leaving, Optional.of(by));
    return trial.obstacle.isPresent() ? Optional.empty() : Optional.of(trial.result.first());
  }

  private List<Candidate> chosenWith(List<Candidate> more) {
    return Stream.concat(chosen.stream(), more.stream()).toList();
  }

  int nodesAboveFewest(PoolForecast pool) {
    return pool.sum(it -> it.removable() + it.facts().min()) - fewestNodes(pool);
  }

  private int fewestNodes(PoolForecast pool) {
    return context.fewestNodes(pool, task -> false);
  }

  /** Returns false if the node must stay. */
  private boolean choose(Candidate candidate) {
    NodeId node = candidate.node().id();
    List<Candidate> leaving = chosenWith(List.of(candidate));
    Optional<String> isLast =
        isOwnChoice && !evictionBlockers.wasBoughtForRollback(candidate.node())
            ? new NodeSpread(context, leaving).whyStay(candidate)
            : Optional.empty();
    if (isLast.isPresent()) {
      refuse(node, candidate.group(), Optional.empty(), isLast.get(), "");
      return false;
    }
    Scenario without = scenario.withoutNode(node);
    Trial trial = simulate(without, candidate.moves().keySet(), leaving, Optional.empty());
    if (trial.obstacle.isPresent()) {
      failures++;
      refuse(
          node,
          candidate.group(),
          lacking(trial.result).map(it -> it.revision().service()),
          trial.obstacle.get().why(),
          trial.obstacle.get().action());
      return false;
    }
    scenario = without;
    chosen.add(candidate);
    allowed.merge(candidate.group().pool(), -1, Integer::sum);
    removable.merge(candidate.group().name(), -1, Integer::sum);
    countInZone(candidate.group(), candidate.node(), -1);
    removals.add(removal(candidate, trial.result));
    return true;
  }

  /** Most needed nodes are needed in any order, so one order usually suffices. */
  private Trial simulate(
      Scenario open, Set<ServiceId> moved, List<Candidate> leaving, Optional<GroupForecast> by) {
    List<Service> moving =
        leaving.stream()
            .flatMap(it -> it.moves().keySet().stream())
            .flatMap(it -> context.service(it).stream())
            .toList();
    List<NodeId> paused =
        fullNodes.stream()
            .filter(it -> isOwnChoice && Constraint.admitsAny(it, moving))
            .map(Node::id)
            .toList();
    Scenario changed = open.withPausedNodes(paused);
    Function<SimulationRuns, Trial> run =
        runs -> {
          SimulationResult result = changed.run(runs);
          return new Trial(
              result,
              lacking(result)
                  .map(this::needed)
                  .or(() -> crowded(moved, result))
                  .map(Obstacle::new)
                  .or(() -> unsafeMove(changed, runs, result, leaving, by)));
        };
    Trial first = run.apply(new SimulationRuns(1, context.runs.seed()));
    Trial usual = first.obstacle.isPresent() ? first : run.apply(context.runs);
    return usual.obstacle.isEmpty() && !moved.isEmpty() && couldOverload(moving, paused)
        ? run.apply(
            new SimulationRuns(context.runs.count() * ORDERS_FACTOR_IF_BUSY, context.runs.seed()))
        : usual;
  }

  /** Whether a node that stays open is hot, or lacks the capacity for one of these tasks. */
  private boolean couldOverload(List<Service> moving, List<NodeId> paused) {
    TaskNeeds needs = context.needs();
    Resources task =
        moving.stream()
            .map(Service::id)
            .map(it -> new Resources(needs.peak(it, Resource.CPU), needs.peak(it, Resource.MEMORY)))
            .reduce(Resources.NONE, Resources::max);
    return context.swarm.nodes().stream()
        .filter(node -> node.isSchedulable() && !paused.contains(node.id()))
        .anyMatch(
            node ->
                context.usage.of(node.id()).stream()
                    .anyMatch(
                        it -> it.isHot() || NodeLoads.shareOf(node, it.current().plus(task)) > 1));
  }

  private Optional<Obstacle> unsafeMove(
      Scenario changed,
      SimulationRuns runs,
      SimulationResult result,
      List<Candidate> leaving,
      Optional<GroupForecast> by) {
    MoveCheck check = new MoveCheck(context, leaving, by, isOwnChoice);
    return check.find(result, unchanged).or(() -> check.findAfterSurges(changed, runs, result));
  }

  private Optional<TaskGroupResult> lacking(SimulationResult result) {
    return result.groups().stream().filter(this::lacksMore).findFirst();
  }

  /** Returns why the node's tasks must not move: they would go where others need the room. */
  private Optional<String> crowded(Set<ServiceId> moved, SimulationResult result) {
    return displaced(moved, result)
        .or(() -> pinnedJobs.whyCrowded(moved, result))
        .map("its tasks would move to a node whose room is needed: "::concat);
  }

  private Optional<String> displaced(Set<ServiceId> moved, SimulationResult result) {
    return nodesForPendingTasks.isEmpty()
        ? Optional.empty()
        : result.placements().stream()
            .flatMap(it -> moved.stream().map(it::nodes))
            .flatMap(Set::stream)
            .flatMap(node -> pendingTasksFor(node).stream())
            .findFirst();
  }

  /** If the choice changed with every plan, no node would be unneeded for long enough. */
  boolean wasUnneededBefore(Candidate candidate) {
    return context.restrictions.unneededNodes().contains(candidate.node().id());
  }

  /** The best order counts too: in the worst, the headroom may take a task's room anyway. */
  private boolean lacksMore(TaskGroupResult after) {
    TaskGroupResult before = beforeRemovals.get(after.revision());
    return before == null
        ? after.shortfall() > 0
        : after.shortfall() > before.shortfall()
            || after.count() - after.maxPlaced() > before.count() - before.maxPlaced();
  }

  private NodeRemoval removal(Candidate candidate, SimulationResult result) {
    List<TaskMove> moves = new ArrayList<>();
    candidate
        .moves()
        .forEach(
            (service, count) ->
                moves.add(
                    new TaskMove(service, count, List.copyOf(result.first().nodes(service)))));
    boolean adviceOnly =
        candidate.group().policy().scaleDown() == ScaleDown.ADVISE
            && !evictionBlockers.wasBoughtForRollback(candidate.node());
    String why =
        moves.isEmpty()
            ? "it runs no tasks that would have to move"
            : ResourceText.count(candidate.tasks(), "task")
                + (candidate.tasks() == 1 ? " fits" : " fit")
                + " elsewhere in every simulated order";
    return new NodeRemoval(
        candidate.node().id(),
        candidate.group().facts(),
        adviceOnly,
        moves,
        why,
        waits.unneededSince(candidate),
        waits.leavesAt(candidate).filter(_ -> !adviceOnly),
        waits.why(candidate).filter(_ -> !adviceOnly));
  }

  private String needed(TaskGroupResult lacking) {
    return context.name(lacking.revision().service())
        + " would lack room for "
        + ResourceText.count(lacking.shortfall(), "task")
        + (isOwnChoice && !chosen.isEmpty() ? " after the planned removals" : "")
        + lacking.reasons().stream().findFirst().map(reason -> ": " + reason.text()).orElse("");
  }

  private void refuse(
      NodeId node, GroupForecast group, Optional<ServiceId> service, String why, String remedy) {
    String target = "node " + node + (group.facts().isForeign() ? "" : " of group " + group.pool());
    refused.add(
        new Rejection(
            About.SCALE_DOWN, group.pool(), Optional.of(node), service, target, why, remedy));
  }

  private void refuse(String subject, String target, String why) {
    Rejection rejection = new Rejection(About.SCALE_DOWN, subject, target, why);
    if (!refused.contains(rejection)) {
      refused.add(rejection);
    }
  }

  private void reportLimit(GroupForecast group) {
    if (limited.contains(group.name())) {
      refuse(group.pool(), moreNodesOf(group), describeLimit(group));
    }
  }

  private static String moreNodesOf(GroupForecast group) {
    return "more " + (group.facts().isForeign() ? "" : "nodes of ") + group.facts().title();
  }

  private String describeLimit(GroupForecast group) {
    PoolForecast pool = context.pool(group);
    if (pool.hasSizes() && nodesAboveFewest(pool) <= group.policy().maxUnavailable()) {
      return "it keeps a node for each task of its largest service, up to " + fewestNodes(pool);
    }
    return group.removable() <= group.policy().maxUnavailable()
        ? "it would fall below its minimum of " + group.facts().min()
        : "at most " + group.policy().maxUnavailable() + " at once";
  }
}
