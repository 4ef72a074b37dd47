package dev.apiarist.docker;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.StackDeployment;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.Times;
import dev.apiarist.json.Json;
import dev.apiarist.snapshot.SwarmReader;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the state of a swarm from one engine. The lists are parsed as streams, so no response is
 * held in memory as a whole.
 *
 * <p>Swarm keeps several finished tasks for each running one. The filter by desired state excludes
 * them, but also tasks that are still shutting down. Sources: moby {@code
 * daemon/cluster/filters.go} (names of states) and {@code tasks.go} (one unknown node fails the
 * whole call); swarmkit {@code manager/controlapi/task.go} (a task must match every filter, with
 * one of its values).
 */
final class SwarmStateReader {
  private static final Map<String, Object> CURRENT =
      Map.of("desired-state", List.of("ready", "running", "complete"));
  private static final List<String> STOPPED = List.of("shutdown", "remove");

  private final EngineClient engine;
  private final SwarmReader reader = new SwarmReader();
  private final BiConsumer<String, @Nullable Object> elements;

  private SwarmStateReader(EngineClient engine, BiConsumer<String, @Nullable Object> copy) {
    this.engine = engine;
    this.elements = reader.andThen(copy);
  }

  private SwarmStateReader(EngineClient engine) {
    this(engine, (list, tree) -> {});
  }

  static List<Node> nodes(EngineClient engine) {
    return new SwarmStateReader(engine).read("/nodes", "nodes").nodes();
  }

  static List<Node> managers(EngineClient engine) {
    String path = "/nodes" + filters(Map.of("role", List.of("manager")));
    return new SwarmStateReader(engine).read(path, "nodes").nodes();
  }

  static List<Service> services(EngineClient engine) {
    return new SwarmStateReader(engine).read("/services", "services").services();
  }

  static List<Task> tasks(EngineClient engine, Map<String, Object> filters) {
    return new SwarmStateReader(engine).read(tasks(filters), "tasks").tasks();
  }

  /** Reads the service first, so that its revision has the same number as in every other read. */
  static List<Task> tasksOf(EngineClient engine, ServiceId service) {
    SwarmStateReader lists = new SwarmStateReader(engine);
    lists.each("/services" + filters(Map.of("id", List.of(service.value()))), "services");
    return lists.read(tasks(Map.of("service", List.of(service.value()))), "tasks").tasks();
  }

  static Map<String, String> secrets(EngineClient engine) {
    Map<String, String> ids = new HashMap<>();
    engine.each(
        "/secrets", it -> ids.put(Json.textAt(it, "", "Spec", "Name"), Json.textAt(it, "", "ID")));
    return ids;
  }

  static Map<String, Instant> stackLocks(EngineClient engine) {
    Map<String, Instant> locks = new HashMap<>();
    engine.each(
        "/configs" + filters(Map.of("label", List.of(StackDeployment.LOCK_EXPIRY))),
        lock -> {
          String stack = Json.textAt(lock, "", "Spec", "Labels", StackDeployment.NAMESPACE);
          readExpiry(lock).ifPresent(it -> locks.put(stack, it));
        });
    return locks;
  }

  /** A damaged lock counts as expired, as it does for the commands. */
  private static Optional<Instant> readExpiry(@Nullable Object lock) {
    return Times.read(Json.textAt(lock, "", "Spec", "Labels", StackDeployment.LOCK_EXPIRY));
  }

  static SwarmState current(EngineClient engine) {
    SwarmStateReader lists = new SwarmStateReader(engine);
    List<String> leaving =
        lists.read("/nodes", "nodes").nodes().stream()
            .filter(SwarmStateReader::mayBeLeaving)
            .map(node -> node.id().value())
            .toList();
    if (!leaving.isEmpty()) {
      lists.each(tasks(Map.of("node", leaving)), "tasks");
    }
    List<String> watched =
        lists.read("/services", "services").services().stream()
            .filter(
                service ->
                    service.currentRevision().stopsSlowly()
                        || (service.keepsFiles() && service.hasScheduledRun()))
            .map(service -> service.id().value())
            .toList();
    lists.each(tasks(CURRENT), "tasks");
    // Last, so that a task which begins to stop between the two lists is in one of them.
    if (!watched.isEmpty()) {
      try {
        lists.each(tasks(Map.of("service", watched, "desired-state", STOPPED)), "tasks");
      } catch (DependencyException failed) {
        if (failed.code() != ErrorCode.NOT_FOUND) {
          throw failed;
        }
        // A service has just been removed. The controller remembers the tasks that matter.
      }
    }
    return lists.withVolumes();
  }

  /**
   * Whether a node may be leaving, so all of its tasks are needed. Managers are often drained
   * permanently, and a leaving manager is demoted to a worker first. All nodes are unknown for a
   * moment after a change of leader, so that state does not count.
   */
  private static boolean mayBeLeaving(Node node) {
    return node.state() == Node.State.DOWN
        || (node.role() == Node.Role.WORKER && node.availability() != Node.Availability.ACTIVE);
  }

  static SwarmState whole(EngineClient engine, BiConsumer<String, @Nullable Object> copy) {
    SwarmStateReader lists = new SwarmStateReader(engine, copy);
    lists.each("/nodes", "nodes");
    lists.each("/services", "services");
    lists.each("/tasks", "tasks");
    return lists.withVolumes();
  }

  private SwarmState withVolumes() {
    SwarmState state = reader.state();
    boolean clusterVolumes =
        state.services().stream()
            .anyMatch(service -> !service.currentRevision().template().clusterMounts().isEmpty());
    if (!clusterVolumes) {
      return state;
    }
    engine.each(
        "/volumes",
        "Volumes",
        tree -> {
          if (Json.at(tree, "ClusterVolume") != null) {
            elements.accept("volumes", tree);
          }
        });
    return reader.state();
  }

  private void each(String path, String list) {
    engine.each(path, tree -> elements.accept(list, tree));
  }

  /** Reads a list and returns everything that has been read so far. */
  private SwarmState read(String path, String list) {
    each(path, list);
    return reader.state();
  }

  private static String tasks(Map<String, Object> filters) {
    return "/tasks" + filters(filters);
  }

  private static String filters(Map<String, Object> filters) {
    return "?filters=" + EngineClient.segment(Json.write(filters));
  }
}
