package dev.apiarist.cluster.change;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Keeps the update of a router apart from planned changes of nodes. When a node changes, Swarm
 * replaces its outdated global tasks at once, whatever the update's parallelism (moby/swarmkit
 * {@code orchestrator/global}). A new leader changes every node, so all routers would stop
 * together.
 */
public final class RouterUpdate {
  /** An update that takes longer may hang. */
  private static final Duration LONGEST = Duration.ofMinutes(15);

  private RouterUpdate() {}

  /** Returns the router for whose update an upgrade must wait. */
  public static Optional<Service> inProgress(List<Service> services, Instant now) {
    return services.stream()
        .filter(it -> isRouter(it) && it.updateStatus() == Service.UpdateStatus.IN_PROGRESS)
        .filter(it -> it.updateStartedAt().filter(now.minus(LONGEST)::isBefore).isPresent())
        .findFirst();
  }

  /** Returns the leaving node for which the update of a service must wait. */
  public static Optional<Node> awaitedNode(Service service, List<Task> tasks, List<Node> nodes) {
    return nodes.stream()
        .filter(it -> isRouter(service) && Removal.isLeaving(it))
        .filter(it -> it.manager().isPresent() || runsOneOf(it, tasks))
        .findFirst();
  }

  private static boolean runsOneOf(Node node, List<Task> tasks) {
    return tasks.stream()
        .anyMatch(it -> it.isRunning() && it.node().equals(Optional.of(node.id())));
  }

  private static boolean isRouter(Service service) {
    return service.mode() == Service.Mode.GLOBAL && !service.hostPorts().isEmpty();
  }
}
