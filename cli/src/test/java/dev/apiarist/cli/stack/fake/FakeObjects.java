package dev.apiarist.cli.stack.fake;

import dev.apiarist.cli.stack.engine.Time;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.json.Json;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The configs or the secrets of a swarm. */
final class FakeObjects {
  private final String kind;
  private final Time time;
  private final Map<String, Map<String, @Nullable Object>> objects = new LinkedHashMap<>();
  private long writes;

  FakeObjects(String kind, Time time) {
    this.kind = kind;
    this.time = time;
  }

  Stream<Map<String, @Nullable Object>> all() {
    return objects.values().stream();
  }

  Object create(Map<String, @Nullable Object> spec) {
    if (all().anyMatch(it -> Objects.equals(Json.at(it, "Spec", "Name"), spec.get("Name")))) {
      throw new DependencyException(ErrorCode.REFUSED, spec.get("Name") + " already exists");
    }
    String id = kind + writes;
    objects.put(
        id, Json.object("ID", id, "CreatedAt", time.instant().plusNanos(writes).toString()));
    return update(id, 0, spec);
  }

  /** Adds an object whose ID is its name. */
  void provide(String name) {
    objects.putIfAbsent(name, Json.object("ID", name, "Spec", Map.of("Name", name)));
  }

  Object update(String id, long version, Map<String, @Nullable Object> spec) {
    Map<String, @Nullable Object> object = get(id);
    if (Json.longAt(object, 0, "Version", "Index") != version) {
      throw new DependencyException(ErrorCode.STALE_VERSION, "update out of sequence");
    }
    object.put("Version", Map.of("Index", ++writes));
    object.put("Spec", spec);
    return Map.of("ID", id);
  }

  Object remove(String id) {
    objects.remove(id, get(id));
    return Map.of();
  }

  private Map<String, @Nullable Object> get(String id) {
    return Optional.ofNullable(objects.get(id))
        .orElseThrow(() -> new DependencyException(ErrorCode.NOT_FOUND, id + " not found"));
  }
}
