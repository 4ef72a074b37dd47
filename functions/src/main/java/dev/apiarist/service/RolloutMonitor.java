package dev.apiarist.service;

import static java.util.Comparator.comparingLong;

import dev.apiarist.cluster.Excerpt;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskError;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.JournalWriter;
import dev.apiarist.store.LeaseStore;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Checks whether scaled services reach their new number of replicas.
 *
 * <p>Each scaling gets one journal entry: done when all replicas run, or failed with the errors of
 * the tasks when they do not run within {@link #TIMEOUT}.
 */
public record RolloutMonitor(
    JournalWriter.Factory journals, LeaseStore leases, InstantSource clock) {

  /** Allows for image pulls and for the launch of new nodes. */
  static final Duration TIMEOUT = Duration.ofMinutes(10);

  /** For services that are constantly scaled up and down. */
  private static final Duration REPEAT_AFTER = Duration.ofHours(1);

  private static final String PULL_ADVICE =
      ": check the image's name; if it is private, log in and deploy with --with-registry-auth";

  private static final int MAX_REASONS = 3;
  private static final int MAX_REASON_LENGTH = 200;

  public void check(ClusterState state) {
    newest(PendingRollout.open(leases, clock.instant())).forEach(rollout -> check(rollout, state));
  }

  /** Returns the latest pending rollout of each service and deletes earlier ones. */
  private Collection<PendingRollout> newest(List<PendingRollout> open) {
    Map<ServiceId, PendingRollout> newest = new HashMap<>();
    open.stream()
        .sorted(comparingLong(PendingRollout::version).thenComparing(PendingRollout::at))
        .forEach(
            rollout -> {
              PendingRollout replaced = newest.put(rollout.service(), rollout);
              if (replaced != null) {
                replaced.remove(leases);
              }
            });
    return newest.values();
  }

  private void check(PendingRollout rollout, ClusterState state) {
    Optional<Service> service =
        state.services().stream().filter(it -> it.id().equals(rollout.service())).findFirst();
    if (service.isEmpty()) {
      finish(rollout, Outcome.DONE, rollout.name() + " was removed meanwhile");
      return;
    }
    int desired = service.get().replicas().orElse(0);
    if (service.get().version() == rollout.version()) {
      String never = "no update to %d replicas was made".formatted(rollout.to());
      failIfLate(rollout, () -> never);
    } else if (desired != rollout.to()) {
      finish(
          rollout,
          Outcome.DONE,
          "%s now has %d desired replicas, not %d"
              .formatted(rollout.name(), desired, rollout.to()));
    } else {
      check(rollout, service.get(), state);
    }
  }

  private void check(PendingRollout rollout, Service service, ClusterState state) {
    long running = state.tasksOf(service).stream().filter(Task::isRunning).count();
    String progress = progress(rollout, running);
    if (running == rollout.to()) {
      finish(rollout, Outcome.DONE, progress);
    } else {
      failIfLate(
          rollout,
          () -> {
            String errors = errors(state.swarm().tasksOf(rollout.service()));
            return progress + (errors.isEmpty() ? "" : " (" + errors + ")");
          });
    }
  }

  private static String progress(PendingRollout rollout, long running) {
    if (running > rollout.to()) {
      return "%s still runs more replicas than %d".formatted(rollout.name(), rollout.to());
    }
    return rollout.to() == 0
        ? "all replicas of " + rollout.name() + " have stopped"
        : "%d of %d replicas of %s run".formatted(running, rollout.to(), rollout.name());
  }

  private void failIfLate(PendingRollout rollout, Supplier<String> reason) {
    if (!clock.instant().isBefore(rollout.at().plus(TIMEOUT))) {
      String late = reason.get() + ", " + TIMEOUT.toMinutes() + " minutes after it was scaled";
      finish(rollout, Outcome.FAILED, late);
    }
  }

  private void finish(PendingRollout rollout, Outcome outcome, String reason) {
    Map<String, ?> inputs =
        Map.of("from", rollout.from(), "to", rollout.to(), "scaledAt", rollout.at());
    journals
        .writer(DecisionKind.CONVERGE, REPEAT_AFTER)
        .recordOnce(Subject.service(rollout.name()), outcome, reason, inputs);
    rollout.remove(leases);
  }

  /** The errors of tasks that should run or have failed, with advice for failed pulls. */
  public static String errors(Collection<Task> tasks) {
    List<String> errors =
        tasks.stream()
            .filter(task -> !task.error().isBlank() && (task.isDesired() || task.hasFailed()))
            .map(task -> TaskError.withoutPreamble(task.error()))
            .map(error -> Excerpt.of(Excerpt.withoutIdsInPaths(error), MAX_REASON_LENGTH))
            .distinct()
            .limit(MAX_REASONS)
            .toList();
    return String.join("; ", errors)
        + (tasks.stream().anyMatch(task -> task.failedBy(TaskError.PULL_REFUSED))
            ? PULL_ADVICE
            : "");
  }
}
