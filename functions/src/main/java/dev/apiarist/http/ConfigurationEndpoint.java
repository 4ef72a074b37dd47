package dev.apiarist.http;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.Excerpt;
import dev.apiarist.controller.labels.ConfigurationPublisher;
import dev.apiarist.controller.load.RouterActivity;
import dev.apiarist.controller.load.RouterRates;
import dev.apiarist.controller.load.RouterResponses;
import dev.apiarist.controller.load.RouterThresholds;
import dev.apiarist.json.Json;
import dev.apiarist.pass.LoadWakes;
import dev.apiarist.request.InvalidRequestException;
import dev.apiarist.request.RequestFingerprint;
import dev.apiarist.routing.ActivityReport;
import dev.apiarist.routing.RecentRequests;
import dev.apiarist.routing.RequestCounters;
import dev.apiarist.routing.ResponseCounters;
import dev.apiarist.routing.TraefikFilter;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.JournalWriter;
import dev.apiarist.store.LeaseStore;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The configurations of HTTP routers and of Prometheus. They are read from what the controller has
 * stored, because both send a request every few seconds.
 */
final class ConfigurationEndpoint {
  private static final Map<String, String> TYPES =
      Map.of("haproxy", "text/plain; charset=utf-8", "traefik", "application/json");

  private static final int MAX_ERROR = 500;

  /** Shorter than the time between a router's requests, so that it never gets older routes. */
  private static final Duration ROUTES_CACHED = Duration.ofSeconds(2);

  private final JournalWriter.Factory journals;
  private final LeaseStore leases;
  private final InstantSource clock;
  private final LoadWakes wakes;
  private @Nullable ControllerMemory cached;
  private Instant cachedUntil = Instant.MIN;

  ConfigurationEndpoint(
      JournalWriter.Factory journals, LeaseStore leases, InstantSource clock, LoadWakes wakes) {
    this.wakes = wakes;
    this.journals = journals;
    this.leases = leases;
    this.clock = clock;
  }

  /**
   * Handles {@code GET /v1/routes?format=&exposedByDefault=&constraints=}. Returns status 304 if
   * the router has the configuration. The entity tag consists of the first 32 digits of the body's
   * SHA-256 hash.
   *
   * @param body the router's reports, if it has sent the request with POST
   */
  synchronized HttpResponse routes(HttpRequest request, String body) {
    QueryString query = request.query();
    String format = query.get("format");
    String type = TYPES.get(format);
    if (type == null) {
      throw new InvalidRequestException("Incorrect format: it must be haproxy or traefik");
    }
    Optional<Boolean> exposedByDefault =
        query.get("exposedByDefault").isEmpty()
            ? Optional.empty()
            : Optional.of(query.isOn("exposedByDefault", false));
    ControllerMemory memory = recentMemory();
    Optional<String> routes;
    try {
      routes =
          format.equals("haproxy")
              ? ConfigurationPublisher.haproxy(memory)
              : ConfigurationPublisher.traefik(
                  memory, new TraefikFilter(exposedByDefault, query.get("constraints")));
      if (routes.isEmpty()) {
        // A router's token outlives the table, which may have lost that routes are needed.
        ConfigurationPublisher.startRoutes(memory);
      }
    } catch (IllegalArgumentException reason) {
      throw new InvalidRequestException("Incorrect constraints: " + reason.getMessage());
    } catch (DependencyException failed) {
      return HttpResponse.nok(500, "Unable to read the routes: " + failed.getMessage());
    }
    if (routes.isEmpty()) {
      return HttpResponse.nok(
          409,
          "The controller has not published the routes yet. Try again in a minute."
              + " There are routes for at"
              + " most %d different pairs of exposedByDefault and constraints"
                  .formatted(ConfigurationPublisher.MAX_FILTERS));
    }
    storeReports(name -> report(name, body).or(() -> request.header(name)), routes.get(), memory);
    String tag = "\"" + RequestFingerprint.of(routes.get()) + "\"";
    return request.header("if-none-match").equals(Optional.of(tag))
        ? HttpResponse.empty(304).with("ETag", tag)
        : new HttpResponse(200, Map.of("Content-Type", type, "ETag", tag), routes.get());
  }

  /** Routers share their reads of the table, so that these do not grow with their number. */
  private ControllerMemory recentMemory() {
    if (cached == null || !clock.instant().isBefore(cachedUntil)) {
      cached = new ControllerMemory(leases, clock.instant());
      cachedUntil = clock.instant().plus(ROUTES_CACHED);
    }
    return cached;
  }

  /** Finds a report in a body, whose lines look like headers. Routers of 0.7 send real ones. */
  private static Optional<String> report(String name, String body) {
    String start = name + ": ";
    return body.lines()
        .filter(line -> line.regionMatches(true, 0, start, 0, start.length()))
        .map(line -> line.substring(start.length()))
        .findFirst();
  }

  private void storeReports(
      Function<String, Optional<String>> reports, String routes, ControllerMemory memory) {
    try {
      reports
          .apply(RequestCounters.HEADER)
          .flatMap(header -> RequestCounters.read(header, routes))
          .ifPresent(report -> RouterRates.store(report, memory, clock.instant()));
      reports
          .apply(ResponseCounters.HEADER)
          .flatMap(header -> ResponseCounters.read(header, routes))
          .ifPresent(report -> RouterResponses.store(report, memory, clock.instant()));
      reports
          .apply(RecentRequests.HEADER)
          .flatMap(header -> RecentRequests.read(header, routes))
          .ifPresent(recent -> RouterThresholds.check(recent, memory, wakes, clock.instant()));
      reports
          .apply(ActivityReport.HEADER)
          .flatMap(header -> ActivityReport.read(header, routes, clock.instant()))
          .ifPresent(report -> RouterActivity.store(report, memory, wakes, clock.instant()));
    } catch (DependencyException failed) {
      // The router needs its routes anyway, and the controller notices a missing report.
    }
  }

  /**
   * Returns the files for Prometheus, as the values of a label in Prometheus' API: promtool sends
   * this request (stacks/monitoring/entrypoint.sh).
   *
   * @param refused the labels that Prometheus has refused, each on a line with its service and the
   *     reason
   */
  HttpResponse rules(String refused) {
    try {
      ControllerMemory memory = new ControllerMemory(leases, clock.instant());
      memory.put(
          ConfigurationPublisher.REFUSED_LABELS, "prometheus", recordRefused(refused, memory));
      return HttpResponse.json(
          Json.write(
              Json.object("status", "success", "data", ConfigurationPublisher.rules(memory))));
    } catch (DependencyException failed) {
      return HttpResponse.nok(500, "Unable to read the rules: " + failed.getMessage());
    }
  }

  /**
   * Records lines such as {@code shop_web.alertIf.1: parse error}. Only services with a published
   * file count, because the sender could write anything else into the journal.
   *
   * @return the reasons by service
   */
  private Map<String, String> recordRefused(String lines, ControllerMemory memory) {
    Map<String, String> reasons = new TreeMap<>();
    for (String line : lines.lines().toList()) {
      String[] parts = line.split("\\.", 2);
      if (memory.subjects(ConfigurationPublisher.RULES).stream()
          .noneMatch(file -> file.startsWith(parts[0] + "."))) {
        continue;
      }
      String reason =
          "Prometheus refuses its label " + Excerpt.of(parts[parts.length - 1], MAX_ERROR);
      journals
          .writer(DecisionKind.RULE)
          .recordOnce(Subject.service(parts[0]), Outcome.REFUSED, reason, Map.of());
      reasons.merge(parts[0], reason, (one, other) -> one + "; " + other);
    }
    return reasons;
  }
}
