package dev.apiarist.node;

import dev.apiarist.autoscaling.stay.RemovalRules;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.store.ControllerMemory;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Gives the {@link RemovalRules} what the controller remembers about missing and Down nodes. */
public final class NodeFaults implements RemovalRules.Faults {
  private final ControllerMemory memory;
  private final List<Group> groups;
  private final List<Node> nodes;
  private @Nullable DownTimes downTimes;

  NodeFaults(ControllerMemory memory, List<Group> groups, List<Node> nodes) {
    this.memory = memory;
    this.groups = groups;
    this.nodes = nodes;
  }

  /** Returns the rules for the swarm as this pass has read it. */
  public static RemovalRules rules(ClusterState state, Instant now) {
    return rules(state, state.swarmState(), now);
  }

  /** Returns the rules for a later reading of the swarm. */
  public static RemovalRules rules(ClusterState state, SwarmState swarm, Instant now) {
    return new RemovalRules(
        swarm, new NodeFaults(state.memory(), state.groups(), swarm.nodes()), now);
  }

  @Override
  public Optional<String> whyMissing(InstanceId instance) {
    return new MissingNodes(memory).whyStay(instance);
  }

  @Override
  public Optional<String> outageOf(Node down) {
    Duration time = DownTimes.observe(down, memory);
    if (time.compareTo(DownTimes.OUTAGE_TIMEOUT) >= 0) {
      return Optional.empty();
    }
    if (downTimes == null) {
      downTimes = DownTimes.observe(groups, nodes, memory);
    }
    return downTimes
        .outage(time)
        .map(it -> it + ", so the network or the managers may be at fault");
  }
}
