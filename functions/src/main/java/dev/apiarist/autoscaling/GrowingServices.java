package dev.apiarist.autoscaling;

import dev.apiarist.cluster.ScalingLabels;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.UseTarget;
import dev.apiarist.settings.Quantities;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The services that are on their way to more replicas. Busy tasks hide how much CPU they need, so a
 * service reaches its size in several steps, and its final need for room is not known yet.
 */
final class GrowingServices {
  /** Until then, a task's CPU use adds no replicas. */
  private static final Duration START = Duration.ofMinutes(2);

  /** Enough for the first task to get a node, to start and to be measured. */
  private static final Duration FIRST_STEP = Duration.ofMinutes(10);

  private GrowingServices() {}

  static Optional<Service> first(PlanningContext context) {
    return context.swarm.services().stream().filter(it -> grows(context, it)).findFirst();
  }

  private static boolean grows(PlanningContext context, Service service) {
    if (service.label("cpu").isEmpty() || service.isUpdating() || context.usage.nodes().isEmpty()) {
      return false;
    }
    ScalingLabels labels =
        ScalingLabels.of(service, bound(service, "scaleMin"), bound(service, "scaleMax"));
    int replicas = service.replicas().orElse(0);
    return labels.scales()
        && replicas > 0
        && replicas < labels.max().orElseThrow()
        && labels.useTargets().stream()
            .filter(it -> it.resource() == UseTarget.Resource.CPU)
            .anyMatch(it -> isAbove(context, service, it));
  }

  /** Tasks that keep restarting never add replicas, so they count only in a new service. */
  private static boolean isAbove(PlanningContext context, Service service, UseTarget target) {
    List<Task> placed =
        context.swarm.tasks().stream()
            .filter(it -> it.service().equals(service.id()) && it.isDesired() && !it.isPending())
            .toList();
    Instant started = context.now.minus(START);
    boolean isNew = service.createdAt().plus(FIRST_STEP).isAfter(context.now);
    double cpus =
        placed.stream()
            .filter(Task::isRunning)
            .filter(it -> isNew || it.statusUpdatedAt().filter(started::isBefore).isEmpty())
            .flatMap(it -> context.usage.of(it).stream())
            .mapToDouble(it -> it.current().nanoCpus() / 1e9)
            .average()
            .orElse(-1);
    return cpus < 0
        ? isNew
        : cpus * placed.size() / target.perTask().doubleValue()
            > ReplicaDemand.TOLERANCE * service.replicas().orElse(0);
  }

  private static Optional<Integer> bound(Service service, String label) {
    return service.label(label).flatMap(Quantities.INTEGER::read);
  }
}
