package dev.apiarist.fake;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Replaces the outdated tasks of a service, one slot at a time. It waits for each new task without
 * a limit (moby/swarmkit {@code manager/orchestrator/update/updater.go}).
 */
final class RollingUpdate {
  private final SwarmStore store;
  private final FakeService service;
  final boolean isRollback;
  private final List<FakeTask> created = new ArrayList<>();

  RollingUpdate(SwarmStore store, FakeService service, boolean isRollback) {
    this.store = store;
    this.service = service;
    this.isRollback = isRollback;
  }

  /** Returns a service to its previous specification, whichever client changed it last. */
  static void rollBack(SwarmStore store, FakeService service) {
    service.rollbacks++;
    store.edit(
        service,
        new ServiceDraft(service.previous)
            .version(service.view.version() + 1)
            .update(Service.UpdateStatus.IN_PROGRESS)
            .updateStartedAt(store.now())
            .writtenOver(service.view));
    service.update = Optional.of(new RollingUpdate(store, service, true));
  }

  void step(List<List<FakeTask>> slots) {
    if (service.view.updateStatus() == Service.UpdateStatus.PAUSED) {
      service.update = Optional.empty();
    } else if (created.stream().noneMatch(this::hasFailed)) {
      if (created.isEmpty() || created.getLast().state().compareTo(Task.State.RUNNING) >= 0) {
        replaceNext(slots);
      }
    } else if (service.settings.rollsBack() && !isRollback) {
      rollBack(store, service);
    } else {
      finish(Service.UpdateStatus.PAUSED);
    }
  }

  /** Any end counts, also one by a drain. */
  private boolean hasFailed(FakeTask task) {
    return task.hasEnded() && task.changedAt - service.settings.monitor() < task.runningSince;
  }

  private void replaceNext(List<List<FakeTask>> slots) {
    long delay = service.view.updateConfig().delay().toSeconds();
    for (List<FakeTask> slot : slots) {
      if (slot.size() > 1 || isOutdated(slot.getFirst())) {
        store.setStatus(service, Service.UpdateStatus.IN_PROGRESS);
        Optional<FakeTask> current = slot.stream().filter(it -> !isOutdated(it)).findFirst();
        if (current.isEmpty()) {
          if (delay == 0 || hasWaited(delay)) {
            replace(slot);
          } else {
            store.needsOrchestrator = true;
          }
          return;
        }
        store.stop(slot.stream().filter(it -> !it.equals(current.get())).toList());
      }
    }
    if (hasWaited(delay + Math.max(service.settings.monitor(), delay))) {
      finish(Service.UpdateStatus.COMPLETED);
    } else {
      store.needsOrchestrator = true;
    }
  }

  private boolean hasWaited(long ticks) {
    return created.isEmpty() || store.tick - ticks >= created.getLast().runningSince;
  }

  private void replace(List<FakeTask> slot) {
    FakeTask task = store.createSuccessor(service, slot.getFirst(), 0);
    created.add(task);
    if (service.view.startsFirst()) {
      store.desire(task, Task.State.RUNNING);
    } else {
      store.stop(slot);
    }
  }

  private void finish(Service.UpdateStatus status) {
    store.setStatus(service, status);
    service.update = Optional.empty();
  }

  private boolean isOutdated(FakeTask task) {
    return store.isOutdated(service, task);
  }
}
