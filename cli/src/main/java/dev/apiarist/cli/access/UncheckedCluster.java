package dev.apiarist.cli.access;

import dev.apiarist.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The cluster of a Docker context, of which a command can read only the swarm.
 *
 * @param reason why its functions gave no status
 * @param isProblem whether the functions fail. Otherwise the user could not ask them
 */
public record UncheckedCluster(String name, String reason, boolean isProblem) {
  public String text() {
    return "Could not check the cluster %s: its controller, backups, alarms and the limits of its groups. Only its swarm was read\n  %s"
        .formatted(name, reason);
  }

  /** Adds this to the status of the swarm, whose summary then never says that all is well. */
  void addTo(Map<String, @Nullable Object> status) {
    String level = Json.textAt(status, "", "summary", "level");
    String found = level.equals("ok") ? "" : Json.textAt(status, "", "summary", "text") + ". ";
    status.put(
        "summary",
        Json.object(
            "level", isProblem ? "problem" : level, "text", found + "Only the swarm was checked"));
    status.put("unchecked", text());
    if (isProblem) {
      List<@Nullable Object> problems = new ArrayList<>(Json.listAt(status, "problems"));
      problems.addFirst(
          Json.object(
              "subject",
              "cluster " + name,
              "problem",
              "its functions fail, or cannot be found: " + reason,
              "action",
              "Run the command again. If they keep failing, read the functions' logs",
              "docs",
              "docs/runbook.md#the-controller-does-not-run"));
      status.put("problems", problems);
    }
  }
}
