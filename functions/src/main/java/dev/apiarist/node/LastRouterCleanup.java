package dev.apiarist.node;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.change.LastRouter;
import dev.apiarist.cluster.dns.BundledClient;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.Guard;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.JournalWriter;
import dev.apiarist.store.Subject;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;

/** Ends the pause of a {@link LastRouter} whose command was interrupted. */
public record LastRouterCleanup(JournalWriter journal, InstantSource clock) {
  public void run(ClusterState state, Guard guard) {
    for (Node node : state.nodes()) {
      if (LastRouter.on(node).filter(it -> isOver(it, state)).isPresent()
          && !state.mayStopTasks(node)) {
        guard.run(Subject.of(node), () -> end(state, node));
      }
    }
  }

  private boolean isOver(LastRouter last, ClusterState state) {
    Instant now = clock.instant();
    return state.services().stream()
        .filter(it -> it.name().equals(BundledClient.ROUTER.service()))
        .noneMatch(
            it ->
                (last.serves(state.tasksOf(it)) && last.mayPrecedeUpdate(it, now))
                    || last.whyWait(it, state.tasksOf(it), state.nodes(), now).isPresent());
  }

  private void end(ClusterState state, Node node) {
    state.change(node, LastRouter.end(clock.instant()));
    journal.record(
        Subject.of(node),
        Outcome.DONE,
        "its pause for the update of the routers is over",
        Map.of("node", node.id()));
  }
}
