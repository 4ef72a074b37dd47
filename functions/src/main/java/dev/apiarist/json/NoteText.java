package dev.apiarist.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.zip.DeflaterInputStream;
import java.util.zip.InflaterInputStream;

/** The text of a stored fact: a JSON object, which is compressed if it would not fit otherwise. */
public final class NoteText {
  /** An item of DynamoDB has at most 400 KiB, including its keys. */
  private static final int MAX_BYTES = 400_000;

  private NoteText() {}

  public static boolean fits(String json) {
    return isShort(pack(json));
  }

  public static String pack(String json) {
    return isShort(json) ? json : deflate(json);
  }

  public static String unpack(String note) {
    return note.startsWith("{") ? note : inflate(note);
  }

  private static boolean isShort(String text) {
    return text.getBytes(UTF_8).length <= MAX_BYTES;
  }

  /** Compresses a text, and returns it in Base64. */
  public static String deflate(String text) {
    try (InputStream in = new DeflaterInputStream(new ByteArrayInputStream(text.getBytes(UTF_8)))) {
      return Base64.getEncoder().encodeToString(in.readAllBytes());
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  /** Reverses {@link #deflate}. A text that is missing or damaged is empty. */
  public static String inflate(String text) {
    try (InputStream in =
        new InflaterInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(text)))) {
      return new String(in.readAllBytes(), UTF_8);
    } catch (IOException | IllegalArgumentException _) {
      return "";
    }
  }
}
