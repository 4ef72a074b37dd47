package dev.apiarist.node;

import static dev.apiarist.pass.SwarmMemory.DELAYED_DATA;

import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.data.DataNote;
import dev.apiarist.data.NodeData;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.Guard;
import dev.apiarist.pass.SwarmMemory;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Writes the answer of {@link NodeData} into the labels of the cluster's nodes. */
public final class LocalDataRecorder {
  private static final Duration TIME_TO_START = Duration.ofMinutes(2);

  private final ClusterState state;
  private final NodeData data;

  public LocalDataRecorder(ClusterState state, Instant now) {
    Map<ServiceId, List<Task>> histories = new HashMap<>();
    this.state = state;
    this.data =
        new NodeData(
            state.swarmState(),
            service -> histories.computeIfAbsent(service.id(), state.swarm()::tasksOf),
            now);
  }

  public void record(Guard guard) {
    state.memory().retain(DELAYED_DATA, id -> state.node(new NodeId(id)).isPresent());
    List<Service> services = writersDuringAnUpdate();
    for (Node node : state.nodes()) {
      if (node.instance().isPresent()) {
        guard.run(Subject.of(node), () -> write(node, forgottenWriters(node, services)));
        awaitFirstWrite(node);
      }
    }
  }

  /**
   * Keeps the controller running while a service that was just deployed starts on a node. Its note
   * would otherwise come a minute later, and a removal of the service meanwhile would leave none.
   */
  private void awaitFirstWrite(Node node) {
    Instant recently = data.now().minus(TIME_TO_START);
    data.activeWriters(node)
        .filter(it -> it.deployedAt().filter(recently::isBefore).isPresent())
        .filter(it -> data.on(node).stream().noneMatch(note -> note.service().equals(it.name())))
        .forEach(
            it -> state.inProgress().put("data of " + it.name(), "it starts on " + node.name()));
  }

  /** Call it before a scheduled job is scaled to 0, which deletes these tasks. */
  public void recordRun(Service job, List<Task> tasks) {
    for (Task task : tasks) {
      Optional<Node> node =
          task.node().flatMap(state::node).filter(it -> it.instance().isPresent());
      if (node.isPresent() && NodeData.isWrittenBy(job) && data.hasWritten(task)) {
        write(node.get(), List.of(task));
      }
    }
  }

  /**
   * Returns the tasks that Swarm's history shows on a node whose label waits for an update. The
   * memory that has this label may have been lost.
   */
  private List<Task> forgottenWriters(Node node, List<Service> services) {
    if (services.isEmpty() || !node.isReady() || !state.mayStopTasks(node)) {
      return List.of();
    }
    return services.stream().flatMap(it -> data.remainingReplicas(it, node).stream()).toList();
  }

  /** Returns the replicated services that write data, or none unless some service is updating. */
  private List<Service> writersDuringAnUpdate() {
    if (state.services().stream().noneMatch(Service::isUpdating)) {
      return List.of();
    }
    return state.services().stream()
        .filter(it -> it.mode() == Service.Mode.REPLICATED && NodeData.isWrittenBy(it))
        .toList();
  }

  /**
   * Labels a node with its notes. The label waits while the node is not Ready, because a change
   * would hide since when it has been Down, and while a change could make Swarm stop a task. The
   * controller's memory has the label meanwhile.
   */
  private void write(Node node, List<Task> formerWriters) {
    String id = node.id().value();
    List<Task> writers = new ArrayList<>(formerWriters);
    writers.addAll(data.writersOn(node));
    Optional<String> value =
        DataNote.labelValue(data.on(SwarmMemory.labelled(node, state.memory()), writers));
    if (!value.equals(Optional.ofNullable(node.nodeLabels().get(LabelKeys.DATA)))) {
      if (node.isReady() && !state.mayStopTasks(node)) {
        state.change(node, change(value));
      } else if (value.isPresent()) {
        state.memory().put(DELAYED_DATA, id, value.get());
        return;
      }
    }
    state.memory().forget(DELAYED_DATA, id);
  }

  private static NodeChange change(Optional<String> value) {
    return value
        .map(it -> NodeChange.labels(Map.of(LabelKeys.DATA, it)))
        .orElseGet(() -> NodeChange.withoutLabel(LabelKeys.DATA));
  }
}
