package dev.apiarist.node;

import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.Instance;
import dev.apiarist.cluster.group.TagLabelMapping;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The node labels that Apiarist manages: labels from the group's tags, and facts about the
 * instance.
 *
 * <p>One of these labels lists the keys of the others. So Apiarist removes a label when its tag is
 * removed, and never touches labels that users set.
 */
public final class NodeLabels {
  private NodeLabels() {}

  /** Returns the labels that a node should have, including the label that lists their keys. */
  public static Map<String, String> desired(
      Group group, Instance instance, TagLabelMapping tagLabels) {
    Map<String, String> labels = new TreeMap<>(tagLabels.apply(group.tags()).labels());
    labels.putAll(facts(group, instance));
    labels.put(LabelKeys.MANAGED, String.join(",", labels.keySet()));
    return labels;
  }

  /** The labels that describe the instance. The node's engine has them too. */
  public static Map<String, String> facts(Group group, Instance instance) {
    return Map.of(
        LabelKeys.INSTANCE, instance.id().value(),
        LabelKeys.GROUP, group.pool(),
        LabelKeys.ZONE, instance.zone(),
        LabelKeys.INSTANCE_TYPE, instance.type(),
        LabelKeys.PURCHASE, instance.spot() ? "spot" : "on-demand");
  }

  /**
   * Returns the change that gives a node these labels and this availability; empty if it has them.
   */
  public static Optional<NodeChange> change(
      Node node, Map<String, String> desired, Optional<Node.Availability> availability) {
    Map<String, String> set = new LinkedHashMap<>(desired);
    set.entrySet().removeAll(node.nodeLabels().entrySet());
    String managed = node.nodeLabels().getOrDefault(LabelKeys.MANAGED, "");
    Set<String> stale = new TreeSet<>(List.of(managed.split(",", -1)));
    stale.removeAll(desired.keySet());
    stale.retainAll(node.nodeLabels().keySet());
    Optional<Node.Availability> change = availability.filter(it -> it != node.availability());
    return set.isEmpty() && stale.isEmpty() && change.isEmpty()
        ? Optional.empty()
        : Optional.of(new NodeChange(change, Optional.empty(), set, stale));
  }
}
