package dev.apiarist.cli.stack.files;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.stack.files.Variables.Value;
import dev.apiarist.infra.config.ConfigException;
import dev.apiarist.infra.config.YamlValue;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Gives the values of stack files their variables, and finds the {@link Doubt}s about them. */
final class Expansion {
  private final Map<String, Value> variables;
  private final Optional<Unused> unused;

  /** A {@code .env} that Compose would read, and the variables with it. */
  private record Unused(Path file, Map<String, Value> variables) {}

  Expansion(StackFile first, Variables given) {
    variables = given.values();
    unused = given.envFiles().isEmpty() ? findUnused(first, given.fixed()) : Optional.empty();
  }

  private static Optional<Unused> findUnused(StackFile first, Map<String, String> fixed) {
    try {
      return Stream.of(first.sibling(".env"), Path.of(".env"))
          .filter(Files::isRegularFile)
          .findFirst()
          .map(it -> new Unused(it, Variables.read(List.of(it)).with(fixed).values()));
    } catch (CommandException | ConfigException notForCompose) {
      return Optional.empty();
    }
  }

  Map<String, Value> variables() {
    return variables;
  }

  /**
   * Expands a value.
   *
   * @param place begins each message
   * @throws CommandException for a wrong reference, and for a required variable that is missing
   */
  Value of(YamlValue written, String place) {
    Value value;
    try {
      value = Value.of(written.text(), variables, it -> place + Interpolation.describeUnset(it));
    } catch (IllegalArgumentException wrong) {
      String advice = unusedValue(written.text(), Optional.empty()).map("\n  "::concat).orElse("");
      throw new CommandException(place + wrong.getMessage() + advice, wrong);
    }
    List<String> doubts = new ArrayList<>(value.doubts());
    Optional<String> passed = passedVariable(written);
    passed.map(it -> variables.get(it)).ifPresent(it -> doubts.addAll(it.doubts()));
    String text = passed.map(it -> "${" + it + "}").orElse(written.text());
    unusedValue(text, textOf(text, variables)).ifPresent(it -> doubts.add(place + it));
    return new Value(value.text(), doubts);
  }

  /** Returns the name of a variable under {@code environment} that takes the shell's value. */
  private static Optional<String> passedVariable(YamlValue value) {
    List<String> path = value.path();
    if (path.size() < 3 || !path.get(2).equals("environment")) {
      return Optional.empty();
    }
    if (path.size() > 3 && !value.isNull()) {
      return Optional.empty();
    }
    return Optional.of(path.size() == 3 ? value.text() : path.get(3))
        .filter(it -> it.matches("[A-Za-z_]\\w*"));
  }

  /** A {@code .env} often has a developer's values, so only the user knows whether it counts. */
  private Optional<String> unusedValue(String template, Optional<String> text) {
    return unused
        .filter(it -> !textOf(template, it.variables()).equals(text))
        .map(
            it ->
                "%1$s has a value for this, but is read only if you ask. Add --env-file %1$s, or --env-file /dev/null to ignore it"
                    .formatted(it.file()));
  }

  private static Optional<String> textOf(String template, Map<String, Value> variables) {
    try {
      return Optional.of(Value.of(template, variables, it -> it).text());
    } catch (IllegalArgumentException wrong) {
      return Optional.empty();
    }
  }
}
