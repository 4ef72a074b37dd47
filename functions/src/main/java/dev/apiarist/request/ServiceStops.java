package dev.apiarist.request;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.load.ScalingLabels;
import dev.apiarist.json.Json;
import dev.apiarist.pass.ClusterClients;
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
 * not run since. That can happen while the service is pinned. Any other stop is its user's, who may
 * be copying its volume.
 *
 * <p>The journal lasts 30 days, so a stop is remembered once it is found. If the swarm gets a new
 * leader before that, the stop may count as the user's.
 */
public record ServiceStops(ClusterClients clients, ControllerMemory memory) {
  /** Why nothing starts a service that its user has stopped. */
  public static final String RISK =
      "it is switched off, and could start with an empty local volume";

  /** By service ID. It saves further searches, and outlasts the journal. */
  private static final Kind<Seen> STOPPED =
      Kind.of("STOPPED", Duration.ofDays(400), Seen::read, Seen::tree);

  private static final int PAGE = 1000;

  /** Limits the time that a search takes from its pass or request. */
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

  /** Whether it has no replicas, and could start with an empty volume. */
  public static boolean isAtRisk(Service service) {
    return service.replicas().orElse(0) == 0 && ScalingLabels.losesDataAtZero(service);
  }

  public static String howToStart(Service service) {
    return "If its data matters, add the constraint node.hostname==NODE. Otherwise start it with docker service scale %s=1"
        .formatted(service.name());
  }

  /** Whether only its user may start the service. Does not {@link #search}. */
  public boolean isSwitchedOff(Service service) {
    return isAtRisk(service) && current(service).filter(Seen::byApiarist).isEmpty();
  }

  /** Whether any version of the service is remembered. */
  public boolean isWatched(Service service) {
    return memory.has(STOPPED, service.id().value());
  }

  /** Whether this version of the service is remembered, so that it needs no search. */
  public boolean isKnown(Service service) {
    return current(service).isPresent();
  }

  private Optional<Seen> current(Service service) {
    return memory.get(STOPPED, service.id().value()).filter(it -> it.version == service.version());
  }

  /** Searches the journal for the stop of a service without replicas, and remembers the result. */
  public void search(Service service) {
    remember(service, isStoppedByApiarist(service));
  }

  /** From now on, no earlier stop counts. */
  public void noteRunning(Service service) {
    remember(service, false);
  }

  public void forgetAllExcept(List<Service> services) {
    memory.retain(STOPPED, id -> services.stream().anyMatch(it -> it.id().value().equals(id)));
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
