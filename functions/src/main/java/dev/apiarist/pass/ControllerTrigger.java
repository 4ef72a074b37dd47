package dev.apiarist.pass;

import dev.apiarist.store.ControllerLease;
import java.time.InstantSource;

/**
 * Wakes the controller. A running controller makes another pass; otherwise a message starts one. A
 * lost wake delays work by at most a minute, because the controller also runs on a schedule. All
 * methods can throw {@link dev.apiarist.cluster.DependencyException}.
 *
 * @param events the queue that starts the controller
 */
public record ControllerTrigger(ControllerLease lease, Queue events, InstantSource clock) {
  /** The message that starts the controller. It has no further content. */
  static final String BODY = "{\"type\":\"apiarist.wake\"}";

  /** Makes a running controller start another pass, or starts one. */
  public void wake() {
    if (!lease.wake(clock.instant())) {
      start();
    }
  }

  public void start() {
    events.start();
  }

  public interface Queue {
    void send(String body);

    /** Starts a controller, which wakes the running one if there is one. It needs no lease. */
    default void start() {
      send(BODY);
    }
  }
}
