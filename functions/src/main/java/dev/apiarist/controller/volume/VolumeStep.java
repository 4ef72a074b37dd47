package dev.apiarist.controller.volume;

import dev.apiarist.cluster.BlockVolumes.State;
import dev.apiarist.cluster.BlockVolumes.Volume;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The next step for a block volume.
 *
 * @param node the node that gets it; only for {@link Action#ATTACH}
 * @param reason why, for the tasks that wait for the volume and for the journal
 */
record VolumeStep(Action action, Optional<Node> node, String reason) {
  enum Action {
    /** Nothing has to change. */
    NONE,
    /** Others must act first: EC2, or a task that stops. */
    WAIT,
    /** Its node must write all files and unmount it first. */
    WRITE,
    ATTACH,
    DETACH,
    /** Detaches it although the node may still have it mounted. */
    FORCE;

    boolean detaches() {
      return this == DETACH || this == FORCE;
    }
  }

  private static final Duration LONGEST_ATTACH = Duration.ofMinutes(1);
  private static final Duration LONGEST_DETACH = Duration.ofSeconds(30);

  /** For a node that has not said that it has written everything. Kubernetes waits as long. */
  private static final Duration LONGEST_WRITE = Duration.ofMinutes(6);

  /**
   * Decides on the next step.
   *
   * @param age how long EC2 has been attaching or detaching the volume, or its node writing to it
   * @param isWritten whether the node that has it has written everything, and unmounted it
   * @param tasks the tasks that mount it, also those that are stopping
   */
  static VolumeStep next(
      Volume volume, Duration age, boolean isWritten, Collection<Node> nodes, List<Task> tasks) {
    List<Node> waiting =
        tasks.stream()
            .filter(task -> task.isActive() && !task.hasEnded())
            .sorted(Comparator.comparing(VolumeStep::createdAt))
            .flatMap(task -> nodes.stream().filter(node -> node.isReady() && isOn(task, node.id())))
            .toList();
    if (volume.instance().isEmpty()) {
      if (volume.state() != State.AVAILABLE) {
        return of(Action.WAIT, "EC2 is creating it");
      }
      return waiting.isEmpty()
          ? of(Action.NONE, "no task needs it")
          : new VolumeStep(Action.ATTACH, Optional.of(waiting.getFirst()), "a task waits for it");
    }
    List<Node> holders =
        nodes.stream().filter(it -> it.instance().equals(volume.instance())).toList();
    String holder =
        holders.stream()
            .map(Node::hostname)
            .findFirst()
            .orElse(volume.instance().orElseThrow().value());
    if (volume.state() == State.ATTACHING) {
      return age.compareTo(LONGEST_ATTACH) > 0
          ? of(Action.FORCE, holder + " did not attach it within a minute")
          : of(Action.WAIT, "it is being attached to " + holder);
    }
    boolean isDetaching = volume.state() == State.DETACHING;
    if (waiting.isEmpty() || (!isDetaching && waiting.stream().anyMatch(holders::contains))) {
      return of(Action.NONE, "it is attached to " + holder);
    }
    if (!holders.isEmpty() && holders.stream().allMatch(node -> node.state() == Node.State.DOWN)) {
      // It may still run and write. From now on it gets errors, and EC2 attaches a volume to one
      // instance only.
      return of(Action.FORCE, holder + " is Down");
    }
    // While it is being detached, new tasks on its node wait for it as those elsewhere do.
    if (tasks.stream()
        .filter(task -> isDetaching ? task.state() == Task.State.RUNNING : !task.hasEnded())
        .anyMatch(task -> holders.stream().anyMatch(node -> isOn(task, node.id())))) {
      return of(Action.WAIT, "a task on " + holder + " still uses it");
    }
    if (!holders.isEmpty() && holders.stream().noneMatch(Node::isReady)) {
      return of(Action.WAIT, "the state of " + holder + " is unknown");
    }
    // A task can end before its files are written: the engine reports a failure when a container
    // has not ended some seconds after SIGKILL (moby/moby daemon/stop.go, daemon/kill.go), and
    // volumes are unmounted before it has (daemon/monitor.go). EC2 does not wait for the files
    // (https://docs.aws.amazon.com/ebs/latest/userguide/ebs-detaching-volume.html). An instance
    // without a node may still run, too. When it ends, EC2 detaches its volumes.
    if (!isWritten) {
      return age.compareTo(LONGEST_WRITE) > 0
          ? of(Action.FORCE, holder + " did not release it within six minutes")
          : of(Action.WRITE, holder + " has not written all files yet");
    }
    if (!isDetaching) {
      return of(Action.DETACH, "no task on " + holder + " uses it any more");
    }
    return age.compareTo(LONGEST_DETACH) > 0
        ? of(Action.FORCE, holder + " did not release it within 30 seconds")
        : of(Action.WAIT, "it is being detached from " + holder);
  }

  static Instant createdAt(Task task) {
    return task.createdAt().orElse(Instant.EPOCH);
  }

  private static boolean isOn(Task task, NodeId node) {
    return task.node().equals(Optional.of(node));
  }

  static VolumeStep of(Action action, String reason) {
    return new VolumeStep(action, Optional.empty(), reason);
  }
}
