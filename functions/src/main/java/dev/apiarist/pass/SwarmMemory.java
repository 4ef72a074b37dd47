package dev.apiarist.pass;

import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.ControllerMemory.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** Adds what keeps a node although Swarm does not show it: deleted tasks, and postponed labels. */
public final class SwarmMemory {
  /** The label about local data that a node gets as soon as it is safe to change the node. */
  public static final Kind<String> DELAYED_DATA =
      Kind.text("DELAYED_DATA", Duration.ofDays(3650), "label");

  private SwarmMemory() {}

  public static SwarmState complete(SwarmState swarm, ControllerMemory memory, Instant now) {
    List<Task> deleted = LongJobs.deleted(swarm, memory, now);
    if (deleted.isEmpty() && memory.subjects(DELAYED_DATA).isEmpty()) {
      return swarm;
    }
    return new SwarmState(
        swarm.nodes().stream().map(node -> labelled(node, memory)).toList(),
        swarm.services(),
        Stream.concat(swarm.tasks().stream(), deleted.stream()).toList(),
        swarm.volumes(),
        swarm.unreadable(),
        swarm.networks());
  }

  /** Returns a node with the label about its data that it has yet to get. */
  public static Node labelled(Node node, ControllerMemory memory) {
    return memory
        .get(DELAYED_DATA, node.id().value())
        .map(value -> node.withLabel(LabelKeys.DATA, value))
        .orElse(node);
  }
}
