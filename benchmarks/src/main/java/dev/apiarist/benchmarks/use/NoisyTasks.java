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

  NoisyTasks(long seed) {
    this.steps = new SplittableRandom(seed);
  }

  /** Returns the CPUs that each task uses in the next step. A task is limited to one. */
  double[] step(double load, int tasks) {
    SplittableRandom random = steps.split();
    double[] cpus = new double[tasks];
    for (int i = 0; i < tasks; i++) {
      // Nearly normal, with a standard deviation of 1.
      double deviation = 2 * (random.nextDouble() + random.nextDouble() + random.nextDouble()) - 3;
      cpus[i] = Math.min(1, load / tasks * (1 + NOISE * deviation));
    }
    return cpus;
  }
}
