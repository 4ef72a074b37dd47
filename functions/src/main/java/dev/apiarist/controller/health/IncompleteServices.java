package dev.apiarist.controller.health;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskFailures;
import dev.apiarist.cluster.Workload;
import dev.apiarist.json.Json;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.service.RolloutMonitor;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.ControllerMemory.Kind;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Services that run fewer tasks than they should, and since when. The tasks themselves do not show
 * it: Swarm replaces those that end, and a program that its health check stops can end as
 * successfully as a job.
 */
public final class IncompleteServices {
  /** How long a task must run to count. Others may be about to end again. */
  public static final Duration SHORT_RUN = Duration.ofSeconds(30);

  /** Longer than a new node takes to run the tasks that wait for it. */
  private static final Duration ALARM_AFTER = Duration.ofMinutes(10);

  private static final Duration ALARM_DESPITE_STARTS = Duration.ofMinutes(20);

  /** Expires when the controller has stopped. */
  private static final Kind<Times> INCOMPLETE =
      Kind.of("INCOMPLETE", Duration.ofMinutes(5), Times::read, Times::write);

  /**
   * Since when services have run fewer tasks than they should, by service ID.
   *
   * @param since restarts when another task runs
   * @param first does not restart
   */
  private record Times(Map<String, String> since, Map<String, String> first) {
    static Times in(ControllerMemory memory) {
      return memory.get(INCOMPLETE, ControllerMemory.CLUSTER).orElse(new Times(Map.of(), Map.of()));
    }

    static Times read(Map<String, @Nullable Object> tree) {
      return new Times(Json.texts(tree), Json.texts(Json.objectAt(tree, "first")));
    }

    Map<String, @Nullable Object> write() {
      Map<String, @Nullable Object> tree = Json.object();
      tree.putAll(since);
      if (!first.isEmpty()) {
        tree.put("first", first);
      }
      return tree;
    }
  }

  private IncompleteServices() {}

  /**
   * Stores since when services are incomplete, and returns those that stay so, with the cause. The
   * time restarts when another task runs.
   *
   * @param alarmed the services that have an alarm. It lasts until they are complete
   */
  static Map<Subject, String> check(ClusterState state, Set<Subject> alarmed, Instant now) {
    Times known = Times.in(state.memory());
    Times incomplete = new Times(new TreeMap<>(), new TreeMap<>());
    List<Service> lasting = new ArrayList<>();
    for (Service service : state.services()) {
      List<Task> running = running(state.tasksOf(service), now);
      if (running.size() < countDesired(service, state.tasksOf(service))
          && !(service.mayRepeat()
              && service.isRepeatingJob(state.swarm().tasksOf(service.id())))) {
        String id = service.id().value();
        Instant since = Instant.parse(known.since().getOrDefault(id, now.toString()));
        Instant start =
            running.stream()
                .flatMap(task -> task.statusUpdatedAt().stream())
                .filter(since::isBefore)
                .max(Comparator.naturalOrder())
                .orElse(since);
        Instant first = Instant.parse(known.first().getOrDefault(id, now.toString()));
        incomplete.since().put(id, start.toString());
        incomplete.first().put(id, first.toString());
        if (alarmed.contains(Subject.of(service))
            || !now.isBefore(start.plus(ALARM_AFTER))
            || (!now.isBefore(first.plus(ALARM_DESPITE_STARTS))
                && (hasStalledTask(state, service, now) || restartsSlowly(state, service, now)))) {
          lasting.add(service);
        }
      }
    }
    if (!incomplete.since().isEmpty()) {
      // An unchanged fact is not written again, and would expire.
      incomplete.since().put("checked", now.toString());
    }
    state.memory().put(INCOMPLETE, ControllerMemory.CLUSTER, incomplete);
    Map<Subject, String> causes = new HashMap<>();
    lasting.forEach(
        it -> describe(state, it, now).ifPresent(why -> causes.put(Subject.of(it), why)));
    return causes;
  }

  /** A long update or a busy worker always lacks a task, but each one only for a moment. */
  private static boolean hasStalledTask(ClusterState state, Service service, Instant now) {
    List<Task> tasks = state.tasksOf(service);
    return tasks.stream().filter(Task::isDesired).count() < countDesired(service, tasks)
        || tasks.stream()
            .filter(task -> task.isDesired() && !task.isRunning())
            .anyMatch(
                task -> task.hasNoSuitableNode() || task.created().plus(ALARM_AFTER).isBefore(now));
  }

  /** Whether replicas keep ending without an error, and are then away for more than a moment. */
  private static boolean restartsSlowly(ClusterState state, Service service, Instant now) {
    if (state.tasksOf(service).stream()
        .noneMatch(
            it ->
                it.isDesired() && !it.isRunning() && it.created().plus(SHORT_RUN).isBefore(now))) {
      return false;
    }
    List<Task> completed =
        state.swarm().tasksOf(service.id()).stream().filter(Task::isComplete).toList();
    return new Workload(service, completed)
        .slots().stream().anyMatch(it -> TaskFailures.goOn(it, now));
  }

  /** Empty for a service that has done its work. */
  private static Optional<String> describe(ClusterState state, Service service, Instant now) {
    List<Task> history = state.swarm().tasksOf(service.id());
    int running = running(state.tasksOf(service), now).size();
    if (new Workload(service, history).hasFinished(running)) {
      return Optional.empty();
    }
    String cause =
        state.obstacles().getOrDefault(Subject.of(service), RolloutMonitor.errors(history));
    return Optional.of(
        "it has too few tasks (%d of %d): %s"
            .formatted(
                running,
                countDesired(service, state.tasksOf(service)),
                cause.isEmpty() ? "they end or do not start, and Swarm reports no error" : cause));
  }

  /** Returns since when services have been incomplete, by service ID. */
  public static Map<String, String> read(ControllerMemory memory) {
    return Times.in(memory).since();
  }

  /** Returns the tasks that run and are not about to end again. */
  public static List<Task> running(List<Task> tasks, Instant now) {
    return tasks.stream()
        .filter(Task::isRunning)
        .filter(
            task -> task.statusUpdatedAt().filter(at -> at.plus(SHORT_RUN).isAfter(now)).isEmpty())
        .toList();
  }

  /** Swarm creates a task of a global service for each suitable node. */
  public static long countDesired(Service service, List<Task> tasks) {
    return switch (service.mode()) {
      // A run lacks its task only while that finds no node.
      case REPLICATED ->
          service.runsToCompletion()
              ? tasks.stream().filter(Task::hasNoSuitableNode).count()
              : service.replicas().orElse(0);
      case GLOBAL -> tasks.stream().filter(Task::isDesired).count();
      case REPLICATED_JOB, GLOBAL_JOB -> 0;
    };
  }
}
