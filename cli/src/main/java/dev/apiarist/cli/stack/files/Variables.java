package dev.apiarist.cli.stack.files;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.infra.config.ConfigException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The variables for stack files. As in Docker Compose, those of the shell come first, and then
 * those of the last {@code --env-file}.
 *
 * @param fixed those of a release's destination, which win over all others
 */
public record Variables(
    List<Path> envFiles, Map<String, EnvFile.Value> fromFiles, Map<String, String> fixed) {
  public static Variables read(List<Path> envFiles) {
    Map<String, EnvFile.Value> fromFiles = new TreeMap<>();
    envFiles.forEach(it -> fromFiles.putAll(EnvFile.read(it)));
    return new Variables(envFiles, fromFiles, Map.of());
  }

  public Variables with(Map<String, String> winners) {
    return new Variables(envFiles, fromFiles, winners);
  }

  /** Returns all values, also those of the shell. */
  public Map<String, String> all() {
    return Map.copyOf(program(List.of()).environment());
  }

  /** Returns a program with these variables. */
  ProcessBuilder program(List<String> command) {
    ProcessBuilder program = CallerEnvironment.program(command);
    fromFiles.forEach((name, it) -> program.environment().putIfAbsent(name, it.text()));
    program.environment().putAll(fixed);
    return program;
  }

  List<String> warnings(List<StackFile> files) {
    Set<String> set = program(List.of()).environment().keySet();
    Stream<String> unset =
        files.stream()
            .flatMap(StackFile::requiredVariables)
            .distinct()
            .filter(it -> !set.contains(it))
            .map(it -> "the variable " + it + " is not set and has no default, so it is empty");
    Predicate<String> isMissed =
        name -> !set.contains(name) && files.stream().anyMatch(it -> it.mentions(name));
    return Stream.concat(unset, envFiles.isEmpty() ? ignored(files, isMissed) : unexpanded(files))
        .toList();
  }

  private Stream<String> unexpanded(List<StackFile> files) {
    Set<String> inShell = CallerEnvironment.program(List.of()).environment().keySet();
    return fromFiles.entrySet().stream()
        .filter(it -> it.getValue().differsInCompose())
        .map(Map.Entry::getKey)
        .filter(name -> !inShell.contains(name) && files.stream().anyMatch(it -> it.mentions(name)))
        .map(
            "the variable %s has a $ that Compose would expand, but --env-file does not. Write its final value, in single quotes"
                ::formatted);
  }

  /** A {@code .env} is not used unasked, because it often has a developer's values. */
  private static Stream<String> ignored(List<StackFile> files, Predicate<String> isMissed) {
    return Stream.of(files.getFirst().sibling(".env"), Path.of(".env"))
        .filter(it -> Files.isRegularFile(it) && mayHave(it, isMissed))
        .limit(1)
        .map(
            it ->
                "%s is ignored, as by docker stack deploy. To use its variables, add --env-file %s"
                    .formatted(it, it));
  }

  private static boolean mayHave(Path file, Predicate<String> variable) {
    try {
      return EnvFile.read(file).keySet().stream().anyMatch(variable);
    } catch (CommandException | ConfigException unreadable) {
      return true;
    }
  }
}
