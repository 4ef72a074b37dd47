package dev.apiarist.controller.load;

import static java.util.stream.Collectors.joining;

import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.load.Responses;
import dev.apiarist.json.Json;
import dev.apiarist.routing.ResponseCounters;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.ControllerMemory.Kind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The responses that one router has reported in the last minutes.
 *
 * @param minutes by the name of the service, from the minute of {@code at} backwards
 * @param reachable how many tasks of each service it reaches, if its last report says so
 */
public record RouterResponses(
    Instant at, Map<String, List<Responses>> minutes, Map<String, Long> reachable) {
  /** Five whole minutes, and the one that has begun. */
  static final int MINUTES = 6;

  static final Kind<RouterResponses> LAST =
      Kind.of(
              "ROUTER_RESPONSES",
              RouterReports.MAX_AGE,
              RouterResponses::read,
              RouterResponses::tree)
          .in("responses");

  private static final RouterResponses NONE =
      new RouterResponses(Instant.EPOCH, Map.of(), Map.of());

  /** Adds what a router has sent to the present minute. */
  public static void store(ResponseCounters counters, ControllerMemory memory, Instant now) {
    reports(memory).storeIfDue(counters.router(), last -> last.orElse(NONE).plus(counters, now));
  }

  private RouterResponses plus(ResponseCounters counters, Instant now) {
    Map<String, List<Responses>> sums = new TreeMap<>();
    for (Map.Entry<String, Responses> service : counters.responses().entrySet()) {
      List<Responses> own = new ArrayList<>(minutesOf(service.getKey(), now));
      own.set(0, own.getFirst().plusLater(service.getValue()));
      sums.put(service.getKey(), own);
    }
    return new RouterResponses(now, sums, counters.reachable());
  }

  /** Returns the responses of each running router. They are empty if it has not reported. */
  public static List<RouterResponses> ofRouters(List<Task> tasks, ControllerMemory memory) {
    return reports(memory).ofRouters(tasks).stream().map(it -> it.orElse(NONE)).toList();
  }

  static RouterReports<RouterResponses> reports(ControllerMemory memory) {
    return new RouterReports<>(LAST, RouterResponses::at, memory);
  }

  /** Returns {@link #MINUTES} minutes of a service, from the present one backwards. */
  List<Responses> minutesOf(String service, Instant now) {
    List<Responses> stored = minutes.getOrDefault(service, List.of());
    int age = Math.clamp(now.getEpochSecond() / 60 - at.getEpochSecond() / 60, 0, MINUTES);
    return IntStream.range(-age, MINUTES - age)
        .mapToObj(it -> it >= 0 && it < stored.size() ? stored.get(it) : Responses.NOT_COUNTED)
        .toList();
  }

  private static RouterResponses read(Object tree) {
    Map<String, List<Responses>> minutes = new TreeMap<>();
    Json.texts(Json.objectAt(tree, "minutes"))
        .forEach((service, text) -> minutes.put(service, readMinutes(text)));
    Map<String, Long> reachable = new TreeMap<>();
    for (String service : Json.objectAt(tree, "reachable").keySet()) {
      reachable.put(service, Json.longAt(tree, 0, "reachable", service));
    }
    return new RouterResponses(Instant.parse(Json.textAt(tree, "", "at")), minutes, reachable);
  }

  private static List<Responses> readMinutes(String text) {
    return Stream.of(text.split(" "))
        .map(minute -> Stream.of(minute.split("/")).map(Long::valueOf).toList())
        .map(numbers -> new Responses(numbers.get(0), numbers.get(1), numbers.get(2)))
        .toList();
  }

  private Map<String, @Nullable Object> tree() {
    Map<String, String> texts = new TreeMap<>();
    minutes.forEach((service, own) -> texts.put(service, writeMinutes(own)));
    return Json.object("at", at.toString(), "minutes", texts, "reachable", reachable);
  }

  /** The text is short, because DynamoDB charges each write by its size. */
  private static String writeMinutes(List<Responses> minutes) {
    return minutes.stream()
        .map(it -> it.seconds() + "/" + it.count() + "/" + it.errors())
        .collect(joining(" "));
  }
}
