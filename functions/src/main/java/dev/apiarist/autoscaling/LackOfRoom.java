package dev.apiarist.autoscaling;

import static java.util.stream.Collectors.toSet;

import dev.apiarist.autoscaling.forecast.GroupCompatibility;
import dev.apiarist.autoscaling.forecast.GroupForecast;
import dev.apiarist.autoscaling.forecast.PlanningContext;
import dev.apiarist.autoscaling.grow.PendingTaskPlanner;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskSpecRevision;
import dev.apiarist.scheduler.Constraint;
import dev.apiarist.scheduler.SimulationRuns;
import dev.apiarist.snapshot.ClusterSnapshot;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The tasks for which Swarm finds no node, and for which no node will come. */
public final class LackOfRoom {
  public static final LackOfRoom NONE = new LackOfRoom(List.of());

  /**
   * @param rivals the services with a task on a node that could run its tasks, and itself
   */
  private record Lack(Service service, int tasks, Set<ServiceId> rivals) {}

  private final List<Lack> lacks;

  private LackOfRoom(List<Lack> lacks) {
    this.lacks = lacks;
  }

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
        .filter(Task::hasNoSuitableNode)
        .filter(it -> services.contains(context.name(it.service())))
        .map(Task::revision)
        .anyMatch(
            task ->
                sizes.stream()
                    .anyMatch(size -> size.template().isEmpty() || fit.perNode(task, size) > 0));
  }

  /** Finds none while the nodes have not reported. */
  public static LackOfRoom in(ClusterSnapshot snapshot) {
    PlanningContext context = new PlanningContext(snapshot, SimulationRuns.DEFAULT);
    if (!context.knowsNodes()) {
      return NONE;
    }
    Map<TaskSpecRevision, Integer> unplaced =
        new PendingTaskPlanner(context, context.currentState.run(context.runs), new ArrayList<>())
            .withoutRoom();
    List<Lack> lacks = new ArrayList<>();
    for (Service service : snapshot.swarm().services()) {
      unplaced.forEach(
          (revision, tasks) -> {
            if (revision.service().equals(service.id())) {
              lacks.add(new Lack(service, tasks, rivals(snapshot, revision)));
            }
          });
    }
    return new LackOfRoom(lacks);
  }

  private static Set<ServiceId> rivals(ClusterSnapshot snapshot, TaskSpecRevision revision) {
    List<String> constraints = revision.template().requirements().constraints();
    Set<NodeId> nodes =
        snapshot.swarm().nodes().stream()
            .filter(it -> it.isSchedulable() && Constraint.areMet(it, constraints))
            .filter(it -> it.resources().isEnoughFor(revision.template().reservation()))
            .map(Node::id)
            .collect(toSet());
    Stream<ServiceId> present =
        snapshot.swarm().tasks().stream()
            .filter(it -> it.isActive() && it.node().filter(nodes::contains).isPresent())
            .map(Task::service);
    return Stream.concat(present, Stream.of(revision.service())).collect(toSet());
  }

  public int tasksOf(Service service) {
    return lacks.stream()
        .filter(it -> it.service().id().equals(service.id()))
        .mapToInt(Lack::tasks)
        .sum();
  }

  /** Whether a service takes room that the tasks of one of the matching services lack. */
  public boolean competesWith(Service service, Predicate<Service> others) {
    return lacks.stream()
        .anyMatch(it -> it.rivals().contains(service.id()) && others.test(it.service()));
  }
}
