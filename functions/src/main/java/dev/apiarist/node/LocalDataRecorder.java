package dev.apiarist.node;

import static dev.apiarist.pass.SwarmMemory.DELAYED_DATA;

import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.LocalData;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.Guard;
import dev.apiarist.store.Subject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Notes on the cluster's nodes which services have {@link LocalData} there. */
public final class LocalDataRecorder {
  private LocalDataRecorder() {}

  /** Labels only Ready nodes, because a change would hide since when a node has been Down. */
  public static void record(ClusterState state, Guard guard) {
    List<Service> services =
        state.services().stream()
            .filter(it -> it.mode() == Service.Mode.REPLICATED && it.hasLocalVolumes())
            .toList();
    Map<NodeId, Map<ServiceId, Integer>> running = new HashMap<>();
    for (Service service : services) {
      List<Task> tasks =
          state.tasksOf(service).stream()
              .filter(it -> it.isRunning() || LocalData.mayBeLeftBy(it, service))
              .toList();
      // A task that Swarm has replaced may still run, but shares its slot with the replacement.
      int slots = (int) tasks.stream().map(Task::slot).distinct().count();
      for (Task task : tasks) {
        running
            .computeIfAbsent(task.node().orElseThrow(), _ -> new HashMap<>())
            .put(service.id(), slots);
      }
    }
    state.memory().retain(DELAYED_DATA, id -> state.node(new NodeId(id)).isPresent());
    Map<ServiceId, List<Task>> histories = new HashMap<>();
    Function<Service, List<Task>> history =
        it -> histories.computeIfAbsent(it.id(), state.swarm()::tasksOf);
    for (Node node : state.nodes()) {
      if (node.isReady() && node.instance().isPresent()) {
        guard.run(
            Subject.of(node),
            () ->
                record(state, node, services, running.getOrDefault(node.id(), Map.of()), history));
      }
    }
  }

  /** Call it before a scheduled job is scaled to 0, which deletes these tasks. */
  public static void recordRun(ClusterState state, Service job, List<Task> tasks) {
    tasks.stream()
        .filter(task -> LocalData.mayBeLeftBy(task, job))
        .flatMap(task -> task.node().flatMap(state::node).stream())
        .filter(node -> node.instance().isPresent())
        .forEach(node -> add(state, node, job));
  }

  private static void add(ClusterState state, Node node, Service job) {
    List<LocalData> notes = new ArrayList<>(notes(state, node));
    if (notes.stream().noneMatch(it -> it.service().equals(job.id()))) {
      notes.add(new LocalData(job.id(), 1));
      write(state, node, notes);
    }
  }

  /**
   * Should a label that waits be lost, Swarm's history tells where tasks have run.
   *
   * @param running for each service that runs on the node, its running slots on all nodes
   */
  private static void record(
      ClusterState state,
      Node node,
      List<Service> services,
      Map<ServiceId, Integer> running,
      Function<Service, List<Task>> history) {
    List<LocalData> before = notes(state, node);
    boolean mayBeLost =
        !services.isEmpty()
            && state.services().stream().anyMatch(Service::isUpdating)
            && state.mayStopTasks(node);
    List<LocalData> notes = new ArrayList<>();
    for (Service service : services) {
      Optional<LocalData> old =
          before.stream().filter(it -> it.service().equals(service.id())).findAny();
      Integer slots = running.get(service.id());
      if (slots != null) {
        notes.add(note(service, slots, old));
      } else {
        LocalData none = new LocalData(service.id(), 0);
        old.or(
                () ->
                    mayBeLost
                        ? ofRemainingReplica(history.apply(service), node, service, none)
                        : Optional.empty())
            .flatMap(
                it ->
                    it.isNeededBy(service)
                        ? Optional.of(it.after(service))
                        : ofRemainingReplica(history.apply(service), node, service, it))
            .ifPresent(notes::add);
      }
    }
    write(state, node, notes);
  }

  private static List<LocalData> notes(ClusterState state, Node node) {
    return state
        .memory()
        .get(DELAYED_DATA, node.id().value())
        .map(LocalData::parse)
        .orElseGet(() -> LocalData.of(node));
  }

  /**
   * The label waits while the node is not Ready, or its change could make Swarm stop a task. It
   * keeps the node from the controller's memory meanwhile.
   */
  private static void write(ClusterState state, Node node, List<LocalData> notes) {
    String id = node.id().value();
    Optional<String> value = LocalData.labelValue(notes);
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
      List<Task> history, Node node, Service service, LocalData old) {
    Set<Long> slots =
        history.stream().filter(Task::isDesired).map(Task::slot).collect(Collectors.toSet());
    return history.stream()
        .filter(it -> it.node().equals(Optional.of(node.id())) && slots.contains(it.slot()))
        .filter(it -> it.container().isPresent())
        .findAny()
        .map(_ -> note(service, slots.size(), Optional.of(old)));
  }

  private static NodeChange change(Optional<String> value) {
    return value
        .map(it -> NodeChange.labels(Map.of(LabelKeys.DATA, it)))
        .orElseGet(() -> NodeChange.withoutLabel(LabelKeys.DATA));
  }
}
