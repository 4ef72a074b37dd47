package dev.apiarist.controller.repair;

import dev.apiarist.autoscaling.forecast.LeavingNodes;
import dev.apiarist.autoscaling.stay.RemovalCheck;
import dev.apiarist.autoscaling.stay.RemovalPurpose;
import dev.apiarist.autoscaling.stay.RemovalRules;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Node.Availability;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.Activity;
import dev.apiarist.cluster.change.FailingNode;
import dev.apiarist.cluster.change.Gate;
import dev.apiarist.cluster.change.Removal;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.node.NodeFaults;
import dev.apiarist.node.removal.WorkerChooser;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.Doubt;
import dev.apiarist.pass.Purchases.Purpose;
import dev.apiarist.settings.CapacitySettings;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Takes the next step for a worker that is paused for a {@link Fault}: it becomes active again,
 * stays, or is replaced.
 */
record PausedNode(
    ClusterClients clients,
    ClusterState state,
    Group group,
    Node node,
    FailingNode failing,
    Fault fault) {
  /** The time that a plan needs to buy a node for the pending tasks. */
  private static final Duration TIME_TO_PLAN = Duration.ofSeconds(100);

  private static final Duration NEXT_CHANCE = Duration.ofHours(2);

  /** How long a task waits for another node. The paused one may have recovered meanwhile. */
  private static final Duration LONGEST_WAIT = Duration.ofMinutes(15);

  /** Returns the node's problem; empty if it is active again. */
  Optional<String> step() {
    if (Removal.of(node).isPresent()) {
      return problem(
          Removal.isLeaving(node) ? "It is being replaced" : "Its removal is being rolled back");
    }
    RemovalRules rules = NodeFaults.rules(state, clients.now());
    RemovalCheck check = rules.check();
    fault.observe();
    Optional<String> whyCleared = whyCleared();
    Optional<String> whyActivate = whyCleared.or(() -> whyActivateAnyway(rules));
    if (whyActivate.isPresent()) {
      record(
          DecisionKind.CONTROLLER,
          Subject.of(node),
          "it is active again: " + whyActivate.get(),
          Map.of());
      boolean protectsData = whyCleared.isEmpty() && scalesDown() && check.mayHaveFilledDisk(node);
      state.change(node, protectsData ? failing.activateAsSuspect() : FailingNode.activate());
      return Optional.empty();
    }
    return problem(
        whyStay(rules)
            .map("It is paused, and stays: "::concat)
            .orElseGet(() -> "It is paused, and " + replace()));
  }

  private Optional<String> problem(String progress) {
    return Optional.of(fault.describe() + ". " + progress);
  }

  private Optional<String> whyCleared() {
    if (!settings().replaceFailingNodes()) {
      return Optional.of("capacity.replaceFailingNodes is off");
    }
    return fault.whyCleared();
  }

  private Optional<String> whyActivateAnyway(RemovalRules rules) {
    return rules
        .check()
        .whyStayActive(node)
        .or(() -> Optional.of("pending tasks get no other node").filter(_ -> isNeeded()))
        .or(() -> Optional.of("its fault may have passed").filter(_ -> getsAnotherChance(rules)));
  }

  /** A paused node runs no new global task. One that may leave is replaced instead. */
  private boolean getsAnotherChance(RemovalRules rules) {
    return hasPassed(NEXT_CHANCE, failing.since())
        && fault.mayPassUnseen()
        && whyStay(rules).isPresent();
  }

  private boolean scalesDown() {
    return settings().of(group.pool()).scaleDown() == CapacitySettings.ScaleDown.ON;
  }

  /**
   * The tasks of other services may work on it, so they wait only for a node that is on its way.
   */
  private boolean isNeeded() {
    boolean isLaunching = state.groups().stream().anyMatch(Group::awaitsWorkers);
    Predicate<Task> hasWaited =
        task ->
            hasPassed(
                isLaunching || fault.fails(task.service())
                    ? LONGEST_WAIT
                    : TIME_TO_PLAN.multipliedBy(2),
                task.created().isAfter(failing.since()) ? task.created() : failing.since());
    SwarmState active =
        state.swarmState().with(Availability.ACTIVE, it -> it.id().equals(node.id()));
    return LeavingNodes.wouldComeBack(
        active, node.id(), hasWaited.and(Task::isPending), clients.now());
  }

  private Optional<String> whyStay(RemovalRules rules) {
    return rules
        .whyStay(node, RemovalPurpose.FAILING_NODE)
        .map(RemovalCheck.Blocker::describe)
        .or(() -> Optional.of("capacity.scaleDown is not on").filter(_ -> !scalesDown()))
        .or(fault::whyStay);
  }

  private Optional<String> whyFutile() {
    return fault.whyFutile(state.pool(group)).map("stays: "::concat);
  }

  /** Takes the next step of the replacement, and says what the node waits for. */
  private String replace() {
    if (!failing.isReplaced() || isAtMinimum()) {
      return provideSuccessor();
    }
    if (lacksReplacement() || whyFutile().isPresent()) {
      return whyFutile().orElse("waits for a new node");
    }
    return fault
        .whyWait()
        .or(() -> state.gate().whyWait(group.pool()).map(Gate.Wait::why))
        .or(
            () ->
                Optional.of("waits for other changes of nodes")
                    .filter(_ -> state.mustWait(Activity.REPLACEMENT)))
        .or(
            () ->
                new WorkerChooser(clients)
                    .removeFailing(state, group, node)
                    .map(it -> "stays: " + it.why()))
        .orElse("leaves when its tasks have room");
  }

  /** Plans buy no node for tasks without reservations, for the minimum, or beyond the maximum. */
  private String provideSuccessor() {
    if (hasSuccessor() && !isAtMinimum()) {
      state.change(node, failing.asReplaced().pause());
      return "a new node has joined in its place";
    }
    if (hasPassed(TIME_TO_PLAN, failing.since()) && !isLaunching()) {
      if (!settings().of(group.pool()).scaleUp()
          || whyFutile().isPresent()
          || state.purchases().whyNot(state.pool(group), group, 1, Purpose.REPAIR).isPresent()) {
        return whyFutile().orElse("stays: its group cannot get another node now");
      }
      clients
          .capacity()
          .change(
              group,
              locked -> {
                recordPurchase();
                state.purchases().buy(locked, 1, Purpose.REPAIR);
              });
    }
    return "waits for a new node";
  }

  private void recordPurchase() {
    int from = group.desired();
    record(
        DecisionKind.CAPACITY,
        Subject.of(group),
        "it grows from %d to %d: %s %s".formatted(from, from + 1, node.id(), failing.fault()),
        Map.of("from", from, "to", from + 1));
  }

  /** A successor that has left again was unneeded, unless the pool is in doubt. */
  private boolean lacksReplacement() {
    return isLaunching()
        || (hasSuccessor() && successors().noneMatch(fault::canBeSeenOn))
        || (!hasSuccessor() && Doubt.about(state.memory(), group.pool()).isPresent());
  }

  private boolean hasSuccessor() {
    return successors().findAny().isPresent();
  }

  private Stream<Node> successors() {
    return state.nodes().stream()
        .filter(
            it -> it.isSchedulable() && it.joinedAt().filter(failing.since()::isBefore).isPresent())
        .filter(state.pool(group)::hasInService);
  }

  private boolean isLaunching() {
    return state.pool(group).sizes().stream().anyMatch(Group::awaitsWorkers);
  }

  private boolean isAtMinimum() {
    return group.instancesInDesiredCapacity() - group.leaving(state.nodes()).size() <= group.min();
  }

  private boolean hasPassed(Duration time, Instant start) {
    return !clients.now().isBefore(start.plus(time));
  }

  private CapacitySettings settings() {
    return state.gate().settings();
  }

  private void record(DecisionKind kind, Subject subject, String why, Map<String, ?> inputs) {
    clients
        .journalWriter(kind)
        .concerning(
            Stream.concat(Stream.of(Subject.of(node)), fault.service().map(Subject::of).stream()))
        .record(subject, Outcome.DONE, why, Subject.inputs(group, inputs));
  }
}
