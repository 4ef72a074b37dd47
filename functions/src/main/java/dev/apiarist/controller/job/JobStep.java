package dev.apiarist.controller.job;

import static java.time.temporal.ChronoUnit.SECONDS;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Task;
import dev.apiarist.controller.job.JobRecord.State;
import dev.apiarist.service.RolloutMonitor;
import dev.apiarist.settings.Cron;
import dev.apiarist.store.Decision.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The next step of a scheduled job. A run is a change from zero replicas to one, and ends with the
 * change back. Between runs, no update of the service can therefore start a task.
 */
final class JobStep {
  /** A run starts at most so late. */
  static final Duration MAKES_UP = Duration.ofHours(1);

  /** Swarm creates a task within a second, but not during an election. */
  private static final Duration TASK_APPEARS = Duration.ofMinutes(1);

  enum Action {
    NONE,
    START,
    /** Scale to zero. Until its task is deleted, the slot cannot have another run. */
    CLEAR,
    /** A due run waits for the last task to go. */
    WAIT
  }

  record Entry(Outcome outcome, String reason) {}

  /** The entries go into the journal first, then the record is stored, and the action is last. */
  record Result(List<Entry> entries, JobRecord record, Action action) {}

  private final List<Entry> entries = new ArrayList<>();
  private JobRecord record;
  private Action action = Action.NONE;
  private final Service service;
  private final Cron cron;
  private final List<Task> tasks;
  private final Instant now;

  private JobStep(Service service, Cron cron, JobRecord record, List<Task> tasks, Instant now) {
    this.service = service;
    this.cron = cron;
    this.record = record;
    this.tasks = tasks;
    this.now = now.truncatedTo(SECONDS);
  }

  /** Whether there is nothing to decide, whatever the tasks are. */
  static boolean isIdle(Service service, Cron cron, JobRecord record, Instant now) {
    return !hasReplica(service)
        && !record.isOpen()
        && record.cron().equals(label(service))
        && cron.after(record.handled()).findFirst().orElseThrow().isAfter(now);
  }

  /**
   * Decides without side effects.
   *
   * @param tasks also those that have ended, and those that Swarm has deleted while they stop
   * @param obstacle why the service cannot be changed now
   */
  static Result decide(
      Service service,
      Cron cron,
      JobRecord record,
      List<Task> tasks,
      Optional<String> obstacle,
      Instant now) {
    JobStep step = new JobStep(service, cron, record, tasks, now);
    if (!record.cron().equals(label(service))) {
      step.beginSchedule();
    }
    if (hasReplica(service) || record.isOpen()) {
      step.followRun();
    }
    step.handleDueTimes(obstacle);
    return new Result(step.entries, step.record, step.action);
  }

  /**
   * The label is new, or the record is lost. No run has begun since the service's last write, or
   * since its task was created. Nothing is known of the time before.
   */
  private void beginSchedule() {
    Optional<Instant> known = service.deployedAt().or(() -> newestTask().flatMap(Task::createdAt));
    Instant earliest = now.minus(MAKES_UP);
    record = record.handled(label(service), latest(record.handled(), earliest));
    if (known.isEmpty() && !dueTimes().isEmpty()) {
      skip(dueTimes().getLast(), "it may have run already");
    }
    record = record.handled(record.cron(), latest(record.handled(), known.orElse(now)));
  }

  private void followRun() {
    Optional<Task> task = newestTask();
    Instant startedAt =
        record.isOpen()
            ? record.startedAt()
            : task.flatMap(Task::createdAt).orElse(now).truncatedTo(SECONDS);
    boolean isAwaited = hasReplica(service) && now.isBefore(startedAt.plus(TASK_APPEARS));
    if (record.state() == State.STARTING && !hasReplica(service) && task.isEmpty()) {
      repeatStart();
    } else if (task.map(Task::isDesired).orElse(isAwaited)) {
      if (record.state() != State.RUNNING) {
        record = record.run(State.RUNNING, startedAt, wrongStart());
        entries.add(new Entry(Outcome.WAITING, "its run began at " + startedAt));
      }
    } else {
      endRun(task, startedAt);
    }
  }

  /** A service that is unchanged has not run. Otherwise a deployment may have deleted the task. */
  private void repeatStart() {
    Instant due = record.handled();
    record = record.unstarted();
    if (service.version() != record.version()) {
      skip(due, "its service changed at that moment, so it may have run already");
    }
  }

  private void endRun(Optional<Task> task, Instant startedAt) {
    String run = "its run of " + startedAt;
    if (task.filter(it -> it.state() == Task.State.COMPLETE).isPresent()) {
      String problem = record.state() == State.RUNNING ? record.problem() : wrongStart();
      record = record.run(State.COMPLETED, startedAt, problem);
      entries.add(new Entry(Outcome.DONE, run + " has completed"));
    } else {
      String why =
          task.filter(Task::hasFailed).isPresent()
              ? " has failed: " + RolloutMonitor.errors(task.stream().toList())
              : hasReplica(service)
                  ? " was stopped, because its node was drained or went down"
                  : " has no result, because it was scaled to 0, as docker stack deploy does";
      record = record.run(State.FAILED, startedAt, run + why);
      entries.add(new Entry(Outcome.FAILED, run + why));
    }
    action = hasReplica(service) ? Action.CLEAR : Action.NONE;
  }

  /** A run by hand only scales the service. */
  private String wrongStart() {
    return !record.isOpen() && service.deployedAt().isPresent()
        ? "a deployment has started it outside its schedule: write replicas: 0"
        : "";
  }

  /** Only the latest due time is made up. */
  private void handleDueTimes(Optional<String> obstacle) {
    List<Instant> due = dueTimes();
    if (due.isEmpty()) {
      return;
    }
    boolean isBusy = hasReplica(service) || !tasks.isEmpty();
    String why =
        obstacle.orElse(
            isBusy ? "the run before had not ended" : "the controller could not start it in time");
    Instant last = due.getLast();
    if (!now.isBefore(last.plus(MAKES_UP))) {
      skip(last, why);
      return;
    }
    if (due.size() > 1) {
      // Without the time, a job that is often slow is reported once in a while.
      entries.add(new Entry(Outcome.REFUSED, "a run is skipped, because " + why));
      record = record.handled(record.cron(), due.get(due.size() - 2));
    }
    if (hasReplica(service) || record.isOpen() || obstacle.isPresent()) {
      return;
    }
    if (tasks.isEmpty()) {
      record = new JobRecord(record.cron(), last, State.STARTING, now, service.version(), "");
      action = Action.START;
    } else {
      // Swarm can lose a scale-down.
      boolean isLeaving = tasks.stream().allMatch(it -> it.desiredState() == Task.State.REMOVE);
      action = isLeaving ? Action.WAIT : Action.CLEAR;
    }
  }

  private void skip(Instant due, String why) {
    String problem = "its run of %s is skipped, because %s".formatted(due, why);
    entries.add(new Entry(Outcome.FAILED, problem));
    record = record.handled(record.cron(), due);
    record =
        record.isOpen()
            ? record.run(record.state(), record.startedAt(), problem)
            : record.run(State.SKIPPED, due, problem);
  }

  private List<Instant> dueTimes() {
    return cron.after(record.handled()).takeWhile(it -> !it.isAfter(now)).toList();
  }

  private Optional<Task> newestTask() {
    return tasks.stream().max(Comparator.comparing(it -> it.createdAt().orElse(Instant.EPOCH)));
  }

  private static Instant latest(Instant one, Instant other) {
    return one.isAfter(other) ? one : other;
  }

  private static boolean hasReplica(Service service) {
    return service.replicas().orElse(0) > 0;
  }

  private static String label(Service service) {
    return service.label("cron").orElse("");
  }
}
