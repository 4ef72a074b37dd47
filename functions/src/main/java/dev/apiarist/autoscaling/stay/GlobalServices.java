package dev.apiarist.autoscaling.stay;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Tells whether global services work on the nodes that Apiarist launched. Their tasks do not move,
 * so no removal watches them.
 */
public final class GlobalServices {
  private static final Duration TIME_TO_START = Duration.ofMinutes(10);

  /** The best that a service has achieved on any of these nodes. */
  enum Progress {
    RUNNING,
    STARTING,
    FAILED,
    ABSENT
  }

  private final Set<NodeId> own;
  private final Instant now;

  GlobalServices(List<Node> nodes, Instant now) {
    this.own =
        nodes.stream()
            .filter(node -> node.instance().isPresent() && !EvictionBlockers.isDown(node))
            .map(Node::id)
            .collect(Collectors.toSet());
    this.now = now;
  }

  /**
   * Returns a service that runs on other nodes, and is still starting on the cluster's. It keeps no
   * node yet, so a takeover has to wait for the outcome.
   */
  public static Optional<Service> starting(SwarmState history, Instant now) {
    GlobalServices global = new GlobalServices(history.nodes(), now);
    return history.services().stream()
        .filter(service -> service.mode() == Service.Mode.GLOBAL)
        .filter(
            service -> {
              List<Task> tasks = history.only(it -> it.service().equals(service.id())).tasks();
              return tasks.stream().anyMatch(Task::isRunning)
                  && global.progress(tasks) == Progress.STARTING;
            })
        .findFirst();
  }

  /** Judges the tasks of one service, also those that have ended. */
  Progress progress(List<Task> tasks) {
    List<Task> here =
        tasks.stream().filter(it -> it.node().filter(own::contains).isPresent()).toList();
    if (here.stream()
        .anyMatch(
            it ->
                it.isRunning() || (it.state() == Task.State.COMPLETE && it.revision().repeats()))) {
      return Progress.RUNNING;
    }
    // Swarm's history may lack the failure. The task that it holds back for the restart shows it.
    List<Task> failed =
        here.stream()
            .filter(it -> it.hasFailed() || it.desiredState() == Task.State.READY)
            .toList();
    Instant earliest = now.minus(TIME_TO_START);
    boolean isStarting =
        here.stream()
            .filter(it -> it.isDesired() && it.createdAt().filter(earliest::isBefore).isPresent())
            .anyMatch(task -> failed.stream().noneMatch(it -> it.node().equals(task.node())));
    if (isStarting) {
      return Progress.STARTING;
    }
    return failed.isEmpty() ? Progress.ABSENT : Progress.FAILED;
  }
}
