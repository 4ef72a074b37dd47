package dev.apiarist.scheduler;

import dev.apiarist.scheduler.SpreadTree.Branch;
import java.util.List;
import java.util.Optional;

/**
 * Places the tasks of one revision (moby/swarmkit {@code manager/scheduler/scheduler.go}: {@code
 * scheduleTaskGroup}, {@code scheduleNTasksOnSubtree}, {@code scheduleNTasksOnNodes}).
 */
final class TaskGroupScheduler {
  /**
   * With this many recent failures, the scheduler prefers other nodes (swarmkit's {@code
   * maxFailures}).
   */
  private static final int MAX_FAILURES = 5;

  private final SimulationState state;
  private final IndexedRequirements requirements;
  private final FilterPipeline pipeline;
  private final SpreadTree tree;
  private final int[] activeTasks;
  private final int[] failures;

  /** The number of active tasks of the service in each leaf before this pass. */
  private final int[] tasksPerLeaf;

  private final NodeHeap[] bestNodes;
  private final List<Integer> placedNodes;
  private int remaining;

  /** The nodes of the placed tasks, and why the other tasks were not placed. */
  record Result(List<Integer> nodes, Optional<NoSuitableNodeMessage> reason) {}

  /**
   * @param placed the nodes of the tasks that earlier passes placed; this pass adds its own
   */
  TaskGroupScheduler(SimulationState state, SimulationBase.TaskGroup group, List<Integer> placed) {
    this.state = state;
    this.requirements = group.requirements();
    this.placedNodes = placed;
    this.remaining = group.count() - placed.size();
    this.pipeline = new FilterPipeline(state, requirements);
    this.tree = state.base.spreadTree(requirements.template().preferences());
    this.activeTasks = state.activeTasksPerNode(requirements);
    this.failures = state.base.index.failuresPerNode(requirements.revision);
    this.tasksPerLeaf = new int[tree.leaves.size()];
    this.bestNodes = new NodeHeap[tree.leaves.size()];
  }

  Result run() {
    pickBestNodes();
    place(remaining, tree.root);
    return new Result(
        placedNodes, remaining == 0 ? Optional.empty() : Optional.of(pipeline.explain()));
  }

  /** Selects the best nodes of every leaf that pass the filters, at most one for each task. */
  private void pickBestNodes() {
    for (Branch leaf : tree.leaves) {
      bestNodes[leaf.leaf] = new NodeHeap(Math.min(remaining, leaf.nodeCount), this::isBetter);
    }
    int start = state.pickStart();
    if (tree.root.isLeaf() && failures.length == 0 && requirements.mounts.isEmpty()) {
      pickByTaskCount(start);
      return;
    }
    for (int at = start; at < state.nodes.length; at++) {
      consider(state.nodes[at]);
    }
    for (int at = 0; at < start; at++) {
      consider(state.nodes[at]);
    }
  }

  /**
   * Has the same result as {@link #consider} for every node, when only the number of tasks matters.
   * It visits only the eligible nodes that can be better than those it has found.
   */
  private void pickByTaskCount(int start) {
    EligibleNodes eligible = state.eligibleNodes(requirements);
    if (eligible.isEmpty()) {
      pipeline.countRefusals(eligible);
      return;
    }
    considerByTaskCount(eligible, start, state.nodes.length);
    considerByTaskCount(eligible, 0, start);
    if (bestNodes[0].nodeCount() < remaining) {
      // Only now can a task stay pending. Its message also counts the nodes that were skipped.
      pipeline.countRefusals(start);
    }
  }

  private void considerByTaskCount(EligibleNodes eligible, int from, int to) {
    for (int at = next(eligible, from); at < to; at = next(eligible, at + 1)) {
      offer(state.nodes[at], bestNodes[0]);
    }
  }

  /** Only a node with fewer tasks is better than one that has no task of the service. */
  private int next(EligibleNodes eligible, int position) {
    NodeHeap heap = bestNodes[0];
    return heap.isFull() && activeTasks[heap.worst()] == 0
        ? eligible.nextWithFewer(state.resources.activeTasks[heap.worst()], position)
        : eligible.next(position);
  }

  private void consider(int node) {
    int leaf = tree.leafOf[node];
    tasksPerLeaf[leaf] += activeTasks[node];
    offer(node, bestNodes[leaf]);
  }

  private void offer(int node, NodeHeap heap) {
    if (!heap.isFull()) {
      if (pipeline.passes(node)) {
        heap.add(node);
      }
    } else if (isBetter(node, heap.worst()) && pipeline.passes(node)) {
      heap.replaceWorst(node);
    }
  }

  private boolean isBetter(int one, int other) {
    if (failures.length > 0
        && failuresOn(one) != failuresOn(other)
        && Math.max(failuresOn(one), failuresOn(other)) >= MAX_FAILURES) {
      return failuresOn(one) < failuresOn(other);
    }
    return activeTasks[one] == activeTasks[other]
        ? state.resources.activeTasks[one] < state.resources.activeTasks[other]
        : activeTasks[one] < activeTasks[other];
  }

  private int failuresOn(int node) {
    return node < failures.length ? failures[node] : 0;
  }

  private int place(int tasks, Branch branch) {
    return branch.isLeaf() ? placeOnLeaf(tasks, branch) : spread(tasks, branch);
  }

  /**
   * Balances the tasks between branches in rounds, until all tasks are placed, no branch accepts
   * more, or a round places none (like Swarm since swarmkit pull request 3200). Like Swarm, it does
   * not update the branches' task counts between rounds.
   */
  private int spread(int tasks, Branch parent) {
    List<Branch> branches = parent.children;
    int[] tasksBefore = branches.stream().mapToInt(branch -> branch.sum(tasksPerLeaf)).toArray();
    boolean[] full = new boolean[branches.size()];
    int usable = branches.size();
    int tasksInUsable = parent.sum(tasksPerLeaf);
    int placed = 0;
    boolean hasPlacedTasks = true;
    // Like Swarm, it also continues when an inner level has placed more tasks than it should.
    while (placed != tasks && usable > 0 && hasPlacedTasks) {
      int all = tasksInUsable + tasks - placed;
      int share = all / usable;
      int remainder = all % usable;
      hasPlacedTasks = false;
      for (int i : state.shuffled(branches.size())) {
        int wanted = share - tasksBefore[i] + (remainder > 0 ? 1 : 0);
        if (full[i] || wanted <= 0) {
          continue;
        }
        hasPlacedTasks = true;
        int taken = place(wanted, branches.get(i));
        placed += taken;
        if (taken < wanted) {
          full[i] = true;
          usable--;
          tasksInUsable -= tasksBefore[i];
        } else if (remainder > 0) {
          remainder--;
        }
      }
    }
    return placed;
  }

  private int placeOnLeaf(int tasks, Branch branch) {
    if (branch.leaf < 0) {
      return 0;
    }
    NodeHeap heap = bestNodes[branch.leaf];
    if (heap.isSorted()) {
      heap.refill(pipeline);
    }
    int[] nodes = heap.sort();
    return heap.nodeCount() == 0 ? 0 : distribute(tasks, nodes, heap.nodeCount());
  }

  /**
   * Distributes tasks over nodes: first it levels the number of tasks, then it places one on each
   * node in turn. Nodes that no longer pass the filters are skipped.
   */
  private int distribute(int tasks, int[] nodes, int count) {
    boolean[] full = new boolean[count];
    int placed = 0;
    int next = 0;
    while (remaining > 0) {
      int node = nodes[next % count];
      placeTask(node);
      placed++;
      if (placed == tasks) {
        return placed;
      }
      if (next + 1 >= count || isBetter(nodes[next + 1], node)) {
        next++;
      }
      int first = next;
      while (full[next % count] || !pipeline.passes(nodes[next % count])) {
        full[next % count] = true;
        next++;
        if (next - first == count) {
          return placed;
        }
      }
    }
    return placed;
  }

  private void placeTask(int node) {
    if (!requirements.mounts.isEmpty()) {
      // When a volume is missing, Swarm logs an error and places the task without it.
      state.volumes.reserveAll(requirements.mounts, state.base.node(node), node, state.random);
    }
    state.placeTask(requirements, node);
    placedNodes.add(node);
    remaining--;
  }
}
