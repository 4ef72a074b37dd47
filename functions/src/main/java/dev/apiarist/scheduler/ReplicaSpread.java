package dev.apiarist.scheduler;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskSpecRevision;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds room elsewhere for a service whose replicas all share a node or a zone. It leaves out
 * services that are changing, and those that volumes tie to their place.
 */
public final class ReplicaSpread {
  private final SwarmState swarm;
  private final Instant now;
  private final Places nodePlaces = new Places(NodeId::value);
  private final Places zonePlaces = new Places(this::zoneOf);
  private @Nullable Scenario scenario;

  /**
   * Nodes or zones.
   *
   * @param withRoom the first node with room in up to two places, by {@link Scenario#filterKey}
   */
  private record Places(Function<NodeId, String> of, Map<Object, List<NodeId>> withRoom) {
    Places(Function<NodeId, String> of) {
      this(of, new HashMap<>());
    }
  }

  public ReplicaSpread(SwarmState swarm, Instant now) {
    this.swarm = swarm;
    this.now = now;
  }

  /** Returns another node with room, if all replicas share a node. */
  public Optional<NodeId> roomOnOtherNode(Service service) {
    return roomElsewhere(service, nodePlaces);
  }

  /** Returns a node with room in another zone, if all replicas share a zone. */
  public Optional<NodeId> roomInOtherZone(Service service) {
    return roomElsewhere(service, zonePlaces);
  }

  private String zoneOf(NodeId node) {
    return swarm.node(node).map(Node::zone).orElse("");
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

  private Optional<NodeId> roomElsewhere(Service service, Places places) {
    List<Task> tasks = swarm.tasksOf(service.id()).stream().filter(Task::isRunning).toList();
    Optional<String> shared = sharedPlace(tasks, places.of);
    if (shared.isEmpty() || !couldSpread(service, tasks.size())) {
      return Optional.empty();
    }
    TaskSpecRevision revision = service.currentRevision();
    return places
        .withRoom
        .computeIfAbsent(Scenario.filterKey(revision), _ -> roomInTwoPlaces(revision, places))
        .stream()
        .filter(node -> !places.of.apply(node).equals(shared.get()))
        .findFirst();
  }

  /** Two are enough, because the replicas share at most one of them. */
  private List<NodeId> roomInTwoPlaces(TaskSpecRevision revision, Places places) {
    if (scenario == null) {
      scenario = Scenario.of(swarm, now).withoutPendingTasks();
    }
    Map<String, NodeId> first = new LinkedHashMap<>();
    for (NodeId node : scenario.nodesFor(List.of(revision)).keySet()) {
      first.putIfAbsent(places.of.apply(node), node);
    }
    first.remove("");
    return first.values().stream().limit(2).toList();
  }

  private static boolean couldSpread(Service service, int tasks) {
    return tasks == service.replicas().orElse(0)
        && service.restartsTasks()
        && !service.isUpdating()
        && !service.hasSurge()
        && !service.keepsFiles()
        && service.currentRevision().template().blockMounts().isEmpty();
  }
}
