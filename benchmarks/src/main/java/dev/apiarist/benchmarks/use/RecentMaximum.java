package dev.apiarist.benchmarks.use;

import java.util.ArrayDeque;
import java.util.Deque;

/** The highest of the last values. */
final class RecentMaximum {
  private final int length;

  /** Oldest first. Each is higher than all later ones. */
  private final Deque<Peak> peaks = new ArrayDeque<>();

  private int count;

  private record Peak(int index, int value) {}

  RecentMaximum(int length) {
    this.length = length;
  }

  /** Adds a value, and returns the maximum. */
  int add(int value) {
    while (!peaks.isEmpty() && peaks.getLast().value <= value) {
      peaks.removeLast();
    }
    peaks.addLast(new Peak(count++, value));
    if (peaks.getFirst().index < count - length) {
      peaks.removeFirst();
    }
    return peaks.getFirst().value;
  }
}
