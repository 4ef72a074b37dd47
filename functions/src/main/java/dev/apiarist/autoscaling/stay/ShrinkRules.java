package dev.apiarist.autoscaling.stay;

import dev.apiarist.autoscaling.forecast.GroupForecast;
import dev.apiarist.autoscaling.forecast.PlanningContext;
import dev.apiarist.autoscaling.forecast.PoolForecast;
import dev.apiarist.autoscaling.plan.ResourceText;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.change.Activity;
import dev.apiarist.cluster.group.Group;
import java.util.Optional;

/**
 * The part of the {@link RemovalRules} that keeps the capacity of a whole group. It needs a
 * snapshot with the groups, and concerns the removals that follow the load.
 */
public record ShrinkRules(PlanningContext context, RemovalPurpose purpose) {
  /** Returns why no node of a pool may leave. */
  public Optional<String> whyNot(String pool) {
    return whyNoGroupShrinks()
        .or(
            () ->
                context.groups.stream()
                    .filter(it -> it.pool().equals(pool))
                    .flatMap(it -> whyNot(it).or(() -> doubt(it)).stream())
                    .findFirst());
  }

  /** Returns why no node of any group may leave. */
  public Optional<String> whyNoGroupShrinks() {
    return purpose
        .check(RemovalLimit.UNKNOWN_NODES, this::unknownNodes)
        .or(() -> purpose.check(RemovalLimit.OTHER_CHANGE, this::otherChange));
  }

  /** Returns why no node of one size may leave, apart from a {@link #doubt}. */
  public Optional<String> whyNot(GroupForecast group) {
    return purpose
        .check(RemovalLimit.MORE_REQUESTED, () -> context.caution(group).request())
        .or(() -> purpose.check(RemovalLimit.JOINING, () -> joiningNodes(group)))
        .or(() -> purpose.check(RemovalLimit.SUCCESSOR, () -> successor(group)));
  }

  /**
   * Returns a doubt that keeps a group's nodes. It keeps only the capacity that the pool may have.
   */
  public Optional<String> doubt(GroupForecast group) {
    PoolForecast pool = context.pool(group);
    int working = pool.size() - pool.sum(it -> it.removals() + it.failing());
    return working <= pool.facts().max() + Group.REPLACEMENTS
        ? purpose.check(RemovalLimit.DOUBT, () -> context.caution(group).doubt())
        : Optional.empty();
  }

  private Optional<String> unknownNodes() {
    return context.isStatePartlyUnknown()
        ? Optional.of("the state of some nodes is unknown")
        : Optional.empty();
  }

  private Optional<String> otherChange() {
    return Activity.SCALE_DOWN.whyWait(context.activities).map(it -> "it " + it.why());
  }

  private Optional<String> joiningNodes(GroupForecast group) {
    int count = context.pool(group).sum(GroupForecast::arriving);
    String verb = count == 1 ? " of it is still joining" : " of it are still joining";
    return count > 0 ? Optional.of(ResourceText.count(count, "node") + verb) : Optional.empty();
  }

  private Optional<String> successor(GroupForecast group) {
    if (context.restrictions.upgrading().contains(group.name())) {
      return Optional.of("it has grown for an upgrade");
    }
    if (group.nodes().stream().map(Node::id).anyMatch(context.restrictions.replaced()::contains)) {
      return Optional.of("one of its nodes is being replaced with a cheaper one");
    }
    return group.failing() > 0 && group.removable() <= 0
        ? Optional.of("it needs its other nodes while one fails its tasks")
        : Optional.empty();
  }
}
