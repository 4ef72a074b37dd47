package dev.apiarist.controller.relief;

import dev.apiarist.cluster.Ending;
import dev.apiarist.cluster.Excerpt;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.Workload;
import dev.apiarist.cluster.change.Relief;
import dev.apiarist.service.RolloutMonitor;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Judges the update by which a relief moves a service.
 *
 * @param history all tasks of the service that Swarm still knows
 * @param since when the relief began
 */
record ForcedUpdate(Service service, Relief.Move move, List<Task> history, Instant since) {
  /** Swarm's rollback of the update also restores the labels. */
  boolean hasBegun() {
    return isMarked() || service.updateStartedAt().filter(it -> !it.isBefore(since)).isPresent();
  }

  boolean isMarked() {
    return Relief.Last.of(service).filter(it -> !it.at().isBefore(since)).isPresent();
  }

  /** Returns the error of a new task. */
  Optional<String> failure() {
    List<Task> failed = newTasks().filter(Ending::hasFailed).toList();
    if (!failed.isEmpty()) {
      String errors = Excerpt.printable(RolloutMonitor.errors(failed));
      return Optional.of(errors.isEmpty() ? "a task has failed" : errors);
    }
    if (newTasks().anyMatch(Task::isComplete)
        && !versionBefore().completesAnyway(_ -> true, since)) {
      return Optional.of("a task has ended");
    }
    return Optional.of("its update is paused")
        .filter(_ -> service.updateStatus() == Service.UpdateStatus.PAUSED);
  }

  /** Returns the history of the version that ran when the relief began. */
  private Workload versionBefore() {
    List<Task> old =
        history.stream()
            .filter(it -> !isNew(it))
            .sorted(Comparator.comparing(Task::created))
            .toList();
    return new Workload(
        service,
        old.stream().filter(it -> it.revision().equals(old.getLast().revision())).toList());
  }

  /** Right after the update, Swarm does not show yet that it is in progress. */
  boolean isDone() {
    List<Task> desired = history.stream().filter(Task::isDesired).toList();
    return !service.isUpdating()
        && desired.size() >= service.replicas().orElse(0)
        && desired.stream().allMatch(it -> it.isRunning() && (isNew(it) || !isMarked()));
  }

  /** Whether a new task may be waiting for the port or the reservation of one that stops. */
  boolean waitsForOldTask(Task pending) {
    return pending.service().equals(service.id())
        && history.stream().anyMatch(it -> it.holdsResources() && !it.isActive());
  }

  /** Replicas that were added since the update may be on the hot node rightly. */
  boolean hasStayed() {
    return isMarked()
        && service.deployedAt().isPresent()
        && history.stream()
                .filter(it -> it.isDesired() && it.node().equals(Optional.of(move.from())))
                .count()
            >= move.tasks();
  }

  boolean hasRunSince(Instant time) {
    return newTasks()
        .filter(Task::isRunning)
        .allMatch(it -> it.statusUpdatedAt().filter(time::isBefore).isEmpty());
  }

  private Stream<Task> newTasks() {
    return history.stream().filter(this::isNew);
  }

  private boolean isNew(Task task) {
    return task.createdAt().filter(it -> !it.isBefore(since)).isPresent();
  }
}
