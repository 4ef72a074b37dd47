package dev.apiarist.scheduler;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds room elsewhere for a service whose replicas all share a node or a zone. It leaves out
 * services that are changing, and those that volumes tie to their place.
 */
public final class ReplicaSpread {
  private final SwarmState swarm;
  private final Instant now;
  private final Map<NodeId, String> zones = new HashMap<>();
  private final Map<ServiceId, List<Task>> running;
  private @Nullable Scenario scenario;

  public ReplicaSpread(SwarmState swarm, Instant now) {
    this.swarm = swarm;
    this.now = now;
    this.running =
        swarm.tasks().stream()
            .filter(Task::isRunning)
            .collect(Collectors.groupingBy(Task::service));
    for (Node node : swarm.nodes()) {
      zones.put(node.id(), node.zone());
    }
  }

  /** Returns another node with room, if all replicas share a node. */
  public Optional<NodeId> roomOnOtherNode(Service service) {
    return roomElsewhere(service, NodeId::value);
  }

  /** Returns a node with room in another zone, if all replicas share a zone. */
  public Optional<NodeId> roomInOtherZone(Service service) {
    return roomElsewhere(service, node -> zones.getOrDefault(node, ""));
  }

  /** Whether there are several tasks, and all have the same node. */
  public static boolean shareANode(List<Task> tasks) {
    return sharedPlace(tasks, NodeId::value).isPresent();
  }

  /** An empty place is unknown. */
  private static Optional<String> sharedPlace(List<Task> tasks, Function<NodeId, String> place) {
    List<String> used =
        tasks.stream().map(it -> it.node().map(place).orElse("")).distinct().toList();
    return tasks.size() > 1 && used.size() == 1 && !used.contains("")
        ? Optional.of(used.getFirst())
        : Optional.empty();
  }

  private Optional<NodeId> roomElsewhere(Service service, Function<NodeId, String> place) {
    List<Task> tasks = running.getOrDefault(service.id(), List.of());
    Optional<String> shared = sharedPlace(tasks, place);
    if (shared.isEmpty() || !couldSpread(service, tasks.size())) {
      return Optional.empty();
    }
    if (scenario == null) {
      scenario = Scenario.of(swarm, now).withoutPendingTasks();
    }
    return scenario.nodesFor(List.of(service.currentRevision())).keySet().stream()
        .filter(node -> !place.apply(node).isEmpty() && !place.apply(node).equals(shared.get()))
        .findFirst();
  }

  private static boolean couldSpread(Service service, int tasks) {
    return tasks == service.replicas().orElse(0)
        && service.restartsTasks()
        && !service.isUpdating()
        && !service.hasSurge()
        && !service.hasLocalVolumes()
        && service.currentRevision().template().blockMounts().isEmpty();
  }
}
