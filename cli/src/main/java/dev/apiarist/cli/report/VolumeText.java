package dev.apiarist.cli.report;

import dev.apiarist.json.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The block volumes in a cluster's status, as text for a terminal. */
final class VolumeText {
  private static final String UNKNOWN = "?";

  private VolumeText() {}

  static String table(Map<String, @Nullable Object> status) {
    List<List<String>> rows =
        Json.listAt(status, "volumes").stream()
            .map(
                it ->
                    List.of(
                        Json.textAt(it, "", "volume"),
                        Json.textAt(it, "", "zone"),
                        Json.textAt(it, "", "service"),
                        Json.textAt(it, "", "state"),
                        Long.toString(Json.longAt(it, 0, "gibibytes")),
                        used(status, Json.textAt(it, "", "id"), Json.at(it, "instance") != null)))
            .toList();
    return Table.of(List.of("VOLUME", "ZONE", "SERVICE", "STATE", "GIB", "USED"), rows)
        + explainUnknown(rows);
  }

  /** Returns the cell that says how full the volume with this ID is. */
  static String used(Map<String, @Nullable Object> status, String id, boolean isAttached) {
    if (!isAttached) {
      return "-";
    }
    return usedPercent(status, id).map(it -> it + "%").orElse(UNKNOWN);
  }

  static Optional<Long> usedPercent(Map<String, @Nullable Object> status, String id) {
    return Json.listAt(status, "volumes").stream()
        .filter(it -> id.equals(Json.at(it, "id")) && Json.at(it, "usedPercent") != null)
        .map(it -> Json.longAt(it, 0, "usedPercent"))
        .findFirst();
  }

  static String explainUnknown(List<List<String>> rows) {
    return rows.stream().anyMatch(row -> row.contains(UNKNOWN))
        ? "?: not mounted, or not reported. See docs/data.md#a-volume-that-fills\n\n"
        : "";
  }
}
