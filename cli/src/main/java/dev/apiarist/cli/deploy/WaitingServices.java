package dev.apiarist.cli.deploy;

import dev.apiarist.cluster.Disposable;
import dev.apiarist.cluster.Excerpt;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.DataPin;
import dev.apiarist.data.NodeData;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Names the services that get a {@link DataPin}, for a cluster whose version had none for them. */
final class WaitingServices {
  private static final String REMEDY =
      """
        A pinned service no longer starts with empty files on another node.
        If its files are a cache, this line under deploy.labels keeps the old behaviour:
          %s: "true"\
      """
          .formatted(Disposable.LABEL);

  private WaitingServices() {}

  /**
   * Returns a note for the user; empty if no service is affected.
   *
   * @param swarm empty if it cannot be read
   */
  static Optional<String> note(Optional<SwarmState> swarm) {
    if (swarm.isEmpty()) {
      return Optional.of(
          "Each service with one replica and local data will now wait for its node. Their names could not be read.\n"
              + REMEDY);
    }
    List<Service> affected =
        swarm.get().services().stream()
            .filter(it -> DataPin.isNeededBy(it) && !DataPin.startsEmptyWithoutNode(it))
            .filter(it -> !runsOnlyOnUsersNodes(it, swarm.get()))
            .sorted(Comparator.comparing(Service::name))
            .toList();
    NodeData data = new NodeData(swarm.get(), Instant.now());
    List<String> waiting = new ArrayList<>();
    List<String> commands = new ArrayList<>();
    for (Service service : affected) {
      List<Task> tasks = swarm.get().tasksOf(service.id());
      List<Node> nodes =
          service.isScheduled() ? data.nodesOf(service) : nodesOf(service, swarm.get());
      boolean getsPin =
          service.isScheduled() ? nodes.size() < 2 : DataPin.restartsNothing(service, tasks);
      if (!DataPin.isMissingFrom(service) || getsPin) {
        waiting.add(Excerpt.printable(service.name()));
      } else {
        nodes.stream()
            .findFirst()
            .ifPresent(
                it -> commands.add("  " + Excerpt.printable(DataPin.to(it).command(service))));
      }
    }
    List<String> lines = new ArrayList<>();
    if (!waiting.isEmpty()) {
      lines.add(
          "These services will now wait for the node that has their data: "
              + String.join(", ", waiting));
    }
    if (!commands.isEmpty()) {
      lines.add(
          "These services could still start on another node, without their data. Pinning them may restart them, so do it at a quiet time:");
      lines.addAll(commands);
    }
    return lines.isEmpty()
        ? Optional.empty()
        : Optional.of(String.join("\n", lines) + "\n" + REMEDY);
  }

  /** The controller pins no service to a node that Apiarist did not launch. */
  private static boolean runsOnlyOnUsersNodes(Service service, SwarmState swarm) {
    List<Node> nodes = nodesOf(service, swarm);
    return !nodes.isEmpty() && nodes.stream().allMatch(it -> it.instance().isEmpty());
  }

  private static List<Node> nodesOf(Service service, SwarmState swarm) {
    return DataPin.placed(swarm.tasksOf(service.id())).stream()
        .flatMap(it -> it.node().flatMap(swarm::node).stream())
        .toList();
  }
}
