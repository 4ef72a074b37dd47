package dev.apiarist.autoscaling;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.Usage;
import dev.apiarist.scheduler.Constraint;
import dev.apiarist.settings.UsePolicy;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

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
   * Returns the full nodes that may be paused.
   *
   * @param isOwn whether a node belongs to one of the cluster's groups
   */
  public static List<Node> toPause(
      SwarmState swarm, Usage usage, UsePolicy policy, Predicate<Node> isOwn) {
    return swarm.nodes().stream()
        .filter(node -> policy.maxPercent().isPresent() && usage.exceeds(node, policy.maxShare()))
        .limit(MAX_PAUSED)
        .filter(node -> node.isSchedulable() && isOwn.test(node) && mayPause(swarm, node))
        .toList();
  }

  /** Saving a node is not worth a service's data, or a task that stays down. */
  public static boolean mayPause(SwarmState swarm, Node node) {
    Set<ServiceId> here =
        swarm.tasks().stream()
            .filter(task -> task.isDesired() && task.node().equals(Optional.of(node.id())))
            .map(Task::service)
            .collect(Collectors.toSet());
    return !swarm.isOverbooked(node)
        && swarm.services().stream()
            .noneMatch(
                it ->
                    here.contains(it.id()) ? wouldLoseFiles(it, node, swarm) : isMissing(it, node));
  }

  /**
   * After a crash or an update, Swarm would start the task on another node. A task that is pinned
   * to this one becomes pending instead, which ends the pause.
   */
  private static boolean wouldLoseFiles(Service service, Node node, SwarmState swarm) {
    return service.keepsFiles()
        && !service.isGlobal()
        && swarm.nodes().stream()
            .anyMatch(
                it -> !it.id().equals(node.id()) && Constraint.areMet(it, service.constraints()));
  }

  /**
   * Swarm creates no global task on a paused node, not even after a crash (moby/swarmkit {@code
   * manager/orchestrator/global/global.go}). So no pending task shows that the node is needed.
   */
  private static boolean isMissing(Service service, Node node) {
    return service.mode() == Service.Mode.GLOBAL
        && service.restartsTasks()
        && Constraint.areMet(node, service.constraints());
  }
}
