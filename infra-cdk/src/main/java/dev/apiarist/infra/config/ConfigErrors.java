package dev.apiarist.infra.config;

import static dev.apiarist.infra.config.KnownKeys.ANY;
import static dev.apiarist.infra.config.KnownKeys.child;
import static dev.apiarist.infra.config.KnownKeys.parent;

import dev.apiarist.json.Json;
import dev.apiarist.settings.Conflict;
import dev.apiarist.settings.KeySuggestion;
import dev.apiarist.settings.Section;
import dev.apiarist.settings.SettingException;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds all errors of an invalid file. The readers stop at the first error, so this class removes
 * the invalid key and reads the file again. It omits errors that the removal may have caused.
 */
final class ConfigErrors {
  /** Each error costs one reading of the file. */
  private static final int MOST_READINGS = 100;

  private final KnownKeys known = new KnownKeys();
  private final YamlFile file;
  private final Map<String, @Nullable Object> tree;
  private final Set<List<String>> removed = new HashSet<>();

  /** The keys whose intended value is unknown: invalid, misspelled or misplaced ones. */
  private final Set<List<String>> doubtful = new HashSet<>();

  private ConfigErrors(YamlFile file, Map<String, @Nullable Object> tree) {
    this.file = file;
    this.tree = tree;
    paths(file.refusedKeys().stream()).forEach(doubtful::add);
  }

  /** Reports the errors to the file, and removes their keys from its tree. */
  static void report(YamlFile file, Map<String, @Nullable Object> tree) {
    ConfigErrors errors = new ConfigErrors(file, tree);
    errors.removeUnknownKeys(List.of());
    for (int i = 0; i < MOST_READINGS; i++) {
      try {
        Section.listing(tree, _ -> {}).read(root -> ClusterConfig.read(root, tree));
        return;
      } catch (SettingException invalid) {
        errors.removeInvalidKey(invalid);
      }
    }
  }

  private void removeUnknownKeys(List<String> path) {
    Map<String, String> names = known.in(path);
    if (names.isEmpty()) {
      return;
    }
    Map<String, @Nullable Object> section = section(path);
    for (String name : List.copyOf(section.keySet())) {
      boolean lacksGroup =
          path.equals(List.of("groups"))
              && section.get(name) instanceof String
              && !known.named(name).isEmpty();
      if (lacksGroup || !(names.containsKey(name) || names.containsKey(ANY))) {
        String rule = "is not a known key" + hints(path, name);
        file.report(Section.of(String.join(".", path), section).refusal(name, rule));
        section.remove(name);
      } else {
        removeUnknownKeys(child(path, name));
      }
    }
  }

  private String hints(List<String> path, String name) {
    if (name.equals("labels")
        && known.in(path).containsKey("tags")
        && Collections.disjoint(
            section(child(path, name)).keySet(), known.in(List.of(name)).keySet())) {
      return "; node labels come from tags, as in tags: {docker.disk: ssd}";
    }
    Set<String> here = new LinkedHashSet<>(known.in(path).values());
    here.remove(ANY);
    List<List<String>> elsewhere = known.named(name);
    // A key of another section is no typing error, except for a plural such as zones.
    Optional<String> meant =
        KeySuggestion.forSetting(name, here)
            .filter(key -> elsewhere.isEmpty() || name.equals(key + "s") || key.equals(name + "s"));
    doubtful.addAll(elsewhere);
    meant.ifPresent(key -> doubtful.add(child(path, key)));
    List<String> homes = elsewhere.stream().map(key -> describe(parent(key))).toList();
    return (homes.isEmpty() ? "" : "; \"" + name + "\" belongs " + String.join(" or ", homes))
        + meant.map(key -> "; did you mean \"" + key + "\"?").orElse("")
        + (homes.isEmpty() ? " (known here: " + String.join(", ", here) + ")" : "");
  }

  private static String describe(List<String> section) {
    return section.isEmpty()
        ? "at the top level"
        : "in "
            + String.join(".", section)
                .replace("groups.*.", "a group's ")
                .replace("groups.*", "a group")
                .replace(ANY, "<tag>");
  }

  private void removeInvalidKey(SettingException invalid) {
    List<String> path = locate(List.of(), invalid.place());
    if (path.isEmpty() || !isConsequence(path, invalid)) {
      file.report(invalid);
    }
    // Removing the key was not enough, so its section cannot be read.
    while (!path.isEmpty() && removed.contains(path)) {
      path = parent(path);
    }
    if (!path.isEmpty()) {
      Map<String, @Nullable Object> section = create(parent(path));
      String name = known.in(parent(path)).getOrDefault(path.getLast(), path.getLast());
      List<String> present = child(parent(path), name);
      section.remove(path.getLast());
      known.sample(present).ifPresent(value -> section.putIfAbsent(name, value));
      removed.add(path);
      doubtful.add(present);
    }
  }

  private boolean isConsequence(List<String> path, SettingException invalid) {
    List<String> others = invalid.getCause() instanceof Conflict rule ? rule.others() : List.of();
    boolean isMissing = !section(parent(path)).containsKey(path.getLast());
    return removed.contains(path)
        || (isMissing && isDoubtful(path))
        || paths(others.stream())
            // A rule of one group or tag needs only the keys of that one.
            .map(
                key ->
                    path.size() > 1 && key.getFirst().equals(path.getFirst())
                        ? KnownKeys.withName(key, path.get(1))
                        : key)
            .anyMatch(this::isDoubtful);
  }

  private boolean isDoubtful(List<String> path) {
    return doubtful.stream().anyMatch(key -> startsWith(path, key));
  }

  /** Returns the path of the key that a message begins with. The key may be missing. */
  private List<String> locate(List<String> path, String place) {
    return Stream.concat(section(path).keySet().stream(), known.in(path).keySet().stream())
        .filter(name -> YamlFile.beginsWithKey(place, name))
        .max(Comparator.comparingInt(String::length))
        .map(name -> locate(child(path, name), place.substring(name.length() + 1).stripLeading()))
        .orElse(path);
  }

  private Map<String, @Nullable Object> section(List<String> path) {
    return Json.objectAt(tree, path.toArray(String[]::new));
  }

  /** Returns a section that can be changed, even if the file lacks it. */
  private Map<String, @Nullable Object> create(List<String> path) {
    if (!path.isEmpty() && section(path).isEmpty()) {
      create(parent(path)).put(path.getLast(), new LinkedHashMap<>());
    }
    return section(path);
  }

  private static Stream<List<String>> paths(Stream<String> keys) {
    return keys.map(key -> List.of(key.split("\\.")));
  }

  private static boolean startsWith(List<String> path, List<String> start) {
    return start.size() <= path.size()
        && IntStream.range(0, start.size())
            .allMatch(
                i ->
                    path.get(i).equals(start.get(i))
                        || path.get(i).equals(ANY)
                        || start.get(i).equals(ANY));
  }
}
