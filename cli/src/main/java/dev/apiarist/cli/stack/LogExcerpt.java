package dev.apiarist.cli.stack;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Shortens the logs that explain a failure to their first error and their last lines. Each request
 * of a check logs the same traceback, in each task that gets one.
 */
final class LogExcerpt {
  /** Fewer lines are shorter than the note in their place. */
  private static final int SHORTEST_REPETITION = 3;

  /** How Linux and the shells fail at a script whose lines end with a carriage return. */
  private static final Pattern CRLF =
      Pattern.compile(
          "(?m)^exec \\S+(\\.sh|entrypoint): no such file or directory|(\\r|\\\\r|\\^M)['’]?: (not found|command not found|No such file)");

  /** A stack trace of Java, .NET, Node.js, Ruby or PHP, apart from its two innermost frames. */
  private static final Pattern OUTER_FRAMES =
      Pattern.compile(
          "(?m)^((?:%1$s){2})((?:%1$s){2,}+)"
              .formatted("(?:[ \\t]++(?:at|from|\\.\\.\\.) |#\\d++ ).*+\\n"));

  private static final Pattern ERROR =
      Pattern.compile(
          "\\b(?:ERROR|FATAL|SEVERE|Traceback|panic)\\b|(?:Error|Exception)\\b|(?i:\\berror[:\\]\"])");

  /** How many lines stay from the first error on, and at the end. */
  private static final int PART = 15;

  private final Set<String> shown = new HashSet<>();

  String of(String log) {
    String withoutFrames =
        OUTER_FRAMES
            .matcher(log + "\n")
            .replaceAll(it -> "$1… %d more stack frames\n".formatted(it.group(2).lines().count()));
    return String.join("\n", firstErrorAndEnd(withoutRepetitions(withoutFrames)));
  }

  private static List<String> firstErrorAndEnd(List<String> lines) {
    int end = lines.size() - PART;
    if (end <= PART) {
      return lines;
    }
    int error =
        IntStream.range(0, end)
            .filter(it -> ERROR.matcher(lines.get(it)).find())
            .findFirst()
            .orElse(end);
    int afterError = Math.min(error + PART, end);
    List<String> kept = new ArrayList<>();
    addGap(error, kept);
    kept.addAll(lines.subList(error, afterError));
    addGap(end - afterError, kept);
    kept.addAll(lines.subList(end, lines.size()));
    return kept;
  }

  private static void addGap(int count, List<String> lines) {
    if (count > 0) {
      lines.add("… %d other lines".formatted(count));
    }
  }

  /** Returns a log without the runs of lines that differ from earlier ones only in numbers. */
  private List<String> withoutRepetitions(String log) {
    List<String> lines = new ArrayList<>();
    List<String> repeated = new ArrayList<>();
    for (String line : log.stripTrailing().lines().toList()) {
      if (shown.add(line.replaceAll("\\p{XDigit}{8}[\\p{XDigit}-]*|\\d+", "0"))) {
        addRepeated(repeated, lines);
        lines.add(line);
      } else {
        repeated.add(line);
      }
    }
    addRepeated(repeated, lines);
    return lines;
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
