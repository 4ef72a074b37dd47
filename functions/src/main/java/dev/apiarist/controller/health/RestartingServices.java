package dev.apiarist.controller.health;

import dev.apiarist.autoscaling.plan.ResourceText;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskFailures;
import dev.apiarist.cluster.Workload;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.service.RolloutMonitor;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.ControllerMemory.Kind;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds services whose tasks fail again and again, although they may run most of the time. Only
 * Swarm's task history shows that. It is read just for the services that keep getting new tasks.
 */
record RestartingServices(ClusterState state, Instant now) {
  /** How old the failures of a replica may be. */
  private static final Duration WINDOW = Duration.ofMinutes(45);

  /** The longest time between two new tasks of a series. */
  private static final Duration GAP = Duration.ofMinutes(12);

  /** Longer than the gap, so that a single deployment is no series. */
  private static final Duration SERIES = Duration.ofMinutes(15);

  private static final int MAX_NAMES = 3;

  /** When the first and the last task of a series were created, by service ID. */
  private static final Kind<Map<String, String>> NEW_TASKS =
      Kind.texts("NEW_TASKS", Duration.ofHours(1));

  /** Returns the services with the cause. */
  Map<Subject, String> check() {
    Map<String, String> known =
        state.memory().get(NEW_TASKS, ControllerMemory.CLUSTER).orElse(Map.of());
    Map<String, String> current = new HashMap<>();
    Map<Subject, String> causes = new HashMap<>();
    for (Service service : state.services()) {
      String id = service.id().value();
      Optional<Series> series =
          extend(Optional.ofNullable(known.get(id)).map(Series::parse), service);
      series.ifPresent(it -> current.put(id, it.text()));
      series
          .filter(it -> !now.isBefore(it.first().plus(SERIES)))
          .flatMap(_ -> describe(service))
          .ifPresent(why -> causes.put(Subject.of(service), why));
    }
    if (!current.equals(known)) {
      state.memory().put(NEW_TASKS, ControllerMemory.CLUSTER, current);
    }
    return causes;
  }

  private Optional<Series> extend(Optional<Series> known, Service service) {
    if (service.runsToCompletion()) {
      return Optional.empty();
    }
    return Stream.concat(
            known.map(Series::last).stream(), state.tasksOf(service).stream().map(Task::created))
        .max(Comparator.naturalOrder())
        .filter(last -> last.plus(GAP).isAfter(now))
        .map(last -> new Series(known.map(Series::first).orElse(last), last));
  }

  private Optional<String> describe(Service service) {
    List<Task> current =
        state.swarm().tasksOf(service.id()).stream()
            .filter(task -> task.revision().equals(service.currentRevision()))
            .toList();
    List<Task> recent =
        new Workload(service, current)
            .failures(now).stream()
                .filter(task -> task.changed().plus(WINDOW).isAfter(now))
                .toList();
    List<Task> failed =
        new Workload(service, recent)
            .slots().stream()
                .filter(it -> TaskFailures.goOn(it, now))
                .flatMap(List::stream)
                .toList();
    if (failed.isEmpty()) {
      return Optional.empty();
    }
    String errors = RolloutMonitor.errors(failed);
    return Optional.of(
        "its tasks keep restarting%s: %s"
            .formatted(where(failed), errors.isEmpty() ? TaskFailures.CLEAN_EXITS : errors));
  }

  private String where(List<Task> failed) {
    List<String> nodes =
        failed.stream()
            .flatMap(task -> task.node().flatMap(state::node).stream())
            .map(Node::hostname)
            .distinct()
            .sorted()
            .toList();
    return nodes.isEmpty() ? "" : " on " + ResourceText.some(nodes, MAX_NAMES);
  }

  private record Series(Instant first, Instant last) {
    static Series parse(String text) {
      String[] times = text.split("/", 2);
      return new Series(Instant.parse(times[0]), Instant.parse(times[1]));
    }

    String text() {
      return first + "/" + last;
    }
  }
}
