package dev.apiarist.autoscaling;

import dev.apiarist.autoscaling.forecast.GroupCompatibility;
import dev.apiarist.autoscaling.forecast.GroupForecast;
import dev.apiarist.autoscaling.forecast.PlanningContext;
import dev.apiarist.autoscaling.grow.PendingTaskPlanner;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskSpecRevision;
import dev.apiarist.scheduler.SimulationRuns;
import dev.apiarist.snapshot.ClusterSnapshot;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;

/** Answers questions about the tasks for which Swarm finds no node. */
public final class LackOfRoom {
  private LackOfRoom() {}

  /**
   * Whether Swarm has found no node for a task of these services, and a new node of the pool would
   * take it. A node of unknown size may take any task. Without such a task, an alert about missing
   * replicas buys nothing.
   */
  public static boolean exists(ClusterSnapshot snapshot, Collection<String> services, String pool) {
    PlanningContext context = new PlanningContext(snapshot, SimulationRuns.DEFAULT);
    GroupCompatibility fit = new GroupCompatibility(context);
    List<GroupForecast> sizes =
        context.groups.stream().filter(it -> it.pool().equals(pool)).toList();
    return context.swarm.tasks().stream()
        .filter(LackOfRoom::hasNoNode)
        .filter(it -> services.contains(context.name(it.service())))
        .map(Task::revision)
        .anyMatch(
            task ->
                sizes.stream()
                    .anyMatch(size -> size.template().isEmpty() || fit.perNode(task, size) > 0));
  }

  public static boolean hasNoNode(Task task) {
    return task.isPending() && task.hasNoSuitableNode();
  }

  /**
   * Finds the services that share their nodes with tasks for which no node will come. It finds none
   * while the nodes have not reported.
   */
  public static Predicate<Service> competitors(ClusterSnapshot snapshot) {
    PlanningContext context = new PlanningContext(snapshot, SimulationRuns.DEFAULT);
    if (context.isStateUnknown() || context.awaitsDescription()) {
      return _ -> false;
    }
    GroupCompatibility fit = new GroupCompatibility(context);
    List<TaskSpecRevision> unplaced =
        new PendingTaskPlanner(context, context.currentState.run(context.runs), new ArrayList<>())
            .withoutRoom();
    return service ->
        unplaced.stream()
            .anyMatch(
                it ->
                    it.service().equals(service.id())
                        || shareNodes(pools(fit, it), pools(fit, service.currentRevision())));
  }

  /** Tasks without a pool have only the managers, and the nodes of no group. */
  private static boolean shareNodes(List<String> pools, List<String> others) {
    return pools.isEmpty() ? others.isEmpty() : !Collections.disjoint(pools, others);
  }

  private static List<String> pools(GroupCompatibility fit, TaskSpecRevision revision) {
    return fit.compatibleGroups(revision).stream().map(GroupForecast::pool).toList();
  }
}
