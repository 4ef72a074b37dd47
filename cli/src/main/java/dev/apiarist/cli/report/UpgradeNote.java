package dev.apiarist.cli.report;

import dev.apiarist.json.Json;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Says what an upgrade would change on the nodes, unless one is running. */
final class UpgradeNote {
  private UpgradeNote() {}

  static String of(Map<String, @Nullable Object> status) {
    String reasons = StatusText.outOfDate(status);
    return reasons.isEmpty() || Json.at(status, "operations", "upgrade") != null
        ? ""
        : StatusText.remedy(
                status, "Note: ./apiarist upgrade would replace nodes. See docs/upgrade.md\n")
            + reasons.indent(2)
            + "\n";
  }
}
