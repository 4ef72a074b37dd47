package dev.apiarist.cli.bundled;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.Terminal;
import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.engine.StackState;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cli.stack.engine.Time;
import dev.apiarist.cli.stack.watch.Expectation;
import dev.apiarist.cli.stack.watch.Expectation.Change;
import dev.apiarist.cli.stack.watch.Failure;
import dev.apiarist.cli.stack.watch.Waiter;
import dev.apiarist.cli.stack.watch.Watch;
import dev.apiarist.cluster.Excerpt;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.TaskError;
import dev.apiarist.cluster.Workload.Kind;
import dev.apiarist.cluster.change.RouterUpdate;
import dev.apiarist.json.Json;
import dev.apiarist.routing.ServiceRoutes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Waits until every task of a stack runs the version that Docker's command has just written. */
record Rollout(Swarm swarm, Time time, Terminal out) implements Watch.Owner {
  /** Enough to buy a node and to pull the images. */
  private static final Duration START = Duration.ofMinutes(10);

  /** Swarm replaces one task after the other. Each gets this much beyond its grace period. */
  private static final Duration REPLACEMENT = Duration.ofMinutes(1);

  private static final Duration WATCH = Duration.ofSeconds(5);
  private static final int LOG_LINES = 10;

  /** Waits until the stack may be written, and returns it. */
  StackState awaitTurn() {
    return awaitNone(waiter(swarm.state()), it -> unfinishedUpdate(it).or(() -> leavingNode(it)));
  }

  private static Optional<String> leavingNode(LiveService live) {
    return RouterUpdate.awaitedNode(live.service(), live.tasks(), live.nodes())
        .map(it -> "waits until " + it.name() + " has left the swarm");
  }

  /**
   * Waits for the updates that Swarm may yet roll back. Any write would erase the version to which
   * they return (moby/swarmkit {@code manager/controlapi/service.go}).
   */
  private StackState awaitRollbacks() {
    return awaitNone(waiter(swarm.state()), Rollout::unfinishedUpdate);
  }

  private static Optional<String> unfinishedUpdate(LiveService live) {
    boolean rollsBack =
        "rollback".equals(Json.at(live.spec().json(), "UpdateConfig", "FailureAction"));
    if (!live.isUpdateInProgress() || !(rollsBack || live.isReverted())) {
      return Optional.empty();
    }
    return Optional.of(
        live.isReverted()
            ? "Swarm is rolling it back, which takes a few minutes. See docker service ps "
                + live.name()
            : "waits, because Swarm has not finished its update. If that hangs: docker service rollback "
                + live.name());
  }

  /**
   * Returns when the stack is ready.
   *
   * @param before the stack before it was written
   * @throws CommandException when a service fails, a paused node keeps an old task, or after the
   *     timeout
   */
  void await(StackState before) {
    Waiter waiter = waiter(before);
    StackState state = watch(before, waiter);
    if (state.nodes().stream().anyMatch(Node::isHeld)) {
      awaitNone(waiter, Rollout::heldRouter);
      state = watch(before, waiter);
    }
    List<Failure> outdated =
        state.services().values().stream().flatMap(Rollout::onPausedNodes).toList();
    if (!outdated.isEmpty()) {
      throw new CommandException(
          Failure.list(
              "some tasks are not updated. Run the command again when their nodes are active",
              outdated));
    }
  }

  /** A node that the controller holds gets its new router when it becomes active. */
  private static Optional<String> heldRouter(LiveService live) {
    if (!live.name().equals(ServiceRoutes.ROUTER)) {
      return Optional.empty();
    }
    return live.pausedOutdatedNodes()
        .filter(Node::isHeld)
        .findFirst()
        .map(
            it ->
                "the controller activates "
                    + it.name()
                    + " when that is safe. See ./apiarist status");
  }

  private StackState watch(StackState before, Waiter waiter) {
    Watch watch = new Watch(swarm, waiter, WATCH, this);
    for (LiveService live : awaitNone(waiter, Rollout::obstacle).services().values()) {
      Optional<LiveService> earlier = before.find(live.name());
      Change change = earlier.isPresent() ? Change.UPDATE : Change.CREATE;
      // The tasks that were rejected before the login do not count.
      Optional<LiveService> known = live.service().isImageInEcr() ? Optional.of(live) : earlier;
      watch.add(live.spec(), new Expectation(Kind.SERVER, change, Set.of(), true), known);
    }
    return watch.await();
  }

  private Waiter waiter(StackState before) {
    return new Waiter(time, timeout(before), out::line);
  }

  private static Duration timeout(StackState before) {
    return before.services().values().stream()
        .map(it -> it.service().stopGracePeriod().plus(REPLACEMENT).multipliedBy(it.neededTasks()))
        .reduce(START, Duration::plus);
  }

  /** A watch would accept a service that runs nowhere, and would not wait for a login. */
  private static Optional<String> obstacle(LiveService live) {
    if (live.neededTasks() == 0) {
      return live.service().isGlobal() ? Optional.of("no node can run it") : Optional.empty();
    }
    boolean hasImage =
        live.currentTasks()
            .anyMatch(
                it -> it.isRunning() || (it.hasFailed() && !it.failedBy(TaskError.PULL_REFUSED)));
    return live.service().isImageInEcr() && !hasImage
        ? Optional.of(
            "waits for its image. Apiarist provides the login to Amazon ECR within a minute")
        : Optional.empty();
  }

  private StackState awaitNone(Waiter waiter, Function<LiveService, Optional<String>> obstacle) {
    while (true) {
      StackState state = waiter.read(swarm::state);
      Map<String, String> obstacles = new TreeMap<>();
      state
          .services()
          .forEach((name, live) -> obstacle.apply(live).ifPresent(it -> obstacles.put(name, it)));
      if (obstacles.isEmpty()) {
        return state;
      }
      obstacles.forEach(waiter::waitFor);
      waiter.pause();
    }
  }

  private static Stream<Failure> onPausedNodes(LiveService live) {
    return live.pausedOutdatedNodes()
        .map(
            it ->
                new Failure(
                    live.name(),
                    "keeps its earlier version on " + it.name() + ", which is paused"));
  }

  @Override
  public void failed(Failure failure, Expectation expected) {
    List<String> log = failure.task().map(swarm::log).orElse("").lines().toList();
    log.stream()
        .skip(Math.max(0, log.size() - LOG_LINES))
        .map(Excerpt::printable)
        .forEach(out::quote);
    Optional<LiveService> reverted =
        awaitRollbacks().find(failure.subject()).filter(LiveService::isReverted);
    throw new CommandException(failure.text() + reverted.map(Rollout::describeRollback).orElse(""));
  }

  /** Swarm pauses a rollback whose tasks fail (moby/swarmkit {@code orchestrator/update}). */
  private static String describeRollback(LiveService live) {
    return live.service().isUpdating()
        ? "\n  Swarm's rollback has failed too. See docker service ps --no-trunc " + live.name()
        : "\n  Swarm has restored the earlier settings.";
  }

  @Override
  public void passed(LiveService live, Kind seen) {}

  /** Resumes only a paused update. After a rollback, the stack file must be written again. */
  @Override
  public void resume(LiveService live, Spec spec, Expectation expected) {
    if (live.isReverted()) {
      throw new CommandException(
          live.name() + ": " + live.updateMessage() + ". Run the command again");
    }
    var _ = swarm.write(Optional.of(live), live.spec(), "");
  }

  @Override
  public String redact(String error) {
    return error;
  }

  @Override
  public boolean isNodeLaunching() {
    return false;
  }
}
