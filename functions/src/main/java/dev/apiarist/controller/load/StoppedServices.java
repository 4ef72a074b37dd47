package dev.apiarist.controller.load;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.load.ScalingLabels;
import dev.apiarist.json.Json;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.Guard;
import dev.apiarist.request.ScalingPolicy;
import dev.apiarist.request.ScalingRecord;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.ControllerMemory.Kind;
import dev.apiarist.store.Decision;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Tells who has stopped a service that {@linkplain ScalingLabels#losesDataAtZero loses data at
 * zero}. Apiarist did, if the journal shows that it scaled the service to zero, and the service has
 * not run since. That happened in version 0.3, or while the service was pinned. Any other stop is
 * its user's, who may be copying its volume.
 *
 * <p>The journal lasts 30 days, so a stop is remembered once it is found. If the swarm gets a new
 * leader before that, the stop may count as the user's.
 */
public record StoppedServices(ClusterClients clients, ControllerMemory memory) {
  /** By service ID. It saves further searches, and outlasts the journal. */
  private static final Kind<Seen> STOPPED =
      Kind.of("STOPPED", Duration.ofDays(400), Seen::read, Seen::tree);

  /** Since when the labels of a service that is switched off have asked for replicas. */
  private static final Kind<Instant> WORK_WAITS =
      Kind.since("WORK_WAITS", Duration.ofDays(1)).in(ScalingRecord.SCALING.list());

  private static final Duration ALARM_AFTER = Duration.ofMinutes(10);
  private static final int PAGE = 1000;

  /** Limits the time that a search takes from its pass. */
  private static final int MAX_PAGES = 50;

  /** Allows for the difference between the clocks of a manager and a function. */
  private static final Duration SAME_CHANGE = Duration.ofMinutes(1);

  /** Whether this version of a service was stopped by Apiarist, by the journal up to a time. */
  private record Seen(long version, Instant at, boolean byApiarist) {
    static Seen read(Map<String, @Nullable Object> tree) {
      return new Seen(
          Json.longAt(tree, 0, "version"),
          Instant.parse(Json.textAt(tree, Instant.EPOCH.toString(), "at")),
          Boolean.TRUE.equals(tree.get("byApiarist")));
    }

    Map<String, @Nullable Object> tree() {
      return Json.object("version", version, "at", at.toString(), "byApiarist", byApiarist);
    }
  }

  /** Says what to do if work waits for a service that is switched off. */
  public static Optional<String> waitingWork(Service service, ControllerMemory memory) {
    return isStopped(service) && memory.has(WORK_WAITS, service.id().value())
        ? Optional.of(advice(service))
        : Optional.empty();
  }

  private static String advice(Service service) {
    return "work waits for it, but it is switched off, and could start with an empty local volume. If its data matters, add the constraint node.hostname==NODE. Otherwise start it with docker service scale %s=1, or keep it off with the label apiarist.autoscale=false"
        .formatted(service.name());
  }

  /** Whether only its user may start the service. Does not search the journal. */
  boolean isSwitchedOff(Service service) {
    return isStopped(service) && current(service).filter(Seen::byApiarist).isEmpty();
  }

  private static boolean isStopped(Service service) {
    return !hasReplicas(service) && ScalingLabels.losesDataAtZero(service);
  }

  private static boolean hasReplicas(Service service) {
    return service.replicas().orElse(0) > 0;
  }

  private Optional<Seen> current(Service service) {
    return memory.get(STOPPED, service.id().value()).filter(it -> it.version == service.version());
  }

  /**
   * Notes which services run, also those that are pinned or held, or have lost their labels.
   * Searches the journal for at most one of the others.
   */
  void observe(List<Service> services, ScalingPolicy.ServiceDefaults rules, Guard guard) {
    List<Service> watched =
        services.stream()
            .filter(Service::hasLocalVolumes)
            .filter(it -> rules.labelsOf(it).hasSource() || memory.has(STOPPED, it.id().value()))
            .toList();
    watched.forEach(it -> guard.run(Subject.of(it), () -> observe(it, rules.labelsOf(it))));
    watched.stream()
        .filter(it -> !hasReplicas(it) && rules.labelsOf(it).startsFromZero())
        .filter(it -> current(it).isEmpty())
        .findFirst()
        .ifPresent(it -> guard.run(Subject.of(it), () -> remember(it, isStoppedByApiarist(it))));
  }

  private void observe(Service service, ScalingLabels labels) {
    if (hasReplicas(service) && current(service).isEmpty()) {
      noteRunning(service);
    }
    if (!labels.startsFromZero() || !isSwitchedOff(service)) {
      memory.forget(WORK_WAITS, service.id().value());
    }
  }

  /** From now on, no earlier stop counts. */
  void noteRunning(Service service) {
    remember(service, false);
  }

  private void remember(Service service, boolean byApiarist) {
    memory.put(
        STOPPED, service.id().value(), new Seen(service.version(), clients.now(), byApiarist));
  }

  /** Older decisions than the service are about another service of the same name. */
  private boolean isStoppedByApiarist(Service service) {
    Seen before =
        memory.get(STOPPED, service.id().value()).orElse(new Seen(0, service.createdAt(), false));
    return lastScaling(service, before.at)
        .map(it -> "0".equals(it.inputs().get("to")) && !isScaledAfter(service, it))
        .orElse(before.byApiarist);
  }

  /**
   * Only for new evidence, because a new leader also writes each service with a virtual IP
   * (moby/swarmkit {@code manager/allocator/network.go}).
   */
  private boolean isScaledAfter(Service service, Decision decision) {
    Instant latest = decision.at().plus(SAME_CHANGE);
    return clients.swarm().scaledAt(service.id()).filter(latest::isBefore).isPresent();
  }

  void forgetAllExcept(List<Service> services) {
    memory.retain(STOPPED, id -> services.stream().anyMatch(it -> it.id().value().equals(id)));
  }

  /** Raises a daily alarm while the labels of a service that is switched off need replicas. */
  void checkWaitingWork(Service service, int needed, Map<String, String> inputs) {
    if (needed == 0) {
      memory.forget(WORK_WAITS, service.id().value());
    } else if (current(service).isPresent()
        && memory.hasLasted(ALARM_AFTER, WORK_WAITS, service.id().value())) {
      clients
          .journalWriter(DecisionKind.ALARM)
          .recordOnce(
              Subject.of(service), Outcome.FAILED, advice(service), inputs, Duration.ofDays(1));
    }
  }

  private Optional<Decision> lastScaling(Service service, Instant since) {
    Instant until = Instant.MAX;
    for (int pages = 0; pages < MAX_PAGES; pages++) {
      List<Decision> page = clients.journal().recent(PAGE, since, until);
      Optional<Decision> last = page.stream().filter(it -> hasScaled(it, service)).findFirst();
      if (last.isPresent() || page.size() < PAGE) {
        return last;
      }
      until = page.getLast().at();
    }
    return Optional.empty();
  }

  private static boolean hasScaled(Decision decision, Service service) {
    return decision.outcome() == Outcome.DONE
        && (decision.is(DecisionKind.SCALE_SERVICE) || decision.is(DecisionKind.REPLICATE))
        && decision.subject().equals(Subject.of(service));
  }
}
