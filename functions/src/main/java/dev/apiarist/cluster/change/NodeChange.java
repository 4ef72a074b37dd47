package dev.apiarist.cluster.change;

import dev.apiarist.cluster.Node;
import dev.apiarist.json.Json;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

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

  /** Edits the raw specification of a node, and returns whether it has changed. */
  public boolean applyTo(Map<String, @Nullable Object> spec) {
    Map<String, @Nullable Object> before = new LinkedHashMap<>(spec);
    availability.ifPresent(it -> spec.put("Availability", it.word()));
    role.ifPresent(it -> spec.put("Role", it.word()));
    Map<String, @Nullable Object> labels = new LinkedHashMap<>(Json.objectAt(spec, "Labels"));
    labels.putAll(setLabels);
    labels.keySet().removeAll(removeLabels);
    if (!labels.isEmpty() || spec.get("Labels") != null) {
      spec.put("Labels", labels);
    }
    return !spec.equals(before);
  }
}
