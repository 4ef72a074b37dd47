package dev.apiarist.controller.relief;

import static dev.apiarist.controller.relief.NodeReliever.journal;
import static dev.apiarist.controller.relief.NodeReliever.label;
import static dev.apiarist.controller.relief.NodeReliever.release;

import dev.apiarist.autoscaling.plan.ReliefPlan;
import dev.apiarist.autoscaling.plan.ResourceText;
import dev.apiarist.autoscaling.stay.RestartOrder;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Node.Availability;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Surge;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskSpecRevision;
import dev.apiarist.cluster.change.Activity;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.cluster.change.Relief;
import dev.apiarist.cluster.change.Rollback;
import dev.apiarist.cluster.change.ServiceWrites.Write;
import dev.apiarist.node.removal.NodeRemover;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.settings.UsePolicy;
import dev.apiarist.store.ControllerMemory.Kind;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The next step of a relief that is under way. One service goes first, then twice as many each
 * time, so that a failure stops the relief early.
 */
public final class ReliefStep {
  /** An update gets {@link Surge#TIMEOUT}, its own waiting time, and this for each task. */
  private static final Duration TIME_PER_TASK = Duration.ofMinutes(1);

  private static final Duration TIME_TO_SCHEDULE = Duration.ofSeconds(10);

  /** After an update that was too slow or did not help. */
  private static final Duration BACKOFF = Duration.ofDays(1);

  /** A copy of a service's {@link Relief.Last}, which outlasts Swarm's rollback of the update. */
  public static final Kind<String> RELIEVED =
      Kind.text("RELIEVED", ReliefPlan.LONGEST_REST.plus(ReliefPlan.REPEAT_AFTER), "label")
          .in("unneeded");

  private final ClusterClients clients;
  private final Duration watch;
  private final ClusterState state;
  private final Node leading;
  private final Relief relief;
  private final UsePolicy use;
  private final Instant now;
  private final List<ForcedUpdate> updates = new ArrayList<>();

  ReliefStep(ClusterClients clients, Duration watch, ClusterState state, Node leading) {
    this.clients = clients;
    this.watch = watch;
    this.now = clients.now();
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
      if (update.isMarked()) {
        String label = Relief.Last.of(update.service()).orElseThrow().labelValue();
        state.memory().put(RELIEVED, update.service().id().value(), label);
      }
    }
    for (ForcedUpdate update : updates) {
      Optional<String> failure = update.failure();
      if (failure.isPresent()) {
        return fail(update, failure.get(), true);
      }
    }
    Optional<String> interruption = interruption();
    if (interruption.isPresent()) {
      return endEarly(interruption.get());
    }
    Optional<ForcedUpdate> unfinished = updates.stream().filter(it -> !it.isDone()).findFirst();
    if (unfinished.isPresent()) {
      return now.isBefore(relief.deadline())
          ? Optional.of("waiting for the update of " + unfinished.get().service().name())
          : fail(unfinished.get(), Rollback.OUT_OF_TIME + "its update has not ended", false);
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
        && relief.receivers().stream().allMatch(this::canReceive)
        && !state.mustWait(Activity.RELIEF);
  }

  /**
   * A hot node that is not paused may trade tasks, as the plan has foreseen. The next plan would be
   * the same, so only news can stop a relief.
   */
  private boolean canReceive(NodeId id) {
    return state.node(id).filter(Node::isSchedulable).isPresent()
        && (state.usage().of(id).filter(it -> it.hasBecomeHotAfter(relief.since())).isEmpty()
            || relief.moves().stream().anyMatch(it -> it.from().equals(id)));
  }

  private Optional<String> interruption() {
    if (ClusterState.running(state.memory()).isPresent()) {
      return Optional.of("an upgrade or a takeover has begun");
    }
    for (Node node : state.nodes()) {
      if (Relief.of(node).filter(Relief::pauses).isPresent() && !Relief.hasPaused(node)) {
        return Optional.of(node.name() + " was changed");
      }
    }
    // The pause has not made older tasks wait. A stuck one would end every attempt.
    Instant earliest = relief.since().minus(TIME_TO_SCHEDULE);
    List<TaskSpecRevision> pending =
        state.tasks().stream()
            .filter(task -> task.isPending() && task.hasNoSuitableNode())
            .filter(task -> task.createdAt().filter(earliest::isAfter).isEmpty())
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
    List<Relief.Move> next =
        relief.moves().subList(relief.started(), started).stream()
            .filter(move -> !hasCooled(move.from()))
            .toList();
    Duration longest =
        next.stream()
            .flatMap(it -> service(it).stream())
            .map(ReliefStep::timeToUpdate)
            .max(Comparator.naturalOrder())
            .orElse(Duration.ZERO);
    Instant deadline = now.plus(Surge.TIMEOUT).plus(longest);
    Relief advanced =
        new Relief(
            relief.since(), deadline, relief.pauses(), relief.moves(), started, relief.receivers());
    state.change(leading, label(advanced, Optional.empty()));
    next.forEach(move -> service(move).filter(this::isUnchanged).ifPresent(it -> force(it, move)));
    return Optional.of(
        "%d of %s restart"
            .formatted(started, ResourceText.count(relief.moves().size(), "service")));
  }

  private static Duration timeToUpdate(Service service) {
    int replicas = service.replicas().orElse(0);
    return TIME_PER_TASK.multipliedBy(replicas).plus(service.updateConfig().waitingTime(replicas));
  }

  /** The plan aims at {@code capacity.maxUse}. Without a report, what it saw still counts. */
  private boolean hasCooled(NodeId source) {
    return state
        .node(source)
        .flatMap(node -> state.usage().of(source).map(it -> it.current().shareOf(node.resources())))
        .filter(share -> share <= use.maxShare())
        .isPresent();
  }

  /** The plan has checked the service as it was then. */
  private boolean isUnchanged(Service service) {
    return service.deployedAt().filter(it -> !it.isBefore(relief.since())).isEmpty()
        && state.writes().allow(service, Write.RELIEF);
  }

  private void force(Service service, Relief.Move move) {
    int before =
        Relief.Last.of(service, state.memory().get(RELIEVED, service.id().value()))
            .filter(it -> now.isBefore(endOfRow(service, it)))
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

  /** A rest does not end a row of moves, or those that never help would go on for ever. */
  private Instant endOfRow(Service service, Relief.Last last) {
    return last.at().plus(use.scaled(ReliefPlan.rest(service, last).plus(ReliefPlan.REPEAT_AFTER)));
  }

  /** The nodes are active meanwhile, so that a task that fails can return. */
  private Optional<String> watchTasks() {
    Duration length = Collections.max(List.of(watch, use.scaled(ReliefPlan.TIME_TO_MEASURE)));
    if (updates.isEmpty()) {
      return endEarly("no update could begin");
    }
    if (updates.stream().allMatch(it -> it.hasRunSince(now.minus(length)))
        || !now.isBefore(relief.deadline().plus(length))) {
      return end(
          "its relief has ended, after the move of "
              + ResourceText.count(updates.size(), "service"),
          Map.of("node", leading.id(), "moved", updates.size()));
    }
    List<Relief.Move> begun = relief.moves().subList(0, relief.started());
    Relief watched =
        new Relief(relief.since(), relief.deadline(), false, begun, begun.size(), List.of());
    if (!watched.equals(relief)) {
      state.change(
          leading,
          label(watched, Optional.of(Availability.ACTIVE).filter(_ -> Relief.hasPaused(leading))));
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
            "its relief stops: " + rollback.describe(state.services()) + remedy(service, hasFailed),
            Map.of("node", hot.id(), "service", service.name(), "error", error));
    Map<String, String> labels = Map.of(LabelKeys.ROLLBACK, rollback.labelValue());
    state.change(
        hot,
        hasFailed && hot.id().equals(move.from()) && (hot.isSchedulable() || Relief.hasPaused(hot))
            ? NodeRemover.returnTasks(hot, move, relief.since(), now).change(labels)
            : NodeChange.labels(labels));
  }

  /** Swarm may pause the update only a moment after the failure. */
  private static String remedy(Service service, boolean hasFailed) {
    return hasFailed && service.isUpdating()
        ? ". While its update is paused, its nodes may have to stay."
            + " Fix the cause, then run docker service update --force "
            + service.name()
        : "";
  }

  private Optional<String> endEarly(String why) {
    return end("its relief ends early: " + why, Map.of("node", leading.id()));
  }

  private Optional<String> end(String why, Map<String, ?> inputs) {
    journal(clients).record(Subject.of(leading), Outcome.DONE, why, inputs);
    release(state, leading);
    return Optional.empty();
  }
}
