package dev.apiarist.status;

import dev.apiarist.cluster.change.ScalingRestrictions;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.IgnoredAlertLabels;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The part of the status about alarms and alerts that scale. None of it is a problem.
 *
 * @param ignoredLabels the labels of recent alerts that had no effect, for people
 * @param requestedNodes a sentence for each group that keeps its nodes for a lasting request
 */
public record AlarmNotes(List<String> ignoredLabels, List<String> requestedNodes) {
  static final AlarmNotes NONE = new AlarmNotes(List.of(), List.of());

  static AlarmNotes read(ControllerMemory memory, ScalingRestrictions restrictions) {
    return new AlarmNotes(
        IgnoredAlertLabels.describe(memory),
        restrictions.cautions().entrySet().stream()
            .flatMap(
                pool -> pool.getValue().request().map(it -> pool.getKey() + ": " + it).stream())
            .sorted()
            .toList());
  }

  /** Returns the members of the status. Empty ones are left out. */
  Map<String, List<String>> write() {
    Map<String, List<String>> members = new LinkedHashMap<>();
    members.put("ignoredAlertLabels", ignoredLabels);
    members.put("requestedNodes", requestedNodes);
    members.values().removeIf(List::isEmpty);
    return members;
  }
}
