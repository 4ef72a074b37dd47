package dev.apiarist.node;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.ControllerMemory.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Tells an outage from the failure of single nodes, as {@code NodeRepair} describes it.
 *
 * @param members how many nodes the groups have
 * @param times for how long each of the failed ones has been Down
 */
public record DownTimes(int members, List<Duration> times) {
  /** When a node became Down. Removed when the node is Ready or no longer exists. */
  public static final Kind<Instant> DOWN = Kind.since("DOWN", Duration.ofDays(365));

  /** No node of an outage is replaced earlier. */
  public static final Duration OUTAGE_TIMEOUT = Duration.ofHours(1);

  /** Nodes that fail further apart than this have different causes. */
  private static final Duration SAME_OUTAGE = Duration.ofMinutes(10);

  public static DownTimes of(List<Node> members, Function<Node, Duration> downTime) {
    return new DownTimes(
        members.size(),
        members.stream().filter(it -> it.state() == Node.State.DOWN).map(downTime).toList());
  }

  /**
   * Returns the times of the groups' nodes. Starts the time of every Down node, also of those in a
   * lost zone, which EC2 cannot describe.
   */
  public static DownTimes observe(List<Group> groups, List<Node> nodes, ControllerMemory memory) {
    Set<InstanceId> instances =
        groups.stream()
            .flatMap(it -> it.members().stream())
            .map(Group.Member::instance)
            .collect(Collectors.toSet());
    List<Node> members =
        nodes.stream().filter(it -> it.instance().filter(instances::contains).isPresent()).toList();
    return of(members, it -> observe(it, memory));
  }

  /** Returns for how long a node has been Down. A new failure starts now. */
  public static Duration observe(Node down, ControllerMemory memory) {
    return memory.age(DOWN, down.id().value());
  }

  /** Returns when the controller first saw that a node is Down. */
  public static Optional<Instant> since(Node node, ControllerMemory memory) {
    return memory.get(DOWN, node.id().value());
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
