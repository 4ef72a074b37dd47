package dev.apiarist.cli.stack.engine;

import dev.apiarist.cluster.Node;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One look at a stack.
 *
 * @param services by their names, in order
 * @param nodes all nodes of the swarm
 * @param now the swarm's time before the look
 */
public record StackState(Map<String, LiveService> services, List<Node> nodes, Instant now) {
  public Optional<LiveService> find(String name) {
    return Optional.ofNullable(services.get(name));
  }

  /** Whether Apiarist runs nodes of this swarm, and so may add more. */
  public boolean hasInstances() {
    return nodes.stream().anyMatch(it -> it.instance().isPresent());
  }
}
