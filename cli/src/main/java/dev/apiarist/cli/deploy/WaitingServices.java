package dev.apiarist.cli.deploy;

import dev.apiarist.cluster.Disposable;
import dev.apiarist.cluster.Excerpt;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.change.DataPin;
import java.util.List;
import java.util.Optional;

/** Names the services that get a {@link DataPin}, for a cluster whose version had none for them. */
final class WaitingServices {
  private static final String REMEDY =
      """
        Such a service no longer starts with empty files on another node.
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
    List<String> names =
        swarm.get().services().stream()
            .filter(it -> DataPin.isNeededBy(it) && !DataPin.startsEmptyWithoutNode(it))
            .filter(it -> !runsOnlyOnUsersNodes(it, swarm.get()))
            .map(it -> Excerpt.printable(it.name()))
            .sorted()
            .toList();
    if (names.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        "These services will now wait for the node that has their data: %s\n%s"
            .formatted(String.join(", ", names), REMEDY));
  }

  /** The controller pins no service to a node that Apiarist did not launch. */
  private static boolean runsOnlyOnUsersNodes(Service service, SwarmState swarm) {
    List<Node> nodes =
        swarm.tasksOf(service.id()).stream()
            .filter(it -> it.isDesired() && it.holdsResources())
            .flatMap(it -> it.node().flatMap(swarm::node).stream())
            .toList();
    return !nodes.isEmpty() && nodes.stream().allMatch(it -> it.instance().isEmpty());
  }
}
