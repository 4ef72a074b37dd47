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

/**
 * Finds the nodes that leave as unneeded although the next plan would buy another. The plan that
 * chose them could not know where their tasks end up, or which nodes become hot meanwhile.
 */
public final class NeededAfterAll {
  private final PlanningContext context;
  private final Set<NodeId> forHeadroom;

  /**
   * Why a node comes back.
   *
   * @param isCertain false while additional tasks take room that they will give back
   */
  public record Need(String why, boolean isCertain) {}

  public NeededAfterAll(ClusterSnapshot snapshot) {
    this.context = new PlanningContext(snapshot, CapacityPlanner.DEFAULT_RUNS);
    this.forHeadroom = forHeadroom(context);
  }

  public Optional<Need> find(Node node, Removal removal) {
    if (forHeadroom.contains(node.id())) {
      boolean isCertain = !SurplusTasks.holdRoom(context.swarm, context.now);
      return Optional.of(new Need("the headroom needs it", isCertain));
    }
    // Only a plan knows whether relief uses the node. It has judged one that was empty before.
    return removal.hasReached(Removal.Step.DRAIN)
            && isUnneeded(node)
            && ReliefPlanner.mayNeed(context, node, !removal.moves().isEmpty())
        ? Optional.of(new Need(ReliefPlanner.MAY_NEED, true))
        : Optional.empty();
  }

  /** All tasks count, because Swarm chooses which ones it stops at the end of a surge. */
  static Set<NodeId> forHeadroom(PlanningContext context) {
    List<Node> leaving =
        context.swarm.nodes().stream()
            .filter(node -> context.hasHeadroom() && isUnneeded(node))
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

  /** Whether a node leaves as unneeded and can still come back. No other node is ever found. */
  public static boolean isUnneeded(Node node) {
    return node.isReady()
        && LeavingNodes.canComeBack(node)
        && Removal.of(node).orElseThrow().cause() == Removal.Cause.UNNEEDED;
  }

  private static int missing(Scenario scenario, PlanningContext context) {
    return LeavingNodes.shortfalls(scenario, context).values().stream().reduce(0, Integer::sum);
  }
}
