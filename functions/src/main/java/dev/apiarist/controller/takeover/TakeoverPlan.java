package dev.apiarist.controller.takeover;

import static java.util.Comparator.comparing;

import dev.apiarist.autoscaling.stay.RemovalCheck;
import dev.apiarist.autoscaling.stay.RemovalCheck.Blocker;
import dev.apiarist.autoscaling.stay.RemovalPurpose;
import dev.apiarist.autoscaling.stay.RemovalRules;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.change.Removal;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.port.EngineCompatibility;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.snapshot.ClusterSnapshot;
import dev.apiarist.store.Takeover;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a takeover does with each requested node, and why some stay. The command shows this plan
 * before anything changes, and the controller follows it.
 *
 * @param entries in the order of work: a node that is leaving first, then unreachable managers,
 *     which keep all others from being demoted; the leader last
 */
public record TakeoverPlan(List<Entry> entries) {
  /** What happens to a node. A manager that is removed is demoted when its tasks have moved. */
  public enum Action {
    REMOVE,
    DEMOTE,
    KEEP
  }

  /**
   * One requested node.
   *
   * @param reasons why the node stays in the swarm, or stays a manager, against the request
   */
  public record Entry(Node node, Action action, List<Blocker> reasons) {}

  public static TakeoverPlan of(ClusterSnapshot snapshot, Takeover.Request request) {
    return new Draft(snapshot, request, false).plan();
  }

  /** Returns the plan for a request that is not written yet. It tries rolled-back nodes again. */
  public static TakeoverPlan ofNewRequest(ClusterSnapshot snapshot, Takeover.Request request) {
    return new Draft(snapshot, request, true).plan();
  }

  /** Returns why a node must stay although a takeover has begun to remove it. */
  public static Optional<String> whyStay(ClusterState state, Node node) {
    Optional<Takeover.Request> request =
        Takeover.running(state.memory())
            .map(Takeover::request)
            .filter(it -> it.remove().contains(node.id().value()));
    return request.isEmpty()
        ? Optional.of("its takeover is no longer requested")
        : of(state.takeoverSnapshot(), request.get()).reasons(node.id()).stream()
            .map(Blocker::why)
            .findFirst()
            .or(() -> whyManagerStays(state, node));
  }

  /** The node has not failed, so the takeover tries again when the cluster has its managers. */
  private static Optional<String> whyManagerStays(ClusterState state, Node node) {
    Instant now = state.takeoverSnapshot().takenAt();
    return node.manager().isPresent() && Removal.of(node).filter(it -> it.isHeldUp(now)).isPresent()
        ? NodeTakeover.missingManagers(state)
        : Optional.empty();
  }

  public boolean removes(NodeId node) {
    return entries.stream().anyMatch(it -> it.node.id().equals(node) && it.action == Action.REMOVE);
  }

  /** Returns the reasons of a node; none if it was not requested. */
  public List<Blocker> reasons(NodeId node) {
    return entries.stream()
        .filter(it -> it.node.id().equals(node))
        .flatMap(it -> it.reasons.stream())
        .toList();
  }

  /** Returns {@code managers.count}. During an upgrade, the desired capacity is higher. */
  static int configuredManagers(List<Group> groups) {
    return groups.stream()
        .filter(group -> group.role() == Node.Role.MANAGER)
        .mapToInt(Group::min)
        .sum();
  }

  /** Begins with all that was requested, and keeps more and more nodes. */
  private static final class Draft {
    private final ClusterSnapshot snapshot;
    private final Takeover.Request request;
    private final boolean isNew;
    private final Set<String> removed;
    private final Set<String> demoted;
    private final Optional<String> olderManager;
    private final Optional<String> whyNoEdits;
    private final Map<NodeId, Entry> entries = new LinkedHashMap<>();

    Draft(ClusterSnapshot snapshot, Takeover.Request request, boolean isNew) {
      this.isNew = isNew;
      this.snapshot = snapshot;
      this.request = request;
      this.removed = Set.copyOf(request.remove());
      this.demoted = Set.copyOf(request.demote());
      this.olderManager = EngineCompatibility.olderManager(snapshot.swarm().nodes());
      this.whyNoEdits = EngineCompatibility.whyNoEdits(snapshot.swarm().nodes());
    }

    TakeoverPlan plan() {
      RemovalRules rules = new RemovalRules(snapshot);
      RemovalCheck check = rules.check();
      snapshot.swarm().nodes().stream()
          .filter(it -> isRemoved(it) || demoted.contains(it.id().value()))
          .sorted(
              comparing((Node it) -> Removal.of(it).isEmpty())
                  .thenComparing(it -> it.manager().isEmpty() || it.isReachableManager())
                  .thenComparing(Node::isLeader))
          .forEach(node -> entries.put(node.id(), alone(node, rules)));
      keepLastManager();
      // Two nodes that can take each other's tasks cannot both leave.
      for (Entry entry : List.copyOf(entries.values()).reversed()) {
        List<Blocker> pinned =
            isRemoved(entry.node) && !request.force()
                ? check.pinnedAfter(entry.node, this::afterwards)
                : List.of();
        if (!pinned.isEmpty()) {
          add(entry, entry.action == Action.REMOVE ? Action.KEEP : entry.action, pinned);
        }
      }
      return new TakeoverPlan(List.copyOf(entries.values()));
    }

    private boolean isRemoved(Node node) {
      return removed.contains(node.id().value());
    }

    private Entry alone(Node node, RemovalRules rules) {
      List<Blocker> reasons = new ArrayList<>();
      if (isRemoved(node)) {
        rules.reasonsToStay(node, RemovalPurpose.TAKEOVER).stream()
            .filter(this::holds)
            .forEach(reasons::add);
      }
      Optional<Blocker> version = olderEngine(node);
      version.ifPresent(reasons::add);
      if (isRemoved(node) && reasons.isEmpty()) {
        return new Entry(node, Action.REMOVE, List.of());
      }
      // After a failure, its tasks may work only on a manager.
      if (!demoted.contains(node.id().value())
          || version.isPresent()
          || reasons.stream().anyMatch(Blocker::isFailure)) {
        return new Entry(node, Action.KEEP, reasons);
      }
      Optional<Blocker> needed =
          Optional.of(node)
              .filter(it -> it.role() == Node.Role.MANAGER)
              .flatMap(rules.check()::demotionBlocker)
              .filter(this::holds);
      // Its remedy is a removal, which the other reasons forbid.
      needed.filter(_ -> reasons.isEmpty()).ifPresent(reasons::add);
      return new Entry(node, needed.isPresent() ? Action.KEEP : Action.DEMOTE, reasons);
    }

    private boolean holds(Blocker reason) {
      return reason.holdsAgainstRequests() ? !request.force() : !isNew;
    }

    /** A surge edits services, and any manager of the cluster may follow a demoted leader. */
    private Optional<Blocker> olderEngine(Node node) {
      Optional<String> why =
          node.role() == Node.Role.MANAGER ? olderManager : whyNoEdits.filter(_ -> isRemoved(node));
      return why.map(
          it ->
              new Blocker(
                  Blocker.Kind.PINNED,
                  Optional.empty(),
                  it,
                  "set image.docker to the swarm's version, deploy, and run ./apiarist upgrade"));
    }

    /**
     * With an even number of managers, a swarm survives no more losses than with one less. The
     * choice is a manager whose node stays anyway, or else the leader.
     */
    private void keepLastManager() {
      int inCluster = configuredManagers(snapshot.groups());
      List<Entry> others =
          snapshot.swarm().nodes().stream()
              .filter(it -> it.isReachableManager() && it.role() == Node.Role.MANAGER)
              .filter(it -> it.instance().isEmpty())
              .map(it -> entries.getOrDefault(it.id(), new Entry(it, Action.KEEP, List.of())))
              .toList();
      if (inCluster % 2 == 1 || others.stream().anyMatch(it -> it.action == Action.KEEP)) {
        return;
      }
      Blocker even =
          new Blocker(
              Blocker.Kind.PINNED,
              Optional.empty(),
              "it is your last manager, and Apiarist's %d would be an even number without it"
                  .formatted(inCluster),
              "set managers.count to %d, and deploy".formatted(inCluster + 1));
      others.stream()
          .max(
              comparing((Entry it) -> Removal.of(it.node).isEmpty())
                  .thenComparing(it -> it.action == Action.DEMOTE)
                  .thenComparing(it -> it.node.isLeader())
                  .thenComparing(it -> it.node.id().value()))
          .ifPresent(last -> add(last, Action.KEEP, List.of(even)));
    }

    private Optional<Node> afterwards(Node node) {
      Entry entry = entries.get(node.id());
      return switch (entry == null ? Action.KEEP : entry.action) {
        case REMOVE -> Optional.empty();
        case DEMOTE -> Optional.of(node.asWorker());
        case KEEP -> Optional.of(node);
      };
    }

    private void add(Entry entry, Action action, List<Blocker> reasons) {
      List<Blocker> all =
          Stream.concat(entry.reasons.stream(), reasons.stream()).distinct().toList();
      entries.put(entry.node.id(), new Entry(entry.node, action, all));
    }
  }
}
