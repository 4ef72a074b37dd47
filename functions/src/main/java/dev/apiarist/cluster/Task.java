package dev.apiarist.cluster;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A task of a service.
 *
 * @param slot its number among the replicas of its service; 0 in other modes
 * @param revision the service revision that it was created from
 * @param node where it runs or ran, or the node that it is assigned to in advance; empty while it
 *     is unassigned
 * @param container the full ID of its container; empty while there is none
 * @param error why it is pending or has failed, as Swarm reports it; may be empty
 * @param statusUpdatedAt when Swarm last updated its status; for a pending task, when the scheduler
 *     last tried to place it
 * @param updatedAt when it was last updated, for example by a request to stop it
 */
public record Task(
    String id,
    long slot,
    TaskSpecRevision revision,
    Optional<NodeId> node,
    Optional<String> container,
    State state,
    State desiredState,
    String error,
    List<VolumeAttachment> volumes,
    Optional<Instant> createdAt,
    Optional<Instant> statusUpdatedAt,
    Optional<Instant> updatedAt) {

  /** The beginning of the scheduler's message for a task that fits on no node. */
  public static final String NO_SUITABLE_NODE = "no suitable node";

  private static final int MAX_ERROR_LENGTH = 200;

  public Task {
    volumes = List.copyOf(volumes);
  }

  public ServiceId service() {
    return revision.service();
  }

  public Resources reservation() {
    return revision.template().reservation();
  }

  public Task with(TaskSpecRevision other) {
    return new Task(
        id,
        slot,
        other,
        node,
        container,
        state,
        desiredState,
        error,
        volumes,
        createdAt,
        statusUpdatedAt,
        updatedAt);
  }

  /** Returns it as it was before the scheduler gave it a node. */
  public Task asPending() {
    return new Task(
        id,
        slot,
        revision,
        Optional.empty(),
        Optional.empty(),
        State.PENDING,
        desiredState,
        "",
        List.of(),
        createdAt,
        statusUpdatedAt,
        updatedAt);
  }

  /** Returns a task that has ended as one that is stopping, and still holds its room. */
  public Task asStopping() {
    return new Task(
        id,
        slot,
        revision,
        node,
        container,
        State.RUNNING,
        State.SHUTDOWN,
        "",
        volumes,
        createdAt,
        statusUpdatedAt,
        updatedAt);
  }

  public boolean isRunning() {
    return state == State.RUNNING && desiredState == State.RUNNING;
  }

  public boolean runsOn(Node other) {
    return isRunning() && node.equals(Optional.of(other.id()));
  }

  /**
   * Returns when its grace period ends at the latest; empty unless it is stopping. The engine sends
   * the signal only after the task has left its service's networks.
   */
  public Optional<Instant> graceEndsAt() {
    return updatedAt
        .filter(_ -> state == State.RUNNING && !isActive())
        .map(it -> it.plus(revision.stopGracePeriod()).plusSeconds(10));
  }

  /** Returns when a task starts that waits on its node for the end of a long restart delay. */
  public Optional<Instant> nextRunAt() {
    return createdAt
        .filter(_ -> desiredState == State.READY && revision.repeats() && holdsResources())
        .map(it -> it.plus(revision.repeatDelay()));
  }

  /** Like {@link #isRunning}, but also for the task of a job, whose desired state is Complete. */
  public boolean isAtWork() {
    return state == State.RUNNING && isActive();
  }

  public boolean awaitsNextRun() {
    return nextRunAt().isPresent();
  }

  public boolean isDesired() {
    return desiredState.compareTo(State.RUNNING) <= 0 && !hasEnded();
  }

  public boolean hasEnded() {
    return state.compareTo(State.RUNNING) > 0;
  }

  /** Whether it has exited with status 0. {@link Workload} says whether that is a success. */
  public boolean isComplete() {
    return state == State.COMPLETE;
  }

  /** Returns when it was created; the epoch if that is unknown. */
  public Instant created() {
    return createdAt.orElse(Instant.EPOCH);
  }

  /** Returns since when it has had its state. */
  public Instant changed() {
    return statusUpdatedAt.orElseGet(this::created);
  }

  public boolean hasNoSuitableNode() {
    return state == State.PENDING && TaskError.NO_NODE.matches(error);
  }

  /** Also while it shuts down (moby/swarmkit {@code manager/scheduler/nodeinfo.go}). */
  public boolean holdsResources() {
    return node.isPresent() && state.compareTo(State.ASSIGNED) >= 0 && !hasEnded();
  }

  /** Only active tasks count when the scheduler spreads tasks. */
  public boolean isActive() {
    return desiredState.compareTo(State.COMPLETE) <= 0;
  }

  public boolean isPending() {
    return state == State.PENDING && isActive() && node.isEmpty();
  }

  /** Tasks of global services are assigned to their node while they are pending. */
  public boolean isPendingOnItsNode() {
    return state == State.PENDING && isActive() && node.isPresent();
  }

  /**
   * Whether Swarm calls it failed or rejected. {@link Ending} says whether that is its own fault.
   */
  public boolean hasFailed() {
    return state == State.FAILED || state == State.REJECTED;
  }

  /** Returns its error, or else its state, in a form that fits into a label or a message. */
  public String describeError() {
    return error.isEmpty()
        ? describe(state)
        : Excerpt.printable(Excerpt.of(Excerpt.withoutIdsInPaths(error), MAX_ERROR_LENGTH));
  }

  /** Returns what {@link #describeError} says of a task without an error. */
  public static String describe(State state) {
    return "a task is " + state.name().toLowerCase(Locale.ROOT);
  }

  public TaskError cause() {
    return TaskError.of(error);
  }

  public boolean failedBy(TaskError cause) {
    return hasFailed() && cause() == cause;
  }

  public record VolumeAttachment(String volume, String source, String target) {}

  /**
   * The task states in Swarm's order (moby/swarmkit {@code api/types.proto}). Up to {@link
   * #RUNNING} a task uses resources and ports of its node, whatever its desired state is.
   */
  public enum State {
    NEW,
    ALLOCATED,
    PENDING,
    ASSIGNED,
    ACCEPTED,
    PREPARING,
    READY,
    STARTING,
    RUNNING,
    COMPLETE,
    SHUTDOWN,
    FAILED,
    REJECTED,
    REMOVE,
    ORPHANED
  }
}
