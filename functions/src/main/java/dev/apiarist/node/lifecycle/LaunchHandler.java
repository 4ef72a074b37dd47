package dev.apiarist.node.lifecycle;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.Instance;
import dev.apiarist.node.NodeLabels;
import dev.apiarist.node.NodeLifecyclePolicy;
import dev.apiarist.node.surge.ServiceRebalancer;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.Guard;
import dev.apiarist.pass.PendingLifecycleAction;
import dev.apiarist.pass.Quorum;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.ControllerMemory.Kind;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.JournalWriter;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Handles launch lifecycle hooks: registers the node of each new instance.
 *
 * <p>The hook is completed with CONTINUE when the managers show the node as Ready, in the role of
 * its group, bound to the instance and labelled, and the node has its first images. Until then the
 * node is paused and takes no tasks. If it is not Ready within the join timeout, the launch is
 * abandoned and Auto Scaling replaces the instance. A manager goes through {@link
 * ManagerWithdrawal} first.
 *
 * <p>An outage of the managers says nothing about the node, so it can prolong the launch by up to
 * {@link #LONGEST_OUTAGE}. That is far less than Auto Scaling keeps a hook open. The first managers
 * of a cluster get no extra time, because nothing works until they are replaced.
 */
public record LaunchHandler(
    ClusterClients clients, NodeLifecyclePolicy policy, LifecycleActions actions) {

  /** How much longer than the join timeout a launch may take during an outage of the managers. */
  static final Duration LONGEST_OUTAGE = Duration.ofHours(1);

  private static final Duration REPEAT_AFTER = Duration.ofMinutes(30);
  private static final String MANAGERS = "managers";

  /** Until when launches are not abandoned, because the managers did not answer. */
  private static final Kind<Instant> UNREACHABLE =
      Kind.time("UNREACHABLE", Duration.ofHours(2), "until");

  public void run(ClusterState state, Guard guard) {
    for (PendingLifecycleAction action : state.pendingActions()) {
      if (action.isLaunch()) {
        LifecycleActions.step(state, guard, action, () -> step(state, action));
      }
    }
  }

  /** Returns why the launch is not complete yet; empty when it is complete or abandoned. */
  private Optional<String> step(ClusterState state, PendingLifecycleAction launch) {
    Optional<String> failure =
        state
            .memory()
            .get(PendingLifecycleAction.BOOTSTRAP_FAILED, launch.instance().value())
            .map(reason -> "its bootstrap failed: " + reason);
    if (launch.member().isWarm()) {
      return failure.isPresent()
          ? abandon(state, launch, failure.get())
          : waitOrAbandon(state, launch, "it is not prepared for the warm pool yet");
    }
    try {
      List<Node> nodes = state.nodes();
      return failure.isPresent()
          ? abandon(state, launch, failure.get())
          : register(state, launch, nodes);
    } catch (DependencyException failed) {
      if (!failed.code().managersUnreachable() && failed.code() != ErrorCode.STALE_VERSION) {
        throw failed;
      }
      boolean outage = recordOutage(state.memory(), failed);
      // Until the first manager has joined, it is no error that none answers.
      String why = outage ? failed.reason() : String.valueOf(failed.getMessage());
      // While no manager answers, a replacement would fail in the same way.
      return failure.isPresent() && !outage
          ? abandon(state, launch, failure.get())
          : waitOrAbandon(state, launch, failure.orElse(why));
    }
  }

  private Optional<String> register(
      ClusterState state, PendingLifecycleAction launch, List<Node> nodes) {
    Optional<Instance> instance = state.instance(launch.instance());
    if (instance.isEmpty()) {
      return waitOrAbandon(state, launch, "EC2 does not describe it");
    }
    if (instance.get().isTerminating()) {
      return abandon(state, launch, "it was terminated while it was launching");
    }
    return switch (NodeRegistration.find(nodes, instance.get(), launch.group().role())) {
      case NodeRegistration.Absent() -> waitOrAbandon(state, launch, "it has not joined the swarm");
      case NodeRegistration.Mismatch(String reason) -> {
        journal()
            .recordOnce(Subject.of(launch.instance()), Outcome.REFUSED, reason, launch.inputs());
        yield waitOrAbandon(state, launch, reason);
      }
      case NodeRegistration.Found(Node node) -> register(state, launch, instance.get(), node);
    };
  }

  private Optional<String> register(
      ClusterState state, PendingLifecycleAction launch, Instance instance, Node node) {
    Optional<String> notReady = notReady(state.nodes(), node);
    if (notReady.isPresent()) {
      if (launch.isManager()) {
        clients.managerChange().begin(launch.instance());
      }
      return waitOrAbandon(state, launch, notReady.get());
    }
    if (state.memory().has(PendingLifecycleAction.PULLING, instance.id().value())) {
      return waitFor(launch, "it pulls the images of its first tasks");
    }
    Map<String, String> labels = NodeLabels.desired(launch.group(), instance, policy.tagLabels());
    // One change for labels and availability: a registered node is never left paused.
    Optional<Node.Availability> availability =
        node.isBoundTo(instance.id())
            ? Optional.empty()
            : Optional.of(policy.availabilityAfterJoin(node.role()));
    Node labelled =
        NodeLabels.change(node, labels, availability)
            .map(change -> state.change(node, change))
            .orElse(node);
    if (!labelled.isReady()) {
      return waitOrAbandon(state, launch, "its node is " + labelled.state());
    }
    return completeLaunch(state, launch, labelled, labels);
  }

  private static Optional<String> notReady(List<Node> nodes, Node node) {
    if (!node.isReady()) {
      return Optional.of("its node is " + node.state());
    }
    if (node.role() == Node.Role.WORKER) {
      return node.manager().isPresent()
          ? Optional.of("its node is still a manager")
          : Optional.empty();
    }
    if (!node.isReachableManager()) {
      return Optional.of("it is not reachable as a manager yet");
    }
    return Quorum.awaitedRoleChange(nodes, node);
  }

  private Optional<String> completeLaunch(
      ClusterState state, PendingLifecycleAction launch, Node node, Map<String, String> labels) {
    Map<String, Object> inputs = launch.inputs();
    inputs.put("node", node.id());
    inputs.put("labels", String.join(",", labels.keySet()));
    inputs.put("seconds", launch.age(clients.now()).toSeconds());
    if (launch.isManager()) {
      clients.managerChange().end(launch.instance());
      state.memory().forget(PendingLifecycleAction.GIVEN_UP, launch.instance().value());
    }
    journal()
        .record(
            Subject.of(launch.instance()),
            Outcome.DONE,
            "its node is Ready, bound and labelled",
            inputs);
    LaunchAbandoner.forget(state.memory(), launch.group());
    if (node.role() == Node.Role.WORKER) {
      state.memory().since(ServiceRebalancer.JOINED, node.id().value(), clients.now());
    }
    actions.complete(state.memory(), launch, Group.LifecycleHook.Result.CONTINUE);
    return Optional.empty();
  }

  /** Whether the failure means that no manager answers. The time of such an outage is stored. */
  private boolean recordOutage(ControllerMemory memory, DependencyException failed) {
    boolean outage = failed.code().managersUnreachable() && clients.directory().hasKnownManagers();
    if (outage) {
      memory.put(UNREACHABLE, MANAGERS, clients.now().plus(policy.joinTimeout()));
    }
    return outage;
  }

  private boolean hadRecentOutage(ControllerMemory memory) {
    return memory
        .get(UNREACHABLE, MANAGERS)
        .filter(until -> until.isAfter(clients.now()))
        .isPresent();
  }

  private Optional<String> waitOrAbandon(
      ClusterState state, PendingLifecycleAction launch, String reason) {
    Duration waited = launch.age(clients.now());
    boolean outage = hadRecentOutage(state.memory());
    Duration longest = outage ? policy.joinTimeout().plus(LONGEST_OUTAGE) : policy.joinTimeout();
    if (waited.compareTo(longest) >= 0) {
      String late =
          outage ? "the managers did not answer for too long: " : "it was not Ready in time: ";
      return abandon(state, launch, late + reason);
    }
    return waitFor(launch, reason);
  }

  private Optional<String> waitFor(PendingLifecycleAction launch, String reason) {
    journal().recordOnce(Subject.of(launch.instance()), Outcome.WAITING, reason, launch.inputs());
    return Optional.of(reason);
  }

  private Optional<String> abandon(
      ClusterState state, PendingLifecycleAction launch, String reason) {
    Optional<String> waiting =
        launch.isManager() && !state.isTerminated(launch.instance()) && hasSwarm()
            ? new ManagerWithdrawal(clients, state, launch.instance()).step()
            : Optional.empty();
    if (waiting.isPresent()) {
      return waitFor(launch, reason + "; it is not replaced yet: " + waiting.get());
    }
    new LaunchAbandoner(clients, actions)
        .abandon(state.memory(), launch, reason, hadRecentOutage(state.memory()));
    return Optional.empty();
  }

  private boolean hasSwarm() {
    return policy.existingSwarm().isPresent() || clients.directory().hasKnownManagers();
  }

  private JournalWriter journal() {
    return clients.journals().writer(DecisionKind.JOIN, REPEAT_AFTER);
  }
}
