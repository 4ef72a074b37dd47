package dev.apiarist.scheduler;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Resources;
import java.util.Map;

/**
 * The available resources and the number of active tasks of every node, in arrays by node index.
 * Copies are cheap, so every simulation run has its own.
 */
final class NodeResources {
  private static final int WORD = Long.SIZE;

  final long[] nanoCpus;
  final long[] memoryBytes;

  /** The number of tasks on each node that are not being shut down. */
  final int[] activeTasks;

  private final long[][] generic;

  private final boolean[][] isNamed;

  /** The used host ports as bit sets, 64 ports per element. */
  private final long[][] usedPorts;

  NodeResources(int nodes, int kinds, int portNumbers) {
    nanoCpus = new long[nodes];
    memoryBytes = new long[nodes];
    activeTasks = new int[nodes];
    generic = new long[kinds][nodes];
    isNamed = new boolean[kinds][nodes];
    usedPorts = new long[(portNumbers + WORD - 1) / WORD][nodes];
  }

  NodeResources copy() {
    return copy(nanoCpus.length, generic.length, usedPorts.length * WORD);
  }

  NodeResources copy(int nodes, int kinds, int portNumbers) {
    NodeResources copy = new NodeResources(nodes, kinds, portNumbers);
    int known = nanoCpus.length;
    System.arraycopy(nanoCpus, 0, copy.nanoCpus, 0, known);
    System.arraycopy(memoryBytes, 0, copy.memoryBytes, 0, known);
    System.arraycopy(activeTasks, 0, copy.activeTasks, 0, known);
    for (int i = 0; i < generic.length; i++) {
      System.arraycopy(generic[i], 0, copy.generic[i], 0, known);
      System.arraycopy(isNamed[i], 0, copy.isNamed[i], 0, known);
    }
    for (int i = 0; i < usedPorts.length; i++) {
      System.arraycopy(usedPorts[i], 0, copy.usedPorts[i], 0, known);
    }
    return copy;
  }

  void setCapacity(int node, Node nodeInfo, Map<String, Integer> kinds) {
    nanoCpus[node] = nodeInfo.resources().nanoCpus();
    memoryBytes[node] = nodeInfo.resources().memoryBytes();
    for (Resources.Generic resource : nodeInfo.resources().generic()) {
      int kind = ClusterIndex.indexOf(kinds, resource.kind());
      generic[kind][node] = resource.amount();
      isNamed[kind][node] = resource.named();
    }
  }

  /**
   * Returns whether a node has enough available resources. The scheduler compares CPUs and memory
   * even if the task reserves only one of them. An overcommitted node therefore refuses every task
   * with a reservation (moby/swarmkit {@code filter.go}: {@code ResourceFilter.Check}).
   */
  boolean hasResourcesFor(int node, IndexedRequirements requirements) {
    if (requirements.nanoCpus > nanoCpus[node] || requirements.memoryBytes > memoryBytes[node]) {
      return false;
    }
    for (int i = 0; i < requirements.resourceKinds.length; i++) {
      long available = generic[requirements.resourceKinds[i]][node];
      if (available == 0 || requirements.resourceAmounts[i] > available) {
        return false;
      }
    }
    return true;
  }

  boolean hasFreePorts(int node, IndexedRequirements requirements) {
    for (int port : requirements.hostPorts) {
      if ((usedPorts[port / WORD][node] & 1L << port) != 0) {
        return false;
      }
    }
    return true;
  }

  /** Adds a task to a node, whether it fits or not. */
  void addTask(int node, IndexedRequirements requirements, boolean isActive) {
    nanoCpus[node] -= requirements.nanoCpus;
    memoryBytes[node] -= requirements.memoryBytes;
    claimGenericResources(node, requirements);
    for (int port : requirements.hostPorts) {
      usedPorts[port / WORD][node] |= 1L << port;
    }
    if (isActive) {
      activeTasks[node]++;
    }
  }

  /** Frees what a task held, when it has ended. */
  void release(int node, IndexedRequirements requirements) {
    nanoCpus[node] += requirements.nanoCpus;
    memoryBytes[node] += requirements.memoryBytes;
    for (int i = 0; i < requirements.resourceKinds.length; i++) {
      generic[requirements.resourceKinds[i]][node] += requirements.resourceAmounts[i];
    }
    for (int port : requirements.hostPorts) {
      usedPorts[port / WORD][node] &= ~(1L << port);
    }
  }

  /**
   * Subtracts generic resources like Swarm (moby/swarmkit {@code
   * api/genericresource/resource_management.go}: {@code Claim}):
   *
   * <ul>
   *   <li>If the node has none left of one kind, nothing is subtracted for any kind.
   *   <li>If an amount is larger than what is available, nothing is subtracted for that kind.
   *   <li>If a task requests more named items than are available, or zero, all items are taken.
   * </ul>
   */
  private void claimGenericResources(int node, IndexedRequirements requirements) {
    for (int kind : requirements.resourceKinds) {
      if (generic[kind][node] == 0) {
        return;
      }
    }
    for (int i = 0; i < requirements.resourceKinds.length; i++) {
      int kind = requirements.resourceKinds[i];
      long amount = requirements.resourceAmounts[i];
      long available = generic[kind][node];
      boolean takesAll = isNamed[kind][node] && (amount == 0 || amount > available);
      long taken = takesAll ? available : amount > available ? 0 : amount;
      generic[kind][node] = available - taken;
    }
  }
}
