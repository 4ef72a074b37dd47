package dev.apiarist.request;

import dev.apiarist.cluster.change.Pause;
import dev.apiarist.json.Json;
import dev.apiarist.request.ScaleRequest.Origin;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.ControllerMemory.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One sender's requests for more nodes in a pool. Each request lasts until the sender's next one is
 * overdue. Meanwhile no plan and no alarm removes a node that the next request would buy again.
 *
 * @param sender such as {@code alarm web-busy}
 * @param since when the requests began
 * @param last when the latest request came
 */
public record RequestedNodes(
    String pool, String sender, Instant since, Instant last, Instant until) {
  /** Programs are assumed to repeat as often as alarms do by default. */
  private static final Duration CALL_INTERVAL = Duration.ofMinutes(5);

  /** The monitoring stack's Alertmanager repeats a notification after this time. */
  private static final Duration ALERT_INTERVAL = Duration.ofMinutes(15);

  /** Requests that are further apart are unrelated. */
  private static final Duration LONGEST_INTERVAL = Duration.ofHours(1);

  /** Alarms are checked once a minute, and a sender may have to retry. */
  private static final Duration DELAY = Duration.ofMinutes(2);

  /** By pool and sender. It outlasts the request, to measure the interval to the next one. */
  private static final Kind<RequestedNodes> REQUESTED =
      Kind.of("REQUESTED_NODES", Duration.ofHours(2), RequestedNodes::read, RequestedNodes::tree)
          .in("unneeded");

  /**
   * Notes a request, also one that adds nothing: at the maximum, the nodes are still wanted.
   *
   * @param alarmRepeat how often Apiarist itself repeats the request of an alarm
   */
  static void store(
      ControllerMemory memory, String pool, Origin origin, Duration alarmRepeat, Instant now) {
    String subject = pool + "#" + origin.sender();
    Duration interval =
        switch (origin.source()) {
          case ALARM -> alarmRepeat;
          case ALERTMANAGER -> ALERT_INTERVAL;
          case LABELS, REQUEST -> CALL_INTERVAL;
        };
    boolean isKnown = origin.source() == ScaleRequest.Source.ALARM;
    RequestedNodes first =
        new RequestedNodes(pool, origin.sender(), now, now, now.plus(interval).plus(DELAY));
    Optional<RequestedNodes> continued =
        memory
            .fetch(REQUESTED, subject)
            .map(it -> isKnown ? first.after(it) : first.atThePaceOf(it));
    memory.renew(REQUESTED, subject, continued.orElse(first));
  }

  /** Continues an earlier request that still lasts. */
  private RequestedNodes after(RequestedNodes earlier) {
    return last.isBefore(earlier.until)
        ? new RequestedNodes(pool, sender, earlier.since, last, until)
        : this;
  }

  /** Continues an earlier request. A sender that repeats slowly is expected to stay as slow. */
  private RequestedNodes atThePaceOf(RequestedNodes earlier) {
    Duration interval = Duration.between(earlier.last, last);
    if (interval.compareTo(LONGEST_INTERVAL.plus(DELAY)) > 0) {
      return this;
    }
    Instant end = Collections.max(List.of(until, earlier.until, last.plus(interval).plus(DELAY)));
    return new RequestedNodes(pool, sender, earlier.since, last, end);
  }

  /** Returns the requests that still last, the oldest first. */
  public static List<RequestedNodes> lasting(ControllerMemory memory, Instant now) {
    return all(memory).filter(it -> now.isBefore(it.until)).toList();
  }

  /** Returns the oldest request that keeps the nodes of a pool. */
  public static Optional<RequestedNodes> lasting(
      ControllerMemory memory, String pool, Instant now) {
    return lasting(memory, now).stream().filter(it -> it.pool.equals(pool)).findFirst();
  }

  /** Returns a pool's latest request of the last two hours, which may have ended. */
  public static Optional<RequestedNodes> latest(ControllerMemory memory, String pool) {
    return all(memory)
        .filter(it -> it.pool.equals(pool))
        .max(Comparator.comparing(RequestedNodes::last));
  }

  private static Stream<RequestedNodes> all(ControllerMemory memory) {
    return memory.subjects(REQUESTED).stream()
        .flatMap(it -> memory.get(REQUESTED, it).stream())
        .sorted(Comparator.comparing(RequestedNodes::since).thenComparing(RequestedNodes::sender));
  }

  /** Returns a sentence about the pool. */
  public String describe() {
    return "it keeps its nodes until at least %s, because %s has asked for more since %s"
        .formatted(Pause.format(until), sender, Pause.format(since));
  }

  private Map<String, @Nullable Object> tree() {
    return Json.object(
        "pool", pool, "sender", sender, "since", since, "last", last, "until", until);
  }

  private static RequestedNodes read(Map<String, @Nullable Object> tree) {
    return new RequestedNodes(
        Json.textAt(tree, "", "pool"),
        Json.textAt(tree, "", "sender"),
        Instant.parse(Json.textAt(tree, "", "since")),
        Instant.parse(Json.textAt(tree, "", "last")),
        Instant.parse(Json.textAt(tree, "", "until")));
  }
}
