package dev.apiarist.cli.logs;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The flags that {@code logs} shares with {@code docker service logs}. */
final class LogFlags {
  private static final int ALL = -1;

  /** AWS charges for what it sends, and CloudWatch may have weeks of lines. */
  static final int LINES_FROM_CLOUDWATCH = 1000;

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
          "Start with the last lines or `all`. Docker counts them for each task, CloudWatch for the service. Without `--since`, CloudWatch's default is 1000.")
  private Optional<Integer> lines = Optional.empty();

  @Option(
      names = {"-t", "--timestamps"},
      description = "Print each line's time.")
  boolean showsTimestamps;

  /** Whether the user has not said where to start. */
  boolean lacksStart() {
    return lines.isEmpty() && since.equals(Instant.EPOCH);
  }

  /** Returns with how many of the last lines CloudWatch starts; empty for all. */
  Optional<Integer> tailInCloudWatch() {
    return lacksStart() ? Optional.of(LINES_FROM_CLOUDWATCH) : tail();
  }

  private Optional<Integer> tail() {
    return lines.filter(it -> it >= 0);
  }

  /** Always asks for times, to sort by them. Docker has only raw lines of a terminal. */
  String[] dockerArguments(String service, boolean hasTerminal) {
    List<String> words = new ArrayList<>(List.of("service", "logs", "--timestamps"));
    if (hasTerminal) {
      words.add("--raw");
    }
    if (follows) {
      words.add("--follow");
    }
    if (since.isAfter(Instant.EPOCH)) {
      words.add("--since=" + since);
    }
    tail().ifPresent(it -> words.add("--tail=" + it));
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
