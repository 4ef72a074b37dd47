package dev.apiarist.cli.stack.release;

import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.engine.StackState;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.Workload;
import dev.apiarist.cluster.Workload.Kind;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The kind of a service that version 0.4 has deployed. That version judged by the tasks, so its
 * releases have no label where the restart policy or the health check misleads. A rollback uses
 * this kind, and a deployment asks for the label.
 *
 * <p>Tasks that have run for a day, or ran without completing, show a server. A first task that
 * still runs may be a long job. Tasks that have completed for good show a job, and those that Swarm
 * restarts within a minute show a worker. A mode, label, port or route always wins.
 *
 * @param guess the kind that the specification implied
 * @param restartsCompletedTasks as in that specification
 */
public record ObservedKind(Kind kind, Kind guess, boolean restartsCompletedTasks) {
  /** Returns the kinds that are not saved yet, by the names of their services. */
  public static Map<String, ObservedKind> findNew(History history, StackState state) {
    Map<String, ObservedKind> found = new TreeMap<>();
    for (LiveService live : state.services().values()) {
      List<Release> releases =
          history.successes().filter(it -> it.find(live.name()).isPresent()).toList();
      if (!releases.isEmpty()
          && releases.stream().allMatch(Release::isFromVersion04)
          && !history.observedKinds().containsKey(live.name())) {
        observe(live, releases, state.now()).ifPresent(it -> found.put(live.name(), it));
      }
    }
    return found;
  }

  private static Optional<ObservedKind> observe(
      LiveService live, List<Release> releases, Instant now) {
    List<Spec> versions =
        releases.stream().map(it -> it.find(live.name()).orElseThrow().spec()).toList();
    Service newest = versions.getFirst().service();
    boolean restarts = newest.restartsCompletedTasks();
    List<Task> evidence =
        versions.stream()
            .filter(it -> it.service().restartsCompletedTasks() == restarts)
            .flatMap(it -> live.tasksOf(it).stream())
            .distinct()
            .toList();
    Workload workload = new Workload(newest, evidence);
    return Workload.guessedKind(newest)
        .filter(_ -> !workload.mayBeInFirstRun(now))
        .map(guess -> new ObservedKind(workload.observedKind(now).orElse(guess), guess, restarts));
  }

  /** Whether a version of the service still leads to the guess that this kind replaces. */
  boolean appliesTo(Service service) {
    return kind != guess
        && Workload.guessedKind(service).equals(Optional.of(guess))
        && service.restartsCompletedTasks() == restartsCompletedTasks;
  }
}
