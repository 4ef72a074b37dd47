package dev.apiarist.cluster;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What {@link Instant} lacks. */
public final class Times {
  private Times() {}

  /** Reads a time in ISO 8601, such as that of a label; empty if it is missing or malformed. */
  public static Optional<Instant> read(@Nullable String text) {
    try {
      return text == null || text.isEmpty() ? Optional.empty() : Optional.of(Instant.parse(text));
    } catch (DateTimeParseException malformed) {
      return Optional.empty();
    }
  }

  public static Instant later(Instant one, Instant other) {
    return one.isAfter(other) ? one : other;
  }
}
