package dev.apiarist.controller.load;

import dev.apiarist.cluster.Service;
import dev.apiarist.json.Json;
import dev.apiarist.routing.RouterConfiguration;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.ControllerMemory.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Since when a service is idle for long enough to sleep, and why it is still awake. */
public record LateSleep(Instant since, String why) {
  /** By service ID. It outlives twice the longest {@code sleepAfter}. */
  static final Kind<LateSleep> LATE_SLEEP =
      Kind.of(
              "LATE_SLEEP",
              Duration.ofDays(61),
              tree ->
                  new LateSleep(
                      Instant.parse(Json.textAt(tree, "", "since")), Json.textAt(tree, "", "why")),
              (LateSleep it) -> Json.object("since", it.since().toString(), "why", it.why()))
          .in("rules");

  /** Returns a sentence for each such service, which begins with its name. */
  public static List<String> describe(List<Service> services, ControllerMemory memory) {
    return services.stream()
        .filter(it -> RouterConfiguration.sleepAfter(it).isPresent())
        .flatMap(it -> of(it, memory).map(late -> it.name() + ": " + late.why()).stream())
        .sorted()
        .toList();
  }

  static Optional<LateSleep> of(Service service, ControllerMemory memory) {
    return memory.get(LATE_SLEEP, service.id().value());
  }
}
