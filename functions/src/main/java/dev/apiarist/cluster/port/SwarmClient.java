package dev.apiarist.cluster.port;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskSpecRevision;
import dev.apiarist.cluster.change.DataPin;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.cluster.change.Relief;
import dev.apiarist.cluster.load.Sleep;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads and changes the swarm through the Docker API of any manager.
 *
 * <p>Every call fails with {@link DependencyException}:
 *
 * <ul>
 *   <li>{@code SWARM_UNREACHABLE} when no manager answers within the timeout
 *   <li>{@code SWARM_UNAVAILABLE} when the swarm has no leader
 *   <li>{@code NOT_FOUND}
 *   <li>{@code STALE_VERSION} when another client keeps changing the object and all retries fail
 *   <li>{@code REFUSED} with the engine's message
 * </ul>
 *
 * <p>A change edits only the named fields in the engine's own JSON. It sends the version that was
 * read with them.
 */
public interface SwarmClient {
  String swarmId();

  /** Returns whether a manager that restarts needs a person to unlock it. */
  boolean isAutolocked();

  /**
   * Returns the stacks that {@code ./apiarist stack} has locked, each with the expiry of its lock.
   */
  Map<String, Instant> stackLocks();

  Keys keys();

  /** Returns a hash of each specification, without its replicas, restarts and Apiarist's notes. */
  Map<ServiceId, String> specHashes();

  List<Node> nodes();

  Node node(NodeId id);

  List<Service> services();

  Service service(String nameOrId);

  /** Returns when a service last changed, if that update only changed the number of its tasks. */
  Optional<Instant> scaledAt(ServiceId service);

  default Optional<Service> findService(String nameOrId) {
    try {
      return Optional.of(service(nameOrId));
    } catch (DependencyException failed) {
      if (failed.code() != ErrorCode.NOT_FOUND) {
        throw failed;
      }
      return Optional.empty();
    }
  }

  /**
   * Returns the state of the whole swarm.
   *
   * <p>It includes the tasks that should run or complete. For nodes that are down, and for cordoned
   * or drained workers, it includes all tasks. So it does for services whose tasks {@linkplain
   * TaskSpecRevision#stopsSlowly stop slowly}, and during the run of a scheduled job with a local
   * volume.
   */
  SwarmState state();

  /**
   * Returns the state of the whole swarm with every task in Swarm's task history. This is too much
   * to read for a large swarm.
   *
   * @param copy creates a receiver for the elements of the engine's lists, each with the name of
   *     its list. Every attempt on another manager gets a new receiver, because an attempt can fail
   *     halfway
   */
  SwarmState history(Supplier<? extends BiConsumer<String, @Nullable Object>> copy);

  default SwarmState history() {
    return history(() -> (list, tree) -> {});
  }

  /**
   * Returns all tasks of a service in Swarm's task history, including failed ones. Their revisions
   * can be compared with the service's current one.
   */
  List<Task> tasksOf(ServiceId service);

  /** Reads {@link #tasksOf} until Swarm has reacted to a change, but for a second at most. */
  List<Task> awaitTasks(ServiceId service, Predicate<List<Task>> hasReacted);

  /** Returns all tasks on a node in Swarm's task history, also those of removed services. */
  List<Task> tasksOn(NodeId node);

  /** Returns the last lines that a task has written. They may contain secrets: never log them. */
  String log(Task task, int lines);

  /** Returns the changed node with its old version. Sends nothing if it has these settings. */
  Node changeNode(NodeId node, NodeChange change);

  /** Removes a node if it exists. A manager must be demoted first, also with force. */
  void removeNode(NodeId node, boolean force);

  /** Restarts all tasks, like {@code docker service update --force}. */
  void forceUpdate(ServiceId service);

  /**
   * Restarts all tasks, and records the relief in the same update. Does nothing if the service has
   * changed since it was seen, or is being updated.
   */
  void relieve(Service seen, Relief.Last relief);

  /**
   * Replaces the login that a service stores for its image. Its specification stays the same. A
   * running task restarts only if it started with other placement constraints than the service has
   * now.
   *
   * @return false when the service has changed since, so that nothing was done
   */
  boolean renewRegistryLogin(Service seen, RegistryLogin login);

  /**
   * Changes only the replicas of a service. That ends its {@link Sleep}.
   *
   * <p>The registry credentials of its image are kept. Without a conflict this takes one read and
   * one update.
   *
   * @return the service as {@code choice} last saw it
   * @throws DependencyException also any exception that {@code choice} throws; {@code REFUSED} when
   *     {@code choice} returns a number for a service that is not replicated; {@code
   *     SWARM_UNREACHABLE} when an update was sent but its result is unknown
   */
  Service changeReplicas(String nameOrId, ReplicaChoice choice);

  /**
   * Begins the {@link Sleep} of a service, or ends it, with one update. Does nothing if the service
   * has changed since it was seen.
   *
   * @param replicas 0 to begin it
   * @return whether the service has these replicas now, and is marked only while it sleeps
   */
  boolean changeSleep(Service seen, int replicas);

  /** Returns the networks that services can use, except the ingress network. */
  List<Network> networks();

  /** Returns a container on a manager, by its ID or a prefix of it. */
  Optional<ContainerInspection> inspectContainer(String id);

  /**
   * Creates a service. When a service with this name exists, the call succeeds only if an earlier
   * attempt of the same call created it. Otherwise it fails with {@code REFUSED}.
   */
  CreatedService createService(Map<String, @Nullable Object> spec);

  /** Removes a service if it exists. Swarm stops its tasks, and deletes their logs. */
  void removeService(ServiceId service);

  /**
   * Starts a surge: Swarm runs extra tasks of a replicated service until {@link #endSurge}. The
   * reported replicas do not change. A surge that the service already has is replaced.
   *
   * @return false when the service has changed since, so that nothing was done
   * @throws DependencyException also {@code REFUSED} when the service is not replicated, or has a
   *     {@link Service#surgeRefusal}
   */
  boolean beginSurge(Service seen, int extra, Instant until);

  /**
   * Ends a surge: removes its label and the extra tasks.
   *
   * @return false when nothing was done, because the label has changed or because an update is
   *     unfinished. Ending the surge would then prevent a rollback of that update
   */
  boolean endSurge(Service seen);

  /**
   * Writes a service again as it is, unless it has changed since. Only a write makes Swarm remove
   * the tasks beyond its replicas.
   */
  void removeSurplusTasks(Service seen);

  /** Undoes what earlier versions added to a service, unless it has changed since. */
  void removeConstraints(Service seen, Set<String> constraints);

  /**
   * Replaces the pin of a service, unless the service has changed since.
   *
   * @return whether the service has this pin now
   */
  boolean changeDataPin(Service seen, DataPin pin);

  /** Returns the join token for a role. Never log it. */
  String joinToken(Node.Role role);

  /** Replaces the join token for a role. Nodes that have already joined are not affected. */
  void rotateJoinToken(Node.Role role);

  /** A new service, with its specification as stored: engines drop fields that they do not know. */
  record CreatedService(ServiceId id, Map<String, @Nullable Object> spec) {}

  @FunctionalInterface
  interface ReplicaChoice {
    /** Called again after each conflict with another change. Empty changes nothing. */
    OptionalInt replicas(Service now);
  }

  /**
   * What identifies the swarm's keys. None of it is secret.
   *
   * @param authority the certificate of the swarm's CA
   * @param rotations how often an operator has rotated it
   * @param secrets the ID of each secret by its name
   */
  record Keys(String authority, long rotations, Map<String, String> secrets) {}

  record Network(String id, String name, boolean encrypted) {}

  interface Factory {
    /** Creates a client for these managers without connecting to them. It prefers the leader. */
    SwarmClient connect(List<String> addresses);

    /** Creates a client for one engine, which need not have a leader. */
    ManagerEngine engine(String address);
  }
}
