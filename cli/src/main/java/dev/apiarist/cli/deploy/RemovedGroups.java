package dev.apiarist.cli.deploy;

import dev.apiarist.autoscaling.stay.RemovalCheck;
import dev.apiarist.autoscaling.stay.RemovalCheck.Blocker;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.Excerpt;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.infra.stack.ResourceNames;
import dev.apiarist.snapshot.ClusterSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The data on the nodes of the groups that an update removes. The controller lets such nodes leave,
 * because CloudFormation must go on. So only a refusal before the update keeps them.
 *
 * @param data two lines for each reason to keep a node
 * @param unchecked a line for each group or instance whose data is unknown
 */
record RemovedGroups(List<String> data, List<String> unchecked) {
  /**
   * Reads only what it needs, so an update without these groups depends on no answer.
   *
   * @param removed the names of the Auto Scaling groups
   * @param present asks Auto Scaling, which also answers while the managers are down
   * @param cluster asks the cluster's functions
   */
  static RemovedGroups check(
      List<String> removed,
      ResourceNames names,
      Supplier<List<Group>> present,
      Supplier<ClusterSnapshot> cluster) {
    List<String> groups = removed.isEmpty() ? removed : withInstances(removed, present);
    if (groups.isEmpty()) {
      return new RemovedGroups(List.of(), List.of());
    }
    try {
      return inspect(groups, names, cluster.get());
    } catch (CommandException unknown) {
      String line = "the group %s: %s".formatted(String.join(", ", groups), unknown.getMessage());
      return new RemovedGroups(List.of(), List.of(line));
    }
  }

  /** Leaves out only the groups that Auto Scaling shows to be empty. */
  private static List<String> withInstances(List<String> groups, Supplier<List<Group>> present) {
    try {
      List<String> empty =
          present.get().stream()
              .filter(it -> it.members().stream().noneMatch(RemovedGroups::mayHaveData))
              .map(it -> it.name().value())
              .toList();
      return groups.stream().filter(it -> !empty.contains(it)).toList();
    } catch (DependencyException | CommandException unknown) {
      return groups;
    }
  }

  /** No refusal would keep an instance that is terminating already. */
  private static boolean mayHaveData(Group.Member member) {
    return !member.isTerminating() || member.isRetained();
  }

  private static RemovedGroups inspect(
      List<String> groups, ResourceNames names, ClusterSnapshot snapshot) {
    RemovalCheck check = new RemovalCheck(snapshot);
    List<String> data = new ArrayList<>();
    List<String> unchecked = new ArrayList<>();
    for (String name : groups) {
      Optional<Group> group =
          snapshot.groups().stream()
              .filter(it -> names.prefixed(it.shortName()).equals(name))
              .findFirst();
      if (group.isEmpty()) {
        unchecked.add("the group " + name + ": the cluster does not list it");
        continue;
      }
      for (Group.Member member :
          group.get().members().stream().filter(RemovedGroups::mayHaveData).toList()) {
        String instance =
            "%s in the group %s".formatted(member.instance(), group.get().shortName());
        Optional<Node> node = member.node().flatMap(snapshot.swarm()::node);
        if (node.isPresent()) {
          data.addAll(describeData(node.get(), instance, check));
        } else if (!member.isLaunching()) {
          unchecked.add(instance + ": the swarm has no node for this instance");
        }
      }
    }
    return new RemovedGroups(data, unchecked);
  }

  private static List<String> describeData(Node node, String instance, RemovalCheck check) {
    List<String> lines = new ArrayList<>();
    for (Blocker reason : check.blockers(node)) {
      if (reason.kind() == Blocker.Kind.DATA) {
        lines.add("%s (%s): %s".formatted(node.hostname(), instance, reason.why()));
        lines.add("  -> " + reason.remedy());
      }
    }
    return lines;
  }

  /**
   * Returns why the update must not start, with the ways out.
   *
   * @param allowsUnchecked whether the user has accepted unknown data. Known data is never accepted
   */
  Optional<String> refusal(boolean allowsUnchecked) {
    if (!data.isEmpty()) {
      return Optional.of(
          """
          this update would terminate nodes that have data:
          %s
            Keep each of these groups in the configuration, with its name and its sizes. You can add a new group beside it.
            Remove the group when its data has moved. To give up a node's data, terminate its instance first.\
          """
              .formatted(indent(data)));
    }
    if (unchecked.isEmpty() || allowsUnchecked) {
      return Optional.empty();
    }
    return Optional.of(
        """
        this update would terminate nodes that cannot be checked for data:
        %s
          To repair the cluster, keep these groups in the configuration for now. An update that removes no group needs no check.
          If these nodes have no data that you need, add %s\
        """
            .formatted(indent(unchecked), CdkCommand.ALLOW_UNCHECKED));
  }

  private static String indent(List<String> lines) {
    return lines.stream()
        .flatMap(String::lines)
        .map(it -> "  " + Excerpt.printable(it))
        .collect(Collectors.joining("\n"));
  }
}
