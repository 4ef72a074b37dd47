package dev.apiarist.cli.bundled;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.scheduler.Constraint;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Finds the group in which the routers must run to get requests.
 *
 * @param template empty if the caller may not read it
 */
record RouterGroup(DeployedService router, List<Node> nodes, Optional<ClusterTemplate> template) {
  Optional<String> deployed() {
    return Constraint.parseAll(router.constraints()).orElse(List.of()).stream()
        .filter(it -> it.isEqual() && it.label().equals(LabelKeys.GROUP))
        .map(Constraint::value)
        .findFirst();
  }

  /** Routers stay behind a load balancer of the user, even if the cluster has one too. */
  Optional<String> derived() {
    return deployed().filter(this::isBehindLoadBalancer).or(this::ingressGroup).or(this::deployed);
  }

  /** Refuses a group that would cut off the routers that run. */
  void check(String group, Consumer<String> warn) {
    if (router.runningTasks() > 0
        && deployed().filter(it -> !it.equalsIgnoreCase(group)).isPresent()) {
      checkMove(deployed().orElseThrow(), group);
    }
    if (!hasNode(group)) {
      warn.accept(
          "the group "
              + group
              + " has no active node, so the router cannot run yet. INGRESS_GROUP names another group");
    }
    if (template.isEmpty()) {
      warn.accept(
          "without %s, the command cannot check that %s is the group behind the load balancer"
              .formatted(ClusterTemplate.PERMISSION, group));
    } else if (ingressGroup().isPresent() && !isBehindLoadBalancer(group)) {
      warn.accept(
          "the cluster's load balancer sends its requests to the group %s, not to %s"
              .formatted(ingressGroup().orElseThrow(), group));
    }
  }

  private void checkMove(String from, String to) {
    String refusal =
        "the routers cannot move from the group %s to %s, because ".formatted(from, to);
    if (isBehindLoadBalancer(from) && !isBehindLoadBalancer(to)) {
      throw new CommandException(
          refusal
              + "the load balancer would have no router. Unset INGRESS_GROUP, or first change ingress.group and deploy the cluster");
    }
    if (!hasNode(to)) {
      throw new CommandException(refusal + to + " has no active node");
    }
  }

  private Optional<String> ingressGroup() {
    return template.flatMap(ClusterTemplate::ingressGroup);
  }

  private boolean isBehindLoadBalancer(String group) {
    return template.filter(it -> it.isBehindLoadBalancer(group)).isPresent();
  }

  private boolean hasNode(String group) {
    return nodes.stream()
        .anyMatch(
            it ->
                it.isSchedulable() && group.equalsIgnoreCase(it.nodeLabels().get(LabelKeys.GROUP)));
  }
}
