package dev.apiarist.scheduler;

import java.nio.IntBuffer;
import java.util.Arrays;
import java.util.Optional;

/**
 * Applies the scheduler's filters for one task revision, in their order (moby/swarmkit {@code
 * manager/scheduler/pipeline.go}).
 *
 * <p>It counts the refused nodes for the message that Swarm writes into a pending task. The counts
 * restart whenever a node passes.
 */
final class FilterPipeline {
  static final int PASSES = StaticFilters.PASSES;

  private final SimulationState state;
  private final IndexedRequirements requirements;
  private final byte[] staticRefusals;
  private final int[] refusals = new int[SchedulerFilter.ALL.size()];
  private boolean hasRefusals;

  FilterPipeline(SimulationState state, IndexedRequirements requirements) {
    this.state = state;
    this.requirements = requirements;
    this.staticRefusals = state.base.staticRefusals(requirements.template().requirements());
  }

  /** Returns whether a node passes all filters, and updates the counts. */
  boolean passes(int node) {
    int filter = findRefusingFilter(node);
    if (filter != PASSES) {
      refusals[filter]++;
      hasRefusals = true;
      return false;
    }
    if (hasRefusals) {
      Arrays.fill(refusals, 0);
      hasRefusals = false;
    }
    return true;
  }

  /** Returns the first filter that refuses a node, without changing the counts. */
  Optional<SchedulerFilter> findRefusal(int node) {
    int filter = findRefusingFilter(node);
    return filter == PASSES ? Optional.empty() : Optional.of(SchedulerFilter.atPosition(filter));
  }

  /** Sets the counts to those after a check of every node, if none of them is eligible. */
  void countRefusals(EligibleNodes none) {
    System.arraycopy(none.refusals(), 0, refusals, 0, refusals.length);
    hasRefusals = true;
  }

  /** Sets the counts to those after a check of every node, from a position in the run's order. */
  void countRefusals(int start) {
    Arrays.fill(refusals, 0);
    for (int i = 0; i < state.nodes.length; i++) {
      passes(state.nodes[(start + i) % state.nodes.length]);
    }
  }

  /**
   * Applies only the first filters, which tasks with the same {@link EligibleNodes.Needs} share.
   *
   * @return the position of the first one that refuses the node, or {@link #PASSES}
   */
  int findSharedRefusal(int node) {
    if (!state.base.isSchedulable[node]) {
      return SchedulerFilter.READY.position();
    }
    if (requirements.hasReservation && !state.resources.hasResourcesFor(node, requirements)) {
      return SchedulerFilter.RESOURCE.position();
    }
    return staticRefusals[node];
  }

  /** Returns the position of the first filter that refuses a node, or {@link #PASSES}. */
  private int findRefusingFilter(int node) {
    int shared = findSharedRefusal(node);
    if (shared != PASSES) {
      return shared;
    }
    if (!state.resources.hasFreePorts(node, requirements)) {
      return SchedulerFilter.HOST_PORT.position();
    }
    if (requirements.maxReplicas > 0
        && state.activeTasksPerNode(requirements)[node] >= requirements.maxReplicas) {
      return SchedulerFilter.MAX_REPLICAS.position();
    }
    return requirements.mounts.isEmpty()
            || state.volumes.hasVolumeForAny(requirements.mounts, state.base.node(node), node)
        ? PASSES
        : SchedulerFilter.VOLUMES.position();
  }

  NoSuitableNodeMessage explain() {
    return state.messages.computeIfAbsent(
        IntBuffer.wrap(refusals.clone()), it -> NoSuitableNodeMessage.noSuitableNode(it.array()));
  }
}
