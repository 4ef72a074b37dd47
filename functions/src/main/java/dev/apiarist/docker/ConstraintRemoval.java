package dev.apiarist.docker;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.change.EvacuationConstraints;
import dev.apiarist.json.Json;
import dev.apiarist.json.JsonException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Removes placement constraints from a service. If earlier versions of Apiarist added them to move
 * the service, it gets back its original update settings too.
 *
 * <p>The placement itself is never removed, even when it is empty: managers fail when a service has
 * none and its tasks do.
 *
 * @param constraints the constraints to remove, once each
 * @param version the service's version when the decision was made; a later version is not changed
 */
record ConstraintRemoval(Set<String> constraints, long version) implements SpecEdit.Edit {
  @Override
  public boolean apply(Map<String, @Nullable Object> object) {
    if (Json.longAt(object, 0, "Version", "Index") != version) {
      return false;
    }
    Map<String, @Nullable Object> spec = Json.objectAt(object, "Spec");
    Map<String, @Nullable Object> placement = Json.objectAt(spec, "TaskTemplate", "Placement");
    List<@Nullable Object> rest = new ArrayList<>(Json.listAt(placement, "Constraints"));
    for (String constraint : constraints) {
      // The last one is Apiarist's. The owner may have an equal one.
      int last = rest.lastIndexOf(constraint);
      if (last >= 0) {
        rest.remove(last);
      }
    }
    if (rest.isEmpty()) {
      placement.remove("Constraints");
    } else {
      placement.put("Constraints", rest);
    }
    Map<String, @Nullable Object> labels = Json.objectAt(spec, "Labels");
    EvacuationConstraints.of(Json.texts(labels))
        .filter(evacuation -> isUnchanged(spec.get("UpdateConfig"), evacuation.parallelism()))
        .ifPresent(evacuation -> restore(spec, evacuation.updateConfig()));
    labels.remove(EvacuationConstraints.LABEL);
    return true;
  }

  private static void restore(Map<String, @Nullable Object> spec, String updateConfig) {
    try {
      Object original = Json.parse(updateConfig);
      if (original == null) {
        spec.remove("UpdateConfig");
      } else {
        spec.put("UpdateConfig", original);
      }
    } catch (JsonException malformed) {
      throw new DependencyException(
          ErrorCode.REFUSED,
          "its label " + EvacuationConstraints.LABEL + " cannot be read",
          malformed);
    }
  }

  /** Whether the update settings are still Apiarist's; otherwise the owner has changed them. */
  private static boolean isUnchanged(@Nullable Object config, int parallelism) {
    return Json.longAt(config, 0, "Parallelism") == parallelism
        && Json.longAt(config, 0, "Delay") == 0
        && Json.longAt(config, 0, "Monitor") == 1_000_000_000L
        && Json.textAt(config, "", "FailureAction").equals("continue")
        && Json.textAt(config, "", "Order").equals("start-first")
        && (!(Json.at(config, "MaxFailureRatio") instanceof Number ratio)
            || new BigDecimal(ratio.toString()).signum() == 0);
  }
}
