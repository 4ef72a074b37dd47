package dev.apiarist.controller.job;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Task;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.Guard;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.JournalWriter;
import dev.apiarist.store.Subject;
import java.time.InstantSource;
import java.util.Map;

/**
 * Removes the services that {@code ./apiarist run} has left behind, at their time limit. Until then
 * an ended command stays, because Swarm deletes its result and its log with the service.
 */
public record ExpiredCommands(JournalWriter journal, InstantSource clock) {
  public void remove(ClusterState state, Guard guard) {
    for (Service service : state.services()) {
      if (service.runUntil().filter(it -> it.isBefore(clock.instant())).isPresent()) {
        guard.run(Subject.of(service), () -> remove(state, service));
      }
    }
  }

  private void remove(ClusterState state, Service service) {
    boolean isStopped = state.tasksOf(service).stream().anyMatch(Task::isDesired);
    journal.recordOnce(
        Subject.of(service),
        isStopped ? Outcome.FAILED : Outcome.DONE,
        isStopped
            ? "it is being removed, so that its one-off command is stopped at its time limit"
            : "it is being removed: its one-off command has ended, and its time is over",
        Map.of());
    state.swarm().removeService(service.id());
  }
}
