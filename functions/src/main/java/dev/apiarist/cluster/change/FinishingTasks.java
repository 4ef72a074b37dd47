package dev.apiarist.cluster.change;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the long jobs that a write of their service would interrupt. Optional writes wait for them.
 *
 * <p>Each write deletes the tasks of slots that have no active task (moby/swarmkit {@code
 * manager/orchestrator/replicated/services.go}). Their engines then stop them anew ({@code
 * agent/worker.go}: {@code closeManager}), and some workers abandon a job at the second signal.
 */
public record FinishingTasks(SwarmState swarm, Instant now) {
  /** The slot of a task that Swarm has deleted. It may still run, but no write reaches it. */
  public static final long DELETED_SLOT = Long.MAX_VALUE;

  /** Returns the task at risk whose grace period ends last. */
  public Optional<UnfinishedWork> atRisk(Service service) {
    if (service.mode() != Service.Mode.REPLICATED || !service.currentRevision().stopsSlowly()) {
      return Optional.empty();
    }
    List<Task> tasks = swarm.tasksOf(service.id());
    Set<Long> slotsInUse =
        tasks.stream().filter(Task::isActive).map(Task::slot).collect(Collectors.toSet());
    return tasks.stream()
        .filter(task -> task.slot() != DELETED_SLOT && !slotsInUse.contains(task.slot()))
        .flatMap(
            task ->
                task.graceEndsAt().stream().map(it -> new UnfinishedWork(task, service.name(), it)))
        .filter(it -> now.isBefore(it.until()) && isOnLiveNode(it.task()))
        .max(Comparator.comparing(UnfinishedWork::until));
  }

  /** Empty after a wait of one grace period, because further tasks may keep beginning to stop. */
  public Optional<UnfinishedWork> atRisk(Service service, Instant waitingSince) {
    return atRisk(service).filter(_ -> now.isBefore(waitingSince.plus(service.stopGracePeriod())));
  }

  private boolean isOnLiveNode(Task task) {
    return task.node().flatMap(swarm::node).filter(it -> it.state() != Node.State.DOWN).isPresent();
  }
}
