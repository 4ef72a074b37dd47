package dev.apiarist.controller.job;

import dev.apiarist.json.Json;
import dev.apiarist.store.ControllerMemory.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;

/**
 * What the controller remembers of a scheduled job. Swarm deletes its task after each run.
 *
 * @param cron the label to which {@code handled} refers
 * @param handled every due time up to this one has been started or skipped
 * @param state the state of the last run
 * @param startedAt when that run began
 * @param version the service's version before the write that starts a run
 * @param problem why the last run has failed, or a later one was skipped; may be empty
 */
public record JobRecord(
    String cron, Instant handled, State state, Instant startedAt, long version, String problem) {
  /** By service ID. */
  public static final Kind<JobRecord> JOB =
      Kind.of(
          "JOB",
          Duration.ofDays(3650),
          tree ->
              new JobRecord(
                  Json.textAt(tree, "", "cron"),
                  Instant.parse(Json.textAt(tree, "", "handled")),
                  State.valueOf(Json.textAt(tree, "", "state")),
                  Instant.parse(Json.textAt(tree, "", "startedAt")),
                  Json.longAt(tree, 0, "version"),
                  Json.textAt(tree, "", "problem")),
          it ->
              Json.object(
                  "cron",
                  it.cron,
                  "handled",
                  it.handled.toString(),
                  "state",
                  it.state.name(),
                  "startedAt",
                  it.startedAt.toString(),
                  "version",
                  it.version,
                  "problem",
                  it.problem));

  static final JobRecord NONE = new JobRecord("", Instant.EPOCH, State.NONE, Instant.EPOCH, 0, "");

  public enum State {
    NONE,
    /** The write that starts the run may or may not have reached Swarm. */
    STARTING,
    RUNNING,
    COMPLETED,
    FAILED,
    SKIPPED
  }

  /** Returns the last run, as the status shows it; empty before the first. */
  public Map<String, String> lastRun() {
    return state == State.NONE
        ? Map.of()
        : Map.of("at", startedAt.toString(), "state", state.name().toLowerCase(Locale.ROOT));
  }

  boolean isOpen() {
    return state == State.STARTING || state == State.RUNNING;
  }

  JobRecord handled(String label, Instant time) {
    return new JobRecord(label, time, state, startedAt, version, problem);
  }

  /** Returns a starting run's record with that run due again. */
  JobRecord unstarted() {
    return handled(cron, handled.minusSeconds(1)).run(State.NONE, startedAt, "");
  }

  JobRecord run(State next, Instant at, String why) {
    return new JobRecord(cron, handled, next, at, version, why);
  }
}
