package dev.apiarist.fake;

import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Task;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The mutable state of a fake task. Times are ticks. */
final class FakeTask {
  final int number;

  /** Its slot. A task that a test has added without one has a negative number of its own. */
  final long slot;

  /** The version of its service's specification, and the registry login, that it started with. */
  final long specVersion;

  final int login;

  /** Whether the scheduler still tries to place it. */
  boolean isQueued = true;

  /** When its state changed, or when it was asked to stop. */
  long changedAt;

  long reportedAt;

  /** Whether a test has added it as an earlier task, without saying of which slot. */
  boolean isHistory;

  long runningSince = Long.MAX_VALUE;

  /** While it is only to be ready: its earliest start, and the task that must stop before. */
  long startsAt;

  @Nullable FakeTask predecessor;

  /** Whether Swarm will replace it after its delay, even if its node has come back by then. */
  boolean wasEvicted;

  /** How often its container has been signalled to stop. */
  int stopSignals;

  private Task view;

  FakeTask(int number, long slot, long specVersion, int login, Task view) {
    this.number = number;
    this.slot = slot;
    this.specVersion = specVersion;
    this.login = login;
    this.view = view;
  }

  Task view() {
    return view;
  }

  Task.State state() {
    return view.state();
  }

  Task.State desired() {
    return view.desiredState();
  }

  /** Whether it occupies its slot. It does so also after its end, until Swarm has replaced it. */
  boolean isActive() {
    return view.isActive();
  }

  boolean hasEnded() {
    return view.hasEnded();
  }

  boolean isOn(NodeId node) {
    return view.node().filter(node::equals).isPresent();
  }

  void assign(NodeId node) {
    change(view.id(), Optional.of(node), view.container());
  }

  void identify(String id, String container) {
    change(id, view.node(), Optional.of(container));
  }

  void report(Task.State state, String error, Instant now) {
    change(state, desired(), error, Optional.of(now), now);
    // An engine creates the container when it prepares the task, unless it rejects the task.
    if (view.container().isEmpty()
        && view.holdsResources()
        && state.compareTo(Task.State.READY) >= 0) {
      // Like Swarm's IDs, that of the container differs from others in its first characters.
      identify(view.id(), id(number).substring(0, 21).repeat(3) + "f");
    }
  }

  void desire(Task.State desired, Instant now) {
    if (desired != desired() && desired.compareTo(Task.State.SHUTDOWN) >= 0) {
      stopSignals++;
    }
    change(state(), desired, view.error(), view.statusUpdatedAt(), now);
  }

  static String id(int number) {
    return new StringBuilder("%021d".formatted(number)).reverse() + "task";
  }

  private void change(String id, Optional<NodeId> node, Optional<String> container) {
    view =
        new Task(
            id,
            view.slot(),
            view.revision(),
            node,
            container,
            state(),
            desired(),
            view.error(),
            view.volumes(),
            view.createdAt(),
            view.statusUpdatedAt(),
            view.updatedAt());
  }

  private void change(
      Task.State state,
      Task.State desired,
      String error,
      Optional<Instant> reportedAt,
      Instant now) {
    view =
        new Task(
            view.id(),
            view.slot(),
            view.revision(),
            view.node(),
            view.container(),
            state,
            desired,
            error,
            view.volumes(),
            view.createdAt(),
            reportedAt,
            Optional.of(now));
  }
}
