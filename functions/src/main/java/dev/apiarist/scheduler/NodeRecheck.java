package dev.apiarist.scheduler;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Predicts whether a write to a node could stop a task that would not come back.
 *
 * <p>After every write that leaves a node active, even of a label, Swarm checks the node's tasks
 * again. It ignores {@code update_config}, and whether an update is paused. Sources in
 * moby/swarmkit {@code manager/orchestrator}: {@code constraintenforcer/constraint_enforcer.go} and
 * {@code global/global.go}.
 */
public final class NodeRecheck {
  /** By then, the first task of a sound release has started. */
  private static final Duration TIME_TO_START = Duration.ofMinutes(5);

  private final SwarmState swarm;
  private final List<Service> updating;
  private final List<Service> stalled;

  public NodeRecheck(SwarmState swarm) {
    this.swarm = swarm;
    this.updating = swarm.services().stream().filter(Service::isUpdating).toList();
    this.stalled = updating.stream().filter(this::isStalled).toList();
  }

  /** Whether a write to the node would replace a task before its turn in a rolling update. */
  public boolean replacesEarly(Node node) {
    return risk(node, updating).isPresent();
  }

  /** Returns what a write to the node, or the end of its pause, could stop; empty if nothing. */
  public Optional<String> risk(Node node) {
    return isOverbooked(node, tasksOn(node))
        ? Optional.of("a task, because the reservations on it exceed its resources")
        : risk(node, stalled);
  }

  /**
   * Returns the active nodes that releases have endangered for a while, each with its risk. Swarm
   * also writes nodes by itself: all of them after a change of leader ({@code manager/dispatcher}),
   * and one that gets its first task of an overlay network ({@code manager/allocator/network.go}).
   */
  public Map<Node, String> endangered(Instant now) {
    List<Service> lasting =
        stalled.stream()
            .filter(
                it ->
                    it.updateStatus() == Service.UpdateStatus.PAUSED
                        || it.updateStartedAt()
                            .filter(now.minus(TIME_TO_START)::isBefore)
                            .isEmpty())
            .toList();
    Map<Node, String> endangered = new LinkedHashMap<>();
    for (Node node : lasting.isEmpty() ? List.<Node>of() : swarm.nodes()) {
      risk(node, lasting)
          .filter(_ -> node.isSchedulable())
          .ifPresent(it -> endangered.put(node, it));
    }
    return endangered;
  }

  /** Whether a task of the service could bring a new overlay network to the node. */
  public boolean mayAttach(Service service, Node node) {
    Set<String> lacking = new HashSet<>(service.currentRevision().networks());
    tasksOn(node).forEach(task -> lacking.removeAll(task.revision().networks()));
    return !lacking.isEmpty()
        && !service.isGlobal()
        && Constraint.areMet(node, service.constraints());
  }

  private Optional<String> risk(Node node, List<Service> services) {
    return services.stream()
        .filter(it -> tasksOn(node).stream().anyMatch(task -> isReplaced(task, it, node)))
        .map(it -> "tasks of %s, whose release has stalled".formatted(it.name()))
        .reduce((some, others) -> some + ", and " + others);
  }

  private List<Task> tasksOn(Node node) {
    return swarm.tasksOn(node.id()).stream().filter(Task::isActive).toList();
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

  /** An update that waits for a task never pauses, and that task may never run. */
  private boolean isStalled(Service service) {
    List<Task> updated =
        swarm.tasksOf(service.id()).stream()
            .filter(it -> it.revision().equals(service.currentRevision()))
            .toList();
    return service.updateStatus() == Service.UpdateStatus.PAUSED
        || updated.stream().noneMatch(Task::isRunning)
        || updated.stream().anyMatch(it -> it.isActive() && it.hasNoSuitableNode());
  }
}
