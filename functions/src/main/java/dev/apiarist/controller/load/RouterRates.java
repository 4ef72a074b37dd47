package dev.apiarist.controller.load;

import dev.apiarist.cluster.LoadReading;
import dev.apiarist.cluster.LoadSource;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.UsageReports;
import dev.apiarist.json.Json;
import dev.apiarist.routing.RequestCounters;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.ControllerMemory.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The requests per second that one router has measured for services.
 *
 * @param rates by the name of the service
 */
public record RouterRates(Instant at, Map<String, Double> rates) {
  /** A router reports every 30 seconds, and skips a report when it reloads. */
  private static final Duration MAX_AGE = Duration.ofMinutes(2);

  // These two limit the writes that a router's token can cause.
  private static final Duration MIN_INTERVAL = Duration.ofSeconds(15);
  static final int MAX_ROUTERS = 100;

  /** By the short ID of the router's container. */
  static final Kind<RouterRates> LAST =
      Kind.of("ROUTER_RATES", MAX_AGE, RouterRates::read, RouterRates::tree).in("requests");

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
    boolean isDue =
        memory
            .get(LAST, counters.router())
            .map(last -> !now.isBefore(last.at.plus(MIN_INTERVAL)))
            .orElseGet(() -> memory.subjects(LAST).size() < MAX_ROUTERS);
    if (isDue) {
      memory.put(LAST, counters.router(), new RouterRates(now, counters.rates()));
    }
  }

  /**
   * Adds up the rates of all routers. A service is a router if one of its running tasks reports.
   * Its other running tasks then must report too.
   */
  static LoadReading sum(LoadSource.Requests source, List<Task> tasks, ControllerMemory memory) {
    List<Task> running = tasks.stream().filter(Task::isRunning).toList();
    Set<ServiceId> services =
        running.stream()
            .filter(task -> rate(source, task, memory).isPresent())
            .map(Task::service)
            .collect(Collectors.toSet());
    if (services.isEmpty()) {
      return new LoadReading.Missing(
          "no router reports its requests. If this lasts, update HAProxy with ./apiarist router");
    }
    List<Optional<Double>> rates =
        running.stream()
            .filter(task -> services.contains(task.service()))
            .map(task -> rate(source, task, memory))
            .toList();
    double sum = rates.stream().mapToDouble(rate -> rate.orElse(0.0)).sum();
    long missing = rates.stream().filter(Optional::isEmpty).count();
    return missing == 0
        ? new LoadReading.Value(sum)
        : new LoadReading.AtLeast(
            sum, "reports of %d of %d routers are missing".formatted(missing, rates.size()));
  }

  private static Optional<Double> rate(
      LoadSource.Requests source, Task router, ControllerMemory memory) {
    return router
        .container()
        .flatMap(container -> memory.get(LAST, UsageReports.shortId(container)))
        .map(last -> last.rates.get(source.service()));
  }
}
