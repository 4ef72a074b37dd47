package dev.apiarist.cli.stack;

import dev.apiarist.cli.access.Terminal;
import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cli.stack.engine.SwarmException;
import dev.apiarist.cli.stack.watch.Waiter;
import dev.apiarist.cluster.Task;
import java.util.List;
import java.util.Optional;

/**
 * Replaces a scheduled run that was waiting for a node. The controller reports one that is lost.
 */
record WaitingRun(Swarm swarm, Waiter waiter, Terminal out) {
  /** Swarm deletes a task without a node within a second. Until then, the task keeps its slot. */
  private static final int LOOKS = 20;

  /**
   * Scales a job to 1 again.
   *
   * @param before the job with its waiting run, before it was written without a replica
   */
  void restart(LiveService before) {
    List<String> waiting = before.tasks().stream().filter(Task::isDesired).map(Task::id).toList();
    for (int look = 0; look < LOOKS; look++) {
      Optional<LiveService> live = waiter.read(() -> swarm.findWithTasks(before.name()));
      if (live.isEmpty() || live.get().service().hasScheduledRun()) {
        return;
      }
      List<Task> left =
          live.get().tasks().stream().filter(it -> waiting.contains(it.id())).toList();
      if (left.isEmpty()) {
        start(live.get());
        return;
      }
      if (left.stream().anyMatch(it -> it.node().isPresent())) {
        warn(before, "it has got a node at the last moment, and may have begun");
        return;
      }
      waiter.waitFor(before.name(), "its waiting run is being replaced");
      waiter.pause();
    }
    warn(before, "Swarm has not removed its task");
  }

  /** One attempt only, because a second one could run the job twice. */
  private void start(LiveService live) {
    try {
      swarm.write(Optional.of(live), live.spec().withReplicas(1), "").forEach(out::line);
      out.line(live.name() + ": its waiting run now has the new version");
    } catch (SwarmException failed) {
      warn(live, "Swarm has not confirmed its start");
    }
  }

  private void warn(LiveService job, String why) {
    out.line(
        "warning: %1$s: its waiting run may be lost, because %2$s. To run it: docker service scale --detach %1$s=1"
            .formatted(job.name(), why));
  }
}
