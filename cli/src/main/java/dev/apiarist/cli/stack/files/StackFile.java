package dev.apiarist.cli.stack.files;

import dev.apiarist.infra.config.ConfigException;
import dev.apiarist.infra.config.InputFile;
import dev.apiarist.infra.config.YamlSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One stack file, which a command reads and parses once. Only Docker interprets its services. */
public final class StackFile {
  private final String path;
  private final byte[] content;
  private final String text;
  private @Nullable Map<String, @Nullable Object> tree;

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

  Path sibling(String name) {
    return Path.of(path).resolveSibling(name).normalize();
  }

  String text() {
    return text;
  }

  /** Passes its sections to a reader, whose refusals get the file's name and line. */
  public <T> T readSettings(Function<Map<String, @Nullable Object>, T> reader) {
    return YamlSettings.read(
        name(),
        text,
        sections -> {
          tree = sections;
          return reader.apply(sections);
        });
  }

  /** Returns the variables that it uses without a default. */
  Stream<String> requiredVariables() {
    return values().flatMap(Interpolation::variablesWithoutDefaultIn);
  }

  /** Whether it may use a variable, also with a default or by passing it on. */
  boolean mentions(String variable) {
    return Interpolation.variablesIn(text).anyMatch(variable::equals)
        || Pattern.compile("(?m)^[ -]+" + Pattern.quote(variable) + ":? *$").matcher(text).find();
  }

  /** {@code docker stack config --skip-interpolation} would refuse {@code replicas: $COUNT}. */
  private Stream<String> values() {
    try {
      return valuesIn(tree == null ? YamlSettings.tree(name(), text) : tree);
    } catch (ConfigException invalid) {
      // Docker accepts more than this parser, so the whole text counts, with its comments.
      return Stream.of(text);
    }
  }

  private static Stream<String> valuesIn(@Nullable Object tree) {
    return switch (tree) {
      case String value -> Stream.of(value);
      case Map<?, ?> section -> section.values().stream().flatMap(StackFile::valuesIn);
      case List<?> list -> list.stream().flatMap(StackFile::valuesIn);
      case null, default -> Stream.empty();
    };
  }
}
