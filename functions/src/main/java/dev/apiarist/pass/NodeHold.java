package dev.apiarist.pass;

import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Node.Availability;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.cluster.change.Removal;
import dev.apiarist.scheduler.NodeRecheck;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.JournalWriter;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Guards every write that would leave a node active, and could so stop one of its tasks ({@link
 * NodeRecheck}). The write pauses the node instead, with the label {@link LabelKeys#HELD}. A
 * release can stay paused for weeks, so the node becomes active after an hour at most.
 */
public record NodeHold(JournalWriter.Factory journals, InstantSource clock) {
  public static final Duration LONGEST = Duration.ofHours(1);

  /** Activates the held nodes when that is safe, or their time is over. */
  public void release(ClusterState state, Guard guard) {
    for (Node node : state.nodes()) {
      if (node.nodeLabels().containsKey(LabelKeys.LAST_ROUTER)) {
        guard.run(Subject.of(node), () -> convertToHold(state, node));
      } else if (node.isHeld() && (isOver(node) || state.riskOfWrite(node).isEmpty())) {
        guard.run(
            Subject.of(node),
            () -> state.change(node, NodeChange.availability(Availability.ACTIVE)));
      } else if (!node.isHeld()
          && node.nodeLabels().containsKey(LabelKeys.HELD)
          && !state.mayStopTasks(node)) {
        guard.run(
            Subject.of(node), () -> state.change(node, NodeChange.withoutLabel(LabelKeys.HELD)));
      }
    }
  }

  /** Converts a stored pause for a router. A leaving node must not become active again. */
  private void convertToHold(ClusterState state, Node node) {
    if (!Removal.isLeaving(node) && !state.mayStopTasks(node)) {
      Map<String, String> held = Map.of(LabelKeys.HELD, clock.instant().toString());
      state.change(
          node,
          new NodeChange(Optional.empty(), Optional.empty(), held, Set.of(LabelKeys.LAST_ROUTER)));
    }
  }

  /** Returns the change to make in place of the wanted one. Launches and demotions never wait. */
  NodeChange guard(ClusterState state, Node node, NodeChange wanted) {
    Optional<String> risk =
        wanted.availability().orElse(node.availability()) == Availability.ACTIVE
                && wanted.role().isEmpty()
                && node.instance().map(node::isBoundTo).orElse(true)
                && state.readsTasks()
            ? state.riskOfWrite(node)
            : Optional.empty();
    if (risk.isPresent() && !isOver(node)) {
      Map<String, String> labels = new HashMap<>(wanted.setLabels());
      if (!node.isHeld()) {
        String why = "it is paused for up to an hour: on an active node, Swarm could stop ";
        record(node, Outcome.WAITING, why + risk.get());
        labels.put(LabelKeys.HELD, clock.instant().toString());
      }
      return new NodeChange(
          Optional.of(Availability.PAUSE), wanted.role(), labels, wanted.removeLabels());
    }
    risk.ifPresent(
        it ->
            record(node, Outcome.FORCED, "it becomes active after an hour, which may stop " + it));
    Set<String> removed = new HashSet<>(wanted.removeLabels());
    if (wanted.availability().isPresent() && node.nodeLabels().containsKey(LabelKeys.HELD)) {
      removed.add(LabelKeys.HELD);
    }
    return new NodeChange(wanted.availability(), wanted.role(), wanted.setLabels(), removed);
  }

  private boolean isOver(Node node) {
    Instant earliest = clock.instant().minus(LONGEST);
    return node.isHeld() && node.time(LabelKeys.HELD).filter(earliest::isBefore).isEmpty();
  }

  private void record(Node node, Outcome outcome, String why) {
    journals
        .writer(DecisionKind.CONTROLLER)
        .record(Subject.of(node), outcome, why, Map.of("node", node.id()));
  }
}
