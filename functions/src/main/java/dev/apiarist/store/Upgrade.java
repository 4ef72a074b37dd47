package dev.apiarist.store;

import dev.apiarist.cluster.group.Group;
import dev.apiarist.json.Json;
import dev.apiarist.store.ControllerMemory.Kind;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The latest request to replace out-of-date nodes, and its progress. They are stored separately,
 * because the operator and the controller may write at the same time.
 *
 * @param progress what the controller is doing, or why it has ended
 * @param skipped the groups whose out-of-date nodes stay, and why
 * @param blocked those of them that were skipped because of what runs on their nodes
 * @param isWaiting whether it moves nothing for now, as when it waits for a job
 * @param lacksRoom whether a group was skipped for lack of room or of new nodes, so that it ends as
 *     failed
 */
public record Upgrade(
    Request request,
    Status status,
    String progress,
    Map<String, String> skipped,
    List<String> blocked,
    boolean isWaiting,
    boolean lacksRoom) {
  /** Begins the result of an upgrade that has skipped nodes. */
  public static final String INCOMPLETE = "some nodes must stay:";

  private static final String REQUEST = "request";
  private static final String PROGRESS = "progress";
  private static final String STATUS = "status";
  private static final String SKIPPED = "skipped";
  private static final String BLOCKED = "blocked";
  private static final String WAITING = "waiting";
  private static final String LACKS_ROOM = "lacksRoom";

  /** The latest request to replace out-of-date nodes, and its progress. */
  public static final Kind<Map<String, @Nullable Object>> UPGRADE =
      Kind.tree("UPGRADE", Duration.ofDays(365));

  public enum Status {
    RUNNING,
    STOPPED,
    DONE
  }

  /**
   * What the operator has requested.
   *
   * @param maxUnavailable how many nodes of a group may leave at the same time; 0 for the default
   * @param force whether to ignore conflicts between engine versions
   * @param nodeScripts whether to also replace nodes only because of their node script. A rollback
   *     does not, because it cannot bring an earlier script back
   * @param previous the template versions to go back to, by the name of the group in {@code
   *     apiarist.yaml}
   * @param isAutomatic whether the controller has made the request, which then keeps to the windows
   */
  public record Request(
      String id,
      int maxUnavailable,
      boolean force,
      boolean nodeScripts,
      Map<String, String> previous,
      boolean isAutomatic) {
    /** Creates an operator's request. */
    public Request(
        String id,
        int maxUnavailable,
        boolean force,
        boolean nodeScripts,
        Map<String, String> previous) {
      this(id, maxUnavailable, force, nodeScripts, previous, false);
    }

    public void write(ControllerMemory memory) {
      memory.put(
          UPGRADE,
          REQUEST,
          Json.object(
              "id",
              id,
              "maxUnavailable",
              maxUnavailable,
              "force",
              force,
              "nodeScripts",
              nodeScripts,
              "previous",
              previous,
              "automatic",
              isAutomatic));
    }
  }

  /** Returns the template versions of out-of-date nodes by group. All its sizes have the same. */
  public static Map<String, String> oldTemplates(List<Group> groups) {
    Map<String, String> versions = new TreeMap<>();
    for (Group group : groups) {
      for (Group.Member member : group.members()) {
        member.oldTemplate().ifPresent(version -> versions.put(group.pool(), version));
      }
    }
    return versions;
  }

  /** Reads the latest upgrade; empty if there was none within a year. */
  public static Optional<Upgrade> read(ControllerMemory memory) {
    return memory
        .get(UPGRADE, REQUEST)
        .map(
            it ->
                new Request(
                    Json.textAt(it, "", "id"),
                    (int) Json.longAt(it, 0, "maxUnavailable"),
                    Boolean.TRUE.equals(it.get("force")),
                    Boolean.TRUE.equals(it.get("nodeScripts")),
                    Json.texts(Json.objectAt(it, "previous")),
                    Boolean.TRUE.equals(it.get("automatic"))))
        .map(
            request -> {
              Map<String, @Nullable Object> stored = progress(memory, UPGRADE, request.id());
              return new Upgrade(
                  request,
                  Status.valueOf(Json.textAt(stored, Status.RUNNING.name(), STATUS)),
                  Json.textAt(stored, "", PROGRESS),
                  Json.texts(Json.objectAt(stored, SKIPPED)),
                  Json.listAt(stored, BLOCKED).stream().map(String::valueOf).toList(),
                  Boolean.TRUE.equals(stored.get(WAITING)),
                  Boolean.TRUE.equals(stored.get(LACKS_ROOM)));
            });
  }

  /** Reads what was reported about a request; empty if that was nothing yet. */
  public static Map<String, @Nullable Object> progress(
      ControllerMemory memory, Kind<Map<String, @Nullable Object>> kind, String request) {
    return memory
        .get(kind, PROGRESS)
        .filter(it -> Json.textAt(it, "", REQUEST).equals(request))
        .orElse(Map.of());
  }

  public static Optional<Upgrade> running(ControllerMemory memory) {
    return read(memory).filter(upgrade -> upgrade.status == Status.RUNNING);
  }

  /** Returns the running upgrade unless it only waits. Other changes give way to it. */
  public static Optional<Upgrade> active(ControllerMemory memory) {
    return running(memory).filter(upgrade -> !upgrade.isWaiting);
  }

  public Upgrade waiting(boolean waits) {
    return new Upgrade(request, status, progress, skipped, blocked, waits, lacksRoom);
  }

  public Upgrade lackingRoom() {
    return new Upgrade(request, status, progress, skipped, blocked, isWaiting, true);
  }

  public void report(ControllerMemory memory, Status now, String what) {
    memory.put(
        UPGRADE,
        PROGRESS,
        Json.object(
            REQUEST,
            request.id(),
            STATUS,
            now.name(),
            PROGRESS,
            what,
            SKIPPED,
            skipped,
            BLOCKED,
            blocked,
            WAITING,
            isWaiting,
            LACKS_ROOM,
            lacksRoom));
  }

  /** Returns each reason for skipped nodes, after the name of their group. */
  public List<String> whySkipped() {
    return skipped.entrySet().stream()
        .flatMap(group -> group.getValue().lines().map(why -> group.getKey() + ": " + why))
        .toList();
  }

  /** Returns this upgrade with a group that it has skipped. */
  public Upgrade resume(String group) {
    Map<String, String> fewer = new LinkedHashMap<>(skipped);
    fewer.remove(group);
    return new Upgrade(
        request,
        status,
        progress,
        fewer,
        blocked.stream().filter(it -> !it.equals(group)).toList(),
        isWaiting,
        lacksRoom);
  }

  /** Returns this upgrade without the out-of-date nodes of a group. */
  public Upgrade skip(String group, String why, boolean isBlocked) {
    Map<String, String> more = new LinkedHashMap<>(skipped);
    more.put(group, why);
    return new Upgrade(
        request,
        status,
        progress,
        more,
        isBlocked ? Stream.concat(blocked.stream(), Stream.of(group)).toList() : blocked,
        isWaiting,
        lacksRoom);
  }
}
