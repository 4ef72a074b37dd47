package dev.apiarist.controller.recovery;

import static dev.apiarist.store.ControllerMemory.CLUSTER;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.Node;
import dev.apiarist.controller.recovery.SurvivorOrder.Answer;
import dev.apiarist.node.MissingNodes;
import dev.apiarist.node.lifecycle.TerminationHandler;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.LeftOutManagers;
import dev.apiarist.pass.ManagerDirectory;
import dev.apiarist.store.ControllerMemory.Kind;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * Carries out a {@link SurvivorOrder}. Without one, it only finishes a recovery after which the
 * swarm has a leader.
 *
 * @param isAdopted whether the swarm existed before the cluster
 */
public record QuorumRecovery(
    ClusterClients clients,
    ClusterState state,
    TerminationHandler terminations,
    boolean isAdopted) {
  /** Longer than a manager takes to reboot. */
  private static final Duration WITHOUT_LEADER = Duration.ofMinutes(2);

  /** A function that times out between the survivor's two starts would let tasks restart. */
  private static final Duration TIME_TO_RESTART = Duration.ofSeconds(60);

  /** Since when the survivor has had no leader, by the ID of the order. */
  private static final Kind<Instant> LEADERLESS = Kind.since("LEADERLESS", Duration.ofHours(1));

  /** A leader notices the loss of its quorum within two election timeouts of ten seconds. */
  private static final Duration TIME_TO_STEP_DOWN = Duration.ofSeconds(30);

  /** Since when the swarm has had a leader, by the ID of the order. */
  private static final Kind<Instant> LED = Kind.since("LED", Duration.ofHours(1));

  private static final Answer HAS_LEADER =
      new Answer(Outcome.DONE, "the swarm has a leader, so there is nothing left to recover");

  /** Returns what is in progress. */
  public Optional<String> step() {
    Optional<SurvivorOrder> order = SurvivorOrder.open(state.memory());
    Optional<Survivor> begun = state.memory().get(Survivor.SAVED, CLUSTER);
    if (order.isEmpty() && begun.isEmpty()) {
      return Optional.empty();
    }
    if (begun.isEmpty() && !state.hasTimeFor(TIME_TO_RESTART)) {
      return Optional.of("the next invocation continues");
    }
    Answer answer = attempt(order, begun);
    if (order.filter(SurvivorOrder::isDryRun).isEmpty()) {
      clients
          .journals()
          .writer(DecisionKind.RESTORE, Duration.ofMinutes(5))
          .recordOnce(
              Subject.other("managers"),
              answer.outcome(),
              answer.text().lines().findFirst().orElse(""),
              Map.of());
    }
    order.ifPresent(it -> it.answer(state.memory(), answer));
    return order.map(_ -> answer.text());
  }

  private Answer attempt(Optional<SurvivorOrder> order, Optional<Survivor> begun) {
    try {
      if (hasLeader()) {
        return begun.map(this::finish).orElseGet(() -> confirmLeader(order.orElseThrow()));
      }
      return order
          .map(this::recover)
          .orElse(Answer.waiting("a recovery was interrupted: run its command again"));
    } catch (DependencyException failed) {
      return Answer.waiting(failed.reason());
    }
  }

  private Answer confirmLeader(SurvivorOrder order) {
    state.memory().forget(LEADERLESS, order.id());
    return state.memory().hasLasted(TIME_TO_STEP_DOWN, LED, order.id())
        ? HAS_LEADER
        : Answer.waiting("the swarm has a leader. Waiting to see whether it keeps its quorum");
  }

  /** Old managers that someone has started again may have elected this leader. */
  private Answer finish(Survivor survivor) {
    if (state.isTerminated(survivor.instance())) {
      restart(survivor).end();
    } else if (state.nodeOf(survivor.instance()).filter(Node::isReachableManager).isPresent()) {
      new MissingNodes(state.memory()).noteAll(state.groups(), state.nodes());
      restart(survivor).finish();
    } else {
      String why =
          "other managers lead without "
              + survivor.instance()
              + ", so there may be two swarms. Stop those managers, and run restore --from-survivor again";
      clients
          .journalWriter(DecisionKind.ALARM)
          .recordOnce(Subject.other("managers"), Outcome.FAILED, why, Map.of());
      return new Answer(Outcome.REFUSED, why);
    }
    return HAS_LEADER;
  }

  private boolean hasLeader() {
    try {
      return state.nodes().stream().anyMatch(Node::isLeader);
    } catch (DependencyException failed) {
      if (!failed.code().managersUnreachable()) {
        throw failed;
      }
      return false;
    }
  }

  private Answer recover(SurvivorOrder order) {
    state.memory().forget(LED, order.id());
    return switch (new SurvivorSearch(
            clients, state, order.lost(), isAdopted || state.isQuorumShared())
        .run()) {
      case SurvivorSearch.Refused(String why) -> new Answer(Outcome.REFUSED, why);
      case SurvivorSearch.NotYet(String why) -> Answer.waiting(why);
      case SurvivorSearch.Found(Survivor survivor, StoppedManagers stopped) ->
          recover(order, survivor, stopped);
    };
  }

  private Answer recover(SurvivorOrder order, Survivor survivor, StoppedManagers stopped) {
    if (order.isDryRun()) {
      return new Answer(
          Outcome.DONE,
          survivor.instance()
              + " would become the only manager"
              + stopped.announcement()
              + warning(survivor));
    }
    if (!state.memory().hasLasted(WITHOUT_LEADER, LEADERLESS, order.id())
        || !state.hasTimeFor(TIME_TO_RESTART)
        || !isInForce(order)) {
      return Answer.waiting(
          survivor.instance()
              + " becomes the only manager, unless it finds a leader within two minutes"
              + stopped.announcement()
              + warning(survivor));
    }
    return stopped
        .terminate(terminations, clients.now())
        .or(restart(survivor)::run)
        .map(Answer::waiting)
        .orElse(
            new Answer(
                Outcome.DONE,
                survivor.instance()
                    + " leads the swarm, and new managers can join. Never start the old ones again"));
  }

  private String warning(Survivor survivor) {
    if (new LeftOutManagers(state.memory()).contains(survivor.instance())) {
      return "\nwarning: an earlier recovery has left it out. It lacks all later changes, and workers may not find it, so their tasks may run twice."
          + " If you can, start a later manager or restore the newest backup instead";
    }
    return ManagerDirectory.lastKnown(clients.parameters()).contains(survivor.instance())
        ? ""
        : "\nwarning: it was cut off while the others still worked, so the newest backup may be more recent";
  }

  /** The search has taken time. */
  private boolean isInForce(SurvivorOrder order) {
    return clients.memory().fetch(SurvivorOrder.ORDER, CLUSTER).equals(Optional.of(order));
  }

  private SurvivorRestart restart(Survivor survivor) {
    return new SurvivorRestart(clients, state.memory(), survivor);
  }
}
