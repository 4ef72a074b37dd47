package dev.apiarist.cli.stack.plan;

import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.StackState;
import dev.apiarist.cluster.Disposable;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.TaskTemplate.Mount;
import dev.apiarist.cluster.change.DataPin;
import dev.apiarist.data.NodeData;
import dev.apiarist.scheduler.Constraint;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the nodes on which a service has its local data. Pins and tasks come before the notes of
 * {@link NodeData}, because former nodes keep their notes, and a swarm without Apiarist has none.
 */
public record DataHomes(StackState state) {
  /** Returns the nodes with the data of a service. A node that is gone is missing. */
  public List<Node> of(LiveService live) {
    List<Node> used = usedBy(live);
    return used.isEmpty() ? noted(live.service()) : used;
  }

  /** Returns the nodes with the data that a new version or a new service will mount. */
  List<Node> of(Service next) {
    List<LiveService> owners = owners(next);
    return owners.isEmpty()
        ? noted(next)
        : owners.stream().flatMap(it -> of(it).stream()).distinct().toList();
  }

  /** Returns the node with its data, if there is only one and the user's constraints admit it. */
  Optional<Node> onlyHome(Service next) {
    List<Node> homes = next.mounts().isEmpty() ? List.of() : of(next);
    return homes.size() == 1 && Constraint.areMet(homes.getFirst(), DataPin.usersConstraints(next))
        ? Optional.of(homes.getFirst())
        : Optional.empty();
  }

  /** Returns the service itself if it has that data already, or else all others that have it. */
  List<LiveService> owners(Service next) {
    List<LiveService> all =
        state.services().values().stream().filter(it -> hasDataOf(it.service(), next)).toList();
    List<LiveService> own = all.stream().filter(it -> it.name().equals(next.name())).toList();
    return own.isEmpty() ? all : own;
  }

  /** Returns the node of its pin, or else those of its last tasks. */
  List<Node> usedBy(LiveService live) {
    Set<NodeId> used = pinnedNode(live.service()).map(Set::of).orElseGet(live::lastNodes);
    return state.nodes().stream().filter(it -> used.contains(it.id())).toList();
  }

  List<Node> noted(Service service) {
    return nodeData().nodesOf(service);
  }

  NodeData nodeData() {
    Collection<LiveService> services = state.services().values();
    SwarmState swarm =
        new SwarmState(
            state.nodes(),
            services.stream().map(LiveService::service).toList(),
            services.stream().flatMap(it -> it.tasks().stream()).toList(),
            List.of(),
            List.of());
    return new NodeData(swarm, state.now());
  }

  /** Whether a service writes files to its nodes that the other one mounts. */
  static boolean hasDataOf(Service owner, Service next) {
    if (!NodeData.isWrittenBy(owner)) {
      return false;
    }
    Set<String> written = owner.localData().stream().map(Mount::source).collect(Collectors.toSet());
    return next.mounts().stream()
        .filter(it -> it.writesToNode() || it.kind() == Mount.Kind.LOCAL_VOLUME)
        .anyMatch(it -> written.contains(it.source()) && !Disposable.covers(next, it.target()));
  }

  /** Returns the names of the local volumes that it reads or writes, without caches. */
  static List<String> localVolumes(Service service) {
    return service.mounts().stream()
        .filter(it -> it.kind() == Mount.Kind.LOCAL_VOLUME)
        .filter(it -> !Disposable.covers(service, it.target()))
        .map(Mount::source)
        .distinct()
        .toList();
  }

  /** Says why a node takes no new task. */
  public static String describeState(Node node) {
    return node.isReady() ? "its availability is " + node.availability().word() : "it is not Ready";
  }

  static Optional<NodeId> pinnedNode(Service service) {
    return DataPin.of(service).flatMap(DataPin::node);
  }
}
