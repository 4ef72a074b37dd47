package dev.apiarist.cluster.change;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps the update of a router apart from planned changes of nodes. When a node changes, Swarm
 * replaces its outdated global tasks at once, whatever the update's parallelism (moby/swarmkit
 * {@code orchestrator/global}). A new leader changes every node, so all routers would stop
 * together. Only our own wait for each other.
 */
public final class RouterUpdate {
  /** An update that takes longer may hang. */
  private static final Duration LONGEST = Duration.ofMinutes(15);

  private RouterUpdate() {}

  /** Returns the router for whose update an upgrade must wait. */
  public static Optional<Service> inProgress(SwarmState swarm, Instant now) {
    return unfinished(swarm, now).findFirst();
  }

  /** Swarm calls an update complete without the tasks that it replaces out of turn. */
  private static Stream<Service> unfinished(SwarmState swarm, Instant now) {
    return recentlyUpdated(swarm, now).filter(it -> isRolling(it) || hasLateTask(it, swarm));
  }

  private static Stream<Service> recentlyUpdated(SwarmState swarm, Instant now) {
    return swarm.services(Service.Mode.GLOBAL).stream()
        .filter(Routers::listensOnEachNode)
        .filter(it -> it.updateStartedAt().filter(now.minus(LONGEST)::isBefore).isPresent());
  }

  private static boolean isRolling(Service router) {
    return router.updateStatus() == Service.UpdateStatus.IN_PROGRESS;
  }

  private static boolean hasLateTask(Service router, SwarmState swarm) {
    List<Task> outdated = outdatedTasksOf(router, swarm);
    return swarm.tasksOf(router.id()).stream().anyMatch(it -> it.isDesired() && !it.isRunning())
        || swarm.nodes().stream().anyMatch(it -> it.isHeld() && runsOneOf(it, outdated));
  }

  /** Returns why the removal of a node must not begin yet. */
  public static Optional<String> whyKeep(Node node, SwarmState swarm, Instant now) {
    return unfinished(swarm, now)
        .filter(it -> node.isReady() && affects(node, swarm.tasksOf(it.id())))
        .findFirst()
        .map(it -> it.name() + " is being updated");
  }

  /** Returns what a write to a node, or the end of its pause, would stop before its turn. */
  public static Optional<String> riskOfWrite(Node node, SwarmState swarm, Instant now) {
    return recentlyUpdated(swarm, now)
        .filter(it -> isRolling(it) && runsOneOf(node, outdatedTasksOf(it, swarm)))
        .findFirst()
        .map(it -> "a task of " + it.name() + " while another one restarts");
  }

  /** Returns the leaving node for which the update of a service must wait. */
  public static Optional<Node> awaitedNode(Service service, List<Task> tasks, List<Node> nodes) {
    return nodes.stream()
        .filter(it -> Routers.listensOnEachNode(service) && Removal.isLeaving(it))
        .filter(it -> affects(it, tasks))
        .findFirst();
  }

  /** A router that is starting counts, because the update relies on it. */
  private static boolean affects(Node leaving, List<Task> routers) {
    return leaving.manager().isPresent()
        || routers.stream()
            .anyMatch(it -> it.isActive() && it.node().equals(Optional.of(leaving.id())));
  }

  private static List<Task> outdatedTasksOf(Service router, SwarmState swarm) {
    return swarm.tasksOf(router.id()).stream()
        .filter(it -> it.isActive() && !it.revision().equals(router.currentRevision()))
        .toList();
  }

  private static boolean runsOneOf(Node node, List<Task> tasks) {
    return tasks.stream().anyMatch(it -> it.runsOn(node));
  }
}
