package dev.apiarist.docker;

import dev.apiarist.cluster.Hash;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Surge;
import dev.apiarist.cluster.change.Relief;
import dev.apiarist.cluster.load.Sleep;
import dev.apiarist.json.Json;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Hashes what users have specified for their services, in fields of any engine version. */
final class SpecHashes {
  private static final Set<String> NOTES =
      Set.of(Surge.LABEL, Relief.Last.LABEL, Service.PREVIOUS_IMAGE, Sleep.LABEL);

  private SpecHashes() {}

  static Map<ServiceId, String> read(EngineClient engine) {
    Map<ServiceId, String> hashes = new HashMap<>();
    engine.each(
        "/services",
        it -> hashes.put(new ServiceId(Json.textAt(it, "", "ID")), of(Json.objectAt(it, "Spec"))));
    return hashes;
  }

  static String of(Map<String, @Nullable Object> spec) {
    var labels = new TreeMap<>(Json.texts(Json.objectAt(spec, "Labels")));
    labels.keySet().removeAll(NOTES);
    Map<String, @Nullable Object> kept = new TreeMap<>(spec);
    kept.put("Labels", labels);
    kept.put("Mode", without("Replicated", Json.objectAt(spec, "Mode")));
    kept.put("TaskTemplate", without("ForceUpdate", Json.objectAt(spec, "TaskTemplate")));
    return HexFormat.of().formatHex(Hash.sha256(Json.write(kept)));
  }

  private static Map<String, @Nullable Object> without(
      String key, Map<String, @Nullable Object> tree) {
    Map<String, @Nullable Object> rest = new TreeMap<>(tree);
    rest.remove(key);
    return rest;
  }
}
