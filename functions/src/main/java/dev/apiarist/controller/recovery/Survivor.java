package dev.apiarist.controller.recovery;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.json.Json;
import dev.apiarist.store.ControllerMemory.Kind;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The manager from which a recovery has begun. It is stored before the engine changes, so that
 * another invocation can finish.
 *
 * @param address where the functions reach it
 * @param advertised where the nodes reach it. A manager that was restored from a backup has both
 * @param heartbeat the swarm's own period. Only a leader can tell it, so it is unknown at first
 */
record Survivor(
    InstanceId instance, String address, String advertised, Optional<Duration> heartbeat) {
  static final Kind<Survivor> SAVED =
      Kind.of("SURVIVOR", Duration.ofDays(1), Survivor::read, Survivor::tree);

  Survivor with(Optional<Duration> period) {
    return new Survivor(instance, address, advertised, period);
  }

  private static Survivor read(Map<String, @Nullable Object> tree) {
    return new Survivor(
        new InstanceId(Json.textAt(tree, "", "instance")),
        Json.textAt(tree, "", "address"),
        Json.textAt(tree, "", "advertised"),
        Optional.of(Json.textAt(tree, "", "heartbeat"))
            .filter(it -> !it.isEmpty())
            .map(Duration::parse));
  }

  private Map<String, @Nullable Object> tree() {
    return Json.object(
        "instance",
        instance.value(),
        "address",
        address,
        "advertised",
        advertised,
        "heartbeat",
        heartbeat.map(Duration::toString).orElse(""));
  }
}
