package dev.apiarist.autoscaling.forecast;

import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.TaskSpecRevision;
import java.util.Optional;

/**
 * Finds the nodes whose memory reserve leaves less than a single task reserves. Swarm's scheduler
 * accepts them, and the task is killed when it uses its reservation.
 *
 * <p>Once any node has a reserve, new workers are expected to have one too. The exception is a pool
 * with a node whose reserve {@linkplain #isSwitchedOff is switched off}.
 */
public final class MemoryReserves {
  /** The {@code worker_reserve} of {@code memory.sh}. */
  private static final long BASE_BYTES = 448L << 20;

  private static final int FIRST_SCRIPT_WITH_RESERVE = 3;

  private final PlanningContext context;
  private final boolean hasAnyReserve;

  MemoryReserves(PlanningContext context) {
    this.context = context;
    this.hasAnyReserve = context.swarm.nodes().stream().anyMatch(it -> it.memoryReserveBytes() > 0);
  }

  /**
   * Whether a node of a simulation is too small for a task.
   *
   * @param added the group of the nodes that the simulation adds
   */
  public boolean isTooSmall(Node node, Optional<GroupForecast> added, TaskSpecRevision task) {
    return context.node(node.id()).isPresent()
        ? leavesTooLittle(node.resources(), node.memoryReserveBytes(), task)
        : isTooSmall(added.orElseThrow(), task);
  }

  /** Whether the next node of a group of workers is too small for a task. */
  public boolean isTooSmall(GroupForecast group, TaskSpecRevision task) {
    Resources node = group.template().orElseThrow().resources();
    return leavesTooLittle(node, workerReserve(node.memoryBytes()), task) && getsReserve(group);
  }

  private static boolean leavesTooLittle(Resources node, long reserve, TaskSpecRevision task) {
    return reserve > 0
        && task.template().reservation().memoryBytes() > node.memoryBytes() - reserve;
  }

  /** Predicts the bytes that {@code memory.sh} keeps. A test compares the two. */
  public static long workerReserve(long memory) {
    return Math.min(BASE_BYTES + memory / 50, memory / 2);
  }

  /**
   * Whether a worker's user data or image rules out a reserve. A worker that only keeps the state
   * of its first boot has an earlier node script, or the label with the value 0.
   */
  public static boolean isSwitchedOff(Node worker) {
    return worker.scriptVersion() >= FIRST_SCRIPT_WITH_RESERVE
        && !worker.engineLabels().containsKey(LabelKeys.MEMORY_RESERVE);
  }

  private boolean getsReserve(GroupForecast group) {
    return hasAnyReserve
        && context.pool(group).groups().stream()
            .flatMap(it -> it.nodes().stream())
            .noneMatch(MemoryReserves::isSwitchedOff);
  }
}
