package dev.apiarist.cli.stack.release;

import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.engine.StackState;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.Workload;
import dev.apiarist.cluster.Workload.Kind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The saved releases of a stack.
 *
 * @param releases the newest first
 * @param unfinished the number of the release to which a rollback leads, if the last deployment or
 *     rollback has not succeeded
 * @param observedKinds by the names of their services
 */
public record History(
    List<Release> releases, Optional<Long> unfinished, Map<String, ObservedKind> observedKinds) {
  public Stream<Release> successes() {
    return releases.stream().filter(Release::hasSucceeded);
  }

  public Optional<Release> lastSuccess() {
    return successes().findFirst();
  }

  public Optional<Release> find(long number) {
    return releases.stream().filter(it -> it.number() == number).findFirst();
  }

  /** Returns the newest release, if its command has not seen the result. */
  public Optional<Release> pending() {
    return releases.stream().findFirst().filter(it -> it.state() == Release.State.UNFINISHED);
  }

  public long nextNumber() {
    return releases.isEmpty() ? 1 : releases.getFirst().number() + 1;
  }

  /** Returns the history with a new release, or with the new state of its newest. */
  public History with(Release newest) {
    Stream<Release> others = releases.stream().filter(it -> it.number() != newest.number());
    return new History(
        Stream.concat(Stream.of(newest), others).toList(), unfinished, observedKinds);
  }

  public History withKinds(Map<String, ObservedKind> further) {
    Map<String, ObservedKind> all = new TreeMap<>(observedKinds);
    all.putAll(further);
    return new History(releases, unfinished, all);
  }

  /** Returns the kind that replaces the guess from a specification, if any. */
  public Optional<Kind> observedKind(Spec spec) {
    return Optional.ofNullable(observedKinds.get(spec.name()))
        .filter(it -> it.appliesTo(spec.service()))
        .map(ObservedKind::kind);
  }

  /**
   * Returns the kind of a service. Tasks of a failed release are no evidence.
   *
   * @param good the release whose version of the service is evidence
   */
  public Kind kindOf(Spec spec, Optional<Release> good, StackState state) {
    Optional<Release.Entry> entry = good.flatMap(it -> comparable(it, spec));
    List<Task> evidence =
        entry
            .flatMap(it -> state.find(spec.name()).map(live -> live.tasksOf(it.spec())))
            .orElse(List.of());
    // Version 0.4 saved no kinds.
    Optional<Kind> seen =
        entry
            .flatMap(Release.Entry::seenKind)
            .or(
                () ->
                    lastSuccess()
                        .flatMap(it -> comparable(it, spec))
                        .flatMap(Release.Entry::seenKind));
    return observedKind(spec)
        .orElseGet(() -> new Workload(spec.service(), evidence).kind(seen, state.now()));
  }

  /** A version says nothing about another one with a different restart condition. */
  private static Optional<Release.Entry> comparable(Release release, Spec spec) {
    return release
        .find(spec.name())
        .filter(
            it ->
                it.spec().service().restartsCompletedTasks()
                    == spec.service().restartsCompletedTasks());
  }
}
