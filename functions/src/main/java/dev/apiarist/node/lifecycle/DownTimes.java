package dev.apiarist.node.lifecycle;

import dev.apiarist.cluster.Node;
import dev.apiarist.store.ControllerMemory;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Tells an outage from the failure of single nodes, as {@link NodeRepair} describes it.
 *
 * @param members how many nodes the groups have
 * @param times for how long each of the failed ones has been Down
 */
public record DownTimes(int members, List<Duration> times) {
  /** No node of an outage is replaced earlier. */
  public static final Duration OUTAGE_TIMEOUT = Duration.ofHours(1);

  /** Nodes that fail further apart than this have different causes. */
  private static final Duration SAME_OUTAGE = Duration.ofMinutes(10);

  public static DownTimes of(List<Node> members, Function<Node, Duration> downTime) {
    return new DownTimes(
        members.size(),
        members.stream().filter(it -> it.state() == Node.State.DOWN).map(downTime).toList());
  }

  /** Returns when the controller first saw that a node is Down. */
  public static Optional<Instant> since(Node node, ControllerMemory memory) {
    return memory.get(NodeGarbageCollector.DOWN, node.id().value());
  }

  /** Describes the outage that includes a node which has been Down for this time. */
  public Optional<String> outage(Duration down) {
    long failed =
        times.stream().filter(it -> it.minus(down).abs().compareTo(SAME_OUTAGE) < 0).count();
    return failed <= 1 || 5 * failed <= members
        ? Optional.empty()
        : Optional.of("%d of %d nodes are Down".formatted(failed, members));
  }
}
