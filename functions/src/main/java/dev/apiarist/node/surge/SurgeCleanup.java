package dev.apiarist.node.surge;

import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.toCollection;

import dev.apiarist.cluster.Excerpt;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Surge;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskSpecRevision;
import dev.apiarist.cluster.change.ServiceWrites.Write;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.Guard;
import dev.apiarist.scheduler.Constraint;
import dev.apiarist.scheduler.Scenario;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.JournalWriter;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Ends surges: removes the additional tasks that were started to use a new node, to leave a node,
 * or to replace stuck tasks.
 *
 * <p>A surge ends when all tasks run, when Swarm has no suitable node for one, or after a timeout;
 * while a node is leaving, not before it is drained. Swarm chooses the tasks to remove by their
 * nodes, and might stop running tasks while it keeps others that do not run ({@link
 * Surge#keptFirst}). A surge stays as long as that could happen.
 *
 * <p>If Swarm would remove only the replacements of drained tasks, the surge ends in the pass of
 * the drain. Above 12 tasks, Swarm breaks ties by chance, so the surge ends that early only without
 * a tie. From 30 minutes after the timeout, each additional task that keeps failing is removed
 * between two of its attempts.
 */
public record SurgeCleanup(JournalWriter.Factory journals, InstantSource clock) {
  private static final Duration REPEAT_AFTER = Duration.ofMinutes(1);
  private static final Duration REPEAT_WAITING_AFTER = Duration.ofHours(2);
  private static final Duration SCHEDULING_TIME = Duration.ofSeconds(3);
  private static final Duration SHORT_RUN = Duration.ofMinutes(1);
  private static final Duration TIME_TO_FAIL_AGAIN = Duration.ofMinutes(3);
  private static final Duration TIME_TO_STOP_FAILING = Duration.ofMinutes(10);
  private static final Duration TIME_TO_RETURN = Duration.ofMinutes(10);

  /** So long after its timeout, a surge still spares tasks that may be the next to fail. */
  private static final Duration SPARE_YOUNG_TASKS = Duration.ofMinutes(30);

  /** Go sorts up to so many slots stably. */
  private static final int SORTED_STABLY = 12;

  private static final int MAX_REASON_LENGTH = 200;

  public void end(ClusterState state, Guard guard) {
    for (Service service : state.services()) {
      if (service.hasSurge()
          // A label that no longer matches the replicas must go before they match it again.
          && (service.surge().isEmpty() || !ServiceEvacuator.awaitsDrain(state, service))
          // Even such a label waits: a lost job is likelier than a return to the same number.
          && mayEnd(state, service)) {
        guard.run(Subject.of(service), () -> end(state, service));
      }
    }
  }

  private boolean mayEnd(ClusterState state, Service service) {
    boolean isOverdue =
        service.surge().filter(it -> !clock.instant().isBefore(it.until())).isPresent();
    return state
        .writes()
        .allow(service, isOverdue ? Write.END_OF_OVERDUE_SURGE : Write.END_OF_SURGE);
  }

  private void end(ClusterState state, Service service) {
    Optional<Surge> surge = service.surge();
    if (surge.isEmpty()) {
      String kept = ", so it keeps " + service.replicas().orElse(0);
      finish(state, service, Outcome.DONE, "its replicas were changed during the move" + kept);
      return;
    }
    // The list of this pass may be seconds old, and it lacks the tasks that have failed.
    List<Task> tasks =
        ServiceEvacuator.isMoving(state, service)
            ? state
                .swarm()
                .awaitTasks(service.id(), it -> areReplaced(state, it) && !mayBePlaced(state, it))
            : state.swarm().tasksOf(service.id());
    if (!areReplaced(state, tasks) || mayBePlaced(state, tasks)) {
      return;
    }
    boolean isOverdue = !isWithin(SPARE_YOUNG_TASKS, surge.map(Surge::until));
    Predicate<Task> works = isOverdue ? works(tasks).and(outlivesOthers(tasks)) : works(tasks);
    long running = tasks.stream().filter(works).count();
    String progress = "%d of its %d tasks run".formatted(running, surge.get().tasks());
    if (running >= surge.get().tasks()) {
      int replicas = surge.get().replicas();
      String done =
          "it returns to %d %s, because the additional tasks are no longer needed"
              .formatted(replicas, replicas == 1 ? "replica" : "replicas");
      finish(state, service, Outcome.DONE, done);
      return;
    }
    boolean enough = running >= surge.get().replicas();
    boolean late = !clock.instant().isBefore(surge.get().until());
    Optional<String> noRoom = findPlacementError(tasks);
    if (enough && noRoom.isEmpty() && losesOnlyReplacements(state, tasks, surge.get())) {
      finish(
          state,
          service,
          Outcome.DONE,
          "all its replicas run on other nodes, so the drained tasks need no replacement");
      return;
    }
    if (!late && (!enough || noRoom.isEmpty())) {
      return;
    }
    String failure = progress + ": " + noRoom.orElse("tasks did not move in time");
    // If no task is known to work, those that run at the moment are all that the service has.
    boolean sparesAll = running == 0 || !isOverdue;
    // A task that does not run loses its ties. One that is far from running cannot win them
    // meanwhile.
    Predicate<Task> isDead =
        it ->
            surge.get().tasks() <= SORTED_STABLY
                && (!it.isActive() || (isOverdue && it.desiredState() == Task.State.READY));
    if (!keeps(tasks, surge.get(), works, works.or(isDead))
        || (sparesAll && !keeps(tasks, surge.get(), Task::isRunning, _ -> false))
        || (!isOverdue && noRoom.isPresent() && mayBeDisplaced(state, service, tasks))) {
      String why =
          failure + "; the additional tasks stay for now, because Swarm might stop running ones";
      journal()
          .recordOnce(Subject.of(service), Outcome.WAITING, why, Map.of(), REPEAT_WAITING_AFTER);
      if (isOverdue && enough && service.surgeRefusal().isEmpty()) {
        shrink(state, service, tasks, works, works.or(isDead));
      }
    } else if (enough && !isRebalancing(state, service)) {
      String done = ", and the others are removed, as they are not needed";
      finish(state, service, Outcome.DONE, progress + done);
    } else {
      finish(state, service, Outcome.FAILED, failure);
    }
  }

  /**
   * Removes as many additional tasks as is safe now. Tasks that fail at different times are never
   * all between two attempts, so the surge could not end at once.
   */
  private void shrink(
      ClusterState state,
      Service service,
      List<Task> tasks,
      Predicate<Task> works,
      Predicate<Task> unlucky) {
    Surge surge = service.surge().orElseThrow();
    for (int left = 1; left < surge.extra(); left++) {
      Surge part = new Surge(surge.replicas() + left, surge.extra() - left, surge.until());
      if (keeps(tasks, part, works, unlucky)) {
        String why =
            "its additional tasks do not work, and are reduced from %d to %d"
                .formatted(surge.extra(), left);
        journal().recordOnce(Subject.of(service), Outcome.WAITING, why, Map.of());
        state.swarm().beginSurge(service, left, surge.until());
        return;
      }
    }
  }

  private static boolean areReplaced(ClusterState state, List<Task> tasks) {
    return tasks.stream()
        .noneMatch(it -> it.isDesired() && !it.awaitsNextRun() && isDrained(state, it));
  }

  private static boolean isDrained(ClusterState state, Task task) {
    return task.node()
        .flatMap(state::node)
        .filter(node -> node.availability() == Node.Availability.DRAIN)
        .isPresent();
  }

  /**
   * Whether the end of the surge would remove just the replacements of drained tasks. Swarm starts
   * them only when those have stopped, so they never run, and the tasks that were watched stay.
   */
  private static boolean losesOnlyReplacements(ClusterState state, List<Task> tasks, Surge surge) {
    Set<Long> drained =
        tasks.stream()
            .filter(it -> isDrained(state, it))
            .map(Task::slot)
            .collect(toCollection(HashSet::new));
    List<Task> waiting = tasks.stream().filter(it -> it.isActive() && !it.isRunning()).toList();
    return waiting.size() >= surge.extra()
        && waiting.stream().allMatch(it -> drained.contains(it.slot()))
        && keeps(
            tasks, surge, Task::isRunning, it -> it.isRunning() && surge.tasks() > SORTED_STABLY);
  }

  /**
   * Whether Swarm keeps as many valuable tasks as the replicas allow when the surge ends.
   *
   * @param unlucky the tasks that are assumed to lose a tie. Otherwise running tasks win it, as
   *     they do with up to {@link #SORTED_STABLY} slots
   */
  private static boolean keeps(
      List<Task> tasks, Surge surge, Predicate<Task> valuable, Predicate<Task> unlucky) {
    long kept =
        Surge.keptFirst(slots(tasks, surge), unlucky).stream()
            .limit(surge.replicas())
            .filter(valuable)
            .count();
    return kept >= Math.min(tasks.stream().filter(valuable).count(), surge.replicas());
  }

  /**
   * Returns a task for each slot. A task that has ended keeps its slot until Swarm restarts it, and
   * for good if it has no attempts left (moby/swarmkit {@code
   * manager/orchestrator/restart/restart.go}: {@code UpdatableTasksInSlot}).
   */
  private static List<Task> slots(List<Task> tasks, Surge surge) {
    List<Task> slots = new ArrayList<>();
    tasks.stream().filter(Task::isActive).forEach(slots::add);
    Set<Long> taken = slots.stream().map(Task::slot).collect(toCollection(HashSet::new));
    List<Task> newestFirst =
        tasks.stream()
            .filter(task -> task.desiredState() == Task.State.SHUTDOWN)
            .sorted(comparing((Task task) -> task.createdAt().orElse(Instant.MIN)).reversed())
            .toList();
    for (Task task : newestFirst) {
      if (slots.size() < surge.tasks() && taken.add(task.slot())) {
        slots.add(task);
      }
    }
    return slots;
  }

  /** Whether Swarm may be about to place a task: it is new, or a node has just become active. */
  private boolean mayBePlaced(ClusterState state, List<Task> tasks) {
    boolean hasNewRoom =
        state.nodes().stream()
            .anyMatch(node -> node.isSchedulable() && isWithin(SCHEDULING_TIME, node.updatedAt()));
    return tasks.stream()
        .filter(task -> task.isDesired() && task.node().isEmpty())
        .anyMatch(
            task ->
                hasNewRoom
                    || (!task.hasNoSuitableNode() && isWithin(SCHEDULING_TIME, task.createdAt())));
  }

  /**
   * Whether a pending task may get a node at any moment, and then be kept in place of a running one
   * that shares its node with another.
   */
  private boolean mayBeDisplaced(ClusterState state, Service service, List<Task> tasks) {
    List<Task> running = tasks.stream().filter(Task::isRunning).toList();
    return running.stream().map(Task::node).distinct().count()
            < Math.min(running.size(), service.surge().orElseThrow().replicas())
        && (hasRoom(state, tasks)
            || state.nodes().stream().anyMatch(this::mayReturn)
            || mayFreeRoom(state, service));
  }

  /**
   * Each task that fails frees its room on its node for a moment. If that does not end soon, a
   * later time is no safer. Waiting lets a pending task take that room, so the failing service must
   * be able to use the room that the end of the surge frees, unless it has tasks to spare.
   */
  private boolean mayFreeRoom(ClusterState state, Service service) {
    List<Task> history = state.swarm().history().tasks();
    return ServiceEvacuator.isFreeingRoom(state, history)
        || (isWithin(TIME_TO_STOP_FAILING, service.surge().map(Surge::until))
            && history.stream()
                .filter(task -> task.state() == Task.State.FAILED)
                .filter(task -> !task.reservation().equals(Resources.NONE))
                .filter(task -> isWithin(TIME_TO_FAIL_AGAIN, task.statusUpdatedAt()))
                .filter(task -> mayRunOnAllNodesOf(state, service, task) || isSurging(state, task))
                .filter(task -> !hasOnlyPendingTasks(task.service(), history))
                .flatMap(task -> task.node().flatMap(state::node).stream())
                .anyMatch(node -> Constraint.areMet(node, service.constraints())));
  }

  private static boolean isSurging(ClusterState state, Task task) {
    return state.services().stream()
        .anyMatch(it -> it.id().equals(task.service()) && it.hasSurge());
  }

  /** A service whose tasks all lack a node cannot fail again. */
  private static boolean hasOnlyPendingTasks(ServiceId service, List<Task> history) {
    List<Task> desired =
        history.stream().filter(it -> it.service().equals(service) && it.isDesired()).toList();
    return !desired.isEmpty() && desired.stream().allMatch(Task::hasNoSuitableNode);
  }

  private static boolean mayRunOnAllNodesOf(ClusterState state, Service service, Task task) {
    List<String> constraints = task.revision().template().requirements().constraints();
    return state.tasksOf(service).stream()
        .filter(Task::isRunning)
        .flatMap(it -> it.node().flatMap(state::node).stream())
        .allMatch(node -> Constraint.areMet(node, constraints));
  }

  /** A node that was only cut off takes tasks as soon as it reaches a manager again. */
  private boolean mayReturn(Node node) {
    return !node.isReady()
        && node.availability() == Node.Availability.ACTIVE
        && isWithin(TIME_TO_RETURN, node.updatedAt());
  }

  /**
   * Whether a pending task has room that Swarm has yet to notice. The task that freed it may be
   * gone without a trace. An older pending task may be stuck instead.
   */
  private boolean hasRoom(ClusterState state, List<Task> tasks) {
    List<TaskSpecRevision> pending =
        tasks.stream()
            .filter(task -> task.isDesired() && task.hasNoSuitableNode())
            .filter(task -> isWithin(SHORT_RUN, task.createdAt()))
            .map(Task::revision)
            .toList();
    SwarmState afterStops = state.swarmState().only(Task::isActive);
    return !Scenario.of(afterStops, clock.instant()).nodesFor(pending).isEmpty();
  }

  /**
   * While tasks of a service fail, one that has just started may be the next. Its creation counts,
   * because a start can take minutes.
   */
  private Predicate<Task> works(List<Task> tasks) {
    Instant failingUntil =
        tasks.stream()
            .filter(Task::hasFailed)
            .flatMap(task -> task.statusUpdatedAt().stream())
            .max(Instant::compareTo)
            .orElse(Instant.MIN)
            .plus(SHORT_RUN);
    return task ->
        task.isRunning()
            && !(isWithin(SHORT_RUN, task.statusUpdatedAt())
                && task.createdAt().orElseGet(clock::instant).isBefore(failingUntil));
  }

  /**
   * Tasks that keep ending may never all run at once, and the surge would stay for ever. So a task
   * must have lasted longer than one that has ended lately.
   */
  private Predicate<Task> outlivesOthers(List<Task> tasks) {
    Duration shortest =
        tasks.stream()
            .filter(task -> task.hasFailed() || task.state() == Task.State.COMPLETE)
            .filter(task -> isWithin(SPARE_YOUNG_TASKS, task.statusUpdatedAt()))
            .flatMap(
                task ->
                    task.createdAt().stream()
                        .map(it -> Duration.between(it, task.statusUpdatedAt().orElseThrow())))
            .min(Duration::compareTo)
            .orElse(Duration.ZERO);
    return task -> !isWithin(shortest, task.statusUpdatedAt());
  }

  private boolean isWithin(Duration time, Optional<Instant> since) {
    return since.filter(it -> it.plus(time).isAfter(clock.instant())).isPresent();
  }

  private static Optional<String> findPlacementError(List<Task> tasks) {
    return tasks.stream()
        .filter(task -> task.isDesired() && task.hasNoSuitableNode())
        .map(task -> "no room to move (" + Excerpt.of(task.error(), MAX_REASON_LENGTH) + ")")
        .findFirst();
  }

  private static boolean isRebalancing(ClusterState state, Service service) {
    return state.memory().has(UpdatedServices.SPREADING, service.id().value())
        || state.memory().subjects(ServiceRebalancer.REBALANCED).stream()
            .anyMatch(key -> key.endsWith("#" + service.id()));
  }

  private void finish(ClusterState state, Service service, Outcome outcome, String reason) {
    journal().recordOnce(Subject.of(service), outcome, reason, Map.of());
    state.swarm().endSurge(service);
  }

  private JournalWriter journal() {
    return journals.writer(DecisionKind.REBALANCE, REPEAT_AFTER);
  }
}
