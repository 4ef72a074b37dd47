package dev.apiarist.cli.stack;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.release.History;
import dev.apiarist.cli.stack.release.Release;
import dev.apiarist.cli.stack.watch.Expectation;
import dev.apiarist.cli.stack.watch.Expectation.Change;
import dev.apiarist.cli.stack.watch.Failure;
import dev.apiarist.cli.stack.watch.TaskTexts;
import dev.apiarist.cli.stack.watch.Waiter;
import dev.apiarist.cluster.Workload;
import dev.apiarist.cluster.Workload.Kind;
import java.util.List;
import java.util.Optional;

/**
 * Removes the jobs that have failed in a deployment. Swarm would otherwise try them again, at the
 * latest when its leader changes, even with the restart condition {@code none}.
 *
 * @param good the release to which the stack returns
 */
record FailedJobs(Session session, History history, Execution execution, Optional<Release> good) {
  /** Removes those between two attempts. {@link #removeAll} reports any that stay. */
  void removeIdle() {
    Waiter waiter = session.waiter();
    for (LiveService job : find(waiter)) {
      // The rollback restores such a job.
      boolean isRestored =
          job.service().mayRepeat() && good.flatMap(it -> it.find(job.name())).isPresent();
      if (!job.hasContainerAtWork() && !isRestored) {
        var _ = remove(job, waiter);
      }
    }
  }

  /** Lets running attempts end first. Returns the jobs that could not be removed. */
  List<Failure> removeAll() {
    Waiter waiter = session.waiter();
    return find(waiter).stream().flatMap(it -> remove(it, waiter).stream()).toList();
  }

  /** Removes none, and says what will happen. */
  List<Failure> leave() {
    return find(session.waiter()).stream().map(it -> warning(it.name())).toList();
  }

  static Failure warning(String job) {
    return new Failure(
        job,
        "it has failed, and Swarm may run it again. To prevent that: docker service rm " + job);
  }

  private List<LiveService> find(Waiter waiter) {
    return waiter.read(session.swarm()::state).services().values().stream()
        .filter(it -> isDeployedJob(it) && hasFailed(it))
        .toList();
  }

  private boolean isDeployedJob(LiveService live) {
    Expectation expected = execution.expectations.get(live.name());
    Spec spec = execution.specs.get(live.name());
    return expected != null
        && spec != null
        && expected.change() != Change.NONE
        && isJob(live, expected)
        && session.merger().runs(live, spec);
  }

  /** A service that may be a server counts only between two attempts: it may run for ever. */
  private boolean isJob(LiveService live, Expectation expected) {
    return switch (expected.kind()) {
      case JOB -> true;
      case REPEATING_JOB -> !live.hasContainerAtWork();
      case SERVER_OR_JOB ->
          !live.hasContainerAtWork()
              && expected.change() == Change.CREATE
              && good.isPresent()
              && live.spec().storage().isEmpty();
      case SERVER, WORKER, SCHEDULED_JOB -> false;
    };
  }

  /** Whether the last attempt of one of its tasks has failed. */
  static boolean hasFailed(LiveService live) {
    return live.workload().slots().stream()
        .flatMap(it -> Workload.lastEnded(it).stream())
        .anyMatch(it -> live.isCurrent(it) && it.hasFailed());
  }

  private Optional<Failure> remove(LiveService job, Waiter waiter) {
    ServiceWriter writer =
        new ServiceWriter(session.swarm(), session.merger(), history, waiter, session.out());
    try {
      if (writer.awaitEndOfRun(job.name(), Kind.JOB).filter(FailedJobs::hasFailed).isPresent()) {
        writer.remove(job.name(), Kind.JOB);
        session
            .out()
            .line(
                job.name()
                    + " has failed, and is removed so that Swarm does not run it again"
                    + TaskTexts.ifServer(job.service()));
      }
      return Optional.empty();
    } catch (CommandException notRemoved) {
      return Optional.of(warning(job.name()));
    }
  }
}
