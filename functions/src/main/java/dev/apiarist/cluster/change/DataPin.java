package dev.apiarist.cluster.change;

import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Service;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The constraint that keeps Prometheus or Grafana on the node with its local volume. Swarm cannot
 * prefer a node, so Apiarist changes the constraint when that node is gone.
 *
 * <p>A label repeats the constraint, which tells it from those of the user.
 */
public record DataPin(String constraint) {
  public static final String LABEL = LabelKeys.PREFIX + "dataPin";

  /** A stack file cannot leave a constraint out, so this one admits every node. */
  public static final DataPin NONE = new DataPin("node.id!=unpinned");

  public static DataPin to(Node node) {
    return new DataPin("node.id==" + node.id());
  }

  /** Empty for all other services, and if someone has removed the constraint. */
  public static Optional<DataPin> of(Service service) {
    return Optional.ofNullable(service.labels().get(LABEL))
        .filter(service.constraints()::contains)
        .map(DataPin::new);
  }

  /** Several replicas have a volume on each of their nodes. */
  public static boolean isNeededBy(Service service) {
    return service.hasLocalVolumes() && service.replicas().orElse(0) <= 1;
  }

  public Optional<Node> nodeAmong(List<Node> nodes) {
    return nodes.stream().filter(it -> equals(to(it))).findFirst();
  }

  /** Returns the constraints of a service that has a pin, with this pin in its place. */
  public List<String> replaceIn(Service service) {
    List<String> constraints = new ArrayList<>(service.constraints());
    constraints.set(constraints.lastIndexOf(of(service).orElseThrow().constraint), constraint);
    return constraints;
  }
}
