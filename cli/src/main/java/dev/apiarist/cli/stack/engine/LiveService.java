package dev.apiarist.cli.stack.engine;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.Workload;
import dev.apiarist.cluster.Workload.Kind;
import dev.apiarist.cluster.load.Sleep;
import dev.apiarist.json.Json;
import dev.apiarist.scheduler.Constraint;
import dev.apiarist.snapshot.SwarmReader;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A service as the swarm has it, with its tasks. */
public final class LiveService {
  /** Apiarist needs far less time to add a node for a pending task. */
  public static final Duration LAUNCH = Duration.ofMinutes(10);

  private final Map<String, @Nullable Object> json;
  private final Map<String, @Nullable Object> tasksById = new HashMap<>();
  private final List<Node> nodes;
  private final Spec spec;
  private final Service service;
  private final List<Task> tasks;
  private final Set<String> current;

  /** Takes the engine's JSON of the service and of its tasks, and all nodes of the swarm. */
  public LiveService(
      Map<String, @Nullable Object> json, List<@Nullable Object> history, List<Node> nodes) {
    this.json = json;
    this.nodes = nodes;
    spec = new Spec(Json.objectAt(json, "Spec"));
    service = SwarmReader.readService(json);
    SwarmReader reader = new SwarmReader();
    reader.accept("services", json);
    for (Object task : history) {
      reader.accept("tasks", task);
      tasksById.put(Json.textAt(task, "", "ID"), task);
    }
    tasks = reader.state().tasks();
    current = tasks.stream().filter(this::isUpToDate).map(Task::id).collect(Collectors.toSet());
  }

  static LiveService imagined(Spec spec) {
    return new LiveService(Json.object("ID", "planned", "Spec", spec.json()), List.of(), List.of());
  }

  /** Swarm keeps a task whose node meets new constraints (moby/swarmkit: {@code IsTaskDirty}). */
  private boolean isUpToDate(Task task) {
    Object raw = tasksById.get(task.id());
    if (Json.at(json, "JobStatus") != null) {
      return Json.longAt(raw, 0, "JobIteration", "Index")
          == Json.longAt(json, 0, "JobStatus", "JobIteration", "Index");
    }
    Changes changes = changes(spec, task);
    return Json.longAt(raw, 0, "Spec", "ForceUpdate") == spec.forcedUpdates()
        && !changes.affectsContainers()
        && !(changes.affectsPlacement() && isMisplaced(task));
  }

  private Changes changes(Spec version, Task task) {
    return version.changesToTask(Json.objectAt(tasksById, task.id(), "Spec"));
  }

  private boolean isMisplaced(Task task) {
    return nodeOf(task).filter(it -> !Constraint.areMet(it, service.constraints())).isPresent();
  }

  public Optional<Node> nodeOf(Task task) {
    return task.node().flatMap(id -> nodes.stream().filter(it -> it.id().equals(id)).findFirst());
  }

  public String name() {
    return service.name();
  }

  public Spec spec() {
    return spec;
  }

  public Service service() {
    return service;
  }

  public List<Task> tasks() {
    return tasks;
  }

  /** Returns all nodes of the swarm. */
  public List<Node> nodes() {
    return nodes;
  }

  public Workload workload() {
    return new Workload(service, tasks);
  }

  /** Whether a task is of the present version, or of the present run of a job. */
  public boolean isCurrent(Task task) {
    return current.contains(task.id());
  }

  public Stream<Task> currentTasks() {
    return tasks.stream().filter(this::isCurrent);
  }

  /** Returns the tasks whose containers are those of a version. */
  public List<Task> tasksOf(Spec version) {
    return tasks.stream().filter(it -> !changes(version, it).affectsContainers()).toList();
  }

  /** Whether Swarm has undone the last update, or is undoing it. */
  public boolean isReverted() {
    return service.specs().isRollback();
  }

  public boolean isUpdateInProgress() {
    return service.updateStatus() == Service.UpdateStatus.IN_PROGRESS;
  }

  public String updateMessage() {
    return Json.textAt(json, "its update has stopped", "UpdateStatus", "Message");
  }

  /** Returns its replicas, or those before its sleep. */
  public OptionalInt replicasWhenAwake() {
    return Sleep.of(service).map(it -> OptionalInt.of(it.replicas())).orElseGet(service::replicas);
  }

  /** Returns how many tasks must run or complete. */
  public long neededTasks() {
    return switch (service.mode()) {
      case REPLICATED -> service.replicas().orElse(0);
      case REPLICATED_JOB -> spec.completions();
      case GLOBAL, GLOBAL_JOB -> neededNodes();
    };
  }

  /** Right after a write, Swarm may not have created any task yet. */
  private long neededNodes() {
    Set<NodeId> suitable = suitableNodes();
    long withTask =
        (service.isJob() ? currentTasks() : tasks.stream())
            .filter(it -> isCurrent(it) || suitable.isEmpty() || pausedNodeOf(it).isEmpty())
            .flatMap(
                task -> task.node().filter(it -> task.isActive() || suitable.contains(it)).stream())
            .distinct()
            .count();
    return Math.max(withTask, Math.min(1, suitable.size()));
  }

  /**
   * Returns the node of a global task if it is paused, so that Swarm does not update the task
   * (moby/swarmkit {@code orchestrator/global}: {@code reconcileServices}).
   */
  public Optional<Node> pausedNodeOf(Task task) {
    return nodeOf(task)
        .filter(it -> service.isGlobal() && it.availability() == Node.Availability.PAUSE);
  }

  /** Returns the paused nodes on which a global task keeps an earlier version. */
  public Stream<Node> pausedOutdatedNodes() {
    return tasks.stream()
        .filter(it -> it.isRunning() && !isCurrent(it))
        .flatMap(it -> pausedNodeOf(it).stream());
  }

  /** Whether a task of an earlier version runs that Swarm has yet to stop. */
  public boolean hasOutdatedTask() {
    return tasks.stream()
        .anyMatch(it -> it.isRunning() && !isCurrent(it) && pausedNodeOf(it).isEmpty());
  }

  /** Whether a task of an earlier version is meant to run, although the update has ended. */
  public boolean hasForgottenTask() {
    return !service.isUpdating()
        && tasks.stream()
            .anyMatch(
                it ->
                    it.isRunning()
                        && it.isDesired()
                        && !isCurrent(it)
                        && pausedNodeOf(it).isEmpty());
  }

  private Set<NodeId> suitableNodes() {
    return nodes.stream()
        .filter(it -> it.isSchedulable() && Constraint.areMet(it, service.constraints()))
        .map(Node::id)
        .collect(Collectors.toSet());
  }

  /** Returns a failed task of the present version that Swarm should have replaced, and will not. */
  public Optional<Task> givenUp(Kind kind) {
    return workload()
        .unreplaced()
        .filter(it -> isCurrent(it) && kind.isFailure(it))
        .filter(
            it -> !service.isGlobal() || it.node().filter(suitableNodes()::contains).isPresent())
        .findFirst();
  }

  /**
   * Whether it has ended as a job would, but an earlier task kept running until Swarm stopped it.
   */
  public boolean mayBeStoppedServer(Duration watch) {
    return workload().mayBeFinishedJob()
        && tasks.stream()
            .filter(it -> it.state() == Task.State.SHUTDOWN && it.container().isPresent())
            .anyMatch(it -> it.changed().isAfter(it.created().plus(watch)));
  }

  /** Whether a container runs, or is about to start. */
  public boolean hasContainerAtWork() {
    return tasks.stream()
        .filter(it -> it.isActive() && !it.hasEnded() && it.desiredState() != Task.State.READY)
        .anyMatch(it -> it.state().compareTo(Task.State.READY) >= 0);
  }

  /** Whether it has a scheduled run that fits on no node, and so has done nothing yet. */
  public boolean hasWaitingRun() {
    return service.hasScheduledRun()
        && tasks.stream().anyMatch(it -> it.isDesired() && it.hasNoSuitableNode())
        && tasks.stream()
            .noneMatch(it -> it.node().isPresent() && it.desiredState() != Task.State.REMOVE);
  }

  public boolean lacksNode() {
    return currentTasks().anyMatch(it -> it.isActive() && it.hasNoSuitableNode());
  }

  /** Whether it lacks a node, and no other task does its work meanwhile. */
  public boolean hasNoNode() {
    return lacksNode() && !hasContainerAtWork();
  }

  public boolean hasHadNoNodeSince(Instant time) {
    return hasNoNode()
        && currentTasks().filter(Task::isActive).noneMatch(it -> it.created().isAfter(time));
  }

  /** Whether it has no node, and Apiarist adds none to this swarm, or would have done so by now. */
  public boolean expectsNoNode(StackState state) {
    return state.hasInstances() ? hasHadNoNodeSince(state.now().minus(LAUNCH)) : hasNoNode();
  }

  /** Whether a new login would leave all tasks as they are (moby/swarmkit: {@code IsTaskDirty}). */
  public boolean survivesNewLogin() {
    List<Task> alive = tasks.stream().filter(Task::isDesired).toList();
    // An update without a change also makes a surge look like the user's number.
    return !service.hasSurge()
        && !service.isUpdating()
        && !service.isJob()
        && !service.hasScheduledRun()
        && alive.size() >= Math.max(neededTasks(), Math.min(1, tasks.size()))
        && alive.stream().allMatch(it -> it.revision().equals(service.currentRevision()));
  }

  /** Returns the node on which each slot has last had a container. */
  public Set<NodeId> lastNodes() {
    return workload().slots().stream()
        .flatMap(slot -> slot.reversed().stream().filter(it -> it.container().isPresent()).limit(1))
        .flatMap(it -> it.node().stream())
        .collect(Collectors.toSet());
  }
}
