package dev.apiarist.status;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.StackDeployment;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.port.SwarmClient;
import dev.apiarist.json.Json;
import dev.apiarist.service.ServiceUpdate;
import dev.apiarist.service.UpdateRecorder;
import dev.apiarist.store.ControllerMemory;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The releases that are in progress.
 *
 * @param updates the unfinished updates and rollbacks of services, as the status shows them
 * @param lockedStacks the stacks that {@code ./apiarist stack} is changing or checking
 */
public record RunningUpdates(
    List<Map<String, @Nullable Object>> updates, List<String> lockedStacks) {
  static final RunningUpdates NONE = new RunningUpdates(List.of(), List.of());

  /** Reads the memory, if the swarm has a controller, only during an update. */
  static RunningUpdates read(
      SwarmClient managers, SwarmState swarm, Optional<ControllerMemory> memory, Instant now) {
    boolean hasStacks =
        swarm.services().stream()
            .anyMatch(it -> it.labels().containsKey(StackDeployment.NAMESPACE));
    return new RunningUpdates(
        find(swarm, memory, now), hasStacks ? readLocks(managers, now) : List.of());
  }

  /** Returns the unfinished updates, by the names of their services. */
  public static List<Map<String, @Nullable Object>> find(
      SwarmState swarm, Optional<ControllerMemory> memory, Instant now) {
    return swarm.services().stream()
        .filter(Service::isUpdating)
        .sorted(Comparator.comparing(Service::name))
        .map(
            service -> {
              List<Task> tasks = swarm.tasksOf(service.id());
              ServiceUpdate seen = ServiceUpdate.of(service, tasks, now);
              return memory
                  .map(it -> UpdateRecorder.complete(service, seen, it))
                  .orElse(seen)
                  .report(service, tasks);
            })
        .toList();
  }

  private static List<String> readLocks(SwarmClient managers, Instant now) {
    try {
      return managers.stackLocks().entrySet().stream()
          .filter(it -> it.getValue().isAfter(now))
          .map(Map.Entry::getKey)
          .sorted()
          .toList();
    } catch (DependencyException unreadable) {
      // A proxy in front of the engine may refuse configs. The rest of the status is still right.
      return List.of();
    }
  }

  /** Returns the members of the status, without empty ones. */
  Map<String, @Nullable Object> report() {
    Map<String, @Nullable Object> shown =
        Json.object("updates", updates, "lockedStacks", lockedStacks);
    shown.values().removeIf(it -> Json.listAt(it).isEmpty());
    return shown;
  }
}
