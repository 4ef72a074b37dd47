package dev.apiarist.simulation;

import dev.apiarist.cluster.Node;
import dev.apiarist.settings.UsePolicy;
import dev.apiarist.status.ClusterStatus;
import dev.apiarist.store.Alarms;
import dev.apiarist.store.Decision;
import dev.apiarist.store.DecisionKind;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Checks that an alarm and {@code doctor} name each harm that lasts. */
final class SilenceChecks {
  private static final int INTERVAL = 20;
  private static final int HALF_AN_HOUR = 1800;

  /** An alarm is repeated daily. */
  private static final Duration OLDEST_ALARM = Duration.ofHours(25);

  private enum Type {
    LACKS_REPLICAS(HALF_AN_HOUR, 0),
    RESTARTS(HALF_AN_HOUR, 300),
    JOB_FAILS(HALF_AN_HOUR, 0),
    JOB_HANGS(HALF_AN_HOUR, 0),
    DOWN(HALF_AN_HOUR, 0),
    LAUNCHES_FAIL(HALF_AN_HOUR, 1200),
    LAUNCHES_CHURN(HALF_AN_HOUR, 600),
    HOT(HALF_AN_HOUR, 0),
    OUT_OF_DATE(7 * World.DAY + HALF_AN_HOUR, 0);

    final int namedWithin;

    /** A harm that returns within this time has not ended. */
    final int longestGap;

    Type(int namedWithin, int longestGap) {
      this.namedWithin = namedWithin;
      this.longestGap = longestGap;
    }
  }

  /** An alarm or a problem may use any of its names. */
  private record Harm(Type type, List<String> names) {}

  private final World world;
  private final Map<Harm, Long> seenAt = new HashMap<>();
  private final Map<Harm, Long> dueAt = new HashMap<>();

  SilenceChecks(World world) {
    this.world = world;
  }

  void step() {
    if (world.now % INTERVAL == 0) {
      world.workloads.list().forEach(this::watch);
      world.machines.present.forEach(this::watch);
      world.machines.pools().forEach(this::watch);
    }
    // A report may show a short dip that falls between two of the looks above.
    if (world.now % Uses.INTERVAL == 0 && world.story.cluster().has("relieve")) {
      world.machines.present.stream()
          .filter(it -> !isSeenHot(it))
          .forEach(it -> seenAt.remove(new Harm(Type.HOT, it.names())));
    }
  }

  private void watch(Workload workload) {
    if (workload.runs.filter(ScheduledRuns::isFailing).isPresent()) {
      see(Type.JOB_FAILS, List.of(workload.toString()));
    }
    if (workload.runs.filter(ScheduledRuns::hangs).isPresent()) {
      see(Type.JOB_HANGS, List.of(workload.toString()));
    }
    if (workload.line.has("job") || workload.line.has("completes")) {
      return;
    }
    if (workload.isReplicated() && workload.serving().size() < workload.wanted) {
      see(Type.LACKS_REPLICAS, List.of(workload.toString()));
    }
    if (isNew(workload.failedAt)) {
      see(Type.RESTARTS, List.of(workload.toString()));
    }
  }

  private void watch(Machine machine) {
    if (machine.is(Node.State.DOWN)) {
      see(Type.DOWN, machine.names());
    }
    if (world.story.cluster().has("relieve") && isSeenHot(machine)) {
      see(Type.HOT, machine.names());
    }
    if (world.story.cluster().has("autoUpgrade") && machine.isOutOfDate()) {
      see(Type.OUT_OF_DATE, List.of(machine.toString(), machine.pool.name()));
    }
  }

  private boolean isSeenHot(Machine machine) {
    return world.uses.reportsTruly(machine) && world.uses.percent(machine) > UsePolicy.HOT_PERCENT;
  }

  private void watch(Pool pool) {
    if (isNew(pool.joinedAt) && !world.badDays.spoilsLaunches(pool)) {
      seenAt.remove(new Harm(Type.LAUNCHES_FAIL, List.of(pool.name())));
    } else if (isNew(pool.launchFailedAt)) {
      see(Type.LAUNCHES_FAIL, List.of(pool.name()));
    }
    if (isNew(pool.diedYoungAt)) {
      see(Type.LAUNCHES_CHURN, List.of(pool.name()));
    }
  }

  private boolean isNew(long time) {
    return time > world.now - INTERVAL;
  }

  private void see(Type type, List<String> names) {
    Harm harm = new Harm(type, names);
    Long before = seenAt.put(harm, world.now);
    if (before == null || before < world.now - INTERVAL - type.longestGap) {
      dueAt.put(harm, world.now + type.namedWithin);
    } else if (world.now >= dueAt.getOrDefault(harm, 0L) && world.heartbeats.hasLeader()) {
      dueAt.put(harm, world.now + HALF_AN_HOUR);
      check(harm);
    }
  }

  private void check(Harm harm) {
    world.violations.arm(Invariant.SILENT_HARM);
    if (!hasAlarm(harm)) {
      report(harm, "alarm");
    }
    if (world.functions.doctor().stream().noneMatch(it -> names(it, harm))) {
      report(harm, "doctor");
    }
  }

  /** The problem of a lost zone names its instances and the services with volumes there. */
  private static boolean names(ClusterStatus.Problem problem, Harm harm) {
    return harm.names.contains(problem.subject())
        || (problem.subject().startsWith("zone ")
            && Stream.of(problem.what().split("[ ,()]")).anyMatch(harm.names::contains));
  }

  /** An alarm counts until the journal says that its problem has ended. */
  private boolean hasAlarm(Harm harm) {
    Instant oldest = world.clock.instant().minus(OLDEST_ALARM);
    Map<String, Decision.Outcome> latest = new HashMap<>();
    for (Decision entry : world.journal.decisions(DecisionKind.ALARM)) {
      if (entry.at().isAfter(oldest) && harm.names.stream().anyMatch(entry::isAbout)) {
        latest.put(
            entry.subject().name() + " " + entry.inputs().get(Alarms.TOPIC), entry.outcome());
      }
    }
    return latest.containsValue(Decision.Outcome.FAILED);
  }

  private void report(Harm harm, String witness) {
    world.violations.report(
        Invariant.SILENT_HARM,
        harm.type.name().replace('_', '-') + "/" + witness,
        harm.names.getFirst() + " is not named",
        Excuse.FUNCTIONS_FAIL.when(world.faults.blindUntil() > world.now - harm.type.namedWithin));
  }
}
