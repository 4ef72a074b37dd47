package dev.apiarist.cli.stack.files;


import dev.apiarist.infra.config.ConfigException;
import dev.apiarist.infra.config.InputFile;
import dev.apiarist.infra.config.YamlSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One stack file. Its text serves only for warnings and hints. */
final class StackFile {
  /** Matches {@code $$} and a variable with a default too, but without a group. */
  private static final Pattern VARIABLE =
      Pattern.compile("\\$(?:\\$|([A-Za-z_]\\w*)|\\{([A-Za-z_]\\w*)}|\\{[^}]*})");

  private final String path;
  private final byte[] content;
  private final String text;

  StackFile(String path) {
    this.path = path;
    content =
        path.equals("-")
            ? InputFile.STACK_FILE.read(name(), System.in)
            : InputFile.STACK_FILE.read(Path.of(path));
    text = InputFile.decode(name(), content);
  }

  String name() {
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

  /** Returns the variables that it uses without a default. */
  Stream<String> requiredVariables() {
    return values()
        .flatMap(it -> VARIABLE.matcher(it).results())
        .flatMap(
            it -> Stream.concat(Stream.ofNullable(it.group(1)), Stream.ofNullable(it.group(2))));
  }

  /** Whether it may use a variable, also with a default or by passing it on. */
  boolean mentions(String variable) {
    String name = Pattern.quote(variable);
    return Pattern.compile("(?m)\\$\\{?" + name + "\\b|^[ -]+" + name + ":? *$")
        .matcher(text())
        .find();
  }

  /** {@code docker stack config --skip-interpolation} would refuse {@code replicas: $COUNT}. */
  private Stream<String> values() {
    try {
      return valuesIn(YamlSettings.tree(name(), text));
    } catch (ConfigException invalid) {
      // Only Docker decides whether the file is valid.
      return Stream.empty();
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
