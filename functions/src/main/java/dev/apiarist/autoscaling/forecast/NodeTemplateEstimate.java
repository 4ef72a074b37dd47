package dev.apiarist.autoscaling.forecast;

import dev.apiarist.cluster.ClusterVolume;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Platform;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.group.NodeTemplate;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Estimates the properties of a group's next node from its current nodes.
 *
 * <p>An empty group uses its earlier nodes of the same instance types. A type that has never run
 * gets EC2's specification, with 7.5% less memory.
 */
public final class NodeTemplateEstimate {
  /** Nodes of one size differ a little in their memory, and so does the estimate for a new one. */
  public static final double SAME_SIZE = 0.96;

  /** Labels that may differ between the nodes of a group. */
  private static final Set<String> NODE_SPECIFIC =
      Set.of(
          LabelKeys.INSTANCE,
          LabelKeys.ZONE,
          LabelKeys.PURCHASE,
          LabelKeys.METRICS,
          LabelKeys.CORDONED,
          LabelKeys.REMOVAL,
          LabelKeys.ROLLBACK,
          LabelKeys.PAUSED_FOR,
          LabelKeys.FAILING,
          LabelKeys.FAILED,
          LabelKeys.DATA,
          LabelKeys.MANAGED);

  private NodeTemplateEstimate() {}

  /** Returns what all nodes have in common; empty if no node has reported its resources. */
  public static Optional<NodeTemplate> of(List<Node> nodes) {
    return nodes.stream()
        .filter(node -> node.platform().isPresent() && node.resources().memoryBytes() > 0)
        .map(NodeTemplateEstimate::of)
        .reduce(NodeTemplateEstimate::common);
  }

  /**
   * Returns the topology segments that all nodes share, for the plugin of each cluster volume. The
   * zone of a new node is unknown unless all nodes are in the same one.
   */
  static Map<String, Map<String, String>> topologies(SwarmState swarm) {
    Map<String, Map<String, String>> topologies = new HashMap<>();
    for (ClusterVolume volume : swarm.volumes()) {
      topologies.computeIfAbsent(
          volume.driver(),
          driver ->
              swarm.nodes().stream()
                  .flatMap(node -> Stream.ofNullable(node.topologies().get(driver)))
                  .reduce(NodeTemplateEstimate::shared)
                  .orElse(Map.of()));
    }
    return topologies;
  }

  public static NodeTemplate of(Node node) {
    return new NodeTemplate(
        node.resources(),
        without(node.engineLabels()),
        without(managedLabels(node.nodeLabels())),
        node.platform().orElseGet(() -> new Platform("", "")),
        node.plugins().orElseGet(Set::of));
  }

  /** Keeps the labels that Apiarist manages. If a node lists them, all others were set by hand. */
  private static Map<String, String> managedLabels(Map<String, String> labels) {
    String managed = labels.get(LabelKeys.MANAGED);
    if (managed == null) {
      return labels;
    }
    Map<String, String> kept = new HashMap<>(labels);
    kept.keySet().retainAll(Set.of(managed.split(",", -1)));
    return kept;
  }

  /** The lower resources, and equal labels and plugins. */
  public static NodeTemplate common(NodeTemplate one, NodeTemplate other) {
    return new NodeTemplate(
        common(one.resources(), other.resources()),
        shared(one.engineLabels(), other.engineLabels()),
        shared(one.nodeLabels(), other.nodeLabels()),
        one.platform(),
        shared(one.plugins(), other.plugins()));
  }

  private static Resources common(Resources one, Resources other) {
    return new Resources(
        Math.min(one.nanoCpus(), other.nanoCpus()),
        Math.min(one.memoryBytes(), other.memoryBytes()),
        one.generic().equals(other.generic()) ? one.generic() : List.of());
  }

  private static Map<String, String> without(Map<String, String> labels) {
    Map<String, String> shared = new HashMap<>(labels);
    shared.keySet().removeAll(NODE_SPECIFIC);
    return shared;
  }

  private static Map<String, String> shared(Map<String, String> one, Map<String, String> other) {
    Map<String, String> shared = new HashMap<>(one);
    shared.entrySet().retainAll(other.entrySet());
    return shared;
  }

  private static <T> Set<T> shared(Set<T> one, Set<T> other) {
    Set<T> shared = new HashSet<>(one);
    shared.retainAll(other);
    return shared;
  }
}
