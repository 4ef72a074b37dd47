package dev.apiarist.controller.load;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.load.ScalingLabels;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.Guard;
import dev.apiarist.request.ScalingPolicy;
import dev.apiarist.request.ScalingRecord;
import dev.apiarist.request.ServiceStops;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.ControllerMemory.Kind;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Keeps {@link ServiceStops} up to date, and notes work that waits for a service which its user has
 * switched off.
 */
record StopMonitor(ClusterClients clients, ControllerMemory memory) {
  /** Since when the labels of a service that is switched off have asked for replicas. */
  private static final Kind<Instant> WORK_WAITS =
      Kind.since("WORK_WAITS", Duration.ofDays(1)).in(ScalingRecord.SCALING.list());

  /** Says what to do if work waits for a service that is switched off. */
  static Optional<String> waitingWork(Service service, ControllerMemory memory) {
    return ServiceStops.isAtRisk(service) && memory.has(WORK_WAITS, service.id().value())
        ? Optional.of(advice(service))
        : Optional.empty();
  }

  private static String advice(Service service) {
    return "work waits for it, but %s. %s, or keep it off with the label apiarist.autoscale=false"
        .formatted(ServiceStops.RISK, ServiceStops.howToStart(service));
  }

  private ServiceStops stops() {
    return new ServiceStops(clients, memory);
  }

  private static boolean hasReplicas(Service service) {
    return service.replicas().orElse(0) > 0;
  }

  /**
   * Notes which services run, also those that are pinned or held, or have lost their labels.
   * Searches the journal for at most one of the others.
   */
  void observe(List<Service> services, ScalingPolicy.ServiceDefaults rules, Guard guard) {
    List<Service> watched =
        services.stream()
            .filter(Service::keepsFiles)
            .filter(it -> rules.labelsOf(it).hasSource() || stops().isWatched(it))
            .toList();
    watched.forEach(it -> guard.run(Subject.of(it), () -> observe(it, rules.labelsOf(it))));
    watched.stream()
        .filter(it -> !hasReplicas(it) && rules.labelsOf(it).startsFromZero())
        .filter(it -> !stops().isKnown(it))
        .findFirst()
        .ifPresent(it -> guard.run(Subject.of(it), () -> stops().search(it)));
  }

  private void observe(Service service, ScalingLabels labels) {
    if (hasReplicas(service) && !stops().isKnown(service)) {
      stops().noteRunning(service);
    }
    if (!labels.startsFromZero() || !stops().isSwitchedOff(service)) {
      memory.forget(WORK_WAITS, service.id().value());
    }
  }

  /** Stores whether the labels of a service that is switched off need replicas. */
  void noteWaitingWork(Service service, int needed) {
    if (needed == 0) {
      memory.forget(WORK_WAITS, service.id().value());
    } else if (stops().isKnown(service)) {
      memory.since(WORK_WAITS, service.id().value(), clients.now());
    }
  }
}
