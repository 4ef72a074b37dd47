package dev.apiarist.data;

import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Times;
import dev.apiarist.json.Json;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A note that a service has written to a volume or folder on a node. Swarm forgets this with the
 * service's tasks, so the node's label {@link LabelKeys#DATA} keeps the notes, as a JSON list.
 *
 * @param source the volume's name, or the folder's path
 * @param service the service's name, which a new deployment keeps, unlike its ID
 * @param replicas how many replicas the service had when it last ran there
 * @param unusedSince when the service was removed, dropped the mount, or got fewer replicas
 */
public record DataNote(String source, String service, int replicas, Optional<Instant> unusedSince) {
  /** How long unused data keeps its node. */
  public static final Duration GRACE_PERIOD = Duration.ofDays(1);

  /** An entry of formats 3 to 7: a service's ID and its replicas. */
  private static final Pattern ENTRY_BY_ID = Pattern.compile("(\\S+):(\\d{1,9})");

  /**
   * Reads the label of a node.
   *
   * @param services all services, which give a label of an earlier format its names
   */
  public static List<DataNote> read(Node node, List<Service> services) {
    String value = node.nodeLabels().getOrDefault(LabelKeys.DATA, "");
    if (value.startsWith("[")) {
      return Json.listAt(Json.parseOrNull(value)).stream().map(DataNote::read).toList();
    }
    return Stream.of(value.split(",", -1))
        .map(ENTRY_BY_ID::matcher)
        .filter(Matcher::matches)
        .flatMap(entry -> convert(entry.group(1), Integer.parseInt(entry.group(2)), services))
        .toList();
  }

  private static DataNote read(@Nullable Object tree) {
    return new DataNote(
        Json.textAt(tree, "", "source"),
        Json.textAt(tree, "", "service"),
        (int) Json.longAt(tree, 1, "replicas"),
        // An unreadable time starts the grace period again.
        Times.read(Json.textAt(tree, "", "unusedSince")));
  }

  private static Stream<DataNote> convert(String id, int replicas, List<Service> services) {
    return services.stream()
        .filter(service -> service.id().value().equals(id))
        .flatMap(service -> of(service, replicas));
  }

  /** Returns a note for each volume and folder with data of the service. */
  static Stream<DataNote> of(Service service, int replicas) {
    return service.localData().stream()
        .map(mount -> new DataNote(mount.source(), service.name(), replicas, Optional.empty()))
        .distinct();
  }

  /** Returns the value of the label; empty if the node needs none. */
  public static Optional<String> labelValue(List<DataNote> notes) {
    if (notes.isEmpty()) {
      return Optional.empty();
    }
    Comparator<DataNote> order =
        Comparator.comparing(DataNote::service).thenComparing(DataNote::source);
    return Optional.of(Json.write(notes.stream().sorted(order).map(DataNote::tree).toList()));
  }

  private Map<String, @Nullable Object> tree() {
    Map<String, @Nullable Object> tree =
        Json.object("source", source, "service", service, "replicas", replicas);
    unusedSince.ifPresent(since -> tree.put("unusedSince", since.toString()));
    return tree;
  }

  /** Returns when the data stops keeping its node; empty while it is in use. */
  public Optional<Instant> keepsNodeUntil() {
    return unusedSince.map(since -> since.plus(GRACE_PERIOD));
  }

  public boolean keepsNode(Instant now) {
    return keepsNodeUntil().map(now::isBefore).orElse(true);
  }

  /** Names the files, such as {@code the volume shop_data}. */
  public String describe() {
    return (source.startsWith("/") ? "the folder " : "the volume ") + source;
  }

  DataNote inUse(int withReplicas) {
    return new DataNote(source, service, withReplicas, Optional.empty());
  }

  DataNote unused(Instant now) {
    Instant since = unusedSince.orElse(now.truncatedTo(ChronoUnit.SECONDS));
    return new DataNote(source, service, replicas, Optional.of(since));
  }
}
