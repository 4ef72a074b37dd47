package dev.apiarist.scheduler;

import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.TaskTemplate;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * The nodes of one run that pass the {@linkplain FilterPipeline#findSharedRefusal shared filters}.
 *
 * <p>Task groups with the same {@link Needs} use the same index, so that they do not each check
 * every node. A position is an index of {@link SimulationState#nodes}.
 */
final class EligibleNodes {
  private final SimulationState state;
  private final FilterPipeline pipeline;
  private final byte[] refusingFilters;
  private final int[] refusals = new int[SchedulerFilter.ALL.size()];
  private final BitSet eligible;

  /** The eligible nodes, by their number of active tasks. */
  private final List<BitSet> byTasks = new ArrayList<>();

  private int knownChanges;

  /** All that the shared filters read of a task. */
  record Needs(Resources reservation, TaskTemplate.NodeRequirements requirements) {}

  EligibleNodes(SimulationState state, IndexedRequirements requirements) {
    this.state = state;
    this.pipeline = new FilterPipeline(state, requirements);
    this.refusingFilters = new byte[state.nodes.length];
    this.eligible = new BitSet(state.nodes.length);
    this.knownChanges = state.changedPositions().size();
    for (int position = 0; position < refusingFilters.length; position++) {
      add(position);
    }
  }

  /** Checks the nodes again whose tasks have changed since the last call. */
  void update() {
    List<Integer> changes = state.changedPositions();
    for (; knownChanges < changes.size(); knownChanges++) {
      int position = changes.get(knownChanges);
      if (!eligible.get(position)) {
        refusals[refusingFilters[position]]--;
      }
      eligible.clear(position);
      byTasks.forEach(it -> it.clear(position));
      add(position);
    }
  }

  private void add(int position) {
    int node = state.nodes[position];
    int filter = pipeline.findSharedRefusal(node);
    refusingFilters[position] = (byte) filter;
    if (filter != FilterPipeline.PASSES) {
      refusals[filter]++;
      return;
    }
    int tasks = state.resources.activeTasks[node];
    while (byTasks.size() <= tasks) {
      byTasks.add(new BitSet());
    }
    byTasks.get(tasks).set(position);
    eligible.set(position);
  }

  boolean isEmpty() {
    return eligible.isEmpty();
  }

  /** Returns the first position of an eligible node from this one on, or the number of nodes. */
  int next(int position) {
    return next(eligible, position);
  }

  /** Like {@link #next(int)}, for the nodes that have fewer active tasks than these. */
  int nextWithFewer(int tasks, int position) {
    int next = state.nodes.length;
    for (int fewer = 0; fewer < Math.min(tasks, byTasks.size()); fewer++) {
      next = Math.min(next, next(byTasks.get(fewer), position));
    }
    return next;
  }

  private int next(BitSet positions, int from) {
    int next = positions.nextSetBit(from);
    return next < 0 ? state.nodes.length : next;
  }

  /** Returns how many nodes each filter refuses. Callers must not change the array. */
  int[] refusals() {
    return refusals;
  }
}
