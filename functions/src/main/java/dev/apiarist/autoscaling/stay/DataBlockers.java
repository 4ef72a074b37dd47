package dev.apiarist.autoscaling.stay;

import dev.apiarist.autoscaling.forecast.NodeObstacles;
import dev.apiarist.autoscaling.forecast.PlanningContext;
import dev.apiarist.autoscaling.stay.RemovalCheck.Blocker;
import dev.apiarist.autoscaling.stay.RemovalCheck.Blocker.Kind;
import dev.apiarist.cluster.Disposable;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.DataPin;
import dev.apiarist.cluster.change.FailingNode;
import dev.apiarist.data.DataNote;
import dev.apiarist.data.NodeData;
import dev.apiarist.scheduler.Constraint;
import dev.apiarist.settings.Quantities;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Turns the answer of {@link NodeData} into reasons to stay. It adds the data that no note shows:
 * that of nodes which Apiarist did not launch, and that of stopped services without a note.
 */
final class DataBlockers {
  private static final String MOVE = "move the data to a block volume or a network volume";

  private final PlanningContext context;
  private final NodeData data;

  /** The services that keep files on nodes, or are protected. */
  private final List<Service> services;

  /** The tasks of these services that were placed, by service and node. */
  private final Map<ServiceId, Map<NodeId, List<Task>>> placed = new HashMap<>();

  private final Set<ServiceId> running = new HashSet<>();

  DataBlockers(PlanningContext context, Map<ServiceId, List<Task>> tasks) {
    this.context = context;
    this.data = new NodeData(context.observed, context.now);
    this.services =
        context.swarm.services().stream().filter(it -> it.keepsFiles() || isProtected(it)).toList();
    for (Service service : services) {
      List<Task> all = tasks.getOrDefault(service.id(), List.of());
      placed.put(
          service.id(),
          all.stream()
              .filter(task -> task.node().isPresent())
              .collect(Collectors.groupingBy(task -> task.node().orElseThrow())));
      if (all.stream().anyMatch(task -> task.holdsResources() && task.isActive())) {
        running.add(service.id());
      }
    }
  }

  List<Blocker> find(Node node) {
    List<Blocker> found = new ArrayList<>();
    node.updatedAt()
        .filter(_ -> EvictionBlockers.isDown(node))
        .filter(since -> since.plus(Node.TASK_HISTORY_LIMIT).isBefore(context.now))
        .map(
            since ->
                "it has been Down since %s, so Swarm no longer knows whether it has local data"
                    .formatted(since.truncatedTo(ChronoUnit.SECONDS)))
        .map(why -> new Blocker(Kind.DATA, Optional.empty(), why, "check its disk for data"))
        .ifPresent(found::add);
    List<DataNote> notes = notes(node);
    for (Service service : services) {
      data(service, node, notes).or(() -> stoppedAndProtected(service, node)).ifPresent(found::add);
    }
    for (DataNote note : notes) {
      if (found.stream().flatMap(it -> it.service().stream()).noneMatch(it -> owns(it, note))) {
        found.add(leftData(note, node, notes));
      }
    }
    if (FailingNode.isPaused(node) || node.nodeLabels().containsKey(LabelKeys.FAILED)) {
      diskFillers(node).forEach(it -> found.add(possibleData(it, node)));
    }
    return found;
  }

  List<Service> diskFillers(Node node) {
    return services.stream().filter(it -> mayFillDisk(it, node)).toList();
  }

  /**
   * Such files keep no other node. But a node often fails because a database has filled its disk.
   */
  private static boolean mayFillDisk(Service service, Node node) {
    return (!service.writableBinds().isEmpty() || (service.isGlobal() && service.hasLocalVolumes()))
        && Constraint.areMet(node, service.constraints());
  }

  private Blocker possibleData(Service service, Node node) {
    return new Blocker(
        Kind.DATA,
        Optional.empty(),
        context.name(service.id()) + " may have data on it",
        FailingNode.isPaused(node)
            ? "check its disk, then repair or terminate it"
            : "it has failed tasks, so check its disk, then run docker node update --label-rm %s %s"
                .formatted(LabelKeys.FAILED, node.id()));
  }

  List<String> possibleOwners(Node node) {
    return services.stream()
        .filter(it -> it.keepsFiles() && Constraint.areMet(node, it.constraints()))
        .map(it -> context.name(it.id()))
        .sorted()
        .toList();
  }

  private static String files(Service service) {
    return service.hasLocalVolumes() ? "a local volume" : "files in " + paths(service);
  }

  /** The snapshot of an earlier version may lack the path. */
  private static String paths(Service service) {
    String paths = String.join(", ", service.writableBinds());
    return paths.isEmpty() ? "a path of the host" : paths;
  }

  private static String remedy(Service service, Node node) {
    // The bundled stacks have no setting for another kind of volume.
    if (DataPin.startsEmptyWithoutNode(service) && node.instance().isPresent()) {
      return "give up this data: if nothing else keeps the node, run "
          + InstanceId.REPLACE_COMMAND
          + node.instance().get().value();
    }
    String readOnly =
        service.hasLocalVolumes() ? "" : "add :ro if the service only reads the mount, or ";
    return readOnly + MOVE + ". If it is a cache, add the label " + Disposable.LABEL + "=true";
  }

  private Optional<Blocker> data(Service service, Node node, List<DataNote> notes) {
    if (!service.keepsFiles() || isAgent(service, node)) {
      return Optional.empty();
    }
    String files = files(service);
    String name = context.name(service.id());
    boolean isDown = EvictionBlockers.isDown(node);
    boolean isOwn = node.instance().isPresent();
    List<Task> here = placed(service).getOrDefault(node.id(), List.of());
    if (here.stream().anyMatch(it -> it.holdsResources() && (it.isActive() || isDown))) {
      return service.hasLocalVolumes()
          ? blocker(service, name + " has " + files + " on it", remedy(service, node))
          : blocker(
              service,
              name + " mounts " + paths(service) + " writable, and may keep files there",
              remedy(service, node));
    }
    boolean isInUse =
        notes.stream().anyMatch(it -> owns(service.id(), it) && it.unusedSince().isEmpty());
    if (isOwn ? isInUse : here.stream().anyMatch(DataBlockers::hasRun)) {
      return blocker(
          service,
          name
              + " ran on it, and "
              + (service.hasLocalVolumes() ? "has" : "may have")
              + " left "
              + files,
          isOwn
              ? firstStep(service, node) + release(node, notes)
              : "copy the data if it is needed" + nextStep(node));
    }
    if (running.contains(service.id()) && !service.isScheduled()) {
      return Optional.empty();
    }
    String when = service.isScheduled() ? " runs on a schedule" : " does not run now";
    String stopped = name + when + ", and may have " + files + " on it";
    Optional<String> selecting = PinnedServices.selectingConstraint(service, node);
    if (selecting.isPresent()) {
      return blocker(
          service,
          stopped + " (" + selecting.get() + ")",
          remedy(service, node) + ", or remove the service");
    }
    boolean mayLackNote =
        !isOwn
            || (NodeData.isOlderThanNotes(node)
                && !service.writableBinds().isEmpty()
                && !service.isScheduled());
    return mayLackNote && isPlaceUnknown(service) && Constraint.areMet(node, service.constraints())
        ? blocker(
            service,
            stopped,
            "pin the service to the node that has its data, or remove the service")
        : Optional.empty();
  }

  /** Returns the data that keeps a node. Only the swarm's copy of it has a postponed label. */
  private List<DataNote> notes(Node node) {
    if (node.instance().isEmpty()) {
      return List.of();
    }
    return data.keeping(context.node(node.id()).orElse(node));
  }

  private boolean owns(ServiceId service, DataNote note) {
    return context.name(service).equals(note.service());
  }

  /** Describes data that no service writes to now. */
  private Blocker leftData(DataNote note, Node node, List<DataNote> all) {
    String why = "%s has left %s on it".formatted(note.service(), note.describe());
    String until = note.keepsNodeUntil().map(it -> ", which keeps it until " + it).orElse("");
    return new Blocker(Kind.DATA, Optional.empty(), why + until, release(node, all));
  }

  /**
   * Says how to keep the next run of a job from bringing the label back. A job gets its {@link
   * DataPin} by itself, unless it has files on several nodes.
   */
  private String firstStep(Service service, Node node) {
    if (!service.isScheduled() || !Constraint.areMet(node, service.constraints())) {
      return "";
    }
    boolean needsPin = DataPin.byAnyone(service).isEmpty() && data.nodesOf(service).size() > 1;
    return "give the job a block or anonymous volume%s. Then, "
        .formatted(needsPin ? ", or pin it to one node" : "");
  }

  /** Names all services of the notes, because one label has them all. */
  private static String release(Node node, List<DataNote> notes) {
    String owners =
        notes.stream()
            .map(DataNote::service)
            .distinct()
            .sorted()
            .collect(Collectors.joining(" and "));
    return "if the data of %s is not needed, run docker node update --label-rm %s %s"
        .formatted(owners, LabelKeys.DATA, node.id());
  }

  /** Only a cluster can take over a node. */
  private String nextStep(Node node) {
    return NodeObstacles.isForeignSwarm(context)
        ? ""
        : ", then run ./apiarist takeover CLUSTER " + node.hostname() + " --force";
  }

  /**
   * Whether a service's files only serve their node. On nodes that Apiarist did not launch, any
   * global service with a volume may be a database.
   */
  private static boolean isAgent(Service service, Node node) {
    return node.instance().isPresent()
        ? NodeData.isAgent(service)
        : service.isGlobal()
            && !service.hasLocalVolumes()
            && Constraint.parseAll(service.constraints()).orElse(List.of()).stream()
                .map(Constraint::key)
                .allMatch(key -> key == Constraint.Key.OS || key == Constraint.Key.ARCHITECTURE);
  }

  /** Swarm deletes the tasks of a service that is scaled to 0. Each run may get another node. */
  private boolean isPlaceUnknown(Service service) {
    if (service.isScheduled()) {
      return true;
    }
    return service.replicas().orElse(1) == 0
        && data.nodesOf(service).isEmpty()
        && placed(service).values().stream().flatMap(List::stream).noneMatch(DataBlockers::hasRun);
  }

  /**
   * Swarm also rejects a running task, when its node no longer meets its constraints (moby/swarmkit
   * {@code manager/orchestrator/constraintenforcer}).
   */
  private static boolean hasRun(Task task) {
    return task.state() == Task.State.REJECTED
        ? task.container().isPresent()
        : task.state().compareTo(Task.State.RUNNING) >= 0;
  }

  /** A duration counts from the creation of a task, so it protects nothing without one. */
  private static boolean isProtected(Service service) {
    String value = service.labels().getOrDefault(LabelKeys.PROTECT, "false");
    return Quantities.readSwitch(value).orElseGet(() -> Quantities.DURATION.read(value).isEmpty());
  }

  private Optional<Blocker> stoppedAndProtected(Service service, Node node) {
    if (running.contains(service.id()) || !isProtected(service)) {
      return Optional.empty();
    }
    return PinnedServices.selectingConstraint(service, node)
        .map(
            constraint ->
                "%s has the label %s, and its constraint selects this node (%s)"
                    .formatted(context.name(service.id()), LabelKeys.PROTECT, constraint))
        .map(why -> new Blocker(Kind.PROTECTED, service, why, "remove the label"));
  }

  private Map<NodeId, List<Task>> placed(Service service) {
    return placed.getOrDefault(service.id(), Map.of());
  }

  private static Optional<Blocker> blocker(Service service, String why, String remedy) {
    return Optional.of(new Blocker(Kind.DATA, service, why, remedy));
  }
}
