package dev.apiarist.autoscaling.shrink;

import dev.apiarist.autoscaling.forecast.GroupForecast;
import dev.apiarist.autoscaling.forecast.PlanningContext;
import dev.apiarist.autoscaling.shrink.Consolidation.Candidate;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.TaskTemplate.SpreadPreference;
import dev.apiarist.cluster.group.NodeTemplate;
import dev.apiarist.scheduler.Constraint;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Keeps the last node of a zone, and the last one with a value that a service spreads over. */
final class NodeSpread {
  private final PlanningContext context;
  private final Set<NodeId> gone;

  /**
   * @param chosen the nodes that the plan removes, with those in question
   */
  NodeSpread(PlanningContext context, List<Candidate> chosen) {
    this.context = context;
    this.gone = new HashSet<>(context.leaving());
    chosen.forEach(it -> gone.add(it.node().id()));
  }

  Optional<String> whyStay(Candidate node) {
    return lastInZone(node, List.of()).or(() -> lastWithValue(node, List.of()));
  }

  /**
   * Whether the old nodes could leave if the new ones started in their zones. Auto Scaling chooses
   * the zone, so their removal is checked again when the new nodes have joined.
   */
  boolean allowsReplacement(List<Candidate> old, GroupForecast by, int count) {
    List<Node> successors = old.stream().map(it -> successor(it.node(), by)).toList();
    Stream<List<Node>> choices =
        count >= old.size() ? Stream.of(successors) : successors.stream().map(List::of);
    return choices.anyMatch(added -> old.stream().allMatch(it -> mayLeave(it, by, added)));
  }

  private boolean mayLeave(Candidate node, GroupForecast by, List<Node> added) {
    return lastInZone(node, node.group().pool().equals(by.pool()) ? added : List.of()).isEmpty()
        && lastWithValue(node, added).isEmpty();
  }

  private static Node successor(Node old, GroupForecast by) {
    NodeTemplate next = by.template().orElseThrow();
    Map<String, String> labels = new HashMap<>(next.nodeLabels());
    Stream.of(LabelKeys.ZONE, LabelKeys.PURCHASE)
        .forEach(key -> labels.putIfAbsent(key, old.nodeLabels().getOrDefault(key, "")));
    return new NodeTemplate(
            next.resources(), next.engineLabels(), labels, next.platform(), next.plugins())
        .node(new NodeId("+"), by.facts().role());
  }

  /** Empty nodes keep no other empty node: if all of them left, the zone would be lost too. */
  private Optional<String> lastInZone(Candidate candidate, List<Node> added) {
    String zone = candidate.node().zone();
    List<Node> nodes = context.pool(candidate.group()).nodes();
    if (zone.isEmpty() || staying(nodes, added).map(Node::zone).anyMatch(zone::equals)) {
      return Optional.empty();
    }
    return staying(nodes, added)
        .filter(it -> !it.zone().isEmpty() && (candidate.tasks() > 0 || hasTasksToMove(it)))
        .collect(Collectors.groupingBy(Node::zone, Collectors.counting()))
        .values()
        .stream()
        .filter(count -> count > 1)
        .findAny()
        .map(_ -> "it is the group's last node in " + zone + ", and another zone has several");
  }

  private boolean hasTasksToMove(Node node) {
    return context.swarm.services().stream()
        .anyMatch(
            it ->
                !it.isGlobal()
                    && !it.isScheduled()
                    && context.nodesOf(it.id()).contains(node.id()));
  }

  private Optional<String> lastWithValue(Candidate candidate, List<Node> added) {
    for (Service service :
        candidate.moves().keySet().stream().flatMap(it -> context.service(it).stream()).toList()) {
      for (SpreadPreference spread : service.currentRevision().template().preferences()) {
        String value = spread.value(candidate.node());
        if (!value.isEmpty() && losesValue(service, spread, value, added)) {
          return Optional.of(
              "%s spreads over %s, and it is the last node with %s"
                  .formatted(context.name(service.id()), spread.label(), value));
        }
      }
    }
    return Optional.empty();
  }

  /** With another value for each replica, a service is spread as well as before. */
  private boolean losesValue(
      Service service, SpreadPreference spread, String value, List<Node> added) {
    List<Node> nodes = context.swarm.nodes();
    Predicate<Node> admits = node -> Constraint.areMet(node, service.constraints());
    return staying(nodes, added).filter(node -> spread.value(node).equals(value)).noneMatch(admits)
        && staying(nodes, added).filter(admits).map(spread::value).distinct().count()
            < service.replicas().orElse(0);
  }

  private Stream<Node> staying(List<Node> nodes, List<Node> added) {
    return Stream.concat(
        nodes.stream().filter(it -> it.isSchedulable() && !gone.contains(it.id())), added.stream());
  }
}
