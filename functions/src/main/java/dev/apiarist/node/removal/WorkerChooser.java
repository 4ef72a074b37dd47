package dev.apiarist.node.removal;

import dev.apiarist.autoscaling.forecast.LeavingNodes;
import dev.apiarist.autoscaling.plan.CapacityPlan;
import dev.apiarist.autoscaling.plan.CapacityPlan.NodeRemoval;
import dev.apiarist.autoscaling.stay.RemovalCheck;
import dev.apiarist.autoscaling.stay.RemovalPurpose;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.FailingNode;
import dev.apiarist.cluster.change.Gate;
import dev.apiarist.cluster.change.Removal.Cause;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.Pool;
import dev.apiarist.node.GroupScaleDown;
import dev.apiarist.node.NodeFaults;
import dev.apiarist.node.RemovalOrder;
import dev.apiarist.node.RemovalOrder.Candidate;
import dev.apiarist.node.ScaleDownJournal;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.GroupCapacity;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Chooses the workers that Apiarist removes by itself, and hands them to {@link NodeRemover}. */
public record WorkerChooser(ClusterClients clients) {
  /** Limits the time of one change, so that its locks do not expire. */
  private static final int MAX_REMOVALS = 20;

  /**
   * Starts to remove workers that a plan does not need, but not below the group's minimum. Does
   * nothing if the group is locked, other nodes are being removed, or desired capacity has changed
   * since the plan was made.
   *
   * @param countedOn the nodes that get the tasks; nothing is removed if one of them cannot take
   *     tasks any more
   */
  public void removeUnneeded(
      ClusterState state, Group seen, List<NodeRemoval> removals, Set<NodeId> countedOn) {
    exclusively(
        state,
        seen,
        removals.size(),
        locked -> {
          Group group = locked.group();
          if (!countedOn.stream()
              .allMatch(id -> state.node(id).filter(Node::isSchedulable).isPresent())) {
            return Optional.empty();
          }
          int staying = group.instancesInDesiredCapacity() - group.leaving(state.nodes()).size();
          int allowed = Math.min(group.desired(), staying) - group.min();
          for (NodeRemoval removal :
              removals.subList(
                  0, Math.clamp(allowed, 0, Math.min(removals.size(), MAX_REMOVALS)))) {
            Optional<Node> node = state.node(removal.node()).filter(Node::isSchedulable);
            long tasks = removal.moves().stream().mapToLong(CapacityPlan.TaskMove::count).sum();
            node.flatMap(Node::instance)
                .flatMap(group::member)
                .filter(Group.Member::countsInDesiredCapacity)
                .map(member -> new Candidate(member, node, tasks, true))
                .ifPresent(it -> begin(state, locked, it, Cause.UNNEEDED, ": " + removal.why()));
          }
          return Optional.empty();
        });
  }

  /** Why no node can leave, and whether that is because of what runs on them. */
  public record Refusal(String why, boolean isBlocked) {}

  /** Starts to remove instances beyond the desired capacity, if their tasks fit elsewhere. */
  void removeSurplus(ClusterState state, Group seen) {
    Optional<Gate.Wait> wait = state.gate().whyWait(seen.pool());
    Predicate<Group.Member> mayLeave = member -> wait.isEmpty() || isSpare(state, seen, member);
    if (wait.isPresent()
        && seen.members().stream()
            .filter(Group.Member::countsInDesiredCapacity)
            .noneMatch(mayLeave)) {
      clients
          .journals()
          .writer(DecisionKind.SCALE_DOWN, Duration.ofDays(7))
          .recordOnce(
              Subject.of(seen),
              Outcome.WAITING,
              "it has more instances than desired, and " + wait.get().why(),
              Map.of());
      return;
    }
    exclusively(
        state,
        seen,
        seen.surplus(),
        locked -> {
          Group group = locked.group();
          int count = group.surplus() - group.leaving(state.nodes()).size();
          return choose(state, locked, mayLeave, count, RemovalPurpose.SURPLUS);
        });
  }

  /**
   * Starts to remove up to so many nodes of a pool that is above its maximum, if their tasks fit
   * elsewhere. Empty nodes go first, whatever their size is. One call changes only one size.
   */
  public void removeAboveMaximum(ClusterState state, Pool pool, int count) {
    for (Group size : pool.sizes()) {
      if (shrink(state, size, member -> isSpare(state, size, member), count)) {
        return;
      }
    }
    for (Group size : pool.sizes()) {
      if (state.gate().whyWait(pool.name()).isPresent() || shrink(state, size, _ -> true, count)) {
        return;
      }
    }
  }

  /** Returns false if it is certain that none of these instances can leave. */
  private boolean shrink(ClusterState state, Group size, Predicate<Group.Member> which, int most) {
    int leaving = size.leaving(state.nodes()).size();
    int count = Math.min(most, size.instancesInDesiredCapacity() - leaving - size.min());
    if (count <= 0 || size.members().stream().filter(Group.Member::isInService).noneMatch(which)) {
      return false;
    }
    return exclusively(
            state,
            size,
            count,
            locked -> choose(state, locked, which, count, RemovalPurpose.SURPLUS))
        .isEmpty();
  }

  /**
   * Whether an instance has no task to move. It must be in the fullest zone, or Auto Scaling would
   * launch it again to balance the zones.
   */
  private static boolean isSpare(ClusterState state, Group group, Group.Member member) {
    Map<String, Long> zones =
        group.members().stream()
            .filter(Group.Member::countsInDesiredCapacity)
            .collect(Collectors.groupingBy(Group.Member::zone, Collectors.counting()));
    Optional<NodeId> node = state.nodeOf(member.instance()).map(Node::id);
    return (group.suspendedProcesses().contains(GroupReconciler.ZONE_BALANCING)
            || zones.values().stream()
                .allMatch(count -> count <= zones.getOrDefault(member.zone(), 0L)))
        && (node.isEmpty()
            || state.services().stream()
                .filter(service -> !service.isGlobal() && !service.isScheduled())
                .flatMap(service -> state.tasksOf(service).stream())
                .noneMatch(
                    task -> task.isActive() && !task.hasEnded() && task.node().equals(node)));
  }

  /**
   * Starts to remove out-of-date nodes. If their tasks lack room, the plan adds nodes.
   *
   * @return why none of them can leave
   */
  public Optional<Refusal> removeOutOfDate(
      ClusterState state, Group seen, Predicate<Group.Member> which, int count) {
    return exclusively(
        state, seen, count, locked -> choose(state, locked, which, count, RemovalPurpose.UPGRADE));
  }

  /** Starts to remove a worker that fails its tasks, if those that still run fit elsewhere. */
  public Optional<Refusal> removeFailing(ClusterState state, Group seen, Node node) {
    return exclusively(
        state,
        seen,
        1,
        locked ->
            choose(
                state,
                locked,
                it -> node.isBoundTo(it.instance()),
                1,
                RemovalPurpose.FAILING_NODE));
  }

  /** Makes a choice under the locks, with the nodes as they are then. Returns a refusal. */
  private Optional<Refusal> exclusively(
      ClusterState state,
      Group seen,
      int count,
      Function<GroupCapacity.LockedGroup, Optional<Refusal>> choice) {
    List<Refusal> refusals = new ArrayList<>();
    clients
        .capacity()
        .remove(
            seen,
            locked -> {
              GroupScaleDown.obstacle(clients, List.of(locked.group()))
                  .ifPresent(why -> refusals.add(new Refusal(why, false)));
              if (refusals.isEmpty()) {
                state.readNodesAgain();
                choice.apply(locked).ifPresent(refusals::add);
              } else {
                new ScaleDownJournal(clients.journals())
                    .refuse(locked.group(), count, refusals.getFirst().why(), List.of());
              }
            });
    return refusals.stream().findFirst();
  }

  /** Returns why no instance is chosen. An upgrade gets no reason that may pass. */
  private Optional<Refusal> choose(
      ClusterState state,
      GroupCapacity.LockedGroup locked,
      Predicate<Group.Member> which,
      int count,
      RemovalPurpose purpose) {
    Cause cause = causeOf(purpose);
    SwarmState swarm = state.complete(state.swarm().state());
    List<Group.Member> members = locked.group().members().stream().filter(which).toList();
    RemovalOrder order =
        RemovalOrder.of(
            locked.group().shortName(),
            members,
            swarm,
            state.usage(),
            state.usePolicy(),
            count,
            clients.now());
    Predicate<Node> wouldComeBack =
        it ->
            LeavingNodes.wouldComeBack(
                it.isHeld() ? swarm.with(Node.Availability.ACTIVE, Node::isHeld) : swarm,
                it.id(),
                task -> !cause.addsNodes() || mayGet(it, task, swarm),
                clients.now());
    RemovalOrder.Choice choice =
        order.choose(
            NodeFaults.rules(state, swarm, clients.now()),
            purpose,
            Math.min(count, MAX_REMOVALS),
            (it, check) ->
                (cause.addsNodes() || fits(it, check))
                    && it.node().filter(wouldComeBack).isEmpty());
    List<Candidate> chosen = choice.chosen();
    List<String> blocked = choice.blocked();
    String why = choice.whyFewer().or(order::obstacle).orElse("it has no other worker");
    if (chosen.isEmpty() && count > 0) {
      new ScaleDownJournal(clients.journals())
          .refuse(locked.group(), count, why, choice.concerns());
    }
    chosen.forEach(
        candidate ->
            begin(
                state,
                locked,
                candidate,
                cause,
                candidate
                    .node()
                    .flatMap(FailingNode::of)
                    .map(it -> ": it " + it.fault())
                    .orElse("")));
    return Optional.of(new Refusal(why, !blocked.isEmpty()))
        .filter(
            _ -> cause.addsNodes() ? blocked.size() == order.instances().size() : chosen.isEmpty());
  }

  /** Returns the cause that the node's label will have. */
  private static Cause causeOf(RemovalPurpose purpose) {
    return switch (purpose) {
      case SURPLUS -> Cause.SURPLUS;
      case UPGRADE -> Cause.UPGRADE;
      default -> Cause.UNNEEDED;
    };
  }

  /** Tasks that are stuck hold up no upgrade. */
  private boolean mayGet(Node node, Task pending, SwarmState swarm) {
    Instant now = clients.now();
    return node.updatedAt().filter(now.minus(LeavingNodes.TIME_TO_PLACE)::isBefore).isPresent()
        || !LeavingNodes.mayBeStuck(pending, swarm, now);
  }

  /**
   * Asks what the removal will ask. The order ignores tasks that are starting, and plans do not
   * simulate the removal of a node that an operator has paused.
   */
  private static boolean fits(Candidate candidate, RemovalCheck check) {
    return candidate
        .node()
        .filter(Node::isReady)
        .map(
            node ->
                (candidate.fitting() || !node.isSchedulable())
                    && check.withoutRoom(node.id(), _ -> false).isEmpty())
        .orElse(true);
  }

  /** An instance without a working node has no tasks to move, and nothing to come back to. */
  private void begin(
      ClusterState state,
      GroupCapacity.LockedGroup locked,
      Candidate chosen,
      Cause cause,
      String details) {
    String verb =
        cause == Cause.UNNEEDED ? "it is chosen for scale-down: " : "it is chosen to leave: ";
    new ScaleDownJournal(clients.journals())
        .chosen(locked.group(), chosen, verb + cause.text() + details);
    if (cause == Cause.UNNEEDED) {
      state.memory().restart(GroupScaleDown.SHRINKING, locked.group().pool());
      chosen
          .node()
          .filter(_ -> chosen.tasks() > 0)
          .ifPresent(new NodePauses(clients.journals(), clients.clock(), state)::pauseFullNodes);
    }
    chosen
        .node()
        .filter(Node::isReady)
        .ifPresentOrElse(
            node -> NodeRemover.begin(state, node, cause, clients.now()),
            () -> locked.removeSurplusFirst(chosen.instance()));
  }
}
