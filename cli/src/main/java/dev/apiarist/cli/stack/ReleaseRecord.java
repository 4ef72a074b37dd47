package dev.apiarist.cli.stack;

import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.engine.SwarmException;
import dev.apiarist.cli.stack.plan.Plan;
import dev.apiarist.cli.stack.plan.Situation;
import dev.apiarist.cli.stack.plan.Step;
import dev.apiarist.cli.stack.release.History;
import dev.apiarist.cli.stack.release.Release;
import dev.apiarist.cli.stack.release.Releases;
import dev.apiarist.cli.stack.watch.Expectation;
import dev.apiarist.cli.stack.watch.Failure;
import dev.apiarist.cluster.Workload;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Keeps the saved releases in step with one deployment. */
final class ReleaseRecord {
  private final Session session;
  private final Releases releases;
  private final History history;
  private final Release planned;
  private final boolean isNew;

  /** The saved versions of the services that exist. They hold for those that the files lack. */
  private final Map<String, Release.Entry> saved;

  /** Saves nothing yet. */
  ReleaseRecord(Session session, Situation situation, Plan plan) {
    this.session = session;
    releases = session.releases();
    history = situation.history();
    saved = new TreeMap<>(history.lastSuccess().map(Release::services).orElse(Map.of()));
    saved.keySet().retainAll(situation.state().services().keySet());
    boolean hasCheck =
        plan.steps().anyMatch(it -> it instanceof Step.Check || it instanceof Step.Probe);
    Release.Origin origin =
        new Release.Origin(
            situation.state().now(),
            session.caller().name(),
            hasCheck,
            session.options().sendsLogin().orElse(false));
    planned =
        new Release(
            history.nextNumber(), Release.State.UNFINISHED, origin, services(situation, plan));
    isNew = repeatedBy(planned.services()).isEmpty();
  }

  /** Migrations do not stay. */
  private Map<String, Release.Entry> services(Situation situation, Plan plan) {
    Map<String, Release.Entry> services = new TreeMap<>(saved);
    for (Step step : plan.steps().toList()) {
      switch (step) {
        case Step.Write it ->
            services.put(it.subject(), entry(situation.complete(it.spec()), it.expected()));
        case Step.Keep it -> services.put(it.subject(), entry(it.spec(), it.expected()));
        case Step.Remove it -> services.remove(it.subject());
        case Step.Skip _, Step.OfPage _, Step.Check _ -> {}
      }
    }
    services.values().removeIf(it -> Workload.isMigration(it.spec().service()));
    return services;
  }

  private static Release.Entry entry(Spec spec, Expectation expected) {
    return new Release.Entry(
        spec, Optional.of(expected.kind()), expected.dependsOn(), !expected.failsRelease());
  }

  /** Whether the files differ from the last successful release. */
  boolean isNew() {
    return isNew;
  }

  /** A repetition of the last release must not displace the one before as a rollback's target. */
  void begin() {
    if (isNew()) {
      releases.save(planned);
      releases.begin(history.lastSuccess().map(Release::number).orElse(0L));
      history
          .pending()
          .filter(it -> hasServices(it, planned.services()))
          .ifPresent(releases::remove);
      releases.removeOld();
    }
  }

  /** Saves what the deployment has verified, and returns the number of the release. */
  long succeed(Execution execution) {
    Release verified = verified(execution);
    Optional<Release> repeated = repeatedBy(withUnpruned(planned.services(), execution));
    Release current = repeated.filter(it -> !hasOtherKinds(it, verified)).orElse(verified);
    releases.save(current);
    releases.finish();
    if (current.number() == planned.number()) {
      repeated.ifPresent(releases::remove);
    } else if (isNew) {
      releases.remove(planned);
    }
    return current.number();
  }

  private Release verified(Execution execution) {
    Map<String, Release.Entry> services = new TreeMap<>(planned.services());
    services.replaceAll(
        (name, it) ->
            new Release.Entry(
                execution.specs.getOrDefault(name, it.spec()),
                Optional.ofNullable(execution.seenKinds.get(name)).or(it::seenKind),
                it.dependsOn(),
                execution.faults.stream().anyMatch(fault -> fault.subject().equals(name))));
    return new Release(
        planned.number(),
        Release.State.SUCCEEDED,
        planned.origin(),
        withUnpruned(services, execution));
  }

  /** A service that is left out would later count as a change by hand, and make another release. */
  private Map<String, Release.Entry> withUnpruned(
      Map<String, Release.Entry> services, Execution execution) {
    Map<String, Release.Entry> all = new TreeMap<>(saved);
    all.keySet().removeAll(execution.removed);
    all.putAll(services);
    return all;
  }

  /** The rollback matters more than this record, so a refusal is only a warning. */
  void fail(Failure cause) {
    try {
      if (isNew()) {
        releases.save(planned.failedFor(cause.text()));
      }
    } catch (SwarmException refused) {
      session.out().line("warning: the release cannot be saved as failed: " + refused.reason());
    }
  }

  private Optional<Release> repeatedBy(Map<String, Release.Entry> services) {
    return history.lastSuccess().filter(it -> hasServices(it, services));
  }

  private boolean hasServices(Release other, Map<String, Release.Entry> services) {
    return other.services().keySet().equals(services.keySet())
        && services.values().stream()
            .map(Release.Entry::spec)
            .allMatch(it -> other.has(it, session.merger()));
  }

  private static boolean hasOtherKinds(Release saved, Release verified) {
    return saved.services().values().stream()
        .filter(it -> it.seenKind().isPresent())
        .anyMatch(
            it ->
                !it.seenKind()
                    .equals(verified.find(it.spec().name()).flatMap(Release.Entry::seenKind)));
  }
}
