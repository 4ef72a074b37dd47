package dev.apiarist.autoscaling.shrink;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.use.Usage;
import dev.apiarist.scheduler.Constraint;
import dev.apiarist.scheduler.NodeRecheck;
import dev.apiarist.settings.UsePolicy;
import java.util.List;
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
        .filter(node -> node.isSchedulable() && isOwn.test(node))
        .limit(MAX_PAUSED)
        .filter(node -> mayPause(swarm, node) && globalUpdates(swarm, node).isEmpty())
        .toList();
  }

  /** Returns a test for the other nodes on which Swarm may start the tasks of a leaving node. */
  public static Predicate<Node> attractsTasksOf(Node leaving, SwarmState swarm) {
    Set<ServiceId> ids =
        tasksOn(swarm, leaving).stream()
            .filter(Task::isDesired)
            .map(Task::service)
            .collect(Collectors.toSet());
    List<Service> moving =
        swarm.services().stream().filter(it -> !it.isGlobal() && ids.contains(it.id())).toList();
    return node -> !node.id().equals(leaving.id()) && Constraint.admitsAny(node, moving);
  }

  /**
   * Returns the global services whose task Swarm replaces when a node becomes active. It ignores
   * their {@code update_config}, and whether the update is paused (moby/swarmkit {@code
   * manager/orchestrator/global/global.go}: {@code reconcileOneNode}).
   */
  public static Set<ServiceId> globalUpdates(SwarmState swarm, Node node) {
    List<Task> here = tasksOn(swarm, node);
    return swarm.services(Service.Mode.GLOBAL).stream()
        .filter(it -> here.stream().anyMatch(task -> isOld(task, it)))
        .map(Service::id)
        .collect(Collectors.toSet());
  }

  private static boolean isOld(Task task, Service service) {
    return task.service().equals(service.id())
        && !task.revision().equals(service.currentRevision());
  }

  private static List<Task> tasksOn(SwarmState swarm, Node node) {
    return swarm.tasksOn(node.id()).stream().filter(it -> it.isActive() && !it.hasEnded()).toList();
  }

  /** Saving a node is not worth a service's data, or a task that stays down. */
  public static boolean mayPause(SwarmState swarm, Node node) {
    List<Task> tasks = tasksOn(swarm, node);
    Set<ServiceId> here = tasks.stream().map(Task::service).collect(Collectors.toSet());
    return new NodeRecheck(swarm).risk(node).isEmpty()
        && tasks.stream().noneMatch(Task::isPendingOnItsNode)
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
