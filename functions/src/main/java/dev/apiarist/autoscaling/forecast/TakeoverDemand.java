package dev.apiarist.autoscaling.forecast;

import dev.apiarist.autoscaling.forecast.TaskNeeds.Resource;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskSpecRevision;
import dev.apiarist.cluster.change.Removal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The room that the tasks of leaving nodes need. A takeover buys like for like: tasks without
 * reservations fit anywhere, so their assumed needs stand in for reservations. Measured needs do so
 * too, also in an upgrade, which otherwise launches its nodes itself.
 *
 * <p>This holds only until the first task of a node moves. From then on the new nodes are assumed
 * to be full too, and the remaining tasks would buy them again.
 */
final class TakeoverDemand {
  private static final int MAX_HALVINGS = 8;

  private final PlanningContext context;
  private final List<Task> waiting;
  private final boolean assumesNeeds;
  private final boolean hasStandIns;

  /**
   * @param waiting the running tasks that need room on other nodes, also those of an upgrade
   */
  TakeoverDemand(PlanningContext context, List<Task> waiting) {
    this.context = context;
    this.waiting = Stream.concat(waiting.stream(), inEarlierSurge()).toList();
    List<Task> next = this.waiting.stream().filter(this::isAboutToMove).toList();
    this.assumesNeeds = !context.unreserved.isEmpty() && next.stream().anyMatch(this::isTakenOver);
    this.hasStandIns =
        context.capacity.use().maxPercent().isPresent()
            && (assumesNeeds
                || next.stream().anyMatch(it -> context.usage.isMeasured(it.service())));
  }

  /**
   * The surge for the previous node may still run. Its tasks fill the nodes bought for that one.
   */
  private Stream<Task> inEarlierSurge() {
    if (context.unreserved.isEmpty() && context.usage.peaks().isEmpty()) {
      return Stream.empty();
    }
    Set<ServiceId> surging =
        context.swarm.services().stream()
            .filter(it -> it.surge().isPresent())
            .map(Service::id)
            .filter(
                it -> context.unreserved.services().contains(it) || context.usage.isMeasured(it))
            .collect(Collectors.toSet());
    return context.observed.tasks().stream()
        .filter(task -> surging.contains(task.service()) && task.isRunning())
        .filter(task -> removal(task).isPresent() && isAboutToMove(task));
  }

  private Optional<Removal> removal(Task task) {
    return task.node().flatMap(context::node).flatMap(Removal::of);
  }

  /** The takeover of an earlier version has only cordoned its node. */
  private boolean isAboutToMove(Task task) {
    return removal(task)
        .map(
            it ->
                it.step() == Removal.Step.PAUSE
                    && (isTakenOver(task)
                        || (it.cause().addsNodes() && context.usage.isMeasured(task.service()))))
        .orElse(true);
  }

  private boolean isTakenOver(Task task) {
    return removal(task).map(it -> it.cause() == Removal.Cause.TAKEOVER).orElse(true);
  }

  /** Returns the swarm in which the tasks on nodes reserve what they are assumed to need. */
  SwarmState swarm() {
    SwarmState swarm = context.swarm;
    if (!hasStandIns) {
      return swarm;
    }
    List<Task> tasks =
        swarm.tasks().stream()
            .map(it -> it.holdsResources() && it.isActive() ? reserving(it) : it)
            .toList();
    return new SwarmState(
        swarm.nodes(), swarm.services(), tasks, swarm.volumes(), swarm.unreadable());
  }

  /** Returns the tasks that will replace the waiting ones: their number by revision. */
  Map<TaskSpecRevision, Integer> pendingTasks() {
    Optional<GroupCompatibility> fit =
        hasStandIns ? Optional.of(new GroupCompatibility(context)) : Optional.empty();
    Map<TaskSpecRevision, Integer> counts = new LinkedHashMap<>();
    for (Task task : waiting) {
      TaskSpecRevision next = context.service(task.service()).orElseThrow().currentRevision();
      counts.merge(
          fit.filter(_ -> isAboutToMove(task)).flatMap(it -> standIn(task, next, it)).orElse(next),
          1,
          Integer::sum);
    }
    return counts;
  }

  /** A task that is assumed to need more than any new node has gets one of the largest. */
  private Optional<TaskSpecRevision> standIn(
      Task task, TaskSpecRevision next, GroupCompatibility fit) {
    return IntStream.range(0, MAX_HALVINGS)
        .mapToObj(halvings -> reserving(next, task, halvings))
        .filter(it -> !fit.compatibleGroups(it).isEmpty())
        .findFirst();
  }

  private Task reserving(Task task) {
    return task.with(reserving(task.revision(), task, 0));
  }

  private TaskSpecRevision reserving(TaskSpecRevision revision, Task task, int halvings) {
    Resources own = revision.template().reservation();
    Resources all =
        new Resources(
            standIn(own, task, Resource.CPU, halvings),
            standIn(own, task, Resource.MEMORY, halvings),
            own.generic());
    return revision.withReservation(all);
  }

  /** The stand-ins fill a node when the needs fill it to {@code maxUse}. */
  private long standIn(Resources own, Task task, Resource resource, int halvings) {
    NodeId node = task.node().orElseThrow();
    TaskNeeds needs = context.needs();
    Resources size = context.node(node).map(Node::resources).orElse(Resources.NONE);
    long room = needs.usable(size, resource) - needs.overhead(node, resource);
    double factor = room > 0 ? (double) resource.of(size) / room : 1;
    long reserved = resource.of(own);
    double amount = 0;
    for (TaskNeeds.Need need : needs.on(node, resource)) {
      if (need.task().id().equals(task.id())) {
        amount =
            switch (need.basis()) {
              case MEASURED -> need.amount();
              case ASSUMED, RESERVED ->
                  assumesNeeds && reserved == 0
                      ? need.amount() * NodeTemplateEstimate.SAME_SIZE
                      : context.usage.isMeasured(task.service())
                          ? needs.peak(task.service(), resource)
                          : 0;
            };
      }
    }
    return Math.max(reserved, (long) (amount * factor) >> halvings);
  }
}
