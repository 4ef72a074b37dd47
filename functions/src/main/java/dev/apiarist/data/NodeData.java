package dev.apiarist.data;

import dev.apiarist.cluster.Disposable;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskTemplate.Mount;
import dev.apiarist.scheduler.Constraint;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whether a node holds data. It judges by the node's {@link DataNote notes} and tasks, so
 * the answer outlives a service and a changed stack file.
 *
 * <p>A note stays until the node is gone, the user removes it, or the files become {@link
 * Disposable}. It keeps the node while its data is in use, and for a day afterwards.
 *
 * @param history returns all tasks of a service that Swarm still has, also those that have ended
 */
public record NodeData(SwarmState swarm, Function<Service, List<Task>> history, Instant now) {
  /** Workers with an earlier node script may have data that was never noted. */
  private static final int FIRST_SCRIPT_WITH_NOTES = 5;

  public NodeData(SwarmState swarm, Instant now) {
    this(swarm, service -> swarm.tasksOf(service.id()), now);
  }

  /** Whether the tasks of a service write data to their nodes. */
  public static boolean isWrittenBy(Service service) {
    return service.keepsFiles() && !isAgent(service);
  }

  /**
   * Whether a service is global, and no constraint ties it to a group, a label or a host. The files
   * of such an agent serve only their node.
   */
  public static boolean isAgent(Service service) {
    return service.isGlobal()
        && Constraint.parseAll(service.constraints()).orElse(List.of()).stream()
            .noneMatch(NodeData::choosesMachines);
  }

  /** The managers are a group too, and stores such as etcd often run there. */
  private static boolean choosesMachines(Constraint constraint) {
    return switch (constraint.key()) {
      case NODE_LABEL, ENGINE_LABEL -> true;
      case ID, HOSTNAME, ADDRESS -> constraint.isEqual();
      case ROLE ->
          constraint.value().equalsIgnoreCase(Node.Role.MANAGER.word()) == constraint.isEqual();
      case OS, ARCHITECTURE, UNKNOWN -> false;
    };
  }

  /** Whether a node was launched before Apiarist noted bind mounts and removed services. */
  public static boolean isOlderThanNotes(Node node) {
    return node.scriptVersion() < FIRST_SCRIPT_WITH_NOTES;
  }

  /** Whether a node's disk has data, used or not, or gets some from a task that is starting. */
  public boolean holdsData(Node node) {
    return !on(node).isEmpty() || activeWriters(node).findAny().isPresent();
  }

  /** Returns the data that keeps a node from being removed. */
  public List<DataNote> keeping(Node node) {
    return on(node).stream().filter(note -> note.keepsNode(now)).toList();
  }

  /**
   * Returns the nodes with a volume or folder that the service mounts, also if another service has
   * written it.
   */
  public List<Node> nodesOf(Service service) {
    Set<String> sources =
        service.localData().stream().map(Mount::source).collect(Collectors.toSet());
    return swarm.nodes().stream()
        .filter(node -> on(node).stream().anyMatch(note -> sources.contains(note.source())))
        .toList();
  }

  /** Returns the present notes of a node: those of its label, brought up to date by its tasks. */
  public List<DataNote> on(Node node) {
    return on(node, writersOn(node));
  }

  /** Returns the notes of a node on which these tasks have written their services' data. */
  public List<DataNote> on(Node node, List<Task> writers) {
    List<DataNote> stored = DataNote.read(node, swarm.services());
    List<DataNote> written =
        servicesOf(writers)
            .filter(NodeData::isWrittenBy)
            .flatMap(service -> DataNote.of(service, replicas(service, stored)))
            .toList();
    List<DataNote> notes = new ArrayList<>(written);
    for (DataNote note : stored) {
      if (written.stream().noneMatch(it -> replaces(it, note)) && !isCache(note)) {
        notes.add(review(note, node));
      }
    }
    return notes;
  }

  /** Returns the service of a note, if it exists and still mounts these files. */
  public Optional<Service> ownerOf(DataNote note) {
    return swarm.services().stream()
        .filter(it -> it.name().equals(note.service()) && mounts(it, note) && !isAgent(it))
        .findFirst();
  }

  public List<Task> writersOn(Node node) {
    return swarm.tasksOn(node.id()).stream().filter(this::hasWritten).toList();
  }

  /**
   * Whether a task has had the chance to write. A scheduled run counts before it has started,
   * because it can end, and a deployment can delete it, between two passes.
   */
  public boolean hasWritten(Task task) {
    if (swarm.service(task.service()).filter(Service::hasScheduledRun).isPresent()) {
      return task.state() != Task.State.REJECTED || task.container().isPresent();
    }
    return task.isAtWork();
  }

  /** A note of the same files replaces the old one of its service, or of a former owner. */
  private boolean replaces(DataNote written, DataNote old) {
    return written.source().equals(old.source())
        && (written.service().equals(old.service()) || ownerOf(old).isEmpty());
  }

  private boolean isCache(DataNote note) {
    return swarm.services().stream()
        .anyMatch(it -> it.name().equals(note.service()) && it.usesAsCache(note.source()));
  }

  /**
   * Returns the replicas for a new note. Right after a scale-down, it is not yet known which tasks
   * go on, so the old number stays while they run. A surge's additional tasks never raise it, or
   * the surge's end would look like a scale-down.
   */
  private int replicas(Service service, List<DataNote> stored) {
    int noted =
        stored.stream()
            .filter(note -> note.service().equals(service.name()))
            .mapToInt(DataNote::replicas)
            .max()
            .orElse(0);
    // A task that Swarm has replaced may still run, but shares its slot with the replacement.
    long slots =
        swarm.tasksOf(service.id()).stream()
            .filter(this::hasWritten)
            .map(Task::slot)
            .distinct()
            .count();
    return Math.max(Math.max(1, service.replicas().orElse(0)), (int) Math.min(slots, noted));
  }

  /** Decides whether data is still in use, although no task writes it now. */
  private DataNote review(DataNote note, Node node) {
    if (isMounted(note, node)) {
      return note.inUse(note.replicas());
    }
    return ownerOf(note)
        .flatMap(owner -> neededBy(owner, note, node))
        .orElseGet(() -> note.unused(now));
  }

  /**
   * Whether a task on the node may have the files open. The engine mounts a volume by its name,
   * whatever its options say by now (docker/cli#1279). A task of an earlier revision has the mounts
   * of that revision.
   */
  private boolean isMounted(DataNote note, Node node) {
    for (Task task : swarm.tasksOn(node.id())) {
      Service service = swarm.service(task.service()).orElse(null);
      if (service != null && task.isAtWork() && !isAgent(service)) {
        boolean isOutdated =
            service.name().equals(note.service())
                && service.isUpdating()
                && !task.revision().equals(service.currentRevision());
        if (isOutdated || mounts(service, note)) {
          return true;
        }
      }
    }
    return false;
  }

  private Optional<DataNote> neededBy(Service owner, DataNote note, Node node) {
    if (owner.isGlobal()) {
      return Constraint.areMet(node, owner.constraints())
          ? Optional.of(note.inUse(1))
          : Optional.empty();
    }
    int wanted = owner.replicas().orElse(0);
    if (wanted == 0) {
      // A stopped service gives up no data when it starts again step by step.
      return Optional.of(note.inUse(1));
    }
    if (wanted >= note.replicas()) {
      return Optional.of(note.inUse(note.replicas()));
    }
    return note.unusedSince().isEmpty() && !remainingReplicas(owner, node).isEmpty()
        ? Optional.of(note.inUse(wanted))
        : Optional.empty();
  }

  /** Returns the tasks that have run on a node in a slot which the service still has. */
  public List<Task> remainingReplicas(Service service, Node node) {
    List<Task> tasks = history.apply(service);
    Set<Long> slots =
        tasks.stream().filter(Task::isDesired).map(Task::slot).collect(Collectors.toSet());
    return tasks.stream()
        .filter(it -> it.node().equals(Optional.of(node.id())) && slots.contains(it.slot()))
        .filter(it -> it.container().isPresent())
        .toList();
  }

  private static boolean mounts(Service service, DataNote note) {
    return service.mounts().stream().anyMatch(mount -> mount.source().equals(note.source()));
  }

  /**
   * Returns the services with data that run or start on a node. One that starts has no note yet.
   */
  public Stream<Service> activeWriters(Node node) {
    return servicesOf(swarm.tasksOn(node.id()).stream().filter(Task::holdsResources).toList())
        .filter(NodeData::isWrittenBy);
  }

  private Stream<Service> servicesOf(List<Task> tasks) {
    return tasks.stream().map(Task::service).distinct().flatMap(id -> swarm.service(id).stream());
  }
}
