package dev.apiarist.node.lifecycle;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Surge;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.cluster.change.Removal;
import dev.apiarist.cluster.change.UnfinishedWork;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.node.DataPinner;
import dev.apiarist.node.DiskKeeper;
import dev.apiarist.node.SpotInterruptionHandler;
import dev.apiarist.node.surge.ServiceEvacuator;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.Quorum;
import dev.apiarist.store.ControllerMemory.Kind;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.JournalWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Removes a node from the swarm: demotes it, cordons it, moves its tasks, drains it and removes it.
 * Each call performs the next step. Steps that are already done are skipped.
 */
public record NodeDrainer(ClusterClients clients, ServiceEvacuator evacuator) {
  /** Since when a rolling update has delayed the drain of a node. */
  private static final Kind<Instant> DRAIN_DELAYED = Kind.since("SETTLING", Duration.ofHours(1));

  public sealed interface Stage {}

  /** The node is removed, maybe with missing replicas or an engine that was already down. */
  public record Removed(Optional<String> remark) implements Stage {}

  /** The node is not removed yet; the next call continues. */
  public sealed interface Unfinished extends Stage {
    String reason();
  }

  public record InProgress(String reason) implements Unfinished {}

  public record Blocked(String reason) implements Unfinished {}

  /** How long a drain waits for rolling updates to finish. */
  private static final Duration UPDATE_TIMEOUT = Duration.ofMinutes(3);

  /**
   * Performs the next step.
   *
   * @param machine the instance ID. For machines that Apiarist did not launch, the node ID
   * @param terminated whether AWS reports the instance as terminated. Then the node is removed as
   *     soon as a leader answers, whatever state Swarm shows
   * @param connected why a worker must not be drained yet: the load balancer still uses it
   */
  public Stage step(
      ClusterState state,
      Node node,
      String machine,
      boolean terminated,
      Optional<String> connected) {
    // Swarm refuses to demote a manager that is no Raft member, such as one lost before a restore,
    // but it removes the node (moby/swarmkit manager/controlapi/node.go).
    if (node.manager().isPresent() || (node.role() == Node.Role.MANAGER && !terminated)) {
      return new ManagerDemotion(clients, state, machine, terminated)
          .step(node, it -> whyNotDemote(state, it, machine, terminated));
    }
    if (terminated || node.state() == Node.State.DOWN) {
      keepDiskAndRemove(state, node);
      return new Removed(Optional.of("it had died, or its machine was off"));
    }
    return node.isReady()
        ? drain(state, node, machine, connected)
        : new InProgress("its node is " + node.state());
  }

  private static Optional<String> whyNotDemote(
      ClusterState state, Node node, String machine, boolean terminated) {
    int desired = desiredManagers(state, machine);
    return !terminated && isLastOwnManager(state, node) && desired > 0
        ? Optional.of("Apiarist cannot reach another of the cluster's managers yet")
        : Quorum.whyNotRemove(state.nodes(), node, terminated, desired);
  }

  /** The managers of an existing swarm count for the quorum, but the functions cannot call them. */
  private static boolean isLastOwnManager(ClusterState state, Node node) {
    return node.instance().isPresent()
        && state.isQuorumShared()
        && state.nodes().stream()
            .filter(other -> other.isReachableManager() && other.instance().isPresent())
            .allMatch(other -> other.id().equals(node.id()));
  }

  /**
   * Returns the desired number of managers. One manager is enough only if another one is in
   * service, because the launch of a successor may still be abandoned, or if the cluster is being
   * deleted.
   */
  private static int desiredManagers(ClusterState state, String leaving) {
    List<Group> groups =
        state.groups().stream().filter(group -> group.role() == Node.Role.MANAGER).toList();
    boolean anotherInService =
        groups.stream()
            .flatMap(group -> group.members().stream())
            .anyMatch(member -> member.isInService() && !member.instance().value().equals(leaving));
    int desired = groups.stream().mapToInt(Group::desired).sum();
    return anotherInService || desired == 0 ? desired : Math.max(2, desired);
  }

  /** Sets a node to Drain once its tasks run elsewhere. Later calls remove the empty node. */
  private Stage drain(ClusterState state, Node node, String machine, Optional<String> connected) {
    if (node.availability() != Node.Availability.DRAIN) {
      JournalWriter journal = clients.journalWriter(DecisionKind.CONTROLLER);
      if (new DataPinner(journal, clients.clock()).pinBeforeDrain(state, node)) {
        return new InProgress("its services are being pinned to their data");
      }
      Optional<String> before =
          evacuator
              .step(state, node, machine, connected.isPresent())
              .or(
                  () ->
                      SpotInterruptionHandler.isInterrupted(state, machine)
                          ? Optional.empty()
                          : runningUpdates(state, node))
              .or(() -> connected);
      if (before.isPresent()) {
        return new InProgress(before.get());
      }
      clients
          .journalWriter(DecisionKind.LEAVE)
          .record(
              ServiceEvacuator.subject(node, machine),
              Outcome.DONE,
              "it is draining its node",
              Map.of("node", node.id().value(), "availability", node.availability().word()));
      state.change(node, NodeChange.availability(Node.Availability.DRAIN));
      return new InProgress("its node is being drained");
    }
    return connected
        .<Stage>map(InProgress::new)
        .orElseGet(() -> removeWhenEmpty(state, node, machine));
  }

  /** Removes a drained node once its tasks have ended, and their replacements have started. */
  private Stage removeWhenEmpty(ClusterState state, Node node, String machine) {
    List<UnfinishedWork> work = state.unfinishedWork(node);
    Optional<UnfinishedWork> job = work.stream().filter(UnfinishedWork::isLongJob).findFirst();
    if (job.isPresent()) {
      return new InProgress(describe(job.get(), SpotInterruptionHandler.deadline(state, machine)));
    }
    Instant soon = clients.now().plus(Surge.TIMEOUT);
    List<UnfinishedWork> late =
        work.stream().filter(it -> it.task().awaitsNextRun() && it.until().isAfter(soon)).toList();
    long remaining =
        state.tasks().stream().filter(task -> isUnfinishedOn(task, node)).count() - late.size();
    if (remaining > 0) {
      return new InProgress(
          remaining + (remaining == 1 ? " task is" : " tasks are") + " still on the node");
    }
    Set<String> starting = new TreeSet<>();
    Map<String, Long> missing = new TreeMap<>();
    for (Service service : state.services()) {
      List<Task> own = state.tasksOf(service);
      if (service.mode() == Service.Mode.REPLICATED
          && !service.isOneOff()
          && own.stream().anyMatch(task -> isAssignedTo(task, node))) {
        long running =
            own.stream()
                .filter(it -> it.isRunning() || (it.awaitsNextRun() && service.mayRepeat()))
                .count();
        if (running < service.replicas().orElse(0)) {
          missing.put(service.name(), service.replicas().orElse(0) - running);
          if (own.stream().anyMatch(task -> isStartingElsewhere(task, node))) {
            starting.add(service.name());
          }
        }
      }
    }
    if (!starting.isEmpty() && !hasWaitedLongEnough(node)) {
      return new InProgress("replacements are starting for " + String.join(", ", starting));
    }
    keepDiskAndRemove(state, node);
    List<String> remarks = new ArrayList<>();
    if (!missing.isEmpty()) {
      String cause = starting.isEmpty() ? ", with no place for them: " : ": ";
      remarks.add("replicas are missing" + cause + missing);
    }
    late.forEach(it -> remarks.add(it.describeLoss()));
    return new Removed(remarks.stream().distinct().reduce((some, next) -> some + "; " + next));
  }

  private static String describe(UnfinishedWork job, Optional<Instant> interruption) {
    return interruption
        .filter(job.until()::isAfter)
        .map(end -> new UnfinishedWork(job.task(), job.service(), end))
        .map(it -> it.describe() + ". EC2 then takes the Spot instance back")
        .orElse(job.describe() + ". It is cut short if the instance ends first");
  }

  /**
   * Whether a removal has waited long enough for replacements in its last step. The wait is
   * limited, because a crash loop may always have a starting task.
   */
  private boolean hasWaitedLongEnough(Node node) {
    return Removal.of(node)
        .filter(it -> it.step() == Removal.Step.TERMINATE)
        .filter(it -> it.stepSince().plus(Surge.TIMEOUT).isBefore(clients.now()))
        .isPresent();
  }

  /** Whether a task is a replacement on another node that is starting or not scheduled yet. */
  private static boolean isStartingElsewhere(Task task, Node node) {
    return !isAssignedTo(task, node)
        && task.isDesired()
        && task.state().compareTo(Task.State.RUNNING) < 0
        && !task.hasNoSuitableNode();
  }

  private static boolean isUnfinishedOn(Task task, Node node) {
    return isAssignedTo(task, node) && !task.hasEnded();
  }

  private static boolean isAssignedTo(Task task, Node node) {
    return task.node().equals(Optional.of(node.id()));
  }

  /**
   * Returns the rolling updates to wait for. An update counts tasks stopped by a drain as failures
   * and pauses half-way, so the node is only cordoned while one runs there, for a limited time.
   */
  private static Optional<String> runningUpdates(ClusterState state, Node node) {
    Set<ServiceId> here =
        state.tasks().stream()
            .filter(task -> isUnfinishedOn(task, node))
            .map(Task::service)
            .collect(Collectors.toSet());
    String updated =
        state.services().stream()
            .filter(service -> here.contains(service.id()))
            .filter(service -> service.updateStatus() == Service.UpdateStatus.IN_PROGRESS)
            .map(Service::name)
            .sorted()
            .collect(Collectors.joining(", "));
    return updated.isEmpty()
            || state.memory().age(DRAIN_DELAYED, node.id().value()).compareTo(UPDATE_TIMEOUT) >= 0
        ? Optional.empty()
        : Optional.of("a rolling update is in progress: " + updated);
  }

  /** Removes a node once its disk is safe, because the notes of its data go with the node. */
  void keepDiskAndRemove(ClusterState state, Node node) {
    node.instance().ifPresent(new DiskKeeper(clients, state)::keepIfNeeded);
    remove(state, node);
  }

  /**
   * Removes a node from the swarm. A node that is not Down needs force, because its empty engine
   * may still run.
   */
  static void remove(ClusterState state, Node node) {
    state.swarm().removeNode(node.id(), node.state() != Node.State.DOWN);
  }
}
