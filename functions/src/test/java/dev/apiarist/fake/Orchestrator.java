package dev.apiarist.fake;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Keeps the tasks that services ask for. It follows moby/swarmkit {@code manager/orchestrator}. */
final class Orchestrator {
  /** How many tasks of a slot Swarm keeps by default. */
  private static final int HISTORY = 5;

  private final SwarmStore store;
  private final Restarts restarts;

  Orchestrator(SwarmStore store, Restarts restarts) {
    this.store = store;
    this.restarts = restarts;
  }

  void run() {
    if (!store.needsOrchestrator) {
      return;
    }
    store.needsOrchestrator = false;
    List.copyOf(store.tasks).forEach(restarts::restartIfNeeded);
    for (FakeService service : store.services.values()) {
      boolean isWritten = service.isWritten;
      service.isWritten = false;
      if (!service.view.isJob()) {
        if (service.view.isGlobal()) {
          fillNodes(service, isWritten);
        } else if (isWritten) {
          fillSlots(service);
        }
        service.update.ifPresent(update -> update.step(slotsToUpdate(service)));
      } else if (isWritten && service.completions > 0) {
        new JobRun(store, service).reconcile();
      }
    }
    forgetOldTasks();
  }

  /** A new leader checks all services and nodes, as if each had been written. */
  void startAgain() {
    store.services.values().forEach(service -> service.isWritten = true);
    store.needsOrchestrator = true;
    store.nodes.values().forEach(this::recheck);
  }

  /** Checks the tasks of a node after a write that has left it active, also in a paused update. */
  void recheck(FakeNode node) {
    if (node.availability == Node.Availability.ACTIVE && node.state != Node.State.DOWN) {
      enforceConstraints(node);
      for (FakeService service : store.services.values()) {
        if (service.view.mode() == Service.Mode.GLOBAL && node.meets(service.view.constraints())) {
          replaceOutdated(service, node);
        }
      }
    }
  }

  /**
   * The constraints are those that the service has now. Swarm chooses the tasks that exceed the
   * node by their IDs; here they are the newest ({@code constraintenforcer}).
   */
  private void enforceConstraints(FakeNode node) {
    Resources reserved = Resources.NONE;
    for (FakeTask task : store.tasks) {
      FakeService service = store.services.get(task.view().service());
      if (service != null && task.isActive() && !task.hasEnded() && task.isOn(node.id)) {
        Resources with = reserved.plus(task.view().reservation());
        if (node.meets(service.view.constraints()) && node.holds(with)) {
          reserved = with;
        } else {
          store.keepContainer(task);
          store.report(task, Task.State.REJECTED, "assigned node no longer meets constraints");
        }
      }
    }
  }

  /** It ignores the order of updates ({@code global/global.go}: {@code reconcileOneNode}). */
  private void replaceOutdated(FakeService service, FakeNode node) {
    List<FakeTask> slot =
        slots(service).getOrDefault(new FakeService.Slot(0, Optional.of(node.id)), List.of());
    List<FakeTask> outdated = slot.stream().filter(it -> store.isOutdated(service, it)).toList();
    store.stop(outdated);
    if (!slot.isEmpty() && outdated.size() == slot.size()) {
      FakeTask _ = store.create(service, 0, Optional.of(node.id), Task.State.RUNNING);
    }
  }

  private void fillNodes(FakeService service, boolean isWritten) {
    Map<FakeService.Slot, List<FakeTask>> slots = slots(service);
    for (FakeNode node : store.nodes.values()) {
      List<FakeTask> slot = slots.get(new FakeService.Slot(0, Optional.of(node.id)));
      if (slot == null && service.belongsOn(node)) {
        FakeTask _ = store.create(service, 0, Optional.of(node.id), Task.State.RUNNING);
      } else if (slot != null && isWritten && !node.meets(service.view.constraints())) {
        store.stop(slot);
      }
    }
  }

  /**
   * Adds or removes slots, and deletes the tasks of dead slots, even if they are still stopping
   * ({@code replicated/services.go}).
   */
  private void fillSlots(FakeService service) {
    int wanted = service.view.tasks().orElse(1);
    Map<Long, List<FakeTask>> byNumber = new TreeMap<>();
    slots(service).forEach((slot, tasks) -> byNumber.put(slot.number(), tasks));
    for (long slot = 1; byNumber.size() < wanted; slot++) {
      byNumber.computeIfAbsent(
          slot, it -> List.of(store.create(service, it, Optional.empty(), Task.State.RUNNING)));
    }
    store.tasksOf(service).stream()
        .filter(task -> !byNumber.containsKey(task.slot))
        .forEach(store::delete);
    List<List<FakeTask>> slots = new ArrayList<>(byNumber.values());
    if (slots.size() > wanted && service.losesScaleDown) {
      service.losesScaleDown = false;
    } else if (slots.size() > wanted) {
      sortForRemoval(slots);
      slots
          .subList(wanted, slots.size())
          .forEach(slot -> slot.forEach(task -> store.desire(task, Task.State.REMOVE)));
    }
  }

  /** An update leaves out the global tasks of nodes that are not active. */
  private List<List<FakeTask>> slotsToUpdate(FakeService service) {
    List<List<FakeTask>> slots = new ArrayList<>(slots(service).values());
    if (service.view.isGlobal()) {
      slots.removeIf(
          slot ->
              store
                  .nodeOf(slot.getFirst())
                  .filter(it -> it.availability == Node.Availability.ACTIVE)
                  .filter(it -> it.state != Node.State.DOWN && it.meets(service.view.constraints()))
                  .isEmpty());
    } else {
      boolean hasSurplus = slots.size() > service.view.tasks().orElse(1);
      slots.removeIf(slot -> hasSurplus && slot.getFirst().desired() == Task.State.REMOVE);
      slots.sort(Comparator.comparingLong(slot -> slot.getFirst().slot));
    }
    return slots;
  }

  /**
   * Puts last the slots without a node, before them those on the nodes with the most, and on each
   * node those that do not run.
   */
  private static void sortForRemoval(List<List<FakeTask>> slots) {
    slots.sort(
        Comparator.comparing(
            slot -> slot.stream().noneMatch(it -> it.state() == Task.State.RUNNING)));
    Map<NodeId, Integer> onNode = new HashMap<>();
    Map<Long, Integer> rank = new HashMap<>();
    for (List<FakeTask> slot : slots) {
      Optional<NodeId> node = slot.getFirst().view().node().filter(_ -> slot.size() == 1);
      rank.put(
          slot.getFirst().slot,
          node.map(it -> onNode.merge(it, 1, Integer::sum)).orElse(Integer.MAX_VALUE));
    }
    slots.sort(Comparator.comparing(slot -> rank.getOrDefault(slot.getFirst().slot, 0)));
  }

  /**
   * Returns the slots that are not dead. A slot has two tasks while an update starts the new one
   * first. One that is not restarted keeps its last task, except in a rollback ({@code
   * restart/restart.go}: {@code UpdatableTasksInSlot}).
   */
  private Map<FakeService.Slot, List<FakeTask>> slots(FakeService service) {
    Map<FakeService.Slot, List<FakeTask>> slots = new LinkedHashMap<>();
    for (FakeTask task : store.activeTasks(service.view.id())) {
      slots.computeIfAbsent(service.slotOf(task), _ -> new ArrayList<>()).add(task);
    }
    if (service.mayGiveUp() && service.update.filter(it -> it.isRollback).isEmpty()) {
      Set<FakeService.Slot> seen = new HashSet<>(slots.keySet());
      for (FakeTask task : store.tasksOf(service).reversed()) {
        if (seen.add(service.slotOf(task)) && !Restarts.shouldRestart(service, task)) {
          slots.put(service.slotOf(task), List.of(task));
        }
      }
    }
    return slots;
  }

  /**
   * Follows {@code taskreaper/task_reaper.go}. A removed node takes only its global tasks along
   * ({@code global/global.go}).
   */
  private void forgetOldTasks() {
    record Slot(ServiceId service, long number, Optional<NodeId> node) {}
    Map<Slot, Integer> newer = new HashMap<>();
    Set<FakeTask> old = new HashSet<>();
    for (FakeTask task : store.tasks.reversed()) {
      Slot slot =
          new Slot(
              task.view().service(), task.slot, task.view().node().filter(_ -> task.slot == 0));
      FakeService service = store.services.get(slot.service);
      int attempts = service == null ? 0 : service.settings.maxAttempts();
      boolean isBeyondHistory =
          newer.merge(slot, 1, Integer::sum) > (attempts > 0 ? attempts + 1 : HISTORY);
      boolean hasLostNode = slot.node.isPresent() && store.nodeOf(task).isEmpty();
      if (task.hasEnded()
          && !task.isActive()
          && (isBeyondHistory || hasLostNode || task.desired() == Task.State.REMOVE)) {
        old.add(task);
      }
    }
    old.forEach(store::forget);
  }
}
