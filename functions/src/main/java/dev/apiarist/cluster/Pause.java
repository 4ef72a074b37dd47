package dev.apiarist.cluster;

import dev.apiarist.json.Json;
import dev.apiarist.json.JsonException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An operator's request to stop no running task. It is a parameter, because it could not be learnt
 * again after a loss of the table.
 *
 * @param by who has paused
 * @param until empty if only {@code ./apiarist resume} ends it
 */
public record Pause(String by, Optional<Instant> until) {
  public static final String PARAMETER = "pause";

  private static final Pause UNREADABLE = new Pause("an operator", Optional.empty());

  /** Reads the stored pause, which may have ended. */
  public static Optional<Pause> read(ParameterStore parameters) {
    return of(parameters.get(List.of(PARAMETER)));
  }

  /** Returns the pause among some parameters. An unreadable value is a pause without an end. */
  public static Optional<Pause> of(Map<String, String> parameters) {
    try {
      return Optional.ofNullable(parameters.get(PARAMETER))
          .map(text -> fromTree(Json.parseObject(text)));
    } catch (JsonException | DateTimeException unreadable) {
      return Optional.of(UNREADABLE);
    }
  }

  static Pause fromTree(Map<String, ? extends @Nullable Object> tree) {
    return new Pause(
        Excerpt.printable(Excerpt.of(Json.textAt(tree, UNREADABLE.by, "by"), 200)),
        Optional.ofNullable(tree.get("until")).map(it -> Instant.parse(it.toString())));
  }

  public Map<String, @Nullable Object> tree() {
    Map<String, @Nullable Object> tree = Json.object("by", by);
    until.ifPresent(end -> tree.put("until", end.toString()));
    return tree;
  }

  public void write(ParameterStore parameters) {
    parameters.put(PARAMETER, Json.write(tree()));
  }

  public boolean isInForce(Instant now) {
    return until.map(now::isBefore).orElse(true);
  }

  /** Such as {@code paused by alice until 2026-11-28 14:00 UTC}. */
  public String describe() {
    return "paused by %s until %s"
        .formatted(by, until.map(Pause::format).orElse("./apiarist resume"));
  }

  private static String format(Instant time) {
    return DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm 'UTC'", Locale.ROOT)
        .format(time.atOffset(ZoneOffset.UTC));
  }
}
