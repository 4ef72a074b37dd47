package dev.apiarist.docker;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.load.Sleep;
import dev.apiarist.json.Json;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Sets the replicas of a service together with its {@link Sleep}, unless it has changed since. */
record SleepEdit(Service seen, int replicas) implements SpecEdit.Edit {
  @Override
  public boolean apply(Map<String, @Nullable Object> service) {
    if (Json.longAt(service, 0, "Version", "Index") != seen.version()) {
      return false;
    }
    SurgeEdit.replicated(service).put("Replicas", replicas);
    removeLabel(service);
    if (replicas == 0) {
      Json.objectAt(service, "Spec", "Labels").put(Sleep.LABEL, Sleep.beginning(seen).labelValue());
    }
    return true;
  }

  static void removeLabel(Map<String, @Nullable Object> service) {
    Json.objectAt(service, "Spec", "Labels").remove(Sleep.LABEL);
  }
}
