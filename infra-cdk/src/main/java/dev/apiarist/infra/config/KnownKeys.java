package dev.apiarist.infra.config;

import dev.apiarist.json.Json;
import dev.apiarist.settings.Section;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The keys that the readers ask for, by section. A path is a list, because tags contain dots. */
final class KnownKeys {
  /** Stands for the name of a group or a tag in a path. */
  static final String ANY = "*";

  /** Makes the readers ask for every key. Its values conflict with few others. */
  static final String SAMPLE =
      """
      cluster: sample
      groups: {web: {min: 1, max: 500, capacity: {headroom: {tasks: 1}}}}
      ingress: {group: web}
      swarm: {join: [10.0.1.11]}
      environment: {db: {name: SAMPLE, default: x}}
      roles: {orders: {}}
      """;

  private static final Map<String, String> NAMES =
      Map.of("groups", "web", "environment", "db", "roles", "orders");

  private final Map<String, @Nullable Object> sample = new YamlFile("sample", SAMPLE).tree();
  private final Map<List<String>, Map<String, String>> sections = new LinkedHashMap<>();

  KnownKeys() {
    Section.listing(sample, this::add).read(root -> ClusterConfig.read(root, sample));
  }

  private void add(Section.Key key) {
    List<String> path = general(List.of(key.path().split("\\.")));
    for (int i = 0; i < path.size(); i++) {
      sections
          .computeIfAbsent(path.subList(0, i), _ -> new LinkedHashMap<>())
          .put(path.get(i), path.get(i));
    }
    key.formerNames().forEach(former -> in(parent(path)).put(former, path.getLast()));
  }

  /** Returns the present name for each name in a section; empty for a value or a map of texts. */
  Map<String, String> in(List<String> section) {
    return sections.getOrDefault(general(section), Map.of());
  }

  /** Returns the paths of all keys with a present or former name. */
  List<List<String>> named(String name) {
    return sections.entrySet().stream()
        .filter(section -> section.getValue().containsKey(name))
        .map(section -> child(section.getKey(), section.getValue().getOrDefault(name, name)))
        .toList();
  }

  /** Returns a valid value for a key that other keys need. */
  Optional<Object> sample(List<String> path) {
    return Optional.ofNullable(
            Json.at(sample, withName(path, NAMES.get(path.getFirst())).toArray(String[]::new)))
        .filter(value -> !(value instanceof Map<?, ?>) || path.equals(List.of("groups")));
  }

  static List<String> parent(List<String> path) {
    return path.subList(0, path.size() - 1);
  }

  static List<String> child(List<String> section, String name) {
    return Stream.concat(section.stream(), Stream.of(name)).toList();
  }

  private static List<String> general(List<String> path) {
    return withName(path, ANY);
  }

  /** Replaces the name of the group or tag in a path, if it has one. */
  static List<String> withName(List<String> path, @Nullable String name) {
    List<String> changed = new ArrayList<>(path);
    if (name != null && path.size() > 1 && NAMES.containsKey(path.getFirst())) {
      changed.set(1, name);
    }
    return changed;
  }
}
