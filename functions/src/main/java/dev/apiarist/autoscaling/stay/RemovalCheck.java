package dev.apiarist.autoscaling.stay;

import dev.apiarist.autoscaling.forecast.LeavingNodes;
import dev.apiarist.autoscaling.forecast.PlanningContext;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskSpecRevision;
import dev.apiarist.scheduler.Constraint;
import dev.apiarist.scheduler.SimulationResult;
import dev.apiarist.scheduler.SimulationRuns;
import dev.apiarist.snapshot.ClusterSnapshot;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds what would be lost with a node. The {@link RemovalRules} say which of it keeps the node.
 */
public final class RemovalCheck {
  private final PlanningContext context;
  private final EvictionBlockers blockers;

  /**
   * A reason why a node must stay.
   *
   * @param service empty if the reason is the node's own
   * @param why a clause that calls the node "it", such as {@code db has a local volume on it}
   * @param remedy what the operator can do so that the node may leave
   */
  public record Blocker(Kind kind, Optional<ServiceId> service, String why, String remedy) {
    /** The kinds, the gravest first. */
    public enum Kind {
      /** The node or a service on it has the label {@code apiarist.protect}. */
      PROTECTED,
      /** Files would be lost with the node, or may be. */
      DATA,
      /** Swarm would not start one of its tasks again. */
      NOT_RESTARTED,
      /** A scheduled job runs on it. A removal that can be rolled back waits for its end. */
      RUN,
      /** A service needs this node, or a node that no group launches. */
      PINNED,
      /** It runs the last tasks that work, because a release has failed. */
      FAILED_RELEASE,
      /** A removal was rolled back. */
      ROLLBACK,
      /** The other nodes have rejected its tasks. Only plans have this reason. */
      REJECTED
    }

    Blocker(Kind kind, Service service, String why, String remedy) {
      this(kind, Optional.of(service.id()), why, remedy);
    }

    /** Whether it also holds against requests and alerts, not only against Apiarist's choice. */
    public boolean holdsAgainstRequests() {
      return RemovalPurpose.REQUEST.heeds(RemovalLimit.of(kind));
    }

    /** Whether an upgrade or a takeover that skips the node has failed. */
    public boolean isFailure() {
      return kind == Kind.FAILED_RELEASE || kind == Kind.ROLLBACK;
    }

    /** Returns the reason with its remedy. */
    public String describe() {
      return why + ": " + remedy;
    }
  }

  /** For nodes that Apiarist launched. It expects that a new node is like the one it replaces. */
  public RemovalCheck(SwarmState swarm, Instant now) {
    this(PlanningContext.of(swarm, now));
  }

  /**
   * For all nodes. The snapshot's groups show which tasks a new node could run, and its ended tasks
   * show where services have left data.
   */
  public RemovalCheck(ClusterSnapshot snapshot) {
    this(new PlanningContext(snapshot, SimulationRuns.DEFAULT));
  }

  RemovalCheck(PlanningContext context) {
    this.context = context;
    this.blockers = new EvictionBlockers(context);
  }

  /**
   * Returns all reasons why a node must stay, the gravest first. Only data and protection keep a
   * Down node, so nothing else holds up its repair.
   */
  public List<Blocker> blockers(Node node) {
    return blockers.all(node);
  }

  public EvictionBlockers evictionBlockers() {
    return blockers;
  }

  /** Returns the first reason that holds against a removal which waits for the node's runs. */
  public Optional<Blocker> blockerAfterRuns(Node node) {
    return blockers(node).stream().filter(it -> it.kind() != Blocker.Kind.RUN).findFirst();
  }

  /** Returns the scheduled jobs for whose runs the node's removal waits. */
  public List<Service> awaitedJobs(Node node) {
    return blockers.awaitedJobs(node.id());
  }

  /**
   * Returns the names of the services with local data that could ever have run on a node. Swarm's
   * history is short, and a global service may be no agent, so a node without a reason to stay may
   * still have their files.
   */
  public List<String> servicesThatMayHaveData(Node node) {
    return blockers.data.possibleOwners(node);
  }

  /**
   * Returns the services that need a node which Apiarist did not launch, when other nodes change.
   *
   * @param afterwards what becomes of another node; empty if it leaves
   */
  public List<Blocker> pinnedAfter(Node node, Function<Node, Optional<Node>> afterwards) {
    return blockers.pinnedAfter(node, afterwards);
  }

  /**
   * Returns the services that may have run on a node which is drained. Swarm keeps only the last
   * few tasks of a slot, so rejected tasks soon displace the one that ran there.
   */
  public Set<ServiceId> servicesThatMayHaveRun(Node node) {
    return context.observed.tasks().stream()
        .filter(task -> isOn(node.id(), task) || task.state() == Task.State.REJECTED)
        .flatMap(task -> context.service(task.service()).stream())
        .filter(service -> Constraint.areMet(node, service.constraints()))
        .map(Service::id)
        .collect(Collectors.toSet());
  }

  /**
   * Returns why a node must keep taking tasks: a service can run only there, or has its data there.
   */
  public Optional<String> whyStayActive(Node node) {
    return blockers(node).stream()
        .filter(it -> it.kind() == Blocker.Kind.DATA && it.service().isPresent())
        .map(Blocker::why)
        .findFirst()
        .or(() -> blockers.pinned.withOnlyHost(node).map(it -> it.name() + " can run only on it"));
  }

  /** Whether a service may have filled a node's disk with data that would keep no other node. */
  public boolean mayHaveFilledDisk(Node node) {
    return !blockers.data.diskFillers(node).isEmpty();
  }

  /** Returns the first of {@link #blockers}. */
  public Optional<Blocker> blocker(Node node) {
    return blockers(node).stream().findFirst();
  }

  /**
   * Returns why a manager must stay one. Swarm stops the tasks whose constraints it no longer meets
   * as a worker (moby/swarmkit {@code manager/orchestrator/constraintenforcer}), and nothing
   * watches whether they start elsewhere.
   */
  public Optional<Blocker> demotionBlocker(Node manager) {
    Node worker = manager.asWorker();
    Predicate<List<String>> needsManager =
        it -> Constraint.areMet(manager, it) && !Constraint.areMet(worker, it);
    Stream<Blocker> reasons =
        blockers(manager).stream()
            .filter(
                it ->
                    it.service()
                        .flatMap(context::service)
                        .map(Service::constraints)
                        .filter(needsManager)
                        .isPresent());
    Stream<Blocker> stopped =
        blockers.tasksOn(manager.id()).stream()
            .filter(task -> task.isActive() && manager.isReady())
            .filter(it -> needsManager.test(it.revision().template().requirements().constraints()))
            .flatMap(task -> context.service(task.service()).stream())
            .filter(service -> !service.isGlobal())
            .map(
                service ->
                    new Blocker(
                        Blocker.Kind.PINNED,
                        service,
                        service.name() + " on it needs a manager, and a demotion would stop it",
                        "name the node in ./apiarist takeover, which moves its tasks first"));
    return Stream.concat(reasons, stopped).findFirst().or(() -> blockers.leaderChange(manager));
  }

  /**
   * Returns a service on the node that may lack room when all leaving nodes are gone. The tasks of
   * a surge have their successors already. A task also lacks room if Swarm may put it on one of the
   * overloaded nodes.
   */
  public Optional<Service> withoutRoom(NodeId node, Predicate<NodeId> isOverloaded) {
    Set<ServiceId> moving =
        context.swarm.tasks().stream()
            .filter(task -> isOn(node, task) && task.isDesired())
            .map(Task::service)
            .collect(Collectors.toSet());
    // Room that has just become free may go to the pending tasks of other services first.
    Map<TaskSpecRevision, Integer> rivals =
        context.swarm.tasks().stream()
            .filter(it -> it.isPending() && it.node().isEmpty() && !moving.contains(it.service()))
            .collect(Collectors.toMap(Task::revision, _ -> 1, Integer::sum, LinkedHashMap::new));
    SimulationResult after =
        context.drained(Set.of(node)).withPendingTasks(rivals).run(context.runs);
    Predicate<ServiceId> overloads =
        id ->
            after.placements().stream()
                .anyMatch(it -> it.nodes(id).stream().anyMatch(isOverloaded));
    return after.groups().stream()
        .filter(result -> moving.contains(result.revision().service()))
        .filter(result -> result.shortfall() > 0 || overloads.test(result.revision().service()))
        .flatMap(result -> context.service(result.revision().service()).stream())
        .filter(service -> service.surge().isEmpty())
        .findFirst();
  }

  /** Whether plans add no node for some tasks, because a dead worker is about to be replaced. */
  public boolean awaitsReplacement() {
    return context.swarm.nodes().stream()
        .filter(context::diedRecently)
        .anyMatch(node -> node.role() == Node.Role.WORKER && node.instance().isPresent());
  }

  /** Returns the leaving nodes that pending tasks need, each with the service of such a task. */
  public Map<NodeId, Service> neededByPendingTasks() {
    return LeavingNodes.neededByPendingTasks(context);
  }

  private static boolean isOn(NodeId node, Task task) {
    return task.node().equals(Optional.of(node));
  }
}
