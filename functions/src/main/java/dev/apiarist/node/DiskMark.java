package dev.apiarist.node;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskTemplate.Mount;
import dev.apiarist.cluster.group.KeptDisk.Contents;
import dev.apiarist.cluster.group.KeptDisk.Names;
import dev.apiarist.data.DataNote;
import dev.apiarist.data.NodeData;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether the disk of an instance is kept, and what its mark says.
 *
 * @param nodes the IDs of the instance's nodes; empty if it has none, or the swarm is unknown
 * @param wanted the mark that these nodes call for
 */
record DiskMark(List<String> nodes, Optional<Contents> wanted) {
  /** Returns the mark for an instance that leaves while the managers do not answer. */
  static DiskMark unknown(InstanceId instance) {
    return new DiskMark(
        List.of(), Optional.of(new Contents(instance.value(), "", Names.NONE, Names.NONE, true)));
  }

  /**
   * Returns the mark that the nodes of an instance call for.
   *
   * @param role that of the instance's group, because a manager leaves as a worker
   */
  static DiskMark of(InstanceId instance, Node.Role role, List<Node> nodes, NodeData data) {
    List<String> ids = nodes.stream().map(node -> node.id().value()).toList();
    List<Node> holding = nodes.stream().filter(data::holdsData).toList();
    boolean isOld = role == Node.Role.WORKER && nodes.stream().anyMatch(NodeData::isOlderThanNotes);
    if (holding.isEmpty() && !isOld) {
      return new DiskMark(ids, Optional.empty());
    }
    List<DataNote> notes = holding.stream().flatMap(node -> data.on(node).stream()).toList();
    List<Service> writers = holding.stream().flatMap(node -> writersOn(node, data)).toList();
    Stream<String> mounted =
        writers.stream().flatMap(it -> it.localData().stream()).map(Mount::source);
    return new DiskMark(
        ids,
        Optional.of(
            new Contents(
                instance.value(),
                (holding.isEmpty() ? nodes : holding).getFirst().id().value(),
                Names.of(
                    Stream.concat(
                        notes.stream().map(DataNote::service),
                        writers.stream().map(Service::name))),
                Names.of(Stream.concat(notes.stream().map(DataNote::source), mounted)),
                isOld)));
  }

  /** A task that is starting has no note yet, and its instance may end before the next pass. */
  private static Stream<Service> writersOn(Node node, NodeData data) {
    return data.swarm().tasksOn(node.id()).stream()
        .filter(Task::holdsResources)
        .flatMap(task -> data.swarm().service(task.service()).stream())
        .filter(NodeData::isWrittenBy);
  }

  boolean hasNotedData() {
    return wanted.filter(Contents::hasNotedData).isPresent();
  }

  /**
   * Returns the next mark of a disk that has one; empty if it need not be kept any longer.
   *
   * <p>Only the node that a mark was made for can take it back. An engine that has joined again is
   * another node, without the notes. A worker that reboots gets the present node script, which
   * hides its age.
   */
  Optional<Contents> replace(Contents old) {
    if (nodes.isEmpty()) {
      return Optional.of(old);
    }
    if (old.node().isEmpty() || (nodes.contains(old.node()) && !old.isUnnoted())) {
      return wanted;
    }
    Contents next = wanted.orElse(old);
    return Optional.of(
        new Contents(
            old.instance(),
            next.node(),
            old.services().plus(next.services()),
            old.sources().plus(next.sources()),
            true));
  }

  /** Returns a text that changes when the disk may need another mark. */
  String fingerprint() {
    return wanted.map(Contents::toString).orElse("none") + nodes;
  }
}
