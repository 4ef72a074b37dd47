package dev.apiarist.notification;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.store.Decision;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Gatherers;

/**
 * Sends each decision as one event to EventBridge. The decision's kind is the {@code detail-type}.
 */
public record EventBusTarget(EventBus bus, String cluster) implements NotificationTarget {
  @Override
  public String name() {
    return "event-bus";
  }

  @Override
  public void deliver(List<Notification> notifications, Consumer<Notification> delivered) {
    notifications.stream()
        .gather(Gatherers.windowFixed(EventBus.MOST))
        .forEach(batch -> put(batch, delivered));
  }

  private void put(List<Notification> notifications, Consumer<Notification> delivered) {
    Map<Integer, String> rejected = bus.put(notifications.stream().map(this::event).toList());
    for (int i = 0; i < notifications.size(); i++) {
      if (!rejected.containsKey(i)) {
        delivered.accept(notifications.get(i));
      }
    }
    if (!rejected.isEmpty()) {
      throw new DependencyException(
          ErrorCode.REFUSED,
          "EventBridge rejected events: " + String.join(", ", rejected.values()));
    }
  }

  private EventBus.Event event(Notification notification) {
    Decision decision = notification.decision();
    return new EventBus.Event(decision.at(), decision.kind(), notification.json(cluster));
  }

  @FunctionalInterface
  public interface EventBus {
    /** The maximum number of events in one call. */
    int MOST = 10;

    /**
     * Puts events on the bus.
     *
     * @param events at most {@link #MOST}
     * @return the reasons for rejected events, by their index in the list
     * @throws dev.apiarist.cluster.DependencyException when the whole call failed
     */
    Map<Integer, String> put(List<Event> events);

    /**
     * An event.
     *
     * @param detail a JSON object
     */
    record Event(Instant at, String detailType, String detail) {}
  }
}
