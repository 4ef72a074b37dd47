package dev.apiarist.node;

import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.group.Group;
import java.util.Map;
import java.util.Optional;

/**
 * Compares the settings with which a node has booted with those of its group, by their hash.
 *
 * <p>These settings reach a node in its script, so no launch template shows their change. The
 * deployment writes the hash into a tag, and the node script copies it into an engine label.
 */
public final class NodeSettings {
  public static final String TAG = "apiarist:settings";

  private NodeSettings() {}

  /** Returns the label for a node that boots now; empty if the group lacks the tag. */
  public static Map<String, String> label(Group group) {
    String hash = group.tags().get(TAG);
    return hash == null ? Map.of() : Map.of(LabelKeys.SETTINGS, hash);
  }

  /**
   * Returns the node label for a node that has no hash yet. Such a node counts as current, and the
   * label shows later changes.
   */
  public static Map<String, String> missingLabel(Group group, Node node) {
    return hashOf(node).isEmpty() ? label(group) : Map.of();
  }

  static boolean haveChanged(Group group, Node node) {
    String wanted = group.tags().get(TAG);
    return wanted != null && hashOf(node).filter(it -> !it.equals(wanted)).isPresent();
  }

  private static Optional<String> hashOf(Node node) {
    return Optional.ofNullable(node.engineLabels().get(LabelKeys.SETTINGS))
        .or(() -> Optional.ofNullable(node.nodeLabels().get(LabelKeys.SETTINGS)));
  }
}
