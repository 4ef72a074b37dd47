package dev.apiarist.cli.stack;

import dev.apiarist.cli.access.Terminal;
import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.engine.SpecMerger;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cli.stack.engine.SwarmException;
import dev.apiarist.cli.stack.plan.Step;
import dev.apiarist.cli.stack.release.History;
import dev.apiarist.cli.stack.watch.TaskTexts;
import dev.apiarist.cli.stack.watch.Waiter;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Workload.Kind;
import java.util.Optional;

/** Writes and removes services, despite other writers and lost answers. It stops no running job. */
record ServiceWriter(Swarm swarm, SpecMerger merger, History history, Waiter waiter, Terminal out) {
  private static final int ATTEMPTS = 10;

  /**
   * Creates or updates a service, and returns its specification as Swarm has stored it.
   *
   * @param known the service as it was last read
   * @throws SwarmException when Swarm refuses
   */
  Spec write(Step.Write step, Optional<LiveService> known) {
    Kind kind = step.expected().kind();
    Optional<LiveService> live =
        known.filter(it -> hasRuns(it, kind)).isPresent()
            ? awaitEndOfRun(step.subject(), kind)
            : known;
    long forced = live.map(it -> it.spec().forcedUpdates() + (step.isForced() ? 1 : 0)).orElse(0L);
    boolean isInDoubt = false;
    for (int attempt = 1; ; attempt++) {
      Spec next = next(step.spec(), live, forced);
      try {
        swarm.write(live, next, step.login()).forEach(out::line);
        return restartWaitingRun(live, stored(next));
      } catch (SwarmException failed) {
        isInDoubt |= failed.isInDoubt();
        // A second write would run a job again.
        if (isInDoubt && hasArrived(next, live)) {
          return restartWaitingRun(live, next);
        }
        pauseOrThrow(step.subject(), failed, attempt);
        live = awaitEndOfRun(step.subject(), kind);
      }
    }
  }

  private Spec next(Spec wanted, Optional<LiveService> live, long forcedUpdates) {
    Spec merged = merger.next(wanted, live);
    Spec next = merged.withForcedUpdates(Math.max(forcedUpdates, merged.forcedUpdates()));
    if (next.service().isScheduled()
        && live.filter(it -> it.hasWaitingRun() && it.spec().changesTo(next).affectsTasks())
            .isPresent()) {
      // In an update, Swarm would take a short run for a failure, and could roll the service back.
      return next.withReplicas(0);
    }
    return live.filter(it -> it.service().isUpdating() && it.spec().changesTo(next).isEmpty())
        .map(next::resuming)
        .orElse(next);
  }

  /** Starts the run again if the write has removed a waiting one, and returns what was written. */
  private Spec restartWaitingRun(Optional<LiveService> before, Spec written) {
    if (written.service().isScheduled() && !written.service().hasScheduledRun()) {
      before
          .filter(LiveService::hasWaitingRun)
          .ifPresent(new WaitingRun(swarm, waiter, out)::restart);
    }
    return written;
  }

  /** Removes a service, if it exists. */
  void remove(String name, Kind kind) {
    for (int attempt = 1; ; attempt++) {
      try {
        awaitEndOfRun(name, kind).ifPresent(swarm::remove);
        return;
      } catch (SwarmException failed) {
        pauseOrThrow(name, failed, attempt);
      }
    }
  }

  /** Returns the service, once a write would not stop one of its runs. */
  Optional<LiveService> awaitEndOfRun(String name, Kind kind) {
    while (true) {
      Optional<LiveService> live = waiter.read(() -> swarm.findWithTasks(name));
      if (!waitsForRun(live, kind)) {
        return live;
      }
      waiter.pause();
    }
  }

  /** Whether a write would stop a run. It then shows that the command waits. */
  boolean waitsForRun(Optional<LiveService> live, Kind kind) {
    Optional<String> run = live.filter(it -> hasRuns(it, kind)).flatMap(ServiceWriter::describeRun);
    run.ifPresent(it -> waiter.waitFor(live.orElseThrow().name(), it));
    return run.isPresent();
  }

  private boolean hasRuns(LiveService live, Kind kind) {
    Service service = live.service();
    return service.isScheduled()
        || service.isJob()
        || switch (kind) {
          case JOB -> mayFinish(live) && !service.restartsCompletedTasks();
          // A server can have a long restart delay too.
          case REPEATING_JOB -> service.isRepeatingJob(live.tasks());
          case SERVER, WORKER, SERVER_OR_JOB, SCHEDULED_JOB -> false;
        };
  }

  private boolean mayFinish(LiveService live) {
    return live.service().mayFinish()
        || history.observedKind(live.spec()).equals(Optional.of(Kind.JOB));
  }

  private static Optional<String> describeRun(LiveService live) {
    if (live.service().hasScheduledRun()) {
      return Optional.of(
              "its scheduled run has not ended. To stop it: docker service scale --detach %s=0"
                  .formatted(live.name()))
          .filter(_ -> !live.hasWaitingRun());
    }
    return Optional.of(
            "its run has not ended. To stop it: docker service rm "
                + live.name()
                + TaskTexts.ifServer(live.service()))
        .filter(_ -> live.hasContainerAtWork());
  }

  /** An engine drops the fields that it does not know. A later write is none of ours. */
  private Spec stored(Spec written) {
    return waiter
        .read(() -> swarm.find(written.name()))
        .filter(it -> !it.isReverted())
        .map(LiveService::spec)
        .filter(it -> it.image().equals(written.image()))
        .orElse(written);
  }

  private boolean hasArrived(Spec next, Optional<LiveService> before) {
    long version = before.map(it -> it.service().version()).orElse(-1L);
    return waiter
        .read(() -> swarm.find(next.name()))
        .filter(
            it ->
                it.service().version() != version
                    && it.spec().forcedUpdates() == next.forcedUpdates())
        .filter(it -> merger.changes(next, it).isEmpty())
        .isPresent();
  }

  /** Swarm frees a port a moment after the write that gives it up. */
  private void pauseOrThrow(String name, SwarmException failed, int attempt) {
    boolean isStale = failed.code() == ErrorCode.STALE_VERSION;
    if (attempt == ATTEMPTS
        || !(isStale || failed.isInDoubt() || failed.reason().contains("is already in use"))) {
      throw failed;
    }
    if (!isStale) {
      waiter.waitFor(name, "Swarm has not taken the change yet");
      waiter.pause();
    }
  }
}
