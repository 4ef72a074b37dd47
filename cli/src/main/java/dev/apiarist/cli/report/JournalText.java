package dev.apiarist.cli.report;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import dev.apiarist.cli.view.JournalEntry;
import dev.apiarist.cluster.Excerpt;
import dev.apiarist.json.Json;
import dev.apiarist.store.NodeNames;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The decisions of {@code GET /v1/decisions}, as text for a terminal. */
final class JournalText {
  private static final int ROWS = 12;

  private JournalText() {}

  /** The newest decisions first. Repeated ones share a row, with their count and latest time. */
  static String table(List<@Nullable Object> decisions, NodeNames names) {
    return Table.of(
        List.of("DECIDED AT (UTC)", "KIND", "OUTCOME", "SUBJECT", "WHY"),
        decisions.stream()
            .collect(
                groupingBy(
                    it -> cells(it, names, 1).skip(1).toList(), LinkedHashMap::new, toList()))
            .values()
            .stream()
            .limit(ROWS)
            .map(equal -> cells(equal.getFirst(), names, equal.size()).toList())
            .toList());
  }

  /** The columns have fixed widths, because later lines are not known yet. */
  static String line(@Nullable Object decision, NodeNames names) {
    return "%s  %-13s  %-7s  %-18s  %s".formatted(cells(decision, names, 1).toArray());
  }

  static Instant time(@Nullable Object decision) {
    return Instant.parse(Json.textAt(decision, "", "at"));
  }

  private static Stream<String> cells(@Nullable Object decision, NodeNames names, int times) {
    return Stream.of(
            time(decision).truncatedTo(ChronoUnit.SECONDS).toString(),
            Json.textAt(decision, "", "kind"),
            Json.textAt(decision, "", "outcome"),
            names.of(Json.textAt(decision, "", "subject")),
            names.in(Json.textAt(decision, "", "reason"))
                + JournalEntry.sender(decision)
                + (times > 1 ? " (" + times + " times)" : ""))
        .map(Excerpt::printable);
  }
}
