package dev.apiarist.fake;

import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskSpecRevision;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** What the managers of a fake swarm store. Each change notes who must react to it. */
final class SwarmStore {
  final Map<NodeId, FakeNode> nodes = new LinkedHashMap<>();
  final Map<ServiceId, FakeService> services = new LinkedHashMap<>();

  /** All tasks, oldest first. */
  final List<FakeTask> tasks = new ArrayList<>();

  private final Map<ServiceId, List<FakeTask>> tasksByService = new HashMap<>();

  /** The tasks that the managers have deleted or rejected, and that their engines still stop. */
  final List<FakeTask> unlisted = new ArrayList<>();

  long tick;

  /** Counts the changes of nodes and services. */
  long changes;

  boolean needsOrchestrator;
  boolean needsScheduler;

  private final InstantSource clock;
  private int created;

  SwarmStore(InstantSource clock) {
    this.clock = clock;
  }

  Instant now() {
    return clock.instant();
  }

  Optional<FakeNode> nodeOf(FakeTask task) {
    return task.view().node().map(nodes::get);
  }

  /** Returns all tasks of a service, oldest first. */
  Stream<FakeTask> history(ServiceId service) {
    return tasksByService.getOrDefault(service, List.of()).stream();
  }

  List<FakeTask> activeTasks(ServiceId service) {
    return history(service).filter(FakeTask::isActive).toList();
  }

  /** Returns the tasks in the slots of a service, oldest first. */
  List<FakeTask> tasksOf(FakeService service) {
    return history(service.view.id()).filter(it -> !it.isHistory).toList();
  }

  /**
   * Other constraints alone do not outdate a task whose node meets them, unless the registry login
   * has changed too ({@code manager/orchestrator/task.go}: {@code IsTaskDirty}).
   */
  boolean isOutdated(FakeService service, FakeTask task) {
    TaskSpecRevision own = task.view().revision();
    TaskSpecRevision current = service.view.currentRevision();
    return !own.equals(current)
        && (!ServiceDraft.differOnlyInPlacement(own, current)
            || task.login != service.login
            || nodeOf(task).filter(node -> node.meets(service.view.constraints())).isEmpty());
  }

  /** Notes that a node has joined, changed or left. */
  void nodesChanged() {
    servicesChanged();
    needsScheduler = true;
  }

  void servicesChanged() {
    changes++;
    needsOrchestrator = true;
  }

  /** Stores a new specification of a service, which replaces an update that is in progress. */
  void edit(FakeService service, Service next) {
    service.previous = service.view;
    service.view = next;
    service.specVersion++;
    service.isWritten = true;
    service.update = Optional.of(new RollingUpdate(this, service, false));
    servicesChanged();
  }

  void setStatus(FakeService service, Service.UpdateStatus status) {
    if (service.view.updateStatus() != status) {
      ServiceDraft draft = new ServiceDraft(service.view).update(status);
      service.view =
          (status == Service.UpdateStatus.IN_PROGRESS ? draft.updateStartedAt(now()) : draft)
              .service();
      service.isWritten = true;
      servicesChanged();
    }
  }

  /** Creates a pending task. Only a task of a global service has a node from the start. */
  FakeTask create(FakeService service, long slot, Optional<NodeId> node, Task.State desired) {
    Optional<Instant> now = Optional.of(now());
    return add(
        slot,
        new Task(
            FakeTask.id(created + 1),
            Math.max(0, slot),
            service.view.currentRevision(),
            node,
            Optional.empty(),
            Task.State.PENDING,
            desired,
            "",
            List.of(),
            now,
            now,
            now));
  }

  /** Creates the next task in the slot of another. It is prepared, but does not start yet. */
  FakeTask createSuccessor(FakeService service, FakeTask old, int delay) {
    Optional<NodeId> node = old.view().node().filter(_ -> service.view.isGlobal());
    FakeTask task = create(service, old.slot, node, Task.State.READY);
    task.predecessor = old;
    task.startsAt = tick + delay;
    return task;
  }

  /** Adds a task that a test has described. */
  void add(Task task) {
    FakeTask added = add(task.slot() > 0 ? task.slot() : -created - 1, task);
    added.isHistory = added.slot < 0 && !task.isActive();
    Optional.ofNullable(services.get(task.service())).ifPresent(it -> it.isWritten = true);
  }

  private FakeTask add(long slot, Task view) {
    Optional<FakeService> service = Optional.ofNullable(services.get(view.service()));
    FakeTask task =
        new FakeTask(
            ++created,
            slot,
            service.map(it -> it.specVersion).orElse(0L),
            service.map(it -> it.login).orElse(0),
            view);
    task.changedAt = tick;
    task.reportedAt = tick;
    tasks.add(task);
    tasksByService.computeIfAbsent(view.service(), _ -> new ArrayList<>()).add(task);
    needsOrchestrator = true;
    needsScheduler = true;
    return task;
  }

  void report(FakeTask task, Task.State state, String error) {
    task.report(state, error, now());
    task.changedAt = tick;
    task.reportedAt = tick;
    if (state == Task.State.RUNNING) {
      task.runningSince = tick;
    }
    if (task.view().hasFailed()) {
      nodeOf(task).ifPresent(node -> node.failures.add(task));
    }
    needsOrchestrator = true;
    needsScheduler |= task.hasEnded();
  }

  /** Deletes a task, which frees its room at once. */
  void delete(FakeTask task) {
    keepContainer(task);
    forget(task);
    needsScheduler = true;
  }

  /** Removes a task from the lists, without any effect on its node. */
  void forget(FakeTask task) {
    if (tasks.remove(task)) {
      Objects.requireNonNull(tasksByService.get(task.view().service())).remove(task);
    }
  }

  /** Lets the engine stop the container of a task that is over for the managers. */
  void keepContainer(FakeTask task) {
    if (task.view().holdsResources()) {
      FakeTask copy =
          new FakeTask(task.number, task.slot, task.specVersion, task.login, task.view());
      copy.changedAt = task.changedAt;
      unlisted.add(copy);
      stop(List.of(copy));
      // It does so even if the container is already stopping.
      copy.stopSignals = task.stopSignals + 1;
    }
  }

  void stop(List<FakeTask> slot) {
    slot.stream().filter(FakeTask::isActive).forEach(task -> desire(task, Task.State.SHUTDOWN));
  }

  void desire(FakeTask task, Task.State desired) {
    boolean wasActive = task.isActive();
    task.desire(desired, now());
    task.isQueued = true;
    needsOrchestrator = true;
    needsScheduler |= task.state() == Task.State.PENDING;
    if (wasActive && !task.isActive() && !task.hasEnded()) {
      task.changedAt = tick;
      if (task.state().compareTo(Task.State.ASSIGNED) < 0) {
        report(task, Task.State.SHUTDOWN, "");
      }
    }
  }
}
