package dev.apiarist.autoscaling.forecast;

import dev.apiarist.autoscaling.forecast.GroupCompatibility.Obstacle;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Service;
import java.util.Optional;

/**
 * A node to which a simulation moves tasks.
 *
 * @param added the group of the nodes that the simulation adds
 */
public record MoveTarget(PlanningContext context, Node node, Optional<GroupForecast> added) {
  /** Returns why a task of the service may fail here, although Swarm would place it. */
  public Optional<Obstacle> obstacle(Service service) {
    return node.platform()
        .flatMap(platform -> context.platforms().obstacle(service.currentRevision(), platform))
        .map(it -> it.of("its tasks could move to " + node.name() + ", but "))
        .or(() -> shortcoming(service).map(it -> describe(service, it)));
  }

  private Optional<String> shortcoming(Service service) {
    if (context.reserves().isTooSmall(node, added, service.currentRevision())) {
      return Optional.of("cannot give it all the memory that it reserves");
    }
    return context.rejections().has(service.id(), node.id())
        ? Optional.of("has rejected it")
        : Optional.empty();
  }

  private Obstacle describe(Service service, String shortcoming) {
    return new Obstacle(
        "%s could move to %s, which %s"
            .formatted(context.name(service.id()), node.name(), shortcoming));
  }
}
