package dev.apiarist.infra.config;

import dev.apiarist.infra.stack.Stacks;
import dev.apiarist.settings.Section;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The keys that the configuration has, and what docs/configuration.md says about them. */
final class DocumentedKeys {
  static final Path DOCUMENT = Path.of("..", "docs", "configuration.md");

  /** Names in the file whose keys are listed, and their placeholders in the documentation. */
  private static final Map<String, String> NAMES =
      Map.of(
          "groups.web.",
          "groups.<name>.",
          "environment.db.",
          "environment.<tag>.",
          "roles.orders.",
          "roles.<name>.");

  private DocumentedKeys() {}

  /** Returns every key that is read, by its documented path. */
  static Map<String, Section.Key> read() {
    Map<String, Section.Key> keys = new LinkedHashMap<>();
    Stacks.requireUsable(
        ConfigReader.parse(
            "keys.yaml",
            KnownKeys.SAMPLE,
            key -> {
              String path = key.path();
              for (Map.Entry<String, String> name : NAMES.entrySet()) {
                path = path.replace(name.getKey(), name.getValue());
              }
              keys.put(path, key);
            }));
    return keys;
  }

  /** Returns the cells of the table rows that document a key, by path. */
  static Map<String, List<String>> rows() throws IOException {
    Map<String, List<String>> rows = new LinkedHashMap<>();
    for (String line : Files.readAllLines(DOCUMENT)) {
      List<String> cells = Arrays.stream(line.split("\\|", -1)).map(String::strip).toList();
      if (line.startsWith("| `") && cells.size() == 7) {
        rows.put(cells.get(1).replace("`", ""), cells.subList(2, 6));
      }
    }
    return rows;
  }
}
