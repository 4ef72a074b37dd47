package dev.apiarist.benchmarks.use;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;

/**
 * A model of a service's tasks and their nodes, in steps of 5 seconds. A task serves 30 seconds
 * after it has found room. A node holds four tasks, joins 150 seconds after it was bought, and
 * leaves when it was not needed for some time.
 */
final class ScaledService {
  static final int SECONDS_PER_STEP = 5;
  static final int MINUTE = 60 / SECONDS_PER_STEP;
  static final int HOUR = 60 * MINUTE;
  static final int DAY = 24 * HOUR;
  static final int MAX = 60;
  static final int TASKS_PER_NODE = 4;

  /** The default of Apiarist and of Kubernetes' Cluster Autoscaler. */
  static final Duration NODE_WAIT = Duration.ofMinutes(10);

  private static final int START = steps(30);
  private static final int BOOT = steps(150);

  final int min;
  int now = -1;
  int replicas;

  /** The sums over all steps so far. */
  private Cost sum = new Cost(0, 0, 0, 0);

  private final History serving = new History();
  private final RecentMaximum nodesNeeded;
  private final Deque<Integer> tasksReadyAt = new ArrayDeque<>();
  private final Deque<Integer> nodesReadyAt = new ArrayDeque<>();

  /** What the service costs in a day. */
  record Cost(double replicaHours, double nodeHours, double changes, double launches) {}

  /** One value for each step, of which the last hour is kept. */
  static final class History {
    private final double[] values = new double[HOUR];
    private int count;

    void add(double value) {
      values[count++ % HOUR] = value;
    }

    /** Returns the mean of some steps, without the newest {@code age} values. */
    double mean(int steps, int age) {
      double sum = 0;
      for (int i = 1; i <= steps; i++) {
        sum += values[Math.floorMod(count - age - i, HOUR)];
      }
      return sum / steps;
    }
  }

  ScaledService(int min, Duration nodeWait) {
    this.nodesNeeded = new RecentMaximum(steps((int) nodeWait.toSeconds()));
    this.min = min;
    this.replicas = min;
  }

  static int steps(int seconds) {
    return seconds / SECONDS_PER_STEP;
  }

  /** Whether something that happens every so many seconds happens in the next step. */
  boolean isDue(int seconds) {
    return (now + 1) % steps(seconds) == 0;
  }

  /** Lets a step pass with these replicas. Returns how many tasks serve in it. */
  int step(int wanted) {
    int before = replicas;
    int nodes = nodesReadyAt.size();
    replicas = Math.clamp(wanted, min, MAX);
    now++;
    resize(nodesReadyAt, nodesNeeded.add(Math.ceilDiv(replicas, TASKS_PER_NODE)), now + BOOT);
    resize(tasksReadyAt, Math.min(replicas, TASKS_PER_NODE * ready(nodesReadyAt, 0)), now + START);
    sum =
        new Cost(
            sum.replicaHours + tasksReadyAt.size(),
            sum.nodeHours + nodesReadyAt.size(),
            sum.changes + (before == replicas ? 0 : 1),
            sum.launches + Math.max(0, nodesReadyAt.size() - nodes));
    int ready = ready(tasksReadyAt, 0);
    serving.add(ready);
    return ready;
  }

  /** The number of serving tasks in each step. */
  History serving() {
    return serving;
  }

  int tasks() {
    return tasksReadyAt.size();
  }

  /** Returns how many tasks were created at least two minutes ago. */
  int settledTasks() {
    return ready(tasksReadyAt, 2 * MINUTE - START);
  }

  Cost cost() {
    double days = (now + 1.0) / DAY;
    return new Cost(
        sum.replicaHours / HOUR / days,
        sum.nodeHours / HOUR / days,
        sum.changes / days,
        sum.launches / days);
  }

  private static void resize(Deque<Integer> readyAt, int size, int newReadyAt) {
    while (readyAt.size() < size) {
      readyAt.addLast(newReadyAt);
    }
    while (readyAt.size() > size) {
      readyAt.removeLast();
    }
  }

  private int ready(Deque<Integer> readyAt, int forSteps) {
    int count = readyAt.size();
    Iterator<Integer> newestFirst = readyAt.descendingIterator();
    while (newestFirst.hasNext() && newestFirst.next() > now - forSteps) {
      count--;
    }
    return count;
  }
}
