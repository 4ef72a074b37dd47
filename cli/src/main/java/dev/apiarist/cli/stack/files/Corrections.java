package dev.apiarist.cli.stack.files;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.stack.files.Variables.Value;
import dev.apiarist.infra.config.ConfigException;
import dev.apiarist.infra.config.YamlValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Makes Docker read variables as Compose's specification says. Docker gets the user's own files,
 * unless it would misread a value or an {@code env_file}. It then gets copies in which a plain
 * variable stands for each such value. Closing deletes the copies.
 */
final class Corrections implements AutoCloseable {
  private final List<StackFile> files;
  private final Variables variables;
  private final Expansion expansion;
  private final Map<String, String> standIns = new HashMap<>();
  private final List<Path> copies = new ArrayList<>();
  private final List<Doubt> doubts = new ArrayList<>();
  private final List<Doubt> misreadLines = new ArrayList<>();
  private final List<StackValue> values = new ArrayList<>();

  /** The names that each service's {@code env_file}s have defined so far. */
  private final Map<String, Set<String>> earlierNames = new HashMap<>();

  Corrections(List<StackFile> files, Variables variables) {
    this.files = files;
    this.variables = variables;
    expansion = new Expansion(files.getFirst(), variables);
  }

  /** Reads the files, and returns what Docker must get. The other methods tell what it found. */
  StackFiles apply() throws IOException {
    StackFiles originals = new StackFiles(files, variables);
    List<String> texts = new ArrayList<>();
    for (StackFile file : files) {
      texts.add(correct(file));
    }
    if (standIns.isEmpty()) {
      return originals;
    }
    List<Path> others = new ArrayList<>();
    for (String text : texts.subList(1, texts.size())) {
      others.add(copy(text));
    }
    return new StackFiles(files, variables.with(standIns), texts.getFirst(), others);
  }

  /** Returns the files as Docker's own command reads them, unless that is the same. */
  Optional<StackFiles> uncorrected() {
    Variables unexpanded = variables.withoutExpansion();
    return standIns.isEmpty() && unexpanded.all().equals(variables.all())
        ? Optional.empty()
        : Optional.of(new StackFiles(files, unexpanded));
  }

  List<Doubt> doubts() {
    return doubts;
  }

  /** Returns the lines of {@code env_file}s that Docker's own command passes on as they are. */
  List<Doubt> misreadLines() {
    return misreadLines;
  }

  List<StackValue> values() {
    return values;
  }

  private String correct(StackFile file) throws IOException {
    Map<YamlValue, String> replacements = new HashMap<>();
    Map<Integer, String> namesByPlace = new HashMap<>();
    for (YamlValue written : file.values()) {
      String place = file.name() + ", line " + written.line();
      Value expanded = expansion.of(written, place + ": ");
      StackValue value = new StackValue(place, written, expanded.text());
      values.add(value);
      // A build checks its own variables, and --image needs none of them.
      if (!value.isUnder("build")) {
        expanded.doubts().forEach(it -> doubts.add(new Doubt(written.path(), it)));
      }
      Optional<Path> envFile =
          value.isUnder("env_file") ? correctEnvFile(written, value.text()) : Optional.empty();
      if (envFile.isPresent() || !Interpolation.isReadByDocker(written.text())) {
        String name =
            namesByPlace.computeIfAbsent(written.start(), _ -> "APIARIST_VALUE_" + standIns.size());
        standIns.put(name, envFile.map(Path::toString).orElse(value.text()));
        replacements.put(written, "${" + name + "}");
      }
    }
    return file.replace(replacements);
  }

  /** Docker takes all that follows the = for the value, with quotes and comments. */
  private Optional<Path> correctEnvFile(YamlValue written, String name) throws IOException {
    Path file = files.getFirst().sibling(name);
    if (!Files.isRegularFile(file)) {
      return Optional.empty();
    }
    try {
      List<EnvFile.Entry> entries = EnvFile.read(file);
      List<String> lines = plainLines(entries, written.path());
      checkSiblings(entries, written.path());
      List<String> sources = entries.stream().map(EnvFile.Entry::source).toList();
      if (lines.equals(sources)) {
        return Optional.empty();
      }
      sources.stream()
          .filter(it -> !lines.contains(it))
          .forEach(it -> misreadLines.add(new Doubt(written.path(), it)));
      return Optional.of(copy(String.join("\n", lines)));
    } catch (CommandException | ConfigException unreadable) {
      doubts.add(new Doubt(written.path(), String.valueOf(unreadable.getMessage())));
      return Optional.empty();
    }
  }

  /**
   * Compose lets a file use the service's {@code environment} and its earlier files. Services can
   * share one copy of the file, so these values cannot be put into it.
   */
  private void checkSiblings(List<EnvFile.Entry> entries, List<String> path) {
    Set<String> earlier = earlierNames.computeIfAbsent(path.get(1), _ -> new HashSet<>());
    Map<String, Value> alone = Variables.expand(entries, expansion.variables());
    Set<String> siblings = new TreeSet<>(earlier);
    files.stream()
        .flatMap(it -> it.values().stream())
        .filter(
            it ->
                it.path().size() > 2
                    && it.path()
                        .subList(0, 3)
                        .equals(List.of("services", path.get(1), "environment")))
        .forEach(
            it ->
                siblings.add(it.path().size() > 3 ? it.path().get(3) : it.text().split("=", 2)[0]));
    for (String name : siblings) {
      Map<String, Value> more = new HashMap<>(expansion.variables());
      more.putIfAbsent(name, new Value("\0", List.of()));
      if (!alone.containsKey(name) && !Variables.expand(entries, more).equals(alone)) {
        doubts.add(
            new Doubt(
                path,
                "its env_file uses %s, which only its environment or another env_file defines. Define it in the same file, or pass it with --env-file"
                    .formatted(name)));
      }
    }
    earlier.addAll(alone.keySet());
  }

  private List<String> plainLines(List<EnvFile.Entry> entries, List<String> path) {
    Map<String, Value> expanded = Variables.expand(entries, expansion.variables());
    List<String> lines = new ArrayList<>();
    for (EnvFile.Entry entry : entries) {
      Value value = expanded.get(entry.name());
      if (value == null) {
        lines.add(entry.name());
      } else if (value.text().contains("\n") || value.text().endsWith("\r")) {
        throw new CommandException(
            "%s: env_file cannot pass a value with several lines. Move it to a file for --env-file, and add under environment: %2$s: ${%2$s}"
                .formatted(entry.place(), entry.name()));
      } else {
        value.doubts().forEach(it -> doubts.add(new Doubt(path, it)));
        lines.add(entry.name() + "=" + value.text());
      }
    }
    return lines;
  }

  /** Only the user can read a temporary file. */
  private Path copy(String text) throws IOException {
    Path copy = Files.createTempFile("apiarist", "").toAbsolutePath();
    copies.add(copy);
    copy.toFile().deleteOnExit();
    return Files.writeString(copy, text);
  }

  @Override
  public void close() throws IOException {
    for (Path copy : copies) {
      Files.deleteIfExists(copy);
    }
  }
}
