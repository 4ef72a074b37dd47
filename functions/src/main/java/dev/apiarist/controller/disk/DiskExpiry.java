package dev.apiarist.controller.disk;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.TaskTemplate.Mount;
import dev.apiarist.cluster.change.DataPin;
import dev.apiarist.cluster.group.KeptDisk;
import dev.apiarist.data.DataNote;
import dev.apiarist.data.NodeData;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Decides whether a kept disk is deleted, and when. */
final class DiskExpiry {
  /** How long a disk stays after it was first seen detached. */
  static final Duration RETENTION = Duration.ofDays(14);

  /** The least time between the alarm and the deletion of a disk with noted data. */
  static final Duration NOTICE = Duration.ofDays(3);

  private final SwarmState swarm;
  private final Instant now;
  private final Set<String> nodesOfDisks;
  private final Set<String> livingSources;

  sealed interface Fate {}

  /** The disk is not deleted while this reason holds. */
  record Stays(String reason) implements Fate {}

  /**
   * The disk is deleted.
   *
   * @param needsAlarm whether the time has come to announce that
   */
  record Expires(Instant at, boolean needsAlarm) implements Fate {}

  DiskExpiry(SwarmState swarm, List<KeptDisk> disks, Instant now) {
    this.swarm = swarm;
    this.now = now;
    this.nodesOfDisks = disks.stream().map(it -> it.contents().node()).collect(Collectors.toSet());
    NodeData data = new NodeData(swarm, now);
    this.livingSources =
        swarm.nodes().stream()
            // A node that is Down may be dead, and its notes stay until it is removed.
            .filter(Node::isReady)
            .flatMap(node -> data.on(node).stream())
            .map(DataNote::source)
            .collect(Collectors.toSet());
  }

  /** Returns the node to which a service is pinned, if the swarm no longer has it. */
  static Optional<NodeId> lostNode(Service service, SwarmState swarm) {
    return DataPin.byAnyone(service)
        .filter(pin -> pin.nodeAmong(swarm.nodes()).isEmpty())
        .flatMap(DataPin::node);
  }

  Fate decide(KeptDisk disk) {
    if (disk.hasKeepTag()) {
      return new Stays("it has the tag " + KeptDisk.KEEP_TAG);
    }
    if (disk.attachedTo().isPresent()) {
      return new Stays("it is attached to " + disk.attachedTo().get());
    }
    List<String> waiting =
        swarm.services().stream()
            .filter(service -> waitsFor(service, disk.contents()))
            .map(Service::name)
            .sorted()
            .toList();
    if (!waiting.isEmpty()) {
      String verb = waiting.size() == 1 ? " waits" : " wait";
      return new Stays(String.join(", ", waiting) + verb + " for it");
    }
    if (!swarm.unreadable().isEmpty()) {
      return new Stays("a part of the swarm cannot be read, so a service may wait for it");
    }
    Instant end = disk.detachedAt().orElse(now).plus(RETENTION);
    if (!disk.contents().hasNotedData() || now.isBefore(end.minus(NOTICE))) {
      return new Expires(end, false);
    }
    Instant afterNotice = disk.announcedAt().orElse(now).plus(NOTICE);
    return new Expires(afterNotice.isAfter(end) ? afterNotice : end, true);
  }

  private boolean waitsFor(Service service, KeptDisk.Contents disk) {
    Optional<String> pinned = DataPin.byAnyone(service).flatMap(DataPin::node).map(NodeId::value);
    if (pinned.equals(Optional.of(disk.node()))) {
      return true;
    }
    if (disk.node().isEmpty()) {
      // The disk can be that of any lost node which has no other.
      return lostNode(service, swarm).filter(it -> !nodesOfDisks.contains(it.value())).isPresent();
    }
    return NodeData.isWrittenBy(service)
        && service.localData().stream()
            .anyMatch(it -> mayHave(disk, it) && !livingSources.contains(it.source()));
  }

  /** Earlier versions noted no bind mounts, so the disks of their workers may have any folder. */
  private static boolean mayHave(KeptDisk.Contents disk, Mount mount) {
    return disk.sources().mayInclude(mount.source())
        || (disk.isUnnoted() && mount.kind() == Mount.Kind.FOLDER);
  }
}
