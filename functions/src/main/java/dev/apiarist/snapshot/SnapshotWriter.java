package dev.apiarist.snapshot;

import dev.apiarist.json.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Writes a snapshot with one line for each node, service or task, without secrets and settings. */
public final class SnapshotWriter implements BiConsumer<String, @Nullable Object> {
  /**
   * The maximum length of a snapshot that a function can return, in characters. Lambda accepts
   * about this much when compressed, and building the response needs several copies in memory.
   */
  public static final long MAX_RESPONSE_LENGTH =
      Math.min(60_000_000, Runtime.getRuntime().maxMemory() / 10);

  private final long maxLength;
  private SnapshotRedactor redactor = new SnapshotRedactor();
  private long length;
  private final List<@Nullable Object> nodes = new ArrayList<>();
  private final Map<String, List<String>> lists = new LinkedHashMap<>();

  /** Ignores further elements once the snapshot has this many characters. */
  public SnapshotWriter(long maxLength) {
    this.maxLength = maxLength;
    reset();
  }

  public SnapshotWriter reset() {
    redactor = new SnapshotRedactor();
    length = 0;
    nodes.clear();
    for (String name : List.of("nodes", "services", "tasks", "volumes")) {
      lists.put(name, new ArrayList<>());
    }
    return this;
  }

  /** Adds an element of one of the engine's lists. */
  @Override
  public void accept(String list, @Nullable Object tree) {
    if (length <= maxLength) {
      String text =
          Json.write(
              switch (list) {
                case "nodes" -> redactor.redactNode(tree);
                case "services" -> redactor.redactService(tree);
                case "tasks" -> redactor.redactTask(tree);
                default -> redactor.redactVolume(tree);
              });
      length += text.length();
      if (list.equals("nodes")) {
        nodes.add(tree);
      } else {
        lists.computeIfAbsent(list, it -> new ArrayList<>()).add(text);
      }
    }
  }

  /** Adds the members that do not come from the engine. Empty when the snapshot is too long. */
  public Optional<String> build(Map<String, String> members) {
    if (length + members.values().stream().mapToLong(String::length).sum() > maxLength) {
      return Optional.empty();
    }
    lists.put("nodes", nodes.stream().map(it -> Json.write(redactor.redactNode(it))).toList());
    StringBuilder text = new StringBuilder("{");
    lists.forEach(
        (name, lines) ->
            text.append('"')
                .append(name)
                .append("\":[\n")
                .append(String.join(",\n", lines))
                .append("],\n"));
    List<String> others = new ArrayList<>();
    members.forEach((name, json) -> others.add('"' + name + "\":" + json));
    return Optional.of(text.append(String.join(",\n", others)).append('}').toString());
  }
}
