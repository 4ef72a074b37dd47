package dev.apiarist.scheduler;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import java.util.List;
import java.util.Optional;

/**
 * Predicts whether a write to a node could stop a task that would not come back.
 *
 * <p>After every write that leaves a node active, even of a label, Swarm checks the node's tasks
 * again. It ignores {@code update_config}, and whether an update is paused. Sources in
 * moby/swarmkit {@code manager/orchestrator}: {@code constraintenforcer/constraint_enforcer.go} and
 * {@code global/global.go}.
 */
public final class NodeRecheck {
  private NodeRecheck() {}

  /** Returns what a write to the node, or the end of its pause, could stop; empty if nothing. */
  public static Optional<String> risk(SwarmState swarm, Node node) {
    List<Task> here =
        swarm.tasks().stream()
            .filter(task -> task.isActive() && task.node().filter(node.id()::equals).isPresent())
            .toList();
    if (isOverbooked(node, here)) {
      return Optional.of("a task, because the reservations on it exceed its resources");
    }
    return swarm.services().stream()
        .filter(Service::isUpdating)
        .filter(it -> here.stream().anyMatch(task -> isReplaced(task, it, node)))
        .filter(it -> isStalled(it, swarm))
        .map(it -> "its tasks of %s, whose release has stalled".formatted(it.name()))
        .reduce((some, others) -> some + ", and " + others);
  }

  /**
   * Before Docker 29.6, Swarm also counts the reservations of completed jobs
   * (https://github.com/moby/moby/issues/52652).
   */
  private static boolean isOverbooked(Node node, List<Task> tasks) {
    Resources reserved =
        tasks.stream()
            .filter(task -> task.holdsResources() || task.desiredState() == Task.State.COMPLETE)
            .map(Task::reservation)
            .reduce(Resources.NONE, Resources::plus);
    return reserved.nanoCpus() > node.resources().nanoCpus()
        || reserved.memoryBytes() > node.resources().memoryBytes();
  }

  /** Swarm rejects a task by its service's present constraints, and updates a global task. */
  private static boolean isReplaced(Task task, Service service, Node node) {
    return task.service().equals(service.id())
        && task.holdsResources()
        && !task.revision().equals(service.currentRevision())
        && (service.mode() == Service.Mode.GLOBAL
            || !Constraint.areMet(node, service.constraints()));
  }

  /** An update that waits for its first task never pauses, and that task may never run. */
  private static boolean isStalled(Service service, SwarmState swarm) {
    return service.updateStatus() == Service.UpdateStatus.PAUSED
        || swarm.tasks().stream()
            .noneMatch(it -> it.isRunning() && it.revision().equals(service.currentRevision()));
  }
}
