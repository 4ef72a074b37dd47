package dev.apiarist.cli.stack.release;

import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.engine.SpecMerger;
import dev.apiarist.cli.stack.engine.StackState;
import dev.apiarist.cluster.Workload.Kind;
import java.util.Optional;

/**
 * Says which faults are older than a deployment. Such a fault must not undo the fix of another
 * service.
 *
 * <p>Swarm lists too few tasks to show when failures began, so each release saves the answer: see
 * {@link Release.Entry}.
 */
public record OldFaults(History history, StackState state, SpecMerger merger) {
  /**
   * Whether the fault of a service in its released version is old. A failed release that is not
   * rolled back may cause it.
   */
  public boolean includeReleased(LiveService live) {
    return history.releases().stream()
        .limit(1)
        .noneMatch(it -> it.hasFailedFor(live.name()) && isRunning(it));
  }

  /** Scheduled jobs are written last, so a failed release has left them out. */
  private boolean isRunning(Release failed) {
    return state.services().values().stream()
        .filter(it -> failed.find(it.name()).isPresent() && !it.service().isScheduled())
        .allMatch(it -> failed.isRunBy(it, merger));
  }

  /**
   * The same for a version that no successful release has. An unfinished release may have added the
   * service, or given its secrets their versions.
   */
  public boolean includeUnreleased(LiveService live) {
    Optional<Release> good = history.lastSuccess();
    if (good.flatMap(it -> it.find(live.name())).isEmpty()) {
      return good.isPresent() && live.expectsNoNode(state);
    }
    // A server may crash because its secret has another content. A good job keeps its secrets.
    return isAsReleased(live.spec())
        && (live.expectsNoNode(state) || history.kindOf(live.spec(), good, state) == Kind.JOB);
  }

  /** A deployment removes a job that has failed. That does not make the job new to the next one. */
  public boolean includeRemoved(Spec wanted, Kind kind) {
    return (kind == Kind.JOB || kind == Kind.REPEATING_JOB)
        && isAsReleased(wanted)
        && history.releases().stream()
            .flatMap(it -> it.find(wanted.name()).stream())
            .filter(it -> isAsIn(it, wanted))
            .limit(1)
            .anyMatch(Release.Entry::hasOldFault);
  }

  /** Whether it equals its last released version, except that plain secrets get versions. */
  public boolean isAsReleased(Spec spec) {
    return history
        .successes()
        .flatMap(it -> it.find(spec.name()).stream())
        .limit(1)
        .anyMatch(it -> isAsIn(it, spec));
  }

  private boolean isAsIn(Release.Entry saved, Spec spec) {
    return merger.areSame(spec.withPlainSecretsOf(saved.spec()), saved.spec());
  }
}
