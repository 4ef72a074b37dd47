package dev.apiarist.docker;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.change.DataPin;
import dev.apiarist.json.Json;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Edits the fields of a {@link DataPin} in the raw specification of a service.
 *
 * @param service what the specification said before the edit
 */
public record DataPinFields(Map<String, @Nullable Object> spec, Service service) {
  /** Writes a pin in the place of the present one. */
  public void write(DataPin pin) {
    remove();
    labels().put(DataPin.LABEL, pin.constraint());
    placement().put("Constraints", pin.replaceIn(service));
    if (pin.addsLimit(service)) {
      labels().put(DataPin.LIMIT_LABEL, "1");
      placement().put("MaxReplicas", 1L);
    }
  }

  /** Removes all parts of the pin. */
  public void remove() {
    removeLimit();
    if (DataPin.of(service).isPresent()) {
      placement().put("Constraints", DataPin.usersConstraints(service));
    }
    labels().remove(DataPin.LABEL);
  }

  public void removeLimit() {
    if (DataPin.hasLimit(service)) {
      placement().remove("MaxReplicas");
    }
    labels().remove(DataPin.LIMIT_LABEL);
  }

  private Map<String, @Nullable Object> labels() {
    return member(spec, "Labels");
  }

  private Map<String, @Nullable Object> placement() {
    return member(member(spec, "TaskTemplate"), "Placement");
  }

  /** Returns a member to edit. The engine leaves one out while it is empty. */
  private static Map<String, @Nullable Object> member(
      Map<String, @Nullable Object> parent, String name) {
    Map<String, @Nullable Object> fields = new LinkedHashMap<>(Json.objectAt(parent, name));
    parent.put(name, fields);
    return fields;
  }
}
