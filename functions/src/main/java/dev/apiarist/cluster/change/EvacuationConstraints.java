package dev.apiarist.cluster.change;

import dev.apiarist.cluster.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What earlier versions of Apiarist added to a service to move it away from nodes: a constraint for
 * each node, and update settings that start new tasks first. A label keeps the original settings.
 *
 * @param parallelism how many tasks an update replaces at the same time
 * @param updateConfig the service's original {@code UpdateConfig} as JSON; {@code null} if it had
 *     none
 */
public record EvacuationConstraints(List<NodeId> nodes, int parallelism, String updateConfig) {
  /** The label key. A value looks like {@code n1,n2 4 {"Parallelism":1}}. */
  public static final String LABEL = "apiarist.evacuating";

  /** A constraint that every node meets, for stuck tasks. */
  public static final String EVERYWHERE = "node.id!=none";

  public EvacuationConstraints {
    nodes = List.copyOf(nodes);
    if (nodes.isEmpty() || parallelism < 1 || updateConfig.isBlank()) {
      throw new IllegalArgumentException(
          "an evacuation needs at least one node, one task and the original update settings");
    }
  }

  /** Reads the label of a service. Returns empty when the label is missing or malformed. */
  public static Optional<EvacuationConstraints> of(Map<String, String> labels) {
    String[] parts = labels.getOrDefault(LABEL, "").split(" ", 3);
    if (parts.length < 3) {
      return Optional.empty();
    }
    try {
      List<NodeId> nodes = List.of(parts[0].split(",", -1)).stream().map(NodeId::new).toList();
      return Optional.of(new EvacuationConstraints(nodes, Integer.parseInt(parts[1]), parts[2]));
    } catch (IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }

  public Set<String> constraints() {
    return nodes.stream().map(node -> "node.id!=" + node).collect(Collectors.toSet());
  }
}
