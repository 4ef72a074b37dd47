package dev.apiarist.monitoring;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Surge;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * The conditions that compare a service's containers with its replicas. The two also differ during
 * a healthy release or move, so each condition has a minimum wait. A release or surge can take
 * longer, so the conditions depend on the service's state too.
 */
enum ReplicaCount {
  TOO_FEW,
  TOO_MANY;

  /** The time that a task has to start, and a minute for Prometheus to see it. */
  static final Duration START = Surge.TIMEOUT.plusMinutes(1);

  /** The time for a changed rule or container to reach Prometheus. */
  private static final Duration DELAY = Duration.ofMinutes(2);

  /**
   * Has a series only while its container runs. cAdvisor gives measurements a timestamp, but not
   * the start time and the limits ({@code collectContainersInfo} in its {@code prometheus.go}).
   * Prometheus keeps a series with timestamps for five minutes after its end
   * (https://prometheus.io/docs/prometheus/latest/querying/basics/#staleness).
   */
  private static final String STARTED = "container_start_time_seconds{CONTAINERS}";

  private static final String RUNNING = "apiarist_service_running{service=\"SERVICE\"}";

  /** Returns PromQL with the placeholders of {@link Shortcut}. */
  String expression(Service service) {
    boolean isUpdating = service.updateStatus() == Service.UpdateStatus.IN_PROGRESS;
    return switch (this) {
      case TOO_FEW -> isUpdating ? tooFew() + unlessOneHasJustStarted() : tooFew();
      case TOO_MANY -> tooMany(isUpdating || service.surge().isPresent());
    };
  }

  /** Returns how long the condition must hold. A container still counts while it stops. */
  Duration minimumWait(Service service) {
    return switch (this) {
      case TOO_FEW -> START;
      case TOO_MANY -> Collections.max(List.of(START, service.stopGracePeriod().plus(DELAY)));
    };
  }

  /**
   * Returns the condition for missing containers. Swarm's own count overrules cAdvisor, which may
   * not run on every node. It also stands in when no container is left. Without either number,
   * nothing is known to be missing.
   */
  private static String tooFew() {
    return "(count(%s) or max(%s)) < REPLICAS unless on() %s >= REPLICAS"
        .formatted(STARTED, RUNNING, RUNNING);
  }

  /** An update may lack a task from its start to its end. Each new container restarts the wait. */
  private static String unlessOneHasJustStarted() {
    return " unless on() time() - %s < %d".formatted(STARTED, DELAY.toSeconds());
  }

  private static String tooMany(boolean needsAdditionalTasks) {
    return "count(%s) > %s".formatted(STARTED, needsAdditionalTasks ? "Inf" : "REPLICAS");
  }
}
