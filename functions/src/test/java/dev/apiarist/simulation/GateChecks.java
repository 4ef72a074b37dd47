package dev.apiarist.simulation;

import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.cluster.change.Pause;
import dev.apiarist.cluster.change.Removal;
import dev.apiarist.fake.MutableClock;
import dev.apiarist.store.Decision;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.PauseParameter;
import dev.apiarist.store.Upgrade;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Plays pauses and windows, and checks that no change begins while they forbid it. */
final class GateChecks {
  private static final int DAY = 24 * 3600;

  /** A pass that has read no pause may last so long. */
  private static final int PASS = 30;

  /** Longer than the steps of a removal may take. */
  private static final int ENDS_WITHIN = 50 * 60;

  /** The last second in which any change had to wait. Progress is expected only after it. */
  long closedAt;

  /** When an upgrade last ended as failed. */
  long upgradeFailedAt = -1;

  private final World world;
  private final List<Line> withWindows;
  private long pausedFrom;
  private long pausedUntil;

  GateChecks(World world) {
    this.world = world;
    withWindows = world.story.lines().stream().filter(it -> it.has("closedFor")).toList();
  }

  /** Returns the schedule of a line: the whole day, except the time in which it is closed. */
  static List<String> windows(Line line) {
    return List.of("%s-%s UTC".formatted(time(closes(line) + closedFor(line)), time(closes(line))));
  }

  private static long closes(Line line) {
    return (World.HISTORY + line.number("closedAt", 0)) / 60 * 60L;
  }

  private static long closedFor(Line line) {
    return Math.max(1, line.number("closedFor", 0) / 60) * 60L;
  }

  private static LocalTime time(long second) {
    return LocalTime.ofInstant(MutableClock.START.plusSeconds(second), ZoneOffset.UTC);
  }

  void pause(int seconds) {
    pausedFrom = isPaused(world.now) ? pausedFrom : world.now;
    pausedUntil = world.now + seconds;
    PauseParameter.write(
        world.parameters,
        new Pause("alice", Optional.of(world.clock.instant().plusSeconds(seconds))));
  }

  void resume() {
    pausedUntil = Math.min(pausedUntil, world.now);
    world.parameters.delete(List.of(Pause.PARAMETER));
  }

  void step() {
    if (isClosed(world.now)) {
      closedAt = world.now;
      if (world.now % 60 == 0) {
        world.violations.arm(Invariant.GATE);
        world.machines.stream().filter(it -> it.node.isPresent()).forEach(this::checkEnded);
      }
    }
  }

  /** Whether a window has yet to close for the first time. */
  boolean closesSoon() {
    return withWindows.stream().anyMatch(it -> closes(it) > world.now);
  }

  private void checkEnded(Machine machine) {
    Optional<Removal> removal = Removal.of(world.swarm.node(machine.node.orElseThrow().id));
    world.violations.arm(
        Invariant.UNFINISHED, removal.isPresent() && isClosed(world.now + ENDS_WITHIN));
    removal
        .filter(_ -> world.now > world.disturbedAt + ENDS_WITHIN)
        .filter(it -> it.since().plusSeconds(ENDS_WITHIN).isBefore(world.clock.instant()))
        .ifPresent(
            it ->
                world.violations.report(
                    Invariant.UNFINISHED,
                    "",
                    machine + " stays in " + it.step(),
                    Excuse.AWAITS_RUN.when(
                        it.awaitsRuns()
                            && it.moves().isEmpty()
                            && world.clock.instant().isBefore(it.deadline()))));
  }

  /** Call it before the change. */
  void changingNode(Machine machine, NodeChange change) {
    String label = change.setLabels().getOrDefault(LabelKeys.REMOVAL, "");
    if (closedAt < world.now
        || !label.startsWith("step=pause")
        || machine.node.filter(it -> it.nodeLabels.containsKey(LabelKeys.REMOVAL)).isPresent()) {
      return;
    }
    if (label.contains("cause=takeover")) {
      check("takeover", machine, Stream.of());
    } else if (machine.pool.role == Node.Role.MANAGER) {
      world.log("the removal of a manager has begun with the launch of another, or is a repair");
    } else if (label.contains("cause=upgrade")) {
      check("upgrade", machine, Stream.of(machine.pool).filter(_ -> isAutomatic()));
    } else if (hasTasksToMove(machine)) {
      check("removal", machine, Stream.of(machine.pool));
    }
  }

  private boolean hasTasksToMove(Machine machine) {
    return machine.is(Node.State.READY)
        && world.workloads.on(machine).stream()
            .filter(Workload::isReplicated)
            .flatMap(it -> it.running().stream())
            .filter(machine::has)
            .anyMatch(
                it ->
                    it.createdAt().orElseThrow().plusSeconds(PASS).isBefore(world.clock.instant()));
  }

  /** The journal has these changes before they are made. */
  void recorded(Decision decision) {
    String reason = decision.reason();
    String subject = decision.subject().name();
    if (decision.is(DecisionKind.UPGRADE) && decision.outcome() == Decision.Outcome.FAILED) {
      upgradeFailedAt = world.now;
    } else if (decision.is(DecisionKind.UPGRADE) && reason.contains("it gets new nodes")) {
      check("upgrade", subject, pools(subject).filter(_ -> isAutomatic()));
    } else if (decision.outcome() == Decision.Outcome.DONE && reason.contains(": replacing ")) {
      check(
          "replacement",
          subject,
          world.machines.stream()
              .filter(
                  it ->
                      it.node
                          .filter(node -> reason.matches(".*\\b" + node.id + "\\b.*"))
                          .isPresent())
              .map(it -> it.pool));
    } else if (decision.is(DecisionKind.RELIEF) && decision.inputs().containsKey("paused")) {
      Machine hot = world.machines.of(new NodeId(decision.inputs().getOrDefault("node", "")));
      check("relief", hot, Stream.of(hot).filter(Machine::isOwn).map(it -> it.pool));
    } else if (decision.inputs().containsKey("onNewNode")) {
      check("rebalancing", subject, pools(world.workloads.of(new ServiceId(subject))));
    }
  }

  /** Sleep ignores windows. */
  void fellAsleep(Workload workload) {
    check("sleep", workload, Stream.empty());
  }

  private Stream<Pool> pools(Workload workload) {
    return world.machines.stream()
        .filter(it -> it.isOwn() && workload.running().stream().anyMatch(it::has))
        .map(it -> it.pool);
  }

  private Stream<Pool> pools(String name) {
    return Stream.concat(Stream.of(world.machines.managers), world.machines.workers.stream())
        .filter(it -> it.name().equals(name));
  }

  /** Fewer replicas, or fewer nodes by request. */
  void shrank(Object subject) {
    check("scale-down", subject, Stream.of());
  }

  private boolean isAutomatic() {
    return Upgrade.read(world.clients().memory())
        .filter(it -> it.request().isAutomatic())
        .isPresent();
  }

  /** Checks a change that begins now, and has to keep to the windows of some pools. */
  private void check(String change, Object subject, Stream<Pool> pools) {
    if (isPaused(world.now)) {
      world.violations.report(
          Invariant.GATE,
          change + "/paused",
          subject + " during a pause",
          Excuse.JUST_CHANGED.when(!isPaused(world.now - PASS)));
    }
    pools
        .map(pool -> pool.line.has("closedFor") ? pool.line : world.story.cluster())
        .filter(line -> isClosed(line, world.now))
        .forEach(
            line ->
                world.violations.report(
                    Invariant.GATE,
                    change + "/window",
                    subject + " outside its window",
                    Excuse.JUST_CHANGED.when(!isClosed(line, world.now - PASS))));
  }

  private boolean isPaused(long time) {
    return pausedFrom <= time && time < pausedUntil;
  }

  private boolean isClosed(long time) {
    return isPaused(time) || withWindows.stream().anyMatch(it -> isClosed(it, time));
  }

  private static boolean isClosed(Line line, long time) {
    return line.has("closedFor") && Math.floorMod(time - closes(line), DAY) < closedFor(line);
  }
}
