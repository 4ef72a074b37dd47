package dev.apiarist.autoscaling;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Removal;
import dev.apiarist.scheduler.Scenario;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the surplus nodes that their pool needs for its headroom. They come back when the desired
 * capacity rises, so no instance is launched in their place.
 */
final class KeptSurplus {
  private final PlanningContext context;
  private final Map<String, Integer> increases = new HashMap<>();
  private Scenario state;

  /** Creates it for the expected state. If that has no headroom, no node is kept. */
  KeptSurplus(PlanningContext context, Scenario expected) {
    this.context = context;
    this.state = expected;
    if (context.hasHeadroom()) {
      context.groups.forEach(this::keep);
    }
  }

  /** Returns the expected state with the nodes that come back. */
  Scenario state() {
    return state;
  }

  /** Returns by how much the group's desired capacity must rise. */
  int increase(GroupForecast group) {
    return increases.getOrDefault(group.name(), 0);
  }

  private void keep(GroupForecast group) {
    List<Node> leaving =
        group.facts().members().stream()
            .flatMap(it -> it.node().flatMap(context::node).stream())
            .filter(it -> Removal.active(it).filter(KeptSurplus::isSurplus).isPresent())
            .toList();
    if (leaving.isEmpty()) {
      return;
    }
    // A node comes back only if more nodes are leaving than the group has too many.
    int increase = group.facts().surplus() - leaving.size();
    int room = room(group);
    int missing = missing(state, group);
    for (Node node : leaving) {
      if (missing == 0 || increase >= room || !NeededAfterAll.isCandidate(node)) {
        continue;
      }
      Scenario with = state.withActiveNode(node.id());
      int after = missing(with, group);
      if (after < missing) {
        state = with;
        missing = after;
        increases.put(group.name(), Math.max(0, ++increase));
      }
    }
  }

  private static boolean isSurplus(Removal removal) {
    return removal.cause() == Removal.Cause.SURPLUS;
  }

  private int room(GroupForecast group) {
    return group.policy().scaleUp()
            && !context.restrictions.isScaleUpBlocked(group.name(), context.now)
        ? Math.max(0, context.pool(group).roomInDesiredCapacity(group, this::increase))
        : 0;
  }

  private int missing(Scenario scenario, GroupForecast group) {
    return LeavingNodes.shortfalls(scenario, context).entrySet().stream()
        .filter(it -> context.headroomOf(it.getKey()).filter(group.pool()::equals).isPresent())
        .mapToInt(Map.Entry::getValue)
        .sum();
  }
}
