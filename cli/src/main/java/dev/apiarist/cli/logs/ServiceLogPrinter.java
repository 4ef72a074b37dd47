package dev.apiarist.cli.logs;

import dev.apiarist.cli.exec.TaskCommands;
import dev.apiarist.cli.logs.ServiceLog.Line;
import dev.apiarist.cli.stack.engine.Time;
import dev.apiarist.cluster.DependencyException;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Prints each line from CloudWatch once. Nodes send their lines in batches, so a line can arrive
 * after newer ones, and CloudWatch cannot filter by arrival
 * (https://github.com/aws/aws-sdk/issues/213). So each reading overlaps the previous one.
 */
final class ServiceLogPrinter {
  private static final Duration INTERVAL = Duration.ofSeconds(3);

  // Each reading fetches the overlap again, and AWS charges for it.
  private static final int BUSY = 1000;
  private static final Duration INTERVAL_WHILE_BUSY = Duration.ofSeconds(20);

  /** Docker sends a batch every five seconds. */
  private static final Duration OVERLAP = Duration.ofSeconds(30);

  /** How far this machine's clock may be ahead of the nodes' clocks. */
  private static final Duration CLOCK_SKEW = Duration.ofMinutes(5);

  private final ServiceLog log;
  private final LogFlags flags;
  private final Time time;
  private final PrintStream out;

  /** The lines that the next reading will return again. */
  private final SortedSet<Line> seen =
      new TreeSet<>(Comparator.comparing(Line::time).thenComparing(Line::id));

  private Instant nextStart;

  ServiceLogPrinter(ServiceLog log, LogFlags flags, Time time, PrintStream out) {
    this.log = log;
    this.flags = flags;
    this.time = time;
    this.out = out;
    this.nextStart = flags.since;
  }

  /** With {@code --follow}, it returns only when the output is closed. */
  void print() {
    flags.tailInCloudWatch().ifPresentOrElse(this::printTail, this::printNewLines);
    while (flags.follows && !out.checkError()) {
      time.pause(seen.size() > BUSY ? INTERVAL_WHILE_BUSY : INTERVAL);
      poll();
    }
  }

  private void poll() {
    try {
      printNewLines();
    } catch (DependencyException failed) {
      if (!failed.code().isRetryable()) {
        throw failed;
      }
      TaskCommands.say("warning: trying again after " + failed.reason());
    }
  }

  /** To follow, it also notes the earlier lines of the overlap, so that they stay unprinted. */
  private void printTail(int count) {
    Instant now = time.instant();
    Deque<Line> tail = new ArrayDeque<>();
    Iterator<Line> lines = log.newestFirst(flags.since).iterator();
    while ((flags.follows || tail.size() < count) && lines.hasNext()) {
      Line line = lines.next();
      remember(line, now);
      if (tail.size() < count) {
        tail.addFirst(line);
      } else if (line.time().isBefore(nextStart)) {
        break;
      }
    }
    tail.forEach(this::printLine);
  }

  private void printNewLines() {
    Instant now = time.instant();
    Iterator<Line> lines = log.oldestFirst(nextStart).iterator();
    while (!out.checkError() && lines.hasNext()) {
      Line line = lines.next();
      if (!seen.contains(line)) {
        printLine(line);
        remember(line, now);
      }
    }
    advanceTo(now.minus(CLOCK_SKEW));
  }

  /** Ignores a time in the future, so that one node's clock cannot hide the lines of the others. */
  private void remember(Line line, Instant now) {
    advanceTo(line.time().isAfter(now) ? now : line.time());
    seen.add(line);
  }

  private void advanceTo(Instant newest) {
    if (newest.minus(OVERLAP).isAfter(nextStart)) {
      nextStart = newest.minus(OVERLAP).truncatedTo(ChronoUnit.MILLIS);
      seen.headSet(new Line("", nextStart, "", "")).clear();
    }
  }

  private void printLine(Line line) {
    String timestamp = flags.showsTimestamps ? line.time() + " " : "";
    out.println(timestamp + line.task() + " | " + line.message());
  }
}
