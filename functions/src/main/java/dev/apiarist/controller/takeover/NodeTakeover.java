package dev.apiarist.controller.takeover;

import dev.apiarist.autoscaling.stay.GlobalServices;
import dev.apiarist.autoscaling.stay.RemovalCheck;
import dev.apiarist.autoscaling.stay.RemovalCheck.Blocker;
import dev.apiarist.autoscaling.stay.RemovalPurpose;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.cluster.change.Removal;
import dev.apiarist.cluster.port.EngineCompatibility;
import dev.apiarist.controller.takeover.TakeoverPlan.Action;
import dev.apiarist.node.GroupScaleDown;
import dev.apiarist.node.NodeFaults;
import dev.apiarist.node.lifecycle.NodeDrainer;
import dev.apiarist.node.removal.NodeRemover;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.ManagerChange;
import dev.apiarist.pass.Quorum;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.JournalWriter;
import dev.apiarist.store.Subject;
import dev.apiarist.store.Takeover;
import dev.apiarist.store.Upgrade.Status;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Takes over nodes that Apiarist did not launch, when an operator has requested it.
 *
 * <ul>
 *   <li>Each pass follows a new {@link TakeoverPlan}, so a node that must stay is never paused.
 *   <li>Managers are demoted one at a time, the leader last. Their containers go on running.
 *   <li>Nodes leave one at a time, through {@link NodeRemover}. A manager that leaves is demoted
 *       when its tasks run elsewhere. Apiarist never terminates their machines.
 *   <li>The takeover goes on without the nodes that must stay, and ends as failed if one of them
 *       stays because of a rollback or a failed release.
 *   <li>The way back makes former managers managers again.
 * </ul>
 */
public record NodeTakeover(
    ManagerChange managerChange,
    JournalWriter.Factory journals,
    InstantSource clock,
    NodeDrainer drainer) {

  /** Returns what is in progress. */
  public Optional<String> step(ClusterState state) {
    return Takeover.running(state.memory()).flatMap(takeover -> step(state, takeover));
  }

  private Optional<String> step(ClusterState state, Takeover takeover) {
    Takeover.Request request = takeover.request();
    if (takeover.progress().isEmpty()) {
      if (NodeRemover.forgetRollbacks(
          state, node -> request.remove().contains(node.id().value()), _ -> true)) {
        return Optional.of("trying the nodes again that came back");
      }
      journal()
          .record(
              Subject.CLUSTER,
              Outcome.DONE,
              "an operator ran ./apiarist " + request.command(),
              Map.of());
    }

    // Tasks would start on the new nodes, and pass the watch, but not reach the old ones.
    Optional<String> conflict =
        request.remove().isEmpty() || request.force()
            ? Optional.empty()
            : EngineCompatibility.conflict(state.nodes(), state.swarm()::networks);
    if (conflict.isPresent()) {
      String why = conflict.get() + ": see docs/upgrade.md#docker-versions";
      journal().record(Subject.CLUSTER, Outcome.REFUSED, why, Map.of());
      takeover.report(state.memory(), Status.STOPPED, why);
      return Optional.empty();
    }
    // NodeRemover has just checked such a node against the plan.
    Optional<String> moving =
        nodes(state, request.remove())
            .flatMap(
                node ->
                    Removal.active(node)
                        .filter(it -> it.step() != Removal.Step.TERMINATE)
                        .map(it -> progress(state, node, it))
                        .stream())
            .findFirst();
    if (moving.isPresent()) {
      takeover.report(state.memory(), Status.RUNNING, moving.get());
      return moving;
    }
    TakeoverPlan plan = TakeoverPlan.of(state.takeoverSnapshot(), request);
    releaseOthers(state, plan);
    List<Supplier<Optional<String>>> steps = new ArrayList<>();
    nodes(state, request.promote()).forEach(node -> steps.add(() -> promote(state, node)));
    if (!request.force() && plan.entries().stream().anyMatch(it -> it.action() != Action.KEEP)) {
      steps.add(() -> startingService(state));
    }
    for (TakeoverPlan.Entry entry : plan.entries()) {
      // This pass may have changed the node. NodeRemover ends the removal of one that must stay.
      for (Node node : state.node(entry.node().id()).stream().toList()) {
        if (entry.action() != Action.KEEP && !hasBegun(node, entry.action())) {
          steps.add(() -> state.gate().whyPaused().map(it -> "the takeover " + it.why()));
        }
        if (entry.action() == Action.REMOVE) {
          steps.add(() -> remove(state, node, request));
        } else if (Removal.of(node).isPresent()) {
          steps.add(() -> Removal.of(node).map(removal -> progress(state, node, removal)));
        } else if (entry.action() == Action.DEMOTE) {
          steps.add(() -> node.manager().flatMap(_ -> unknownState(node)));
          steps.add(() -> demote(state, node));
        }
      }
    }
    Optional<String> progress = steps.stream().flatMap(step -> step.get().stream()).findFirst();
    progress.ifPresentOrElse(
        what -> takeover.report(state.memory(), Status.RUNNING, what),
        () -> finish(state, takeover, plan));
    return progress;
  }

  /** Whether a node is on its way out of the swarm, or has no manager's role left to give up. */
  private static boolean hasBegun(Node node, Action action) {
    return Removal.of(node).isPresent()
        || (node.role() == Node.Role.WORKER
            && (action == Action.DEMOTE || node.manager().isPresent()));
  }

  private void finish(ClusterState state, Takeover takeover, TakeoverPlan plan) {
    List<String> remarks = new ArrayList<>();
    boolean hasFailed = false;
    for (TakeoverPlan.Entry entry : plan.entries()) {
      String stays = takeover.request().describeStay(entry.node());
      entry
          .reasons()
          .forEach(
              it ->
                  record(
                      entry.node(),
                      Outcome.REFUSED,
                      "it " + stays + it.describe(),
                      Subject.of(state.services(), it.service().stream())));
      Optional<Blocker> failure = entry.reasons().stream().filter(Blocker::isFailure).findFirst();
      failure
          .or(() -> entry.reasons().stream().findFirst())
          .ifPresent(it -> remarks.add(name(entry.node()) + " " + stays + it.why()));
      hasFailed |= failure.isPresent();
    }
    long requested =
        Stream.concat(takeover.request().demote().stream(), takeover.request().remove().stream())
            .distinct()
            .count();
    takeover.report(
        state.memory(),
        hasFailed ? Status.STOPPED : Status.DONE,
        remarks.isEmpty()
            ? "done"
            : (!hasFailed && requested > remarks.size() ? "done, but " : "")
                + String.join("; ", remarks));
  }

  private static Stream<Node> nodes(ClusterState state, Collection<String> ids) {
    return ids.stream().flatMap(id -> state.node(new NodeId(id)).stream());
  }

  /** Lets cordoned nodes run tasks again that are in no removal, and will not get one. */
  private void releaseOthers(ClusterState state, TakeoverPlan plan) {
    state.nodes().stream()
        .filter(node -> node.instance().isEmpty() && Removal.of(node).isEmpty())
        .filter(node -> node.nodeLabels().containsKey(LabelKeys.CORDONED))
        .filter(node -> !plan.removes(node.id()))
        .forEach(
            node -> {
              record(node, Outcome.DONE, "it can run tasks again");
              state.change(node, GroupScaleDown.uncordon());
            });
  }

  /** Each step returns what it waits for; empty when the node is as requested. */
  private Optional<String> promote(ClusterState state, Node node) {
    String id = node.id().value();
    if (node.isReachableManager()) {
      managerChange.end(id);
      return Optional.empty();
    }
    Optional<String> obstacle =
        Quorum.awaitedRoleChange(state.nodes(), node)
            .or(Quorum.of(state.nodes())::whyNotAdd)
            .or(() -> managerChange.begin(id));
    if (obstacle.isEmpty() && node.role() == Node.Role.WORKER) {
      record(node, Outcome.DONE, "it becomes a manager again");
      state.change(
          node,
          new NodeChange(
              Optional.of(Node.Availability.ACTIVE),
              Optional.of(Node.Role.MANAGER),
              Map.of(),
              Set.of(LabelKeys.FORMER_MANAGER, LabelKeys.CORDONED)));
      state.recordManagerChange();
    }
    return Optional.of(name(node) + ": becoming a manager" + reason(obstacle));
  }

  private Optional<String> demote(ClusterState state, Node node) {
    if (node.manager().isEmpty()) {
      managerChange.end(node.id().value());
      return Optional.empty();
    }
    Optional<String> waiting = missingManagers(state);
    if (waiting.isPresent()) {
      return waiting;
    }
    if (!node.nodeLabels().containsKey(LabelKeys.FORMER_MANAGER)) {
      state.change(node, NodeChange.labels(Map.of(LabelKeys.FORMER_MANAGER, "true")));
    }
    return Optional.of(describe(node, drain(state, node)));
  }

  private static Optional<String> unknownState(Node node) {
    return Optional.of(name(node) + ": waiting until Swarm knows the node's state")
        .filter(_ -> !node.isReady() && node.state() != Node.State.DOWN);
  }

  private Optional<String> startingService(ClusterState state) {
    return GlobalServices.starting(state.takeoverSnapshot().swarm(), clock.instant())
        .map(it -> "waiting for " + it.name() + " to start on the cluster's nodes");
  }

  static Optional<String> missingManagers(ClusterState state) {
    int desired = TakeoverPlan.configuredManagers(state.groups());
    long inCluster =
        state.nodes().stream()
            .filter(it -> it.isReachableManager() && it.instance().isPresent())
            .count();
    return Optional.of("waiting for the cluster's managers: %d of %d".formatted(inCluster, desired))
        .filter(_ -> inCluster < desired);
  }

  private Optional<String> remove(ClusterState state, Node node, Takeover.Request request) {
    Optional<Removal> removal = Removal.of(node);
    if (removal.isEmpty() && unknownState(node).isPresent()) {
      return unknownState(node);
    }
    // The watch also follows a drain by the operator. An earlier version has cordoned its node.
    boolean skipsWatch =
        node.availability() == Node.Availability.DRAIN
            && (request.force() || node.nodeLabels().containsKey(LabelKeys.CORDONED));
    if (removal.isEmpty() && node.isReady() && !skipsWatch) {
      return node.manager()
          .flatMap(_ -> missingManagers(state))
          .or(() -> Quorum.awaitedRepair(state.nodes(), node).map(it -> "waiting: " + it))
          .or(
              () ->
                  NodeFaults.rules(state, clock.instant())
                      .whyWait(node, RemovalPurpose.TAKEOVER)
                      .map(it -> it.describe(node)))
          .or(() -> begin(state, node));
    }
    if (removal.filter(it -> it.step() != Removal.Step.TERMINATE).isPresent()) {
      return Optional.of(progress(state, node, removal.get()));
    }
    Optional<String> demotion = demote(state, node);
    if (demotion.isPresent()) {
      return demotion;
    }
    NodeDrainer.Stage stage = drain(state, node);
    if (stage instanceof NodeDrainer.Removed) {
      // Of a node that was drained or Down before, Swarm may have forgotten the tasks.
      boolean isChecked =
          !request.force()
              && removal.filter(it -> it.availability() != Node.Availability.DRAIN).isPresent();
      List<String> owners =
          new RemovalCheck(state.takeoverSnapshot()).servicesThatMayHaveData(node);
      record(
          node,
          Outcome.DONE,
          isChecked && owners.isEmpty()
              ? "it has left the swarm, so you can terminate its machine"
              : "it has left the swarm. Its machine may have data%s, so check the disk before you terminate it"
                  .formatted(owners.isEmpty() ? "" : " of " + String.join(", ", owners)),
          owners.stream().map(Subject::service));
      return Optional.empty();
    }
    return Optional.of(describe(node, stage));
  }

  private static String progress(ClusterState state, Node node, Removal removal) {
    return name(node) + ": " + NodeRemover.progress(state, node, removal);
  }

  private Optional<String> begin(ClusterState state, Node node) {
    record(node, Outcome.DONE, "it gets no new tasks, and its tasks move to other nodes");
    NodeRemover.begin(state, node, Removal.Cause.TAKEOVER, clock.instant());
    return Optional.of(name(node) + ": " + Removal.Step.PAUSE.word());
  }

  private NodeDrainer.Stage drain(ClusterState state, Node node) {
    return drainer.step(state, node, node.id().value(), false, Optional.empty());
  }

  private static String describe(Node node, NodeDrainer.Stage stage) {
    return name(node)
        + switch (stage) {
          case NodeDrainer.Removed(Optional<String> remark) -> reason(remark);
          case NodeDrainer.Unfinished it -> ": " + it.reason();
        };
  }

  private static String reason(Optional<String> why) {
    return why.map(it -> ": " + it).orElse("");
  }

  private static String name(Node node) {
    return node.hostname() + " (" + node.address() + ")";
  }

  private void record(Node node, Outcome outcome, String what) {
    record(node, outcome, what, Stream.of());
  }

  private void record(Node node, Outcome outcome, String what, Stream<Subject> services) {
    Map<String, ?> inputs =
        Map.of("node", node.id(), "hostname", node.hostname(), "address", node.address());
    journal().concerning(services).record(Subject.node(node.hostname()), outcome, what, inputs);
  }

  private JournalWriter journal() {
    return journals.writer(DecisionKind.TAKEOVER);
  }
}
