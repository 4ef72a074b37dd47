package dev.apiarist.controller.upgrade;

import static java.util.stream.Collectors.groupingBy;

import dev.apiarist.autoscaling.forecast.MemoryReserves;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.use.Usage;
import dev.apiarist.node.OutOfDateNodes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the workers whose tasks use the memory that new nodes keep as their reserve. A removal
 * would not notice in time, because a new task may take hours to grow to its former size.
 */
public final class UpgradeMemory {
  private final Map<InstanceId, Node> nodes = new HashMap<>();
  private final Map<Optional<NodeId>, List<Task>> runningTasks;
  private final Usage usage;
  private final OutOfDateNodes outOfDate;

  /** What a worker's tasks have used, and the smaller amount that its replacement leaves them. */
  public record Shortage(String node, long usedMib, long usableMib) {
    String describe() {
      return "the tasks of %s have used %dM, but a new node's memory reserve leaves them only %dM:"
              .formatted(node, usedMib, usableMib)
          + " give the group a larger instance type or memoryReserve: false, or use --force";
    }
  }

  public UpgradeMemory(List<Node> all, List<Task> tasks, Usage usage, OutOfDateNodes outOfDate) {
    for (Node node : all) {
      node.instance().filter(node::isBoundTo).ifPresent(it -> nodes.putIfAbsent(it, node));
    }
    this.runningTasks = tasks.stream().filter(Task::isRunning).collect(groupingBy(Task::node));
    this.usage = usage;
    this.outOfDate = outOfDate;
  }

  /** Returns why the group's new nodes cannot replace an instance, with the remedy. */
  Optional<String> obstacle(Group group, Group.Member old) {
    return withoutReserve(old)
        .flatMap(node -> newNodeWithReserve(group).flatMap(next -> shortage(node, next)))
        .map(Shortage::describe);
  }

  /** Returns the instance's node if it is ready and has no reserve. */
  public Optional<Node> withoutReserve(Group.Member member) {
    return nodeOf(member).filter(it -> it.isReady() && it.memoryReserveBytes() == 0);
  }

  /** Returns the group's nodes that are up to date. They show what a replacement gets. */
  public Stream<Node> newNodes(Group group) {
    return group.members().stream()
        .filter(it -> it.isInService() && !outOfDate.contains(it))
        .flatMap(it -> nodeOf(it).stream());
  }

  public Optional<Node> newNodeWithReserve(Group group) {
    return newNodes(group).filter(it -> it.memoryReserveBytes() > 0).findFirst();
  }

  private Optional<Node> nodeOf(Group.Member member) {
    return Optional.ofNullable(nodes.get(member.instance()));
  }

  /** Predicts the shortage on a replacement of the same size. */
  public Optional<Shortage> shortageAtSameSize(Node old) {
    long memory = old.resources().memoryBytes();
    Resources usable = new Resources(0, memory - MemoryReserves.workerReserve(memory));
    return shortage(old, old.resources(), usable);
  }

  public Optional<Shortage> shortage(Node old, Node next) {
    return shortage(old, next.resources(), next.usableResources());
  }

  /** A need above all memory shows that the operator has chosen smaller nodes. */
  private Optional<Shortage> shortage(Node old, Resources all, Resources usable) {
    long need = need(old).memoryMib();
    return need > usable.memoryMib() && need <= all.memoryMib()
        ? Optional.of(new Shortage(old.name(), need, usable.memoryMib()))
        : Optional.empty();
  }

  /** Returns what its tasks use together now, or the peak of a single one if that is higher. */
  private Resources need(Node node) {
    List<Task> tasks = runningTasks.getOrDefault(Optional.of(node.id()), List.of());
    Resources together =
        tasks.stream()
            .flatMap(it -> usage.of(it).stream())
            .map(Usage.TaskUse::current)
            .reduce(Resources.NONE, Resources::plus);
    return tasks.stream().flatMap(it -> peaks(it.service())).reduce(together, Resources::max);
  }

  private Stream<Resources> peaks(ServiceId service) {
    return Stream.concat(
        usage.peak(service).stream().map(Usage.Peak::use),
        usage.week(service).map(Usage.Hour::use));
  }
}
