package dev.apiarist.status;

import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.scheduler.Constraint;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the services that have nowhere to run while AWS has no Spot instances. A group counts as
 * Spot if it has nodes, and all of them are Spot instances.
 */
public final class SpotOnlyServices {
  private SpotOnlyServices() {}

  /** Returns their names. Global services follow the nodes, so they are left out. */
  static List<String> find(SwarmState swarm, List<Group> groups) {
    List<Node> spot = swarm.nodes().stream().filter(SpotOnlyServices::isSpot).toList();
    Set<NodeId> ids = spot.stream().map(Node::id).collect(Collectors.toSet());
    List<Node> others = new ArrayList<>(swarm.nodes());
    others.removeIf(it -> isSpot(it) || it.availability() == Node.Availability.DRAIN);
    for (Group group : groups) {
      List<NodeId> own = group.members().stream().flatMap(it -> it.node().stream()).toList();
      if (group.role() == Node.Role.WORKER
          && group.max() > 0
          && (own.isEmpty() || !ids.containsAll(own))) {
        group.template().ifPresent(it -> others.add(it.node(new NodeId("+"), group.role())));
      }
    }
    // Most services have the same needs, and a large swarm has many nodes.
    Map<List<Object>, Boolean> known = new HashMap<>();
    return swarm.services().stream()
        .filter(it -> !it.isGlobal())
        .filter(
            it ->
                known.computeIfAbsent(
                    List.of(it.constraints(), reservation(it)),
                    _ -> canRun(it, spot) && !canRun(it, others)))
        .map(Service::name)
        .sorted()
        .toList();
  }

  public static boolean isSpot(Node node) {
    return "spot".equals(node.nodeLabels().get(LabelKeys.PURCHASE));
  }

  private static Resources reservation(Service service) {
    return service.currentRevision().template().reservation();
  }

  private static boolean canRun(Service service, List<Node> nodes) {
    return nodes.stream()
        .filter(it -> it.resources().isEnoughFor(reservation(service)))
        .anyMatch(it -> Constraint.areMet(it, service.constraints()));
  }
}
