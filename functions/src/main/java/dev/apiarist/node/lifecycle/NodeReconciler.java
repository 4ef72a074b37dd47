package dev.apiarist.node.lifecycle;

import dev.apiarist.autoscaling.stay.RemovalCheck.Blocker;
import dev.apiarist.autoscaling.stay.RemovalPurpose;
import dev.apiarist.autoscaling.stay.RemovalRules;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.cluster.change.Pause;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.Instance;
import dev.apiarist.node.DiskKeeper;
import dev.apiarist.node.DownTimes;
import dev.apiarist.node.GroupScaleDown;
import dev.apiarist.node.MissingNodes;
import dev.apiarist.node.NodeFaults;
import dev.apiarist.node.NodeLabels;
import dev.apiarist.node.NodeLifecyclePolicy;
import dev.apiarist.node.NodeSettings;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.GroupCapacity;
import dev.apiarist.pass.Guard;
import dev.apiarist.pass.Quorum;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.JournalWriter;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Reconciles the nodes of instances in service.
 *
 * <ul>
 *   <li>It binds and labels nodes.
 *   <li>It uncordons a node when no scale-down followed the cordon.
 *   <li>It reports a node that is missing or Down.
 *   <li>It replaces a manager that was restored from a backup, and the workers that the restored
 *       swarm does not know.
 *   <li>It hands nodes that are Down to {@link NodeRepair}.
 * </ul>
 */
public record NodeReconciler(ClusterClients clients, NodeLifecyclePolicy policy) {
  /** After this time without a scale-down, a cordon is removed. */
  private static final Duration CORDON_TIMEOUT = Duration.ofMinutes(3);

  /** The removal or rollback that has paused a node for other tasks usually ends the pause. */
  private static final Duration PAUSE_TIMEOUT = Duration.ofMinutes(15);

  public void reconcile(ClusterState state, Guard guard) {
    NodeRepair repair = new NodeRepair(clients, policy, state);
    for (Group group : state.groups()) {
      for (Group.Member member : group.members()) {
        if (member.isInService()) {
          guard.run(
              Subject.of(member.instance()),
              () ->
                  state
                      .instance(member.instance())
                      .filter(instance -> !instance.isTerminating())
                      .ifPresent(instance -> reconcile(state, group, instance, repair)));
        }
      }
    }
  }

  private void reconcile(ClusterState state, Group group, Instance instance, NodeRepair repair) {
    switch (NodeRegistration.find(state.nodesOf(instance.id()), instance, group.role())) {
      case NodeRegistration.Found(Node node) -> updateNode(state, group, instance, node);
      case NodeRegistration.Mismatch(String reason) -> report(instance, Outcome.REFUSED, reason);
      case NodeRegistration.Absent() -> reportMissing(state, group, instance, repair);
    }
  }

  private void updateNode(ClusterState state, Group group, Instance instance, Node node) {
    if (!node.isReady()) {
      return;
    }
    new MissingNodes(state.memory()).forget(instance.id());
    boolean bound = node.isBoundTo(instance.id());
    Map<String, String> labels =
        new TreeMap<>(NodeLabels.desired(group, instance, policy.tagLabels()));
    labels.putAll(NodeSettings.missingLabel(group, node));
    Optional<NodeChange> change =
        NodeLabels.change(
            node,
            labels,
            bound ? Optional.empty() : Optional.of(policy.availabilityAfterJoin(group.role())));
    change
        .filter(_ -> !bound || !state.mayStopTasks(node))
        .ifPresent(
            it -> {
              record(
                  instance,
                  node,
                  bound
                      ? "its labels are updated"
                      : "its node lacked the label apiarist.instance, which is now set");
              state.change(node, it);
            });
    if (isCordonOverdue(node) && state.readsTasks()) {
      record(instance, node, "its node is uncordoned: no scale-down followed");
      state.change(node, GroupScaleDown.uncordon());
    }
    replaceRestored(state, group, instance, node);
  }

  /** Workers find it by its address in the backup, so it is replaced when all have joined. */
  private void replaceRestored(ClusterState state, Group group, Instance instance, Node node) {
    if (node.manager().isEmpty() || node.address().equals(instance.privateAddress())) {
      return;
    }
    List<Node> nodes = state.nodes();
    if (state.readsTasks()
        && Quorum.of(nodes).members() >= group.desired()
        && nodes.stream()
            .filter(each -> each.state() == Node.State.UNKNOWN)
            .flatMap(each -> each.instance().stream())
            .noneMatch(state::isMember)
        && Quorum.whyNotRemove(nodes, node, false, group.desired()).isEmpty()) {
      RemovalRules rules = NodeFaults.rules(state, clients.now());
      if (rules.whyWait(node, RemovalPurpose.MANAGER_WITHOUT_SUCCESSOR).isPresent()) {
        return;
      }
      Optional<String> blocker =
          rules
              .whyStay(node, RemovalPurpose.MANAGER_WITHOUT_SUCCESSOR)
              .map(Blocker::describe)
              .or(() -> lastActiveManager(state, node))
              .or(() -> replicasOn(state, node));
      if (blocker.isPresent()) {
        report(
            instance,
            Outcome.REFUSED,
            "it was restored from a backup, but must stay: " + blocker.get());
      } else {
        record(instance, node, "it is replaced, because it was restored from a backup");
        clients.groups().terminate(instance.id());
      }
    }
  }

  /** A manager that was activated by hand gets a successor that is drained. */
  private Optional<String> lastActiveManager(ClusterState state, Node node) {
    boolean hasSuccessor =
        policy.availabilityAfterJoin(Node.Role.MANAGER) == Node.Availability.ACTIVE
            || state.nodes().stream()
                .anyMatch(
                    it ->
                        it.manager().isPresent()
                            && it.isSchedulable()
                            && !it.id().equals(node.id()));
    return !hasSuccessor && !servicesOn(state, node).isEmpty()
        ? Optional.of("no other manager takes tasks: see docs/access.md#tools-on-managers")
        : Optional.empty();
  }

  /** Unlike an upgrade, this replacement cannot be undone if they fail elsewhere. */
  private static Optional<String> replicasOn(ClusterState state, Node node) {
    return servicesOn(state, node).stream()
        .filter(it -> !it.isGlobal())
        .findFirst()
        .map(it -> "it runs " + it.name());
  }

  private static List<Service> servicesOn(ClusterState state, Node node) {
    List<ServiceId> ids =
        state.swarmState().tasksOn(node.id()).stream()
            .filter(Task::isDesired)
            .map(Task::service)
            .toList();
    return state.services().stream().filter(it -> ids.contains(it.id())).toList();
  }

  private boolean isCordonOverdue(Node node) {
    if (!node.nodeLabels().containsKey(LabelKeys.CORDONED)
        || node.availability() == Node.Availability.DRAIN
        || node.nodeLabels().containsKey(LabelKeys.REMOVAL)) {
      return false;
    }
    Duration timeout = node.isPausedForOthers() ? PAUSE_TIMEOUT : CORDON_TIMEOUT;
    return node.cordonedAt().map(it -> it.plus(timeout).isBefore(clients.now())).orElse(true);
  }

  private void reportMissing(
      ClusterState state, Group group, Instance instance, NodeRepair repair) {
    Optional<Node> down =
        NodeRegistration.entries(state.nodesOf(instance.id()), instance.id()).stream()
            .filter(node -> node.state() == Node.State.DOWN)
            .findFirst();
    if (down.isEmpty() && replaceUnknownWorker(state, group, instance)) {
      return;
    }
    Duration since =
        down.map(node -> DownTimes.observe(node, state.memory()))
            .orElseGet(() -> state.memory().age(MissingNodes.SINCE, instance.id().value()));
    if (since.compareTo(policy.downGrace()) >= 0) {
      report(
          instance,
          Outcome.WAITING,
          down.map(node -> "node " + node.id() + " is Down, but its instance runs")
              .orElse("in service, but the swarm has no node for it"));
    }
    down.ifPresent(node -> repair.replaceIfDue(group, instance.id(), node));
  }

  /**
   * Replaces a worker that a restored swarm does not know, because its containers run beside their
   * successors. It may have the only current data, so its disk is kept first.
   *
   * @return whether the instance is terminated
   */
  private boolean replaceUnknownWorker(ClusterState state, Group group, Instance instance) {
    if (group.role() != Node.Role.WORKER
        || !new MissingNodes(state.memory()).isLeftByRestore(instance.id())
        || !state.nodesOf(instance.id()).isEmpty()) {
      return false;
    }
    Optional<String> obstacle =
        Pause.refusal(state.view().pause(), clients.now())
            .or(() -> GroupCapacity.suspension(clients.groups(), group, "Terminate"));
    if (obstacle.isEmpty() && !new DiskKeeper(clients, state).keepUnknown(instance.id())) {
      obstacle = Optional.of("EC2 lists no disk that could be kept");
    }
    report(
        instance,
        obstacle.isPresent() ? Outcome.REFUSED : Outcome.DONE,
        obstacle
            .map(why -> "the restored swarm does not know it, but it is not replaced: " + why)
            .orElse(
                "it is replaced, because the restored swarm does not know it. Its disk is kept"));
    if (obstacle.isEmpty()) {
      clients.groups().terminate(instance.id());
    }
    return obstacle.isEmpty();
  }

  private void report(Instance instance, Outcome outcome, String reason) {
    Map<String, String> inputs = Map.of("instanceState", instance.state());
    journal().recordOnce(Subject.of(instance.id()), outcome, reason, inputs);
  }

  private void record(Instance instance, Node node, String reason) {
    Map<String, String> inputs = Map.of("node", node.id().value());
    journal().record(Subject.of(instance.id()), Outcome.DONE, reason, inputs);
  }

  private JournalWriter journal() {
    return clients.journalWriter(DecisionKind.CONTROLLER);
  }
}
