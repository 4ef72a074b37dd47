package dev.apiarist.autoscaling.grow;

import dev.apiarist.autoscaling.forecast.GroupCompatibility;
import dev.apiarist.autoscaling.forecast.PlanningContext;
import dev.apiarist.autoscaling.forecast.WaitingDemand;
import dev.apiarist.cluster.Service;
import dev.apiarist.scheduler.SimulationRuns;
import dev.apiarist.snapshot.ClusterSnapshot;
import java.util.ArrayList;

/** Says whether nodes come for the waiting replicas that a snapshot has for a service. */
public final class NodesForReplicas {
  private final PlanningContext context;
  private final Service service;

  public NodesForReplicas(ClusterSnapshot snapshot, Service service) {
    this.context = new PlanningContext(snapshot, SimulationRuns.DEFAULT);
    this.service = service;
  }

  /** Whether a node that could run one of them is launching. */
  public boolean areArriving() {
    GroupCompatibility fit = new GroupCompatibility(context);
    return WaitingDemand.pendingTasks(context).keySet().stream()
        .filter(revision -> revision.service().equals(service.id()))
        .flatMap(revision -> fit.compatibleGroups(revision).stream())
        .anyMatch(group -> group.arriving() > 0);
  }

  /** Whether the plan buys a node for them. */
  public boolean arePlanned() {
    return new PendingTaskPlanner(
            context, context.currentState.run(context.runs), new ArrayList<>())
        .growth().stream().anyMatch(increase -> increase.services().contains(service.name()));
  }
}
