package dev.apiarist.node.removal;

import dev.apiarist.autoscaling.plan.ResourceText;
import dev.apiarist.cluster.Ending;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Surge;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskSpecRevision;
import dev.apiarist.cluster.TaskTemplate;
import dev.apiarist.cluster.Workload;
import dev.apiarist.cluster.change.Removal;
import dev.apiarist.cluster.change.Removal.Move;
import dev.apiarist.cluster.change.Removal.Watch;
import dev.apiarist.cluster.change.UnfinishedWork;
import dev.apiarist.node.surge.ServiceEvacuator;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Judges whether a service runs without a leaving node. A task that is Running proves little: it
 * may exit some seconds later, when it misses a file or its database refuses it.
 *
 * @param history all tasks of the service that Swarm still knows
 * @param excluded the nodes whose tasks do not count
 * @param shortest the setting {@code timeouts.watch}
 */
record ServiceWatch(
    Service service,
    Move move,
    List<Task> history,
    Removal removal,
    Set<NodeId> excluded,
    Duration shortest,
    Instant now) {
  /** A task of a repeating job that has run for longer moves like any other task. */
  private static final Duration LONGEST_RUN = Duration.ofHours(1);

  /** Records how a service ran when its node was paused. */
  static Move move(Service service, List<Task> tasks, NodeId node, Instant pausedAt, Instant now) {
    List<Task> history = tasks.stream().filter(task -> !hasExitedAfter(task, pausedAt)).toList();
    Watch watch = watch(service, history, node, now);
    Stream<Task> lost =
        tasks.stream()
            .filter(task -> task.node().equals(Optional.of(node)) && hasLeftAfter(task, pausedAt))
            .filter(_ -> watch == Watch.DUE);
    // A task and its successor have the same slot.
    long slots =
        Stream.concat(tasks.stream().filter(it -> it.isRunning() || it.awaitsNextRun()), lost)
            .map(Task::slot)
            .distinct()
            .count();
    return new Move(service.id(), (int) slots, watch);
  }

  private static Watch watch(Service service, List<Task> history, NodeId node, Instant now) {
    // A task on the node that outlives the others shows that the service may work only there.
    Predicate<Task> isHere = it -> it.node().equals(Optional.of(node));
    Workload workload = versionOf(isHere, service, history);
    if (workload.failsAnyway(isHere, now)) {
      return Watch.UNSTABLE;
    }
    List<Task> running = history.stream().filter(Task::isRunning).toList();
    // A job gets no surge. Several running replicas must have shown that they are one.
    if (service.mayRepeat()
        && running.stream().allMatch(it -> mayBeRun(it, now))
        && (running.isEmpty()
            || service.replicas().orElse(0) == 1
            || service.isRepeatingJob(history))) {
      return Watch.COMPLETES;
    }
    return workload.completesAnyway(isHere, now) ? Watch.COMPLETES : Watch.DUE;
  }

  private static boolean mayBeRun(Task running, Instant now) {
    return running.changed().plus(LONGEST_RUN).isAfter(now);
  }

  static boolean isRejectedAfter(Task task, Instant time) {
    return task.state() == Task.State.REJECTED && task.changed().isAfter(time);
  }

  /** Whether a task has exited, or an update has stopped it. A paused node gets no successor. */
  static boolean hasLeftAfter(Task task, Instant time) {
    boolean isStopped =
        task.desiredState() == Task.State.SHUTDOWN
            && (task.state() == Task.State.SHUTDOWN
                ? task.changed().isAfter(time)
                : task.state() == Task.State.RUNNING
                    && task.updatedAt().filter(time::isBefore).isPresent());
    return isStopped || hasExitedAfter(task, time);
  }

  private static boolean hasExitedAfter(Task task, Instant time) {
    return (task.state() == Task.State.FAILED || task.state() == Task.State.COMPLETE)
        && task.changed().isAfter(time);
  }

  /** Returns the history of the version that some tasks have. */
  private static Workload versionOf(Predicate<Task> tasks, Service service, List<Task> history) {
    Set<TaskSpecRevision> desired =
        history.stream()
            .filter(tasks.and(Task::isDesired))
            .map(Task::revision)
            .collect(Collectors.toSet());
    // The tasks may have ended since the pass began.
    Set<TaskSpecRevision> revisions =
        desired.isEmpty() ? Set.of(service.currentRevision()) : desired;
    return new Workload(
        service, history.stream().filter(it -> revisions.contains(it.revision())).toList());
  }

  /** Returns how long a new task must run. */
  Duration length() {
    return service.updateConfig().watch(shortest);
  }

  /** Whether its tasks can start elsewhere before those on the node stop. */
  boolean canSurge() {
    return ServiceEvacuator.isMovable(service) && !movesAsJob();
  }

  private boolean movesAsJob() {
    return service.mayRepeat() && move.watch() == Watch.COMPLETES;
  }

  /** A node that lacks the job's image or mounts has rejected it by then. */
  private boolean isPreparedRun(Task task) {
    return movesAsJob() && task.awaitsNextRun() && task.state() == Task.State.READY;
  }

  /**
   * Whether it is a repeating job that runs on the node, or is about to. Its next task starts
   * elsewhere.
   */
  boolean hasRunOn(NodeId node) {
    Predicate<Instant> isNear =
        it -> Duration.between(now, it).abs().compareTo(UnfinishedWork.LEAD) <= 0;
    return movesAsJob()
        && history.stream()
            .filter(it -> it.isDesired() && it.node().equals(Optional.of(node)))
            .anyMatch(it -> it.nextRunAt().map(isNear::test).orElseGet(() -> mayBeRun(it, now)));
  }

  /** Whether a drain of the node would stop all its running replicas. */
  boolean runsOnlyOn(NodeId node, Set<NodeId> drained) {
    List<Task> running = history.stream().filter(Task::isRunning).toList();
    return service.replicas().orElse(0) > 1
        && !movesAsJob()
        && running.stream().anyMatch(it -> it.node().equals(Optional.of(node)))
        && running.stream()
            .allMatch(
                it -> it.node().filter(at -> at.equals(node) || drained.contains(at)).isPresent());
  }

  boolean isUpdating() {
    return service.updateStatus() == Service.UpdateStatus.IN_PROGRESS;
  }

  /** Returns the error of a replacement that counts against the move. */
  Optional<String> failure() {
    return failedTask()
        .map(Task::describeError)
        .or(
            () ->
                Optional.of("its restart attempts are used up")
                    .filter(
                        _ ->
                            removal.hasReached(Removal.Step.DRAIN)
                                && new Workload(service, history).hasUsedUpRestarts()));
  }

  /**
   * Whether a replacement has ended with status 0, which is new for this service. Docker reports a
   * failed health check in this way if the container stops gracefully (moby/moby {@code
   * daemon/cluster/executor/container/controller.go}: {@code Start} and {@code Wait}).
   */
  boolean hasEndedEarly() {
    return completedTask().isPresent();
  }

  /** Returns the node of the replacement that has failed or ended early. */
  Optional<NodeId> failedOn() {
    return failedTask().or(this::completedTask).flatMap(Task::node);
  }

  private Optional<Task> failedTask() {
    return replacements()
        .filter(Ending::hasFailed)
        .filter(task -> task.state() == Task.State.REJECTED || move.watch() != Watch.UNSTABLE)
        .findFirst();
  }

  private Optional<Task> completedTask() {
    return replacements()
        .filter(task -> Ending.of(task, mayComplete()) == Ending.UNEXPECTED_EXIT)
        .findFirst();
  }

  /** An update restarts the watch, and Swarm judges the update itself. */
  private Stream<Task> replacements() {
    return isUpdating() || (move.watch() == Watch.PASSED && !isShort())
        ? Stream.of()
        : history.stream()
            .filter(task -> isReplacement(task) && counts(task))
            // Any change of a service clears the time of its update, so the revision counts too.
            .filter(task -> task.revision().number() == service.currentRevision().number())
            .filter(task -> service.updateStartedAt().filter(task.created()::isBefore).isEmpty());
  }

  private boolean mayComplete() {
    return move.watch() == Watch.COMPLETES || move.watch() == Watch.UNSTABLE;
  }

  /** Returns what is left to do after the drain. The end of a surge may keep unwatched tasks. */
  Move afterDrain() {
    boolean hasPassed = canSurge() && move.watch() == Watch.DUE;
    // A task that is still starting on the node needs a replacement too.
    int tasks = Math.max(needed(), Math.min(1, service.replicas().orElse(0)));
    return new Move(move.service(), tasks, hasPassed ? Watch.PASSED : move.watch());
  }

  boolean hasPassed() {
    return !isUpdating() && slots(true) >= needed();
  }

  /** Whether too few tasks run, however briefly. */
  boolean isShort() {
    return slots(false) < needed();
  }

  /** Returns the scheduler's error if the service is short of tasks for lack of room. */
  Optional<String> lackOfRoom() {
    long placed = history.stream().filter(task -> task.isDesired() && counts(task)).count();
    return history.stream()
        .filter(task -> task.isDesired() && task.hasNoSuitableNode())
        .filter(_ -> isShort() && placed < needed())
        .map(Task::describeError)
        .findFirst();
  }

  /** Whether a task has been created or has got its node too late to have had its time. */
  boolean startsLate() {
    return move.watch().isDue()
        && history.stream()
            .filter(task -> task.isDesired() && !task.isRunning())
            .filter(task -> task.node().isEmpty() ? !task.hasNoSuitableNode() : counts(task))
            .anyMatch(task -> task.changed().plus(Surge.TIMEOUT).isAfter(now));
  }

  /** Returns since when a new task has been preparing or starting, unless another has ended. */
  Optional<Instant> startingSince() {
    return replacements().anyMatch(Task::hasEnded)
        ? Optional.empty()
        : replacements()
            .filter(task -> task.isDesired() && task.holdsResources() && !task.isRunning())
            .map(Task::changed)
            .min(Comparator.naturalOrder());
  }

  boolean waitsForVolume() {
    return !template().blockMounts().isEmpty() && isShort() && lackOfRoom().isEmpty();
  }

  /** Describes why the service has not passed. */
  String progress() {
    if (isUpdating()) {
      return "it is being updated";
    }
    return lackOfRoom()
        .orElse(
            isShort()
                ? ResourceText.count(needed() - (int) slots(false), "new task")
                    + " must still start on other nodes"
                    + (removal.hasReached(Removal.Step.DRAIN) ? "" : " before the old ones stop")
                    + (waitsForVolume() ? ", and a volume is moving" : "")
                : "its new tasks must run for " + length().toSeconds() + " seconds");
  }

  /** Tasks that have started since the pause count too, unless even its replicas lack room. */
  private int needed() {
    long withoutRoom =
        history.stream().filter(task -> task.isDesired() && task.hasNoSuitableNode()).count();
    boolean mayGrow =
        !removal.hasReached(Removal.Step.DRAIN)
            && withoutRoom <= service.surge().map(Surge::extra).orElse(0);
    long running = mayGrow ? history.stream().filter(Task::isRunning).count() : 0;
    return (int) Math.min(Math.max(move.tasks(), running), service.replicas().orElse(0));
  }

  private long slots(boolean afterWatch) {
    return history.stream()
        .filter(this::counts)
        .filter(
            task ->
                task.isRunning()
                    ? !afterWatch || isProven(task)
                    : isPreparedRun(task) || hasEndedAsUsual(task))
        .map(Task::slot)
        .distinct()
        .count();
  }

  /**
   * A task from before the removal is watched too: an earlier attempt may have left it failing. So
   * is one that the end of a surge has kept in place of a task that has passed.
   */
  boolean isProven(Task task) {
    return move.watch() == Watch.UNSTABLE || !task.changed().plus(length()).isAfter(now);
  }

  /** Such a service may never run all of its tasks at the same time, or for the whole watch. */
  private boolean hasEndedAsUsual(Task task) {
    // The tasks were counted when the surge began. That count lacks tasks that had ended before.
    boolean isSurging =
        removal.step() == Removal.Step.SURGE
            || (removal.step() == Removal.Step.DEREGISTER && !service.hostPorts().isEmpty());
    boolean isLater =
        isSurging
            ? task.changed().isAfter(removal.stepSince())
            : !task.changed().isBefore(removal.since());
    return isLater
        && ((task.state() == Task.State.COMPLETE && mayComplete())
            || (task.state() == Task.State.FAILED && move.watch() == Watch.UNSTABLE));
  }

  private TaskTemplate template() {
    return service.currentRevision().template();
  }

  private boolean counts(Task task) {
    return task.node().filter(node -> !excluded.contains(node)).isPresent();
  }

  private boolean isReplacement(Task task) {
    return !task.created().isBefore(removal.since());
  }
}
