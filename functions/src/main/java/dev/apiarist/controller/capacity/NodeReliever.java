package dev.apiarist.controller.capacity;

import dev.apiarist.autoscaling.ReliefPlan;
import dev.apiarist.autoscaling.ResourceText;
import dev.apiarist.autoscaling.RestartOrder;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Node.Availability;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Relief;
import dev.apiarist.cluster.Removal;
import dev.apiarist.cluster.Rollback;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.StackDeployment;
import dev.apiarist.cluster.Surge;
import dev.apiarist.cluster.SwarmClient.NodeChange;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskSpecRevision;
import dev.apiarist.node.removal.NodeRemover;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.settings.UsePolicy;
import dev.apiarist.store.ControllerMemory.Kind;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.JournalWriter;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Carries out a {@link ReliefPlan}: pauses the nodes, forces the updates, activates the nodes, and
 * watches the new tasks. One service goes first, then twice as many each time, so that a failure
 * stops the relief early.
 *
 * <p>All state is in the labels of {@link Relief}. A node whose label has no leading node is
 * activated, so the leading node gets its label last and loses it first.
 *
 * @param watch the setting {@code timeouts.watch}
 */
public record NodeReliever(ClusterClients clients, Duration watch) {
  private static final String NAME = "relief";

  /** An update gets {@link Surge#TIMEOUT}, and this for each of its tasks. */
  private static final Duration TIME_PER_TASK = Duration.ofMinutes(1);

  /** After an update that was too slow or did not help. */
  private static final Duration BACKOFF = Duration.ofDays(1);

  /** The journal has said why a hot node gets no relief. The figures change with each report. */
  static final Kind<Boolean> REPORTED = Kind.present("HOT_REPORTED", Duration.ofHours(6));

  /** Whether a change that an operator has asked for is moving tasks. */
  static boolean mustYield(ClusterState state) {
    return state.inProgress().containsKey("upgrade") || state.inProgress().containsKey("takeover");
  }

  /** Pauses the nodes. The next passes do the rest. */
  static void begin(ClusterClients clients, ClusterState state, ReliefPlan plan) {
    List<Relief.Move> moves = plan.restarts().stream().map(ReliefPlan.Restart::move).toList();
    NodeId leading = moves.getFirst().from();
    Set<NodeId> ids = new LinkedHashSet<>(plan.paused());
    moves.forEach(it -> ids.add(it.from()));
    ids.remove(leading);
    ids.add(leading);
    // An operator or this pass may have changed a node since the plan.
    state.readNodesAgain();
    if (state.nodes().stream().anyMatch(it -> Removal.of(it).isPresent())
        || !ids.stream().allMatch(id -> state.node(id).isPresent())
        || !plan.paused().stream().allMatch(id -> state.node(id).orElseThrow().isSchedulable())) {
      return;
    }
    for (ReliefPlan.HotNode hot : plan.hot()) {
      List<Subject> services =
          Subject.of(
                  state.services(),
                  moves.stream()
                      .filter(it -> it.from().equals(hot.node()))
                      .map(Relief.Move::service))
              .toList();
      if (!services.isEmpty()) {
        String names = services.stream().map(Subject::name).collect(Collectors.joining(", "));
        journal(clients)
            .concerning(services.stream())
            .record(
                Subject.of(state.node(hot.node()).orElseThrow()),
                Outcome.DONE,
                "%s, so tasks of %s move to other nodes".formatted(hot.what(), names),
                Map.of("node", hot.node(), "paused", plan.paused().size()));
      }
    }
    Instant now = clients.now();
    for (NodeId id : ids) {
      boolean pauses = plan.paused().contains(id);
      Relief relief =
          new Relief(
              now, now.plus(Surge.TIMEOUT), pauses, id.equals(leading) ? moves : List.of(), 0);
      state.change(
          state.node(id).orElseThrow(),
          label(relief, Optional.of(Availability.PAUSE).filter(_ -> pauses)));
    }
    state.inProgress().put(NAME, "pausing hot nodes");
  }

  /** Records what a plan does not carry out. */
  static void report(ClusterClients clients, ClusterState state, ReliefPlan plan) {
    for (ReliefPlan.HotNode hot : plan.hot()) {
      Optional<String> why =
          hot.cause()
              .or(
                  () ->
                      Optional.of(ReliefPlan.ADVICE)
                          .filter(_ -> plan.adviceOnly() && !plan.restarts().isEmpty()));
      if (why.isPresent() && !state.memory().has(REPORTED, hot.node().value())) {
        state
            .node(hot.node())
            .ifPresent(
                node ->
                    journal(clients)
                        .record(
                            Subject.of(node),
                            Outcome.REFUSED,
                            hot.what() + ", but " + why.get(),
                            Map.of("node", hot.node())));
        state.memory().put(REPORTED, hot.node().value(), true);
      }
    }
  }

  private static JournalWriter journal(ClusterClients clients) {
    return clients.journalWriter(DecisionKind.RELIEF);
  }

  private static NodeChange label(Relief relief, Optional<Availability> availability) {
    return new NodeChange(
        availability, Optional.empty(), Map.of(Relief.LABEL, relief.labelValue()), Set.of());
  }

  /** Continues or ends the relief that is under way. */
  public void run(ClusterState state) {
    if (!Relief.isUnderWay(state.nodes())) {
      return;
    }
    Optional<String> progress =
        state.nodes().stream()
            .filter(node -> Relief.of(node).filter(it -> !it.moves().isEmpty()).isPresent())
            .findFirst()
            .flatMap(leading -> new Step(state, leading).run());
    if (progress.isPresent()) {
      state.inProgress().put(NAME, progress.get());
    } else {
      state.nodes().forEach(node -> release(state, node));
    }
  }

  private static void release(ClusterState state, Node node) {
    if (node.nodeLabels().containsKey(Relief.LABEL)) {
      state.change(
          node,
          new NodeChange(
              Optional.of(Availability.ACTIVE).filter(_ -> Relief.hasPaused(node)),
              Optional.empty(),
              Map.of(),
              Set.of(Relief.LABEL)));
    }
  }

  private final class Step {
    private final ClusterState state;
    private final Node leading;
    private final Relief relief;
    private final UsePolicy use;
    private final Instant now = clients.now();
    private final List<ForcedUpdate> updates = new ArrayList<>();

    Step(ClusterState state, Node leading) {
      this.state = state;
      this.leading = leading;
      this.relief = Relief.of(leading).orElseThrow();
      this.use = state.gate().settings().use();
      for (Relief.Move move : relief.moves().subList(0, relief.started())) {
        service(move)
            .map(it -> new ForcedUpdate(it, move, state.swarm().tasksOf(it.id()), relief.since()))
            .filter(ForcedUpdate::hasBegun)
            .ifPresent(updates::add);
      }
    }

    private Optional<Service> service(Relief.Move move) {
      return state.services().stream().filter(it -> it.id().equals(move.service())).findFirst();
    }

    /** Returns what the relief waits for; empty if it has ended. */
    Optional<String> run() {
      for (ForcedUpdate update : updates) {
        Optional<String> failure = update.failure();
        if (failure.isPresent()) {
          return fail(update, failure.get(), true);
        }
      }
      Optional<String> interruption = interruption();
      if (interruption.isPresent()) {
        return end("its relief ends early: " + interruption.get());
      }
      Optional<ForcedUpdate> unfinished = updates.stream().filter(it -> !it.isDone()).findFirst();
      if (unfinished.isPresent()) {
        return now.isBefore(relief.deadline())
            ? Optional.of("waiting for the update of " + unfinished.get().service().name())
            : fail(unfinished.get(), "its update did not end in time", false);
      }
      for (ForcedUpdate update : updates) {
        if (update.hasStayed()) {
          return fail(update, "its tasks stayed on the hot node", false);
        }
      }
      return relief.started() < relief.moves().size() && mayGoOn() ? startNext() : watchTasks();
    }

    private boolean mayGoOn() {
      return use.relieve() == UsePolicy.Relieve.ON
          && state.gate().whyPaused().isEmpty()
          && now.isBefore(relief.deadline())
          && state.nodes().stream().noneMatch(it -> Removal.of(it).isPresent());
    }

    private Optional<String> interruption() {
      if (mustYield(state)) {
        return Optional.of("an upgrade or a takeover has begun");
      }
      for (Node node : state.nodes()) {
        if (Relief.of(node).filter(Relief::pauses).isPresent() && !Relief.hasPaused(node)) {
          return Optional.of(node.name() + " was changed");
        }
      }
      List<TaskSpecRevision> pending =
          state.tasks().stream()
              .filter(task -> task.isPending() && task.hasNoSuitableNode())
              .filter(task -> updates.stream().noneMatch(it -> it.waitsForOldTask(task)))
              .map(Task::revision)
              .distinct()
              .toList();
      if (pending.isEmpty()) {
        return Optional.empty();
      }
      SwarmState open = state.swarmState().with(Availability.ACTIVE, Relief::hasPaused);
      return RestartOrder.withRoomFor(pending, open, now).stream()
          .flatMap(id -> state.node(id).stream())
          .filter(Relief::hasPaused)
          .findFirst()
          .map(node -> "a pending task needs " + node.name());
    }

    /** The label goes first. A move that a killed controller has not begun is left out. */
    private Optional<String> startNext() {
      int started = Relief.afterWave(relief.started(), relief.moves().size());
      List<Relief.Move> next = relief.moves().subList(relief.started(), started);
      int tasks =
          next.stream()
              .flatMap(it -> service(it).stream())
              .mapToInt(it -> it.replicas().orElse(0))
              .max()
              .orElse(0);
      Instant deadline = now.plus(Surge.TIMEOUT).plus(TIME_PER_TASK.multipliedBy(tasks));
      Relief advanced =
          new Relief(relief.since(), deadline, relief.pauses(), relief.moves(), started);
      state.change(leading, label(advanced, Optional.empty()));
      next.forEach(
          move -> service(move).filter(this::isUnchanged).ifPresent(it -> force(it, move)));
      return Optional.of(
          "%d of %s restart"
              .formatted(started, ResourceText.count(relief.moves().size(), "service")));
    }

    /** The plan has checked the service as it was then. */
    private boolean isUnchanged(Service service) {
      return !service.isUpdating()
          && !service.hasSurge()
          && service.deployedAt().filter(it -> !it.isBefore(relief.since())).isEmpty()
          && !StackDeployment.isInProgress(service, state.services(), now);
    }

    private void force(Service service, Relief.Move move) {
      int before =
          Relief.Last.of(service)
              .filter(it -> now.isBefore(it.at().plus(use.scaled(ReliefPlan.REPEAT_AFTER))))
              .map(Relief.Last::count)
              .orElse(0);
      try {
        state.swarm().relieve(service, new Relief.Last(now, before + 1, move));
      } catch (DependencyException failed) {
        if (failed.code() != ErrorCode.REFUSED) {
          throw failed;
        }
        blame(service, move, "Swarm refuses its update: " + failed.getMessage(), false);
      }
    }

    /** The nodes are active meanwhile, so that a task that fails can return. */
    private Optional<String> watchTasks() {
      Duration length = Collections.max(List.of(watch, use.scaled(ReliefPlan.TIME_TO_MEASURE)));
      if (updates.isEmpty()) {
        return end("its relief ends early: no update could begin");
      }
      if (updates.stream().allMatch(it -> it.hasRunSince(now.minus(length)))
          || !now.isBefore(relief.deadline().plus(length))) {
        return end(
            "its relief has ended, after the move of "
                + ResourceText.count(updates.size(), "service"));
      }
      List<Relief.Move> begun = relief.moves().subList(0, relief.started());
      Relief watched = new Relief(relief.since(), relief.deadline(), false, begun, begun.size());
      if (!watched.equals(relief)) {
        state.change(
            leading,
            label(
                watched, Optional.of(Availability.ACTIVE).filter(_ -> Relief.hasPaused(leading))));
      }
      state.nodes().stream()
          .filter(node -> !node.id().equals(leading.id()))
          .forEach(node -> release(state, node));
      return Optional.of("watching the new tasks");
    }

    private Optional<String> fail(ForcedUpdate update, String error, boolean hasFailed) {
      if (hasFailed || update.isMarked()) {
        blame(update.service(), update.move(), error, hasFailed);
      }
      release(state, state.node(leading.id()).orElseThrow());
      return Optional.empty();
    }

    /** The label keeps plans from repeating the move, as after a removal that was rolled back. */
    private void blame(Service service, Relief.Move move, String error, boolean hasFailed) {
      Rollback rollback =
          new Rollback(
              Optional.of(service.id()),
              hasFailed ? service.templateHash() : "",
              watch,
              Optional.empty(),
              now,
              Optional.of(now.plus(BACKOFF)).filter(_ -> !hasFailed),
              error);
      Node hot = state.node(move.from()).orElse(leading);
      journal(clients)
          .concerning(Subject.of(service))
          .recordOnce(
              Subject.of(hot),
              Outcome.FAILED,
              "its relief stops: " + rollback.describe(state.services()),
              Map.of("node", hot.id(), "service", service.name(), "error", error));
      Map<String, String> labels = Map.of(LabelKeys.ROLLBACK, rollback.labelValue());
      state.change(
          hot,
          hasFailed
                  && hot.id().equals(move.from())
                  && (hot.isSchedulable() || Relief.hasPaused(hot))
              ? NodeRemover.returnTasks(hot, move, relief.since(), now).change(labels)
              : NodeChange.labels(labels));
    }

    private Optional<String> end(String why) {
      journal(clients).record(Subject.of(leading), Outcome.DONE, why, Map.of("node", leading.id()));
      release(state, leading);
      return Optional.empty();
    }
  }
}
