package dev.apiarist.cli.stack.plan;

import dev.apiarist.cli.stack.engine.Changes;
import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.files.WantedService;
import dev.apiarist.cli.stack.release.OldFaults;
import dev.apiarist.cli.stack.release.Release;
import dev.apiarist.cli.stack.watch.Expectation;
import dev.apiarist.cli.stack.watch.Expectation.Change;
import dev.apiarist.cli.stack.watch.Failure;
import dev.apiarist.cli.stack.watch.Progress;
import dev.apiarist.cluster.TaskError;
import dev.apiarist.cluster.Workload;
import dev.apiarist.cluster.Workload.Kind;
import dev.apiarist.cluster.change.DataPin;
import dev.apiarist.cluster.load.Sleep;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Chooses the step that brings one service to a specification, for a deployment or a rollback.
 *
 * @param good the last release that is known to work, or the target of the rollback
 * @param isRollback a rollback continues after a failure
 * @param refused receives the reason if the step must not be taken
 */
record ServicePlanner(
    Situation situation, Optional<Release> good, boolean isRollback, Consumer<Failure> refused) {
  Step plan(WantedService asked) {
    // The data may have moved since a release saved its pin.
    WantedService wanted =
        new WantedService(asked.spec().withoutPin(), asked.login(), asked.dependsOn());
    Kind kind = situation.history().kindOf(wanted.spec(), good, situation.state());
    Optional<LiveService> live = situation.live(wanted.spec());
    if (live.isEmpty() || wanted.isMigration()) {
      return create(wanted, kind);
    }
    Spec spec =
        isIdleScheduledJob(live.get()) && !isRollback ? forNewTasks(wanted, kind) : wanted.spec();
    Changes changes = situation.merger().changes(spec, live.get());
    return changes.isEmpty() && !situation.pins().givesUpData(live.get())
        ? unchanged(wanted, live.get(), kind)
        : update(wanted, live.get(), kind, changes);
  }

  /** A write neither runs it nor waits for it, so it can lose its health check at once. */
  private static boolean isIdleScheduledJob(LiveService live) {
    return live.service().isScheduled() && !live.service().hasScheduledRun();
  }

  /**
   * Switches the health check of a job's image off, and any health check of a migration. A server's
   * check would stop the job half-way, perhaps with exit status 0. The change would run a finished
   * job again, so it is only for writes that replace the tasks anyway.
   */
  private static Spec forNewTasks(WantedService wanted, Kind kind) {
    // The tasks of a service from version 0.4 may have shown that it is a server.
    boolean isJob =
        wanted.spec().isJobWithHealthCheckOfImage() && kind != Kind.SERVER && kind != Kind.WORKER;
    return isJob || wanted.isMigration() ? wanted.spec().withoutHealthCheck() : wanted.spec();
  }

  private Step create(WantedService wanted, Kind kind) {
    Spec spec = situation.pins().place(forNewTasks(wanted, kind), true);
    Spec next = situation.complete(spec);
    refuse(wanted, new SpecChecks(situation).refusalOfWrite(next));
    boolean failsRelease = wanted.isMigration() || !oldFaults().includeRemoved(wanted.spec(), kind);
    Expectation expected = expect(wanted, kind, Change.CREATE, failsRelease);
    if (!wanted.isMigration()) {
      refuseForData(
          wanted,
          situation
              .pins()
              .obstacle(next.service(), true)
              .or(() -> situation.volumes().riskOfReturn(next)));
      return new Step.Write(spec, wanted.login(), false, expected, "will be created");
    }
    refuse(wanted, situation.volumes().riskOfMigration(next));
    return new Step.Write(
        spec, wanted.login(), false, expected, "will run " + next.image().brief());
  }

  private Step update(WantedService wanted, LiveService live, Kind kind, Changes changes) {
    // Swarm overlooks the new ports of a task whose constraints have changed (IsTaskDirty).
    boolean isForced =
        !changes.affectsContainers() && (changes.affectsEndpoint() || isGivenUp(live, kind));
    boolean getsNewTasks =
        isForced
            || changes.affectsContainers()
            || live.service().isJob()
            || kind == Kind.SCHEDULED_JOB;
    boolean mayAddPin = isForced || restarts(wanted, live, changes) || survivesPin(wanted, live);
    Spec spec =
        situation.pins().place(getsNewTasks ? forNewTasks(wanted, kind) : wanted.spec(), mayAddPin);
    Spec next = situation.complete(spec);
    Changes withPin = live.spec().changesTo(next);
    boolean restarts = isForced || restarts(wanted, live, withPin);
    refuse(wanted, new SpecChecks(situation).refusalOfWrite(next));
    refuseForData(
        wanted,
        situation
            .pins()
            .obstacle(next.service(), restarts || !live.hasContainerAtWork())
            .or(() -> situation.volumes().risk(next, live, restarts))
            .or(() -> situation.volumes().riskOfReturn(next)));
    Change change = withPin.affectsTasks() ? orRestore(Change.UPDATE, kind) : Change.START;
    boolean keepsLogin = !restarts && !withPin.affectsTasks() && mustKeepLogin(live);
    return new Step.Write(
        spec,
        keepsLogin ? "" : wanted.login(),
        isForced,
        expect(wanted, kind, change, !keepsOldFault(wanted, live)),
        describeUpdate(live, next, restarts));
  }

  /** Whether a new login alone could restart a task, as one that has got its pin while it ran. */
  private static boolean mustKeepLogin(LiveService live) {
    return DataPin.of(live.service()).isPresent()
        && live.hasContainerAtWork()
        && !live.survivesNewLogin();
  }

  /** Swarm keeps a task whose constraints change, unless its login differs too. */
  private static boolean survivesPin(WantedService wanted, LiveService live) {
    return live.tasks().stream()
        .filter(it -> it.isDesired() && it.isRunning())
        .allMatch(it -> wanted.login().isEmpty() && live.service().hasPresentLogin(it));
  }

  private String describeUpdate(LiveService live, Spec next, boolean restarts) {
    boolean wakes = Sleep.of(live.service()).isPresent() && next.service().replicas().orElse(0) > 0;
    if (wakes && live.spec().changesTo(next).isOnlyScaling()) {
      return "is unchanged, and will wake";
    }
    if (situation.pins().givesUpData(live) && DataHomes.pinnedNode(next.service()).isEmpty()) {
      return "will no longer wait for its node, which is gone";
    }
    String verb = restarts ? "will restart: " : "will change: ";
    return (isRollback ? "will be restored: " : verb) + live.spec().describeChangesTo(next);
  }

  private boolean keepsOldFault(WantedService wanted, LiveService live) {
    return isReleased(live) && oldFaults().isAsReleased(wanted.spec()) && situation.hasFault(live);
  }

  private OldFaults oldFaults() {
    return new OldFaults(situation.history(), situation.state(), situation.merger());
  }

  /** Without a new login, tasks stay on nodes that meet the new constraints. */
  private static boolean restarts(WantedService wanted, LiveService live, Changes changes) {
    boolean replacesTasks =
        wanted.login().isEmpty()
            ? changes.affectsContainers() || changes.affectsEndpoint()
            : changes.affectsTasks();
    return live.service().isJob() || (replacesTasks && !live.service().isScheduled());
  }

  private Step unchanged(WantedService wanted, LiveService live, Kind kind) {
    if (isInDoubt(live, kind)) {
      return new Step.Keep(
          live.spec(),
          "",
          expect(wanted, Kind.SERVER, Change.NONE, false),
          "is unchanged and has exited. It may be a job, so it will not be started again");
    }
    Progress progress = situation.progress(live, kind);
    boolean isReleased =
        isReleased(live)
            && (isRollback || good.orElseThrow().has(wanted.spec(), situation.merger()));
    boolean failsRelease = !hasOldFault(live, isReleased, progress);
    Optional<String> retry = reasonToRetry(wanted, live, kind, progress);
    if (retry.isPresent()) {
      boolean isForced = isGivenUp(live, kind);
      Spec spec =
          situation
              .pins()
              .place(
                  isForced || live.service().isJob() ? forNewTasks(wanted, kind) : wanted.spec(),
                  true);
      Optional<String> risk = situation.volumes().risk(situation.complete(spec), live, true);
      if (risk.isPresent()) {
        return new Step.Keep(
            live.spec(),
            "",
            expect(wanted, kind, Change.NONE, false),
            "is unchanged, and will not be tried again: " + risk.get());
      }
      return new Step.Write(
          spec,
          wanted.login(),
          isForced,
          expect(wanted, kind, orRestore(Change.START, kind), failsRelease),
          "is unchanged, and will be tried again: " + retry.get());
    }
    Expectation expected =
        expect(wanted, kind, changeUnderWay(live, kind, isReleased), failsRelease);
    return new Step.Keep(live.spec(), wanted.login(), expected, describe(live, progress));
  }

  private boolean hasOldFault(LiveService live, boolean isReleased, Progress progress) {
    return isReleased
        ? !progress.isDone() && oldFaults().includeReleased(live)
        : oldFaults().includeUnreleased(live);
  }

  private Optional<String> reasonToRetry(
      WantedService wanted, LiveService live, Kind kind, Progress progress) {
    if (isGivenUp(live, kind)) {
      return Optional.of("Swarm no longer restarts it");
    }
    boolean lacksImage =
        !progress.isDone()
            && Workload.lastEnded(live.currentTasks().toList())
                .filter(task -> task.failedBy(TaskError.PULL_REFUSED))
                .isPresent();
    if (lacksImage && !wanted.login().isEmpty()) {
      return Optional.of("its nodes may need your login");
    }
    boolean isAbandoned =
        isReleased(live)
            ? isRollback && live.hasForgottenTask()
            : !live.service().isUpdating() && live.hasOutdatedTask();
    return Optional.of("its update has stopped")
        .filter(_ -> isAbandoned || progress.isSafeToResume(live));
  }

  private boolean isReleased(LiveService live) {
    return good.filter(it -> situation.runs(live, it)).isPresent();
  }

  /**
   * Whether it was released as a server or has run like one, and has since ended as a job would.
   */
  private boolean isInDoubt(LiveService live, Kind kind) {
    if (!isReleased(live)) {
      return kind == Kind.SERVER_OR_JOB && live.mayBeStoppedServer(situation.watch());
    }
    return (kind == Kind.SERVER || kind == Kind.SERVER_OR_JOB)
        && live.workload().mayBeFinishedJob();
  }

  private static boolean isGivenUp(LiveService live, Kind kind) {
    return kind != Kind.SCHEDULED_JOB && live.neededTasks() > 0 && live.givenUp(kind).isPresent();
  }

  private Change changeUnderWay(LiveService live, Kind kind, boolean isReleased) {
    if (live.isUpdateInProgress()) {
      return live.isReverted() ? Change.START : orRestore(Change.UPDATE, kind);
    }
    Change change = isReleased ? Change.NONE : Change.START;
    return live.service().isUpdating() ? orRestore(change, kind) : change;
  }

  /** A rollback does not give up at the first failure. But a further write would repeat a job. */
  private Change orRestore(Change change, Kind kind) {
    return switch (kind) {
      case SERVER, WORKER, SERVER_OR_JOB -> isRollback ? Change.RESTORE : change;
      case JOB, REPEATING_JOB, SCHEDULED_JOB -> change;
    };
  }

  private static String describe(LiveService live, Progress progress) {
    if (live.isUpdateInProgress()) {
      return "is still updating";
    }
    return progress.isDone() ? "is unchanged" : "is unchanged, and has yet to show that it works";
  }

  private Expectation expect(WantedService wanted, Kind kind, Change change, boolean failsRelease) {
    return new Expectation(kind, change, wanted.dependsOn(), failsRelease && !isRollback);
  }

  /** A rollback is urgent, so it goes on. */
  private void refuseForData(WantedService wanted, Optional<String> reason) {
    if (!isRollback) {
      refuse(wanted, reason);
    }
  }

  private void refuse(WantedService wanted, Optional<String> reason) {
    reason.ifPresent(it -> refused.accept(new Failure(wanted.name(), it)));
  }
}
