package dev.apiarist.controller.load;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.load.LoadTarget;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.LoadWakes;
import dev.apiarist.replicas.ReplicaDemand;
import dev.apiarist.replicas.WakeThreshold;
import dev.apiarist.routing.RecentRequests;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.ControllerMemory.Kind;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The request rates at which routers wake the controller. The controller publishes them, and the
 * webhook compares them with the rates that come with each request for routes.
 */
public final class RouterThresholds {
  /**
   * By the name of the service: the rate for each router. They are in the list of the routes, which
   * the webhook reads anyway.
   */
  private static final Kind<Map<String, String>> THRESHOLDS =
      Kind.texts("REQUEST_THRESHOLDS", Duration.ofDays(1)).in("routes");

  private final ClusterState state;

  /** Finding the routers looks at every task, and most swarms never need them. */
  private @Nullable Map<String, Map<String, Double>> ratesByRouter;

  RouterThresholds(ClusterState state) {
    this.state = state;
  }

  /** Gives each router its share of the requests a second that a service's replicas handle. */
  void publish(Service service, double capacity, WakeThreshold threshold) {
    Map<String, Double> rates = new HashMap<>();
    ratesByRouter()
        .forEach((router, all) -> rates.put(router, all.getOrDefault(service.name(), 0.0)));
    double mean = rates.values().stream().mapToDouble(it -> it).average().orElse(0);
    Map<String, String> thresholds = new HashMap<>();
    rates.forEach(
        (router, own) ->
            thresholds.put(
                router, LoadTarget.number(threshold.of(capacity / rates.size(), own, mean, 1))));
    state.memory().put(THRESHOLDS, service.name(), thresholds);
  }

  void remove(Service service) {
    state.memory().forget(THRESHOLDS, service.name());
  }

  private Map<String, Map<String, Double>> ratesByRouter() {
    if (ratesByRouter == null) {
      ratesByRouter = RouterRates.byRouter(state.tasks(), state.memory());
    }
    return ratesByRouter;
  }

  /**
   * Stores the rates that are above their thresholds, and wakes the controller. It makes no call
   * without such a rate. While a rise is stored, only a further one is worth another wake. Nodes do
   * the same in {@code watch.sh}.
   */
  public static void check(
      RecentRequests recent, ControllerMemory memory, LoadWakes wakes, Instant now) {
    Map<String, Double> rises = recent.above(of(recent.router(), memory));
    if (rises.isEmpty()) {
      return;
    }
    Map<String, Double> known = RouterRates.lastRises(recent.router(), memory);
    boolean isNews =
        rises.entrySet().stream()
            .anyMatch(
                it ->
                    it.getValue() > ReplicaDemand.TOLERANCE * known.getOrDefault(it.getKey(), 0.0));
    if (isNews) {
      RouterRates.storeRises(recent.router(), rises, memory, now);
      wakes.send(LoadWakes.Sender.ROUTER, rises.keySet().stream().map(Subject::service).toList());
    }
  }

  private static Map<String, Double> of(String router, ControllerMemory memory) {
    Map<String, Double> thresholds = new HashMap<>();
    for (String service : memory.subjects(THRESHOLDS)) {
      memory
          .get(THRESHOLDS, service)
          .map(byRouter -> byRouter.get(router))
          .ifPresent(rate -> thresholds.put(service, Double.valueOf(rate)));
    }
    return thresholds;
  }
}
