package dev.apiarist.node.removal;

import dev.apiarist.autoscaling.forecast.LeavingNodes;
import dev.apiarist.autoscaling.shrink.FullNodes;
import dev.apiarist.autoscaling.stay.RestartOrder;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Node.Availability;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskSpecRevision;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.cluster.change.Removal;
import dev.apiarist.node.GroupScaleDown;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.JournalWriter;
import dev.apiarist.store.Subject;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Pauses nodes that stay, to steer the tasks of a removal or a rollback past them. A pause stops no
 * task, and changes no service. Its cordon makes the node active again after some minutes, should
 * nothing else do it.
 */
record NodePauses(JournalWriter.Factory journals, InstantSource clock, ClusterState state) {
  /** The value of {@link LabelKeys#PAUSED_FOR} on {@link FullNodes}. */
  private static final String REMOVAL = "removal";

  /** Call it before the removal of an unneeded node with tasks begins: the plan counts on it. */
  void pauseFullNodes(Node leaving) {
    // This pass may have ended the pauses of the last removal.
    SwarmState swarm = withoutPauses();
    FullNodes.toPause(swarm, state.usage(), state.usePolicy(), this::isOwn).stream()
        .filter(FullNodes.attractsTasksOf(leaving, swarm))
        // This pass may have changed them since it read the tasks.
        .flatMap(node -> state.node(node.id()).stream())
        .forEach(node -> pause(node, Optional.empty()));
  }

  /**
   * Pauses the nodes that are in the way, and activates those that no longer are.
   *
   * @param forRollbacks nodes, each with the service whose failing task must not start there
   */
  void update(Map<NodeId, Service> forRollbacks) {
    List<Removal> unneeded =
        state.nodes().stream()
            .flatMap(node -> Removal.active(node).stream())
            .filter(it -> it.cause() == Removal.Cause.UNNEEDED)
            .filter(it -> !it.hasReached(Removal.Step.TERMINATE))
            .filter(it -> !it.hasLongAwaitedRuns(clock.instant()))
            .toList();
    List<Node> nodes =
        state.nodes().stream()
            .filter(
                it ->
                    forRollbacks.containsKey(it.id())
                        || it.nodeLabels().containsKey(LabelKeys.PAUSED_FOR))
            .toList();
    if (nodes.isEmpty()) {
      return;
    }
    Predicate<Node> isFull =
        it ->
            !unneeded.isEmpty()
                && REMOVAL.equals(it.nodeLabels().get(LabelKeys.PAUSED_FOR))
                && isOwn(it);
    Set<ServiceId> steered = new HashSet<>();
    forRollbacks.values().forEach(it -> steered.add(it.id()));
    if (nodes.stream().filter(isFull).anyMatch(it -> !forRollbacks.containsKey(it.id()))) {
      unneeded.forEach(it -> it.moves().forEach(move -> steered.add(move.service())));
    }
    Predicate<Task> mayBeStuck = forRollbacks.isEmpty() ? waitedBeforePauses(nodes) : _ -> false;
    Set<NodeId> needed =
        neededBy(task -> !steered.contains(task.service()) && !mayBeStuck.test(task));
    Set<ServiceId> starting = startingServices();
    for (Node node : nodes) {
      Optional<Service> returning = Optional.ofNullable(forRollbacks.get(node.id()));
      boolean mayStayPaused =
          !needed.contains(node.id())
              && (returning.isPresent() || FullNodes.mayPause(state.swarmState(), node));
      if (returning.isEmpty() && !isFull.test(node)) {
        // The global tasks of a new version start one node at a time.
        Set<ServiceId> updated = FullNodes.globalUpdates(state.swarmState(), node);
        if (!mayStayPaused || !isPaused(node) || Collections.disjoint(updated, starting)) {
          starting.addAll(updated);
          release(node);
        }
      } else if (mayStayPaused) {
        pause(node, returning);
      } else if (isPaused(node)) {
        // It keeps its other label, so it is paused again once it has those tasks.
        state.change(node, GroupScaleDown.uncordon());
      }
    }
  }

  private Set<ServiceId> startingServices() {
    return state.swarmState().tasks().stream()
        .filter(task -> task.isDesired() && !task.isRunning() && !task.awaitsNextRun())
        .map(Task::service)
        .collect(Collectors.toCollection(HashSet::new));
  }

  private SwarmState withoutPauses() {
    return state.swarmState().with(Availability.ACTIVE, this::isPaused);
  }

  /** A task that was pending before the pauses may be stuck, and would end every pause. */
  private Predicate<Task> waitedBeforePauses(List<Node> nodes) {
    Instant first =
        nodes.stream()
            .flatMap(node -> node.cordonedAt().stream())
            .min(Comparator.naturalOrder())
            .orElse(clock.instant());
    return task -> LeavingNodes.mayBeStuck(task, state.swarmState(), first);
  }

  /** Returns the nodes that have room for one of these tasks, if Swarm cannot place it. */
  private Set<NodeId> neededBy(Predicate<Task> which) {
    List<TaskSpecRevision> pending =
        state.swarmState().tasks().stream()
            .filter(task -> task.isPending() && task.hasNoSuitableNode() && which.test(task))
            .map(Task::revision)
            .distinct()
            .toList();
    return pending.isEmpty()
        ? Set.of()
        : RestartOrder.withRoomFor(pending, withoutPauses(), clock.instant());
  }

  /**
   * @param returning the service of a rollback; empty for a full node
   */
  private void pause(Node node, Optional<Service> returning) {
    if (!isOwn(node)
        || !node.isSchedulable()
        || state.mayStopTasks(node)
        || node.nodeLabels().containsKey(LabelKeys.CORDONED)) {
      return;
    }
    String why =
        returning
            .map(it -> "until a task of %s has returned to its node".formatted(it.name()))
            .orElse("while the tasks of an unneeded node move, as it uses over capacity.maxUse");
    journals
        .writer(DecisionKind.REMOVAL, TaskReturn.TIMEOUT)
        .concerning(returning.map(Subject::of).stream())
        .recordOnce(
            Subject.of(node), Outcome.DONE, "it is paused " + why, Map.of("node", node.id()));
    Map<String, String> labels =
        Map.of(
            LabelKeys.PAUSED_FOR,
            returning.map(it -> it.id().value()).orElse(REMOVAL),
            LabelKeys.CORDONED,
            clock.instant().toString());
    state.change(
        node, new NodeChange(Optional.of(Availability.PAUSE), Optional.empty(), labels, Set.of()));
  }

  private void release(Node node) {
    state.change(
        node,
        isPaused(node)
            ? new NodeChange(
                Optional.of(Availability.ACTIVE),
                Optional.empty(),
                Map.of(),
                Set.of(LabelKeys.PAUSED_FOR, LabelKeys.CORDONED))
            : NodeChange.withoutLabel(LabelKeys.PAUSED_FOR));
  }

  /** Whether only this class keeps tasks from the node. */
  boolean isPaused(Node node) {
    return node.isPausedForOthers() && isOwn(node);
  }

  /** Nodes that leave, come back or belong to others are left alone. */
  private boolean isOwn(Node node) {
    return Removal.of(node).isEmpty()
        && state.groups().stream().anyMatch(group -> group.hasInService(node));
  }
}
