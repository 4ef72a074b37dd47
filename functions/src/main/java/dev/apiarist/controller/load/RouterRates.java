package dev.apiarist.controller.load;

import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.load.LoadReading;
import dev.apiarist.cluster.load.LoadSource;
import dev.apiarist.cluster.use.UsageReports;
import dev.apiarist.json.Json;
import dev.apiarist.routing.RequestCounters;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.ControllerMemory.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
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

  /**
   * The rates that were above their thresholds in a router's last seconds. Its next report has them
   * too.
   */
  private static final Kind<RouterRates> RISES =
      Kind.of("ROUTER_RISES", Duration.ofSeconds(30), RouterRates::read, RouterRates::tree)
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

  static void storeRises(
      String router, Map<String, Double> rates, ControllerMemory memory, Instant now) {
    memory.renew(RISES, router, new RouterRates(now, rates));
  }

  /** Reads only the router's own item. */
  static Map<String, Double> lastRises(String router, ControllerMemory memory) {
    return memory.fetch(RISES, router).map(RouterRates::rates).orElse(Map.of());
  }

  /** Like {@link #ofRouters}, with the rates of the last seconds where these have risen. */
  static List<Map<String, Double>> withRises(List<Task> tasks, ControllerMemory memory) {
    RouterReports<RouterRates> rises = new RouterReports<>(RISES, RouterRates::at, memory);
    List<Map<String, Double>> routers = new ArrayList<>();
    for (Task router : reports(memory).routers(tasks)) {
      Map<String, Double> rates = new TreeMap<>();
      Stream.concat(reports(memory).last(router).stream(), rises.last(router).stream())
          .forEach(
              it -> it.rates.forEach((service, rate) -> rates.merge(service, rate, Math::max)));
      routers.add(rates);
    }
    return routers;
  }

  /** Like {@link #ofRouters}, by the short ID of each router's container. */
  static Map<String, Map<String, Double>> byRouter(List<Task> tasks, ControllerMemory memory) {
    Map<String, Map<String, Double>> routers = new TreeMap<>();
    for (Task router : reports(memory).routers(tasks)) {
      Map<String, Double> rates =
          reports(memory).last(router).map(RouterRates::rates).orElse(Map.of());
      router.container().ifPresent(id -> routers.put(UsageReports.shortId(id), rates));
    }
    return routers;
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
