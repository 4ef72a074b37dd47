package dev.apiarist.docker;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Decodes a log. Without a terminal, each message has a header: the number of its stream, three
 * zeros, and its length (moby/moby {@code pkg/stdcopy}). Before API 1.42, the content type is the
 * same for both forms. The decoder of docker-java is in its core, which the functions do not have.
 */
final class LogStream {
  /** Docker splits lines into messages of 16 KiB, so this is enough for 60 of them. */
  private static final int MAX_BYTES = 1 << 20;

  private static final int HEADER = 8;

  /** The streams are input, output, errors, and the errors of Docker itself. */
  private static final int STREAM_BITS = 0x03000000;

  private LogStream() {}

  /** Keeps what has arrived before a timeout, because Swarm may never end the response. */
  static String read(InputStream response) {
    byte[] bytes = new byte[MAX_BYTES];
    int length = 0;
    try {
      for (int count; (count = response.read(bytes, length, MAX_BYTES - length)) > 0; ) {
        length += count;
      }
    } catch (IOException broken) {
      return incomplete(bytes, length);
    }
    return length < MAX_BYTES ? decode(bytes, length) : incomplete(bytes, length);
  }

  private static String incomplete(byte[] bytes, int length) {
    return (decode(bytes, length).strip() + "\n(Docker's response ends early)").strip();
  }

  private static String decode(byte[] bytes, int length) {
    ByteBuffer rest = ByteBuffer.wrap(bytes, 0, length);
    if (length < HEADER || (rest.getInt(0) & ~STREAM_BITS) != 0) {
      return new String(bytes, 0, length, StandardCharsets.UTF_8);
    }
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    while (rest.remaining() >= HEADER) {
      int size = Math.clamp(rest.getLong() & 0xffffffffL, 0, rest.remaining());
      text.write(bytes, rest.position(), size);
      rest.position(rest.position() + size);
    }
    return text.toString(StandardCharsets.UTF_8);
  }
}
