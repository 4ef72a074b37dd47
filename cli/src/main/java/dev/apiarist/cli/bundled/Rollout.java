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
import dev.apiarist.cluster.Workload.Kind;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Waits until every task of a stack runs the version that Docker's command has just written. */
record Rollout(Swarm swarm, Time time, Terminal out) implements Watch.Owner {
  /** Enough to buy a node and to pull the images. */
  private static final Duration START = Duration.ofMinutes(10);

  /** Swarm replaces one task after the other. Each gets this much beyond its grace period. */
  private static final Duration REPLACEMENT = Duration.ofMinutes(1);

  private static final Duration WATCH = Duration.ofSeconds(5);
  private static final int LOG_LINES = 10;

  /**
   * Returns false if paused nodes keep the earlier version.
   *
   * @param before the stack before it was written
   * @throws CommandException when a service fails, or after the timeout
   */
  boolean await(StackState before) {
    Waiter waiter = new Waiter(time, timeout(before), out::line);
    Watch watch = new Watch(swarm, waiter, WATCH, this);
    for (LiveService live : awaitNodes(waiter).services().values()) {
      Optional<LiveService> earlier = before.find(live.name());
      Change change = earlier.isPresent() ? Change.UPDATE : Change.CREATE;
      watch.add(live.spec(), new Expectation(Kind.SERVER, change, Set.of(), true), earlier);
    }
    List<String> outdated =
        watch.await().services().values().stream().flatMap(Rollout::onPausedNodes).toList();
    outdated.forEach(out::line);
    return outdated.isEmpty();
  }

  private static Duration timeout(StackState before) {
    return before.services().values().stream()
        .map(it -> it.service().stopGracePeriod().plus(REPLACEMENT).multipliedBy(it.neededTasks()))
        .reduce(START, Duration::plus);
  }

  /** A watch accepts a global service that runs nowhere. */
  private StackState awaitNodes(Waiter waiter) {
    while (true) {
      StackState state = waiter.read(swarm::state);
      List<LiveService> unplaced =
          state.services().values().stream()
              .filter(it -> it.service().isGlobal() && it.neededTasks() == 0)
              .toList();
      if (unplaced.isEmpty()) {
        return state;
      }
      unplaced.forEach(it -> waiter.waitFor(it.name(), "no node can run it"));
      waiter.pause();
    }
  }

  private static Stream<String> onPausedNodes(LiveService live) {
    return live.tasks().stream()
        .filter(it -> it.isRunning() && !live.isCurrent(it))
        .flatMap(it -> live.pausedNodeOf(it).stream())
        .map(
            it ->
                "warning: %s keeps its earlier version on %s, which is paused. Run the command again when the node is active"
                    .formatted(live.name(), it.name()));
  }

  @Override
  public void failed(Failure failure, Expectation expected) {
    List<String> log = failure.task().map(swarm::log).orElse("").lines().toList();
    log.stream()
        .skip(Math.max(0, log.size() - LOG_LINES))
        .map(Excerpt::printable)
        .forEach(out::line);
    throw new CommandException(failure.text());
  }

  @Override
  public void passed(LiveService live, Kind seen) {}

  @Override
  public void resume(LiveService live, Spec spec, Expectation expected) {
    throw new CommandException(
        live.name() + ": " + live.updateMessage() + ". Run the command again");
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
