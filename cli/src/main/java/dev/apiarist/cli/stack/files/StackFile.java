package dev.apiarist.cli.stack.files;

import dev.apiarist.infra.config.ConfigException;
import dev.apiarist.infra.config.InputFile;
import dev.apiarist.infra.config.YamlSettings;
import dev.apiarist.infra.config.YamlValue;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** One stack file, which a command reads once. Only Docker interprets its services. */
public final class StackFile {
  private final String path;
  private final byte[] content;
  private final String text;

  /**
   * @param path {@code -} for standard input
   */
  public StackFile(String path) {
    this.path = path;
    content =
        path.equals("-")
            ? InputFile.STACK_FILE.read(name(), System.in)
            : InputFile.STACK_FILE.read(Path.of(path));
    text = InputFile.decode(name(), content);
  }

  public String name() {
    return path.equals("-") ? "standard input" : path;
  }

  /** Docker reads the files twice, so it gets the content of a pipe as its standard input. */
  Optional<byte[]> piped() {
    return Optional.of(content)
        .filter(_ -> path.equals("-") || !Files.isRegularFile(Path.of(path)));
  }

  String option() {
    return "--compose-file=" + (piped().isPresent() ? "-" : path);
  }

  /** Resolves a path as Docker does if this is the first file. */
  Path sibling(String name) {
    return piped().isPresent() ? Path.of(name) : Path.of(path).resolveSibling(name).normalize();
  }

  public String text() {
    return text;
  }

  /** Passes its sections to a reader, whose refusals get the file's name and line. */
  public <T> T readSettings(Function<Map<String, @Nullable Object>, T> reader) {
    return YamlSettings.read(name(), text, reader);
  }

  /**
   * Returns its values. Docker accepts more than this parser. In such a file, each line counts as a
   * value that belongs to no service, and none can be replaced.
   *
   * @throws ConfigException if Docker would misread such a file
   */
  List<YamlValue> values() {
    try {
      return YamlSettings.values(name(), text);
    } catch (ConfigException invalid) {
      List<String> lines = text.lines().map(it -> it.replaceFirst("(^|\\s)#.*", "")).toList();
      if (lines.stream()
          .anyMatch(it -> it.contains("env_file") || !Interpolation.isReadByDocker(it))) {
        throw invalid;
      }
      return IntStream.range(0, lines.size())
          .mapToObj(at -> new YamlValue(List.of(), lines.get(at), false, at + 1, 0, 0, ""))
          .toList();
    }
  }

  /** Returns its text with other texts in place of some values. These need no escapes. */
  String replace(Map<YamlValue, String> replacements) {
    StringBuilder edited = new StringBuilder(text);
    // The aliases of a value lead to one place.
    Map<Integer, YamlValue> lastFirst = new TreeMap<>(Comparator.reverseOrder());
    replacements.keySet().forEach(it -> lastFirst.put(it.start(), it));
    for (YamlValue value : lastFirst.values()) {
      int start = text.offsetByCodePoints(0, value.start());
      int end = text.offsetByCodePoints(0, value.end());
      String anchor = value.anchor().isEmpty() ? "" : "&" + value.anchor() + " ";
      // The source of a block includes the end of its last line.
      String lineEnd = text.charAt(end - 1) == '\n' ? "\n" : "";
      edited.replace(start, end, anchor + '"' + replacements.get(value) + '"' + lineEnd);
    }
    return edited.toString();
  }
}
