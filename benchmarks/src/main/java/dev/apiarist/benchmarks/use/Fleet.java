package dev.apiarist.benchmarks.use;

import static dev.apiarist.benchmarks.use.TracedService.DAY;

import java.util.Collection;
import java.util.List;

/** Equal nodes that run traced services, and something that decides how many nodes there are. */
interface Fleet {
  /** What a node has, in thousandths of a CPU and in MiB. */
  double CPU = 2000;

  double MEMORY = 8192 * 0.95;

  /** The first days are not counted, because the VPA needs them for its reservations. */
  int UNCOUNTED = 3 * DAY;

  /** Lets a minute pass. Returns the tasks of each node that is paid for. */
  Collection<List<TracedService>> step(int minute);

  /** Returns how many tasks have no node. */
  int pending();

  /** Returns how many tasks have been restarted so far, not counting releases. */
  long restarts();

  /** Returns the share of its CPU that a node would need for the system and these tasks. */
  static double cpu(List<TracedService> tasks, int minute) {
    return (50 + tasks.stream().mapToDouble(it -> it.cpu().at(minute)).sum()) / CPU;
  }

  static double memory(List<TracedService> tasks, int minute) {
    return (400 + tasks.stream().mapToDouble(it -> it.memory().at(minute)).sum()) / MEMORY;
  }

  /**
   * The mean number of nodes, and figures for a task and a day. A task is short of a resource while
   * it has no node, or while the tasks of its node demand more than the node has.
   *
   * @param calmAfter the first minute in which no task is short of anything; infinite if none
   */
  record Result(
      double nodes, double shortOfCpu, double shortOfMemory, double restarts, double calmAfter) {
    static Result of(Fleet fleet, List<TracedService> services) {
      int end = services.getFirst().cpu().length();
      double nodes = 0;
      double shortOfCpu = 0;
      double shortOfMemory = 0;
      double calmAfter = Double.POSITIVE_INFINITY;
      long uncountedRestarts = 0;
      for (int minute = 0; minute < end; minute++) {
        Collection<List<TracedService>> placed = fleet.step(minute);
        int withoutCpu = fleet.pending();
        int withoutMemory = withoutCpu;
        for (List<TracedService> tasks : placed) {
          withoutCpu += cpu(tasks, minute) > 1 ? tasks.size() : 0;
          withoutMemory += memory(tasks, minute) > 1 ? tasks.size() : 0;
        }
        if (withoutCpu + withoutMemory == 0) {
          calmAfter = Math.min(calmAfter, minute);
        }
        if (minute < UNCOUNTED) {
          uncountedRestarts = fleet.restarts();
        } else {
          nodes += placed.size();
          shortOfCpu += withoutCpu;
          shortOfMemory += withoutMemory;
        }
      }
      double minutes = end - UNCOUNTED;
      double taskDays = services.stream().mapToInt(TracedService::replicas).sum() * minutes / DAY;
      return new Result(
          nodes / minutes,
          shortOfCpu / taskDays,
          shortOfMemory / taskDays,
          (fleet.restarts() - uncountedRestarts) / taskDays,
          calmAfter);
    }
  }
}
