package dev.apiarist.docker;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.change.DataPin;
import dev.apiarist.json.Json;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Sets the pin of a service, unless the service has changed since it was seen. */
record DataPinEdit(Service seen, DataPin pin) implements SpecEdit.Edit {
  @Override
  public boolean apply(Map<String, @Nullable Object> service) {
    if (Json.longAt(service, 0, "Version", "Index") != seen.version()) {
      return false;
    }
    Map<String, @Nullable Object> spec = Json.objectAt(service, "Spec");
    put(spec, "Labels", DataPin.LABEL, pin.constraint());
    put(Json.objectAt(spec, "TaskTemplate"), "Placement", "Constraints", pin.replaceIn(seen));
    return true;
  }

  /** Sets a field of a member, which the engine leaves out while it is empty. */
  private static void put(
      Map<String, @Nullable Object> parent, String member, String field, Object value) {
    Map<String, @Nullable Object> fields = new LinkedHashMap<>(Json.objectAt(parent, member));
    fields.put(field, value);
    parent.put(member, fields);
  }
}
