package dev.apiarist.autoscaling.grow;

import dev.apiarist.autoscaling.forecast.GroupCompatibility;
import dev.apiarist.autoscaling.forecast.PlanningContext;
import dev.apiarist.cluster.Service;
import dev.apiarist.scheduler.Scenario;
import dev.apiarist.scheduler.SimulationResult.TaskGroupResult;
import dev.apiarist.scheduler.SimulationRuns;
import dev.apiarist.snapshot.ClusterSnapshot;

/** Says how many tasks of a service Swarm could place, if the groups grew as far as they can. */
public final class RoomForTasks {
  private final PlanningContext context;
  private final GroupCompatibility fit;
  private final Scenario expected;

  public RoomForTasks(ClusterSnapshot snapshot) {
    this.context = new PlanningContext(snapshot, SimulationRuns.ONE_ORDER);
    this.fit = new GroupCompatibility(context);
    this.expected = context.expectedState();
  }

  /** Returns how many of the wanted tasks get a node; all while the nodes have not reported. */
  public int of(Service service, int wanted) {
    if (!context.knowsNodes()) {
      return wanted;
    }
    int replicas = service.replicas().orElse(0);
    int more = Math.max(0, wanted - replicas);
    ScaleUpCandidate withMore =
        new ScaleUpCandidate(expected.withPendingTasks(service.currentRevision(), more), context);
    int unplaced =
        new ScaleUp(context, fit, withMore)
            .grow().result().groups().stream()
                .filter(it -> it.revision().service().equals(service.id()))
                .mapToInt(TaskGroupResult::shortfall)
                .sum();
    return Math.min(wanted, replicas + more - unplaced);
  }
}
