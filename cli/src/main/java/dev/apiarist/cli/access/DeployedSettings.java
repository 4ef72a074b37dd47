package dev.apiarist.cli.access;

import dev.apiarist.json.Json;
import java.util.Comparator;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The settings of a cluster's file, as its deployed template passes them to the functions. */
public record DeployedSettings(String template) {
  /**
   * Returns the longest copy of a section, because each function has only the keys that it needs.
   */
  public Map<String, @Nullable Object> section(String name) {
    return Json.objectAt(Json.parseOrNull(template), "Resources").values().stream()
        .map(
            it ->
                Json.textAt(it, "", "Properties", "Environment", "Variables", "APIARIST_SETTINGS"))
        .map(it -> Json.objectAt(Json.parseOrNull(it), name))
        .max(Comparator.comparingInt(it -> Json.write(it).length()))
        .orElse(Map.of());
  }
}
