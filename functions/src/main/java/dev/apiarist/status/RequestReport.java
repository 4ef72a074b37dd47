package dev.apiarist.status;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.load.LoadTarget;
import dev.apiarist.cluster.load.Responses;
import dev.apiarist.controller.load.ErrorAlarm;
import dev.apiarist.controller.load.RouterResponses;
import dev.apiarist.controller.load.ServiceResponses;
import dev.apiarist.json.Json;
import dev.apiarist.status.ClusterStatus.Problem;
import dev.apiarist.store.ControllerMemory;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The part of the status about requests and their errors.
 *
 * @param routed the services that have a route of HAProxy
 */
public record RequestReport(List<Service> routed, List<RouterResponses> routers, Instant now) {
  static final RequestReport NONE = new RequestReport(List.of(), List.of(), Instant.EPOCH);

  /** For a service without the label of {@link ErrorAlarm}. */
  private static final double HIGH_PERCENT = 5;

  /** Longer than the routers take to get a new route and to report it. */
  private static final Duration FIRST_REPORT = Duration.ofMinutes(5);

  private static final String UNKNOWN =
      "unknown: no router reports them. If this lasts, run ./apiarist router";

  /** Reads the routers' reports only if a service has a route. */
  static RequestReport read(SwarmState swarm, ControllerMemory memory, Instant now) {
    List<Service> routed = swarm.services().stream().filter(ServiceResponses::areExpected).toList();
    return routed.isEmpty()
        ? NONE
        : new RequestReport(routed, RouterResponses.ofRouters(swarm.tasks(), memory), now);
  }

  /** Returns the figures that are known. Empty for a service without a route. */
  Optional<Map<String, @Nullable Object>> write(Service service) {
    if (routed.stream().noneMatch(it -> it.id().equals(service.id()))) {
      return Optional.empty();
    }
    Optional<ServiceResponses> responses = responses(service);
    return Optional.of(
        responses.isPresent() ? figures(service, responses.get()) : Json.object("text", UNKNOWN));
  }

  private static Map<String, @Nullable Object> figures(
      Service service, ServiceResponses responses) {
    Responses total = responses.total();
    Map<String, @Nullable Object> shown =
        Json.object(
            "text", responses.describe(),
            "perSecond", round(responses.perSecond()),
            "count", total.count(),
            "errors", total.errors(),
            "seconds", total.seconds(),
            "missingRouters", responses.missingRouters(),
            "high", responses.isHigh(ErrorAlarm.percent(service).orElse(HIGH_PERCENT)));
    total.errorPercent().ifPresent(it -> shown.put("errorPercent", round(it)));
    return shown;
  }

  private static double round(double number) {
    return Double.parseDouble(LoadTarget.number(number));
  }

  /** Names the services with a lasting high share. Those with the label get an alarm instead. */
  Map<String, List<String>> notes() {
    List<String> failing =
        routed.stream()
            .filter(service -> ErrorAlarm.percent(service).isEmpty())
            .filter(
                service -> responses(service).filter(it -> it.staysHigh(HIGH_PERCENT)).isPresent())
            .map(Service::name)
            .sorted()
            .toList();
    return failing.isEmpty() ? Map.of() : Map.of("failingRequests", failing);
  }

  /** Finds the labels that cannot raise their alarm. */
  List<Problem> problems() {
    return routed.stream()
        .filter(it -> ErrorAlarm.percent(it).isPresent() && responses(it).isEmpty())
        .filter(it -> it.createdAt().plus(FIRST_REPORT).isBefore(now))
        .map(
            it ->
                Problem.see(
                    it.name(),
                    "its label %s has no effect, because no router reports its requests"
                        .formatted(it.labelKey(ErrorAlarm.LABEL)),
                    "if this lasts, run ./apiarist router; ",
                    "docs/traffic.md#failed-requests"))
        .toList();
  }

  private Optional<ServiceResponses> responses(Service service) {
    return ServiceResponses.of(service, routers, now);
  }
}
