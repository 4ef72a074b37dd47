package dev.apiarist.controller.job;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Task;
import dev.apiarist.pass.ClusterState;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** Reads the logs of failed runs during one pass. A log that cannot be read stops no job. */
final class RunLogReader {
  /** Each read can hang until its timeout: https://github.com/moby/moby/issues/38640 */
  private static final Duration TIME_PER_PASS = Duration.ofSeconds(15);

  private final ClusterState state;
  private final InstantSource clock;
  private Duration spent = Duration.ZERO;

  RunLogReader(ClusterState state, InstantSource clock) {
    this.state = state;
    this.clock = clock;
  }

  RunLog read(Run run, Optional<Task> task) {
    if (task.isEmpty()) {
      return missing(run, "Swarm had no task of it");
    }
    if (task.get().container().isEmpty()) {
      return missing(run, "it had no container");
    }
    if (task.get().node().flatMap(state::node).filter(Node::isReady).isEmpty()) {
      return missing(run, "its node was unreachable");
    }
    return spent.compareTo(TIME_PER_PASS) < 0
        ? request(run, task.get())
        : missing(run, "the logs of other failed runs took too long to read");
  }

  private RunLog request(Run run, Task task) {
    Instant start = clock.instant();
    try {
      return RunLog.of(run.at(), state.swarm().log(task, RunLog.MAX_LINES));
    } catch (DependencyException failed) {
      return missing(run, "Docker did not return them: " + failed.reason());
    } finally {
      spent = spent.plus(Duration.between(start, clock.instant()));
    }
  }

  private static RunLog missing(Run run, String why) {
    return new RunLog(run.at(), List.of(), why);
  }
}
