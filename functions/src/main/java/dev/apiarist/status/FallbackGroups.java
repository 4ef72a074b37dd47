package dev.apiarist.status;

import dev.apiarist.autoscaling.forecast.GroupCompatibility;
import dev.apiarist.autoscaling.forecast.GroupForecast;
import dev.apiarist.autoscaling.forecast.PlanningContext;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.scheduler.SimulationRuns;
import dev.apiarist.snapshot.ClusterSnapshot;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the pools that keep nodes for work which a pool of a higher priority could run. */
final class FallbackGroups {
  private final PlanningContext context;
  private final GroupCompatibility fit;

  private FallbackGroups(ClusterSnapshot snapshot) {
    context = new PlanningContext(snapshot, SimulationRuns.DEFAULT);
    fit = new GroupCompatibility(context);
  }

  /** Returns their names. */
  static List<String> find(ClusterSnapshot snapshot) {
    boolean hasPriorities =
        snapshot.capacity().groups().values().stream().anyMatch(it -> it.priority() != 0);
    return hasPriorities ? new FallbackGroups(snapshot).names() : List.of();
  }

  private List<String> names() {
    return context.groups.stream()
        .filter(it -> !it.hasManagers() && it.removable() > 0 && hasWorkOfOthers(it))
        .map(GroupForecast::pool)
        .distinct()
        .toList();
  }

  private boolean hasWorkOfOthers(GroupForecast group) {
    Set<NodeId> nodes = group.nodes().stream().map(Node::id).collect(Collectors.toSet());
    return context.swarm.services().stream()
        .filter(
            it ->
                !it.isGlobal()
                    && !it.keepsFiles()
                    && !Collections.disjoint(context.nodesOf(it.id()), nodes))
        .flatMap(it -> fit.compatibleGroups(it.currentRevision()).stream())
        .anyMatch(
            it ->
                it.policy().priority() > group.policy().priority()
                    && context.pool(it).room(it) > 0);
  }
}
