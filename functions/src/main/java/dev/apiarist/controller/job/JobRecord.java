package dev.apiarist.controller.job;

import dev.apiarist.json.Json;
import dev.apiarist.store.ControllerMemory.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What the controller remembers of a scheduled job. Swarm deletes its task after each run.
 *
 * @param version the service's version before the write that starts or ends the last run
 * @param problem the latest failure since a run has completed; may be empty
 */
public record JobRecord(Progress progress, Runs runs, long version, String problem) {
  /** By service ID. */
  public static final Kind<JobRecord> JOB =
      Kind.of("JOB", Duration.ofDays(3650), JobRecord::read, JobRecord::write);

  /**
   * The one problem that is no failure. It ends when the next run starts. Stored records are
   * recognised by this text, so it never changes.
   */
  static final String WRONG_START =
      "a deployment has started it outside its schedule: write replicas: 0";

  static final JobRecord NONE =
      new JobRecord(
          new Progress("", Instant.EPOCH, Optional.empty()),
          new Runs(Run.NONE, Run.NONE, Run.NONE),
          0,
          "");

  /**
   * How far the schedule is handled.
   *
   * @param cron the label with that schedule
   * @param handled every due time up to this one has been started or skipped
   * @param unserved the first due time that has given way to a later one, which has not started
   */
  public record Progress(String cron, Instant handled, Optional<Instant> unserved) {}

  /** The last run, the last one that has a result, and the last one that has failed. */
  public record Runs(Run last, Run ended, Run failed) {
    Runs with(Run next) {
      return new Runs(
          next, next.hasEnded() ? next : ended, next.state() == Run.State.FAILED ? next : failed);
    }
  }

  /** Returns the keys that the status has for its runs. */
  public Map<String, @Nullable Object> report(Instant now) {
    Map<String, @Nullable Object> shown =
        Json.object("lastRun", (run().isOpen() ? run() : runs.ended).report());
    if (run().isOpen()) {
      shown.put("previousRun", runs.ended.report());
    }
    if (runs.failed.since().plus(RunLog.RETENTION).isAfter(now)) {
      shown.put("failedRun", runs.failed.report());
    }
    shown.values().removeIf(it -> Json.objectAt(it).isEmpty());
    return shown;
  }

  /** Whether the last result is a failed run, which has a {@link RunLog}. */
  public boolean hasFailedLast() {
    return runs.failed.hasEnded() && runs.failed.equals(runs.ended);
  }

  Run run() {
    return runs.last;
  }

  Optional<String> failure() {
    return Optional.of(problem).filter(it -> !it.isEmpty() && !it.equals(WRONG_START));
  }

  JobRecord with(Progress next) {
    return new JobRecord(next, runs, version, problem);
  }

  JobRecord with(Run next) {
    return new JobRecord(progress, runs.with(next), version, problem);
  }

  JobRecord withVersion(long next) {
    return new JobRecord(progress, runs, next, problem);
  }

  JobRecord withProblem(String next) {
    return new JobRecord(progress, runs, version, next);
  }

  JobRecord handled(Instant time) {
    return with(new Progress(progress.cron, time, progress.unserved));
  }

  JobRecord unserved(Optional<Instant> time) {
    return with(new Progress(progress.cron, progress.handled, time));
  }

  /** Returns a starting run's record with that run due again. */
  JobRecord unstarted() {
    return handled(progress.handled.minusSeconds(1)).with(Run.NONE);
  }

  private static JobRecord read(Map<String, @Nullable Object> tree) {
    Run last = Run.read(tree);
    return new JobRecord(
        new Progress(
            Json.textAt(tree, "", "cron"),
            Instant.parse(Json.textAt(tree, "", "handled")),
            Optional.ofNullable(tree.get("unserved")).map(it -> Instant.parse(it.toString()))),
        new Runs(
            last,
            last.hasEnded() ? last : Run.read(Json.objectAt(tree, "ended")),
            Run.read(Json.objectAt(tree, "failed"))),
        Json.longAt(tree, 0, "version"),
        Json.textAt(tree, "", "problem"));
  }

  private Map<String, @Nullable Object> write() {
    Map<String, @Nullable Object> tree = run().write();
    tree.put("cron", progress.cron);
    tree.put("handled", progress.handled.toString());
    tree.put("version", version);
    tree.put("problem", problem);
    progress.unserved.ifPresent(it -> tree.put("unserved", it.toString()));
    // Every pass reads this record, so it repeats nothing.
    if (!runs.ended.equals(run())) {
      tree.put("ended", runs.ended.write());
    }
    if (runs.failed.hasEnded()) {
      tree.put("failed", runs.failed.write());
    }
    return tree;
  }
}
