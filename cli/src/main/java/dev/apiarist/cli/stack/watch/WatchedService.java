package dev.apiarist.cli.stack.watch;

import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.OvertakenException;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.engine.StackState;
import dev.apiarist.cli.stack.watch.Expectation.Change;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskError;
import dev.apiarist.cluster.Workload;
import dev.apiarist.cluster.Workload.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** What a watch remembers about a service from one look to the next. */
final class WatchedService {
  /** A new database without a health check gets this many watches to create its files. */
  private static final int FIRST_START = 3;

  private static final int RESUMES_AFTER_CANCELLATION = 3;

  private final Spec spec;
  private final Expectation expected;
  private final Optional<LiveService> before;
  private final Duration watch;

  /** The tasks that say nothing about the release, such as those that had ended before it. */
  private final Set<String> unrelated;

  /** The tasks that existed while a dependency was starting. */
  private final Set<String> excusedForGood = new HashSet<>();

  /** The tasks that existed while any other service was starting. See {@link JointStart}. */
  private final Set<String> toleratedForNow = new HashSet<>();

  private final Set<String> failed = new HashSet<>();
  private final Map<String, Instant> runningSince = new HashMap<>();
  private final List<Task> attempts = new ArrayList<>();
  private final List<Task> failuresSinceResume = new ArrayList<>();
  private boolean wasResumed;
  private int resumesAfterCancellation;
  private int attemptsBeforeResume;

  /**
   * How long a task must run. A failure that does not count can make that longer than the watch.
   */
  private Duration proof;

  /**
   * @param before the service before it was written
   */
  WatchedService(Spec spec, Expectation expected, Optional<LiveService> before, Duration watch) {
    this.spec = spec;
    this.expected = expected;
    this.before = before;
    this.watch = watch;
    proof = watch;
    unrelated =
        before.stream()
            .flatMap(it -> it.tasks().stream())
            .filter(Task::hasEnded)
            .map(Task::id)
            .collect(Collectors.toCollection(HashSet::new));
  }

  Spec spec() {
    return spec;
  }

  Expectation expected() {
    return expected;
  }

  /** Whether a guess may say that it needs another service. No service needs its own client. */
  boolean mayNeed(WatchedService other) {
    return !other.equals(this) && !other.expected.dependsOn().contains(spec.name());
  }

  /** Returns the service, unless someone other than Swarm has changed it. */
  Optional<LiveService> find(StackState state) {
    return state.find(spec.name()).filter(it -> it.isReverted() || !isChanged(it));
  }

  LiveService in(StackState state) {
    return find(state)
        .orElseThrow(
            () -> new OvertakenException(spec.name() + " was changed or removed meanwhile"));
  }

  private boolean isChanged(LiveService live) {
    return spec.changesTo(live.spec()).affectsContainers();
  }

  ProgressCheck check(StackState state) {
    LiveService live = in(state);
    Change change = isChanged(live) && !isRestored() ? Change.UPDATE : expected.change();
    return new ProgressCheck(
        live, expected.kind(), change, this::counts, List.copyOf(attempts), proof, state.now());
  }

  private boolean isRestored() {
    return expected.change() == Change.RESTORE;
  }

  /** Whether a rollback can go on before the end of the watch, while the bad version serves. */
  boolean hasHealthyRestoredTask(LiveService live) {
    return isRestored()
        && spec.service().hasHealthCheck()
        && live.currentTasks().anyMatch(Task::isRunning);
  }

  /** No dependency explains why a node has rejected a task. */
  boolean counts(Task task) {
    return !unrelated.contains(task.id())
        && (!mayFail(task.id()) || task.state() == Task.State.REJECTED);
  }

  private boolean mayFail(String task) {
    return excusedForGood.contains(task) || toleratedForNow.contains(task);
  }

  /** Lets its present tasks fail, if they get a successor soon. */
  void excuseTasks(StackState state) {
    addPresentTasks(state, excusedForGood);
  }

  /** Like {@link #excuseTasks}, but only until {@link #countToleratedTasks}. */
  void tolerateTasks(StackState state) {
    addPresentTasks(state, toleratedForNow);
  }

  void countToleratedTasks() {
    toleratedForNow.clear();
  }

  private void addPresentTasks(StackState state, Set<String> tasks) {
    if (spec.service().restartsTasks() && expected.kind() != Kind.REPEATING_JOB) {
      in(state).tasks().stream()
          .map(Task::id)
          .filter(it -> !failed.contains(it))
          .forEach(tasks::add);
    }
  }

  /** If Swarm has reverted the update, the earlier version may crash for reasons of its own. */
  void ignoreRestoredTasks(StackState state) {
    LiveService live = in(state);
    if (isChanged(live)) {
      live.currentTasks().map(Task::id).forEach(unrelated::add);
    }
  }

  /** Returns the tasks that have failed since the last call. */
  List<Task> takeNewFailures(StackState state) {
    List<Task> fresh =
        in(state).tasks().stream()
            .filter(expected.kind()::isFailure)
            .filter(it -> !unrelated.contains(it.id()) && !failed.contains(it.id()))
            .toList();
    fresh.forEach(it -> failed.add(it.id()));
    failuresSinceResume.addAll(fresh);
    fresh.stream().filter(in(state)::isCurrent).forEach(attempts::add);
    noteStarts(in(state));
    fresh.stream().filter(it -> mayFail(it.id())).forEach(this::outlast);
    return fresh;
  }

  private void noteStarts(LiveService live) {
    Set<String> earlier =
        before.stream()
            .flatMap(it -> it.tasks().stream())
            .map(Task::id)
            .collect(Collectors.toSet());
    live.currentTasks()
        .filter(it -> it.isRunning() && !earlier.contains(it.id()))
        .forEach(it -> runningSince.putIfAbsent(it.id(), it.changed()));
  }

  /** Only a task that lives longer shows that the cause was another service. */
  private void outlast(Task failure) {
    Duration life =
        Duration.between(
            runningSince.getOrDefault(failure.id(), failure.changed()), failure.changed());
    proof = Collections.max(List.of(proof, life.plus(life.dividedBy(2))));
  }

  boolean hasHadFailures() {
    return !failed.isEmpty();
  }

  /** Returns its last failed attempt, unless a task has passed since. */
  Optional<Task> openFailure(StackState state) {
    return check(state).progress().hasPassed() ? Optional.empty() : Workload.lastEnded(attempts);
  }

  Set<String> failedTasks() {
    return Set.copyOf(failed);
  }

  /** Whether Swarm has reverted its update, or no longer restarts a task. */
  boolean isAbandoned(StackState state) {
    LiveService live = in(state);
    return isChanged(live) || live.givenUp(expected.kind()).isPresent();
  }

  /**
   * Whether Swarm keeps replacing old tasks, because a new one has failed only after its {@code
   * monitor}.
   */
  boolean spreadsFailure(StackState state) {
    LiveService live = in(state);
    return attempts.size() > attemptsBeforeResume
        && live.isUpdateInProgress()
        && !live.service().updateConfig().goesOnAfterFailure((int) live.neededTasks())
        && live.tasks().stream().anyMatch(it -> it.isRunning() && !live.isCurrent(it));
  }

  boolean hasWorkingTask(StackState state) {
    return in(state)
        .currentTasks()
        .anyMatch(it -> it.state() == Task.State.RUNNING || expected.kind().isSuccess(it));
  }

  /** Whether a task of its version runs, and no task of another version. */
  boolean runsOnlyNewVersion(StackState state) {
    LiveService live = in(state);
    return hasWorkingTask(state)
        && live.tasks().stream()
            .noneMatch(it -> it.state() == Task.State.RUNNING && !live.isCurrent(it));
  }

  /** The same, once the new version has had its time to start. */
  boolean servesOnlyNewVersion(StackState state) {
    return !isChanged(in(state)) && runsOnlyNewVersion(state) && !isNewVersionStarting(state);
  }

  /** Whether it had no node before the command, and will get none. */
  boolean staysWithoutNode(StackState state) {
    return !expected.failsRelease()
        && before.filter(it -> it.expectsNoNode(state)).isPresent()
        && in(state).hasHadNoNodeSince(state.now().minus(watch));
  }

  /** Whether it cannot serve yet, and nothing says that it never will. */
  boolean isStarting(StackState state) {
    return isStarting(state, _ -> true);
  }

  private boolean isStarting(StackState state, Predicate<Task> mayServe) {
    LiveService live = in(state);
    if (live.neededTasks() == 0
        || !failed.stream().allMatch(this::mayFail)
        || isLeftAsItIs(live)
        || staysWithoutNode(state)) {
      return false;
    }
    return live.currentTasks().noneMatch(expected.kind()::isSuccess)
        && (expected.kind() == Kind.JOB
            || live.tasks().stream().filter(mayServe).noneMatch(it -> serves(it, state.now())));
  }

  /** The same, even while old tasks serve: a new client may need the new version. */
  boolean isNewVersionStarting(StackState state) {
    return isStarting(state, in(state)::isCurrent);
  }

  private boolean isLeftAsItIs(LiveService live) {
    return expected.change() == Change.NONE
        && failed.isEmpty()
        && (expected.kind() == Kind.JOB || live.tasks().stream().noneMatch(Task::holdsResources));
  }

  /** Swarm shows a task with a health check as running only once it is healthy. */
  private boolean serves(Task task, Instant now) {
    Duration start = watch.multipliedBy(expected.change() == Change.CREATE ? FIRST_START : 1);
    return task.isRunning()
        && (spec.service().hasHealthCheck() || !task.changed().plus(start).isAfter(now));
  }

  /** Whether a stopped update gets another attempt. An operator may have asked for a rollback. */
  boolean mayBeResumed(LiveService live) {
    if (isRestored()) {
      // The failed tasks of a reverted update are not current, so they count as no attempts.
      return !isChanged(live) || (!failed.isEmpty() && failed.size() < ProgressCheck.ATTEMPTS);
    }
    if (wasOnlyCancelled()) {
      return !live.isReverted() && resumesAfterCancellation < RESUMES_AFTER_CANCELLATION;
    }
    return !wasResumed && failed.stream().anyMatch(this::mayFail);
  }

  /**
   * Whether Swarm itself has caused all recent failures. It cancels the preparation of a task that
   * changes, and with containerd's image store takes the resulting error for a failure
   * (moby/swarmkit {@code agent/exec/controller.go}).
   */
  private boolean wasOnlyCancelled() {
    return !failuresSinceResume.isEmpty()
        && failuresSinceResume.stream().allMatch(it -> it.failedBy(TaskError.CANCELLED));
  }

  void resumed() {
    if (wasOnlyCancelled()) {
      resumesAfterCancellation++;
    } else {
      wasResumed = true;
    }
    failuresSinceResume.clear();
    attemptsBeforeResume = attempts.size();
  }
}
