package dev.apiarist.cli.stack.watch;

import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cluster.Ending;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskError;
import dev.apiarist.cluster.Workload;
import dev.apiarist.cluster.Workload.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Sentences about tasks that have failed, or that do not run yet. */
public final class TaskTexts {
  /** Every task is new for a moment. */
  private static final Duration ALLOCATION = Duration.ofSeconds(30);

  private TaskTexts() {}

  public static String failure(Task task) {
    if (task.isComplete()) {
      return "a task has exited with status 0, or failed its health check";
    }
    return (task.state() == Task.State.REJECTED ? "a task was rejected: " : "a task has failed: ")
        + TaskError.withoutSubject(task.error());
  }

  /** Returns advice to append for a service that counts as a job; empty if it certainly is one. */
  public static String ifServer(Service service) {
    return Workload.isKindUncertain(service)
        ? ". If it is a server, give it the label apiarist.kind=server"
        : "";
  }

  /** Returns advice to append if its last task has failed only because of an uncertain kind. */
  public static String ifMeantToEnd(LiveService live, Kind kind) {
    return Workload.lastEnded(live.currentTasks().toList())
        .filter(kind::isFailure)
        .map(it -> ifMeantToEnd(it, live.service()))
        .orElse("");
  }

  static String ifMeantToEnd(Task failed, Service service) {
    if (!failed.isComplete() || !Workload.isKindUncertain(service)) {
      return "";
    }
    return service.restartsCompletedTasks()
        ? ". If it should run once, give it restart_policy: {condition: none}. If it should run again and again, give it the label apiarist.kind=worker"
        : ". Set its label apiarist.kind to job if it is meant to end, or to server so that a deployment starts it again";
  }

  /** Returns advice to append to the text of a {@link #failure}. */
  public static String advice(Task failed, Spec spec) {
    return failed.failedBy(TaskError.PULL_REFUSED)
        ? ". A private image needs a login, as from stack deploy --with-registry-auth. An image that only your machine has must be pushed"
        : ifMeantToEnd(failed, spec.service()) + ifSlow(failed, spec);
  }

  /** Returns advice to append if the health check may have stopped a task that was starting. */
  static String ifSlow(Task failed, Spec spec) {
    Duration allowed = spec.startPeriod();
    boolean wasStopped =
        TaskError.isUnhealthy(failed.error())
            || (failed.isComplete() && spec.service().hasHealthCheck());
    // Within its start period, only a task that has been healthy once can become unhealthy.
    if (!wasStopped || failed.created().plus(allowed).isAfter(failed.changed())) {
      return "";
    }
    return ". If it was still starting, allow more than %d s for that. Write under the service: healthcheck: {start_period: %dm}"
        .formatted(allowed.toSeconds(), Math.max(2, allowed.multipliedBy(2).toMinutes()));
  }

  /** Says which kind the tasks of a service have shown. */
  public static Optional<String> countsAs(String service, Kind seen) {
    return describe(seen)
        .map(it -> service + " " + it + ". If that is wrong, set its label apiarist.kind");
  }

  /** Asks for the label that tells alarms and moves what only the tasks have shown. */
  public static String needsKindLabel(Kind seen) {
    return "its tasks have run as those of a %s, but its stack file implies another kind. Add to its deploy.labels: apiarist.kind: %<s"
        .formatted(seen.name().toLowerCase(Locale.ROOT));
  }

  private static Optional<String> describe(Kind seen) {
    return switch (seen) {
      case SERVER -> Optional.of("keeps running, so it counts as a server");
      case JOB -> Optional.of("has completed, so it counts as a job");
      case WORKER -> Optional.of("exits with 0 and is restarted, so it counts as a worker");
      case SERVER_OR_JOB, REPEATING_JOB, SCHEDULED_JOB -> Optional.empty();
    };
  }

  static String obstacles(LiveService live, Kind kind, Instant now) {
    Set<String> texts = new TreeSet<>();
    for (List<Task> slot : live.workload().slots()) {
      Task task = slot.getLast();
      if (live.isCurrent(task) && task.isActive() && !task.hasEnded() && !task.isRunning()) {
        texts.add(task.state() == Task.State.READY ? whyReady(slot, kind) : obstacle(task, now));
        awaitedVolume(slot).ifPresent(texts::add);
      }
    }
    if (texts.isEmpty()
        && live.isUpdateInProgress()
        && live.currentTasks().anyMatch(it -> it.isRunning() || kind.isSuccess(it))) {
      return "Swarm waits for the delay and monitor of its update_config";
    }
    return String.join("; ", texts);
  }

  /** Returns the last task's error if it counts as no failure, and so appears nowhere else. */
  static Optional<String> awaitedVolume(List<Task> tasks) {
    return Workload.lastEnded(tasks)
        .filter(Ending::isAwaitingVolume)
        .map(it -> "a task did not get its volume: " + TaskError.withoutPreamble(it.error()));
  }

  private static String whyReady(List<Task> slot, Kind kind) {
    if (slot.stream().anyMatch(it -> it.graceEndsAt().isPresent())) {
      return "an old task is still stopping";
    }
    return Workload.lastEnded(slot).filter(kind::isFailure).isPresent()
        ? "Swarm waits before the next attempt"
        : "a task is about to start";
  }

  private static String obstacle(Task task, Instant now) {
    if (task.state() == Task.State.NEW && task.created().plus(ALLOCATION).isBefore(now)) {
      return "a task has no address yet, see docs/runbook.md#tasks-stay-new";
    }
    return "a task is "
        + task.state().name().toLowerCase(Locale.ROOT)
        + (task.error().isEmpty() ? "" : ", " + task.error());
  }
}
