package dev.apiarist.node;

import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.LocalData;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.SwarmClient.NodeChange;
import dev.apiarist.cluster.Task;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.Guard;
import dev.apiarist.store.ControllerMemory.Kind;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Notes on the cluster's nodes which services have {@link LocalData} there. */
public final class LocalDataRecorder {
  /** The label about local data that a node gets as soon as it is safe to change the node. */
  private static final Kind<String> DELAYED_DATA =
      Kind.text("DELAYED_DATA", Duration.ofDays(3650), "label");

  private LocalDataRecorder() {}

  /** Labels only Ready nodes, because a change would hide since when a node has been Down. */
  public static void record(ClusterState state, Guard guard) {
    List<Service> services =
        state.services().stream()
            .filter(it -> it.mode() == Service.Mode.REPLICATED && it.hasLocalVolumes())
            .toList();
    Map<NodeId, Map<ServiceId, Integer>> running = new HashMap<>();
    for (Service service : services) {
      List<Task> tasks = state.tasksOf(service).stream().filter(Task::isRunning).toList();
      // A task that Swarm has replaced may still run, but shares its slot with the replacement.
      int slots = (int) tasks.stream().map(Task::slot).distinct().count();
      for (Task task : tasks) {
        running
            .computeIfAbsent(task.node().orElseThrow(), _ -> new HashMap<>())
            .put(service.id(), slots);
      }
    }
    state.memory().retain(DELAYED_DATA, id -> state.node(new NodeId(id)).isPresent());
    for (Node node : state.nodes()) {
      if (node.isReady() && node.instance().isPresent()) {
        guard.run(
            Subject.of(node),
            () -> record(state, node, services, running.getOrDefault(node.id(), Map.of())));
      }
    }
  }

  /**
   * The label waits while its change could make Swarm stop a task. Once no task with data runs on
   * the node, only the label keeps the node, and so it waits no longer.
   *
   * @param running for each service that runs on the node, its running slots on all nodes
   */
  private static void record(
      ClusterState state, Node node, List<Service> services, Map<ServiceId, Integer> running) {
    String id = node.id().value();
    List<LocalData> before =
        state
            .memory()
            .get(DELAYED_DATA, id)
            .map(LocalData::parse)
            .orElseGet(() -> LocalData.of(node));
    List<LocalData> notes = new ArrayList<>();
    for (Service service : services) {
      Optional<LocalData> old =
          before.stream().filter(it -> it.service().equals(service.id())).findAny();
      Integer slots = running.get(service.id());
      if (slots != null) {
        notes.add(note(service, slots, old));
      } else {
        old.flatMap(
                it ->
                    it.isNeededBy(service)
                        ? Optional.of(it.after(service))
                        : ofRemainingReplica(state, node, service, it))
            .ifPresent(notes::add);
      }
    }
    Optional<String> value = LocalData.labelValue(notes);
    if (!value.equals(Optional.ofNullable(node.nodeLabels().get(LabelKeys.DATA)))) {
      if (!running.isEmpty() && state.mayStopTasks(node)) {
        state.memory().put(DELAYED_DATA, id, value.orElseThrow());
        return;
      }
      if (value.isPresent() || !state.mayStopTasks(node)) {
        state.change(node, change(value));
      }
    }
    state.memory().forget(DELAYED_DATA, id);
  }

  /**
   * Right after a scale-down, it is not yet known which tasks go on, so the old number stays while
   * they run. A surge's additional tasks never raise it, or its end would look like a scale-down.
   */
  private static LocalData note(Service service, int slots, Optional<LocalData> old) {
    int remaining = Math.min(slots, old.map(LocalData::replicas).orElse(0));
    return new LocalData(service.id(), Math.max(service.replicas().orElse(0), remaining));
  }

  /** A scale-down gives up no data of a replica that goes on, also if it has left this node. */
  private static Optional<LocalData> ofRemainingReplica(
      ClusterState state, Node node, Service service, LocalData old) {
    List<Task> history = state.swarm().tasksOf(service.id());
    Set<Long> slots =
        history.stream().filter(Task::isDesired).map(Task::slot).collect(Collectors.toSet());
    return history.stream()
        .filter(it -> it.node().equals(Optional.of(node.id())) && slots.contains(it.slot()))
        .findAny()
        .map(_ -> note(service, slots.size(), Optional.of(old)));
  }

  private static NodeChange change(Optional<String> value) {
    return value
        .map(it -> NodeChange.labels(Map.of(LabelKeys.DATA, it)))
        .orElseGet(() -> NodeChange.withoutLabel(LabelKeys.DATA));
  }
}
