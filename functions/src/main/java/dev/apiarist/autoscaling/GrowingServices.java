package dev.apiarist.autoscaling;

import dev.apiarist.cluster.ScalingLabels;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.UseTarget;
import dev.apiarist.settings.Quantities;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The services that are on their way to more replicas. Busy tasks hide how much CPU they need, so a
 * service reaches its size in several steps, and its final need for room is not known yet.
 */
final class GrowingServices {
  /** Enough for the first task to get a node, to start and to be measured. */
  private static final Duration FIRST_STEP = Duration.ofMinutes(10);

  private GrowingServices() {}

  static Optional<Service> first(PlanningContext context) {
    return first(context, _ -> true);
  }

  static Optional<Service> first(PlanningContext context, Predicate<Service> which) {
    List<Service> byCpu =
        context.swarm.services().stream()
            .filter(it -> it.label("cpu").isPresent() && !it.isUpdating() && which.test(it))
            .toList();
    if (byCpu.isEmpty() || context.usage.nodes().isEmpty()) {
      return Optional.empty();
    }
    Map<ServiceId, List<Task>> placed =
        context.swarm.tasks().stream()
            .filter(it -> it.isDesired() && !it.isPending())
            .collect(Collectors.groupingBy(Task::service));
    return byCpu.stream()
        .filter(it -> grows(context, it, placed.getOrDefault(it.id(), List.of())))
        .findFirst();
  }

  private static boolean grows(PlanningContext context, Service service, List<Task> placed) {
    ScalingLabels labels =
        ScalingLabels.of(service, bound(service, "scaleMin"), bound(service, "scaleMax"));
    int replicas = service.replicas().orElse(0);
    return labels.scales()
        && replicas > 0
        && replicas < labels.max().orElseThrow()
        && labels.useTargets().stream()
            .filter(it -> it.resource() == UseTarget.Resource.CPU)
            .anyMatch(it -> isAbove(context, service, placed, it));
  }

  /** Tasks that keep restarting never add replicas, so they count only in a new service. */
  private static boolean isAbove(
      PlanningContext context, Service service, List<Task> placed, UseTarget target) {
    Instant started = context.now.minus(context.capacity.use().scaled(ReplicaDemand.START));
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
