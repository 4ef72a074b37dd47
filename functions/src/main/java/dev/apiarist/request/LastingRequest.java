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
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One sender's requests for more nodes or replicas. They last until the sender is seen to have
 * ended, or its next request is overdue. Meanwhile no plan and no alarm removes what the next
 * request would add again.
 *
 * @param target see {@link #ofPool} and {@link #ofService}
 * @param firing identifies the alerts of a notification, with their start times; empty text for
 *     other senders
 * @param since when the requests began
 * @param last when the latest request came
 */
public record LastingRequest(
    String target, Sender sender, String firing, Instant since, Instant last, Instant until) {
  /** Programs are assumed to repeat as often as alarms do by default. */
  private static final Duration CALL_INTERVAL = Duration.ofMinutes(5);

  /** The monitoring stack's Alertmanager repeats a notification after this time. */
  private static final Duration ALERT_INTERVAL = Duration.ofMinutes(15);

  /** Alarms are checked once a minute, and a sender may have to retry. */
  private static final Duration DELAY = Duration.ofMinutes(2);

  /**
   * By target and sender. It outlasts Alertmanager's default {@code repeat_interval} of four hours,
   * to measure that interval. A request for nodes reads this list anyway.
   */
  private static final Kind<LastingRequest> LASTING =
      Kind.of("LASTING_REQUEST", Duration.ofHours(5), LastingRequest::read, LastingRequest::tree)
          .in("unneeded");

  public static String ofPool(String name) {
    return "group " + name;
  }

  public static String ofService(String name) {
    return "service " + name;
  }

  /**
   * Notes a request, also one that adds nothing: at the maximum, the capacity is still wanted.
   *
   * @param alarmRepeat how often Apiarist itself repeats the request of an alarm
   */
  static void store(
      ControllerMemory memory, String target, Origin origin, Duration alarmRepeat, Instant now) {
    Duration interval =
        switch (origin.source()) {
          case ALARM -> alarmRepeat;
          case ALERTMANAGER -> ALERT_INTERVAL;
          case LABELS, REQUEST -> CALL_INTERVAL;
        };
    boolean isAlert = origin.source() == ScaleRequest.Source.ALERTMANAGER;
    String firing = isAlert ? origin.identity().orElse("") : "";
    LastingRequest first =
        new LastingRequest(target, origin.from(), firing, now, now, now.plus(interval).plus(DELAY));
    memory.get(LASTING, first.key()).map(first::after).orElse(first).save(memory);
  }

  /**
   * Continues an earlier request. If the same alerts have fired since then, their Alertmanager is
   * expected to repeat as slowly again. Any other pause may lie between two peaks.
   */
  private LastingRequest after(LastingRequest earlier) {
    if (!firing.isEmpty() && firing.equals(earlier.firing)) {
      Instant next = last.plus(Duration.between(earlier.last, last)).plus(DELAY);
      Instant end = Collections.max(List.of(until, earlier.until, next));
      return new LastingRequest(target, sender, firing, earlier.since, last, end);
    }
    return last.isBefore(earlier.until)
        ? new LastingRequest(target, sender, firing, earlier.since, last, until)
        : this;
  }

  /** Ends the requests whose senders no longer ask. */
  static void end(ControllerMemory memory, Predicate<LastingRequest> hasEnded, Instant now) {
    for (LastingRequest it : lasting(memory, now).filter(hasEnded).toList()) {
      new LastingRequest(it.target, it.sender, "", it.since, it.last, now).save(memory);
    }
  }

  /** Returns the oldest request that keeps the capacity of a target. */
  public static Optional<LastingRequest> find(ControllerMemory memory, String target, Instant now) {
    return lasting(memory, now).filter(it -> it.target.equals(target)).findFirst();
  }

  /** Returns a target's latest request of the last hours, which may have ended. */
  public static Optional<LastingRequest> latest(ControllerMemory memory, String target) {
    return all(memory)
        .filter(it -> it.target.equals(target))
        .max(Comparator.comparing(LastingRequest::last));
  }

  private static Stream<LastingRequest> lasting(ControllerMemory memory, Instant now) {
    return all(memory).filter(it -> now.isBefore(it.until));
  }

  private static Stream<LastingRequest> all(ControllerMemory memory) {
    return memory.subjects(LASTING).stream()
        .sorted()
        .flatMap(it -> memory.get(LASTING, it).stream())
        .sorted(Comparator.comparing(LastingRequest::since));
  }

  /** Returns a clause that stays the same while the requests last. */
  public String describe() {
    return "%s has asked for more since %s".formatted(sender.phrase(), Pause.format(since));
  }

  private void save(ControllerMemory memory) {
    memory.renew(LASTING, key(), this);
  }

  /** An ARN can be longer than a key of the table. */
  private String key() {
    return RequestFingerprint.of(
        target + "\n" + (sender.id().isEmpty() ? sender.phrase() : sender.id()));
  }

  private Map<String, @Nullable Object> tree() {
    return Json.object(
        "target", target,
        "sender", sender.phrase(),
        "id", sender.id(),
        "revision", sender.revision(),
        "firing", firing,
        "since", since,
        "last", last,
        "until", until);
  }

  private static LastingRequest read(Map<String, @Nullable Object> tree) {
    return new LastingRequest(
        Json.textAt(tree, "", "target"),
        Sender.read(tree),
        Json.textAt(tree, "", "firing"),
        Instant.parse(Json.textAt(tree, "", "since")),
        Instant.parse(Json.textAt(tree, "", "last")),
        Instant.parse(Json.textAt(tree, "", "until")));
  }
}
