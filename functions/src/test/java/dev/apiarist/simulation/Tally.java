package dev.apiarist.simulation;

import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Counts how often each of some things has happened. */
final class Tally<K extends Comparable<K>> {
  private final Map<K, Integer> counts = new TreeMap<>();

  void count(K key) {
    counts.merge(key, 1, Integer::sum);
  }

  void add(Tally<K> other) {
    other.counts.forEach((key, count) -> counts.merge(key, count, Integer::sum));
  }

  int of(K key) {
    return counts.getOrDefault(key, 0);
  }

  /** Returns the things that have happened, in their natural order. */
  Set<K> keys() {
    return Collections.unmodifiableSet(counts.keySet());
  }
}
