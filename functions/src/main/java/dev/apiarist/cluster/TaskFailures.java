package dev.apiarist.cluster;

import dev.apiarist.settings.UsePolicy;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says where the present version of a service fails, and whether that is the fault of a node.
 *
 * @param history its tasks, also those that have ended
 * @param times may shorten the times below
 */
public record TaskFailures(Service service, List<Task> history, UsePolicy times, Instant now) {
  /** Describes failures with status 0. */
  public static final String CLEAN_EXITS =
      "they exit, or fail their health check; if they are meant to exit, add the label apiarist.kind=worker";

  /** Swarm keeps five tasks of a slot, and one of them is the next attempt. */
  static final int REPEATED = 3;

  /** A task that has run for so long works. */
  static final Duration PROOF = Duration.ofMinutes(5);

  private static final Duration RECENTLY = Duration.ofMinutes(20);

  /** Added to the time after which the next failure is overdue. */
  private static final Duration MARGIN = Duration.ofMinutes(1);

  /** Whether a task has run for long enough to count as working. */
  public static boolean isProven(Task task, UsePolicy times, Instant now) {
    return task.isRunning() && !task.changed().plus(times.scaled(PROOF)).isAfter(now);
  }

  /** Whether its tasks fail again and again, on any nodes. */
  public boolean areRepeated() {
    return recent().count() >= REPEATED;
  }

  /** Whether all its replicas work. */
  public boolean areOver() {
    return history.stream().filter(this::isProven).count() >= service.replicas().orElse(0);
  }

  /** Returns the last failed task of each node that has kept failing them since a time. */
  public Map<NodeId, Task> repeatedSince(Instant time) {
    Map<NodeId, Task> last = new LinkedHashMap<>();
    byNode(time).forEach((node, failed) -> last.put(node, failed.getLast()));
    return last;
  }

  /** Whether a task has ended as intended on another node since a time. */
  public boolean completesBeside(NodeId node, Instant since) {
    List<Task> failed = new Workload(service, current().toList()).failures(now);
    return current()
        .filter(it -> it.isComplete() && it.changed().isAfter(since) && !failed.contains(it))
        .anyMatch(it -> !it.node().equals(Optional.of(node)));
  }

  /** Returns the last failed task of each node that seems to be at fault. */
  public Map<NodeId, Task> ofNodes() {
    Map<NodeId, Task> last = new LinkedHashMap<>();
    byNode(Instant.EPOCH)
        .forEach(
            (node, failed) -> {
              if (worksElsewhere(failed.getFirst()) || blamesDisk(failed.getLast())) {
                last.put(node, failed.getLast());
              }
            });
    return last;
  }

  private Map<NodeId, List<Task>> byNode(Instant since) {
    Map<NodeId, List<Task>> failed =
        recent()
            .filter(it -> !it.created().isBefore(since))
            .sorted(Comparator.comparing(Task::created))
            .collect(
                Collectors.groupingBy(
                    it -> it.node().orElseThrow(), LinkedHashMap::new, Collectors.toList()));
    // Swarm tries two faulty nodes by turns, so they share the short history of a slot.
    int least = failed.values().stream().filter(it -> it.size() > 1).count() > 1 ? 2 : REPEATED;
    failed
        .values()
        .removeIf(it -> it.size() < least || !isNextDue(it, now) || hasRecovered(it.getFirst()));
    return failed;
  }

  /**
   * Whether failures repeat, and the next one is not clearly overdue.
   *
   * @param failed the failed tasks of a replica or a node, the oldest first
   */
  public static boolean goOn(List<Task> failed, Instant now) {
    return failed.size() >= REPEATED && isNextDue(failed, now);
  }

  private static boolean isNextDue(List<Task> failed, Instant now) {
    Duration calm = Duration.between(failed.getLast().changed(), now).minus(MARGIN);
    return failed.stream()
        .map(it -> Duration.between(it.created(), it.changed()))
        .anyMatch(life -> calm.compareTo(life.multipliedBy(2)) <= 0);
  }

  /** Whether a later task works on the node of a failed one. */
  private boolean hasRecovered(Task failed) {
    return current()
        .filter(this::isProven)
        .anyMatch(it -> it.node().equals(failed.node()) && it.created().isAfter(failed.created()));
  }

  /** A bad release has no task that outlives several others, on a node without failures. */
  private boolean worksElsewhere(Task firstFailure) {
    Set<Optional<NodeId>> failing = recent().map(Task::node).collect(Collectors.toSet());
    return current()
        .anyMatch(
            it ->
                isProven(it)
                    && it.changed().isBefore(firstFailure.created())
                    && !failing.contains(it.node()));
  }

  /** The error of a volume's driver is not the node's. */
  public static boolean blamesDisk(Task failed) {
    return failed.cause() == TaskError.DISK
        && failed.revision().template().requirements().volumeDrivers().isEmpty();
  }

  private Stream<Task> recent() {
    return new Workload(service, current().toList())
        .failures(now).stream()
            .filter(it -> it.node().isPresent() && it.changed().plus(RECENTLY).isAfter(now));
  }

  private Stream<Task> current() {
    return history.stream()
        .filter(it -> it.revision().number() == service.currentRevision().number());
  }

  private boolean isProven(Task task) {
    return isProven(task, times, now);
  }
}
