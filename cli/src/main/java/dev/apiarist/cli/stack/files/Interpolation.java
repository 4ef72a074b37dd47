package dev.apiarist.cli.stack.files;

import dev.apiarist.cli.access.CommandException;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The grammar of variables in stack files (docker/cli {@code cli/compose/template}). It serves for
 * warnings, and for the values that Docker does not return to us.
 */
public final class Interpolation {
  private static final Pattern REFERENCE =
      Pattern.compile(
          "\\$(?:\\$|(?<plain>[A-Za-z_]\\w*)"
              + "|\\{(?<braced>[A-Za-z_]\\w*)(?:(?<operator>:?[-?])(?<word>[^}]*))?})");

  private Interpolation() {}

  /** Returns the text, if {@link #expand} understands it. */
  public static String requireValid(String text) {
    boolean isNested =
        REFERENCE.matcher(text).results().anyMatch(it -> it.group().lastIndexOf('{') > 1);
    if (isNested || REFERENCE.matcher(text).replaceAll("").contains("$")) {
      throw new IllegalArgumentException(
          "only ${NAME}, ${NAME:-default} and ${NAME:?} are supported here. For a $, write $$");
    }
    return text;
  }

  /** Reads a text that can have no variables. Docker reads it too, so a $ is written as $$. */
  public static String literal(String text) {
    if (text.replace("$$", "").contains("$")) {
      throw new IllegalArgumentException("cannot use a variable. For a $, write $$");
    }
    return text.replace("$$", "$");
  }

  /** Returns the name of the variable, if the text is nothing else. */
  public static Optional<String> onlyVariable(String text) {
    Matcher reference = REFERENCE.matcher(text);
    return reference.matches() ? nameIn(reference) : Optional.empty();
  }

  /** Returns the variables that a text uses. */
  static Stream<String> variablesIn(String text) {
    return REFERENCE.matcher(text).results().flatMap(it -> nameIn(it).stream());
  }

  /** Returns the variables that become empty in silence if they are not set. */
  static Stream<String> variablesWithoutDefaultIn(String text) {
    return REFERENCE
        .matcher(text)
        .results()
        .filter(it -> it.group("operator") == null)
        .flatMap(it -> nameIn(it).stream());
  }

  public static String expand(String text, Map<String, String> variables) {
    return REFERENCE
        .matcher(text)
        .replaceAll(it -> Matcher.quoteReplacement(valueOf(it, variables)));
  }

  private static String valueOf(MatchResult reference, Map<String, String> variables) {
    Optional<String> name = nameIn(reference);
    if (name.isEmpty()) {
      return "$";
    }
    String value = variables.getOrDefault(name.get(), "");
    String operator = reference.group("operator");
    if (operator == null
        || (operator.startsWith(":") ? !value.isEmpty() : variables.containsKey(name.get()))) {
      return value;
    }
    if (operator.endsWith("?")) {
      throw new CommandException("the build needs the variable " + name.get());
    }
    return reference.group("word").replace("$$", "$");
  }

  private static Optional<String> nameIn(MatchResult reference) {
    return Optional.ofNullable(reference.group("plain"))
        .or(() -> Optional.ofNullable(reference.group("braced")));
  }
}
