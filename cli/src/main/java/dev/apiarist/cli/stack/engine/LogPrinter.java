package dev.apiarist.cli.stack.engine;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.PrintStream;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Prints each line of one stream of a log once, however often the log is read. It recognises lines
 * by their timestamps. A count of bytes would be wrong once the node has rotated the log.
 */
final class LogPrinter {
  /** It has a fixed width, so it sorts as text. */
  private static final Pattern TIMESTAMP = Pattern.compile("[\\d-]{10}T[\\d:]{8}\\.\\d{9}Z ");

  /** The latest timestamp so far, and the lines since it. Clocks can stand still or go back. */
  private record Position(String timestamp, long lines) {
    static final Position START = new Position("", 0);

    Position next(String time) {
      return time.compareTo(timestamp) > 0
          ? new Position(time, 0)
          : new Position(timestamp, lines + 1);
    }

    boolean isAfter(Position other) {
      int order = timestamp.compareTo(other.timestamp);
      return order > 0 || (order == 0 && lines > other.lines);
    }
  }

  private final PrintStream target;
  private Position printed = Position.START;

  LogPrinter(PrintStream target) {
    this.target = target;
  }

  /** The previous reading must have ended. */
  Reading begin() {
    return new Reading();
  }

  /** Takes what one {@code docker service logs --raw --timestamps} writes. */
  final class Reading extends LineSplitter {
    private final StringBuilder errors = new StringBuilder();
    private Position position = Position.START;
    private long bytes;

    @Override
    public synchronized void write(byte[] part, int offset, int length) {
      bytes += length;
      super.write(part, offset, length);
      target.flush();
    }

    /** Waits while the target takes no output, so that a slow reader is no lack of progress. */
    synchronized long bytes() {
      return bytes;
    }

    /** Returns Docker's own messages, which have no timestamp. */
    synchronized String errors() {
      return errors.toString().strip();
    }

    /** Prints a last line without a line break. Only a complete reading has all of it. */
    synchronized void complete() {
      endLine();
      target.flush();
    }

    @Override
    protected void accept(byte[] line) {
      String text = new String(line, ISO_8859_1); // keeps every byte
      Matcher timestamp = TIMESTAMP.matcher(text);
      if (!timestamp.lookingAt()) {
        errors.append(text);
        return;
      }
      position = position.next(timestamp.group());
      if (position.isAfter(printed)) {
        // Each 16 KB of a long line repeat its timestamp (moby/moby daemon/logger/copier.go).
        target.writeBytes(text.replace(timestamp.group(), "").getBytes(ISO_8859_1));
        printed = position;
      }
    }
  }
}
