package dev.apiarist.node;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.Instance;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.SwarmClient.NodeChange;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.ManagerChange;
import dev.apiarist.pass.PendingLifecycleAction;
import dev.apiarist.pass.Quorum;
import java.util.List;
import java.util.Optional;

/**
 * Prepares the end of a manager whose launch has failed. It may have joined all the same, or be
 * about to, and an abandoned instance may be switched off without its termination hook. If it is
 * the second manager, that stops the swarm.
 */
record ManagerWithdrawal(ClusterClients clients, ClusterState state) {
  /** Takes the next step. Returns why the launch must not be abandoned yet. */
  Optional<String> step(Instance instance) {
    InstanceId id = instance.id();
    // From now on it gets no join token. A join that has begun shows within this time.
    if (!state
        .memory()
        .hasLasted(ManagerChange.TERM, PendingLifecycleAction.GIVEN_UP, id.value())) {
      return Optional.of("it may be joining as a manager");
    }
    List<Node> nodes = knownNodes();
    Quorum quorum = Quorum.of(nodes);
    return nodes.stream()
        .filter(it -> it.isReachableManager() && it.isManagerAt(instance.privateAddress()))
        .filter(_ -> quorum.members() > 1 && quorum.reachable() == quorum.needed())
        .findFirst()
        .map(node -> demote(id, node, quorum));
  }

  /** An outage has prolonged the launch already. */
  private List<Node> knownNodes() {
    try {
      return state.nodes();
    } catch (DependencyException failed) {
      if (failed.code().managersUnreachable()) {
        return List.of();
      }
      throw failed;
    }
  }

  private String demote(InstanceId id, Node node, Quorum quorum) {
    if (!quorum.without(true).hasQuorum()) {
      clients.managerChange().end(id);
      return "the quorum needs it while another manager is unreachable";
    }
    Optional<String> another = clients.managerChange().begin(id);
    if (another.isEmpty() && node.role() == Node.Role.MANAGER) {
      try {
        state.change(node, NodeChange.role(Node.Role.WORKER));
      } finally {
        state.recordManagerChange();
      }
    }
    return another.orElse("the manager is being demoted");
  }
}
