package dev.apiarist.scheduler;

import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.TaskTemplate;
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

  /** The eligible nodes with {@link #fewestTasks}. Empty until they have been searched. */
  private final BitSet emptiest = new BitSet();

  private int fewestTasks;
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
      check(position);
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
      check(position);
      emptiest.clear(position);
      if (eligible.get(position) && !emptiest.isEmpty()) {
        compareWithEmptiest(position);
      }
    }
  }

  private void check(int position) {
    int filter = pipeline.findSharedRefusal(state.nodes[position]);
    refusingFilters[position] = (byte) filter;
    eligible.set(position, filter == FilterPipeline.PASSES);
    if (filter != FilterPipeline.PASSES) {
      refusals[filter]++;
    }
  }

  boolean isEmpty() {
    return eligible.isEmpty();
  }

  /** Returns the first position of an eligible node from this one on, or the number of nodes. */
  int next(int position) {
    int next = eligible.nextSetBit(position);
    return next < 0 ? state.nodes.length : next;
  }

  /** Returns how many nodes each filter refuses. Callers must not change the array. */
  int[] refusals() {
    return refusals;
  }

  /** Returns the lowest number of active tasks on an eligible node. There must be such a node. */
  int fewestTasks() {
    if (emptiest.isEmpty()) {
      fewestTasks = Integer.MAX_VALUE;
      for (int position = next(0); position < state.nodes.length; position = next(position + 1)) {
        compareWithEmptiest(position);
      }
    }
    return fewestTasks;
  }

  private void compareWithEmptiest(int position) {
    int tasks = state.resources.activeTasks[state.nodes[position]];
    if (tasks < fewestTasks) {
      fewestTasks = tasks;
      emptiest.clear();
    }
    if (tasks == fewestTasks) {
      emptiest.set(position);
    }
  }
}
