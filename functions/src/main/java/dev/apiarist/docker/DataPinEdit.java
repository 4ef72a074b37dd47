package dev.apiarist.docker;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.change.DataPin;
import dev.apiarist.json.Json;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Sets the pin of a service, unless the service has changed since it was seen. */
record DataPinEdit(Service seen, DataPin pin) implements SpecEdit.Edit {
  @Override
  public boolean apply(Map<String, @Nullable Object> service) {
    if (Json.longAt(service, 0, "Version", "Index") != seen.version()) {
      return false;
    }
    new DataPinFields(Json.objectAt(service, "Spec"), seen).write(pin);
    return true;
  }
}
