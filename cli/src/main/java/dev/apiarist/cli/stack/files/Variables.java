package dev.apiarist.cli.stack.files;

import dev.apiarist.cli.access.CommandException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The variables for stack files. As in Docker Compose, those of the shell come first, and then
 * those of the last {@code --env-file}.
 *
 * @param entries those of all these files, in their order
 * @param fixed those of a release's destination, which win over all others
 */
public record Variables(
    List<Path> envFiles, List<EnvFile.Entry> entries, Map<String, String> fixed) {

  /**
   * A text after its expansion.
   *
   * @param doubts why it may not be what the user means, each with its file and line
   */
  record Value(String text, List<String> doubts) {
    /**
     * Expands a text. It has the doubts of the variables that it uses.
     *
     * @param unset describes a variable that has neither a value nor a default
     */
    static Value of(String template, Map<String, Value> variables, UnaryOperator<String> unset) {
      List<String> doubts = new ArrayList<>();
      String text =
          Interpolation.expand(
              template,
              name -> {
                Optional<Value> value = Optional.ofNullable(variables.get(name));
                value.ifPresent(it -> doubts.addAll(it.doubts()));
                return value.map(Value::text);
              },
              name -> doubts.add(unset.apply(name)));
      return new Value(text, doubts.stream().distinct().toList());
    }
  }

  public static Variables read(List<Path> envFiles) {
    return new Variables(
        envFiles, envFiles.stream().flatMap(it -> EnvFile.read(it).stream()).toList(), Map.of());
  }

  public Variables with(Map<String, String> winners) {
    Map<String, String> all = new HashMap<>(fixed);
    all.putAll(winners);
    return new Variables(envFiles, entries, all);
  }

  /** Returns the values that Docker's own commands would take from the files. */
  Variables withoutExpansion() {
    return new Variables(
        envFiles, entries.stream().map(EnvFile.Entry::withoutExpansion).toList(), fixed);
  }

  /** Returns all values, also those of the shell. */
  public Map<String, String> all() {
    return Map.copyOf(program(List.of()).environment());
  }

  /** Returns a program with these variables. */
  ProcessBuilder program(List<String> command) {
    ProcessBuilder program = CallerEnvironment.program(command);
    values().forEach((name, it) -> program.environment().putIfAbsent(name, it.text()));
    program.environment().putAll(fixed);
    return program;
  }

  Map<String, Value> values() {
    Map<String, Value> winners = new HashMap<>();
    for (var source : List.of(CallerEnvironment.program(List.of()).environment(), fixed)) {
      source.forEach((name, text) -> winners.put(name, new Value(text, List.of())));
    }
    Map<String, Value> values = expand(entries, winners);
    values.putAll(winners);
    return values;
  }

  /** Returns the values of a file. An entry sees the given variables, and then earlier entries. */
  static Map<String, Value> expand(List<EnvFile.Entry> entries, Map<String, Value> variables) {
    Map<String, Value> values = new HashMap<>();
    Map<String, Value> visible = new HashMap<>(variables);
    for (EnvFile.Entry entry : entries) {
      if (entry.template().isPresent()) {
        Value value = expand(entry, visible);
        values.put(entry.name(), value);
        visible.put(entry.name(), variables.getOrDefault(entry.name(), value));
      }
    }
    return values;
  }

  /** No message shows what follows a bare $, because that may be a part of a password. */
  private static Value expand(EnvFile.Entry entry, Map<String, Value> variables) {
    String quotes = "To keep the $, write %s='…' with single quotes".formatted(entry.name());
    UnaryOperator<String> unset =
        name ->
            entry.source().contains("${" + name + "}")
                ? entry.place() + ": " + Interpolation.describeUnset(name)
                : entry.place() + ": a $ begins a variable that is not set. " + quotes;
    try {
      return Value.of(entry.template().orElseThrow(), variables, unset);
    } catch (IllegalArgumentException wrong) {
      throw new CommandException(entry.place() + ": " + wrong.getMessage(), wrong);
    }
  }
}
