package dev.apiarist.cli.stack.release;

import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.SpecMerger;
import dev.apiarist.cli.stack.engine.StackState;
import dev.apiarist.cli.stack.files.WantedStack;
import dev.apiarist.cli.stack.watch.Expectation.Change;
import dev.apiarist.cli.stack.watch.ProgressCheck;
import dev.apiarist.cluster.Workload;
import dev.apiarist.cluster.Workload.Kind;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Finds a release that runs, but that no command has seen succeed. Docker's own command may have
 * deployed it, or Swarm may have finished a detached deployment. A rollback should return to it.
 */
public record RunningRelease(History history, StackState state, SpecMerger merger, Duration watch) {
  /** Returns the release to save before these files are deployed, if any. */
  public Optional<Release> find(WantedStack wanted) {
    if (history.unfinished().isPresent() && !changesWork()) {
      return Optional.empty();
    }
    Optional<Release> finished =
        history.pending().filter(it -> !repeats(wanted, it) && hasFinished(it));
    boolean isWhole = finished.isPresent() || hasRecovered(wanted);
    Map<String, Release.Entry> entries = new TreeMap<>();
    boolean isNew = false;
    for (LiveService live : services().toList()) {
      boolean isFound =
          !isInLastSuccess(live) && ((isWhole && works(live)) || isGoodChangeByHand(live));
      isNew |= isFound;
      (isFound ? Optional.of(entry(live)) : saved(live))
          .ifPresent(it -> entries.put(live.name(), it));
    }
    if (!isNew) {
      return Optional.empty();
    }
    Release.Origin origin =
        finished.map(Release::origin).orElse(new Release.Origin(state.now(), "", false, false));
    long number = finished.map(Release::number).orElse(history.nextNumber());
    return Optional.of(new Release(number, Release.State.SUCCEEDED, origin, entries));
  }

  private Stream<LiveService> services() {
    return state.services().values().stream().filter(it -> !Workload.isMigration(it.service()));
  }

  /** An old fault must not make a rollback skip the versions that serve. */
  private boolean changesWork() {
    OldFaults oldFaults = new OldFaults(history, state, merger);
    return services()
        .allMatch(it -> isInLastSuccess(it) || oldFaults.includeUnreleased(it) || works(it));
  }

  /**
   * Whether an unchanged service fails, and worked before. A job only runs again if it had failed
   * already.
   */
  private boolean mayBeBrokenBy(Release pending, LiveService live) {
    Kind kind = kind(live);
    return isInLastSuccess(live)
        && kind != Kind.JOB
        && live.currentTasks().anyMatch(kind::isFailure)
        && !works(live)
        && !live.expectsNoNode(state)
        && pending.find(live.name()).filter(Release.Entry::hasOldFault).isEmpty();
  }

  /** Scheduled jobs are written last, so a command that has timed out has left them out. */
  private boolean hasFinished(Release pending) {
    return !pending.origin().hasCheck()
        && changesWork()
        && services().noneMatch(it -> mayBeBrokenBy(pending, it))
        && pending.services().values().stream()
            .map(Release.Entry::spec)
            .filter(it -> !it.service().isScheduled())
            .allMatch(
                spec -> state.find(spec.name()).filter(it -> merger.runs(it, spec)).isPresent());
  }

  /** A first deployment that has failed, and works by now, is a better target than none. */
  private boolean hasRecovered(WantedStack wanted) {
    return history.lastSuccess().isEmpty()
        && history.releases().stream()
            .limit(1)
            .anyMatch(it -> !repeats(wanted, it) && hasFinished(it));
  }

  /** A service that does not work keeps its saved version. */
  private boolean isGoodChangeByHand(LiveService live) {
    boolean serves = works(live) && !live.spec().runsPlaceholder();
    return !isUnproven(live) && (serves || saved(live).isEmpty());
  }

  private boolean isUnproven(LiveService live) {
    return !isInLastSuccess(live)
        && history.releases().stream()
            .anyMatch(it -> !it.hasSucceeded() && it.isRunBy(live, merger));
  }

  private boolean isInLastSuccess(LiveService live) {
    return history.lastSuccess().filter(it -> it.isRunBy(live, merger)).isPresent();
  }

  /** A deployment that repeats an unfinished one will judge it. */
  private boolean repeats(WantedStack wanted, Release pending) {
    return wanted.services().values().stream()
        .allMatch(it -> it.isMigration() || pending.has(it.spec(), merger));
  }

  private boolean works(LiveService live) {
    Kind kind = kind(live);
    if (kind == Kind.SERVER_OR_JOB && live.mayBeStoppedServer(watch)) {
      return false;
    }
    Change change = kind == Kind.JOB && !isInLastSuccess(live) ? Change.START : Change.NONE;
    return ProgressCheck.asItIs(live, kind, change, watch, state.now()).isDone();
  }

  /** The tasks of a service that was deployed in another way are all the evidence there is. */
  private Kind kind(LiveService live) {
    return saved(live).isEmpty() && !isUnproven(live) && history.observedKind(live.spec()).isEmpty()
        ? new Workload(live.service(), live.tasksOf(live.spec()))
            .kind(Optional.empty(), state.now())
        : history.kindOf(live.spec(), history.lastSuccess(), state);
  }

  private Release.Entry entry(LiveService live) {
    return new Release.Entry(
        live.spec().awake(),
        Optional.of(kind(live)).filter(_ -> works(live)),
        saved(live).map(Release.Entry::dependsOn).orElse(Set.of()),
        !works(live));
  }

  private Optional<Release.Entry> saved(LiveService live) {
    return history.lastSuccess().flatMap(it -> it.find(live.name()));
  }
}
