package dev.apiarist.cli.logs;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The flags that {@code logs} shares with {@code docker service logs}. */
final class LogFlags {
  private static final int ALL = -1;

  @Option(
      names = {"-f", "--follow"},
      description = "Keep printing new lines.")
  boolean follows;

  @Option(
      names = "--since",
      paramLabel = "TIME",
      converter = SinceText.class,
      description = "Start at a time, such as `42m`, `2d`, `2026-01-02T13:23` or a Unix timestamp.")
  Instant since = Instant.EPOCH;

  @Option(
      names = {"-n", "--tail"},
      paramLabel = "LINES",
      converter = TailText.class,
      description =
          "Start with the last lines (default: all). Docker counts them for each task, CloudWatch for the service.")
  int tail = ALL;

  @Option(
      names = {"-t", "--timestamps"},
      description = "Print each line's time.")
  boolean showsTimestamps;

  boolean hasTail() {
    return tail >= 0;
  }

  String[] dockerArguments(String service) {
    List<String> words = new ArrayList<>(List.of("service", "logs"));
    if (follows) {
      words.add("--follow");
    }
    if (since.isAfter(Instant.EPOCH)) {
      words.add("--since=" + since);
    }
    if (hasTail()) {
      words.add("--tail=" + tail);
    }
    if (showsTimestamps) {
      words.add("--timestamps");
    }
    words.add(service);
    return words.toArray(String[]::new);
  }

  /** As in Docker, a negative number means all lines. */
  static final class TailText implements ITypeConverter<Integer> {
    @Override
    public Integer convert(String text) {
      if (text.equals("all")) {
        return ALL;
      }
      if (!text.matches("-?\\d{1,9}")) {
        throw new TypeConversionException(text + " is neither a number of lines nor all");
      }
      return Integer.valueOf(text);
    }
  }
}
