package dev.apiarist.simulation;

import java.util.HashMap;
import java.util.Map;

/** Checks the replicas of the services that scale by their labels. */
final class ScalingChecks {
  /** Reports stay valid for 90 seconds, and the controller decides once a minute. */
  private static final int NOTICED_WITHIN = 180;

  /** Shorter than any window. */
  private static final int REQUEST_LASTS = 240;

  private record Request(long at, int from, int to) {}

  private final World world;
  private final Map<Workload, Request> requests = new HashMap<>();

  ScalingChecks(World world) {
    this.world = world;
  }

  void scaled(Workload workload, Demand demand, Call.Caller caller, int from) {
    int to = workload.service().replicas().orElseThrow();
    if (to == from) {
      return;
    }
    workload.want(to);
    workload.disturbedAt = world.now;
    if (caller == Call.Caller.WEBHOOK) {
      requests.put(workload, new Request(world.now, from, to));
      world.violations.arm(Invariant.REQUEST_UNDONE);
      return;
    }
    String change = "scale %s %d -> %d".formatted(workload, from, to);
    world.act(change);
    long noticed = demand.silentFrom + NOTICED_WITHIN;
    boolean isDownAfterSilence = to < from && noticed < Math.min(world.now, demand.silentUntil);
    world.violations.arm(Invariant.DOWN_WITHOUT_DATA, isDownAfterSilence);
    if (isDownAfterSilence && world.now < demand.silentUntil + demand.window() - NOTICED_WITHIN) {
      world.violations.report(Invariant.DOWN_WITHOUT_DATA, "", change);
    }
    Request request = requests.get(workload);
    if (request != null
        && request.at > world.now - REQUEST_LASTS
        && undoes(request, demand, from, to)) {
      world.violations.report(Invariant.REQUEST_UNDONE, "", change + " after " + request);
    }
  }

  /** The CPU of tasks that start or stop is no exact measure of the load. */
  private boolean undoes(Request request, Demand demand, int from, int to) {
    return from == request.to
        && (request.to > request.from
            ? to < from
            : !demand.isBy("cpu")
                && to > Math.max(from, demand.highestSince(request.at - NOTICED_WITHIN)));
  }

  /** The replicas may be up to 10 % below the demand. */
  void checkAtRest(Workload workload, Demand demand) {
    int replicas = workload.service().replicas().orElseThrow();
    int needed = demand.highestSince(world.now);
    world.violations.arm(Invariant.DEMAND);
    if (replicas > needed || replicas * 1.1 < needed - 0.2) {
      world.violations.report(
          Invariant.DEMAND,
          replicas > needed ? "above" : "below",
          "%s has %d replicas and needs %d: %s"
              .formatted(workload, replicas, needed, workload.describe()),
          Excuse.SWITCHED_OFF.when(replicas == 0 && demand.min() > 0),
          Excuse.NOT_DURING_UPDATE.when(workload.service().isUpdating()),
          Excuse.MISSING_DATA.when(
              demand.isSilent() || (demand.isBy("cpu") && workload.running().isEmpty())),
          Excuse.AT_MAXIMUM.when(
              demand.isBy("cpu")
                  && replicas < needed
                  && workload.tasks().stream()
                      .anyMatch(it -> world.services.lacksRoomForGood(workload, it))),
          Excuse.FULL_NODE.when(
              demand.isBy("cpu")
                  && workload.running().stream()
                      .anyMatch(
                          it ->
                              world.uses.percent(world.machines.of(it.node().orElseThrow()))
                                  >= 98)));
    }
  }
}
