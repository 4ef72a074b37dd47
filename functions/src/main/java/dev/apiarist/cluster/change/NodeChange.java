package dev.apiarist.cluster.change;

import dev.apiarist.cluster.Node;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The settings of a node to change. Everything else remains as it is. */
public record NodeChange(
    Optional<Node.Availability> availability,
    Optional<Node.Role> role,
    Map<String, String> setLabels,
    Set<String> removeLabels) {
  public NodeChange {
    setLabels = Map.copyOf(setLabels);
    removeLabels = Set.copyOf(removeLabels);
  }

  public static NodeChange availability(Node.Availability availability) {
    return new NodeChange(Optional.of(availability), Optional.empty(), Map.of(), Set.of());
  }

  public static NodeChange role(Node.Role role) {
    return new NodeChange(Optional.empty(), Optional.of(role), Map.of(), Set.of());
  }

  public static NodeChange withoutLabel(String key) {
    return new NodeChange(Optional.empty(), Optional.empty(), Map.of(), Set.of(key));
  }

  public static NodeChange labels(Map<String, String> set) {
    return new NodeChange(Optional.empty(), Optional.empty(), set, Set.of());
  }
}
