package dev.apiarist.cli.exec;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.apiarist.program.Polling;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.time.Duration;
import java.util.UUID;

/** Random bytes that end a stream of any other bytes. */
final class EndMarker {
  /** Occurs neither in UTF-8 nor in the rest of the marker, so text is never held back. */
  private static final char FIRST = 0xF5;

  /** A program such as rsync waits for an answer to bytes that only begin like the marker. */
  private static final Duration LONGEST_HOLD = Duration.ofSeconds(2);

  private final String rest = UUID.randomUUID().toString();
  private final String whole = FIRST + rest;

  String forPrintf() {
    return "\\" + Integer.toOctalString(FIRST) + rest;
  }

  /**
   * Copies bytes as they arrive, up to the marker or the end of the stream.
   *
   * @return the stream after the marker. It is empty without a marker
   */
  InputStream copyWhatPrecedes(InputStream source, OutputStream target) throws IOException {
    byte[] buffer = new byte[1 << 16];
    String held = "";
    for (int size = source.read(buffer); size >= 0; size = source.read(buffer)) {
      String unsent = held + new String(buffer, 0, size, ISO_8859_1);
      int found = unsent.indexOf(whole);
      int end = found >= 0 ? found : startOfPossibleMarker(unsent, source);
      target.write(bytes(unsent.substring(0, end)));
      held = unsent.substring(end);
      if (found >= 0) {
        byte[] after = bytes(held.substring(whole.length()));
        return new SequenceInputStream(new ByteArrayInputStream(after), source);
      }
    }
    target.write(bytes(held));
    return InputStream.nullInputStream();
  }

  /** Returns the length, unless the next bytes of the source may complete a marker. */
  private int startOfPossibleMarker(String unsent, InputStream source) {
    int start = unsent.lastIndexOf(FIRST);
    boolean isPossible =
        start >= 0
            && whole.startsWith(unsent.substring(start))
            && Polling.until(LONGEST_HOLD, Duration.ofMillis(1), () -> isReadable(source));
    return isPossible ? start : unsent.length();
  }

  private static boolean isReadable(InputStream source) {
    try {
      return source.available() > 0;
    } catch (IOException failed) {
      return true; // the next read reports it
    }
  }

  private static byte[] bytes(String text) {
    return text.getBytes(ISO_8859_1);
  }
}
