package dev.apiarist.docker;

import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.json.Json;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes a change into the raw specification of a node. */
public final class NodeEdit {
  private NodeEdit() {}

  /** Returns whether the specification has changed. */
  public static boolean apply(NodeChange change, Map<String, @Nullable Object> spec) {
    Map<String, @Nullable Object> before = new LinkedHashMap<>(spec);
    change.availability().ifPresent(it -> spec.put("Availability", it.word()));
    change.role().ifPresent(it -> spec.put("Role", it.word()));
    Map<String, @Nullable Object> labels = new LinkedHashMap<>(Json.objectAt(spec, "Labels"));
    labels.putAll(change.setLabels());
    labels.keySet().removeAll(change.removeLabels());
    if (!labels.isEmpty() || spec.get("Labels") != null) {
      spec.put("Labels", labels);
    }
    return !spec.equals(before);
  }
}
