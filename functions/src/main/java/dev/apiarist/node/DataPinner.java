package dev.apiarist.node;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.DataPin;
import dev.apiarist.cluster.change.ServiceWrites.Write;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.Guard;
import dev.apiarist.scheduler.Constraint;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.JournalWriter;
import dev.apiarist.store.Subject;
import java.util.Map;
import java.util.Optional;

/** Points each {@link DataPin} at the node of its task, and lifts it when that node is gone. */
public record DataPinner(JournalWriter journal) {
  public void run(ClusterState state, Guard guard) {
    for (Service service : state.services()) {
      DataPin.of(service)
          .ifPresent(pin -> guard.run(Subject.of(service), () -> update(state, service, pin)));
    }
  }

  private void update(ClusterState state, Service service, DataPin pin) {
    if (pin.equals(DataPin.NONE)) {
      settledNode(state, service)
          .ifPresent(
              it ->
                  write(state, service, DataPin.to(it), "it stays with its data on " + it.name()));
    } else if (pin.nodeAmong(state.nodes()).isEmpty()) {
      write(
          state,
          service,
          DataPin.NONE,
          "the node with its data is gone, so it may start on another one");
    }
  }

  /** Swarm keeps a task whose node meets the new constraints. */
  private Optional<Node> settledNode(ClusterState state, Service service) {
    if (!DataPin.isNeededBy(service) || !state.writes().allow(service, Write.DATA_PIN)) {
      return Optional.empty();
    }
    return state.tasksOf(service).stream()
        .filter(Task::isRunning)
        .flatMap(it -> it.node().flatMap(state::node).stream())
        .filter(it -> it.isSchedulable() && Constraint.areMet(it, service.constraints()))
        .findFirst();
  }

  private void write(ClusterState state, Service service, DataPin pin, String reason) {
    if (state.swarm().changeDataPin(service, pin)) {
      journal.record(
          Subject.of(service), Outcome.DONE, reason, Map.of("constraint", pin.constraint()));
    }
  }
}
