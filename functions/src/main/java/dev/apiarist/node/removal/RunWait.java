package dev.apiarist.node.removal;

import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.change.Activity;
import dev.apiarist.cluster.change.Gate;
import dev.apiarist.cluster.change.Removal;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.node.RemovalOrder;
import dev.apiarist.node.removal.RemovalDecision.Advance;
import dev.apiarist.node.removal.RemovalDecision.Cancel;
import dev.apiarist.node.removal.RemovalDecision.Wait;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.store.Upgrade;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Decides about a leaving node on which scheduled jobs run. It is paused, so it gets no further
 * run, and its other tasks stay until the last run has ended. After a long wait, the choice of a
 * worker is stale, so its tasks move only if they could begin to move now.
 */
record RunWait(ClusterState state, Group group, Node node, Removal removal, Instant now) {
  /**
   * @param job describes the run, or a finishing task that a surge would signal again; empty if all
   *     have ended
   */
  RemovalDecision decide(Optional<String> job) {
    boolean isStale =
        removal.hasLongAwaitedRuns(now)
            && !removal.moves().isEmpty()
            && group.role() == Node.Role.WORKER;
    Optional<Gate.Wait> closed = isStale ? closedGate() : Optional.empty();
    if (closed.isPresent()) {
      return new Cancel("its removal " + closed.get().why());
    }
    if (job.isPresent()) {
      return new Wait(removal, job.get(), List.of());
    }
    return isStale ? checkAgain() : new Advance(removal.afterRuns(now));
  }

  /** An operator's upgrade ignores windows. */
  private Optional<Gate.Wait> closedGate() {
    boolean isRequested =
        removal.cause() == Removal.Cause.UPGRADE
            && Upgrade.running(state.memory()).filter(it -> it.request().isAutomatic()).isEmpty();
    return isRequested ? state.gate().whyPaused() : state.gate().whyWait(group.pool());
  }

  private RemovalDecision checkAgain() {
    if (!Activity.inProgress(state.nodes(), Optional.empty(), now).isEmpty()) {
      String why = "the tasks of another node are moving";
      return now.isBefore(removal.deadline()) ? new Wait(removal, why, List.of()) : new Cancel(why);
    }
    Optional<String> obstacle = removal.cause().addsNodes() ? Optional.empty() : obstacle();
    if (obstacle.isEmpty()) {
      return new Advance(removal.afterRuns(now));
    }
    // It counts as a lack of room, or a plan could choose the node again during each run.
    return new Cancel(
        obstacle.get(), state.swarmState().service(removal.moves().getFirst().service()));
  }

  /** Returns why the node would not be chosen now. */
  private Optional<String> obstacle() {
    List<Group.Member> member = node.instance().flatMap(group::member).stream().toList();
    RemovalOrder order =
        RemovalOrder.of(
            group.shortName(), member, withoutRemoval(), state.usage(), state.usePolicy(), 1, now);
    return order.instances().stream().anyMatch(RemovalOrder.Candidate::fitting)
        ? Optional.empty()
        : Optional.of(order.obstacle().orElse("its tasks no longer fit on other nodes"));
  }

  /** Its stopping tasks are left out: they need no other node, and the drain waits for them. */
  private SwarmState withoutRemoval() {
    SwarmState swarm =
        state.swarmState().only(it -> it.isActive() || !it.node().equals(Optional.of(node.id())));
    Node staying = node.withoutLabel(LabelKeys.REMOVAL);
    List<Node> nodes =
        state.nodes().stream().map(it -> it.id().equals(node.id()) ? staying : it).toList();
    return new SwarmState(
            nodes, swarm.services(), swarm.tasks(), swarm.volumes(), swarm.unreadable())
        .with(Node.Availability.ACTIVE, staying::equals);
  }
}
