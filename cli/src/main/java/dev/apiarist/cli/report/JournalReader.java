package dev.apiarist.cli.report;

import dev.apiarist.cli.access.WebhookClient;
import dev.apiarist.json.Json;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads all pages of the journal, and later what has been added. */
final class JournalReader {
  /** A function may write a decision after newer ones, but no function runs for this long. */
  private static final Duration OVERLAP = Duration.ofMinutes(5);

  private final InstantSource clock;
  private Instant lastAdded;
  private Instant since;
  private Set<@Nullable Object> seen = new HashSet<>();

  JournalReader(Instant since, InstantSource clock) {
    this.since = since;
    this.clock = clock;
    this.lastAdded = clock.instant();
  }

  /**
   * Returns the decisions that no earlier call has returned, oldest first. A failure loses none.
   */
  List<@Nullable Object> next(WebhookClient webhook) {
    Instant began = clock.instant();
    List<@Nullable Object> read = new ArrayList<>();
    Map<String, @Nullable Object> page = Map.of();
    do {
      page = webhook.journal(since, Json.textAt(page, "", "next"));
      read.addAll(Json.listAt(page, "decisions"));
    } while (!Json.textAt(page, "", "next").isEmpty());
    List<@Nullable Object> added = new ArrayList<>(read.reversed());
    added.removeIf(seen::contains);
    if (!added.isEmpty()) {
      lastAdded = clock.instant();
    }
    if (!read.isEmpty()) {
      // Otherwise a burst would be read again and again until the next decision.
      Duration overlap = began.isAfter(lastAdded.plus(OVERLAP)) ? Duration.ZERO : OVERLAP;
      seen = new HashSet<>(read);
      since = Collections.max(List.of(since, JournalText.time(read.getFirst()).minus(overlap)));
    }
    return added;
  }
}
