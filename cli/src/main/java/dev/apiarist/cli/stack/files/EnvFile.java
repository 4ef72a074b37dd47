package dev.apiarist.cli.stack.files;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.infra.config.InputFile;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads lines such as {@code NAME=value}, with quotes and comments. Nothing in a value is expanded.
 */
final class EnvFile {
  private static final Pattern ENTRY =
      Pattern.compile(
          """
          [\\ \\t]*+
          (?: (?:export[\\ \\t]+)? (?<name>[\\w.-]+) [\\ \\t]*
            (?: = (?: [\\ \\t]* '(?<single>[^']*+)'
                    | [\\ \\t]* "(?<double>(?:[^"\\\\]++|\\\\[\\s\\S])*+)"
                    | (?![\\ \\t]*['"]) (?<plain>.*+) ) )? )?
          [\\ \\t]* (?:\\#.*)? (?:\\n|\\z)
          """,
          Pattern.COMMENTS | Pattern.UNIX_LINES);
  private static final Pattern ESCAPE = Pattern.compile("\\\\[nrt\"\\\\$]");

  private static final Pattern REFERENCE = Pattern.compile("\\$[A-Za-z_{$]");

  /**
   * The value of a variable.
   *
   * @param differsInCompose whether Docker Compose would expand a part of it
   */
  record Value(String text, boolean differsInCompose) {}

  private EnvFile() {}

  static Map<String, Value> read(Path file) {
    String text = InputFile.ENVIRONMENT_FILE.text(file).replace("\r\n", "\n");
    Map<String, Value> variables = new TreeMap<>();
    Matcher entry = ENTRY.matcher(text);
    for (int at = 0; at < text.length(); at = entry.end()) {
      if (!entry.region(at, text.length()).lookingAt() || entry.group().contains("\0")) {
        // The line may have a password, so it is not shown.
        throw new CommandException(
            "%s, line %d: expected NAME=VALUE, with any quotes around the whole value"
                .formatted(file, text.substring(0, at).lines().count() + 1));
      }
      value(entry).ifPresent(it -> variables.put(entry.group("name"), it));
    }
    return variables;
  }

  private static Optional<Value> value(Matcher entry) {
    String single = entry.group("single");
    if (single != null) {
      return Optional.of(new Value(single, false));
    }
    String quoted = entry.group("double");
    if (quoted != null) {
      String withoutEscapes = ESCAPE.matcher(quoted).replaceAll(" ");
      return Optional.of(new Value(unescape(quoted), REFERENCE.matcher(withoutEscapes).find()));
    }
    return Optional.ofNullable(entry.group("plain"))
        .map(it -> it.replaceFirst("[ \\t]#.*", "").trim())
        .map(it -> new Value(it, REFERENCE.matcher(it).find()));
  }

  private static String unescape(String value) {
    return ESCAPE
        .matcher(value)
        .replaceAll(
            it -> Matcher.quoteReplacement(it.group().replace("\\$", "$").translateEscapes()));
  }
}
