package dev.apiarist.node;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.TaskTemplate.Mount;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.KeptDisk.Contents;
import dev.apiarist.cluster.group.KeptDisk.Names;
import dev.apiarist.data.DataNote;
import dev.apiarist.data.NodeData;
import dev.apiarist.settings.Quantities;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether the disk of an instance is kept, and what its mark says.
 *
 * @param nodes the IDs of the instance's nodes; empty if it has none, or the swarm is unknown
 * @param wanted the mark that these nodes call for
 * @param services all services, which may declare the disk's files a cache
 */
record DiskMark(List<String> nodes, Optional<Contents> wanted, List<Service> services) {
  /** Returns the mark for an instance that leaves while no manager can tell what it has. */
  static DiskMark unknown(InstanceId instance) {
    return new DiskMark(
        List.of(),
        Optional.of(new Contents(instance.value(), "", Names.NONE, Names.NONE, true)),
        List.of());
  }

  /**
   * Returns the mark that the nodes of an instance call for.
   *
   * @param group the instance's group. Its role counts, because a manager leaves as a worker
   */
  static DiskMark of(InstanceId instance, Group group, List<Node> nodes, NodeData data) {
    List<String> ids = nodes.stream().map(node -> node.id().value()).toList();
    List<Node> holding = nodes.stream().filter(data::holdsData).toList();
    boolean isUnnoted =
        (group.role() == Node.Role.WORKER && nodes.stream().anyMatch(NodeData::isOlderThanNotes))
            || (isReplaced(instance, group) && nodes.stream().anyMatch(DiskMark::isProtected));
    if (holding.isEmpty() && !isUnnoted) {
      return new DiskMark(ids, Optional.empty(), data.swarm().services());
    }
    List<DataNote> notes = holding.stream().flatMap(node -> data.on(node).stream()).toList();
    List<Service> writers = holding.stream().flatMap(data::activeWriters).toList();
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
                isUnnoted)),
        data.swarm().services());
  }

  private static boolean isReplaced(InstanceId instance, Group group) {
    return group.max() > 0
        && group.member(instance).filter(Group.Member::isTerminating).isPresent();
  }

  /** Users protect a node for files that no service mounts. */
  private static boolean isProtected(Node node) {
    return Quantities.readSwitch(node.nodeLabels().getOrDefault(LabelKeys.PROTECT, "false"))
        .orElse(true);
  }

  boolean hasNotedData() {
    return wanted.filter(Contents::hasNotedData).isPresent();
  }

  /**
   * Returns the next mark of a disk that has one; empty if it need not be kept any longer.
   *
   * <p>Files leave a mark only when their service declares them a cache. A missing note proves
   * nothing: a restored swarm lacks the notes that are younger than its backup, and an engine that
   * has joined again lacks all. A worker that reboots gets the present node script, which hides its
   * age.
   */
  Optional<Contents> replace(Contents old) {
    if (nodes.isEmpty()) {
      return Optional.of(old);
    }
    if (old.node().isEmpty()) {
      return wanted;
    }
    Names files = old.sources().without(it -> isCache(it, old));
    boolean isUnnoted = old.isUnnoted() || !nodes.contains(old.node());
    if (files.equals(Names.NONE) && !isUnnoted) {
      return wanted;
    }
    return Optional.of(
        new Contents(
            old.instance(),
            wanted.orElse(old).node(),
            old.services().plus(wanted.map(Contents::services).orElse(Names.NONE)),
            files.plus(wanted.map(Contents::sources).orElse(Names.NONE)),
            isUnnoted));
  }

  private boolean isCache(String source, Contents disk) {
    return services.stream()
        .anyMatch(it -> disk.services().list().contains(it.name()) && it.usesAsCache(source));
  }

  /** Returns a text that changes when the disk may need another mark. */
  String fingerprint() {
    return wanted.map(Contents::toString).orElse("none") + nodes;
  }
}
