package dev.apiarist.node.lifecycle;

import static java.util.Comparator.comparing;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.Instance;
import dev.apiarist.node.DiskKeeper;
import dev.apiarist.node.GroupScaleDown;
import dev.apiarist.node.NodeLifecyclePolicy;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.Guard;
import dev.apiarist.pass.PendingLifecycleAction;
import dev.apiarist.pass.Quorum;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.JournalWriter;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Handles termination lifecycle hooks: removes the node from the swarm before its instance
 * terminates.
 *
 * <ul>
 *   <li>A worker is drained. Its hook is completed when the node is empty and its services run
 *       elsewhere, or Swarm has no place for them. After the drain timeout the node is removed by
 *       force.
 *   <li>A manager that still works waits for its successor, for half of the drain timeout.
 *   <li>A manager is demoted first, when the quorum allows it. There is no deadline for that,
 *       except that the hook is completed at once when the instance has already terminated, or when
 *       its group is scaled to zero and the swarm has no managers but those of the cluster.
 *   <li>When the hook of a manager times out, its group retains the instance. Apiarist removes the
 *       node and then terminates the instance again.
 *   <li>The hook of an instance with data waits until its disk is kept.
 * </ul>
 */
public record TerminationHandler(
    ClusterClients clients,
    NodeLifecyclePolicy policy,
    LifecycleActions actions,
    NodeDrainer drainer) {
  private static final Duration REPEAT_AFTER = Duration.ofMinutes(30);
  private static final Duration TIME_TO_REJOIN = Duration.ofMinutes(2);

  /** Cordons all terminating workers, so that tasks do not move from one to the next. */
  public void cordon(ClusterState state, Guard guard) {
    for (PendingLifecycleAction action : state.pendingActions()) {
      if (!action.isLaunch()) {
        guard.run(
            Subject.of(action.instance()),
            () ->
                state
                    .nodeOf(action.instance())
                    .filter(node -> node.isSchedulable() && node.role() == Node.Role.WORKER)
                    .filter(node -> node.manager().isEmpty())
                    .ifPresent(node -> state.change(node, GroupScaleDown.cordon(clients.now()))));
      }
    }
  }

  /** Takes the next step for each instance that waits in its termination hook. */
  public void run(ClusterState state, Guard guard) {
    state.pendingActions().stream()
        .filter(action -> !action.isLaunch())
        .filter(action -> state.readsTasks() || action.isManager())
        // Managers come last, because their removal may change the leader.
        .sorted(comparing(PendingLifecycleAction::isManager))
        .forEach(action -> LifecycleActions.step(state, guard, action, () -> step(state, action)));
  }

  /** Takes the next step to terminate an instance while no manager leads. Its node stays. */
  public void terminateWithoutDrain(ClusterState state, InstanceId instance, String why) {
    List<PendingLifecycleAction> pending = state.pendingActions();
    Optional<PendingLifecycleAction> termination =
        pending.stream().filter(it -> !it.isLaunch() && it.instance().equals(instance)).findFirst();
    if (termination.filter(it -> it.answer().isEmpty()).isPresent()) {
      var _ = completeHook(state, termination.get(), true, List.of(why));
      state.pendingActions(pending.stream().filter(it -> !it.equals(termination.get())).toList());
    } else if (isInService(state, instance)) {
      clients.terminate(instance, "it is replaced: " + why, Map.of());
    }
  }

  private static boolean isInService(ClusterState state, InstanceId instance) {
    return state.groups().stream()
        .flatMap(it -> it.member(instance).stream())
        .anyMatch(Group.Member::isInService);
  }

  /**
   * Returns why the termination is not complete yet; empty when it is complete or cannot make
   * progress now.
   */
  private Optional<String> step(ClusterState state, PendingLifecycleAction termination) {
    Optional<String> connected = Optional.ofNullable(state.connected().get(termination.instance()));
    if (termination.member().isRetained()) {
      record(
          termination,
          Outcome.FAILED,
          "its termination hook timed out: its group keeps the instance until its node is removed");
    }
    boolean terminated = state.isTerminated(termination.instance());
    try {
      return remove(state, termination, terminated, connected);
    } catch (DependencyException failed) {
      return switch (failed.code()) {
        case SWARM_UNREACHABLE, SWARM_UNAVAILABLE, QUORUM_AT_RISK ->
            unreachable(state, termination, terminated, failed.reason());
        case STALE_VERSION -> waitFor(termination, failed.reason());
        case NOT_FOUND, THROTTLED, BUSY, ACCESS_DENIED, REFUSED, CLOUD_UNAVAILABLE -> throw failed;
      };
    }
  }

  private Optional<String> remove(
      ClusterState state,
      PendingLifecycleAction termination,
      boolean terminated,
      Optional<String> connected) {
    List<Node> entries =
        NodeRegistration.entries(state.nodesOf(termination.instance()), termination.instance());
    List<String> remarks = new ArrayList<>();
    boolean forced = false;
    for (Node entry : entries) {
      if (termination.isManager() && entry.manager().isEmpty()) {
        clients.managerChange().end(termination.instance());
      }
      if (!terminated && entry.isManagerOutsideRaft()) {
        return endManagerOutsideRaft(state, termination, entry);
      }
      if (!terminated && awaitsSuccessor(state, termination, entry)) {
        return waitFor(termination, "it stays a manager until its successor has joined");
      }
      switch (drainer.step(state, entry, termination.instance().value(), terminated, connected)) {
        case NodeDrainer.Removed(Optional<String> remark) -> remark.ifPresent(remarks::add);
        case NodeDrainer.Blocked(String why) -> {
          return keepManager(state, termination, terminated, why);
        }
        case NodeDrainer.InProgress(String why) -> {
          if (!isOverdue(termination) || entry.manager().isPresent()) {
            return waitFor(termination, why);
          }
          force(state, termination, entry, why);
          remarks.add(why);
          forced = true;
        }
      }
    }
    if (entries.isEmpty()) {
      remarks.add("no node of the swarm belongs to it");
    }
    return completeHook(state, termination, forced, remarks);
  }

  /**
   * Terminates a manager that is no Raft member. Swarm cannot demote such a manager, which is left
   * over from a recovery or a failed join.
   *
   * <ul>
   *   <li>A stopped one keeps its node until its instance is gone. If it starts again, only a known
   *       node learns of its removal from Raft. Two unknown ones would form a second swarm
   *       (moby/swarmkit {@code manager/state/raft}: ProcessRaftMessage).
   *   <li>A running one gets time to join. Then its node goes before its instance, so that it
   *       cannot join just before it dies. Swarm refuses that if it has just joined ({@code
   *       manager/controlapi/node.go}: RemoveNode).
   * </ul>
   */
  private Optional<String> endManagerOutsideRaft(
      ClusterState state, PendingLifecycleAction termination, Node node) {
    Optional<Instance> instance = state.instance(termination.instance());
    if (instance.filter(Instance::isStopped).isPresent()) {
      return completeHook(
          state, termination, true, List.of("it is stopped, and no longer a member of the quorum"));
    }
    boolean isHopeless = node.state() == Node.State.DOWN || isOverdue(termination);
    if (!isHopeless || instance.filter(this::hadTimeToRejoin).isEmpty()) {
      return waitFor(termination, "it is no member of the quorum, but may rejoin");
    }
    drainer.keepDiskAndRemove(state, node);
    return completeHook(
        state, termination, true, List.of("it is cut off, and no member of the quorum"));
  }

  /**
   * Whether an instance has run long enough to rejoin. Its launch time is that of the last start:
   * https://docs.aws.amazon.com/AWSEC2/latest/APIReference/API_Instance.html
   */
  private boolean hadTimeToRejoin(Instance instance) {
    return instance.isRunning()
        && !instance.launchedAt().plus(TIME_TO_REJOIN).isAfter(clients.now());
  }

  /**
   * Whether a manager must stay until its successor has joined, because two managers survive no
   * failure. It waits for half of the drain timeout, and leaves the other half for its tasks.
   */
  private boolean awaitsSuccessor(
      ClusterState state, PendingLifecycleAction termination, Node node) {
    // The managers of an adopted swarm are no successors.
    List<Node> own = state.nodes().stream().filter(it -> it.instance().isPresent()).toList();
    return node.role() == Node.Role.MANAGER
        && node.isReachableManager()
        && Quorum.of(own).reachable() <= termination.group().desired()
        && !termination.group().suspendedProcesses().contains("Launch")
        && termination.age(clients.now()).compareTo(policy.drainTimeout().dividedBy(2)) < 0;
  }

  /**
   * Removes a node that is not empty yet. Records the decision first, because the next pass finds
   * no node.
   */
  private void force(
      ClusterState state, PendingLifecycleAction termination, Node node, String why) {
    Map<String, Object> inputs = termination.inputs();
    inputs.put("node", node.id());
    String reason = "its node is removed after " + policy.drainTimeout() + ": " + why;
    journal().record(Subject.of(termination.instance()), Outcome.FORCED, reason, inputs);
    drainer.keepDiskAndRemove(state, node);
  }

  private Optional<String> unreachable(
      ClusterState state, PendingLifecycleAction termination, boolean terminated, String why) {
    if (termination.isManager()) {
      return keepManager(state, termination, terminated, why);
    }
    return isOverdue(termination)
        ? completeHook(state, termination, true, List.of(why))
        : waitFor(termination, why);
  }

  private Optional<String> keepManager(
      ClusterState state, PendingLifecycleAction termination, boolean terminated, String why) {
    if (termination.group().desired() == 0 && !state.isQuorumShared()) {
      return completeHook(state, termination, true, List.of("its group is scaled to zero", why));
    }
    if (terminated) {
      return completeHook(state, termination, true, List.of("it has already terminated", why));
    }
    record(termination, Outcome.REFUSED, ErrorCode.QUORUM_AT_RISK + ": it is not removed: " + why);
    return Optional.empty();
  }

  private Optional<String> waitFor(PendingLifecycleAction termination, String why) {
    record(termination, Outcome.WAITING, why);
    return Optional.of(why);
  }

  private void record(PendingLifecycleAction termination, Outcome outcome, String reason) {
    journal().recordOnce(Subject.of(termination.instance()), outcome, reason, termination.inputs());
  }

  private JournalWriter journal() {
    return clients.journals().writer(DecisionKind.LEAVE, REPEAT_AFTER);
  }

  private Optional<String> completeHook(
      ClusterState state,
      PendingLifecycleAction termination,
      boolean forced,
      List<String> remarks) {
    new DiskKeeper(clients, state).keepIfNeeded(termination.instance());
    String reason =
        (forced ? "its termination was forced" : "its node is drained and removed")
            + (remarks.isEmpty() ? "" : ": " + String.join("; ", remarks));
    Map<String, Object> inputs = termination.inputs();
    inputs.put("seconds", termination.age(clients.now()).toSeconds());
    Outcome outcome = forced ? Outcome.FORCED : Outcome.DONE;
    journal().record(Subject.of(termination.instance()), outcome, reason, inputs);
    if (termination.member().isRetained()) {
      // Auto Scaling runs the hook again. The next pass finds no node and completes it.
      clients.groups().terminate(termination.instance());
    } else {
      actions.complete(state.memory(), termination, Group.LifecycleHook.Result.CONTINUE);
    }
    return Optional.empty();
  }

  private boolean isOverdue(PendingLifecycleAction termination) {
    return termination.age(clients.now()).compareTo(policy.drainTimeout()) >= 0;
  }
}
