package dev.apiarist.fake;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Replaces tasks that end, or whose node is drained, Down or gone. It follows moby/swarmkit {@code
 * manager/orchestrator/restart/restart.go}.
 */
final class Restarts {
  /** A replacement waits this many ticks for the old task to stop. */
  private static final int STOP_TIMEOUT = 60;

  private final SwarmStore store;

  /** The ticks at which a slot was restarted with one version of its service's specification. */
  record Attempts(long specVersion, List<Long> ticks) {}

  Restarts(SwarmStore store) {
    this.store = store;
  }

  /** Lets the replacements start that have waited long enough. Returns whether there were any. */
  boolean startReplacements() {
    boolean any = false;
    // The list may grow.
    for (int i = 0; i < store.tasks.size(); i++) {
      FakeTask task = store.tasks.get(i);
      if (task.desired() == Task.State.READY && mayStart(task)) {
        FakeService service = store.services.get(task.view().service());
        store.desire(task, service == null ? Task.State.REMOVE : service.goal());
        task.predecessor = null;
        restartIfNeeded(task);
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

  void restartIfNeeded(FakeTask task) {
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
    boolean isGlobal = service.view.isGlobal();
    // A task keeps its slot until its own delay has passed, whatever happens to it or its node.
    boolean waits = task.desired() == Task.State.READY && !(isGlobal && isEvicted);
    boolean isDone = service.view.isJob() && task.state() == Task.State.COMPLETE;
    task.wasEvicted |= isEvicted;
    if (waits || isDone || !(task.hasEnded() || task.wasEvicted)) {
      return;
    }
    boolean hasPlace = !isGlobal || node.filter(service::belongsOn).isPresent();
    boolean restarts = hasPlace && shouldRestart(service, task);
    store.desire(task, Task.State.SHUTDOWN);
    if (restarts) {
      FakeTask _ =
          store.createSuccessor(service, task, isDrained ? 0 : service.settings.restartDelay());
      countAttempt(service, task);
    }
  }

  /** The window ends at the task's last status, so waiting does not renew the attempts. */
  static boolean shouldRestart(FakeService service, FakeTask task) {
    ServiceSettings settings = service.settings;
    if (!service.view.restartsTasks()
        || (settings.onlyOnFailure() && task.state() == Task.State.COMPLETE)) {
      return false;
    }
    Attempts attempts = service.attempts.get(service.slotOf(task));
    return settings.maxAttempts() == 0
        || attempts == null
        || attempts.specVersion != task.specVersion
        || attempts.ticks.stream()
                .filter(it -> settings.window() == 0 || it > task.reportedAt - settings.window())
                .count()
            < settings.maxAttempts();
  }

  private void countAttempt(FakeService service, FakeTask task) {
    if (service.settings.maxAttempts() > 0) {
      service
          .attempts
          .merge(
              service.slotOf(task),
              new Attempts(service.specVersion, new ArrayList<>()),
              (old, fresh) -> old.specVersion == fresh.specVersion ? old : fresh)
          .ticks
          .add(store.tick);
    }
  }
}
