package dev.apiarist.cluster;

import dev.apiarist.settings.CapacitySettings;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether a change that stops or moves running tasks may begin. A change that has begun
 * does not ask again. Growth, repair and lifecycle hooks never ask.
 *
 * @param pause the operator's pause, if it is in force
 */
public record Gate(Optional<Pause> pause, CapacitySettings settings, Instant now) {
  /**
   * Why a change cannot begin.
   *
   * @param why follows its subject: {@code waits for the window, Saturday 02:00 UTC}
   * @param until when it can begin at the earliest, if that is known
   */
  public record Wait(String why, Optional<Instant> until) {}

  public Gate {
    pause = pause.filter(it -> it.isInForce(now));
  }

  public static Gate of(ClusterSnapshot snapshot) {
    return new Gate(snapshot.restrictions().pause(), snapshot.capacity(), snapshot.takenAt());
  }

  /** For what an operator has asked for, and for fewer replicas. Windows do not apply to these. */
  public Optional<Wait> whyPaused() {
    return pause.map(it -> new Wait("waits while Apiarist is " + it.describe(), it.until()));
  }

  /** For a change of Apiarist's own choice that stops tasks on the nodes of a pool. */
  public Optional<Wait> whyWait(String pool) {
    return whyWait(List.of(pool), Duration.ZERO);
  }

  /**
   * For a change of Apiarist's own choice that stops tasks in several pools, or only later.
   *
   * @param lead how long the windows must stay open, for example until a new node has joined
   */
  public Optional<Wait> whyWait(Collection<String> pools, Duration lead) {
    return whyPaused();
  }
}
