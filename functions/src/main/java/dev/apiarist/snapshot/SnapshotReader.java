package dev.apiarist.snapshot;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.TaskError;
import dev.apiarist.json.Json;
import dev.apiarist.settings.Section;
import java.io.InputStream;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads a snapshot file: {@code {"takenAt", "nodes": <GET /nodes>, "services": <GET /services>,
 * "tasks": <GET /tasks>, "volumes": <the Volumes of GET /volumes>, "groups", "policy"}}.
 *
 * <p>The members can have any order, and {@code volumes} is optional. Only one node, service or
 * task is in memory as JSON at a time, so the file can be large.
 */
public final class SnapshotReader {
  private static final List<String> REQUIRED = List.of("takenAt", "nodes", "services", "tasks");

  private SnapshotReader() {}

  /**
   * Reads a snapshot from a UTF-8 stream, which is not closed.
   *
   * @throws dev.apiarist.json.JsonException when it is not one JSON object
   * @throws IllegalArgumentException when a member is missing, unknown or invalid; the message
   *     names it
   */
  public static ClusterSnapshot read(InputStream in) {
    SwarmReader swarm = new SwarmReader();
    Map<String, Consumer<@Nullable Object>> lists = new HashMap<>();
    for (String list : List.of("nodes", "services", "tasks", "volumes", "groups")) {
      AtomicInteger count = new AtomicInteger();
      lists.put(
          list,
          tree -> {
            SnapshotFormat.checkElement(list, count.getAndIncrement(), tree);
            if (list.equals("tasks")) {
              addOmittedError(Json.objectAt(tree, "Status"));
            }
            swarm.accept(list, tree);
          });
    }
    Map<String, @Nullable Object> others = new HashMap<>();
    Set<String> members =
        Json.readMembers(
            in,
            lists,
            name -> {
              SnapshotFormat.checkName(name);
              return value -> {
                SnapshotFormat.checkMember(name, value);
                others.put(name, value);
              };
            });
    SwarmState state = swarm.state();
    if (!state.unreadable().isEmpty()) {
      throw new IllegalArgumentException(String.join("; ", state.unreadable()));
    }
    for (String name : REQUIRED) {
      if (!members.contains(name) || (name.equals("nodes") && others.containsKey(name))) {
        throw new IllegalArgumentException("the snapshot lacks the member " + name);
      }
    }
    requireUniqueNodes(state.nodes());
    Instant takenAt = readTakenAt(others);
    SnapshotPolicy policy =
        Section.of("policy", Json.objectAt(others, "policy")).read(SnapshotPolicy::read);
    return new ClusterSnapshot(
        takenAt,
        state,
        swarm.groups.stream().map(group -> group.with(group.template(), state.nodes())).toList(),
        policy.capacity(),
        policy.restrictions(),
        UsageJson.read(others.get("usage")));
  }

  /** Gives a failed task an error again. Snapshots omit errors, which may contain secrets. */
  private static void addOmittedError(Map<String, @Nullable Object> status) {
    if (Json.textAt(status, "", "State").matches("failed|rejected")) {
      long code = Json.longAt(status, 0, "ContainerStatus", "ExitCode");
      status.putIfAbsent("Err", code > 0 ? TaskError.ofExit(code) : "the snapshot omits the error");
    }
  }

  private static void requireUniqueNodes(List<Node> nodes) {
    Set<NodeId> ids = new HashSet<>();
    for (Node node : nodes) {
      if (!ids.add(node.id())) {
        throw new IllegalArgumentException("nodes has two nodes with the ID " + node.id().value());
      }
    }
  }

  private static Instant readTakenAt(Map<String, @Nullable Object> members) {
    return NodeReader.readInstant(members, "takenAt")
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "takenAt must be the time of the snapshot, such as 2026-11-28T12:00:00Z"));
  }
}
