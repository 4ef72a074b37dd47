package dev.apiarist.cli.stack.plan;

import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.engine.SpecMerger;
import dev.apiarist.cli.stack.engine.StackState;
import dev.apiarist.cli.stack.release.History;
import dev.apiarist.cli.stack.release.Release;
import dev.apiarist.cli.stack.watch.Expectation.Change;
import dev.apiarist.cli.stack.watch.Progress;
import dev.apiarist.cli.stack.watch.ProgressCheck;
import dev.apiarist.cluster.Workload.Kind;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What a plan starts from.
 *
 * @param allServices those of all stacks, without their tasks
 * @param watch how long a task must run at least
 * @param allowsEmptyVolumes whether a service may leave its local volume behind
 */
public record Situation(
    String stack,
    StackState state,
    List<LiveService> allServices,
    History history,
    SpecMerger merger,
    Duration watch,
    boolean allowsEmptyVolumes) {
  public Situation with(History other) {
    return new Situation(stack, state, allServices, other, merger, watch, allowsEmptyVolumes);
  }

  Optional<LiveService> live(Spec spec) {
    return state.find(spec.name());
  }

  /** Returns the specification as it would be written now. Checks must see only this one. */
  public Spec complete(Spec spec) {
    return merger.next(spec, live(spec));
  }

  /** Whether the service is new, or would change in more than its replicas. */
  boolean changes(Spec spec) {
    return live(spec).filter(it -> merger.runs(it, spec)).isEmpty();
  }

  boolean takesOver(Spec spec, LiveService other) {
    return spec.takesOver(other.spec(), live(spec).map(LiveService::spec));
  }

  boolean runs(LiveService live, Release release) {
    return release.isRunBy(live, merger);
  }

  public Kind kindOf(Spec spec) {
    return history.kindOf(spec, history.lastSuccess(), state);
  }

  Progress progress(LiveService live, Kind kind) {
    return ProgressCheck.asItIs(live, kind, Change.NONE, watch, state.now());
  }

  /** Whether the service serves, or has done its work. */
  public boolean works(LiveService live) {
    return progress(live, kindOf(live.spec())).isDone();
  }

  /** Like {@link #hasFault}, but a job does not count. */
  public boolean isBroken(LiveService live) {
    return kindOf(live.spec()) != Kind.JOB && hasFault(live);
  }

  /** Whether it does not work, and is not merely starting. */
  boolean hasFault(LiveService live) {
    Kind kind = kindOf(live.spec());
    return !works(live) && (live.lacksNode() || live.currentTasks().anyMatch(kind::isFailure));
  }

  LocalVolumes volumes() {
    return new LocalVolumes(state, allowsEmptyVolumes);
  }

  DataPins pins() {
    return new DataPins(this);
  }
}
