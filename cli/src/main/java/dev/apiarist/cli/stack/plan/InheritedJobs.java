package dev.apiarist.cli.stack.plan;

import dev.apiarist.cli.stack.engine.Changes;
import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.engine.Stored;
import dev.apiarist.cli.stack.files.WantedService;
import dev.apiarist.cli.stack.watch.TaskTexts;
import dev.apiarist.cluster.Workload;
import dev.apiarist.cluster.Workload.Kind;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Keeps a job from running again merely because its secrets get versions. Docker's command gives
 * secrets plain names, and Swarm does not reveal whether their content has changed.
 */
record InheritedJobs(Situation situation, Consumer<String> warnings) {
  /** Returns a job with its present secrets, if nothing else would make it run. */
  WantedService keepSecrets(WantedService wanted) {
    Optional<LiveService> live = situation.live(wanted.spec());
    if (wanted.isMigration() || live.isEmpty() || !hasRun(live.get(), wanted.spec())) {
      return wanted;
    }
    Spec plain = wanted.spec().withPlainSecretsOf(live.get().spec());
    if (!startsRun(wanted.spec(), live.get())
        || startsRun(plain, live.get())
        || hasNewContent(wanted.spec(), live.get().spec())) {
      return wanted;
    }
    warnings.accept(
        "%1$s: it is left with its present secrets, so that the job does not run again unless you change it or a shared secret. To run it now: docker service rm %1$s, and deploy again"
                .formatted(wanted.name())
            + TaskTexts.ifServer(plain.service()));
    return new WantedService(plain, wanted.login(), wanted.dependsOn());
  }

  /** Another version in the last release proves that a secret has changed. */
  private boolean hasNewContent(Spec wanted, Spec live) {
    Collection<String> plainNames = live.configsAndSecrets().values();
    return situation.history().lastSuccess().stream()
        .flatMap(it -> it.services().values().stream())
        .flatMap(it -> it.spec().configsAndSecrets().values().stream())
        .filter(it -> !wanted.configsAndSecrets().containsValue(it))
        .anyMatch(it -> plainNames.stream().anyMatch(plain -> Stored.isVersionOf(plain, it)));
  }

  /** Whether it may be a job that has done its work, or is doing it. */
  private boolean hasRun(LiveService live, Spec wanted) {
    if (situation.kindOf(wanted) != Kind.JOB) {
      return !wanted.service().isScheduled()
          && new Workload(wanted.service(), live.tasks()).mayBeFinishedJob();
    }
    return live.hasContainerAtWork() || !situation.hasFault(live);
  }

  /** Swarm runs a service in a job's mode after any write. */
  private boolean startsRun(Spec next, LiveService live) {
    Changes changes = situation.merger().changes(next, live);
    return live.service().isJob() ? !changes.isEmpty() : !changes.isOnlyLabels();
  }
}
