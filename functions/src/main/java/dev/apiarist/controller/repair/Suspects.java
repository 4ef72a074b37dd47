package dev.apiarist.controller.repair;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskFailures;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.store.ControllerMemory.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the nodes that keep failing tasks. An object serves one pass.
 *
 * <p>A version works elsewhere if it has run on another node since before the failures, and for at
 * least 5 minutes. A task that its health check stops often exits with 0. That is a failure for a
 * server with the label {@code apiarist.kind=server}, or with a health check in its stack file. For
 * other servers, it counts if tasks keep ending within five minutes on only one node, and live far
 * longer on another.
 */
final class Suspects {
  /** Each costs a call. A failing node shows in any of its services, so a sample is enough. */
  private static final int MAX_SERVICES = 20;

  private static final Duration BETWEEN_CHECKS = Duration.ofSeconds(90);

  /** A registry or a database that is away for a moment must pause no node. */
  private static final Duration GRACE_PERIOD = Duration.ofSeconds(100);

  /** Since when a node has been failing tasks. */
  private static final Kind<Instant> FAILS_TASKS = Kind.since("FAILS_TASKS", Duration.ofDays(365));

  private final ClusterState state;
  private final Instant now;
  private final Map<ServiceId, TaskFailures> failures = new HashMap<>();

  /**
   * A node that has been failing since some time: the tasks of a service, or else by a full disk.
   */
  record Suspect(Node node, Optional<Service> service, String error, Instant since) {
    String describe() {
      return service.map(it -> TaskFault.describe(it.name(), error)).orElse(error);
    }
  }

  Suspects(ClusterState state, Instant now) {
    this.state = state;
    this.now = now;
  }

  List<Suspect> find() {
    List<Suspect> found = restarting().flatMap(this::suspectsOf).toList();
    state
        .memory()
        .retain(FAILS_TASKS, id -> found.stream().anyMatch(it -> it.node.id().value().equals(id)));
    Instant latest = now.minus(state.usePolicy().scaled(GRACE_PERIOD));
    return found.stream().filter(it -> !it.since.isAfter(latest)).toList();
  }

  TaskFailures failures(Service service) {
    return failures.computeIfAbsent(
        service.id(),
        id -> new TaskFailures(service, state.swarm().tasksOf(id), state.usePolicy(), now));
  }

  /**
   * Returns the services that have a new task. Those on a node that has failed before come first.
   * Updates and moves watch their own tasks, and a block volume fails tasks on any node.
   */
  private Stream<Service> restarting() {
    List<Service> services =
        state.services().stream()
            .filter(
                it -> it.mode() == Service.Mode.REPLICATED && it.restartsTasks() && !it.mayRepeat())
            .filter(it -> it.updateStatus() != Service.UpdateStatus.IN_PROGRESS && !it.hasSurge())
            .filter(it -> it.currentRevision().template().blockMounts().isEmpty())
            .filter(it -> newTasks(it).anyMatch(this::hasJustStarted) || hasNewTaskOnSuspect(it))
            .collect(Collectors.toCollection(ArrayList::new));
    Collections.rotate(
        services, (int) (now.getEpochSecond() / 60 * MAX_SERVICES % Math.max(1, services.size())));
    Map<Boolean, List<Service>> byNode =
        services.stream().collect(Collectors.partitioningBy(this::hasNewTaskOnSuspect));
    return Stream.of(true, false)
        .flatMap(it -> byNode.getOrDefault(it, List.of()).stream())
        .limit(MAX_SERVICES);
  }

  private boolean hasJustStarted(Task task) {
    return !task.isRunning() || task.changed().plus(BETWEEN_CHECKS).isAfter(now);
  }

  private boolean hasNewTaskOnSuspect(Service service) {
    return newTasks(service)
        .flatMap(it -> it.node().stream())
        .anyMatch(it -> state.memory().has(FAILS_TASKS, it.value()));
  }

  private Stream<Task> newTasks(Service service) {
    return state.tasksOf(service).stream()
        .filter(
            it ->
                it.isActive()
                    && !it.hasNoSuitableNode()
                    && !TaskFailures.isProven(it, state.usePolicy(), now));
  }

  private Stream<Suspect> suspectsOf(Service service) {
    return failures(service).ofNodes().entrySet().stream()
        .flatMap(
            failed ->
                state
                    .node(failed.getKey())
                    .filter(Node::isSchedulable)
                    .map(
                        node ->
                            new Suspect(
                                node,
                                Optional.of(service),
                                failed.getValue().describeError(),
                                state.memory().since(FAILS_TASKS, node.id().value(), now)))
                    .stream());
  }
}
