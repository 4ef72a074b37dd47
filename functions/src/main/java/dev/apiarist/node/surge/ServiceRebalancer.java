package dev.apiarist.node.surge;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Surge;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.Gate;
import dev.apiarist.cluster.change.Pause;
import dev.apiarist.cluster.change.ServiceWrites;
import dev.apiarist.cluster.change.ServiceWrites.Write;
import dev.apiarist.node.NodeLifecyclePolicy;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.scheduler.Constraint;
import dev.apiarist.scheduler.ReplicaSpread;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.ControllerMemory.Kind;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.JournalWriter;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Moves tasks to nodes that have joined or {@linkplain ReturnedNodes returned}, and spreads them
 * {@linkplain UpdatedServices after an update}, for services that opted in.
 *
 * <p>Swarm never moves running tasks to a new node. Apiarist moves one service at a time, and each
 * service at most once for each new node. It decides from the current distribution of tasks, so
 * every step can be repeated.
 *
 * <p>Usually additional tasks are started first. When they run, as many are stopped on the busiest
 * nodes ({@link SurgeCleanup}), so the service always has its desired number of running tasks.
 * Services that use their task slots as names or are spread by placement preferences are updated
 * with their own update settings instead.
 */
public final class ServiceRebalancer {
  private static final Duration REPEAT_AFTER = Duration.ofHours(2);

  private static final int MAX_MOVES = 50;
  private static final String FINISHING = "waits, because a task is finishing its work";
  private static final Duration RENEW_AFTER = Duration.ofMinutes(5);

  /** An instance joined recently; services can still be rebalanced onto its node. */
  public static final Kind<Instant> JOINED = Kind.since("JOINED", Duration.ofHours(2));

  /** A service was rebalanced onto a node that joined. */
  static final Kind<Boolean> REBALANCED = Kind.flag("REBALANCED", Duration.ofHours(2), "done");

  private sealed interface Balance {
    /** Additional tasks start, unless there is a reason to replace all with the update settings. */
    record Move(TaskDistribution taskDistribution, String rolled) implements Balance {}

    /** Without a reason if tasks were moved to this node and the service is balanced now. */
    record Keep(String reason) implements Balance {}

    /** The tasks move when the {@link Gate} is open, and no task is finishing a job. */
    record Postponed(String reason) implements Balance {}

    /** The decision must wait, maybe because Apiarist is moving tasks to this node. */
    record Unsettled(String reason) implements Balance {}

    static Balance of(ClusterState state, Service service, Node newNode) {
      if (service.mode() != Service.Mode.REPLICATED) {
        return new Keep("only replicated services are rescheduled");
      }
      var unmet = Constraint.firstUnmet(newNode, service.constraints());
      if (unmet.isPresent()) {
        return new Keep("the new node does not meet its constraint " + unmet.get());
      }
      if (service.keepsFiles()) {
        return new Keep("its tasks would leave their local volumes behind");
      }
      if (service.isUpdating() || service.hasSurge()) {
        return new Unsettled("it is being updated");
      }
      List<Task> tasks = state.tasksOf(service);
      TaskDistribution taskDistribution =
          TaskDistribution.of(service, state.nodes(), tasks, newNode.id());
      if (taskDistribution.isBalanced()) {
        return new Keep(
            "it is balanced: %d tasks on the new node, at most %d on any"
                .formatted(taskDistribution.onNewNode(), taskDistribution.onBusiestNode()));
      }
      long serving = tasks.stream().filter(Task::isRunning).count();
      if (serving < service.replicas().orElse(0)) {
        return new Unsettled(
            "%d of its %d tasks run".formatted(serving, service.replicas().orElse(0)));
      }
      if (!service.restartsTasks()) {
        return new Keep("its tasks are not restarted (restart condition none)");
      }
      String rolled =
          needsUpdateForPreferences(state, service) ? "it has placement preferences" : "";
      return new Move(taskDistribution, service.surgeRefusal().orElse(rolled));
    }
  }

  /** Windows open and close only between two minutes. */
  private record GateState(Instant minute, Optional<Pause> pause) {}

  private final JournalWriter.Factory journals;
  private final InstantSource clock;

  /** The new nodes whose moves wait. They are decided again when the gate may have changed. */
  private final Map<String, GateState> postponed = new HashMap<>();

  public ServiceRebalancer(JournalWriter.Factory journals, InstantSource clock) {
    this.journals = journals;
    this.clock = clock;
  }

  public Optional<String> step(ClusterState state) {
    List<Service> services = optedIn(state);
    UpdatedServices updated = new UpdatedServices(state, clock.instant());
    services.forEach(updated::observe);
    if (!services.isEmpty()) {
      ReturnedNodes.observe(state);
    }
    return useNewNodes(state).or(() -> spreadUpdated(state, services, updated));
  }

  private static List<Service> optedIn(ClusterState state) {
    return state.services().stream()
        .filter(it -> it.isOn("reschedule", false))
        .sorted(Comparator.comparing(Service::name))
        .toList();
  }

  /**
   * The end of a surge ignores placement preferences, so it could undo a spread. If all tasks share
   * a zone, there is none to undo. A start-first update could then move them all to the new node,
   * because Swarm counts the old tasks when it places their replacements.
   */
  private static boolean needsUpdateForPreferences(ClusterState state, Service service) {
    if (!service.allowsAdditionalTasks()) {
      return service.hasPlacementPreferences();
    }
    List<Node> used =
        state.tasksOf(service).stream()
            .filter(Task::isRunning)
            .flatMap(task -> task.node().flatMap(state::node).stream())
            .toList();
    return service.currentRevision().template().preferences().stream()
        .anyMatch(it -> used.stream().map(it::value).distinct().count() > 1);
  }

  private Optional<String> spreadUpdated(
      ClusterState state, List<Service> services, UpdatedServices updated) {
    for (Service service : services) {
      if (updated.isSpreading(service)) {
        return Optional.of(service.name() + " is being rescheduled");
      }
    }
    for (Service service : services) {
      if (updated.isDue(service) && maySpreadNow(state, service)) {
        // First, so that no failure can repeat the move.
        updated.forget(service);
        if (spread(state, service)) {
          return Optional.of(service.name() + " is being rescheduled");
        }
      }
    }
    return Optional.empty();
  }

  /** The tasks of a leaving node may need the room. */
  private boolean maySpreadNow(ClusterState state, Service service) {
    return state.nodes().stream().noneMatch(Node::isBeingVacated)
        && whyPostpone(state, service).isEmpty()
        && state.writes().allow(service, Write.REBALANCING);
  }

  /** One task is known to have room, and is enough to survive the loss of a node. */
  private boolean spread(ClusterState state, Service service) {
    Instant now = clock.instant();
    if (!service.allowsAdditionalTasks()
        || new ReplicaSpread(state.swarmState(), now).roomOnOtherNode(service).isEmpty()) {
      return false;
    }
    String why = "its update has left all replicas on one node, so one moves to another node";
    journal().record(Subject.of(service), Outcome.WAITING, why, Map.of());
    state.memory().put(UpdatedServices.SPREADING, service.id().value(), true);
    return state.swarm().beginSurge(service, 1, now.plus(Surge.TIMEOUT));
  }

  private Optional<String> useNewNodes(ClusterState state) {
    ControllerMemory memory = state.memory();
    Gate gate = state.gate();
    GateState current = new GateState(gate.now().truncatedTo(ChronoUnit.MINUTES), gate.pause());
    postponed.values().removeIf(it -> !it.equals(current));
    for (String joined : memory.subjects(JOINED)) {
      if (postponed.containsKey(joined)) {
        continue;
      }
      Optional<Node> node = state.node(new NodeId(joined));
      Optional<String> progress = node.flatMap(newNode -> step(state, newNode));
      if (progress.isPresent()) {
        return progress;
      }
      if (node.filter(newNode -> isPostponed(state, newNode)).isPresent()) {
        // The time for the moves starts when they may begin.
        if (memory.hasLasted(RENEW_AFTER, JOINED, joined)) {
          memory.restart(JOINED, joined);
        }
        postponed.put(joined, current);
        continue;
      }
      memory.forget(JOINED, joined);
      memory.retain(REBALANCED, key -> !key.startsWith(joined + "#"));
    }
    return Optional.empty();
  }

  private Optional<String> step(ClusterState state, Node newNode) {
    Duration longest = NodeLifecyclePolicy.REBALANCE_WITHIN;
    boolean inTime = !state.memory().hasLasted(longest, JOINED, newNode.id().value());
    if (newNode.availability() != Node.Availability.ACTIVE) {
      return Optional.empty();
    }
    if (!newNode.isReady()) {
      return inTime ? Optional.of("the new node is not Ready") : Optional.empty();
    }
    Map<Service, Balance> balances = new LinkedHashMap<>();
    optedIn(state).forEach(service -> balances.put(service, decide(state, service, newNode)));
    Optional<String> progress = inTime ? next(state, newNode, balances) : Optional.empty();
    if (progress.isEmpty()) {
      // The others are decided again until the postponed ones have moved.
      boolean waits = balances.values().stream().anyMatch(Balance.Postponed.class::isInstance);
      balances.forEach(
          (service, balance) -> {
            if (!waits || balance instanceof Balance.Postponed) {
              recordRefusal(newNode, service, balance);
            }
          });
    }
    return progress;
  }

  private boolean isPostponed(ClusterState state, Node newNode) {
    return newNode.isSchedulable()
        && optedIn(state).stream()
            .anyMatch(service -> decide(state, service, newNode) instanceof Balance.Postponed);
  }

  /** Empty if the tasks may move now. */
  private static Optional<Balance> whyWait(ClusterState state, Service service) {
    Optional<ServiceWrites.Wait> wait = state.writes().whyWait(service, Write.REBALANCING);
    if (wait.isEmpty()) {
      return whyPostpone(state, service).map(Balance.Postponed::new);
    }
    return Optional.of(
        wait.get().cause() == ServiceWrites.Cause.FINISHING_TASK
            ? new Balance.Postponed(FINISHING)
            : new Balance.Unsettled(wait.get().why()));
  }

  private static Optional<String> whyPostpone(ClusterState state, Service service) {
    // If this pass has scaled the service down, it still shows the surplus tasks as running.
    long active = state.tasksOf(service).stream().filter(Task::isActive).count();
    if (service.currentRevision().stopsSlowly() && active > service.tasks().orElse(0)) {
      return Optional.of(FINISHING);
    }
    return askGate(state, service).map(Gate.Wait::why);
  }

  /** Any task of the service may be stopped, so the groups of all its nodes must allow it. */
  private static Optional<Gate.Wait> askGate(ClusterState state, Service service) {
    return state
        .gate()
        .whyWait(
            state.tasksOf(service).stream()
                .filter(Task::isRunning)
                .flatMap(task -> task.node().flatMap(state::node).stream())
                .map(node -> node.engineLabels().getOrDefault(LabelKeys.GROUP, ""))
                .collect(Collectors.toSet()),
            Duration.ZERO);
  }

  private Balance decide(ClusterState state, Service service, Node newNode) {
    Optional<Boolean> move = state.memory().get(REBALANCED, key(newNode, service));
    Balance balance = Balance.of(state, service, newNode);
    // If the function was killed, the move may not have started, so it is tried again.
    if (move.orElse(false) && balance instanceof Balance.Move again) {
      return new Balance.Keep(
          "rescheduling was tried before, and it still has %d tasks on the new node and %d on the busiest"
              .formatted(
                  again.taskDistribution().onNewNode(), again.taskDistribution().onBusiestNode()));
    }
    if (balance instanceof Balance.Move) {
      return whyWait(state, service).orElse(balance);
    }
    return balance instanceof Balance.Keep && move.isPresent() ? new Balance.Keep("") : balance;
  }

  /** Updates by others are waited for only when no other service can be moved. */
  private Optional<String> next(ClusterState state, Node newNode, Map<Service, Balance> balances) {
    for (Map.Entry<Service, Balance> entry : balances.entrySet()) {
      boolean ours =
          entry.getValue() instanceof Balance.Unsettled
              && state.memory().has(REBALANCED, key(newNode, entry.getKey()));
      if (ours || entry.getKey().hasSurge()) {
        return Optional.of(entry.getKey().name() + " is being rescheduled");
      }
    }
    for (Map.Entry<Service, Balance> entry : balances.entrySet()) {
      if (entry.getValue() instanceof Balance.Move move) {
        move(state, newNode, entry.getKey(), move);
        return Optional.of(entry.getKey().name() + " is being rescheduled");
      }
    }
    if (balances.values().stream().anyMatch(Balance.Postponed.class::isInstance)) {
      return Optional.empty();
    }
    return balances.entrySet().stream()
        .filter(entry -> entry.getValue() instanceof Balance.Unsettled)
        .map(
            entry -> entry.getKey().name() + ": " + ((Balance.Unsettled) entry.getValue()).reason())
        .findFirst();
  }

  private void move(ClusterState state, Node newNode, Service service, Balance.Move move) {
    String key = key(newNode, service);
    state.memory().put(REBALANCED, key, false);
    try {
      if (!start(state, newNode, service, move)) {
        return;
      }
    } catch (DependencyException failed) {
      if (failed.code() != ErrorCode.REFUSED) {
        throw failed;
      }
      // Stored like a finished move, so that the other services are not blocked.
      String why = "Swarm refuses to reschedule it: " + failed.getMessage();
      journal().record(Subject.of(service), Outcome.FAILED, why, Map.of("node", newNode.id()));
    }
    state.memory().put(REBALANCED, key, true);
  }

  private boolean start(ClusterState state, Node newNode, Service service, Balance.Move move) {
    Map<String, Object> inputs =
        Map.of(
            "node", newNode.id(),
            "onNewNode", move.taskDistribution().onNewNode(),
            "onBusiestNode", move.taskDistribution().onBusiestNode());
    if (!move.rolled().isEmpty()) {
      String why = "a rolling update spreads its tasks onto the new node: " + move.rolled();
      journal().record(Subject.of(service), Outcome.DONE, why, inputs);
      state.swarm().forceUpdate(service.id());
      return true;
    }
    int additional = move.taskDistribution().additionalTasks(MAX_MOVES);
    String why =
        "%d additional %s to use the new node, then as many stop on the busiest nodes"
            .formatted(additional, additional == 1 ? "task starts" : "tasks start");
    journal().record(Subject.of(service), Outcome.WAITING, why, inputs);
    return state.swarm().beginSurge(service, additional, clock.instant().plus(Surge.TIMEOUT));
  }

  private void recordRefusal(Node newNode, Service service, Balance balance) {
    if (balance instanceof Balance.Postponed(String why)) {
      journal()
          .recordOnce(
              Subject.of(service),
              Outcome.WAITING,
              "its move to new nodes " + why,
              Map.of(),
              Duration.ofDays(7));
    }
    String reason =
        switch (balance) {
          case Balance.Keep(String why) -> why;
          case Balance.Postponed _ -> "";
          case Balance.Unsettled(String why) -> why + " for too long";
          case Balance.Move move -> "there was no time left to move it";
        };
    if (!reason.isEmpty()) {
      String why = "it is not rescheduled onto " + newNode.id() + ": " + reason;
      journal().recordOnce(Subject.of(service), Outcome.REFUSED, why, Map.of("node", newNode.id()));
    }
  }

  private JournalWriter journal() {
    return journals.writer(DecisionKind.REBALANCE, REPEAT_AFTER);
  }

  private static String key(Node newNode, Service service) {
    return newNode.id() + "#" + service.id();
  }
}
