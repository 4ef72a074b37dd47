package dev.apiarist.benchmarks.use;

import java.util.SplittableRandom;

/**
 * Shares a load among tasks, each with its own noise. With the same seed, a task has the same noise
 * in a step, however many tasks there have been.
 */
final class NoisyTasks {
  /** The standard deviation of a task's use in a step, as a share. */
  private static final double NOISE = 0.15;

  private final SplittableRandom steps;
  private final boolean hasLimit;

  /**
   * @param hasLimit whether a task is limited to one CPU. Otherwise only its node limits it
   */
  NoisyTasks(long seed, boolean hasLimit) {
    this.hasLimit = hasLimit;
    this.steps = new SplittableRandom(seed);
  }

  /** Returns the CPUs that each task uses in the next step. */
  double[] step(double load, int tasks) {
    SplittableRandom random = steps.split();
    double[] cpus = new double[tasks];
    for (int i = 0; i < tasks; i++) {
      // Nearly normal, with a standard deviation of 1.
      double deviation = 2 * (random.nextDouble() + random.nextDouble() + random.nextDouble()) - 3;
      cpus[i] = load / tasks * (1 + NOISE * deviation);
    }
    int sharing = hasLimit ? 1 : ScaledService.TASKS_PER_NODE;
    for (int first = 0; first < tasks; first += sharing) {
      share(cpus, first, Math.min(tasks, first + sharing), sharing);
    }
    return cpus;
  }

  /** Lowers the use of some tasks evenly, until they use at most these CPUs together. */
  private static void share(double[] cpus, int from, int to, int most) {
    double sum = 0;
    for (int i = from; i < to; i++) {
      sum += cpus[i];
    }
    for (int i = from; i < to && sum > most; i++) {
      cpus[i] = cpus[i] / sum * most;
    }
  }
}
