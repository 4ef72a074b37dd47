package dev.apiarist.scheduler;

import java.util.SplittableRandom;

/**
 * The number of simulation runs and their random seed.
 *
 * <p>Swarm's scheduler iterates over task groups, nodes and spread branches in the order of Go's
 * maps, which is random. Each run uses another order. The same seed always produces the same
 * orders.
 *
 * <p>With three or more runs, the second run places the groups with the smallest reservations first
 * and the third run those with the largest. These two orders waste the most capacity.
 */
public record SimulationRuns(int count, long seed) {
  /**
   * The default number of simulated orders. It reveals most rare orders at little cost. The seed is
   * fixed, so the same snapshot gives the same plan.
   */
  public static final SimulationRuns DEFAULT = new SimulationRuns(10, 1);

  /** Enough where the tasks of only one service count. */
  public static final SimulationRuns ONE_ORDER = new SimulationRuns(1, 0);

  public SimulationRuns {
    if (count < 1) {
      throw new IllegalArgumentException("a simulation needs at least one run");
    }
  }

  /** Returns the random numbers of a run, which are the same every time. */
  SplittableRandom random(int run) {
    return new SplittableRandom(seed * 0x9E3779B97F4A7C15L + run);
  }
}
