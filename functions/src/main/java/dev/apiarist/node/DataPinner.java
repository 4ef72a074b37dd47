package dev.apiarist.node;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.DataPin;
import dev.apiarist.cluster.change.ServiceWrites.Write;
import dev.apiarist.data.NodeData;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.Guard;
import dev.apiarist.scheduler.Constraint;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.JournalWriter;
import dev.apiarist.store.Subject;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Gives services their {@link DataPin}, and lifts it, where that restarts no task. */
public record DataPinner(JournalWriter journal, InstantSource clock) {
  public void run(ClusterState state, Guard guard) {
    for (Service service : state.services()) {
      if (DataPin.isNeededBy(service) || DataPin.of(service).flatMap(DataPin::node).isPresent()) {
        guard.run(Subject.of(service), () -> update(state, service));
      }
    }
  }

  /**
   * Pins the services of a node that must go, because its drain stops their tasks anyway. Returns
   * whether it had to write one, so that the drain waits for the next pass.
   */
  public boolean pinBeforeDrain(ClusterState state, Node node) {
    List<Service> unpinned =
        state.services().stream()
            .filter(it -> DataPin.isMissingFrom(it) && !DataPin.startsEmptyWithoutNode(it))
            .filter(it -> !it.isScheduled())
            .filter(it -> node.instance().isPresent() && Constraint.areMet(node, it.constraints()))
            .filter(it -> state.tasksOf(it).stream().anyMatch(task -> task.runsOn(node)))
            .toList();
    unpinned.forEach(it -> write(state, it, DataPin.to(node), staysOn(node)));
    return !unpinned.isEmpty();
  }

  /**
   * Pins a scheduled job whose next run is due, because a job that runs each minute is never idle
   * when {@link #run} looks. Returns whether it has tried to write the pin.
   */
  public boolean pinBeforeRun(ClusterState state, Service job) {
    return DataPin.isMissingFrom(job) && pin(state, job);
  }

  private static String staysOn(Node node) {
    return "it stays with its data on " + node.name();
  }

  private void update(ClusterState state, Service service) {
    DataPin pin = DataPin.of(service).orElse(DataPin.NONE);
    if (DataPin.isMissingFrom(service)) {
      pin(state, service);
    } else if (!DataPin.isNeededBy(service)) {
      if (mayLift(state, service)) {
        write(state, service, DataPin.NONE, "it no longer has to wait for the node of its data");
      }
    } else if (DataPin.startsEmptyWithoutNode(service) && pin.nodeAmong(state.nodes()).isEmpty()) {
      String reason = "the node with its data is gone, so it may start on another one";
      write(state, service, DataPin.NONE, reason);
    }
  }

  private boolean pin(ClusterState state, Service service) {
    Optional<Node> home = home(state, service);
    if (home.isEmpty()
        || !Constraint.areMet(home.get(), service.constraints())
        || !mayWrite(state, service)) {
      return false;
    }
    write(state, service, DataPin.to(home.get()), staysOn(home.get()));
    return true;
  }

  /**
   * Returns the node of the running task, or the only node with the data of a service that has no
   * task on any node. Services on nodes that Apiarist did not launch stay as they are.
   */
  private Optional<Node> home(ClusterState state, Service service) {
    List<Task> placed = DataPin.placed(state.tasksOf(service));
    if (placed.isEmpty()) {
      List<Node> noted = new NodeData(state.swarmState(), clock.instant()).nodesOf(service);
      return noted.size() == 1 ? Optional.of(noted.getFirst()) : Optional.empty();
    }
    return placed.stream()
        .filter(Task::isRunning)
        .flatMap(it -> it.node().flatMap(state::node).stream())
        .filter(it -> it.isReady() && it.instance().isPresent())
        .findFirst();
  }

  /** Further replicas cannot start while the pin stays, so they do not wait for a quiet time. */
  private static boolean mayLift(ClusterState state, Service service) {
    return service.replicas().orElse(0) > 1
        ? state.writes().allow(service, Write.DATA_PIN)
        : mayWrite(state, service);
  }

  private static boolean mayWrite(ClusterState state, Service service) {
    return DataPin.restartsNothing(service, state.tasksOf(service))
        && state.writes().allow(service, Write.DATA_PIN);
  }

  private void write(ClusterState state, Service service, DataPin pin, String reason) {
    if (state.swarm().changeDataPin(service, pin)) {
      journal.record(
          Subject.of(service), Outcome.DONE, reason, Map.of("constraint", pin.constraint()));
    }
  }
}
