package dev.apiarist.scheduler;

import java.nio.IntBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** The changing state of one simulation run, with its own copy of the available resources. */
final class SimulationState {
  final SimulationBase base;
  final NodeResources resources;
  final VolumeUsage volumes;
  final SplittableRandom random;

  /**
   * The nodes in this run's random order. Like an iteration over a Go map, each iteration begins at
   * {@link #pickStart} and wraps around.
   */
  final int[] nodes;

  /** By the counts of refusals. In a full swarm, most tasks get the same message. */
  final Map<IntBuffer, NoSuitableNodeMessage> messages = new HashMap<>();

  /** By the number of each service that this run has touched. */
  private final @Nullable NodeList[] activeNodes;

  /** All services share it, because an array for each would grow with services times nodes. */
  private final int[] counts;

  /** The service whose tasks are in {@link #counts}; negative for none. */
  private int countedService = -1;

  /** The index of each node in {@link #nodes}; negative for a removed node. */
  private final int[] positions;

  private final List<Integer> changedPositions = new ArrayList<>();

  /** By the number of their needs. */
  private final @Nullable EligibleNodes[] eligibleNodes;

  SimulationState(SimulationBase base, SplittableRandom random) {
    this.base = base;
    this.random = random;
    this.resources = base.resources.copy();
    this.volumes = base.index.volumes.copy();
    this.activeNodes = new NodeList[base.index.serviceIndexes.size()];
    this.eligibleNodes = new EligibleNodes[base.index.needsIndexes.size()];
    this.counts = new int[base.nodeCount()];
    this.nodes = base.presentNodes.clone();
    shuffle(nodes);
    this.positions = new int[base.nodeCount()];
    Arrays.fill(positions, -1);
    for (int position = 0; position < nodes.length; position++) {
      positions[nodes[position]] = position;
    }
  }

  /** Returns the numbers from 0 to {@code end - 1} in a random order. */
  int[] shuffled(int end) {
    int[] numbers = new int[end];
    Arrays.setAll(numbers, number -> number);
    shuffle(numbers);
    return numbers;
  }

  private void shuffle(int[] values) {
    for (int i = values.length - 1; i > 0; i--) {
      int other = random.nextInt(i + 1);
      int swapped = values[i];
      values[i] = values[other];
      values[other] = swapped;
    }
  }

  /**
   * Returns the number of active tasks of the revision's service on each node. {@link #placeTask}
   * updates it. It is valid until a call for another service.
   */
  int[] activeTasksPerNode(IndexedRequirements requirements) {
    if (requirements.service != countedService) {
      if (countedService >= 0) {
        activeNodes(countedService).addTo(counts, -1);
      }
      countedService = requirements.service;
      activeNodes(countedService).addTo(counts, 1);
    }
    return counts;
  }

  private NodeList activeNodes(int service) {
    NodeList own = activeNodes[service];
    if (own == null) {
      own = base.index.copyActiveNodes(service);
      activeNodes[service] = own;
    }
    return own;
  }

  int pickStart() {
    return nodes.length == 0 ? 0 : random.nextInt(nodes.length);
  }

  /** The result is valid until the tasks of a node change. */
  EligibleNodes eligibleNodes(IndexedRequirements requirements) {
    EligibleNodes eligible = eligibleNodes[requirements.needs];
    if (eligible == null) {
      eligible = new EligibleNodes(this, requirements);
      eligibleNodes[requirements.needs] = eligible;
    }
    eligible.update();
    return eligible;
  }

  /** Returns the node's index in {@link #nodes} for each change of tasks, the oldest first. */
  List<Integer> changedPositions() {
    return changedPositions;
  }

  private void recordChange(int node) {
    if (positions[node] >= 0) {
      changedPositions.add(positions[node]);
    }
  }

  /** The task still holds its resources. */
  void stopTask(IndexedRequirements requirements, int node) {
    resources.activeTasks[node]--;
    activeTasksPerNode(requirements)[node]--;
    activeNodes(requirements.service).remove(node);
    recordChange(node);
  }

  /** Frees the resources of a task that was stopped. */
  void endTask(IndexedRequirements requirements, int node) {
    resources.release(node, requirements);
    recordChange(node);
  }

  void placeTask(IndexedRequirements requirements, int node) {
    recordChange(node);
    resources.addTask(node, requirements, true);
    activeNodes(requirements.service).add(node);
    if (requirements.service == countedService) {
      counts[node]++;
    }
  }
}
