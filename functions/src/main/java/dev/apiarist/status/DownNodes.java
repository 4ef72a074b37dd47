package dev.apiarist.status;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.node.DownTimes;
import dev.apiarist.snapshot.ClusterSnapshot;
import dev.apiarist.store.ControllerMemory;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Says for how long nodes have been Down, and when Apiarist replaces them. */
final class DownNodes {
  private final ClusterSnapshot snapshot;
  private final ControllerMemory memory;
  private @Nullable DownTimes times;

  DownNodes(ClusterSnapshot snapshot, ControllerMemory memory) {
    this.snapshot = snapshot;
    this.memory = memory;
  }

  ClusterSnapshot snapshot() {
    return snapshot;
  }

  /** Returns the nodes of the matching members of all groups. */
  List<Node> nodesOf(Predicate<Group.Member> matches) {
    Set<NodeId> ids =
        snapshot.groups().stream()
            .flatMap(group -> group.members().stream())
            .filter(matches)
            .flatMap(member -> member.node().stream())
            .collect(Collectors.toSet());
    return snapshot.swarm().nodes().stream().filter(it -> ids.contains(it.id())).toList();
  }

  Duration downTime(Node node) {
    Instant now = snapshot.takenAt();
    return Duration.between(DownTimes.since(node, memory).or(node::updatedAt).orElse(now), now);
  }

  /** Returns a sentence about the wait, if the node has failed together with many others. */
  Optional<String> whyReplacementWaits(Node node) {
    Duration down = downTime(node);
    Duration left = DownTimes.OUTAGE_TIMEOUT.minus(down);
    String wait =
        left.isPositive()
            ? "none of them before " + snapshot.takenAt().plus(left).truncatedTo(ChronoUnit.SECONDS)
            : "at most one of each group at a time";
    if (times == null) {
      times = DownTimes.of(nodesOf(_ -> true), this::downTime);
    }
    return times.outage(down).map(it -> it + ", so Apiarist replaces " + wait);
  }
}
