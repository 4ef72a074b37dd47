package dev.apiarist.autoscaling;

import dev.apiarist.cluster.ClusterSnapshot;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Removal;
import dev.apiarist.scheduler.Scenario;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds the nodes that leave as unneeded or surplus although the next plan would buy another. The
 * plan that chose them could not know where their tasks end up, or which nodes become hot
 * meanwhile.
 */
public final class NeededAfterAll {
  private final PlanningContext context;
  private final Set<NodeId> forHeadroom;
  private final Set<NodeId> surplusForHeadroom;

  /**
   * Why a node comes back.
   *
   * @param isCertain false while additional tasks take room that they will give back, and for a
   *     surplus node, which comes back only if a plan raises the desired capacity
   */
  public record Need(String why, boolean isCertain) {}

  public NeededAfterAll(ClusterSnapshot snapshot) {
    this.context = new PlanningContext(snapshot, CapacityPlanner.DEFAULT_RUNS);
    this.forHeadroom = forHeadroom(context);
    this.surplusForHeadroom = surplusForHeadroom(context);
  }

  public Optional<Need> find(Node node, Removal removal) {
    if (forHeadroom.contains(node.id())) {
      boolean isCertain = !SurplusTasks.holdRoom(context.swarm, context.now);
      String why = "the headroom needs it" + (isCertain ? "" : " until the surges end");
      return Optional.of(new Need(why, isCertain));
    }
    if (surplusForHeadroom.contains(node.id())) {
      return Optional.of(new Need("the headroom may need it", false));
    }
    // Only a plan knows whether relief uses the node. It has judged one that was empty before.
    return removal.hasReached(Removal.Step.DRAIN)
            && isUnneeded(node)
            && ReliefPlanner.mayNeed(context, node, !removal.moves().isEmpty())
        ? Optional.of(new Need(ReliefPlanner.MAY_NEED, true))
        : Optional.empty();
  }

  static Set<NodeId> forHeadroom(PlanningContext context) {
    return forHeadroom(context, NeededAfterAll::isUnneeded);
  }

  /** Returns the surplus nodes that an increase for the headroom would get back. */
  static Set<NodeId> surplusForHeadroom(PlanningContext context) {
    return forHeadroom(context, NeededAfterAll::isSurplus);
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
