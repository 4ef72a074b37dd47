package dev.apiarist.node.removal;

import dev.apiarist.autoscaling.stay.RestartOrder;
import dev.apiarist.cluster.Ending;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.Workload;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.cluster.change.Removal;
import dev.apiarist.cluster.change.Rollback;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.JournalWriter;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Brings failing tasks back to a node that was drained and has come back, by pausing the nodes that
 * Swarm would prefer.
 *
 * <p>Swarm restarts a task on the node with the fewest tasks. It avoids a node only while five
 * tasks of the service have failed there within five minutes (moby/swarmkit {@code
 * manager/scheduler/scheduler.go}: {@code nodeLess}). So a task that fails after a minute never
 * leaves an emptier node, and one that fails after 15 seconds circles among three of them.
 */
final class TaskReturn {
  /** How long a rollback waits for its tasks. */
  static final Duration TIMEOUT = Duration.ofMinutes(15);

  /** Limits the writes of a pass. Pausing only some of the nodes would not help. */
  private static final int MAX_PAUSED = 50;

  private final JournalWriter.Factory journals;
  private final InstantSource clock;
  private final ClusterState state;
  private final Duration watch;
  private final NodePauses pauses;
  private final Map<NodeId, Service> awaited = new HashMap<>();
  private final Map<NodeId, Service> toPause = new LinkedHashMap<>();
  private final Map<ServiceId, List<Task>> histories = new HashMap<>();
  private final Set<Service> givenUp = new LinkedHashSet<>();
  private boolean hasRun;

  TaskReturn(
      JournalWriter.Factory journals, InstantSource clock, ClusterState state, Duration watch) {
    this.journals = journals;
    this.clock = clock;
    this.state = state;
    this.watch = watch;
    this.pauses = new NodePauses(journals, clock, state);
  }

  /** Pauses the nodes that are in the way, and activates those that no longer are. */
  void run() {
    for (Node node : state.nodes()) {
      Removal.of(node)
          .filter(it -> mayWait(node, it) && hasFailed(it))
          .ifPresent(it -> it.moves().forEach(move -> examine(node, it, move)));
    }
    pauses.update(toPause);
    givenUp.forEach(this::restart);
    hasRun = true;
  }

  /** Returns why the rollback of a node has not ended. */
  Optional<String> whyWait(Node node, Removal removal) {
    return hasRun
        ? Optional.ofNullable(awaited.get(node.id()))
            .map(it -> "waiting for a task of " + it.name() + " to run again")
        : Optional.of("its tasks are unknown").filter(_ -> mayWait(node, removal));
  }

  private boolean mayWait(Node node, Removal removal) {
    return removal.step() == Removal.Step.ROLLBACK
        && node.isSchedulable()
        && clock.instant().isBefore(removal.deadline());
  }

  /** Swarm does not move a task that is only slow to start, so nothing could bring that back. */
  private boolean hasFailed(Removal removal) {
    return removal.moves().stream()
        .anyMatch(it -> !ended(it, removal.since()).isEmpty() || isGivenUp(it));
  }

  private boolean isGivenUp(Removal.Move move) {
    return service(move)
        .filter(it -> new Workload(it, history(it.id())).hasUsedUpRestarts())
        .isPresent();
  }

  private Optional<Service> service(Removal.Move move) {
    return state.services().stream().filter(it -> it.id().equals(move.service())).findFirst();
  }

  /** The update changes the template, which would count as a fix, and allow the next attempt. */
  private void restart(Service service) {
    String why = "its restart attempts were used up in a move, so an update starts it again";
    journals.writer(DecisionKind.REMOVAL).record(Subject.of(service), Outcome.DONE, why, Map.of());
    state.swarm().forceUpdate(service.id());
    String template = state.refresh(service).templateHash();
    for (Node node : state.nodes()) {
      Rollback.failureOf(service, List.of(node), clock.instant())
          .map(it -> Map.of(LabelKeys.ROLLBACK, it.forTemplate(template).labelValue()))
          .ifPresent(label -> state.change(node, NodeChange.labels(label)));
    }
  }

  /** Also after a wait for a volume, which is no fault, Swarm chooses a node again. */
  private List<Task> ended(Removal.Move move, Instant createdSince) {
    boolean mayComplete = move.watch() == Removal.Watch.COMPLETES;
    return history(move.service()).stream()
        .filter(task -> Ending.of(task, mayComplete).isFailure() || Ending.isAwaitingVolume(task))
        .filter(task -> task.createdAt().filter(at -> !at.isBefore(createdSince)).isPresent())
        .toList();
  }

  private List<Task> history(ServiceId service) {
    return histories.computeIfAbsent(service, state.swarm()::tasksOf);
  }

  private void examine(Node home, Removal removal, Removal.Move move) {
    Optional<Service> found = service(move);
    // Its tasks may never run for the whole watch, so only a failure is a reason to wait for them.
    boolean endsAsUsual =
        move.watch() == Removal.Watch.COMPLETES && ended(move, removal.since()).isEmpty();
    // The update of a relief has caused the failure, or that of a restart may fail too.
    boolean isOwnUpdate =
        removal.cause() == Removal.Cause.RELIEF
            || found
                .filter(Service::limitsRestarts)
                .flatMap(it -> Rollback.failureOf(it, List.of(home), clock.instant()))
                .isPresent();
    if (found.filter(it -> !it.isUpdating() || isOwnUpdate).isEmpty() || endsAsUsual) {
      return;
    }
    Service service = found.get();
    List<Task> history = history(service.id());
    ServiceWatch tasks =
        new ServiceWatch(service, move, history, removal, Set.of(), watch, clock.instant());
    // Only these had the choice of this node.
    List<Task> ended = ended(move, removal.stepSince());
    if (ended.stream().anyMatch(task -> task.node().equals(Optional.of(home.id())))) {
      return;
    }
    Set<Long> away =
        history.stream()
            .filter(task -> task.isDesired() && !task.hasNoSuitableNode())
            .filter(
                task -> task.node().flatMap(state::node).filter(TaskReturn::hasComeBack).isEmpty())
            .filter(task -> !task.isRunning() || !tasks.isProven(task))
            .map(Task::slot)
            .collect(Collectors.toSet());
    if (isGivenUp(move)) {
      givenUp.add(service);
    }
    // Swarm gives up on a rejected task only after its restart delay.
    boolean mayBeGivenUp =
        service.limitsRestarts()
            && history.stream().anyMatch(it -> it.isActive() && it.hasFailed());
    if (!away.isEmpty() || mayBeGivenUp || givenUp.contains(service)) {
      awaited.put(home.id(), service);
    }
    if (givenUp.contains(service) || ended.stream().anyMatch(task -> away.contains(task.slot()))) {
      List<NodeId> preferred = preferred(home, service, away);
      if (preferred.size() <= MAX_PAUSED) {
        preferred.forEach(node -> toPause.put(node, service));
      }
    }
  }

  /** Returns the nodes that could get the next task of these slots instead of the home node. */
  private List<NodeId> preferred(Node home, Service service, Set<Long> slots) {
    SwarmState others =
        state
            .swarmState()
            .only(task -> !task.service().equals(service.id()) || !slots.contains(task.slot()));
    List<NodeId> paused = state.nodes().stream().filter(pauses::isPaused).map(Node::id).toList();
    return RestartOrder.before(home.id(), service, others, paused, clock.instant());
  }

  private static boolean hasComeBack(Node node) {
    return Removal.of(node).filter(it -> it.step() == Removal.Step.ROLLBACK).isPresent();
  }
}
