package dev.apiarist.node.lifecycle;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.group.Instance;
import dev.apiarist.cluster.port.InstanceDescriptions;
import dev.apiarist.node.DownTimes;
import dev.apiarist.node.NodeLifecyclePolicy;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.Guard;
import dev.apiarist.pass.Quorum;
import dev.apiarist.store.ControllerMemory.Kind;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.JournalWriter;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Removes nodes whose instance no longer exists, and reports nodes that Apiarist did not launch.
 *
 * <ul>
 *   <li>A node is removed when its instance is in none of the cluster's groups and EC2 reports the
 *       instance as terminated or does not know it. This needs no grace period, and the state that
 *       Swarm shows does not matter.
 *   <li>A node that is Down while its instance exists is only reported.
 *   <li>A node that failed while it joined has no instance label. It is removed when no instance of
 *       the managers' groups has its address. In a swarm that existed before the cluster, it must
 *       also have joined while an instance of the cluster was waiting for its node.
 *   <li>A Ready node that belongs to no group raises an alarm, because someone may have used a
 *       stolen join token. A swarm that existed before the cluster has such nodes: none is reported
 *       or removed.
 * </ul>
 */
public record NodeGarbageCollector(
    ClusterClients clients, NodeLifecyclePolicy policy, NodeDrainer drainer) {
  private static final Duration REMIND_AFTER = Duration.ofDays(7);
  private static final String NOT_REMOVED = "a dead manager is not removed yet: ";

  /** When a Ready node was first seen that belongs to no instance of the cluster. */
  public static final Kind<Instant> FOREIGN = Kind.since("FOREIGN", Duration.ofDays(2));

  /** A node without a description joined an existing swarm while an instance had no node yet. */
  private static final Kind<Boolean> JOINING = Kind.present("JOINING", Duration.ofDays(1));

  /** Does not depend on the node states that the managers report. */
  public void removeTerminated(ClusterState state, Guard guard) {
    if (policy.existingSwarm().isPresent()) {
      rememberJoining(state);
    }
    Map<Node, InstanceId> candidates = new LinkedHashMap<>();
    for (Node node : state.nodes()) {
      node.instance()
          .filter(instance -> !node.isReady() && !state.isMember(instance))
          .ifPresent(instance -> candidates.put(node, instance));
    }
    if (candidates.isEmpty()) {
      return;
    }
    Map<InstanceId, String> zones = new HashMap<>();
    candidates.forEach((node, id) -> zones.put(id, node.zone()));
    InstanceDescriptions instances = InstanceDescriptions.read(clients.instances(), zones);
    candidates.values().removeAll(instances.unreadable());
    candidates.forEach(
        (node, id) ->
            guard.run(
                Subject.of(id),
                () -> removeIfTerminated(state, node, id, instances.found().get(id))));
  }

  /** Removes nodes that failed while they joined, and reports foreign nodes. */
  public void collect(ClusterState state, Guard guard) {
    List<Node> nodes = state.nodes();
    state
        .memory()
        .retain(
            DownTimes.DOWN,
            id -> state.node(new NodeId(id)).filter(node -> !node.isReady()).isPresent());
    for (Node node : nodes) {
      if (policy.existingSwarm().isEmpty() && node.isReady() && !isMember(state, node)) {
        guard.run(Subject.node(node.id().value()), () -> reportForeign(state, node));
      } else {
        state.memory().forget(FOREIGN, node.id().value());
      }
    }
    List<Node> failedToJoin =
        nodes.stream()
            .filter(node -> failedToJoin(state, node))
            .filter(
                node ->
                    policy.existingSwarm().isEmpty()
                        || state.memory().has(JOINING, node.id().value()))
            .toList();
    if (!failedToJoin.isEmpty()) {
      Set<String> members = clients.directory().memberAddresses();
      failedToJoin.stream()
          .filter(node -> !members.contains(node.address()))
          .forEach(
              node ->
                  guard.run(Subject.node(node.id().value()), () -> removeFailedJoin(state, node)));
    }
  }

  /** When the instance has left its group, nothing else tells such a node from a foreign one. */
  private static void rememberJoining(ClusterState state) {
    for (Node node : state.nodes()) {
      if (isUndescribed(node)
          && !state.memory().has(JOINING, node.id().value())
          && state.pendingActions().stream()
              .filter(it -> it.group().role() == node.role() && !it.member().isWarm())
              .filter(it -> state.nodesOf(it.instance()).isEmpty())
              .flatMap(it -> state.instance(it.instance()).stream())
              .anyMatch(it -> node.joinedAt().filter(it.launchedAt()::isBefore).isPresent())) {
        state.memory().put(JOINING, node.id().value(), true);
      }
    }
  }

  private static boolean isUndescribed(Node node) {
    return node.hostname().isEmpty() && node.instance().isEmpty() && !node.isReady();
  }

  /** An unbound claim counts only while no other node is bound to the instance. */
  private static boolean isMember(ClusterState state, Node node) {
    return node.instance()
        .filter(state::isMember)
        .filter(id -> node.isBoundTo(id) || state.nodeOf(id).isEmpty())
        .isPresent();
  }

  /**
   * The groups were read before the nodes, so an instance may just have left its group. The journal
   * names the node by its ID, because its instance and host name are only claims.
   */
  private void reportForeign(ClusterState state, Node node) {
    if (state.memory().hasLasted(policy.downGrace(), FOREIGN, node.id().value())) {
      clients
          .journals()
          .writer(DecisionKind.ALARM, REMIND_AFTER)
          .recordOnce(
              Subject.node(node.id().value()),
              Outcome.FAILED,
              "it is Ready, but does not belong to any of the cluster's groups: see"
                  + " docs/runbook.md#an-unknown-node",
              Map.of("hostname", node.hostname(), "address", node.address()));
    }
  }

  /**
   * Whether a node failed while it joined: its engine never reported a host name. A manager is
   * unreachable, and after its demotion has a stored time at which it went Down. A worker has run
   * out of time.
   */
  private boolean failedToJoin(ClusterState state, Node node) {
    return isUndescribed(node)
        && node.manager()
            .map(manager -> !manager.reachable())
            .orElseGet(
                () -> state.memory().has(DownTimes.DOWN, node.id().value()) || isOverdue(node));
  }

  private boolean isOverdue(Node node) {
    return node.joinedAt()
        .filter(it -> it.plus(policy.joinTimeout()).isBefore(clients.now()))
        .isPresent();
  }

  /** Does not wait for other manager changes: removing a dead member only improves the quorum. */
  private void removeFailedJoin(ClusterState state, Node node) {
    Duration since = state.memory().age(DownTimes.DOWN, node.id().value());
    if (since.compareTo(policy.downGrace()) < 0) {
      return;
    }
    Map<String, Object> inputs =
        Map.of("address", node.address(), "unreachableSince", clients.now().minus(since));
    if (node.manager().isEmpty()) {
      record(node, "its node is removed: its engine never finished joining", inputs);
      NodeDrainer.remove(state, node);
    } else if (node.role() == Node.Role.MANAGER) {
      Optional<String> unsafe = Quorum.whyNotRemove(state.nodes(), node, true, 0);
      if (unsafe.isPresent()) {
        report(node, Outcome.REFUSED, NOT_REMOVED + unsafe.get(), inputs);
        return;
      }
      record(node, "it is demoted: it died while it joined", inputs);
      state.changeRole(node, Node.Role.WORKER);
    }
  }

  private void removeIfTerminated(
      ClusterState state, Node node, InstanceId id, @Nullable Instance instance) {
    Map<String, Object> inputs =
        Map.of(
            "instance",
            id,
            "node",
            node.id(),
            "instanceState",
            instance == null ? "unknown to EC2" : instance.state());
    if (instance == null || instance.isTerminating()) {
      remove(state, node, id, inputs);
    } else if (node.state() == Node.State.DOWN
        && state.memory().hasLasted(policy.downGrace(), DownTimes.DOWN, node.id().value())) {
      report(
          node,
          Outcome.WAITING,
          "Down and in no group, but its instance exists: terminate it, or remove the node",
          inputs);
    }
  }

  private void remove(ClusterState state, Node node, InstanceId id, Map<String, Object> inputs) {
    if (node.manager().isEmpty()) {
      record(node, "its node is removed: its instance is gone", inputs);
      clients.managerChange().end(id);
    }
    NodeDrainer.Stage stage = drainer.step(state, node, id.value(), true, Optional.empty());
    if (stage instanceof NodeDrainer.Blocked(String why)) {
      report(node, Outcome.REFUSED, NOT_REMOVED + why, inputs);
    }
  }

  private void record(Node node, String reason, Map<String, Object> inputs) {
    journal().record(subject(node), Outcome.DONE, reason, inputs);
  }

  /** A manager that failed while it joined has only its ID. */
  private static Subject subject(Node node) {
    return Subject.node(node.instance().map(InstanceId::value).orElse(node.id().value()));
  }

  private JournalWriter journal() {
    return clients.journalWriter(DecisionKind.CONTROLLER);
  }

  private void report(Node node, Outcome outcome, String reason, Map<String, Object> inputs) {
    journal().recordOnce(subject(node), outcome, reason, inputs);
  }
}
