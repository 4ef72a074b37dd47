package dev.apiarist.controller.job;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Task;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.LongJobs;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The tasks of a scheduled job.
 *
 * @param present also those that have ended, and those that Swarm has deleted while they stop
 * @param downNode the node that is Down with one of these
 * @param hasAbandoned whether Swarm lists a further task that the job no longer waits for
 * @param writtenAt when the service last changed; only read if a waiting run has lost its task
 */
record JobTasks(
    List<Task> present,
    Optional<Node> downNode,
    boolean hasAbandoned,
    Optional<Instant> writtenAt) {
  /** By default, Apiarist has replaced a node of its own by then. Swarm would wait for a day. */
  private static final Duration ABANDON_AFTER = Duration.ofMinutes(15);

  static JobTasks read(ClusterState state, Service job, Run run, Instant now) {
    List<Task> tasks = new ArrayList<>(state.swarm().tasksOf(job.id()));
    state.tasksOf(job).stream().filter(LongJobs::isDeleted).forEach(tasks::add);
    boolean hasAbandoned = tasks.removeIf(it -> isAbandoned(state, it, now));
    Optional<Instant> writtenAt =
        run.state() == Run.State.WAITING && tasks.stream().noneMatch(Task::isDesired)
            ? state.swarm().scaledAt(job.id()).or(job::deployedAt)
            : Optional.empty();
    return new JobTasks(
        tasks,
        tasks.stream().flatMap(it -> downNodeOf(state, it).stream()).findAny(),
        hasAbandoned,
        writtenAt);
  }

  /** Apiarist terminates its own nodes, and so knows when their tasks have ended. */
  private static boolean isAbandoned(ClusterState state, Task task, Instant now) {
    return task.desiredState() == Task.State.REMOVE
        && downNodeOf(state, task)
            .filter(node -> node.instance().isEmpty())
            .flatMap(Node::updatedAt)
            .filter(now.minus(ABANDON_AFTER)::isAfter)
            .isPresent();
  }

  private static Optional<Node> downNodeOf(ClusterState state, Task task) {
    return task.node().flatMap(state::node).filter(it -> it.state() == Node.State.DOWN);
  }

  Optional<Task> newest() {
    return present.stream().max(Comparator.comparing(Task::created));
  }
}
