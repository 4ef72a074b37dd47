package dev.apiarist.service;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Service.UpdateStatus;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.EvacuationConstraints;
import dev.apiarist.cluster.change.ServiceWrites.Write;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.Guard;
import dev.apiarist.store.Subject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Removes the placement constraints that earlier versions of Apiarist added to services.
 *
 * <p>Swarm replaces running tasks that started with other constraints and with another registry
 * login than their service has now (moby/swarmkit {@code manager/orchestrator/task.go}). Engines do
 * not show the login, so a constraint is only removed when that cannot happen.
 */
public final class ConstraintCleanup {
  private ConstraintCleanup() {}

  public static void run(ClusterState state, Guard guard) {
    for (Service service : state.services()) {
      Set<String> removable = removable(service, state.tasksOf(service));
      if (!removable.isEmpty() && mayWrite(state, service)) {
        guard.run(Subject.of(service), () -> state.swarm().removeConstraints(service, removable));
      }
    }
  }

  /** Only the constraints of an evacuation do harm while they stay. */
  private static boolean mayWrite(ClusterState state, Service service) {
    return EvacuationConstraints.of(service.labels()).isPresent()
        || state.writes().allow(service, Write.CONSTRAINT_CLEANUP);
  }

  private static Set<String> removable(Service service, List<Task> tasks) {
    Optional<EvacuationConstraints> evacuation = EvacuationConstraints.of(service.labels());
    if (evacuation.isPresent()) {
      // These constraints are minutes old, so the tasks have started with the present login.
      return !service.isUpdating() || isUpdateStuck(service, tasks)
          ? evacuation.get().constraints()
          : Set.of();
    }
    return service.constraints().contains(EvacuationConstraints.EVERYWHERE)
            && tasks.stream().filter(Task::isDesired).allMatch(task -> isKept(service, task))
        ? Set.of(EvacuationConstraints.EVERYWHERE)
        : Set.of();
  }

  /** Whether an evacuation waits in vain, because Swarm has no place for the new tasks. */
  private static boolean isUpdateStuck(Service service, List<Task> tasks) {
    return service.updateStatus() == UpdateStatus.IN_PROGRESS
        && tasks.stream().anyMatch(Task::hasNoSuitableNode)
        && tasks.stream()
            .filter(Task::isDesired)
            .allMatch(task -> task.isRunning() || task.hasNoSuitableNode());
  }

  /** Whether a task keeps running without the constraint. */
  private static boolean isKept(Service service, Task task) {
    List<String> rest = new ArrayList<>(service.constraints());
    rest.remove(EvacuationConstraints.EVERYWHERE);
    boolean startedWithout = task.revision().template().requirements().constraints().equals(rest);
    return startedWithout || service.hasPresentLogin(task);
  }
}
