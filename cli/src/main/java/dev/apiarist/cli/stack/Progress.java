package dev.apiarist.cli.stack;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Task;
import dev.apiarist.json.Json;
import dev.apiarist.node.NodeLifecyclePolicy;
import dev.apiarist.snapshot.SwarmReader;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * How far the release of a service has come. The rules are those by which the controller watches a
 * moved task: running proves little, because a task may exit some seconds later.
 *
 * @param task the ID of the task that has failed; may be empty
 */
record Progress(State state, String text, String task) {
  enum State {
    WAITING,
    DONE,
    FAILED
  }

  /** A new service or a job may fail at first, because its database is starting too. */
  private static final int ATTEMPTS = 3;

  /**
   * Judges a service by the engine's JSON.
   *
   * @param earlier the IDs of the tasks that had ended before the release
   * @param isUpdate whether the new tasks replace an earlier version
   */
  static Progress of(
      Object live,
      List<@Nullable Object> history,
      Set<String> earlier,
      boolean isUpdate,
      Duration watch,
      Instant now) {
    SwarmReader reader = new SwarmReader();
    reader.accept("services", live);
    history.forEach(it -> reader.accept("tasks", it));
    Service service = SwarmReader.readService(live);
    if (service.isScheduled()) {
      return new Progress(State.DONE, "runs on its schedule", "");
    }
    List<Task> all = reader.state().tasks();
    Function<Task, Object> slot = service.isGlobal() ? Task::node : Task::slot;
    Set<String> current =
        history.stream()
            .filter(it -> isCurrent(it, live))
            .map(it -> Json.textAt(it, "", "ID"))
            .collect(Collectors.toSet());
    List<Task> tasks = all.stream().filter(it -> current.contains(it.id())).toList();
    String restart = Json.textAt(live, "any", "Spec", "TaskTemplate", "RestartPolicy", "Condition");
    boolean hasCompletedBefore =
        all.stream()
            .anyMatch(
                it -> isComplete(it) && earlier.contains(it.id()) && !current.contains(it.id()));
    // A failed health check also ends with status 0, if the container stops gracefully.
    boolean mayComplete =
        service.isJob()
            || service.maySleep()
            || (service.mayFinish() && (!restart.equals("any") || hasCompletedBefore));
    Predicate<Task> isFailure =
        it -> (it.hasFailed() && !lacksVolume(it)) || (isComplete(it) && !mayComplete);
    Predicate<Task> isNew = it -> service.isJob() || !earlier.contains(it.id());
    List<Task> failed = tasks.stream().filter(isFailure.and(isNew)).toList();

    List<Task> alive = tasks.stream().filter(it -> it.isActive() && !it.hasEnded()).toList();
    Duration monitor =
        Collections.min(
            List.of(service.updateConfig().monitor(), NodeLifecyclePolicy.LONGEST_WATCH));
    Duration length = Collections.max(List.of(watch, monitor));
    Predicate<Task> hasFinished = it -> mayComplete && isComplete(it);
    Predicate<Task> isProven =
        it -> it.isRunning() && !it.statusUpdatedAt().orElse(now).plus(length).isAfter(now);
    long needed = needed(live, service, service.isJob() ? tasks : all);
    long passed = slots(tasks, slot, hasFinished.or(isProven));

    String update = Json.textAt(live, "", "UpdateStatus", "State");
    // Swarm also pauses an update after a run that was merely quick.
    boolean isQuickRun = mayComplete && failed.isEmpty() && slots(tasks, slot, _ -> true) >= needed;
    if ((isUpdate && update.startsWith("rollback")) || (update.endsWith("paused") && !isQuickRun)) {
      String message = Json.textAt(live, update, "UpdateStatus", "Message");
      return all.stream()
          .filter(isFailure.and(isNew))
          .min(Comparator.comparing(it -> it.createdAt().orElse(now)))
          .map(it -> failure(it, " (" + message + ")"))
          .orElse(new Progress(State.FAILED, message, ""));
    }
    boolean isStrict =
        service.maySleep()
            || !service.restartsTasks()
            || (isUpdate
                && !service.isJob()
                && !service.updateConfig().goesOnAfterFailure((int) needed));
    for (Task task : failed) {
      Predicate<Task> isInSlot = it -> slot.apply(it).equals(slot.apply(task));
      boolean isGivenUp =
          !task.isActive()
              && alive.stream().noneMatch(isInSlot)
              && passed < needed
              && tasks.stream().noneMatch(isInSlot.and(hasFinished));
      boolean keepsFailing =
          passed < needed && failed.stream().filter(isInSlot).count() >= ATTEMPTS;
      if (isStrict || isGivenUp || keepsFailing) {
        return failure(task, "");
      }
    }
    long running = slots(tasks, slot, hasFinished.or(Task::isRunning));
    String count =
        "%d of %d tasks %s".formatted(running, needed, service.isJob() ? "have completed" : "run");
    if (passed >= needed && service.updateStatus() != Service.UpdateStatus.IN_PROGRESS) {
      return new Progress(State.DONE, count, "");
    }
    String why =
        alive.stream()
            .filter(it -> !it.isRunning())
            .map(it -> reason(it, all))
            .distinct()
            .sorted()
            .collect(Collectors.joining("; "));
    String watching =
        running < needed ? "" : "they must keep running for " + length.toSeconds() + " s";
    String more = why.isEmpty() ? watching : why;
    return new Progress(State.WAITING, more.isEmpty() ? count : count + ": " + more, "");
  }

  /** Swarm keeps a task whose node meets new constraints (moby/swarmkit: {@code IsTaskDirty}). */
  private static boolean isCurrent(@Nullable Object task, Object live) {
    return Json.at(live, "JobStatus") != null
        ? Json.longAt(task, 0, "JobIteration", "Index")
            == Json.longAt(live, 0, "JobStatus", "JobIteration", "Index")
        : Specs.changes(Json.at(task, "Spec"), Json.at(live, "Spec", "TaskTemplate")).stream()
            .allMatch(it -> it.startsWith("Placement."));
  }

  private static long needed(Object live, Service service, List<Task> all) {
    Object job = Json.at(live, "Spec", "Mode", "ReplicatedJob");
    if (job != null) {
      return Json.longAt(job, Json.longAt(job, 1, "MaxConcurrent"), "TotalCompletions");
    }
    return service.isGlobal()
        ? slots(all, Task::node, Task::isActive)
        : service.replicas().orElse(0);
  }

  private static String reason(Task task, List<Task> all) {
    if (task.state() == Task.State.NEW) {
      return "a task has no address yet, see docs/runbook.md#tasks-stay-new";
    }
    boolean waitsForOld =
        all.stream().anyMatch(it -> it.slot() == task.slot() && it.graceEndsAt().isPresent());
    return task.state() == Task.State.READY && waitsForOld
        ? "an old task is still stopping"
        : "a task is " + word(task) + (task.error().isEmpty() ? "" : ", " + task.error());
  }

  private static Progress failure(Task task, String more) {
    String error =
        isComplete(task) ? "it has exited with status 0, or failed its health check" : task.error();
    return new Progress(
        State.FAILED, "a new task is " + word(task) + ": " + error + more, task.id());
  }

  /** A mount times out while EC2 moves its volume, and Swarm then starts another task. */
  private static boolean lacksVolume(Task task) {
    return !task.revision().template().blockMounts().isEmpty()
        && task.error().toLowerCase(Locale.ROOT).contains("volume");
  }

  private static boolean isComplete(Task task) {
    return task.state() == Task.State.COMPLETE;
  }

  private static String word(Task task) {
    return task.state().name().toLowerCase(Locale.ROOT);
  }

  private static long slots(List<Task> tasks, Function<Task, Object> slot, Predicate<Task> counts) {
    return tasks.stream().filter(counts).map(slot).distinct().count();
  }
}
