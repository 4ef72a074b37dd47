package dev.apiarist.autoscaling;

import dev.apiarist.autoscaling.forecast.GroupCompatibility;
import dev.apiarist.autoscaling.forecast.GroupForecast;
import dev.apiarist.autoscaling.forecast.PlanningContext;
import dev.apiarist.cluster.Task;
import dev.apiarist.scheduler.SimulationRuns;
import dev.apiarist.snapshot.ClusterSnapshot;
import java.util.Collection;
import java.util.List;

/** Keeps an alert about missing replicas from buying nodes that would not help. */
public final class LackOfRoom {
  private LackOfRoom() {}

  /**
   * Whether Swarm has found no node for a task of these services, and a new node of the pool would
   * take it. A node of unknown size may take any task.
   */
  public static boolean exists(ClusterSnapshot snapshot, Collection<String> services, String pool) {
    PlanningContext context = new PlanningContext(snapshot, SimulationRuns.DEFAULT);
    GroupCompatibility fit = new GroupCompatibility(context);
    List<GroupForecast> sizes =
        context.groups.stream().filter(it -> it.pool().equals(pool)).toList();
    return context.swarm.tasks().stream()
        .filter(it -> it.isPending() && it.hasNoSuitableNode())
        .filter(it -> services.contains(context.name(it.service())))
        .map(Task::revision)
        .anyMatch(
            task ->
                sizes.stream()
                    .anyMatch(size -> size.template().isEmpty() || fit.perNode(task, size) > 0));
  }
}
