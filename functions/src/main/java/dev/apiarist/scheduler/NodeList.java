package dev.apiarist.scheduler;

import java.util.Arrays;

/** The node of each active task of a service, in no order. Copies are cheap. */
final class NodeList {
  private int[] nodes = {};
  private int size;

  NodeList copy() {
    NodeList copy = new NodeList();
    copy.nodes = nodes.clone();
    copy.size = size;
    return copy;
  }

  void add(int node) {
    if (size == nodes.length) {
      nodes = Arrays.copyOf(nodes, 2 * size + 4);
    }
    nodes[size++] = node;
  }

  /** Removes one task of a node. */
  void remove(int node) {
    for (int at = 0; at < size; at++) {
      if (nodes[at] == node) {
        nodes[at] = nodes[--size];
        return;
      }
    }
  }

  /** Changes the count of each task's node. */
  void addTo(int[] counts, int change) {
    for (int at = 0; at < size; at++) {
      counts[nodes[at]] += change;
    }
  }
}
