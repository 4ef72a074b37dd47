package dev.apiarist.node.removal;

import dev.apiarist.autoscaling.plan.CapacityPlan.CapacityIncrease;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.change.Removal;
import dev.apiarist.cluster.change.Removal.Move;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.node.SpotInterruptionHandler;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.GroupCapacity.LockedGroup;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.JournalWriter;
import dev.apiarist.store.Subject;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * Gives a group its leaving nodes back in place of new ones, which is faster and launches nothing.
 * The next plan buys what is still missing.
 *
 * @param capacity records the change of the desired capacity
 * @param removals records the nodes that come back
 */
public record TakeBack(
    ClusterState state, JournalWriter capacity, JournalWriter removals, Instant now) {
  /** The nodes whose tasks have moved the least come back first. */
  public void run(LockedGroup locked, CapacityIncrease increase) {
    // An operator or a request may have changed a node since the plan.
    state.readNodesAgain();
    Group group = locked.group();
    List<Node> nodes =
        group.nodesToTakeBack(state.nodes()).stream()
            .filter(
                node ->
                    !SpotInterruptionHandler.isInterrupted(
                        state, node.instance().orElseThrow().value()))
            .sorted(Comparator.comparing(node -> Removal.of(node).orElseThrow().step()))
            .limit(increase.to() - increase.from() - increase.group().surplus())
            .toList();
    // The desired capacity includes unneeded nodes, but no surplus.
    int stillLeaving = group.leaving(state.nodes()).size() - nodes.size();
    int kept = Math.min(group.surplus() - stillLeaving, nodes.size());
    int desired = Math.min(group.desired() + kept, group.max());
    if (desired > group.desired()) {
      capacity.record(
          Subject.of(group),
          Outcome.DONE,
          "it keeps surplus instances: " + increase.why(),
          Map.of("from", group.desired(), "to", desired));
      locked.keepSurplus(desired - group.desired());
    }
    nodes.forEach(node -> rollBack(node, group, increase.why()));
  }

  private void rollBack(Node node, Group group, String why) {
    Removal removal = Removal.of(node).orElseThrow();
    removals
        .concerning(Subject.of(state.services(), removal.moves().stream().map(Move::service)))
        .record(
            Subject.of(node),
            Outcome.DONE,
            "it comes back: " + why + NodeRemover.skippedRuns(state, node),
            Subject.inputs(group, NodeRemover.inputs(node, removal, Removal.Step.ROLLBACK)));
    state.change(node, NodeRemover.rollBack(node, removal, now).change(Map.of()));
  }
}
