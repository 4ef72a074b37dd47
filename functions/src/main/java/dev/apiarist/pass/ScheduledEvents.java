package dev.apiarist.pass;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.group.ScheduledEvent;
import dev.apiarist.json.Json;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.ControllerMemory.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/** Remembers the next scheduled event of each instance, so that passes need not ask EC2. */
public record ScheduledEvents(ControllerMemory memory) {
  /** By instance. It must outlast any time in which EC2 cannot be asked. */
  private static final Kind<ScheduledEvent> SCHEDULED_EVENT =
      Kind.of(
          "SCHEDULED_EVENT",
          Duration.ofDays(365),
          tree ->
              new ScheduledEvent(
                  Json.textAt(tree, "", "code"), Instant.parse(Json.textAt(tree, "", "notBefore"))),
          it -> Json.object("code", it.code(), "notBefore", it.notBefore().toString()));

  public Map<InstanceId, ScheduledEvent> all() {
    Map<InstanceId, ScheduledEvent> events = new HashMap<>();
    for (String instance : memory.subjects(SCHEDULED_EVENT)) {
      memory
          .get(SCHEDULED_EVENT, instance)
          .ifPresent(it -> events.put(new InstanceId(instance), it));
    }
    return events;
  }

  /** Stores these events, and forgets all others. */
  public void replace(Map<InstanceId, ScheduledEvent> events) {
    events.forEach((instance, event) -> memory.put(SCHEDULED_EVENT, instance.value(), event));
    memory.retain(SCHEDULED_EVENT, instance -> events.containsKey(new InstanceId(instance)));
  }
}
