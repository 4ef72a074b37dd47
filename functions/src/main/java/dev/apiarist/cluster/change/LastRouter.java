package dev.apiarist.cluster.change;

import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A router whose node is paused while the others are updated, because Swarm then leaves it alone.
 * It keeps serving even if they all stop together: see {@link RouterUpdate}.
 */
public record LastRouter(Node node) {
  /** The command writes the service long before this. */
  private static final Duration TIME_TO_BEGIN = Duration.ofMinutes(10);

  /** A load balancer needs several health checks before it uses a router. */
  private static final Duration TIME_TO_GET_REQUESTS = Duration.ofMinutes(1);

  public static Optional<LastRouter> on(Node node) {
    return Optional.of(node)
        .filter(it -> it.nodeLabels().containsKey(LabelKeys.LAST_ROUTER))
        .map(LastRouter::new);
  }

  public static NodeChange begin(Instant now) {
    return new NodeChange(
        Optional.of(Node.Availability.PAUSE),
        Optional.empty(),
        Map.of(LabelKeys.LAST_ROUTER, now.toString()),
        Set.of(LabelKeys.HELD));
  }

  /** Turns the pause into a hold, which the controller of any version ends when that is safe. */
  public static NodeChange end(Instant now) {
    return new NodeChange(
        Optional.empty(),
        Optional.empty(),
        Map.of(LabelKeys.HELD, now.toString()),
        Set.of(LabelKeys.LAST_ROUTER));
  }

  /** Whether the node is paused, and will become active without the user. */
  public static boolean awaitsActivation(Node node) {
    return node.isHeld() || on(node).filter(LastRouter::isPaused).isPresent();
  }

  /** Returns why no scale-down may choose the node. */
  public static Optional<String> whyKeep(Node node) {
    return node.isReady() && on(node).isPresent()
        ? Optional.of("its router serves while the others are updated")
        : Optional.empty();
  }

  /** Whether the command that has paused the node may not have written the service yet. */
  public boolean mayPrecedeUpdate(Service service, Instant now) {
    boolean hasBegun = service.updateStartedAt().filter(it -> !beganAfter(it)).isPresent();
    return !hasBegun && beganAfter(now.minus(TIME_TO_BEGIN));
  }

  public boolean isOverdue(Instant now) {
    return isPaused() && !beganAfter(now.minus(RouterUpdate.LONGEST));
  }

  private boolean beganAfter(Instant time) {
    return node.time(LabelKeys.LAST_ROUTER).filter(time::isBefore).isPresent();
  }

  /** Returns why the pause must not end yet. */
  public Optional<String> whyWait(
      Service service, List<Task> routers, List<Node> nodes, Instant now) {
    if (Removal.isLeaving(node)) {
      return Optional.of("its node is leaving");
    }
    if (!serves(routers)) {
      return Optional.empty();
    }
    if (RouterUpdate.isRolling(service)) {
      return Optional.of("the other routers are being updated");
    }
    List<Task> current =
        routers.stream().filter(it -> it.revision().equals(service.currentRevision())).toList();
    // After a rollback, or without a write, the end of the pause stops no router.
    return serves(current) || nodes.stream().anyMatch(it -> canTakeOver(it, current, now))
        ? Optional.empty()
        : Optional.of("no updated router has run for a minute");
  }

  /** Swarm restarts no router on a paused node. */
  public boolean serves(List<Task> routers) {
    return isPaused() && RouterUpdate.runningOn(node, routers).isPresent();
  }

  /** A node that leaves is paused first, and its router runs on after its deregistration. */
  private static boolean canTakeOver(Node other, List<Task> routers, Instant now) {
    return other.isSchedulable()
        && RouterUpdate.runningOn(other, routers)
            .filter(it -> it.changed().plus(TIME_TO_GET_REQUESTS).isBefore(now))
            .isPresent();
  }

  private boolean isPaused() {
    return node.availability() == Node.Availability.PAUSE;
  }
}
