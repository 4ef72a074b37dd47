package dev.apiarist.cli.stack;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Shortens the logs that explain a failure. Each request of a check logs the same traceback, in
 * each task that gets one.
 */
final class LogExcerpt {
  /** Fewer lines are shorter than the note in their place. */
  private static final int SHORTEST_REPETITION = 3;

  /** How Linux and the shells fail at a script whose lines end with a carriage return. */
  private static final Pattern CRLF =
      Pattern.compile(
          "(?m)^exec \\S+(\\.sh|entrypoint): no such file or directory|(\\r|\\\\r|\\^M)['’]?: (not found|command not found|No such file)");

  private final Set<String> shown = new HashSet<>();

  /** Returns a log without the runs of lines that differ from earlier ones only in numbers. */
  String of(String log) {
    List<String> lines = new ArrayList<>();
    List<String> repeated = new ArrayList<>();
    for (String line : log.lines().toList()) {
      if (shown.add(line.replaceAll("\\p{XDigit}{8}[\\p{XDigit}-]*|\\d+", "0"))) {
        addRepeated(repeated, lines);
        lines.add(line);
      } else {
        repeated.add(line);
      }
    }
    addRepeated(repeated, lines);
    return String.join("\n", lines);
  }

  /** The last line stays, because it often has the error. */
  private static void addRepeated(List<String> repeated, List<String> lines) {
    if (repeated.size() > SHORTEST_REPETITION) {
      lines.add("… %d lines like earlier ones".formatted(repeated.size() - 1));
      lines.add(repeated.getLast());
    } else {
      lines.addAll(repeated);
    }
    repeated.clear();
  }

  /** Names a cause that the log shows only in a misleading way. */
  static Optional<String> cause(String log) {
    return CRLF.matcher(log).find()
        ? Optional.of(
            "its script may have Windows line ends (CRLF), which Linux cannot run. Convert them, and add to .gitattributes: *.sh text eol=lf")
        : Optional.empty();
  }
}
