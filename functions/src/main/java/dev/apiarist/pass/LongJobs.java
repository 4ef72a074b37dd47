package dev.apiarist.pass;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskSpecRevision;
import dev.apiarist.cluster.TaskTemplate;
import dev.apiarist.cluster.change.FinishingTasks;
import dev.apiarist.cluster.use.UsageReports;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.ControllerMemory.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Remembers the tasks that {@linkplain TaskSpecRevision#stopsSlowly stop slowly}, because Swarm may
 * delete them while their containers still run. Each write of a service deletes the tasks of slots
 * that it no longer needs (moby/swarmkit {@code manager/orchestrator/replicated/services.go}).
 */
public final class LongJobs {
  private static final Duration LIFETIME = Duration.ofDays(3650);

  /** The running tasks of a node by their IDs, each as its {@link #note}. */
  public static final Kind<Map<String, String>> LONG_JOBS =
      Kind.texts("LONG_JOBS", LIFETIME).in("jobs");

  /** Spares other clusters the read of that list. */
  public static final Kind<Boolean> HAS_LONG_JOBS = Kind.present("HAS_LONG_JOBS", LIFETIME);

  /** By then, the report that a pass has of a node lists a new container. */
  private static final Duration TIME_TO_REPORT = Duration.ofMinutes(3);

  private static final long UNKNOWN_REVISION = -1;
  private static final String NOT_STOPPING = "-";

  private LongJobs() {}

  /**
   * Returns the tasks that Swarm has deleted, until their grace periods end. They reserve nothing.
   */
  public static List<Task> deleted(SwarmState swarm, ControllerMemory memory, Instant now) {
    if (!memory.has(HAS_LONG_JOBS, ControllerMemory.CLUSTER)) {
      return List.of();
    }
    Set<String> listed = swarm.tasks().stream().map(Task::id).collect(Collectors.toSet());
    List<Task> deleted = new ArrayList<>();
    for (Node node : swarm.nodes()) {
      memory.get(LONG_JOBS, node.id().value()).orElse(Map.of()).entrySet().stream()
          .filter(note -> !listed.contains(note.getKey()) && node.state() != Node.State.DOWN)
          .map(note -> stopping(note.getKey(), note.getValue().split(" ", -1), node.id(), now))
          .filter(task -> task.graceEndsAt().filter(now::isBefore).isPresent())
          .forEach(deleted::add);
    }
    return deleted;
  }

  /** Whether only a note still has this task. */
  public static boolean isDeleted(Task task) {
    return task.slot() == FinishingTasks.DELETED_SLOT;
  }

  /** Notes the running tasks too, because they can be stopped and deleted between two passes. */
  public static void record(ClusterState state, Instant now) {
    Map<String, Map<String, String>> notes = new HashMap<>();
    for (Task task : state.tasks()) {
      if (needsNote(task, state) && !(isDeleted(task) && hasEnded(task, state, now))) {
        notes
            .computeIfAbsent(task.node().orElseThrow().value(), _ -> new HashMap<>())
            .put(task.id(), note(task));
      }
    }
    ControllerMemory memory = state.memory();
    if (!notes.isEmpty()) {
      memory.put(HAS_LONG_JOBS, ControllerMemory.CLUSTER, true);
    }
    if (memory.has(HAS_LONG_JOBS, ControllerMemory.CLUSTER)) {
      notes.forEach((node, tasks) -> memory.put(LONG_JOBS, node, tasks));
      memory.retain(LONG_JOBS, notes::containsKey);
      memory.retain(HAS_LONG_JOBS, _ -> !notes.isEmpty());
    }
  }

  /** A leaving node may be gone in seconds, so all its tasks count. Global tasks have no slot. */
  private static boolean needsNote(Task task, ClusterState state) {
    return task.state() == Task.State.RUNNING
        && task.slot() > 0
        && task.container().isPresent()
        && (task.revision().stopsSlowly()
            || task.node().flatMap(state::node).filter(Node::isBeingVacated).isPresent());
  }

  /** Without a report of its node, only the end of the grace period tells. */
  private static boolean hasEnded(Task task, ClusterState state, Instant now) {
    Instant reported = now.minus(state.usePolicy().scaled(TIME_TO_REPORT));
    return task.statusUpdatedAt().filter(reported::isAfter).isPresent()
        && task.node().flatMap(state.usage()::of).isPresent()
        && state.usage().of(task).isEmpty();
  }

  /** Returns its service, container, grace period, start, and when it was asked to stop. */
  private static String note(Task task) {
    return String.join(
        " ",
        task.service().value(),
        UsageReports.shortId(task.container().orElseThrow()),
        task.revision().stopGracePeriod().toString(),
        task.statusUpdatedAt().orElse(Instant.EPOCH).toString(),
        task.updatedAt().filter(_ -> !task.isActive()).map(Instant::toString).orElse(NOT_STOPPING));
  }

  private static Task stopping(String id, String[] note, NodeId node, Instant now) {
    Optional<Instant> started = Optional.of(Instant.parse(note[3]));
    return new Task(
        id,
        FinishingTasks.DELETED_SLOT,
        new TaskSpecRevision(
            new ServiceId(note[0]),
            UNKNOWN_REVISION,
            TaskTemplate.PLAIN,
            Duration.parse(note[2]),
            Duration.ZERO,
            Set.of(),
            ""),
        Optional.of(node),
        Optional.of(note[1]),
        Task.State.RUNNING,
        Task.State.REMOVE,
        "",
        List.of(),
        started,
        started,
        Optional.of(note[4].equals(NOT_STOPPING) ? now : Instant.parse(note[4])));
  }
}
