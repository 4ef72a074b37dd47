package dev.apiarist.controller.load;

import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.Routers;
import dev.apiarist.cluster.use.UsageReports;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.ControllerMemory.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The stored reports of one kind, by the short ID of the router's container. */
record RouterReports<T>(Kind<T> kind, Function<T, Instant> time, ControllerMemory memory) {
  /** A router reports every 30 seconds, and skips a report when it reloads. */
  static final Duration MAX_AGE = Duration.ofMinutes(2);

  // These two limit the writes that a router's token can cause.
  private static final Duration MIN_INTERVAL = Duration.ofSeconds(15);
  static final int MAX_ROUTERS = 1000;

  /**
   * Reads the router's own item. Only a router without one reads the list, to count the routers.
   *
   * @param next builds the report from the router's last one
   */
  void storeIfDue(String router, Function<Optional<T>, T> next) {
    var _ = storeIfDue(router, _ -> MIN_INTERVAL, next);
  }

  /**
   * Returns whether the report was stored.
   *
   * @param interval returns how old the last report must be
   */
  boolean storeIfDue(String router, Function<T, Duration> interval, Function<Optional<T>, T> next) {
    Optional<T> last = memory.fetch(kind, router);
    T report = next.apply(last);
    if (last.isEmpty()) {
      return addIfThereIsRoom(router, report);
    }
    boolean isDue =
        !time.apply(report).isBefore(time.apply(last.get()).plus(interval.apply(last.get())));
    if (isDue) {
      memory.renew(kind, router, report);
    }
    return isDue;
  }

  private boolean addIfThereIsRoom(String router, T report) {
    boolean hasRoom = memory.subjects(kind).size() < MAX_ROUTERS;
    if (hasRoom) {
      memory.put(kind, router, report);
    }
    return hasRoom;
  }

  /** Returns the report of each router, which is empty if it has not reported. */
  List<Optional<T>> ofRouters(List<Task> tasks) {
    return routers(tasks).stream().map(this::last).toList();
  }

  List<Task> routers(List<Task> tasks) {
    return Routers.expectedToReport(tasks, task -> last(task).isPresent());
  }

  Optional<T> last(Task router) {
    return router.container().flatMap(id -> memory.get(kind, UsageReports.shortId(id)));
  }
}
