package dev.apiarist.benchmarks;

import dev.apiarist.simulation.CostMeter.Cost;
import java.util.Locale;

/** What the same work costs in a swarm with one group, and in one with ten such groups. */
record Growth(Cost<?> small, Cost<?> large) {
  static final String HEADING =
      "1 and 10 times the swarm allocated MiB  ratio         CPU ms  ratio  lists of all nodes";

  private static final int MAX_RATIO = 15;
  private static final int LISTS = 3;

  /** Takes the faster measurement of each size, because a busy machine only adds time. */
  Growth best(Growth other) {
    return new Growth(faster(small, other.small), faster(large, other.large));
  }

  private static Cost<?> faster(Cost<?> one, Cost<?> other) {
    return one.cpu().compareTo(other.cpu()) <= 0 ? one : other;
  }

  boolean isLinear() {
    // Under its lock, each group may read the nodes once more.
    return cpuRatio() <= MAX_RATIO
        && bytesRatio() <= MAX_RATIO
        && small.nodeLists() <= LISTS + 1
        && large.nodeLists() <= LISTS + 10;
  }

  private double cpuRatio() {
    return (double) large.cpu().toNanos() / small.cpu().toNanos();
  }

  private double bytesRatio() {
    return (double) large.bytes() / small.bytes();
  }

  String line(String work) {
    return String.format(
        Locale.ROOT,
        "%-24s %6d %6d %6.1f  %6d %6d %6.1f  %3d %3d%s",
        work,
        small.bytes() >> 20,
        large.bytes() >> 20,
        bytesRatio(),
        small.cpu().toMillis(),
        large.cpu().toMillis(),
        cpuRatio(),
        small.nodeLists(),
        large.nodeLists(),
        isLinear() ? "" : "  LIMIT MISSED");
  }
}
