package dev.apiarist.controller.upgrade;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.use.Usage;
import dev.apiarist.node.OutOfDateNodes;
import dev.apiarist.pass.ClusterState;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the workers whose tasks use the memory that new nodes keep as their reserve. A removal
 * would not notice in time, because a new task may take hours to grow to its former size.
 */
record UpgradeMemory(ClusterState state, Group group, OutOfDateNodes outOfDate) {
  /** Returns why the group's new nodes cannot replace an instance, with the remedy. */
  Optional<String> obstacle(Group.Member old) {
    return state
        .nodeOf(old.instance())
        .filter(it -> it.isReady() && it.memoryReserveBytes() == 0)
        .flatMap(node -> newNodes().flatMap(next -> shortage(node, next).stream()).findFirst());
  }

  private Stream<Node> newNodes() {
    return group.members().stream()
        .filter(it -> it.isInService() && !outOfDate.contains(it))
        .flatMap(it -> state.nodeOf(it.instance()).stream())
        .filter(it -> it.memoryReserveBytes() > 0)
        .limit(1);
  }

  /** A need above all memory shows that the operator has chosen smaller nodes. */
  private Optional<String> shortage(Node old, Node next) {
    long need = need(old).memoryMib();
    long usable = next.usableResources().memoryMib();
    return need > usable && need <= next.resources().memoryMib()
        ? Optional.of(
            "the tasks of %s have used %dM, but a new node's memory reserve leaves them only %dM:"
                    .formatted(old.name(), need, usable)
                + " give the group a larger instance type or memoryReserve: false, or use --force")
        : Optional.empty();
  }

  /** Returns what its tasks use together now, or the peak of a single one if that is higher. */
  private Resources need(Node node) {
    List<Task> tasks =
        state.tasks().stream()
            .filter(it -> it.isRunning() && it.node().equals(Optional.of(node.id())))
            .toList();
    Resources together =
        tasks.stream()
            .flatMap(it -> state.usage().of(it).stream())
            .map(Usage.TaskUse::current)
            .reduce(Resources.NONE, Resources::plus);
    return tasks.stream().flatMap(it -> peaks(it.service())).reduce(together, Resources::max);
  }

  private Stream<Resources> peaks(ServiceId service) {
    return Stream.concat(
        state.usage().peak(service).stream().map(Usage.Peak::use),
        state.usage().week(service).map(Usage.Hour::use));
  }
}
