package dev.apiarist.cli.stack.release;

import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.engine.SpecMerger;
import dev.apiarist.cluster.Excerpt;
import dev.apiarist.cluster.Workload;
import dev.apiarist.cluster.Workload.Kind;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One deployment of a stack.
 *
 * @param services by their names, in order
 * @param cause why it has failed; empty if it has not, or if that is unknown
 */
public record Release(
    long number,
    State state,
    Origin origin,
    Map<String, Entry> services,
    String cause,
    boolean isFromVersion04) {
  private static final int LONGEST_CAUSE = 500;

  public Release(long number, State state, Origin origin, Map<String, Entry> services) {
    this(number, state, origin, services, "", false);
  }

  /** What became of it. */
  public enum State {
    SUCCEEDED,
    /** Its command is still running, or has not waited for the result. */
    UNFINISHED,
    FAILED,
    /** It had succeeded, and then a rollback was requested. */
    WITHDRAWN;

    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * When and how it was deployed.
   *
   * @param author empty if unknown
   * @param hasCheck whether a check had to pass
   * @param sentLogin whether its services got the caller's registry login
   */
  public record Origin(Instant time, String author, boolean hasCheck, boolean sentLogin) {}

  /**
   * A service in a release.
   *
   * @param seenKind what it turned out to be, if its specification leaves that open
   * @param hasOldFault whether it did not work before this release, and has not been seen working
   *     in it
   */
  public record Entry(
      Spec spec, Optional<Kind> seenKind, Set<String> dependsOn, boolean hasOldFault) {
    public Entry {
      seenKind =
          seenKind.filter(
              it -> it != Kind.SERVER_OR_JOB && Workload.declaredKind(spec.service()).isEmpty());
    }
  }

  public Optional<Entry> find(String service) {
    return Optional.ofNullable(services.get(service));
  }

  /** Whether it has this version of a service, apart from what Apiarist and the engine set. */
  public boolean has(Spec spec, SpecMerger merger) {
    return find(spec.name()).filter(it -> merger.areSame(spec, it.spec())).isPresent();
  }

  /** Whether a service runs its version, with any replicas. */
  public boolean isRunBy(LiveService live, SpecMerger merger) {
    return find(live.name()).filter(it -> merger.runs(live, it.spec())).isPresent();
  }

  public boolean hasSucceeded() {
    return state == State.SUCCEEDED;
  }

  public Release as(State other) {
    return new Release(number, other, origin, services, cause, isFromVersion04);
  }

  /** The cause must have no secrets and no lines of a log. */
  public Release failedFor(String why) {
    return new Release(
        number, State.FAILED, origin, services, Excerpt.of(why, LONGEST_CAUSE), isFromVersion04);
  }

  /** A cause begins with the name of the service that has failed. */
  boolean hasFailedFor(String service) {
    return cause.startsWith(service + ":");
  }

  /** Returns a sentence with the cause of its failure, if that is saved. */
  public Optional<String> describeFailure() {
    return cause.isEmpty()
        ? Optional.empty()
        : Optional.of("Release " + number + " has failed: " + Excerpt.printable(cause));
  }

  /** Returns a text such as {@code release 7 of 2026-01-31T12:00:00Z}. */
  public String title() {
    return "release " + number + " of " + origin.time().truncatedTo(ChronoUnit.SECONDS);
  }
}
