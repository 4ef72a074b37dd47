package dev.apiarist.node.lifecycle;

import dev.apiarist.autoscaling.stay.RemovalCheck;
import dev.apiarist.autoscaling.stay.RemovalPurpose;
import dev.apiarist.autoscaling.stay.RemovalRules;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.GroupName;
import dev.apiarist.node.DownTimes;
import dev.apiarist.node.NodeFaults;
import dev.apiarist.node.NodeLifecyclePolicy;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.GroupCapacity;
import dev.apiarist.pass.LeftOutManagers;
import dev.apiarist.pass.Quorum;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Replaces instances that run while their nodes stay Down: the engine hangs or has no network,
 * which EC2's health checks do not detect. An object serves one pass.
 *
 * <p>As in EKS, nothing is replaced when more than one node and more than a fifth of all nodes fail
 * together. Then the network or the managers are the likely cause
 * (https://docs.aws.amazon.com/eks/latest/userguide/node-repair.html). If these nodes have not
 * recovered after an hour, each group replaces them one at a time.
 */
final class NodeRepair {
  /** How long after the grace period an instance is replaced. Longer than a reboot takes. */
  private static final Duration REBOOT_TIME = Duration.ofMinutes(10);

  private final ClusterClients clients;
  private final NodeLifecyclePolicy policy;
  private final ClusterState state;
  private final DownTimes outages;

  /** The groups of this pass do not show the terminations that it has requested. */
  private final Set<GroupName> repaired = new HashSet<>();

  private @Nullable RemovalRules rules;

  NodeRepair(ClusterClients clients, NodeLifecyclePolicy policy, ClusterState state) {
    this.clients = clients;
    this.policy = policy;
    this.state = state;
    this.outages = DownTimes.observe(state.groups(), state.nodes(), state.memory());
  }

  void replaceIfDue(Group group, InstanceId instance, Node node) {
    Duration down = DownTimes.observe(node, state.memory());
    // Such a manager may be part of a second swarm, and the user has given it up.
    boolean isLeftOut = new LeftOutManagers(state.memory()).contains(instance);
    if (down.compareTo(policy.downGrace().plus(isLeftOut ? Duration.ZERO : REBOOT_TIME)) < 0) {
      return;
    }
    Optional<String> obstacle =
        isLeftOut
            ? obstacle(group, node, down)
            : whyWait(group, node, down).or(() -> obstacle(group, node, down));
    clients
        .journalWriter(DecisionKind.CONTROLLER)
        .recordOnce(
            Subject.of(instance),
            obstacle.isPresent() ? Outcome.REFUSED : Outcome.DONE,
            obstacle
                .map(why -> "its node is Down, but it is not replaced: " + why)
                .orElse("it is replaced: its node stays Down, but the instance runs"),
            Map.of("node", node.id(), "downSince", clients.now().minus(down)));
    if (obstacle.isEmpty()) {
      repaired.add(group.name());
      // Desired capacity stays, so the group launches a replacement:
      // https://docs.aws.amazon.com/autoscaling/ec2/APIReference/API_TerminateInstanceInAutoScalingGroup.html
      clients.groups().terminate(instance);
    }
  }

  /** When the wait for the end of an outage is over, a group replaces one node at a time. */
  private Optional<String> whyWait(Group group, Node node, Duration down) {
    Optional<String> wait =
        rules().whyWait(node, RemovalPurpose.DEAD_NODE).map(RemovalRules.Wait::why);
    if (wait.isPresent() || !isReplacing(group)) {
      return wait;
    }
    return outages.outage(down).map(it -> it + ", so its group replaces one at a time");
  }

  /**
   * A new worker that joins shows that replacing helps. New managers are not awaited, because the
   * managers that are Down can keep them from joining. They also keep a working one from leaving.
   */
  private boolean isReplacing(Group group) {
    return repaired.contains(group.name())
        || group.members().stream().anyMatch(it -> it.isTerminating() && !isWorkingManager(it))
        || (group.role() == Node.Role.WORKER
            && group.members().stream().filter(Group.Member::isInService).count()
                < group.desired());
  }

  private boolean isWorkingManager(Group.Member member) {
    return state
        .nodeOf(member.instance())
        .filter(it -> it.isReady() && it.isReachableManager())
        .isPresent();
  }

  private Optional<String> obstacle(Group group, Node node, Duration down) {
    // While this process is suspended, Auto Scaling keeps unhealthy instances:
    // https://docs.aws.amazon.com/autoscaling/ec2/userguide/as-suspend-resume-processes.html
    if (group.suspendedProcesses().contains("ReplaceUnhealthy")) {
      return Optional.of("its group's process ReplaceUnhealthy is suspended");
    }
    // The blockers below use the node's last update, which a change of its labels renews.
    if (down.compareTo(Node.TASK_HISTORY_LIMIT) > 0) {
      return Optional.of(
          "it has been Down for so long that Swarm no longer knows whether it has local data");
    }
    List<Node> all = state.nodes();
    Optional<String> unsafe =
        node.role() == Node.Role.MANAGER || node.manager().isPresent()
            ? Quorum.whyNotRemove(all, node, false, Quorum.of(all).members())
            : Optional.empty();
    return unsafe
        .or(() -> GroupCapacity.suspension(clients.groups(), group, "Terminate"))
        .or(() -> rules().whyStay(node, RemovalPurpose.DEAD_NODE).map(RemovalCheck.Blocker::why));
  }

  private RemovalRules rules() {
    if (rules == null) {
      rules = NodeFaults.rules(state, clients.now());
    }
    return rules;
  }
}
