package dev.apiarist.simulation;

import dev.apiarist.cluster.Service;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/** Checks when the services with {@code sleepAfter} fall asleep, and that they wake. */
final class SleepChecks {
  /** A report counts for a minute, and the pass that reads it takes some time. */
  private static final int UNREPORTED = 90;

  /** Enough for a lost wake, and for the routes to return to a new table. */
  private static final int WAKES_WITHIN = 180;

  private record Asleep(long since, String image) {}

  private final World world;
  private final Map<Workload, Asleep> asleep = new HashMap<>();

  /** The seconds in which a router had a request or a stream for a service. */
  private final Map<Workload, NavigableSet<Long>> usedAt = new HashMap<>();

  /** When its user last gave replicas to a service that slept. */
  private final Map<Workload, Long> rousedAt = new HashMap<>();

  /** The services that their user has stopped before a pass could see that they were awake. */
  private final Map<Workload, Boolean> isStopUnseen = new HashMap<>();

  private String routes = "";

  /** Whether the story has done something that may change the routes. */
  private boolean mayPublish = true;

  private long leaderlessAt;

  SleepChecks(World world) {
    this.world = world;
  }

  boolean isAnyAsleep() {
    return !asleep.isEmpty();
  }

  long asleepSince(Workload workload) {
    Asleep sleep = asleep.get(workload);
    return sleep == null ? World.NEVER : sleep.since;
  }

  void used(Workload workload) {
    uses(workload).add(world.now);
  }

  private NavigableSet<Long> uses(Workload workload) {
    return usedAt.computeIfAbsent(workload, _ -> new TreeSet<>());
  }

  /** Its user has changed a service. To scale a sleeper to zero changes nothing. */
  void changed(Workload workload, Kind event) {
    if (!workload.line.has("sleepAfter")) {
      return;
    }
    mayPublish |= workload.isRemoved;
    if (workload.wanted == 0) {
      isStopUnseen.put(workload, rousedAt.getOrDefault(workload, 0L) >= world.readAt);
    }
    boolean ends = workload.isRemoved || workload.wanted > 0 || event == Kind.DEPLOY;
    if (ends && asleep.remove(workload) != null) {
      rousedAt.put(workload, world.now);
    }
  }

  /** The controller has changed the replicas of a service together with its sleep. */
  void written(Workload workload, Service before) {
    int from = before.replicas().orElseThrow();
    int to = workload.service().replicas().orElseThrow();
    if (to == from) {
      return;
    }
    world.act("%s %s %d -> %d".formatted(to == 0 ? "sleep" : "wake", workload, from, to));
    workload.want(to);
    workload.disturbedAt = world.now;
    world.violations.arm(Invariant.SLEEP_RELOADS);
    if (to == 0) {
      checkSleep(workload, before);
      asleep.put(workload, new Asleep(world.now, before.image()));
    } else if (asleep.remove(workload) == null) {
      world.violations.report(
          Invariant.STOP_UNDONE,
          "",
          workload + " wakes, but its user has stopped it",
          Excuse.JUST_CHANGED.when(isStopUnseen.getOrDefault(workload, false)));
    }
  }

  private void checkSleep(Workload workload, Service before) {
    world.gate.fellAsleep(workload);
    Long used = uses(workload).floor(world.now - UNREPORTED);
    world.violations.arm(Invariant.EARLY_SLEEP, used != null);
    if (used != null && used > world.now - workload.line.number("sleepAfter", 0)) {
      world.violations.report(
          Invariant.EARLY_SLEEP,
          "request",
          "%s had a request %d seconds ago".formatted(workload, world.now - used));
    }
    if (before.isUpdating() || before.hasSurge()) {
      world.violations.report(Invariant.EARLY_SLEEP, "moving", workload.describe());
    }
  }

  /** A router has got other routes than it had. */
  void published(String text) {
    if (text.equals(routes)) {
      return;
    }
    if (!mayPublish && world.now > World.DEPLOYMENT + WAKES_WITHIN) {
      world.violations.report(Invariant.SLEEP_RELOADS, "", "the routes have changed");
    }
    routes = text;
    mayPublish = false;
  }

  void step() {
    for (Workload workload : world.workloads.list()) {
      if (workload.line.has("sleepAfter")) {
        watch(workload);
      }
    }
  }

  private void watch(Workload workload) {
    if (!world.heartbeats.hasLeader()) {
      leaderlessAt = world.now;
    }
    Asleep sleep = asleep.get(workload);
    if (sleep == null) {
      world.violations.arm(
          Invariant.STOP_UNDONE, workload.wanted == 0 && uses(workload).contains(world.now));
      return;
    }
    world.routers.serving().stream()
        .mapToLong(it -> it.toldAt(workload))
        .filter(it -> sleep.since < it && it <= world.now)
        .forEach(it -> checkWake(workload, "request", it));
    if (!sleep.image.equals(workload.service().image())) {
      checkWake(workload, "release", workload.disturbedAt);
    }
  }

  private void checkWake(Workload workload, String cause, long since) {
    world.violations.arm(Invariant.NOT_WOKEN);
    long ableSince = Math.max(leaderlessAt, world.faults.unableUntil());
    if (world.now > Math.max(since, ableSince) + WAKES_WITHIN) {
      world.violations.report(Invariant.NOT_WOKEN, cause, workload + " still sleeps");
    }
  }
}
