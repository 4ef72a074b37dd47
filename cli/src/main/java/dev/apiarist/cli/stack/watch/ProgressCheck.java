package dev.apiarist.cli.stack.watch;

import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.watch.Expectation.Change;
import dev.apiarist.cli.stack.watch.Progress.State;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskError;
import dev.apiarist.cluster.Workload;
import dev.apiarist.cluster.Workload.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Judges the release of a service from one look at it. Running proves little, because a task may
 * exit some seconds later.
 *
 * @param counts whether the failure of a task would count against the release
 * @param attempts the failed tasks that were seen so far. Swarm keeps only a few
 * @param shortestWatch how long a task must run at least
 */
public record ProgressCheck(
    LiveService live,
    Kind kind,
    Change change,
    Predicate<Task> counts,
    List<Task> attempts,
    Duration shortestWatch,
    Instant now) {
  static final int ATTEMPTS = 3;

  /** Judges a service as it is, before any write. */
  public static Progress asItIs(
      LiveService live, Kind kind, Change change, Duration watch, Instant now) {
    return new ProgressCheck(live, kind, change, _ -> false, List.of(), watch, now).progress();
  }

  public Progress progress() {
    if (kind == Kind.SCHEDULED_JOB) {
      return done("runs on its schedule");
    }
    return stoppedUpdate().or(this::failedTask).or(this::awaitedRun).orElseGet(this::waitingOrDone);
  }

  /** Returns what a service that has passed has turned out to be. */
  Kind seenKind() {
    if (live.neededTasks() == 0 || (kind != Kind.SERVER_OR_JOB && kind != Kind.WORKER)) {
      return kind;
    }
    if (slots(this::hasCompleted) == 0) {
      return Kind.SERVER;
    }
    return kind == Kind.WORKER ? Kind.WORKER : Kind.JOB;
  }

  /** Returns the failed tasks of the present version that count. */
  private Stream<Task> failures() {
    return live.currentTasks().filter(this::isFailure);
  }

  private boolean isFailure(Task task) {
    // The update itself has stopped such a task.
    return kind.isFailure(task) && counts.test(task) && !task.failedBy(TaskError.CANCELLED);
  }

  private Optional<Progress> stoppedUpdate() {
    boolean isPaused =
        live.service().updateStatus() == Service.UpdateStatus.PAUSED && !isQuickRun();
    if (!isPaused && !(replacesTasks() && live.isReverted()) && !hasLeftOldTask()) {
      return Optional.empty();
    }
    Optional<Progress> end = change == Change.RESTORE ? failedTask() : Optional.empty();
    if (end.isPresent()) {
      return end;
    }
    String stalled =
        live.updateMessage()
            + TaskTexts.awaitedVolume(live.tasks()).map("; "::concat).orElse("")
            + TaskTexts.ifMeantToEnd(live, kind);
    return Optional.of(
        live.tasks().stream()
            .filter(this::isFailure)
            .min(Comparator.comparing(Task::created))
            .map(this::stoppedBy)
            .orElseGet(() -> result(State.STALLED, stalled, Optional.empty())));
  }

  private boolean replacesTasks() {
    return change == Change.UPDATE || change == Change.RESTORE;
  }

  /**
   * With {@code start-first}, an old task stays if its successor fails, also after the end of the
   * update (moby/swarmkit {@code manager/orchestrator/update/updater.go}: {@code updateTask}).
   */
  private boolean hasLeftOldTask() {
    return change == Change.RESTORE
        && live.hasForgottenTask()
        && slots(this::hasPassed) >= live.neededTasks();
  }

  private Progress stoppedBy(Task task) {
    Progress failure = failure(task, " (" + live.updateMessage() + ")");
    return change == Change.RESTORE
        ? result(State.STALLED, failure.text(), failure.failed())
        : failure;
  }

  /** Swarm also pauses an update after a task that ends as it should, or that is tried again. */
  private boolean isQuickRun() {
    boolean mayEnd =
        kind == Kind.JOB
            || (kind != Kind.SERVER
                && failures().findAny().isEmpty()
                && live.currentTasks().anyMatch(Task::isComplete));
    return mayEnd && slots(slot -> live.isCurrent(slot.getLast())) >= live.neededTasks();
  }

  private Optional<Progress> failedTask() {
    Optional<Task> first = failures().findFirst().filter(_ -> failsAtOnce());
    if (first.isEmpty() && slots(this::hasPassed) < live.neededTasks()) {
      first = live.givenUp(kind).or(this::lastAttempt);
    }
    return first.map(it -> failure(it, ""));
  }

  /** Judges a repeating job that waits after a failed run. Its next run may be a day away. */
  private Optional<Progress> awaitedRun() {
    boolean hasWorked = change == Change.NONE && live.currentTasks().anyMatch(Task::isComplete);
    return Workload.lastEnded(live.tasks())
        .filter(
            _ ->
                kind == Kind.REPEATING_JOB
                    && live.currentTasks().anyMatch(Task::awaitsNextRun)
                    && !live.hasContainerAtWork())
        .filter(it -> live.isCurrent(it) && !it.isComplete())
        .map(
            it ->
                hasWorked || (change == Change.NONE && !it.hasFailed())
                    ? done("idle until its next run")
                    : failure(it, ""));
  }

  private boolean failsAtOnce() {
    return switch (kind) {
      case JOB, SCHEDULED_JOB -> false;
      case REPEATING_JOB -> true;
      case SERVER, WORKER, SERVER_OR_JOB ->
          change == Change.UPDATE
              && !live.service().updateConfig().goesOnAfterFailure((int) live.neededTasks());
    };
  }

  private Optional<Task> lastAttempt() {
    return new Workload(live.service(), attempts.stream().filter(this::isFailure).toList())
        .slots().stream().filter(it -> it.size() >= ATTEMPTS).map(List::getLast).findFirst();
  }

  private Progress waitingOrDone() {
    if (isEarlierJob()) {
      return done(
          live.hasContainerAtWork() ? "is still running" : "is unchanged, and does not run again");
    }
    long needed = live.neededTasks();
    long passed = slots(this::hasPassed);
    long started = slots(slot -> hasCompleted(slot) || hasCurrent(slot, Task::isRunning));
    String count = count(started, needed);
    boolean isEnough =
        change == Change.NONE
            ? passed >= Math.min(1, needed)
            : passed >= needed && !live.hasOutdatedTask();
    if (isEnough && !live.isUpdateInProgress()) {
      return done(count);
    }
    String why =
        started < needed || passed >= needed ? TaskTexts.obstacles(live, kind, now) : demand();
    return result(State.WAITING, why.isEmpty() ? count : count + ": " + why, Optional.empty());
  }

  /** The tasks of a job that an earlier release ran may have gone with their nodes. */
  private boolean isEarlierJob() {
    return change == Change.NONE
        && kind == Kind.JOB
        && live.currentTasks().allMatch(it -> it.hasEnded() ? !it.hasFailed() : hasKeptRunning(it));
  }

  private String count(long started, long needed) {
    if (needed == 0 && live.service().isGlobal()) {
      return "no node can run it";
    }
    boolean haveRun =
        live.service().isJob() || (started > 0 && slots(this::hasCompleted) == started);
    return "%d of %d %s %s"
        .formatted(
            started,
            needed,
            replacesTasks() ? "updated tasks" : "tasks",
            haveRun ? "have completed" : "run");
  }

  private String demand() {
    if (kind != Kind.JOB) {
      return "they must keep running for "
          + watch().toSeconds()
          + " s"
          + (kind == Kind.SERVER ? "" : ", or complete");
    }
    return "they must complete" + TaskTexts.ifServer(live.service());
  }

  private boolean hasPassed(List<Task> slot) {
    return hasCompleted(slot) || (kind != Kind.JOB && hasCurrent(slot, this::hasKeptRunning));
  }

  private boolean hasKeptRunning(Task task) {
    return task.isRunning() && !task.changed().plus(watch()).isAfter(now);
  }

  /** Only the last run counts, because an earlier release may have had the same version. */
  private boolean hasCompleted(List<Task> slot) {
    Optional<Task> last =
        live.service().restartsCompletedTasks()
            ? Workload.lastEnded(slot)
            : Optional.of(slot.getLast());
    return last.filter(live::isCurrent).filter(kind::isSuccess).isPresent();
  }

  private boolean hasCurrent(List<Task> slot, Predicate<Task> condition) {
    return slot.stream().filter(live::isCurrent).anyMatch(condition);
  }

  private long slots(Predicate<List<Task>> condition) {
    return live.workload().slots().stream().filter(condition).count();
  }

  private Duration watch() {
    return live.service().updateConfig().watch(shortestWatch);
  }

  private Progress failure(Task task, String more) {
    return result(
        counts.test(task) ? State.FAILED : State.STALLED,
        TaskTexts.failure(task) + more + TaskTexts.advice(task, live.spec()),
        Optional.of(task));
  }

  private Progress done(String text) {
    return result(State.DONE, text, Optional.empty());
  }

  private Progress result(State state, String text, Optional<Task> failed) {
    return new Progress(state, text, failed, slots(this::hasPassed) > 0);
  }
}
