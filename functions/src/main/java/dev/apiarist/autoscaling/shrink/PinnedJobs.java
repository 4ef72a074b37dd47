package dev.apiarist.autoscaling.shrink;

import dev.apiarist.autoscaling.forecast.PlanningContext;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.DataPin;
import dev.apiarist.scheduler.SimulationResult;
import dev.apiarist.scheduler.SimulationResult.Placement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The scheduled jobs that can run only on the node of their data. Between two runs such a job
 * reserves nothing, and no new node would help if other tasks took its room.
 */
final class PinnedJobs {
  private final PlanningContext context;
  private final List<Job> jobs = new ArrayList<>();

  /**
   * @param reserved the present reservations on its node, with that of the job
   */
  private record Job(String name, Node node, Resources reserved) {}

  PinnedJobs(PlanningContext context) {
    this.context = context;
    for (Service service : context.swarm.services()) {
      if (service.isScheduled() && !reservation(service).isEmpty()) {
        DataPin.byAnyone(service)
            .flatMap(pin -> pin.nodeAmong(context.swarm.nodes()))
            .ifPresent(node -> jobs.add(new Job(service.name(), node, reserved(node, service))));
      }
    }
  }

  private Resources reserved(Node node, Service job) {
    return context.swarm.tasksOn(node.id()).stream()
        .filter(it -> it.holdsResources() && !it.service().equals(job.id()))
        .map(Task::reservation)
        .reduce(reservation(job), Resources::plus);
  }

  /** Says whose room the tasks of the moved services could take. */
  Optional<String> whyCrowded(Set<ServiceId> moved, SimulationResult result) {
    for (Job job : jobs) {
      for (Placement placement : result.placements()) {
        if (moved.stream().anyMatch(it -> placement.nodes(it).contains(job.node.id()))
            && !job.node
                .resources()
                .isEnoughFor(job.reserved.plus(arriving(job.node, placement)))) {
          return Optional.of("the next run of " + job.name + " has its data there");
        }
      }
    }
    return Optional.empty();
  }

  private Resources arriving(Node node, Placement placement) {
    Resources sum = Resources.NONE;
    for (Service service : context.swarm.services()) {
      int tasks = placement.tasks().getOrDefault(service.id(), Map.of()).getOrDefault(node.id(), 0);
      for (int i = 0; i < tasks; i++) {
        sum = sum.plus(reservation(service));
      }
    }
    return sum;
  }

  private static Resources reservation(Service service) {
    return service.currentRevision().template().reservation();
  }
}
