package dev.apiarist.controller.load;

import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.load.LoadReading;
import dev.apiarist.cluster.load.LoadSource;
import dev.apiarist.json.Json;
import dev.apiarist.routing.RequestCounters;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.ControllerMemory.Kind;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The requests per second that one router has measured for services.
 *
 * @param rates by the name of the service
 */
public record RouterRates(Instant at, Map<String, Double> rates) {
  /** By the short ID of the router's container. */
  static final Kind<RouterRates> LAST =
      Kind.of("ROUTER_RATES", RouterReports.MAX_AGE, RouterRates::read, RouterRates::tree)
          .in("requests");

  private static RouterRates read(Object tree) {
    Map<String, Double> rates = new TreeMap<>();
    Json.objectAt(tree, "rates")
        .forEach((service, rate) -> rates.put(service, Double.valueOf(String.valueOf(rate))));
    return new RouterRates(Instant.parse(Json.textAt(tree, "", "at")), rates);
  }

  private Map<String, @Nullable Object> tree() {
    return Json.object("at", at.toString(), "rates", rates);
  }

  /** Stores what a router has sent. */
  public static void store(RequestCounters counters, ControllerMemory memory, Instant now) {
    reports(memory).storeIfDue(counters.router(), _ -> new RouterRates(now, counters.rates()));
  }

  /** Returns the rates of each router, which are empty if it has not reported. */
  static List<Map<String, Double>> ofRouters(List<Task> tasks, ControllerMemory memory) {
    return reports(memory).ofRouters(tasks).stream()
        .map(report -> report.map(RouterRates::rates).orElse(Map.of()))
        .toList();
  }

  private static RouterReports<RouterRates> reports(ControllerMemory memory) {
    return new RouterReports<>(LAST, RouterRates::at, memory);
  }

  /** Adds up what the routers have measured for a service. */
  static LoadReading sum(LoadSource.Requests source, List<Map<String, Double>> routers) {
    long missing = routers.stream().filter(rates -> !rates.containsKey(source.service())).count();
    if (missing == routers.size()) {
      return new LoadReading.Missing(
          "no router reports its requests. If this lasts, update HAProxy with ./apiarist router");
    }
    double sum =
        routers.stream().mapToDouble(rates -> rates.getOrDefault(source.service(), 0.0)).sum();
    return missing == 0
        ? new LoadReading.Value(sum)
        : new LoadReading.AtLeast(
            sum, "reports of %d of %d routers are missing".formatted(missing, routers.size()));
  }
}
