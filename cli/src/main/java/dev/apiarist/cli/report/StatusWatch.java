package dev.apiarist.cli.report;

import dev.apiarist.cli.access.Advice;
import dev.apiarist.cli.access.ClusterReports;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.Terminal;
import dev.apiarist.cli.view.Overview;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.json.Json;
import dev.apiarist.store.NodeNames;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Shows problems, changes and nodes of a cluster in the terminal, again and again. */
public final class StatusWatch {
  private static final Duration PAUSE = Duration.ofSeconds(5);

  /** So that a busy cluster is asked less. */
  private static final int PAUSE_PER_ANSWER = 10;

  private static final Duration LONGEST_PAUSE = Duration.ofMinutes(1);

  private static final String NO_ANSWER = "No answer: ";

  /** So that the latest decision fits into a small terminal. */
  private static final int DETAILS_DECISIONS = 10;

  private static final String CLEAR = "\033[H\033[2J\033[3J";

  private StatusWatch() {}

  /**
   * Runs until the user stops it.
   *
   * @param name of a service, node or group; empty for the whole cluster
   */
  static void run(ClusterReports reports, String name) {
    boolean terminal = Terminal.isAttached();
    Supplier<String> screen =
        name.isEmpty()
            ? () -> Advice.adapt(screen(reports.read()))
            : () -> DetailsText.of(reports, name, DETAILS_DECISIONS);
    // A wrong name ends the command. Later failures are shown until the cluster answers again.
    Supplier<String> next = name.isEmpty() ? () -> orFailure(screen) : screen;
    while (!Thread.currentThread().isInterrupted()) {
      long started = System.nanoTime();
      String text = next.get();
      Duration answer = Duration.ofNanos(System.nanoTime() - started);
      System.out.print(terminal ? CLEAR + fit(text) : text);
      System.out.flush();
      next = () -> orFailure(screen);
      LockSupport.parkNanos(pauseAfter(text, answer).toNanos());
    }
  }

  /** Returns how long a screen stays, given how long the cluster took to answer or to fail. */
  static Duration pauseAfter(String screen, Duration answer) {
    long millis = screen.startsWith(NO_ANSWER) ? 0 : PAUSE_PER_ANSWER * answer.toMillis();
    return Duration.ofMillis(Math.clamp(millis, PAUSE.toMillis(), LONGEST_PAUSE.toMillis()));
  }

  private static String orFailure(Supplier<String> screen) {
    try {
      return screen.get();
    } catch (CommandException | DependencyException failed) {
      return Advice.adapt(NO_ANSWER + failed.getMessage() + "\n");
    }
  }

  /** The nodes come last, because a small terminal shows only the first lines. */
  static String screen(Map<String, @Nullable Object> reports) {
    Map<String, @Nullable Object> status = Json.objectAt(reports, "status");
    NodeNames names = StatusText.names(status);
    Overview cluster = new Overview(reports);
    Stream<String> nodes =
        cluster
            .reports
            .snapshot
            .map(it -> new NodeChart(it, cluster.reports))
            .map(it -> Stream.concat(it.header().stream(), it.groups().stream()))
            .orElse(Stream.of(cluster.reports.failure));
    return StatusText.summary(status, names)
        + StatusNotes.urgent(status, names)
        + StatusText.unreserved(reports)
        + StatusText.problems(status, names)
        + DetailsText.overview(cluster)
        + Table.lines(nodes);
  }

  /** The first lines, and how many others there are. Longer lines than the terminal's wrap. */
  static String fit(String screen, int height, int width) {
    List<String> lines = screen.lines().toList();
    int shown = 0;
    int rows = 0;
    while (shown < lines.size() && rows < height) {
      rows += Math.ceilDiv(Math.max(1, lines.get(shown).length()), width);
      shown++;
    }
    if (rows < height) {
      return screen;
    }
    shown = Math.max(0, shown - 2);
    return String.join("\n", lines.subList(0, shown))
        + Advice.adapt(
            "\n… and %d more lines: ./apiarist console shows all\n"
                .formatted(lines.size() - shown));
  }

  /** Java does not know the terminal's size. */
  private static String fit(String screen) {
    try {
      Process stty =
          new ProcessBuilder("stty", "size")
              .redirectInput(ProcessBuilder.Redirect.INHERIT)
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      Scanner size = new Scanner(stty.getInputStream(), StandardCharsets.US_ASCII);
      int height = size.hasNextInt() ? size.nextInt() : 0;
      return height > 0 ? fit(screen, height, size.nextInt()) : screen;
    } catch (IOException notInstalled) {
      return screen;
    }
  }
}
