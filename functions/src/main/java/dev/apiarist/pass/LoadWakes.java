package dev.apiarist.pass;

import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.ControllerMemory.Kind;
import dev.apiarist.store.LeaseStore;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Lets nodes and routers wake the controller when a load has risen. The sender stores its figures
 * first. A wake carries none, and only makes the controller read them again.
 *
 * @param controller wakes the controller
 */
public record LoadWakes(LeaseStore leases, InstantSource clock, Runnable controller) {
  /** By the instance that has sent a wake, or the service that a router has sent it for. */
  private static final Kind<Boolean> LOAD_WAKE = Kind.present("LOAD_WAKE", Duration.ofMinutes(1));

  /** Who sends a wake. All senders of a kind share one limit. */
  public enum Sender {
    MANAGER(Duration.ZERO),
    /** Nodes sample every five seconds, so this admits every second sample. */
    WORKER(Duration.ofSeconds(9)),
    /** Routers do not sample at the same moment, and each knows only its share of a rise. */
    ROUTER(Duration.ofSeconds(2));

    private final Duration interval;

    Sender(Duration interval) {
      this.interval = interval;
    }
  }

  /** The wakes that a pass answers. */
  public record Received(Set<String> keys) {
    public static final Received NONE = new Received(Set.of());

    public boolean isEmpty() {
      return keys.isEmpty();
    }

    public boolean isFromNode() {
      return keys.stream().anyMatch(it -> it.startsWith(key(Subject.node(""))));
    }

    public boolean has(Subject subject) {
      return keys.contains(key(subject));
    }
  }

  /**
   * Wakes the controller, or returns how long the sender has to wait. A refused wake is stored too,
   * because a controller that is running anyway can answer it.
   */
  public Optional<Duration> send(Sender sender, List<Subject> subjects) {
    Instant now = clock.instant();
    ControllerMemory memory = new ControllerMemory(leases, now);
    subjects.forEach(subject -> memory.renew(LOAD_WAKE, key(subject), true));
    if (sender.interval.isPositive()
        && !leases.claim("load-wake#" + sender, now, sender.interval)) {
      return Optional.of(sender.interval);
    }
    controller.run();
    return Optional.empty();
  }

  /** Removes the stored wakes. Read the figures afterwards, so that none of them is missed. */
  public static Received take(ControllerMemory memory) {
    List<String> keys = memory.subjects(LOAD_WAKE);
    keys.forEach(key -> memory.forget(LOAD_WAKE, key));
    return new Received(Set.copyOf(keys));
  }

  private static String key(Subject subject) {
    return subject.type().word() + "#" + subject.name();
  }
}
