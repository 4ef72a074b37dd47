package dev.apiarist.cluster.change;

import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A task that still needs its node after a drain: it is within its grace period, or it waits for
 * its next run.
 *
 * <p>Swarm moves a waiting task only when its restart delay is over. If its drained node has left
 * or come back by then, the whole delay begins again (moby/swarmkit {@code
 * manager/orchestrator/restart/restart.go}).
 *
 * @param service the name of its service, or the ID of one that was removed
 */
public record UnfinishedWork(Task task, String service, Instant until) {
  /** A removal may begin so long before a run, and then waits for it before the drain. */
  public static final Duration LEAD = Duration.ofMinutes(10);

  /** Returns the work of each node, that which lasts longest first. */
  public static Map<NodeId, List<UnfinishedWork>> byNode(SwarmState swarm, Instant now) {
    return swarm.tasks().stream()
        .flatMap(
            task ->
                neededUntil(task, now).stream()
                    .map(it -> new UnfinishedWork(task, name(task.service(), swarm), it)))
        .sorted(Comparator.comparing(UnfinishedWork::until).reversed())
        .collect(Collectors.groupingBy(it -> it.task.node().orElseThrow()));
  }

  /** Returns the nodes whose removal should not begin yet, each with the run of its rarest job. */
  public static Map<NodeId, UnfinishedWork> distantRuns(SwarmState swarm, Instant now) {
    Map<NodeId, UnfinishedWork> runs = new HashMap<>();
    byNode(swarm, now)
        .forEach(
            (node, work) ->
                work.reversed().stream()
                    .filter(it -> it.task.awaitsNextRun())
                    .max(Comparator.comparing(it -> it.task.revision().repeatDelay()))
                    .filter(it -> it.until.isAfter(now.plus(LEAD)))
                    .ifPresent(it -> runs.put(node, it)));
    return runs;
  }

  /**
   * A new leader counts the delay from the task's last report ({@code taskinit/init.go}), so a run
   * can be late. A drain ends global tasks at once, which have no slot.
   */
  private static Optional<Instant> neededUntil(Task task, Instant now) {
    Instant latest = task.updatedAt().orElse(now).plus(task.revision().repeatDelay());
    return task.graceEndsAt()
        .or(
            () ->
                task.nextRunAt()
                    .filter(_ -> task.slot() > 0)
                    .map(it -> now.isBefore(it) ? it : latest))
        .filter(it -> now.isBefore(it) && task.node().isPresent());
  }

  private static String name(ServiceId id, SwarmState swarm) {
    return swarm.service(id).map(Service::name).orElse(id.value());
  }

  /** Whether the task is stopping, and may need more than a moment for that. */
  public boolean isLongJob() {
    return !task.awaitsNextRun() && task.revision().stopsSlowly();
  }

  public String describeLoss() {
    return "Swarm skips the next run of " + service;
  }

  public String describe() {
    Instant time = until.truncatedTo(ChronoUnit.SECONDS);
    return task.awaitsNextRun()
        ? "the next run of %s is due at %s".formatted(service, time)
        : "a task of %s is finishing its work, until %s at the latest".formatted(service, time);
  }
}
