package dev.apiarist.cli.stack.files;

import dev.apiarist.cli.access.CommandException;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The grammar of variables in Compose's specification
 * (https://docs.docker.com/reference/compose-file/interpolation/).
 */
public final class Interpolation {
  private static final String NAME = "[A-Za-z_]\\w*+";
  private static final Pattern START = Pattern.compile("\\$(?:\\$|\\{|(?<name>" + NAME + "))");

  private static final Pattern BRACED =
      Pattern.compile("(?s)(?<name>" + NAME + ")(?:(?<colon>:?)(?<operator>[-+?])(?<word>.*))?");

  /**
   * The references that Docker reads correctly. It looks for an operator anywhere, also after a
   * name without braces, and ends at the first brace (docker/cli {@code cli/compose/template}).
   */
  private static final Pattern READ_BY_DOCKER =
      Pattern.compile(
          "\\$(?:\\$|%1$s(?!:?[-?])|\\{%1$s(?::-[^${}]*+|-[^${}:]*+|:?\\?[^${}:-]*+)?})"
              .formatted(NAME));

  private Interpolation() {}

  /** Returns the text, if {@link #expand} understands it. */
  public static String requireValid(String text) {
    var _ = expand(text, Optional::of, _ -> {});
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
    if (text.matches("\\$" + NAME)) {
      return Optional.of(text.substring(1));
    }
    if (!text.startsWith("${") || closingBrace(text, 2) != text.length() - 1) {
      return Optional.empty();
    }
    Matcher braced = BRACED.matcher(text.substring(2, text.length() - 1));
    return braced.matches() ? Optional.of(braced.group("name")) : Optional.empty();
  }

  /** Whether {@code docker stack deploy} gives a text the value that {@link #expand} does. */
  static boolean isReadByDocker(String text) {
    return !READ_BY_DOCKER.matcher(text).replaceAll("").contains("$");
  }

  static String describeUnset(String name) {
    return "the variable %1$s is not set. If it may be empty, write ${%1$s:-}. For a $ in a password or a command, write $$"
        .formatted(name);
  }

  /**
   * Expands a text of a build.
   *
   * @throws CommandException if a variable without a default is not set
   */
  public static String expand(String text, Map<String, String> variables) {
    try {
      return expand(
          text,
          name -> Optional.ofNullable(variables.get(name)),
          name -> {
            throw new IllegalArgumentException(describeUnset(name));
          });
    } catch (IllegalArgumentException wrong) {
      throw new CommandException("the build cannot start: " + wrong.getMessage(), wrong);
    }
  }

  /**
   * Expands a text.
   *
   * @param unset receives each variable that is empty because it has neither a value nor a default
   * @throws IllegalArgumentException for a wrong reference, and for a required variable that is
   *     missing
   */
  static String expand(
      String text, Function<String, Optional<String>> variables, Consumer<String> unset) {
    StringBuilder result = new StringBuilder();
    Matcher start = START.matcher(text);
    int at = 0;
    while (start.find(at)) {
      result.append(text, at, start.start());
      at = start.end();
      if (start.group().equals("${")) {
        int end = closingBrace(text, at);
        result.append(valueOf(end < 0 ? "" : text.substring(at, end), variables, unset));
        at = end + 1;
      } else {
        String name = start.group("name");
        result.append(name == null ? "$" : valueOf(name, variables, unset));
      }
    }
    return result.append(text, at, text.length()).toString();
  }

  /** Returns -1 if there is none. */
  private static int closingBrace(String text, int from) {
    int depth = 1;
    for (int at = from; at < text.length(); at++) {
      if (text.charAt(at) == '{') {
        depth++;
      } else if (text.charAt(at) == '}' && --depth == 0) {
        return at;
      }
    }
    return -1;
  }

  private static String valueOf(
      String reference, Function<String, Optional<String>> variables, Consumer<String> unset) {
    Matcher parts = BRACED.matcher(reference);
    if (!parts.matches()) {
      throw new IllegalArgumentException(
          "${ must begin a variable, such as ${NAME} or ${NAME:-default}. For a $, write $$");
    }
    String name = parts.group("name");
    Optional<String> value = variables.apply(name);
    String operator = parts.group("operator");
    if (operator == null) {
      if (value.isEmpty()) {
        unset.accept(name);
      }
      return value.orElse("");
    }
    boolean isSet = value.filter(it -> !it.isEmpty() || parts.group("colon").isEmpty()).isPresent();
    if (operator.equals("+")) {
      return isSet ? expand(parts.group("word"), variables, unset) : "";
    }
    if (isSet) {
      return value.orElseThrow();
    }
    if (operator.equals("-")) {
      return expand(parts.group("word"), variables, unset);
    }
    String word = parts.group("word");
    throw new IllegalArgumentException(
        "required variable " + name + " is missing a value" + (word.isEmpty() ? "" : ": " + word));
  }
}
