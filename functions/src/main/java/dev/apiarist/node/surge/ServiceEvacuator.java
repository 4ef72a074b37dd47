package dev.apiarist.node.surge;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.Excerpt;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Surge;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.Removal;
import dev.apiarist.cluster.change.ServiceWrites.Write;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.node.GroupScaleDown;
import dev.apiarist.node.NodeLifecyclePolicy;
import dev.apiarist.node.SpotInterruptionHandler;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.store.ControllerMemory.Kind;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.JournalWriter;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Moves the tasks of a node to other nodes before the node is drained. A drain alone would stop the
 * tasks first and start their replacements later.
 *
 * <ol>
 *   <li>The node is cordoned, so that it gets no new tasks.
 *   <li>Each movable service gets a {@link Surge}: one additional replica for each of its tasks on
 *       leaving nodes.
 *   <li>When all replicas run elsewhere, or the move has failed, the caller drains the node.
 *   <li>{@code SurgeCleanup} restores the number of replicas.
 * </ol>
 *
 * <p>Only the number of replicas changes, because that never restarts the other tasks. A new
 * constraint could: Swarm replaces a task if both its constraints and its registry login differ
 * from the service's (moby/swarmkit {@code manager/orchestrator/task.go}: {@code IsTaskDirty}).
 */
public record ServiceEvacuator(
    JournalWriter.Factory journals, InstantSource clock, NodeLifecyclePolicy policy) {
  /** The time for a move off an interrupted Spot instance, which has two minutes left. */
  private static final Duration SPOT_TIMEOUT = Duration.ofMinutes(1);

  /** How long Swarm needs to create the new tasks and to schedule them. */
  private static final Duration SCHEDULING_TIME = Duration.ofSeconds(10);

  private static final Duration REPEAT_AFTER = Duration.ofMinutes(1);
  private static final Duration REPEAT_REFUSAL_AFTER = Duration.ofHours(1);
  private static final String NOT_MOVED = "its tasks stop before their replacements run: ";
  private static final int MAX_REASON_LENGTH = 200;

  /** When the evacuation of a node started. */
  public static final Kind<Instant> EVACUATION = Kind.since("EVACUATION", Duration.ofHours(1));

  /** Whether the evacuation of a node was abandoned. Replaces the time of its start. */
  public static final Kind<Boolean> EVACUATION_ABANDONED =
      Kind.flag("EVACUATION", Duration.ofHours(1), "givenUp");

  /** Whether a service's tasks can start elsewhere before the old ones stop. */
  public static boolean isMovable(Service service) {
    return service.allowsAdditionalTasks() && service.restartsTasks() && !service.isUpdating();
  }

  /**
   * Performs the next step. Returns what the drain must wait for; empty when the node can be
   * drained.
   *
   * @param machine the ID for the journal and for Spot interruptions
   * @param connected whether the load balancer may still send connections to the node. Services
   *     that publish ports in host mode then stay: no other node can answer for them
   */
  public Optional<String> step(ClusterState state, Node node, String machine, boolean connected) {
    if (state.memory().get(EVACUATION_ABANDONED, node.id().value()).orElse(false)) {
      return Optional.empty();
    }
    Set<NodeId> leaving = leavingNodes(state);
    leaving.add(node.id());
    List<Service> moving =
        state.services().stream()
            .filter(ServiceEvacuator::isMovable)
            .filter(service -> !connected || service.hostPorts().isEmpty())
            .filter(service -> countTasksToMove(Set.of(node.id()), state.tasksOf(service)) > 0)
            .filter(service -> !runsElsewhere(service, leaving, state.tasksOf(service)))
            .toList();
    if (moving.isEmpty()) {
      return Optional.empty();
    }
    boolean interrupted = SpotInterruptionHandler.isInterrupted(state, machine);
    // The timeout restarts when the load balancer no longer uses the node, because more services
    // move then. An interrupted Spot instance has no time for a second timeout.
    String timerKey = node.id().value() + (connected && !interrupted ? "/connected" : "");
    Duration elapsed = state.memory().age(EVACUATION, timerKey);
    Duration timeout = timeout(interrupted);
    Optional<String> failure = findFailure(state, moving, elapsed, timeout);
    if (failure.isPresent()) {
      String why = NOT_MOVED + failure.get();
      journal()
          .concerning(moving.stream().map(Subject::of))
          .record(subject(node, machine), Outcome.FAILED, why, Map.of("node", node.id()));
      state.memory().put(EVACUATION_ABANDONED, node.id().value(), true);
      return Optional.empty();
    }
    if (!node.isBeingVacated()) {
      state.change(node, GroupScaleDown.cordon(clock.instant()));
    }
    // A surge can make a deployment fail, so wait for that, but only for a fifth of the timeout.
    // A failed deployment is better than tasks that stop.
    boolean canWaitForDeployment = !interrupted && elapsed.compareTo(timeout.dividedBy(5)) < 0;
    List<String> waiting =
        moving.stream()
            .filter(
                service ->
                    (canWaitForDeployment && !state.writes().allow(service, Write.SURGE))
                        || startElsewhere(state, service, leaving, subject(node, machine)))
            .map(Service::name)
            .toList();
    if (waiting.isEmpty()) {
      String names = names(moving.stream().map(Service::name).toList());
      String why = NOT_MOVED + "no additional tasks can start for " + names;
      journal()
          .concerning(moving.stream().map(Subject::of))
          .recordOnce(
              subject(node, machine),
              Outcome.FAILED,
              why,
              Map.of("node", node.id()),
              REPEAT_REFUSAL_AFTER);
    }
    return waiting.isEmpty()
        ? Optional.empty()
        : Optional.of("its tasks are moving to other nodes: " + names(waiting));
  }

  /**
   * Starts replacements for a service's tasks on leaving nodes. Does nothing if the surge would
   * make a deployment fail.
   */
  public void surge(ClusterState state, Service service, Subject subject) {
    if (state.writes().allow(service, Write.SURGE)) {
      startElsewhere(state, service, leavingNodes(state), subject);
    }
  }

  /**
   * Extends the surges of services that are still moving. Plans would count the additional tasks of
   * an overdue surge as load.
   */
  public void prolongSurges(ClusterState state) {
    Instant now = clock.instant();
    for (Service service : List.copyOf(state.services())) {
      Optional<Surge> ending =
          service.surge().filter(it -> it.until().isBefore(now.plus(Surge.TIMEOUT.dividedBy(2))));
      if (ending.isPresent()
          && isMovable(service)
          && isMoving(state, service)
          // Swarm would never retry a pending task after the update:
          // https://github.com/moby/moby/issues/53722
          && state.tasksOf(service).stream().noneMatch(Task::isPending)
          && state.writes().allow(service, Write.LONGER_SURGE)) {
        state.swarm().beginSurge(service, ending.get().extra(), now.plus(Surge.TIMEOUT));
        state.refresh(service);
      }
    }
  }

  /**
   * Returns the nodes whose tasks must move. This includes drained nodes, because their tasks still
   * show as running in the pass that drained them.
   */
  private static Set<NodeId> leavingNodes(ClusterState state) {
    return state.nodes().stream()
        .filter(Node::isBeingVacated)
        .map(Node::id)
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  /** Whether all replicas of a service run on nodes that stay. */
  private static boolean runsElsewhere(Service service, Set<NodeId> leaving, List<Task> tasks) {
    long elsewhere =
        tasks.stream()
            .filter(task -> task.isRunning() && task.node().filter(leaving::contains).isEmpty())
            .count();
    return elsewhere >= service.replicas().orElse(0);
  }

  /**
   * Begins or enlarges a service's surge, to cover its tasks on all leaving nodes. Returns whether
   * the drain must wait for this service.
   */
  private boolean startElsewhere(
      ClusterState state, Service service, Set<NodeId> leaving, Subject subject) {
    List<Task> tasks = state.tasksOf(service);
    int needed = countTasksToMove(leaving, tasks);
    if (service.surge().map(Surge::extra).orElse(0) >= needed) {
      return true;
    }
    if (findPlacementError(tasks).isPresent()) {
      // More tasks would have no room either, until a worker joins.
      return state.groups().stream().anyMatch(Group::awaitsWorkers);
    }
    String what = "it is moving its tasks to other nodes: " + service.name();
    Map<String, ?> inputs = Map.of("nodes", leaving, "tasks", needed);
    // The journal says "waiting" for a removal, because that can still be rolled back.
    boolean isRemoval =
        state.nodes().stream()
            .anyMatch(it -> Removal.isLeaving(it) && Subject.of(it).equals(subject));
    journal()
        .concerning(Subject.of(service))
        .recordOnce(subject, isRemoval ? Outcome.WAITING : Outcome.DONE, what, inputs);
    try {
      state.swarm().beginSurge(service, needed, clock.instant().plus(Surge.TIMEOUT));
      state.refresh(service);
      return true;
    } catch (DependencyException failed) {
      if (failed.code() != ErrorCode.REFUSED && failed.code() != ErrorCode.NOT_FOUND) {
        throw failed;
      }
      String why = "Swarm refused to move it: " + failed.getMessage();
      journal()
          .recordOnce(Subject.of(service), Outcome.FAILED, why, Map.of(), REPEAT_REFUSAL_AFTER);
      return false;
    }
  }

  /**
   * Returns a node's name in the journal: its instance ID, or its host name if Apiarist did not
   * launch it.
   */
  public static Subject subject(Node node, String machine) {
    return Subject.node(machine.equals(node.id().value()) ? node.hostname() : machine);
  }

  private JournalWriter journal() {
    return journals.writer(DecisionKind.LEAVE, REPEAT_AFTER);
  }

  /** Forgets the evacuation of nodes that are removed or active again. */
  public static void forgetFinished(ClusterState state) {
    state
        .memory()
        .retain(
            EVACUATION,
            timerKey ->
                state
                    .node(new NodeId(timerKey.replace("/connected", "")))
                    .filter(node -> node.availability() != Node.Availability.ACTIVE)
                    .isPresent());
  }

  /** Whether a service has tasks on leaving nodes. Its surge must not end until they are gone. */
  public static boolean isMoving(ClusterState state, Service service) {
    return countTasksToMove(leavingNodes(state), state.tasksOf(service)) > 0;
  }

  /**
   * Whether a service has tasks on a leaving node that is not drained yet. It checks the node's
   * availability, because the tasks of a node that was just drained still show as running.
   */
  public static boolean awaitsDrain(ClusterState state, Service service) {
    Set<NodeId> waiting = leavingNodes(state);
    waiting.removeIf(id -> state.node(id).orElseThrow().availability() == Node.Availability.DRAIN);
    return countTasksToMove(waiting, state.tasksOf(service)) > 0;
  }

  /** Counts the tasks of a service on nodes that leave, if a surge moves them. */
  public static int movingTasks(ClusterState state, Service service) {
    return isMovable(service) ? countTasksToMove(leavingNodes(state), state.tasksOf(service)) : 0;
  }

  /** Returns the time for a move. At least half of the drain timeout is left for the drain. */
  private Duration timeout(boolean interrupted) {
    Duration most = interrupted ? SPOT_TIMEOUT : Surge.TIMEOUT;
    Duration half = policy.drainTimeout().dividedBy(2);
    return half.compareTo(most) < 0 ? half : most;
  }

  /**
   * Returns why the move must be abandoned: it has timed out, or none of the services has room
   * elsewhere. Empty while it can still succeed.
   */
  private static Optional<String> findFailure(
      ClusterState state, List<Service> moving, Duration elapsed, Duration within) {
    String names = names(moving.stream().map(Service::name).toList());
    if (elapsed.compareTo(within) >= 0) {
      return Optional.of("tasks did not move in time: " + names);
    }
    boolean stuck =
        elapsed.compareTo(SCHEDULING_TIME) >= 0
            && moving.stream()
                .allMatch(it -> it.hasSurge() && findPlacementError(state.tasksOf(it)).isPresent())
            && !mayGetRoom(state);
    return stuck
        ? findPlacementError(state.tasksOf(moving.getFirst()))
            .map(why -> "no place elsewhere for tasks of %s (%s)".formatted(names, why))
        : Optional.empty();
  }

  /** Whether a worker is about to join, or a stopping task is about to free its resources. */
  private static boolean mayGetRoom(ClusterState state) {
    return state.groups().stream().anyMatch(Group::awaitsWorkers)
        || isFreeingRoom(state, state.swarm().history().tasks());
  }

  /**
   * Whether a task is stopping on an active node, and will free its resources. Check this last,
   * because reading the task history is expensive.
   */
  public static boolean isFreeingRoom(ClusterState state, List<Task> history) {
    return history.stream()
        .filter(task -> task.holdsResources() && !task.isActive())
        .anyMatch(task -> task.node().flatMap(state::node).filter(Node::isSchedulable).isPresent());
  }

  /** Returns the scheduler's error when none of the new tasks has a suitable node. */
  private static Optional<String> findPlacementError(List<Task> tasks) {
    List<Task> starting =
        tasks.stream()
            .filter(task -> task.isDesired() && task.state().compareTo(Task.State.RUNNING) < 0)
            .toList();
    return starting.stream().allMatch(Task::hasNoSuitableNode)
        ? starting.stream().map(task -> Excerpt.of(task.error(), MAX_REASON_LENGTH)).findFirst()
        : Optional.empty();
  }

  /**
   * Counts the tasks on these nodes that need a replacement. A task that waits between two runs
   * needs none, because its replacement would be an additional run.
   */
  private static int countTasksToMove(Set<NodeId> nodes, List<Task> tasks) {
    return (int)
        tasks.stream()
            .filter(task -> task.isDesired() && !task.awaitsNextRun())
            .filter(task -> task.node().filter(nodes::contains).isPresent())
            .count();
  }

  private static String names(List<String> services) {
    return services.stream().sorted().collect(Collectors.joining(", "));
  }
}
