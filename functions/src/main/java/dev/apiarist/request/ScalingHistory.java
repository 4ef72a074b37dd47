package dev.apiarist.request;

import dev.apiarist.json.Json;
import dev.apiarist.pass.MutualExclusion.LockHandle;
import dev.apiarist.request.ScaleRequest.Direction;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The recent changes of a group's capacity or a service's replicas. It detects retries, changes
 * that a killed function left unfinished, cool-downs and stabilisation windows. It is stored as the
 * note of the lock of that group or service, and read for each new request.
 */
final class ScalingHistory {
  /**
   * How long an identical notification counts as a retry. A request may run for 30 seconds, and
   * Alertmanager waits for up to 90 seconds before it retries. Its {@code repeat_interval} must be
   * longer than this.
   */
  private static final Duration RETRY_WINDOW = Duration.ofMinutes(3);

  /** Retries arrive after the killed function's lock has expired. */
  private static final Duration RESUME_WINDOW = Duration.ofMinutes(10);

  private final LockHandle lock;
  private final InstantSource clock;
  private final Direction direction;

  /** The same for all retries of a notification; empty text if unknown. */
  private final String identity;

  private final List<Change> changes = new ArrayList<>();

  private Instant lastUpRequest;

  /**
   * A change of desired capacity or replicas.
   *
   * @param request the identity of the request that caused it; empty text if unknown
   * @param at when it was finished, or begun if it is unfinished
   */
  record Change(String request, int from, int to, Instant at, boolean done) {
    Direction direction() {
      return to > from ? Direction.UP : Direction.DOWN;
    }

    /** Nodes are removed one by one, but added in one call. */
    boolean isVisibleIn(int desired) {
      return to > from ? desired >= to : desired < from;
    }

    private Map<String, @Nullable Object> tree() {
      return Json.object(
          "request", request, "from", from, "to", to, "at", at.toString(), "done", done);
    }

    private boolean isWithin(Duration time, Instant now) {
      return at.plus(time).isAfter(now);
    }
  }

  ScalingHistory(
      LockHandle lock, InstantSource clock, ScaleRequest.Origin origin, Direction direction) {
    this.lock = lock;
    this.clock = clock;
    this.direction = direction;
    this.identity = origin.identity().map(id -> direction + id).orElse("");
    Map<String, @Nullable Object> note =
        lock.note().isEmpty() ? Map.of() : Json.parseObject(lock.note());
    for (Object change : Json.listAt(note, "changes")) {
      changes.add(
          new Change(
              Json.textAt(change, "", "request"),
              (int) Json.longAt(change, 0, "from"),
              (int) Json.longAt(change, 0, "to"),
              Instant.parse(Json.textAt(change, "", "at")),
              Boolean.TRUE.equals(Json.at(change, "done"))));
    }
    lastUpRequest =
        direction == Direction.UP
            ? clock.instant()
            : Instant.parse(Json.textAt(note, Instant.EPOCH.toString(), "askedUp"));
    lock.setNote(toJson());
  }

  /** Finds a change that a killed function has begun, or whose result is unknown. */
  Optional<Change> unfinished() {
    return changes.stream()
        .filter(change -> !change.done() && change.isWithin(RESUME_WINDOW, clock.instant()))
        .findFirst();
  }

  boolean isForThisRequest(Change change) {
    return !identity.isEmpty() && change.request().equals(identity);
  }

  boolean isHandled() {
    return changes.stream()
        .anyMatch(
            change ->
                change.done()
                    && isForThisRequest(change)
                    && change.isWithin(RETRY_WINDOW, clock.instant()));
  }

  /** Stores the change of a notification at once, so that a retry finds it after a kill. */
  Change begin(int from, int to) {
    Change change = new Change(identity, from, to, clock.instant(), false);
    if (!identity.isEmpty()) {
      dropUnfinished();
      changes.add(change);
      lock.write(toJson());
    }
    return change;
  }

  /** Also removes the unfinished change and those that are no longer needed. */
  void finish(Change change) {
    Instant now = clock.instant();
    dropUnfinished();
    List<Instant> latest = List.of(latest(Direction.UP), latest(Direction.DOWN));
    changes.removeIf(old -> !latest.contains(old.at()) && !old.isWithin(RETRY_WINDOW, now));
    changes.add(new Change(change.request(), change.from(), change.to(), now, true));
    lock.setNote(toJson());
  }

  /** Removes the unfinished change, which had no effect. */
  void dropUnfinished() {
    changes.removeIf(change -> !change.done());
    lock.setNote(toJson());
  }

  /** Returns the result of an unfinished change if it was made for this request, or records it. */
  Optional<ScaleResult> finishEarlier(
      Change change, ScaleResult result, Consumer<ScaleResult> record) {
    finish(change);
    if (isForThisRequest(change)) {
      return Optional.of(result);
    }
    record.accept(result);
    lock.write(toJson());
    return Optional.empty();
  }

  /**
   * Returns why the request cannot be carried out now; empty if it can.
   *
   * @param windows the window before scaling up starts at the last change down, not at the last
   *     request to scale down. Otherwise a lasting low-load alarm that cannot remove anything would
   *     block all scaling up.
   */
  Optional<String> findObstacle(ScalingPolicy.Windows windows, Optional<Instant> otherCoolDown) {
    Instant now = clock.instant();
    Instant coolDownEnd = latest(direction).plus(windows.coolDown());
    Instant until = otherCoolDown.filter(coolDownEnd::isBefore).orElse(coolDownEnd);
    if (until.isAfter(now)) {
      return Optional.of("it cools down until " + until.truncatedTo(ChronoUnit.SECONDS));
    }
    boolean isDown = direction == Direction.DOWN;
    Instant stable =
        isDown ? lastUpRequest.plus(windows.down()) : latest(Direction.DOWN).plus(windows.up());
    String what = isDown ? "a request to scale up" : "a scale-down";
    return stable.isAfter(now)
        ? Optional.of(
            "it is in the stabilization window after %s, until %s"
                .formatted(what, stable.truncatedTo(ChronoUnit.SECONDS)))
        : Optional.empty();
  }

  /** The time of the latest finished change in a direction; 1970 if there was none. */
  private Instant latest(Direction wanted) {
    return changes.stream()
        .filter(change -> change.done() && change.direction() == wanted)
        .map(Change::at)
        .reduce(Instant.EPOCH, (earlier, later) -> later);
  }

  private String toJson() {
    return Json.write(
        Map.of(
            "changes", changes.stream().map(Change::tree).toList(),
            "askedUp", lastUpRequest.toString()));
  }
}
