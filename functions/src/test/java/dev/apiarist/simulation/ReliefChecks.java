package dev.apiarist.simulation;

import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.Relief;
import dev.apiarist.settings.UsePolicy;
import dev.apiarist.store.Decision;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Checks the forced updates that relieve hot nodes. */
final class ReliefChecks {
  private static final int HOUR = 3600;

  /** Reports are this old at most when a relief begins. */
  private static final int REPORT_AGE = 180;

  /** Without a new disturbance. A service may have to leave several full nodes. */
  private static final int MOST_RESTARTS = 6;

  /** How many tasks relief has restarted. */
  int restarts;

  private final World world;
  private final Map<Machine, Long> hotAt = new HashMap<>();
  private final Map<Workload, List<Long>> restartedAt = new HashMap<>();
  private final List<Long> inVainAt = new ArrayList<>();

  ReliefChecks(World world) {
    this.world = world;
  }

  void step() {
    if (world.story.cluster().has("relieve") && world.now % 30 == 0) {
      hot().forEach(it -> hotAt.put(it, world.now));
    }
  }

  List<Machine> hot() {
    return world.machines.stream()
        .filter(it -> it.isOwn() && it.node.isPresent())
        .filter(it -> world.uses.percent(it) >= UsePolicy.HOT_PERCENT)
        .toList();
  }

  /** Apiarist has forced the update of a service. */
  void restarted(Workload workload, Relief.Move move, ServiceChecks.Before before) {
    restarts += workload.wanted;
    inVainAt.clear();
    Machine from = world.machines.of(move.from());
    long age =
        from.node
            .flatMap(it -> Relief.of(world.swarm.node(it.id)))
            .map(it -> world.clock.instant().getEpochSecond() - it.since().getEpochSecond())
            .orElse(0L);
    if (hotAt.getOrDefault(from, -1L) < world.now - age - REPORT_AGE) {
      report(Invariant.NEEDLESS_RESTART, workload + " restarts, but " + from + " is not hot");
    }
    if (workload.pinsNodes() || workload.line.has("block")) {
      report(Invariant.PINNED, workload + " restarts, but must stay on its node");
    }
    List<Task> running = world.services.before().running(workload);
    int fewest = before.running(workload).size() - (workload.line.has("startFirst") ? 0 : 1);
    if (running.size() < fewest) {
      report(Invariant.DIP, "its update_config allows less: " + workload.describe());
    }
    checkRest(workload);
  }

  private void checkRest(Workload workload) {
    world.violations.arm(Invariant.RELIEF_REPEATS);
    List<Long> times = restartedAt.computeIfAbsent(workload, _ -> new ArrayList<>());
    if (workload.wanted == 1
        && !isRedeployed(workload)
        && times.stream().anyMatch(at -> at > world.now - HOUR)) {
      report(Invariant.RELIEF_REPEATS, workload + " restarts twice within an hour");
    }
    times.add(world.now);
    if (times.stream().filter(at -> at > world.disturbedAt).count() > MOST_RESTARTS) {
      report(Invariant.RELIEF_REPEATS, workload + " restarts again and again: " + times);
    }
  }

  /**
   * A relief that restarts nothing leaves no label, so nothing but the plan limits such attempts.
   */
  void recorded(Decision decision) {
    if (decision.reason().startsWith("its relief ends early")) {
      inVainAt.removeIf(at -> at < world.disturbedAt);
      inVainAt.add(world.now);
      if (inVainAt.size() > MOST_RESTARTS) {
        report(Invariant.RELIEF_REPEATS, "reliefs begin and restart nothing: " + inVainAt);
      }
    }
  }

  /** Both replace the label that records the last relief. */
  private boolean isRedeployed(Workload workload) {
    return Stream.of(Kind.DEPLOY, Kind.ROLLBACK)
        .flatMap(kind -> world.story.all(kind).stream())
        .anyMatch(it -> it.text("service").equals(workload.toString()));
  }

  private void report(Invariant invariant, String what) {
    world.violations.report(invariant, "relief", what);
  }
}
