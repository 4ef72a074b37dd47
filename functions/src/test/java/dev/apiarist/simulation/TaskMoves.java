package dev.apiarist.simulation;

import dev.apiarist.cluster.Task;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Counts the tasks of a service that start and stop, from the pause of one of its nodes until its
 * surge has ended. It records only the moves that nothing else has disturbed.
 */
final class TaskMoves {
  /**
   * A move that has ended.
   *
   * @param moved the tasks on the nodes that left
   * @param bystanders the tasks that were stopped on nodes that stay
   */
  record Result(boolean hadSurge, int moved, int started, int stopped, int bystanders) {}

  /** Its sets hold the IDs of tasks. */
  private static final class Move {
    final long since;
    final Set<String> ranBefore;
    final Set<String> leaving = new HashSet<>();
    final Set<String> seen;
    boolean hadSurge;
    boolean isDisturbed;

    Move(Workload workload, long since) {
      this.since = since;
      ranBefore = running(workload);
      seen = new HashSet<>(ranBefore);
      isDisturbed = workload.service().hasSurge() || ranBefore.size() != workload.wanted;
    }
  }

  private final World world;
  private final Map<Workload, Move> underWay = new LinkedHashMap<>();

  TaskMoves(World world) {
    this.world = world;
  }

  void begin(Workload workload, Machine leaving) {
    Move move = underWay.computeIfAbsent(workload, _ -> new Move(workload, world.now));
    workload.running().stream().filter(leaving::has).map(Task::id).forEach(move.leaving::add);
  }

  /** One of the service's nodes does not leave after all. */
  void disturb(Workload workload) {
    Move move = underWay.get(workload);
    if (move != null) {
      move.isDisturbed = true;
    }
  }

  /** Ends the moves of the services that have no surge, and none of whose nodes is leaving. */
  void step(Set<Workload> onLeavingNodes) {
    underWay.keySet().removeIf(it -> it.isRemoved);
    for (Workload workload : List.copyOf(underWay.keySet())) {
      Move move = Objects.requireNonNull(underWay.get(workload));
      move.seen.addAll(running(workload));
      move.hadSurge |= workload.service().hasSurge();
      move.isDisturbed |=
          workload.keepsEnding()
              || workload.isFaulty()
              || workload.service().isUpdating()
              || Math.max(workload.disturbedAt, world.disturbedAt) >= move.since;
      if (!workload.service().hasSurge() && !onLeavingNodes.contains(workload)) {
        underWay.remove(workload);
        if (!move.isDisturbed) {
          world.census.moves.add(result(move, running(workload)));
        }
      }
    }
  }

  private static Result result(Move move, Set<String> running) {
    Set<String> stopped = new HashSet<>(move.seen);
    stopped.removeAll(running);
    Set<String> bystanders = new HashSet<>(stopped);
    bystanders.retainAll(move.ranBefore);
    bystanders.removeAll(move.leaving);
    int started = move.seen.size() - move.ranBefore.size();
    return new Result(
        move.hadSurge, move.leaving.size(), started, stopped.size(), bystanders.size());
  }

  private static Set<String> running(Workload workload) {
    return workload.running().stream().map(Task::id).collect(Collectors.toSet());
  }
}
