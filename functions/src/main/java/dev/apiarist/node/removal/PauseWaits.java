package dev.apiarist.node.removal;

import dev.apiarist.autoscaling.plan.UnreservedTasks;
import dev.apiarist.autoscaling.shrink.TakeoverLoad;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.change.FailingNode;
import dev.apiarist.cluster.change.FinishingTasks;
import dev.apiarist.cluster.change.Removal;
import dev.apiarist.cluster.change.Removal.Cause;
import dev.apiarist.cluster.change.Removal.Step;
import dev.apiarist.cluster.change.UnfinishedWork;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.node.surge.ServiceEvacuator;
import dev.apiarist.pass.ClusterState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What a paused node waits for before any of its tasks moves. Later steps wait for none of it.
 *
 * @param moves the services that have to move, also if the label does not have them yet
 */
record PauseWaits(
    ClusterState state, Node node, Removal removal, List<Removal.Move> moves, Instant now) {
  /** After this time, a plan has seen a paused node, and Auto Scaling shows what it has bought. */
  private static final Duration TIME_TO_PLAN = Duration.ofSeconds(15);

  private static final Duration CLOCK_SKEW = Duration.ofSeconds(10);

  /** Returns a wait that {@link RunWait} does not cover. */
  Optional<String> beforeMove() {
    if (awaitsNewNodes()) {
      return Optional.of("waiting for new nodes, as some tasks lack reservations");
    }
    return isTakeover() ? finishingTask().map(UnfinishedWork::describe) : Optional.empty();
  }

  /**
   * Tasks without reservations would move at once, and crowd the present nodes. So a takeover waits
   * for the nodes that the plan buys for them, but goes on without them too. An upgrade waits only
   * for measured tasks.
   */
  private boolean awaitsNewNodes() {
    if (removal.step() != Step.PAUSE
        || !removal.cause().addsNodes()
        || state.usePolicy().maxPercent().isEmpty()
        || moves.isEmpty()) {
      return false;
    }
    boolean isLaunching = state.groups().stream().anyMatch(Group::awaitsWorkers);
    Duration longest = isLaunching ? RemovalDecision.LONGEST_EXTENSION : TIME_TO_PLAN;
    return now.isBefore(removal.since().plus(longest))
        && (moves.stream().anyMatch(it -> state.usage().isMeasured(it.service()))
            || (isTakeover()
                && !UnreservedTasks.of(state.swarmState(), state.usage(), state.usePolicy())
                    .isEmpty()));
  }

  /** Says which run or long job must end before the node's tasks move. */
  Optional<String> awaitedJob(RemovalFacts facts) {
    return facts
        .awaitedJob(node, removal)
        .map(it -> "it leaves after the run of " + it.name())
        .or(
            () ->
                finishingTask()
                    .filter(it -> !isTakeover() && !hasWaitedFor(it))
                    .map(UnfinishedWork::describe));
  }

  private boolean isTakeover() {
    return removal.cause() == Cause.TAKEOVER;
  }

  /** A removal begins again after a wait, with its moves. Only a later stop delays it anew. */
  private boolean hasWaitedFor(UnfinishedWork work) {
    return !removal.awaitsRuns()
        && !removal.moves().isEmpty()
        && work.task().updatedAt().filter(removal.since().minus(CLOCK_SKEW)::isAfter).isPresent();
  }

  /** A surge would signal the task again. An even number of managers must not last. */
  private Optional<UnfinishedWork> finishingTask() {
    if (removal.step() != Step.PAUSE
        || node.role() == Node.Role.MANAGER
        || FailingNode.isPaused(node)) {
      return Optional.empty();
    }
    FinishingTasks finishing = new FinishingTasks(state.swarmState(), now);
    Set<ServiceId> moving = moves.stream().map(Removal.Move::service).collect(Collectors.toSet());
    return state.services().stream()
        .filter(it -> moving.contains(it.id()) && ServiceEvacuator.isMovable(it))
        .flatMap(it -> finishing.atRisk(it, removal.since()).stream())
        .findFirst();
  }

  Optional<String> overload() {
    return removal.step() == Step.PAUSE && isTakeover()
        ? TakeoverLoad.overload(state.takeoverSnapshot())
        : Optional.empty();
  }
}
