package dev.apiarist.status;

import dev.apiarist.autoscaling.plan.ResourceText;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskError;
import dev.apiarist.cluster.TaskFailures;
import dev.apiarist.cluster.use.Disk;
import java.util.List;

/**
 * The share of the nodes' disks in the failures of a service's present version.
 *
 * @param nodes the names of the nodes whose disks have failed its tasks
 * @param areOnlyCause whether nothing speaks against the version itself
 */
record DiskFailures(List<String> nodes, boolean areOnlyCause) {
  static final String PAGE = "docs/runbook.md#a-full-disk";

  private static final int MAX_NAMES = 5;

  static DiskFailures of(Service service, List<Task> tasks, SwarmProblemDetector swarm) {
    List<Task> current =
        tasks.stream().filter(it -> it.revision().equals(service.currentRevision())).toList();
    List<Task> failed = current.stream().filter(Task::hasFailed).toList();
    List<String> nodes =
        failed.stream()
            .filter(it -> TaskFailures.blamesDisk(it) || lackedRoom(it, swarm))
            .flatMap(it -> it.node().flatMap(swarm::node).stream())
            .map(Node::name)
            .toList();
    // The cause of a failure on a replaced node is unknown, but the version may have run since.
    boolean runs = current.stream().anyMatch(Task::isRunning);
    long replaced =
        failed.stream()
            .filter(it -> runs && it.node().isPresent() && it.node().flatMap(swarm::node).isEmpty())
            .filter(it -> TaskFailures.blamesDisk(it) || it.failedBy(TaskError.PULL_REFUSED))
            .count();
    return new DiskFailures(
        nodes.stream().distinct().sorted().toList(),
        !failed.isEmpty() && nodes.size() + replaced == failed.size());
  }

  /** The engine only logs why a pull has failed. The task then says "No such image". */
  private static boolean lackedRoom(Task task, SwarmProblemDetector swarm) {
    return task.failedBy(TaskError.PULL_REFUSED)
        && task.node()
            .flatMap(swarm.snapshot().usage()::disk)
            .filter(Disk::isNearlyFull)
            .isPresent();
  }

  /** Returns a sentence to append to the errors, or nothing. */
  String describe() {
    return nodes.isEmpty()
        ? ""
        : ". A full or broken disk is the likely cause on " + ResourceText.some(nodes, MAX_NAMES);
  }
}
