package dev.apiarist.e2e.scheduler;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Task;
import dev.apiarist.e2e.scheduler.EngineSnapshot.TaskStatus;
import dev.apiarist.json.Json;
import dev.apiarist.program.Polling;
import dev.apiarist.program.ProgramException;
import dev.apiarist.program.Wait;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Waits until Swarm has processed all changes.
 *
 * <p>Its scheduler does not report when it is done. This class therefore creates a probe task that
 * fits on no node. Once the scheduler has refused the probe, it has handled all older tasks.
 */
final class IdleStateWaiter {
  private static final Duration TIMEOUT = Wait.ENGINES.limit();
  private static final Duration UPDATE_GRACE = Duration.ofSeconds(3);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(70);

  private static final String PREFIX = "probe-";

  /** The service of the probe task. No node satisfies its constraint. */
  private static final Map<String, @Nullable Object> PROBE =
      Map.of(
          "TaskTemplate",
          Map.of("Placement", Map.of("Constraints", List.of("node.labels.probe==never"))));

  private final ReusableSwarm swarm;
  private final ChangeExecutor executor;
  private String probe = "";
  private int probeCount;

  IdleStateWaiter(ReusableSwarm swarm, ChangeExecutor executor) {
    this.swarm = swarm;
    this.executor = executor;
  }

  /**
   * Waits for the idle state and returns the swarm. It uses a second probe after the first, because
   * only that pass releases the resources of ended tasks and writes the final error messages.
   *
   * @throws ProgramException when the swarm does not become idle in time
   */
  EngineSnapshot await() {
    boolean needsProbe = true;
    replaceProbe();
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    List<TaskStatus> before = List.of();
    while (true) {
      Polling.pause(POLL_INTERVAL);
      // Read only the tasks at first, because the manager's CPU time limits the number of cases.
      List<@Nullable Object> json = swarm.tasks();
      List<TaskStatus> tasks = json.stream().map(TaskStatus::of).toList();
      Optional<String> unfinished = findStoppingTask(tasks);
      needsProbe |= unfinished.isPresent();
      if (unfinished.isEmpty()) {
        unfinished = findUnfinished(before, tasks);
      }
      if (unfinished.isEmpty()) {
        EngineSnapshot now = swarm.snapshot(json);
        unfinished = findUnfinished(now);
        if (unfinished.isEmpty() && !needsProbe) {
          return now;
        }
      }
      if (unfinished.isEmpty()) {
        replaceProbe();
        needsProbe = false;
      }
      if (System.nanoTime() > deadline) {
        throw new ProgramException("Swarm does not become idle: " + unfinished);
      }
      before = tasks;
    }
  }

  static boolean isProbe(String service) {
    return service.startsWith(PREFIX);
  }

  private void replaceProbe() {
    String last = probe;
    probe = PREFIX + ++probeCount;
    executor.execute(new SwarmChange.CreateService(probe, PROBE));
    if (executor.hasService(last)) {
      executor.execute(new SwarmChange.RemoveService(last));
    }
  }

  /**
   * Returns a task that is still stopping. Tasks without a node are ignored, because Swarm may
   * never remove them.
   */
  private static Optional<String> findStoppingTask(List<TaskStatus> tasks) {
    return tasks.stream()
        .filter(it -> !it.isActive() && !it.hasEnded())
        .filter(it -> it.state().compareTo(Task.State.ASSIGNED) >= 0)
        .findFirst()
        .map(it -> "still stopping: " + it);
  }

  private Optional<String> findUnfinished(List<TaskStatus> before, List<TaskStatus> tasks) {
    if (tasks.stream().noneMatch(task -> task.service().equals(executor.serviceId(probe)))) {
      return Optional.of("the probe has no task yet");
    }
    Optional<String> unchecked =
        tasks.stream()
            .filter(task -> task.isPending() && task.error().isEmpty())
            .findFirst()
            .map(task -> "not scheduled yet: " + task);
    return unchecked.isPresent() || placements(before).equals(placements(tasks))
        ? unchecked
        : Optional.of("tasks have just changed");
  }

  private static Optional<String> findUnfinished(EngineSnapshot now) {
    List<TaskStatus> tasks = now.taskStatuses();
    for (Object service : now.services()) {
      if (!hasAllTasks(service, tasks, now.takenAt())) {
        return Optional.of("the number of tasks is wrong: " + Json.write(service));
      }
    }
    return now.nodes().stream()
        .filter(node -> !isSettled(node))
        .findFirst()
        .map(node -> "a node is changing: " + Json.write(node));
  }

  /** Returns the node or the error message of every task that is desired. */
  private static Map<String, List<String>> placements(List<TaskStatus> tasks) {
    Map<String, List<String>> places = new HashMap<>();
    for (TaskStatus task : tasks) {
      if (task.isDesired()) {
        places.put(task.id(), List.of(task.node(), task.error()));
      }
    }
    return places;
  }

  private static boolean hasAllTasks(@Nullable Object service, List<TaskStatus> tasks, Instant at) {
    Object mode = Json.objectAt(service, "Spec", "Mode");
    long desired =
        tasks.stream()
            .filter(
                task -> task.isDesired() && task.service().equals(Json.textAt(service, "", "ID")))
            .count();
    if (Json.at(mode, "Replicated") != null) {
      long replicas = Json.longAt(mode, 1, "Replicated", "Replicas");
      return updatesStartFirst(service)
          ? desired == 2 * replicas || (desired >= replicas && isUpdateOverdue(service, at))
          : desired == replicas;
    }
    if (Json.at(mode, "ReplicatedJob") != null) {
      return desired
          == Math.min(
              Json.longAt(mode, 1, "ReplicatedJob", "MaxConcurrent"),
              Json.longAt(mode, 1, "ReplicatedJob", "TotalCompletions"));
    }
    return true;
  }

  /**
   * Returns whether a start-first update has run for a while. It never completes, because new tasks
   * never start. Later changes to nodes may stop some of its tasks.
   */
  private static boolean isUpdateOverdue(@Nullable Object service, Instant at) {
    Instant start = Instant.parse(Json.textAt(service, "", "UpdateStatus", "StartedAt"));
    return start.plus(UPDATE_GRACE).isBefore(at);
  }

  static boolean updatesStartFirst(@Nullable Object service) {
    return Json.textAt(service, "", "UpdateStatus", "State").equals("updating")
        && Json.textAt(service, "", "Spec", "UpdateConfig", "Order").equals("start-first");
  }

  private static boolean isSettled(@Nullable Object node) {
    boolean manager = !Json.objectAt(node, "ManagerStatus").isEmpty();
    boolean reachable =
        !manager || Json.textAt(node, "", "ManagerStatus", "Reachability").equals("reachable");
    Node.Role wanted = Node.Role.of(Json.textAt(node, "", "Spec", "Role"));
    return Json.textAt(node, "", "Status", "State").equals("ready")
        && reachable
        && manager == (wanted == Node.Role.MANAGER);
  }
}
