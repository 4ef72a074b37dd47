package dev.apiarist.simulation;

import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.use.UsageReports;
import dev.apiarist.routing.ActivityReport;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** One task of the router: its HAProxy, and the loop of stacks/ingress/entrypoint.sh. */
final class Router {
  private static final int TURN = 5;
  private static final int HOLDS_FOR = 25;

  /** A request that waits for a task, or a stream, which stays with the process that took it. */
  private record Open(Workload service, int process, long waitsUntil, long streamsUntil) {}

  /** Until this second, it is of a version that sends no activity. */
  long oldUntil;

  private final World world;
  private final String id;
  private final List<Open> open = new ArrayList<>();
  private final Map<Workload, Long> lastRequests = new HashMap<>();

  /** When the webhook first heard from this process of a request in a service's sleep. */
  private final Map<Workload, Long> toldAt = new HashMap<>();

  private String routes = "";
  private int process;
  private int second;
  private long countsSince;
  private boolean hasReportedInTurn;

  Router(World world, Task task) {
    this.world = world;
    id = UsageReports.shortId(task.container().orElseThrow());
    pull(Map.of());
  }

  boolean serves(Workload service) {
    return routes.contains("\nbackend " + service + ".waiting\n");
  }

  void accept(Workload service, long streamsUntil) {
    open.add(new Open(service, process, world.now + HOLDS_FOR, streamsUntil));
  }

  /**
   * The new process counts anew. It takes the waiting requests over, but knows nothing of streams.
   */
  void reload() {
    process++;
    open.replaceAll(
        it ->
            waits(it) ? new Open(it.service, process, world.now + HOLDS_FOR, it.streamsUntil) : it);
    countsSince = world.now;
    lastRequests.clear();
    toldAt.clear();
  }

  void step() {
    open.forEach(this::count);
    open.removeIf(it -> world.now >= (waits(it) ? it.waitsUntil : it.streamsUntil));
    if (!hasReportedInTurn && open.stream().anyMatch(it -> it.process == process && waits(it))) {
      hasReportedInTurn = true;
      world.functions.routes(activity());
    }
    if (++second % TURN == 0) {
      hasReportedInTurn = false;
      pull(activity());
    }
  }

  /** Returns since when it has been reporting a request of a service's present sleep. */
  long toldAt(Workload service) {
    long last = lastRequests.getOrDefault(service, 0L);
    boolean isCurrent = last > world.now - service.line.number("sleepAfter", 0);
    return isCurrent && oldUntil < world.now
        ? toldAt.getOrDefault(service, World.NEVER)
        : World.NEVER;
  }

  private static boolean waits(Open request) {
    return request.service.serving().isEmpty();
  }

  private void count(Open request) {
    world.sleep.used(request.service);
    if (request.process == process) {
      lastRequests.put(request.service, world.now);
    } else {
      countsSince = world.now;
    }
  }

  private void pull(Map<String, String> report) {
    String current = world.functions.routes(report).orElse(routes);
    if (!current.equals(routes)) {
      world.sleep.published(current);
      routes = current;
      reload();
    }
  }

  /** Returns the header of its report, unless it has none or the report is lost. */
  private Map<String, String> activity() {
    List<Workload> watched = world.workloads.list().stream().filter(this::serves).toList();
    if (watched.isEmpty()
        || oldUntil >= world.now
        || world.faults.happens(world.story.cluster().number("lostReports", 0))) {
      return Map.of();
    }
    toldAt.keySet().removeIf(it -> !isCalledAsleep(it));
    watched.stream().filter(this::isCalledAsleep).forEach(it -> toldAt.putIfAbsent(it, world.now));
    String servers = watched.stream().map(this::server).collect(Collectors.joining());
    return Map.of(ActivityReport.HEADER, id + " " + (world.now - countsSince) + " " + servers);
  }

  private boolean isCalledAsleep(Workload service) {
    return lastRequests.getOrDefault(service, 0L) > world.sleep.asleepSince(service);
  }

  private String server(Workload service) {
    Long last = lastRequests.get(service);
    return "%s%s=%d/%d,"
        .formatted(
            service,
            service.serving().isEmpty() ? ".waiting" : "",
            open.stream().filter(it -> it.service.equals(service) && it.process == process).count(),
            last == null ? -1 : world.now - last);
  }
}
