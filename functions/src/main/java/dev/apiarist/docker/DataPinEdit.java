package dev.apiarist.docker;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.change.DataPin;
import dev.apiarist.json.Json;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Replaces the pin of a service, unless the service has changed since it was seen. */
record DataPinEdit(Service seen, DataPin pin) implements SpecEdit.Edit {
  @Override
  public boolean apply(Map<String, @Nullable Object> service) {
    if (Json.longAt(service, 0, "Version", "Index") != seen.version()) {
      return false;
    }
    Json.objectAt(service, "Spec", "Labels").put(DataPin.LABEL, pin.constraint());
    Json.objectAt(service, "Spec", "TaskTemplate", "Placement")
        .put("Constraints", pin.replaceIn(seen));
    return true;
  }
}
