package dev.apiarist.cli.logs;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.io.InputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Scanner;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Prints the output of {@code docker service logs --timestamps} in the order of its times. Docker
 * sends the lines task by task. Their bytes and their stream stay as they are.
 */
final class DockerLogPrinter {
  private static final Pattern TIMESTAMP =
      Pattern.compile("(\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d\\.\\d{9}Z) ");

  /** How long a followed line waits for earlier ones. */
  private static final Duration FOLLOW_DELAY = Duration.ofSeconds(1);

  /** Docker can hang after its last line: https://github.com/moby/moby/issues/38640. */
  private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(5);

  /** https://github.com/moby/moby/issues/37681 */
  private static final int PART_BYTES = 16 * 1024;

  private static final long MAX_BYTES = Runtime.getRuntime().maxMemory() / 8;

  private record Line(Instant time, String text, PrintStream stream) {}

  private final LogFlags flags;
  private final PrintStream out;
  private final PrintStream err;
  private final BlockingQueue<Line> arrived = new ArrayBlockingQueue<>(1000);
  private Instant printedUntil = Instant.MIN;
  private boolean isInOrder = true;
  private volatile boolean lacksNode;

  DockerLogPrinter(LogFlags flags, PrintStream out, PrintStream err) {
    this.flags = flags;
    this.out = out;
    this.err = err;
  }

  /** Returns when both streams of the client have ended, or the output is closed. */
  void print(InputStream output, InputStream errors) throws InterruptedException {
    List<Thread> readers = List.of(read(output, out), read(errors, err));
    while (!hasEnded(readers) && !out.checkError()) {
      List<Line> batch = collect(readers);
      batch.sort(Comparator.comparing(Line::time));
      batch.forEach(this::print);
      out.flush();
    }
  }

  /** False if lines came after a long silence, or were too many to sort. */
  boolean isInOrder() {
    return isInOrder;
  }

  /** Whether Docker has said that a node does not answer. */
  boolean lacksNode() {
    return lacksNode;
  }

  private boolean hasEnded(List<Thread> readers) {
    return readers.stream().noneMatch(Thread::isAlive) && arrived.isEmpty();
  }

  /** Returns the lines that are sorted together. */
  private List<Line> collect(List<Thread> readers) throws InterruptedException {
    List<Line> batch = new ArrayList<>();
    long bytes = 0;
    Instant deadline = Instant.now().plus(flags.follows ? FOLLOW_DELAY : IDLE_TIMEOUT);
    while (bytes < MAX_BYTES && Instant.now().isBefore(deadline) && !hasEnded(readers)) {
      Line line = arrived.poll(50, MILLISECONDS);
      if (line != null) {
        batch.add(line);
        bytes += line.text().length();
        deadline = flags.follows ? deadline : Instant.now().plus(IDLE_TIMEOUT);
      }
    }
    return batch;
  }

  private void print(Line line) {
    if (!line.time().equals(Instant.MAX)) {
      isInOrder &= !line.time().isBefore(printedUntil);
      printedUntil = line.time();
    }
    line.stream().writeBytes((line.text() + "\n").getBytes(ISO_8859_1));
  }

  private Thread read(InputStream from, PrintStream to) {
    return Thread.ofPlatform()
        .daemon()
        .start(
            () -> {
              try (Scanner lines = new Scanner(from, ISO_8859_1).useDelimiter("\n")) {
                while (lines.hasNext()) {
                  arrived.put(parse(lines.next(), to));
                }
              } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
              }
            });
  }

  /** A line without a time is a message of Docker, and comes last. */
  private Line parse(String text, PrintStream stream) {
    Matcher timestamp = TIMESTAMP.matcher(text);
    if (timestamp.lookingAt()) {
      // Docker repeats the time and the task before each part of a line above 16 KiB.
      String rest = text.substring(timestamp.end());
      if (rest.length() > PART_BYTES) {
        rest = rest.replaceAll(Pattern.quote(timestamp.group()) + "(\\S+ +\\| )?", "");
      }
      String shown = flags.showsTimestamps ? timestamp.group() + rest : rest;
      return new Line(Instant.parse(timestamp.group(1)), shown, stream);
    }
    if (text.contains("is not available")) {
      lacksNode = true;
    }
    return new Line(Instant.MAX, text, stream);
  }
}
