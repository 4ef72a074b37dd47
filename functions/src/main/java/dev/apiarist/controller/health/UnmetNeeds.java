package dev.apiarist.controller.health;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.group.Pool;
import dev.apiarist.controller.capacity.DoubtReview;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.Purchases;
import dev.apiarist.request.LastingRequest;
import dev.apiarist.request.ReplicaChanges;
import dev.apiarist.request.ScalingPolicy;
import dev.apiarist.store.Alarms;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Raises an alarm when a service or group has needed more for ten minutes, or Apiarist cannot tell
 * what it needs. The reason does not matter, unless it is a bound that the user has set.
 *
 * <p>The phases that scale note their cases in {@link ClusterState#unmetNeeds} and {@link
 * ClusterState#unknownNeeds}. This class adds the requests, which other functions carry out, and
 * the instances that Auto Scaling owes. Pending tasks raise {@link HealthAlarms#TASKS}.
 */
public record UnmetNeeds(
    ClusterClients clients, ClusterState state, ScalingPolicy.ServiceDefaults rules) {
  public static final String NEEDS_MORE = "needs-more";
  public static final String NO_DATA = "no-data";

  private static final Duration ALARM_AFTER = Duration.ofMinutes(10);

  public void report() {
    Alarms alarms = new Alarms(clients.journals(), state.memory(), clients.now());
    alarms.report(NO_DATA, state.unknownNeeds(), ALARM_AFTER);
    Map<Subject, String> unmet = new HashMap<>(state.unmetNeeds());
    for (Service service : state.services()) {
      refusedReplicas(service).ifPresent(why -> unmet.putIfAbsent(Subject.of(service), why));
    }
    for (Pool pool : Pool.of(state.groups())) {
      if (alarms.raisedCause(DoubtReview.TOPIC, Subject.of(pool)).isEmpty()) {
        missingInstances(pool)
            .or(() -> refusedNodes(pool))
            .or(() -> missingHeadroom(pool))
            .ifPresent(why -> unmet.put(Subject.of(pool), why));
      }
    }
    alarms.report(NEEDS_MORE, unmet, ALARM_AFTER);
  }

  private Optional<String> refusedReplicas(Service service) {
    Optional<LastingRequest> request = request(LastingRequest.ofService(service.name()));
    int more = service.replicas().orElse(0) + 1;
    if (request.isEmpty() || more > ScalingPolicy.ofService(service, rules).max()) {
      return Optional.empty();
    }
    return ReplicaChanges.inPass(clients, state, rules)
        .whyNot(service, more, ReplicaChanges.Purpose.ALARM)
        .filter(it -> !it.limit().isUsersBound())
        .map(it -> request.get().describe() + ", but " + it.why());
  }

  private static Optional<String> missingInstances(Pool pool) {
    int launched = pool.instancesInDesiredCapacity();
    if (launched >= pool.desired()) {
      return Optional.empty();
    }
    return Optional.of(
        "Auto Scaling has launched %d of its %d instances".formatted(launched, pool.desired()));
  }

  private Optional<String> refusedNodes(Pool pool) {
    Optional<LastingRequest> request = request(LastingRequest.ofPool(pool.name()));
    if (request.isEmpty() || state.purchases().isFull(pool)) {
      return Optional.empty();
    }
    return state
        .purchases()
        .whyNot(pool, pool.own(), 1, Purchases.Purpose.REQUEST)
        .map(it -> request.get().describe() + ", but " + it.why());
  }

  private Optional<String> missingHeadroom(Pool pool) {
    String obstacle = state.obstacles().get(Subject.of(pool));
    if (obstacle == null || state.purchases().isFull(pool)) {
      return Optional.empty();
    }
    return Optional.of("it cannot grow for its headroom: " + obstacle);
  }

  private Optional<LastingRequest> request(String target) {
    return LastingRequest.find(state.memory(), target, clients.now());
  }
}
