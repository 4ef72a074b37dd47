package dev.apiarist.status;

import dev.apiarist.cluster.Excerpt;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.scheduler.Constraint;
import dev.apiarist.settings.ServiceRole;
import dev.apiarist.status.ClusterStatus.Problem;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds services that may not get the AWS role that they ask for. */
record RoleProblems(List<ServiceRole> roles, SwarmState swarm, List<Group> groups) {
  List<Problem> find() {
    return swarm.services().stream().flatMap(service -> check(service).stream()).toList();
  }

  Optional<Problem> check(Service service) {
    return service
        .misspeltRoleVariable()
        .map(name -> ServiceRole.problemOfName(Excerpt.printable(name)))
        .flatMap(what -> problem(service, what, "correct the variable's name"))
        .or(() -> service.awsRole().flatMap(path -> check(service, path)));
  }

  private Optional<Problem> check(Service service, String path) {
    Optional<ServiceRole> role =
        roles.stream().filter(it -> path.matches("/+" + it.name() + "/*")).findAny();
    if (role.isEmpty()) {
      List<String> known = roles.stream().map(it -> "/" + it.name()).toList();
      return problem(
          service,
          "its %s is '%s', but the cluster's roles are: %s"
              .formatted(
                  ServiceRole.VARIABLE,
                  Excerpt.of(path, 40),
                  known.isEmpty() ? "none" : String.join(", ", known)),
          "correct the variable, or add the role to roles");
    }
    String name = role.get().name();
    List<Node> hosts = swarm.nodes().stream().filter(it -> Constraint.mayRun(service, it)).toList();
    Set<NodeId> ids = hosts.stream().map(Node::id).collect(Collectors.toSet());
    List<String> lacking =
        groups.stream()
            .filter(it -> !role.get().isFor(it.pool()) && mayRun(service, it, ids))
            .map(it -> it.pool().toString())
            .distinct()
            .toList();
    if (!lacking.isEmpty()) {
      List<String> allowed = role.get().groups();
      String label = "node.labels." + LabelKeys.GROUP;
      String constraints =
          allowed.size() == 1
              ? label + "==" + allowed.getFirst()
              : lacking.stream().map((label + "!=")::concat).collect(Collectors.joining(" and "));
      return problem(
          service,
          "it can run in the group %s, which lacks its role %s"
              .formatted(String.join(" or ", lacking), name),
          "use the constraint %s, or add the group to roles.%s.groups"
              .formatted(constraints, name));
    }
    return hosts.stream()
        .filter(it -> !it.engineLabels().containsKey(LabelKeys.ROLES))
        .findFirst()
        .flatMap(
            node ->
                problem(
                    service,
                    "it can run on %s, which lacks the program for roles".formatted(node.name()),
                    node.instance().isPresent()
                        ? "./apiarist upgrade replaces the node"
                        : "add the constraint engine.labels." + LabelKeys.ROLES + "==true"));
  }

  private static boolean mayRun(Service service, Group group, Set<NodeId> hosts) {
    return group.members().stream().flatMap(it -> it.node().stream()).anyMatch(hosts::contains)
        || (group.role() == Node.Role.WORKER
            && group.max() > 0
            && group
                .template()
                .filter(it -> Constraint.mayRun(service, it.node(new NodeId("+"), group.role())))
                .isPresent());
  }

  private static Optional<Problem> problem(Service service, String what, String action) {
    return Optional.of(
        Problem.see(
            service.name(), what, action + ": ", "docs/secrets.md#an-aws-role-for-a-service"));
  }
}
