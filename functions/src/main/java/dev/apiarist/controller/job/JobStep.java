package dev.apiarist.controller.job;

import static java.time.temporal.ChronoUnit.SECONDS;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.Times;
import dev.apiarist.cluster.load.CronLabel;
import dev.apiarist.controller.job.Run.State;
import dev.apiarist.service.RolloutMonitor;
import dev.apiarist.settings.Cron;
import dev.apiarist.settings.Quantities;
import dev.apiarist.store.Decision.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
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

  private static final String SLOT_TAKEN =
      "Swarm starts no task while the run before is still stopping";

  enum Action {
    NONE,
    START,
    /** Scale to zero. Until its task is deleted, the slot cannot have another run. */
    CLEAR,
    /** A due run waits for the last task to go. */
    WAIT
  }

  record Entry(Outcome outcome, String reason) {}

  /**
   * The entries go into the journal first, then the record is stored, and the action is last.
   *
   * @param failed the run that fails with this step
   */
  record Result(List<Entry> entries, JobRecord record, Action action, Optional<Run> failed) {}

  private final List<Entry> entries = new ArrayList<>();
  private JobRecord record;
  private Action action = Action.NONE;
  private Optional<Run> failed = Optional.empty();
  private final Service service;
  private final Cron cron;
  private final JobTasks tasks;
  private final Instant now;

  private JobStep(Service service, Cron cron, JobRecord record, JobTasks tasks, Instant now) {
    this.service = service;
    this.cron = cron;
    this.record = record;
    this.tasks = tasks;
    this.now = now.truncatedTo(SECONDS);
  }

  /** Whether there is nothing to decide, whatever the tasks are. */
  static boolean isIdle(Service service, Cron cron, JobRecord record, Instant now) {
    return !hasReplica(service)
        && !record.run().isOpen()
        && record.progress().cron().equals(label(service))
        && cron.after(record.progress().handled()).findFirst().orElseThrow().isAfter(now);
  }

  /**
   * Decides without side effects.
   *
   * @param obstacle why the service cannot be changed now
   */
  static Result decide(
      Service service,
      Cron cron,
      JobRecord record,
      JobTasks tasks,
      Optional<String> obstacle,
      Instant now) {
    JobStep step = new JobStep(service, cron, record, tasks, now);
    if (!record.progress().cron().equals(label(service))) {
      step.beginSchedule();
    }
    if (hasReplica(service) || record.run().isOpen()) {
      step.followRun();
    }
    step.handleDueTimes(obstacle);
    return new Result(step.entries, step.record, step.action, step.failed);
  }

  /**
   * The label is new, or the record is lost. No run has begun since the service's last write, or
   * since its task was created. Nothing is known of the time before.
   */
  private void beginSchedule() {
    Optional<Instant> known =
        service.deployedAt().or(() -> tasks.newest().flatMap(Task::createdAt));
    Instant earliest = Times.later(handled(), now.minus(MAKES_UP));
    record = record.with(new JobRecord.Progress(label(service), earliest, Optional.empty()));
    if (known.isEmpty() && !dueTimes().isEmpty()) {
      skip(dueTimes().getLast(), "it may have run already");
    }
    record = record.handled(Times.later(handled(), known.orElse(now)));
  }

  private void followRun() {
    if (record.run().hasEnded() && record.version() == service.version()) {
      // The result is recorded, but the write after it has not reached Swarm.
      action = Action.CLEAR;
      return;
    }
    if (!record.run().isOpen()) {
      adoptRun();
    }
    Optional<Task> task = tasks.newest();
    if (record.run().state() == State.STARTING && !hasReplica(service) && task.isEmpty()) {
      repeatStart();
    } else if (task.map(Task::isDesired).orElseGet(this::awaitsTask) || isBeingReplaced()) {
      continueRun(task);
    } else if (ownTask().filter(Task::isComplete).isPresent()) {
      end(State.COMPLETED, Outcome.DONE, "has completed");
    } else if (hasReplica(service)
        && record.run().state() == State.STARTING
        && ownTask().isEmpty()) {
      // The last lines of the run before stay.
      end(State.FAILED, Outcome.FAILED, "has no task. " + SLOT_TAKEN);
    } else {
      fail(whyEnded(task));
    }
  }

  /** A run by hand only scales the service. */
  private void adoptRun() {
    open(ownTask().flatMap(Task::createdAt).orElse(now).truncatedTo(SECONDS));
    if (service.deployedAt().isPresent() && record.problem().isEmpty()) {
      record = record.withProblem(JobRecord.WRONG_START);
    }
  }

  /** A task that is being removed has been stopped, or belongs to the run before. */
  private Optional<Task> ownTask() {
    return tasks.newest().filter(it -> it.desiredState() != Task.State.REMOVE);
  }

  private void open(Instant at) {
    record = record.with(new Run(at, State.STARTING, at)).withVersion(service.version());
    record = record.withProblem(record.failure().orElse(""));
  }

  private boolean awaitsTask() {
    return hasReplica(service) && isRecent(record.run().at());
  }

  /** {@code stack deploy} writes a waiting job without a replica, and then scales it to 1. */
  private boolean isBeingReplaced() {
    return record.run().state() == State.WAITING
        && tasks.newest().flatMap(Task::node).isEmpty()
        && tasks.writtenAt().filter(this::isRecent).isPresent();
  }

  private boolean isRecent(Instant time) {
    return now.isBefore(time.plus(TASK_APPEARS));
  }

  /** A service that is unchanged has not run. Otherwise a deployment may have deleted the task. */
  private void repeatStart() {
    Instant due = handled();
    record = record.unstarted();
    if (service.version() != record.version()) {
      skip(due, "its service changed at that moment, so it may have run already");
    }
  }

  private void continueRun(Optional<Task> task) {
    Run run = record.run();
    boolean hasNode = task.flatMap(Task::node).isPresent();
    Optional<Duration> exceeded =
        CronLabel.timeout(service).filter(it -> !now.isBefore(run.at().plus(it)));
    if (exceeded.isPresent()) {
      String limit = Quantities.DURATION.write(exceeded.get());
      fail("has timed out after " + limit + (hasNode ? "" : " without a node"));
    } else if (hasNode && run.state() == State.WAITING) {
      enter(State.RUNNING, now, "its run of " + run.at() + " has got a node");
    } else if (hasNode) {
      enter(State.RUNNING, run.at(), "its run began at " + run.at());
    } else if (task.isPresent()) {
      enter(State.WAITING, run.at(), "its run of " + run.at() + " waits for a node");
    }
  }

  private void enter(State state, Instant since, String reason) {
    if (record.run().state() != state) {
      record = record.with(new Run(record.run().at(), state, since)).unserved(Optional.empty());
      entries.add(new Entry(Outcome.WAITING, reason));
    }
  }

  private String whyEnded(Optional<Task> task) {
    if (task.filter(Task::hasFailed).isPresent()) {
      return "has failed: " + RolloutMonitor.errors(task.stream().toList());
    }
    if (hasReplica(service) && task.isPresent() && ownTask().isEmpty()) {
      return "was scaled to 0 and back. " + SLOT_TAKEN;
    }
    return hasReplica(service)
        ? "was stopped, because its node was drained or went down"
        : "has no result, because it was scaled to 0, by hand or by docker stack deploy";
  }

  private void fail(String what) {
    end(State.FAILED, Outcome.FAILED, what);
    failed = Optional.of(record.run());
  }

  private void end(State state, Outcome outcome, String what) {
    Instant at = record.run().at();
    Instant since = tasks.newest().filter(Task::hasEnded).map(Task::changed).orElse(now);
    String reason = "its run of " + at + " " + what;
    entries.add(new Entry(outcome, reason));
    record = record.with(new Run(at, state, since.truncatedTo(SECONDS)));
    record = record.withVersion(service.version()).unserved(Optional.empty());
    if (state == State.FAILED) {
      record = record.withProblem(reason);
    } else if (record.failure().isPresent()) {
      record = record.withProblem("");
    }
    action = hasReplica(service) ? Action.CLEAR : Action.NONE;
  }

  /** Only the latest due time is made up. */
  private void handleDueTimes(Optional<String> obstacle) {
    List<Instant> due = dueTimes();
    if (due.isEmpty()) {
      return;
    }
    String why = obstacle.orElseGet(this::whyLate);
    if (isTooLate(due.getLast())) {
      skip(due.getLast(), why);
      return;
    }
    skipEarlier(due, why);
    if (!hasReplica(service) && !record.run().isOpen() && obstacle.isEmpty()) {
      start(due.getLast());
    }
  }

  /** A due time that gives way to a later one is a failure only if no run follows in time. */
  private void skipEarlier(List<Instant> due, String why) {
    Instant oldest = record.progress().unserved().orElse(due.getFirst());
    if (isTooLate(oldest)) {
      skip(oldest, why);
    } else if (due.size() > 1) {
      // Without the time, a job that is often slow is reported once in a while.
      entries.add(new Entry(Outcome.REFUSED, "a run is skipped, because " + why));
      record = record.unserved(Optional.of(oldest));
    }
    if (due.size() > 1) {
      record = record.handled(due.get(due.size() - 2));
    }
  }

  private void start(Instant due) {
    if (tasks.present().isEmpty()) {
      record = record.handled(due);
      open(now);
      action = Action.START;
    } else if (tasks.present().stream().anyMatch(it -> it.desiredState() != Task.State.REMOVE)) {
      // Swarm can lose a scale-down.
      action = Action.CLEAR;
    } else if (tasks.downNode().isEmpty()) {
      action = Action.WAIT;
    }
  }

  private String whyLate() {
    if (tasks.downNode().isPresent()) {
      return "the run before may still be running on %s, which is Down"
          .formatted(tasks.downNode().get().name());
    }
    if (record.run().state() == State.WAITING) {
      return "the run before was waiting for a node";
    }
    return hasReplica(service) || !tasks.present().isEmpty()
        ? "the run before had not ended"
        : "the controller could not start it in time";
  }

  private boolean isTooLate(Instant due) {
    return !now.isBefore(due.plus(MAKES_UP));
  }

  private void skip(Instant due, String why) {
    String problem = "its run of %s is skipped, because %s".formatted(due, why);
    entries.add(new Entry(Outcome.FAILED, problem));
    record =
        record.handled(Times.later(handled(), due)).unserved(Optional.empty()).withProblem(problem);
    if (!record.run().isOpen()) {
      record = record.with(new Run(due, State.SKIPPED, due));
    }
  }

  private List<Instant> dueTimes() {
    return cron.after(handled()).takeWhile(it -> !it.isAfter(now)).toList();
  }

  private Instant handled() {
    return record.progress().handled();
  }

  private static boolean hasReplica(Service service) {
    return service.replicas().orElse(0) > 0;
  }

  private static String label(Service service) {
    return service.label("cron").orElse("");
  }
}
