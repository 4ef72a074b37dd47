package dev.apiarist.node;

import static dev.apiarist.store.ControllerMemory.CLUSTER;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.KeptDisk;
import dev.apiarist.cluster.group.KeptDisk.Contents;
import dev.apiarist.cluster.port.NodeDisks.RootDisk;
import dev.apiarist.data.NodeData;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.Guard;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.ControllerMemory.Kind;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Makes the disk of a node with data outlive its instance. It does so beforehand, because EC2 also
 * terminates instances without asking, and while the functions are down.
 *
 * <p>A disk is marked before it is kept, and unmarked after it is given up, so that no kept disk
 * lacks its mark. The controller's memory only saves calls.
 */
public final class DiskKeeper {
  /** By instance: the fingerprint for which its disk is set; empty text while that is in doubt. */
  public static final Kind<String> MARKED = Kind.text("DISK_MARKED", Duration.ofDays(1), "for");

  /**
   * The cluster had no service with data when it was last seen, or a leaving instance had no data
   * when it stopped taking tasks.
   */
  private static final Kind<Boolean> WITHOUT_DATA =
      Kind.present("WITHOUT_DATA", Duration.ofDays(365));

  /** Each takes three calls, and after an update of Apiarist all workers may be due at once. */
  private static final int MOST_IN_A_PASS = 25;

  private final ClusterClients clients;
  private final ClusterState state;
  private final ControllerMemory memory;
  private @Nullable List<KeptDisk> disks;
  private @Nullable Map<InstanceId, List<Node>> nodes;

  private record Change(InstanceId instance, DiskMark mark) {}

  public DiskKeeper(ClusterClients clients, ClusterState state) {
    this.clients = clients;
    this.state = state;
    this.memory = state.memory();
  }

  /** Keeps the disks of all nodes with data, and gives up those whose files have become caches. */
  public void reconcile(Guard guard) {
    List<Change> changes = new ArrayList<>();
    for (Group group : state.groups()) {
      for (Group.Member member : group.members()) {
        DiskMark mark = markOf(group, member.instance());
        noteLeaving(member, mark);
        if (isDue(member.instance(), mark)) {
          changes.add(new Change(member.instance(), mark));
        }
      }
    }
    memory.retain(WITHOUT_DATA, it -> it.equals(CLUSTER) || state.isMember(new InstanceId(it)));
    setWithoutData(
        CLUSTER,
        changes.stream().allMatch(it -> it.mark().wanted().isEmpty())
            && state.swarmState().unreadable().isEmpty()
            && state.services().stream().noneMatch(NodeData::isWrittenBy));
    changes.sort(Comparator.comparing(it -> !it.mark().hasNotedData()));
    if (changes.size() > MOST_IN_A_PASS) {
      state.inProgress().put("disks", changes.size() + " disks have to be marked");
    }
    changes.stream().limit(MOST_IN_A_PASS).forEach(it -> applyAlone(it, guard));
  }

  /** Keeps the disks of instances that this pass is about to terminate, if they have data. */
  public void keepBeforeForcedTerminations(Guard guard) {
    if (isClusterWithoutData()) {
      return;
    }
    for (Group group : state.groups()) {
      for (Group.Member member : group.members()) {
        InstanceId instance = member.instance();
        if (!member.isLaunching()
            && !member.isTerminating()
            && (group.max() == 0
                || SpotInterruptionHandler.isInterrupted(state, instance.value()))) {
          guard.run(Subject.of(instance), () -> keepIfNeeded(instance));
        }
      }
    }
  }

  /**
   * Keeps the disk of an instance that has or may have data. Call it before the instance's node is
   * removed with its notes, and before its termination hook is completed.
   *
   * @throws DependencyException if the disk is needed, and not kept
   */
  public void keepIfNeeded(InstanceId instance) {
    for (Group group : state.groups()) {
      if (group.member(instance).isPresent()) {
        markOrUnknown(group, instance)
            .filter(mark -> mark.wanted().isPresent() && isDue(instance, mark))
            .ifPresent(mark -> apply(instance, mark));
      }
    }
  }

  /** Keeps the disk of an instance that the swarm does not know, and returns whether it is kept. */
  public boolean keepUnknown(InstanceId instance) {
    apply(instance, DiskMark.unknown(instance));
    return !memory.get(MARKED, instance.value()).orElse("").isEmpty();
  }

  private Optional<DiskMark> markOrUnknown(Group group, InstanceId instance) {
    try {
      return Optional.of(markOf(group, instance));
    } catch (DependencyException failed) {
      if (!failed.code().managersUnreachable()) {
        throw failed;
      }
      state.managersUnreachable(failed);
      return mayHaveUnknownData(instance)
          ? Optional.of(DiskMark.unknown(instance))
          : Optional.empty();
    }
  }

  /** Whether that is known. Services may have been deployed while the controller did not run. */
  private boolean isClusterWithoutData() {
    return memory.has(ClusterState.MINUTE_DONE, CLUSTER) && memory.has(WITHOUT_DATA, CLUSTER);
  }

  private boolean mayHaveUnknownData(InstanceId instance) {
    if (memory.has(MARKED, instance.value())) {
      return memory.get(MARKED, instance.value()).orElse("").isEmpty();
    }
    return !isClusterWithoutData()
        && !memory.has(WITHOUT_DATA, instance.value())
        && clients.directory().hasKnownManagers();
  }

  private DiskMark markOf(Group group, InstanceId instance) {
    NodeData data = new NodeData(state.swarmState(), clients.now());
    return DiskMark.of(instance, group, nodesOf(instance), data);
  }

  private List<Node> nodesOf(InstanceId instance) {
    if (nodes == null) {
      Map<InstanceId, List<Node>> found = new HashMap<>();
      for (Node node : state.swarmState().nodes()) {
        node.instance()
            .ifPresent(it -> found.computeIfAbsent(it, _ -> new ArrayList<>()).add(node));
      }
      nodes = found;
    }
    return nodes.getOrDefault(instance, List.of());
  }

  /** When a cluster is deleted, the managers may be gone before the last worker. */
  private void noteLeaving(Group.Member member, DiskMark mark) {
    setWithoutData(
        member.instance().value(),
        member.isTerminating()
            && mark.wanted().isEmpty()
            && nodesOf(member.instance()).stream()
                .allMatch(node -> node.availability() != Node.Availability.ACTIVE));
  }

  private void setWithoutData(String subject, boolean isWithoutData) {
    if (isWithoutData) {
      memory.put(WITHOUT_DATA, subject, true);
    } else {
      memory.forget(WITHOUT_DATA, subject);
    }
  }

  private boolean isDue(InstanceId instance, DiskMark mark) {
    Optional<String> last = memory.get(MARKED, instance.value());
    if (mark.wanted().isEmpty()
        && (last.isEmpty() || (mark.nodes().isEmpty() && !last.get().isEmpty()))) {
      return false;
    }
    return !last.equals(Optional.of(mark.fingerprint())) && !state.isTerminated(instance);
  }

  /** EC2 may fail for one zone only, which must not hold up the disks of the others. */
  private void applyAlone(Change change, Guard guard) {
    Subject subject = Subject.of(change.instance());
    try {
      guard.run(subject, () -> apply(change.instance(), change.mark()));
    } catch (DependencyException failed) {
      if (failed.code() != ErrorCode.CLOUD_UNAVAILABLE
          || state.instance(change.instance()).isPresent()) {
        throw failed;
      }
    }
  }

  /** Writes also what seems to be set already, because EC2's reads lag behind its writes. */
  private void apply(InstanceId instance, DiskMark mark) {
    memory.put(MARKED, instance.value(), "");
    RootDisk root = clients.disks().rootOf(instance).orElse(null);
    if (root == null) {
      return;
    }
    Optional<KeptDisk> old = disks().stream().filter(it -> it.id().equals(root.id())).findFirst();
    Optional<Contents> next =
        old.map(it -> mark.replace(it.contents()))
            .orElse(mark.wanted())
            .or(() -> old.filter(KeptDisk::hasKeepTag).map(KeptDisk::contents));
    if (next.isPresent()) {
      clients.disks().mark(root.id(), next.get());
      if (root.isDeletedOnTermination()) {
        record(instance, root, "its disk will outlive it: " + why(next.get()));
      }
      clients.disks().setDeleteOnTermination(instance, root, false);
      memory.put(MARKED, instance.value(), mark.fingerprint());
      return;
    }
    if (!mark.nodes().isEmpty()) {
      clients.disks().setDeleteOnTermination(instance, root, true);
      record(instance, root, "its disk will be deleted with it: its node has no data");
      clients.disks().unmark(root.id());
    }
    memory.forget(MARKED, instance.value());
  }

  private List<KeptDisk> disks() {
    if (disks == null) {
      disks = clients.disks().list();
    }
    return disks;
  }

  private static String why(Contents contents) {
    if (contents.hasNotedData()) {
      return "it has data of " + String.join(", ", contents.services().list());
    }
    return contents.node().isEmpty()
        ? "the managers do not answer or do not know it, so it may have data"
        : "it may have data that Apiarist has not noted";
  }

  private void record(InstanceId instance, RootDisk disk, String reason) {
    clients
        .journalWriter(DecisionKind.VOLUME)
        .record(Subject.of(instance), Outcome.DONE, reason, Map.of("disk", disk.id()));
  }
}
