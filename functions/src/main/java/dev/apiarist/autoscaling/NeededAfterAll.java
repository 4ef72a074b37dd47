package dev.apiarist.autoscaling;

import dev.apiarist.cluster.ClusterSnapshot;
import dev.apiarist.cluster.Group;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Removal;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.scheduler.Constraint;
import dev.apiarist.scheduler.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Finds the nodes that leave as unneeded or surplus although the next plan would buy another. The
 * plan that chose them could not know where their tasks end up, or which nodes become hot
 * meanwhile.
 */
public final class NeededAfterAll {
  private static final Duration TIME_TO_NEXT_RELIEF = ReliefPlan.TIME_TO_MEASURE.plusMinutes(1);

  private final PlanningContext context;
  private final Set<NodeId> forHeadroom;
  private final Set<NodeId> surplusForHeadroom;

  /**
   * Why a node comes back.
   *
   * @param isCertain false while additional tasks take room that they will give back, and for a
   *     surplus node, which comes back only if a plan raises the desired capacity
   * @param isProgressing whether the answer is on its way, so that the node may wait longer for it
   */
  public record Need(String why, boolean isCertain, boolean isProgressing) {
    Need(String why, boolean isCertain) {
      this(why, isCertain, false);
    }

    /** Only the new tasks will show whether they need the node. */
    public static Need forGrowthOf(Service service) {
      return new Need(service.name() + " is about to get more replicas", false, true);
    }

    /** Swarm chooses which tasks stop, so only then is it known where the service runs. */
    public static Need forSurgeOf(Service service) {
      return new Need(service.name() + " still has additional tasks", false);
    }

    public boolean isForRelief() {
      return why.equals(ReliefPlanner.MAY_NEED);
    }
  }

  public NeededAfterAll(ClusterSnapshot snapshot) {
    this.context = new PlanningContext(snapshot, CapacityPlanner.DEFAULT_RUNS);
    this.forHeadroom = forHeadroom(context);
    this.surplusForHeadroom = forHeadroom(context, NeededAfterAll::isSurplus);
  }

  /**
   * Returns why a node comes back.
   *
   * @param wasOffered whether it has come back for a relief before, which has left it unneeded
   */
  public Optional<Need> find(Node node, Removal removal, boolean wasOffered) {
    boolean isCertain = !SurplusTasks.willFreeRoom(context.observed, context.now);
    if (forHeadroom.contains(node.id())) {
      String why = "the headroom needs it" + (isCertain ? "" : " until the surges end");
      return Optional.of(new Need(why, isCertain));
    }
    if (surplusForHeadroom.contains(node.id())) {
      return Optional.of(new Need("the headroom may need it", false));
    }
    if (Removal.isDrainedSurplus(node) && isSurplus(node) && canGrow(node)) {
      // A relief may take several rounds, and only the last one may lack room.
      boolean isRelieving = ReliefPlanner.isRelieving(context, TIME_TO_NEXT_RELIEF);
      if (isRelieving || ReliefPlanner.mayNeed(context, node, true)) {
        return Optional.of(new Need(ReliefPlanner.MAY_NEED, false, isRelieving));
      }
    }
    if (!removal.hasReached(Removal.Step.DRAIN) || !isUnneeded(node)) {
      return Optional.empty();
    }
    // Only a plan knows whether relief uses the node, and a pause may have ended since the last
    // one.
    return ReliefPlanner.mayNeed(context, node, !wasOffered)
        ? Optional.of(new Need(ReliefPlanner.MAY_NEED, isCertain))
        : GrowingServices.first(context, it -> Constraint.areMet(node, it.constraints()))
            .map(Need::forGrowthOf);
  }

  private boolean canGrow(Node node) {
    return context.groups.stream()
        .filter(it -> !it.hasManagers())
        .map(GroupForecast::facts)
        .anyMatch(it -> it.hasInService(node) && it.desired() < it.max());
  }

  static Set<NodeId> forHeadroom(PlanningContext context) {
    return forHeadroom(context, NeededAfterAll::isUnneeded);
  }

  /** All tasks count, because Swarm chooses which ones it stops at the end of a surge. */
  private static Set<NodeId> forHeadroom(PlanningContext context, Predicate<Node> which) {
    List<Node> leaving =
        context.swarm.nodes().stream()
            .filter(node -> context.hasHeadroom() && which.test(node))
            .sorted(Comparator.comparing(node -> Removal.of(node).orElseThrow().step()))
            .toList();
    if (leaving.isEmpty()) {
      return Set.of();
    }
    Scenario scenario =
        context.withHeadroom(
            Scenario.of(context.observed.only(task -> !context.isStopping(task)), context.now)
                .withoutPendingTasks());
    Set<NodeId> needed = new LinkedHashSet<>();
    int missing = missing(scenario, context);
    for (int i = 0; i < leaving.size() && missing > 0; i++) {
      Scenario with = scenario.withActiveNode(leaving.get(i).id());
      int after = missing(with, context);
      if (after < missing) {
        needed.add(leaving.get(i).id());
        scenario = with;
        missing = after;
      }
    }
    return needed;
  }

  /**
   * Returns the cluster without the surplus nodes whose tasks have left, if there are any. An
   * increase that is planned for it gets those nodes back before it launches new ones.
   */
  static Optional<ClusterSnapshot> withoutSurplus(
      ClusterSnapshot snapshot, PlanningContext context) {
    SwarmState swarm = snapshot.swarm();
    Set<NodeId> gone =
        swarm.nodes().stream()
            .filter(node -> isSurplus(node) && hasMoved(Removal.of(node).orElseThrow(), context))
            .map(Node::id)
            .collect(Collectors.toSet());
    if (gone.isEmpty()) {
      return Optional.empty();
    }
    List<Group> groups = new ArrayList<>();
    for (Group group : snapshot.groups()) {
      Group rest = group.only(it -> it.node().filter(gone::contains).isEmpty());
      if (group.members().size() - rest.members().size() > group.surplus()) {
        // The group has grown, so they are coming back.
        return Optional.empty();
      }
      groups.add(rest);
    }
    return Optional.of(
        new ClusterSnapshot(
            snapshot.takenAt(),
            swarm.withoutNodes(gone),
            groups,
            snapshot.capacity(),
            snapshot.restrictions(),
            snapshot.usage()));
  }

  /** Whether the reports show the node's tasks in their new places. */
  private static boolean hasMoved(Removal removal, PlanningContext context) {
    return removal.hasReached(Removal.Step.DRAIN)
        && (removal.moves().isEmpty()
            || NodeLoads.hasLasted(
                Optional.of(removal.stepSince()), ReliefPlan.TIME_TO_MEASURE, context));
  }

  /** Whether a node can be found at all. */
  public static boolean isCandidate(Node node) {
    return isUnneeded(node) || isSurplus(node);
  }

  private static boolean isUnneeded(Node node) {
    return canComeBack(node, Removal.Cause.UNNEEDED);
  }

  private static boolean isSurplus(Node node) {
    return canComeBack(node, Removal.Cause.SURPLUS);
  }

  private static boolean canComeBack(Node node, Removal.Cause cause) {
    return node.isReady()
        && LeavingNodes.canComeBack(node)
        && Removal.of(node).orElseThrow().cause() == cause;
  }

  private static int missing(Scenario scenario, PlanningContext context) {
    return LeavingNodes.shortfalls(scenario, context).values().stream().reduce(0, Integer::sum);
  }
}
