package dev.apiarist.fake;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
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
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Keeps the tasks that services ask for, and restarts those that end or whose node is drained or
 * Down. It follows moby/swarmkit {@code manager/orchestrator}.
 */
final class Orchestrator {
  /** A replacement waits this many ticks for the old task to stop ({@code restart/restart.go}). */
  private static final int STOP_TIMEOUT = 60;

  /** How many tasks of a slot Swarm keeps by default. */
  private static final int HISTORY = 5;

  private final SwarmStore store;

  Orchestrator(SwarmStore store) {
    this.store = store;
  }

  /** Lets the replacements start that have waited long enough. Returns whether there were any. */
  boolean startReplacements() {
    boolean any = false;
    for (FakeTask task : store.tasks) {
      if (task.desired() == Task.State.READY && mayStart(task)) {
        FakeService service = store.services.get(task.view().service());
        store.desire(task, service == null ? Task.State.REMOVE : service.goal());
        task.predecessor = null;
        any = true;
      }
    }
    return any;
  }

  private boolean mayStart(FakeTask task) {
    FakeTask old = task.predecessor;
    return store.tick >= task.startsAt
        && (old == null
            || old.hasEnded()
            || store.nodeOf(old).filter(node -> node.state != Node.State.DOWN).isEmpty()
            || store.tick >= task.startsAt + STOP_TIMEOUT);
  }

  void run() {
    if (!store.needsOrchestrator) {
      return;
    }
    store.needsOrchestrator = false;
    List.copyOf(store.tasks).forEach(this::restartIfNeeded);
    for (FakeService service : store.services.values()) {
      if (!service.view.isJob()) {
        List<List<FakeTask>> slots =
            service.view.isGlobal() ? fillNodes(service) : fillSlots(service);
        service.update.ifPresent(update -> update.step(slots));
      }
    }
    forgetOldTasks();
  }

  private void restartIfNeeded(FakeTask task) {
    if (!task.isActive()) {
      return;
    }
    FakeService service = store.services.get(task.view().service());
    if (service == null) {
      store.desire(task, Task.State.REMOVE);
      return;
    }
    Optional<FakeNode> node = store.nodeOf(task);
    boolean isDrained = node.filter(it -> it.availability == Node.Availability.DRAIN).isPresent();
    boolean isEvicted =
        task.view().node().isPresent()
            && (isDrained || node.filter(it -> it.state != Node.State.DOWN).isEmpty());
    boolean isDone = service.view.isJob() && task.state() == Task.State.COMPLETE;
    // A task that fails while it is prepared keeps its slot until its own delay has passed.
    boolean hasEnded = task.hasEnded() && task.desired() != Task.State.READY;
    if (!isDone && (hasEnded || isEvicted)) {
      store.desire(task, Task.State.SHUTDOWN);
      if (!service.view.isGlobal() || node.filter(FakeNode::schedulable).isPresent()) {
        FakeTask _ =
            store.createSuccessor(service, task, isDrained ? 0 : service.settings.restartDelay());
      }
    }
  }

  private List<List<FakeTask>> fillNodes(FakeService service) {
    Map<Optional<NodeId>, List<FakeTask>> slots = slots(service, task -> task.view().node());
    for (FakeNode node : store.nodes.values()) {
      if (node.schedulable() && node.meets(service.view.constraints())) {
        slots.computeIfAbsent(
            Optional.of(node.id), it -> List.of(store.create(service, 0, it, Task.State.RUNNING)));
      }
    }
    return List.copyOf(slots.values());
  }

  /** Adds or removes slots, and returns those that stay ({@code replicated/services.go}). */
  private List<List<FakeTask>> fillSlots(FakeService service) {
    int wanted = service.view.tasks().orElse(1);
    Map<Long, List<FakeTask>> byNumber = new TreeMap<>(slots(service, task -> task.slot));
    for (long slot = 1; byNumber.size() < wanted; slot++) {
      byNumber.computeIfAbsent(
          slot, it -> List.of(store.create(service, it, Optional.empty(), Task.State.RUNNING)));
    }
    List<List<FakeTask>> slots = new ArrayList<>(byNumber.values());
    if (slots.size() > wanted) {
      sortForRemoval(slots);
      while (slots.size() > wanted) {
        long slot = slots.removeLast().getFirst().slot;
        store.tasks.stream()
            .filter(task -> task.slot == slot && task.view().service().equals(service.view.id()))
            .forEach(task -> store.desire(task, Task.State.REMOVE));
      }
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

  /** A slot has two tasks while an update starts the new one first. */
  private <K> Map<K, List<FakeTask>> slots(FakeService service, Function<FakeTask, K> key) {
    return store.activeTasks(service.view.id()).stream()
        .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()));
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
      boolean isBeyondHistory = newer.merge(slot, 1, Integer::sum) > HISTORY;
      boolean hasLostNode = slot.node.isPresent() && store.nodeOf(task).isEmpty();
      if (task.hasEnded()
          && !task.isActive()
          && (isBeyondHistory || hasLostNode || task.desired() == Task.State.REMOVE)) {
        old.add(task);
      }
    }
    store.tasks.removeAll(old);
  }
}
