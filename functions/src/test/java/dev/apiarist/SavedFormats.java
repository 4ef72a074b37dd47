package dev.apiarist;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.json.Json;
import dev.apiarist.snapshot.ClusterSnapshot;
import dev.apiarist.snapshot.SnapshotReader;
import dev.apiarist.store.DecisionKind;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The files in {@code compat/VERSION}, as each released version wrote them. They are never edited:
 * every later version reads them.
 */
public enum SavedFormats {
  V1("0.1"),
  V2("0.2"),
  V3("0.3"),
  V4("0.4"),
  V5("0.5"),
  V6("0.6"),
  V7("0.7");

  /** Copies of other members, which no manual has shown. They were written, and never read. */
  private static final Pattern DROPPED =
      Pattern.compile(
          "\\.(scaleIn|heal|pending\\[\\d+]\\.verdict|decisions\\[\\d+]\\.inputs\\.askedBy)");

  private final String version;

  SavedFormats(String version) {
    this.version = version;
  }

  /** Returns the path of a saved file. */
  public Path path(String name) {
    return Path.of("..", "compat", version, name);
  }

  /** Returns the text of a saved file. */
  public String text(String name) {
    try {
      return Files.readString(path(name));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** Returns the tree of a saved JSON file. */
  public @Nullable Object json(String name) {
    return Json.parse(text(name));
  }

  /** Reads a saved snapshot. */
  public ClusterSnapshot snapshot(String name) throws IOException {
    try (InputStream file = Files.newInputStream(path(name))) {
      return SnapshotReader.read(file);
    }
  }

  /** Returns the notes of a list in the saved table, by their keys. */
  public Map<String, String> notes(String list) {
    return Json.listAt(json("table.json")).stream()
        .filter(it -> Json.textAt(it, "", "pk", "S").equals("notes#" + list))
        .collect(
            Collectors.toMap(
                it -> Json.textAt(it, "", "sk", "S"), it -> Json.textAt(it, "", "note", "S")));
  }

  /** Returns the different values of an input in the saved journal. */
  public List<String> inputs(DecisionKind kind, String name) {
    return Json.listAt(json("table.json")).stream()
        .filter(it -> Json.textAt(it, "", "kind", "S").equals(kind.word()))
        .map(it -> Json.textAt(it, "", "inputs", "M", name, "S"))
        .filter(it -> !it.isEmpty())
        .distinct()
        .toList();
  }

  /**
   * Checks that a JSON tree has everything of a saved one. It may have more members, and other
   * sentences than {@code message}, which Docker Scaler's clients read.
   */
  public static void assertKept(@Nullable Object saved, @Nullable Object present) {
    assertKept("", saved, present);
  }

  private static void assertKept(String path, @Nullable Object saved, @Nullable Object present) {
    if (saved instanceof Map<?, ?> members) {
      Map<String, @Nullable Object> now = Json.asObject(present);
      members.forEach(
          (name, value) -> {
            if (!DROPPED.matcher(path + "." + name).matches()) {
              assertThat(now).as(path).containsKey(String.valueOf(name));
              assertKept(path + "." + name, value, now.get(name));
            }
          });
    } else if (saved instanceof List<?> elements) {
      List<@Nullable Object> now = Json.listAt(present);
      assertThat(now).as(path).hasSameSizeAs(elements);
      for (int i = 0; i < elements.size(); i++) {
        assertKept(path + "[" + i + "]", elements.get(i), now.get(i));
      }
    } else if (String.valueOf(saved).contains(" ") && !path.endsWith(".message")) {
      assertThat(present).as(path).isInstanceOf(String.class);
    } else {
      assertThat(present).as(path).isEqualTo(saved);
    }
  }
}
