package dev.apiarist.simulation;

import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.change.Removal;
import dev.apiarist.cluster.change.Rollback;
import dev.apiarist.store.Decision;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Records what happens to each node that Apiarist chooses to remove. It knows no excuse. */
final class VoluntaryRemovals {
  enum End {
    LEFT,
    /** A fault or an operator has ended the removal. */
    OVERTAKEN,
    BACK_OUT_OF_TIME,
    BACK_FOR_PENDING_TASKS,
    BACK_FOR_FAILING_TASKS,
    BACK_FOR_ANOTHER_REASON;

    boolean isBack() {
      return this != LEFT && this != OVERTAKEN;
    }
  }

  enum ServiceType {
    /** It has a single replica, or a block volume. */
    STOPS_FIRST,
    KEEPS_ENDING,
    SEVERAL_REPLICAS;

    static ServiceType of(Workload workload) {
      if (workload.wanted == 1 || workload.line.has("block")) {
        return STOPS_FIRST;
      }
      return workload.keepsEnding() ? KEEPS_ENDING : SEVERAL_REPLICAS;
    }
  }

  /** A service that Apiarist took below its running count, and how long it stayed there. */
  record Dip(ServiceType type, long seconds) {}

  /**
   * A removal that has ended.
   *
   * @param wasCalm whether it met no event and no fault
   */
  record Result(
      End end,
      long seconds,
      boolean hadTasks,
      boolean wasDrained,
      boolean wasCalm,
      List<Dip> dips) {}

  private static final class Progress {
    final long since;

    /** How many tasks the node's services ran when the removal began. */
    final Map<Workload, Integer> ran = new LinkedHashMap<>();

    /** The services that Apiarist took below that count, and for how many seconds. */
    final Map<Workload, Long> below = new LinkedHashMap<>();

    boolean wasDrained;

    Progress(long since) {
      this.since = since;
    }

    boolean isBelow(Workload workload) {
      return !workload.isRemoved
          && workload.running().size() < Math.min(ran.getOrDefault(workload, 0), workload.wanted);
    }
  }

  private final World world;
  private final TaskMoves moves;
  private final Map<Machine, Progress> underWay = new LinkedHashMap<>();

  VoluntaryRemovals(World world) {
    this.world = world;
    moves = new TaskMoves(world);
  }

  /** Apiarist has written the label of a removal. */
  void labelled(Machine machine) {
    Optional<Removal.Step> step =
        machine.node.flatMap(it -> Removal.of(world.swarm.node(it.id))).map(Removal::step);
    Progress progress = underWay.get(machine);
    if (progress != null) {
      progress.wasDrained |= step.equals(Optional.of(Removal.Step.DRAIN));
    } else if (step.equals(Optional.of(Removal.Step.PAUSE))) {
      begin(machine);
    }
  }

  private void begin(Machine machine) {
    Progress progress = new Progress(world.now);
    underWay.put(machine, progress);
    for (Workload workload : world.workloads.list()) {
      if (workload.isReplicated()
          && !workload.repeats()
          && workload.running().stream().anyMatch(machine::has)) {
        progress.ran.put(workload, workload.running().size());
        moves.begin(workload, machine);
      }
    }
  }

  /** Apiarist has stopped tasks by a change of a machine's node, or else of their service. */
  void stopped(Workload workload, Optional<Machine> changed) {
    underWay.forEach(
        (machine, progress) -> {
          if (changed.orElse(machine) == machine && progress.isBelow(workload)) {
            progress.below.putIfAbsent(workload, 0L);
          }
        });
  }

  void recorded(Decision decision) {
    if (Removal.Step.ROLLBACK.word().equals(decision.inputs().get("step"))) {
      underWay.keySet().stream()
          .filter(it -> it.node.filter(node -> isAbout(decision, node.id.value())).isPresent())
          .findFirst()
          .ifPresent(machine -> end(machine, whyBack(decision)));
    }
  }

  private static boolean isAbout(Decision decision, String node) {
    return node.equals(decision.inputs().get("node"));
  }

  private static End whyBack(Decision decision) {
    String reason = decision.reason();
    if (reason.contains(Rollback.OUT_OF_TIME)) {
      return End.BACK_OUT_OF_TIME;
    }
    if (reason.contains("pending tasks") || reason.contains("would lack room")) {
      return End.BACK_FOR_PENDING_TASKS;
    }
    return decision.outcome() == Decision.Outcome.FAILED
        ? End.BACK_FOR_FAILING_TASKS
        : End.BACK_FOR_ANOTHER_REASON;
  }

  void step() {
    Set<Workload> moving = new LinkedHashSet<>();
    for (Map.Entry<Machine, Progress> entry : new ArrayList<>(underWay.entrySet())) {
      Machine machine = entry.getKey();
      Progress progress = entry.getValue();
      progress.below.replaceAll((it, seconds) -> progress.isBelow(it) ? seconds + 1 : seconds);
      if (machine.isTerminating() || machine.node.isEmpty()) {
        end(machine, machine.cause() == Machine.Cause.CHOSEN ? End.LEFT : End.OVERTAKEN);
      } else if (!machine.node.get().nodeLabels.containsKey(LabelKeys.REMOVAL)) {
        end(machine, End.OVERTAKEN);
      } else {
        moving.addAll(progress.ran.keySet());
      }
    }
    moves.step(moving);
  }

  private void end(Machine machine, End end) {
    Progress progress = Objects.requireNonNull(underWay.remove(machine));
    if (end != End.LEFT) {
      progress.ran.keySet().forEach(moves::disturb);
    }
    world.census.removals.add(
        new Result(
            end,
            world.now - progress.since,
            !progress.ran.isEmpty(),
            progress.wasDrained,
            world.disturbedAt < progress.since,
            progress.below.entrySet().stream()
                .map(it -> new Dip(ServiceType.of(it.getKey()), it.getValue()))
                .toList()));
  }
}
