package dev.apiarist.snapshot;

import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.use.Disk;
import dev.apiarist.cluster.use.Usage;
import dev.apiarist.cluster.use.Usage.Curves;
import dev.apiarist.cluster.use.Usage.Hour;
import dev.apiarist.cluster.use.Usage.Kills;
import dev.apiarist.cluster.use.Usage.Missing;
import dev.apiarist.cluster.use.Usage.NodeUse;
import dev.apiarist.cluster.use.Usage.Peak;
import dev.apiarist.cluster.use.Usage.TaskUse;
import dev.apiarist.json.Json;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The member {@code usage} of a snapshot (docs/api.md#plans-and-snapshots). */
public final class UsageJson {
  private static final String USE = "\"milliCpus\": 0, \"memoryMiB\": 0";

  /** The types of all members, for {@link SnapshotFormat}. */
  static final String EXAMPLE =
      """
      {"momentary": true,
       "nodes": {"*": {%s, "cpuHotSince": "", "memoryHotSince": "",
         "disk": {"blocksPercent": 0, "freeMiB": 0, "inodesPercent": 0}}},
       "tasks": {"*": {%s, "cacheMiB": 0}},
       "peaks": {"*": {%s, "settled": true, "days": ""}},
       "overhead": {"*": {%s}},
       "missing": {"*": {"since": "", "hasReported": true}},
       "kills": {"*": {"count": 0, "last": ""}},
       "serviceHours": {"*": ""}, "nodeHours": {"*": ""}}
      """
          .formatted(USE, USE, USE, USE);

  private UsageJson() {}

  public static String write(Usage usage) {
    Map<String, @Nullable Object> tree = Json.object("momentary", usage.isMomentary());
    tree.put("nodes", write(usage.nodes(), NodeId::value, UsageJson::write));
    tree.put(
        "tasks",
        write(
            usage.tasks(), id -> id, it -> write(it.current(), "cacheMiB", it.cacheBytes() >> 20)));
    tree.put("peaks", write(usage.peaks(), ServiceId::value, UsageJson::write));
    tree.put("overhead", write(usage.overhead(), NodeId::value, UsageJson::write));
    tree.put(
        "missing",
        write(
            usage.missing(),
            NodeId::value,
            it -> Json.object("since", it.since().toString(), "hasReported", it.hasReported())));
    tree.put(
        "kills",
        write(
            usage.kills(),
            ServiceId::value,
            it -> Json.object("count", it.count(), "last", it.last().toString())));
    tree.put("serviceHours", write(usage.curves().services(), ServiceId::value, Hour::write));
    tree.put("nodeHours", write(usage.curves().nodes(), NodeId::value, Hour::write));
    return Json.write(tree);
  }

  private static <K, V> Map<String, Object> write(
      Map<K, V> values, Function<K, String> key, Function<V, Object> value) {
    Map<String, Object> tree = new TreeMap<>();
    values.forEach((id, it) -> tree.put(key.apply(id), value.apply(it)));
    return tree;
  }

  private static Map<String, @Nullable Object> write(NodeUse node) {
    Map<String, @Nullable Object> tree = write(node.current());
    node.cpuHotSince().ifPresent(it -> tree.put("cpuHotSince", it.toString()));
    node.memoryHotSince().ifPresent(it -> tree.put("memoryHotSince", it.toString()));
    node.disk().ifPresent(it -> tree.put("disk", write(it)));
    return tree;
  }

  private static Map<String, @Nullable Object> write(Disk disk) {
    return Json.object(
        "blocksPercent",
        disk.blocksPercent(),
        "freeMiB",
        disk.freeMib(),
        "inodesPercent",
        disk.inodesPercent());
  }

  private static Map<String, @Nullable Object> write(Peak peak) {
    Map<String, @Nullable Object> tree = write(peak.use(), "settled", peak.isSettled());
    if (!peak.days().isEmpty()) {
      tree.put("days", Hour.write(peak.days()));
    }
    return tree;
  }

  private static Map<String, @Nullable Object> write(Resources use) {
    return Json.object("milliCpus", use.milliCpus(), "memoryMiB", use.memoryMib());
  }

  private static Map<String, @Nullable Object> write(Resources use, String name, Object value) {
    Map<String, @Nullable Object> tree = write(use);
    tree.put(name, value);
    return tree;
  }

  /**
   * Reads a tree whose types have been checked.
   *
   * @throws IllegalArgumentException if a value is invalid; the message names it
   */
  static Usage read(@Nullable Object tree) {
    return new Usage(
        Boolean.TRUE.equals(Json.at(tree, "momentary")),
        read(
            tree,
            "nodes",
            NodeId::new,
            it ->
                new NodeUse(
                    use(it), time(it, "cpuHotSince"), time(it, "memoryHotSince"), disk(it))),
        read(tree, "tasks", id -> id, it -> new TaskUse(use(it), amount(it, "cacheMiB") << 20)),
        read(
            tree,
            "peaks",
            ServiceId::new,
            it ->
                new Peak(
                    use(it),
                    !Boolean.FALSE.equals(Json.at(it, "settled")),
                    hours(Json.textAt(it, "", "days")))),
        read(tree, "overhead", NodeId::new, UsageJson::use),
        read(
            tree,
            "missing",
            NodeId::new,
            it ->
                new Missing(
                    requiredTime(it, "since"), Boolean.TRUE.equals(Json.at(it, "hasReported")))),
        read(
            tree,
            "kills",
            ServiceId::new,
            it -> new Kills((int) amount(it, "count"), requiredTime(it, "last"))),
        new Curves(
            read(tree, "serviceHours", ServiceId::new, UsageJson::hours),
            read(tree, "nodeHours", NodeId::new, UsageJson::hours)));
  }

  private static <K, V> Map<K, V> read(
      @Nullable Object tree, String member, Function<String, K> key, Function<Object, V> value) {
    Map<K, V> values = new HashMap<>();
    Json.objectAt(tree, member)
        .forEach(
            (id, it) -> {
              try {
                if (it != null) {
                  values.put(key.apply(id), value.apply(it));
                }
              } catch (IllegalArgumentException invalid) {
                throw new IllegalArgumentException(
                    "usage." + member + "." + id + ": " + invalid.getMessage(), invalid);
              }
            });
    return values;
  }

  private static Optional<Disk> disk(Object node) {
    return Optional.ofNullable(Json.at(node, "disk"))
        .map(
            it ->
                new Disk(
                    (int) amount(it, "blocksPercent"),
                    amount(it, "freeMiB"),
                    (int) amount(it, "inodesPercent")));
  }

  private static List<Hour> hours(Object text) {
    return Hour.parse(text.toString());
  }

  private static Resources use(Object tree) {
    return Resources.ofMilliAndMib(amount(tree, "milliCpus"), amount(tree, "memoryMiB"));
  }

  private static long amount(Object tree, String name) {
    long amount = Json.longAt(tree, 0, name);
    if (amount < 0 || amount > 100_000_000) {
      throw new IllegalArgumentException(name + " must be within 0 to 100000000");
    }
    return amount;
  }

  private static Optional<Instant> time(Object tree, String name) {
    return Optional.ofNullable(Json.at(tree, name)).map(_ -> requiredTime(tree, name));
  }

  private static Instant requiredTime(Object tree, String name) {
    return NodeReader.readInstant(Json.asObject(tree), name)
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    name + " must be a time, such as 2026-11-28T12:00:00Z"));
  }
}
