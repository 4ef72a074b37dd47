package dev.apiarist.cli.report;

import dev.apiarist.cli.access.ClusterReports;
import dev.apiarist.json.Json;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The last lines of a job's failed run. The console never gets them, because every user of the
 * machine can open it without a token.
 */
final class RunLogText {
  private RunLogText() {}

  /** Returns empty text unless the status names a failed run of this service. */
  static String of(ClusterReports reports, Map<String, @Nullable Object> status, String service) {
    boolean hasFailed =
        Json.listAt(status, "services").stream()
            .anyMatch(
                it -> service.equals(Json.at(it, "service")) && Json.at(it, "failedRun") != null);
    return hasFailed ? Table.lines(lines(reports.runLog(service))) + "\n" : "";
  }

  private static Stream<String> lines(Map<String, @Nullable Object> log) {
    List<String> lines = Json.textsAt(log, "lines");
    if (lines.isEmpty()) {
      String why = Json.textAt(log, Json.textAt(log, "", "message"), "missing");
      return Stream.of("The last lines of the failed run are not available: " + why);
    }
    return Stream.concat(
        Stream.of("LAST LINES OF THE FAILED RUN OF " + Json.textAt(log, "", "at")),
        lines.stream().map("| "::concat));
  }
}
