package dev.apiarist.controller.load;

import static dev.apiarist.cluster.Times.later;

import dev.apiarist.json.Json;
import dev.apiarist.pass.LoadWakes;
import dev.apiarist.routing.ActivityReport;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.ControllerMemory.Kind;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * When one router has last passed on a request for each service that may sleep.
 *
 * @param since from this time until {@code at}, it has missed no request
 * @param lastRequests by the name of the service
 */
public record RouterActivity(Instant at, Instant since, Map<String, Instant> lastRequests) {
  /** By the short ID of the router's container. */
  private static final Kind<RouterActivity> LAST =
      Kind.of("ROUTER_ACTIVITY", RouterReports.MAX_AGE, RouterActivity::read, RouterActivity::tree)
          .in("activity");

  /**
   * By the name of a service whose request must wake the controller. It is in the list of the
   * routes, which the webhook reads anyway.
   */
  static final Kind<Boolean> ASLEEP = Kind.present("ASLEEP", Duration.ofDays(1)).in("routes");

  /** An older request is no reason to hurry. It is less than the shortest {@code sleepAfter}. */
  private static final Duration RECENT = Duration.ofSeconds(50);

  // A router reports every five seconds. Only some reports are worth a write.
  private static final Duration USUAL_INTERVAL = Duration.ofSeconds(28);
  private static final Duration WHILE_CALLED = Duration.ofSeconds(3);

  /**
   * Stores what a router has sent, and wakes the controller for a request to a sleeping service.
   */
  public static void store(
      ActivityReport report, ControllerMemory memory, LoadWakes wakes, Instant now) {
    Instant recently = now.minus(RECENT);
    List<String> active =
        report.lastRequests().entrySet().stream()
            .filter(it -> it.getValue().isAfter(recently))
            .map(Map.Entry::getKey)
            .toList();
    List<Subject> called =
        active.stream().filter(it -> memory.has(ASLEEP, it)).map(Subject::service).toList();
    Duration interval = called.isEmpty() ? USUAL_INTERVAL : WHILE_CALLED;
    boolean isStored =
        reports(memory)
            .storeIfDue(
                report.router(),
                // The first request after a quiet time must stop a sleep that is about to begin.
                last -> last.hasRequestsSince(recently, active) ? interval : Duration.ZERO,
                last -> next(last, report, now));
    if (isStored && !called.isEmpty()) {
      wakes.send(LoadWakes.Sender.ROUTER, called);
    }
  }

  private boolean hasRequestsSince(Instant time, List<String> services) {
    return services.stream().allMatch(it -> lastRequest(it).isAfter(time));
  }

  /** Without an earlier report, a stream may have ended unseen. A reload forgets the requests. */
  private static RouterActivity next(
      Optional<RouterActivity> last, ActivityReport report, Instant now) {
    RouterActivity before = last.orElse(new RouterActivity(now, now, Map.of()));
    Map<String, Instant> lastRequests = new TreeMap<>(report.lastRequests());
    lastRequests.replaceAll((service, at) -> later(at, before.lastRequest(service)));
    return new RouterActivity(now, later(before.since, report.since()), lastRequests);
  }

  static RouterReports<RouterActivity> reports(ControllerMemory memory) {
    return new RouterReports<>(LAST, RouterActivity::at, memory);
  }

  /** Whether the router holds the requests of a service, and reports them. */
  boolean watches(String service) {
    return lastRequests.containsKey(service);
  }

  /** Returns the epoch if it has seen none. */
  Instant lastRequest(String service) {
    return lastRequests.getOrDefault(service, Instant.EPOCH);
  }

  /** Returns for how long the service has surely had no request from this router. */
  Duration idleTime(String service) {
    return watches(service)
        ? Duration.between(later(since, lastRequest(service)), at)
        : Duration.ZERO;
  }

  private static RouterActivity read(Object tree) {
    Map<String, Instant> lastRequests = new TreeMap<>();
    Json.texts(Json.objectAt(tree, "lastRequests"))
        .forEach((service, at) -> lastRequests.put(service, Instant.parse(at)));
    return new RouterActivity(
        Instant.parse(Json.textAt(tree, "", "at")),
        Instant.parse(Json.textAt(tree, "", "since")),
        lastRequests);
  }

  private Map<String, @Nullable Object> tree() {
    Map<String, String> texts = new TreeMap<>();
    lastRequests.forEach((service, last) -> texts.put(service, last.toString()));
    return Json.object("at", at.toString(), "since", since.toString(), "lastRequests", texts);
  }
}
