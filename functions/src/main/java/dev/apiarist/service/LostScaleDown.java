package dev.apiarist.service;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.ServiceWrites.Write;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.Guard;
import dev.apiarist.store.ControllerMemory.Kind;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.JournalWriter;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Repeats a scale-down that Swarm has lost. If a task changes at that very moment, Swarm fails to
 * remove it, and does not try again (moby/swarmkit {@code
 * manager/orchestrator/replicated/services.go}: {@code setTasksDesiredState}).
 */
public record LostScaleDown(JournalWriter.Factory journals) {
  /** Since when a version of a service has had more tasks than replicas. */
  public static final Kind<Instant> TOO_MANY_TASKS =
      Kind.since("TOO_MANY_TASKS", Duration.ofHours(1));

  public void repeat(ClusterState state, Guard guard) {
    Set<String> found = new HashSet<>();
    for (Service service : state.services()) {
      if (hasTooMany(service, state.tasksOf(service))
          && state.writes().allow(service, Write.REPEATED_SCALE_DOWN)) {
        String key = service.id() + "#" + service.version();
        found.add(key);
        if (state.memory().hasLasted(ClusterState.MINUTE, TOO_MANY_TASKS, key)
            && !hasTaskOnDrainedNode(state, service)) {
          guard.run(Subject.of(service), () -> repeat(state, service));
        }
      }
    }
    state.memory().retain(TOO_MANY_TASKS, found::contains);
  }

  /** This pass may have drained the node since it read the tasks. */
  private static boolean hasTaskOnDrainedNode(ClusterState state, Service service) {
    return state.tasksOf(service).stream()
        .filter(Task::isActive)
        .flatMap(it -> it.node().flatMap(state::node).stream())
        .anyMatch(it -> it.availability() == Node.Availability.DRAIN);
  }

  /** While a task is starting, Swarm might keep it in place of one that runs. */
  private static boolean hasTooMany(Service service, List<Task> tasks) {
    List<Task> active = tasks.stream().filter(Task::isActive).toList();
    return active.size() > service.replicas().orElse(Integer.MAX_VALUE)
        && active.stream().allMatch(it -> it.isRunning() || it.awaitsNextRun() || it.isPending())
        && active.stream().map(Task::slot).distinct().count() > service.replicas().getAsInt();
  }

  private void repeat(ClusterState state, Service service) {
    String why = "it has more tasks than replicas, so Swarm is asked again to remove them";
    journals
        .writer(DecisionKind.CONTROLLER)
        .record(Subject.of(service), Outcome.DONE, why, Map.of());
    state.swarm().removeSurplusTasks(service);
  }
}
