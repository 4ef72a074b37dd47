package dev.apiarist.controller.relief;

import dev.apiarist.autoscaling.plan.ReliefPlan;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Node.Availability;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Surge;
import dev.apiarist.cluster.change.Activity;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.cluster.change.Relief;
import dev.apiarist.cluster.change.ServiceWrites;
import dev.apiarist.cluster.change.ServiceWrites.Write;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.store.ControllerMemory.Kind;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.JournalWriter;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Carries out a {@link ReliefPlan}: pauses the nodes, forces the updates, activates the nodes, and
 * watches the new tasks.
 *
 * <p>All state is in the labels of {@link Relief}. A node whose label has no leading node is
 * activated, so the leading node gets its label last and loses it first.
 *
 * @param watch the setting {@code timeouts.watch}
 */
public record NodeReliever(ClusterClients clients, Duration watch) {
  private static final String NAME = "relief";

  /** The journal has said why a hot node gets no relief. The figures change with each report. */
  static final Kind<Boolean> REPORTED = Kind.present("HOT_REPORTED", Duration.ofHours(6));

  /** Pauses the nodes. The next passes do the rest. */
  public static void begin(ClusterClients clients, ClusterState state, ReliefPlan plan) {
    List<Relief.Move> moves = plan.restarts().stream().map(ReliefPlan.Restart::move).toList();
    Optional<ServiceWrites.Wait> wait =
        state.writes().firstWait(moves.stream().map(Relief.Move::service).toList(), Write.RELIEF);
    if (wait.isPresent()) {
      journal(clients)
          .recordOnce(
              Subject.of(wait.get().service()),
              Outcome.WAITING,
              "its relief waits: " + wait.get().why(),
              Map.of(),
              Duration.ofHours(1));
      return;
    }
    NodeId leading = moves.getFirst().from();
    Set<NodeId> ids = new LinkedHashSet<>(plan.paused());
    moves.forEach(it -> ids.add(it.from()));
    ids.remove(leading);
    ids.add(leading);
    // An operator or this pass may have changed a node since the plan.
    state.readNodesAgain();
    if (state.mustWait(Activity.RELIEF)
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
    List<NodeId> receivers =
        plan.restarts().stream().flatMap(it -> it.to().stream()).distinct().toList();
    for (NodeId id : ids) {
      boolean pauses = plan.paused().contains(id);
      boolean leads = id.equals(leading);
      Relief relief =
          new Relief(
              now,
              now.plus(Surge.TIMEOUT),
              pauses,
              leads ? moves : List.of(),
              0,
              leads ? receivers : List.of());
      state.change(
          state.node(id).orElseThrow(),
          label(relief, Optional.of(Availability.PAUSE).filter(_ -> pauses)));
    }
    state.inProgress().put(NAME, "pausing hot nodes");
  }

  /** Records what a plan does not carry out. */
  public static void report(ClusterClients clients, ClusterState state, ReliefPlan plan) {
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

  static JournalWriter journal(ClusterClients clients) {
    return clients.journalWriter(DecisionKind.RELIEF);
  }

  static NodeChange label(Relief relief, Optional<Availability> availability) {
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
            .flatMap(leading -> step(state, leading));
    if (progress.isPresent()) {
      state.inProgress().put(NAME, progress.get());
    } else {
      releaseAll(state);
    }
  }

  /** A step that keeps failing must not keep the nodes paused. */
  private Optional<String> step(ClusterState state, Node leading) {
    try {
      return new ReliefStep(clients, watch, state, leading).run();
    } catch (RuntimeException failed) {
      if (clients.now().isAfter(Relief.of(leading).orElseThrow().deadline().plus(watch))) {
        releaseAll(state);
      }
      throw failed;
    }
  }

  private static void releaseAll(ClusterState state) {
    state.nodes().forEach(node -> release(state, node));
  }

  static void release(ClusterState state, Node node) {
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
}
