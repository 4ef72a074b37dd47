package dev.apiarist.autoscaling;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Usage;
import dev.apiarist.settings.UsePolicy;
import java.util.List;
import java.util.function.Predicate;

/**
 * The nodes that are paused while the tasks of an unneeded node move, because they use more than
 * {@code capacity.maxUse}. Swarm prefers a node that has no task of a service, however busy it is.
 * So a single such node would otherwise keep all the others from leaving.
 */
public final class FullNodes {
  /** Limits the writes before a removal, and the nodes that take no tasks. */
  private static final int MAX_PAUSED = 20;

  private FullNodes() {}

  /**
   * @param isOwn whether a node belongs to one of the cluster's groups
   */
  public static List<Node> toPause(
      SwarmState swarm, Usage usage, UsePolicy policy, Predicate<Node> isOwn) {
    return swarm.nodes().stream()
        .filter(node -> policy.maxPercent().isPresent() && usage.exceeds(node, policy.maxShare()))
        .limit(MAX_PAUSED)
        .filter(node -> node.isSchedulable() && isOwn.test(node) && !swarm.isOverbooked(node))
        .toList();
  }
}
