package dev.apiarist.cli.view;

import dev.apiarist.cluster.Excerpt;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.Workload;
import dev.apiarist.status.RunningUpdates;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What happens to stacks and services while they are deployed or rolled back. */
final class Releases {
  /** Tasks that start later may have nothing to do with a deployment. */
  private static final Duration AFTER_DEPLOYMENT = Duration.ofMinutes(10);

  private Releases() {}

  /** The command also holds the lock while it only waits or checks. */
  static Stream<Change> lockedStacks(Reports reports) {
    return reports.status.texts("lockedStacks").stream()
        .map(
            it ->
                new Change(
                    it,
                    "has a release in progress",
                    "./apiarist stack is deploying it or rolling it back",
                    false));
  }

  /** The snapshot has them too, for a saved swarm. */
  static Stream<Change> updates(Reports reports) {
    Stream<JsonValue> updates =
        reports.status.has("updates")
            ? reports.status.each("updates")
            : reports.snapshot.stream()
                .flatMap(
                    it -> RunningUpdates.find(it.swarm(), Optional.empty(), reports.now).stream())
                .map(JsonValue::new);
    return updates.map(
        it -> new Change(it.text("service"), it.text("what"), it.text("detail"), it.is("paused")));
  }

  /** Swarm has no update status for a new service, a job or a one-off command. */
  static Stream<Change> starts(Reports reports) {
    Map<ServiceId, List<Task>> tasks =
        reports
            .tasks()
            .filter(it -> it.holdsResources() && it.isActive() && !it.awaitsNextRun())
            .collect(Collectors.groupingBy(Task::service));
    Map<String, JsonValue> updates = reports.status.index("updates", "service");
    return reports.services.values().stream()
        .filter(it -> !it.isUpdating() && !updates.containsKey(it.name()))
        .flatMap(it -> start(it, tasks.getOrDefault(it.id(), List.of()), reports.now).stream());
  }

  private static Optional<Change> start(Service service, List<Task> tasks, Instant now) {
    boolean isJob = service.isJob() || service.isOneOff() || Workload.isMigration(service);
    boolean isNew = service.createdAt().plus(AFTER_DEPLOYMENT).isAfter(now);
    long count = tasks.stream().filter(it -> isJob || (isNew && !it.isRunning())).count();
    String why =
        Format.count(count, "task") + Format.prefixed(" of ", Excerpt.ofImage(service.image()));
    return Optional.of(new Change(service.name(), isJob ? "is running" : "is starting", why, false))
        .filter(_ -> count > 0);
  }
}
