package dev.apiarist.status;

import dev.apiarist.autoscaling.plan.ResourceText;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.port.Instances;
import dev.apiarist.settings.ServiceRole;
import dev.apiarist.status.ClusterStatus.Problem;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds old nodes on which a container may get an AWS role that it should not have. */
record ExposedRoles(List<ServiceRole> roles, List<Node> nodes, List<Group> groups) {
  private static final String SUBJECT = "roles";
  private static final String PAGE = "docs/secrets.md#nodes-with-metadatahops";
  private static final int MAX_NAMES = 5;

  /** Asks about all instances, because a failed upgrade can make an old template current again. */
  Optional<Problem> find(Instances ec2) {
    List<InstanceId> instances = instancesWithRoles();
    if (instances.isEmpty()) {
      return Optional.empty();
    }
    try {
      return problem(
          "every container can assume all roles of its group on nodes that still have metadataHops: 2",
          ec2.describe(instances).values().stream()
              .filter(it -> it.metadataHops() > 1 && !it.isTerminating())
              .map(it -> nodeOf(it.id()).map(Node::name).orElse(it.id().value())));
    } catch (DependencyException failed) {
      String what = "the nodes' metadataHops cannot be read: " + failed.reason();
      return Optional.of(Problem.see(SUBJECT, what, "try again in a minute: ", PAGE));
    }
  }

  private List<InstanceId> instancesWithRoles() {
    return groups.stream()
        .filter(group -> roles.stream().anyMatch(it -> it.isFor(group.pool())))
        .flatMap(Group::allInstances)
        .map(Group.Member::instance)
        .toList();
  }

  private Optional<Node> nodeOf(InstanceId instance) {
    return nodes.stream().filter(it -> it.isBoundTo(instance)).findFirst();
  }

  private static Optional<Problem> problem(String what, Stream<String> names) {
    return Optional.of(names.sorted().toList())
        .filter(it -> !it.isEmpty())
        .map(it -> "%s (%s)".formatted(what, ResourceText.some(it, MAX_NAMES)))
        .map(it -> Problem.see(SUBJECT, it, "./apiarist upgrade replaces them: ", PAGE));
  }
}
