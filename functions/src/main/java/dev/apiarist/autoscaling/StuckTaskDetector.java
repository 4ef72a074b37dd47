package dev.apiarist.autoscaling;

import static dev.apiarist.cluster.Service.Mode.REPLICATED;

import dev.apiarist.autoscaling.forecast.PlanningContext;
import dev.apiarist.autoscaling.forecast.SurplusTasks;
import dev.apiarist.autoscaling.plan.CapacityPlan.Rejection;
import dev.apiarist.autoscaling.plan.CapacityPlan.Rejection.About;
import dev.apiarist.autoscaling.plan.CapacityPlan.StuckTaskRelease;
import dev.apiarist.autoscaling.plan.ResourceText;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskSpecRevision;
import dev.apiarist.cluster.Times;
import dev.apiarist.cluster.change.DataPin;
import dev.apiarist.scheduler.Scenario;
import dev.apiarist.scheduler.SimulationResult;
import dev.apiarist.scheduler.SimulationResult.TaskGroupResult;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds stuck tasks. After a service update that replaces no tasks, Swarm does not retry a task
 * that found no node, even when there is room again (moby/swarmkit {@code
 * manager/scheduler/scheduler.go}: {@code noSuitableNode}; moby #53722).
 */
final class StuckTaskDetector {
  private final PlanningContext context;
  private final SimulationResult baseline;
  private final List<Rejection> refused;

  private final Map<String, Instant> updatedAt = new HashMap<>();

  StuckTaskDetector(PlanningContext context, SimulationResult baseline, List<Rejection> refused) {
    this.context = context;
    List<Task> tasks = context.observed.tasks();
    // The room that the plan sees may not be free before the surges end, or be free only just now.
    boolean holdsRoom =
        tasks.stream().anyMatch(Task::isPending)
            && (SurplusTasks.holdRoom(context.swarm, context.now)
                || tasks.stream().anyMatch(this::hasJustEnded));
    this.baseline =
        holdsRoom ? Scenario.of(withLastingRoom(), context.now).run(context.runs) : baseline;
    this.refused = refused;
  }

  /** Returns the swarm in which tasks that have just ended still hold their room. */
  private SwarmState withLastingRoom() {
    record Place(TaskSpecRevision revision, long slot, Optional<NodeId> node) {}
    SwarmState swarm = context.observed;
    Function<Task, Place> place = it -> new Place(it.revision(), it.slot(), it.node());
    // A task that has restarted on its node has the same room as before.
    Set<Place> taken =
        swarm.tasks().stream()
            .filter(Task::holdsResources)
            .map(place)
            .collect(Collectors.toCollection(HashSet::new));
    List<Task> tasks =
        swarm.tasks().stream()
            .map(it -> hasJustEnded(it) && taken.add(place.apply(it)) ? it.asStopping() : it)
            .toList();
    return new SwarmState(
        swarm.nodes(), swarm.services(), tasks, swarm.volumes(), swarm.unreadable());
  }

  private boolean hasJustEnded(Task task) {
    Instant recently = context.now.minus(context.capacity.stuckAfter());
    return task.hasEnded()
        && task.node().isPresent()
        && task.statusUpdatedAt().filter(it -> !it.isBefore(recently)).isPresent();
  }

  List<StuckTaskRelease> find() {
    for (Task task : context.observed.tasks()) {
      task.statusUpdatedAt().ifPresent(it -> updatedAt.put(task.id(), it));
    }
    List<StuckTaskRelease> found = new ArrayList<>();
    Set<ServiceId> seen = new LinkedHashSet<>();
    for (TaskGroupResult taskResult : baseline.groups()) {
      ServiceId service = taskResult.revision().service();
      // A scheduler that still tried would leave no room for any pending task.
      if (taskResult.maxPlaced() > 0 && isReplicated(service)) {
        List<Instant> pendingSince = pendingSince(taskResult);
        if (!pendingSince.isEmpty() && seen.add(service)) {
          consider(service, pendingSince, found);
        }
      }
    }
    found.sort(Comparator.comparing(release -> release.service().value()));
    return found;
  }

  private void consider(
      ServiceId service, List<Instant> pendingSince, List<StuckTaskRelease> found) {
    if (context.service(service).filter(Service::isUpdating).isPresent()) {
      refuse(service, "an update or rollback of it is in progress or paused", "");
      return;
    }
    Optional<String> harm = context.service(service).flatMap(Service::surgeRefusal);
    if (harm.isPresent() && !waitsForItsNode(service)) {
      // A forced update may move replicas away from their data. A new constraint replaces only the
      // tasks without a node that meets it (moby/swarmkit manager/orchestrator/task.go).
      String change =
          context.service(service).filter(Service::keepsFiles).isPresent()
              ? "--constraint-add node.id!=0"
              : "--force";
      refuse(service, harm.get(), "docker service update " + change + " " + context.name(service));
      return;
    }
    boolean one = pendingSince.size() == 1;
    found.add(
        new StuckTaskRelease(
            service,
            "%s of %s %s been pending since %s although there is room: Swarm no longer schedules %s"
                .formatted(
                    ResourceText.count(pendingSince.size(), "task"),
                    context.name(service),
                    one ? "has" : "have",
                    Collections.min(pendingSince).truncatedTo(ChronoUnit.SECONDS),
                    one ? "it" : "them")));
  }

  private boolean waitsForItsNode(ServiceId id) {
    return context
        .service(id)
        .filter(it -> DataPin.holdsBack(it, context.observed.tasksOf(id)))
        .isPresent();
  }

  private void refuse(ServiceId service, String why, String action) {
    String name = context.name(service);
    refused.add(
        new Rejection(About.STUCK_TASKS, name, "release of stuck tasks of " + name, why, action));
  }

  private boolean isReplicated(ServiceId service) {
    return context.service(service).filter(it -> it.mode() == REPLICATED).isPresent();
  }

  /** Since its last attempt, or the last change of the nodes if that is later. */
  private List<Instant> pendingSince(TaskGroupResult taskResult) {
    Instant changed = lastChange(taskResult.revision().service());
    Instant latest = context.now.minus(context.capacity.stuckAfter());
    return taskResult.taskIds().stream()
        .flatMap(task -> Stream.ofNullable(updatedAt.get(task)))
        .map(attempt -> Times.later(attempt, changed))
        .filter(since -> since.isBefore(latest))
        .toList();
  }

  /** When one of the service's nodes was updated. */
  private Instant lastChange(ServiceId service) {
    // In some orders, other services take all the room.
    return baseline.placements().stream()
        .map(it -> it.nodes(service))
        .filter(nodes -> !nodes.isEmpty())
        .limit(1)
        .flatMap(Set::stream)
        .flatMap(it -> context.node(it).flatMap(Node::updatedAt).stream())
        .max(Instant::compareTo)
        .orElse(Instant.MIN);
  }
}
