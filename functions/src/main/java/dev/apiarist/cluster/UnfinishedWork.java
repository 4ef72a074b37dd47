package dev.apiarist.cluster;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A task that still needs its node after a drain: it is within its grace period, or it sleeps.
 *
 * <p>Swarm moves a sleeping task only when its restart delay is over. If its node has left by then,
 * the whole delay begins again (moby/swarmkit {@code manager/orchestrator/restart/restart.go}).
 *
 * @param service the name of its service, or the ID of one that was removed
 */
public record UnfinishedWork(Task task, String service, Instant until) {
  /** Returns the work of each node, that which lasts longest first. */
  public static Map<NodeId, List<UnfinishedWork>> byNode(SwarmState swarm, Instant now) {
    return swarm.tasks().stream()
        .flatMap(task -> of(task, swarm).stream())
        .filter(it -> now.isBefore(it.until))
        .sorted(Comparator.comparing(UnfinishedWork::until).reversed())
        .collect(Collectors.groupingBy(it -> it.task.node().orElseThrow()));
  }

  private static Optional<UnfinishedWork> of(Task task, SwarmState swarm) {
    return task.graceEndsAt()
        .or(task::wakesAt)
        .filter(_ -> task.node().isPresent())
        .map(until -> new UnfinishedWork(task, name(task.service(), swarm), until));
  }

  private static String name(ServiceId id, SwarmState swarm) {
    return swarm.services().stream()
        .filter(it -> it.id().equals(id))
        .map(Service::name)
        .findFirst()
        .orElse(id.value());
  }

  /** Whether the task is stopping, and may need more than a moment for that. */
  public boolean isLongJob() {
    return !task.isAsleep() && task.revision().stopsSlowly();
  }

  public String describe() {
    Instant time = until.truncatedTo(ChronoUnit.SECONDS);
    return task.isAsleep()
        ? "the next run of %s is due at %s".formatted(service, time)
        : "a task of %s is finishing its work, until %s at the latest".formatted(service, time);
  }
}
