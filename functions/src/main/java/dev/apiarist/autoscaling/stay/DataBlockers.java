package dev.apiarist.autoscaling.stay;

import dev.apiarist.autoscaling.forecast.NodeObstacles;
import dev.apiarist.autoscaling.forecast.PlanningContext;
import dev.apiarist.autoscaling.stay.RemovalCheck.Blocker;
import dev.apiarist.autoscaling.stay.RemovalCheck.Blocker.Kind;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.FailingNode;
import dev.apiarist.cluster.change.LocalData;
import dev.apiarist.cluster.dns.BundledClient;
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
import java.util.stream.Stream;

/**
 * Finds the data that would be lost with a node: local volumes, and on nodes that Apiarist did not
 * launch also writable bind mounts. The service need not run there now.
 */
final class DataBlockers {
  private static final String MOVE = "move the data to a block volume or a network volume";

  /** The bundled stacks have no setting for another kind of volume. */
  private static final Set<String> BUNDLED =
      Set.of(BundledClient.PROMETHEUS.service(), "monitoring_grafana", "logging_victorialogs");

  private final PlanningContext context;

  /** The services that keep files on nodes, or are protected. */
  private final List<Service> services;

  /** The tasks of these services that were placed, by service and node. */
  private final Map<ServiceId, Map<NodeId, List<Task>>> placed = new HashMap<>();

  private final Set<ServiceId> running = new HashSet<>();
  private final Set<ServiceId> noted;

  DataBlockers(PlanningContext context, Map<ServiceId, List<Task>> tasks) {
    this.context = context;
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
    this.noted =
        context.swarm.nodes().stream()
            .flatMap(node -> LocalData.of(node).stream())
            .map(LocalData::service)
            .collect(Collectors.toSet());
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
    for (Service service : services) {
      files(service, node)
          .flatMap(files -> data(service, node, files))
          .or(() -> stoppedAndProtected(service, node))
          .ifPresent(found::add);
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
        .filter(it -> files(it, node).isPresent() && Constraint.areMet(node, it.constraints()))
        .map(it -> context.name(it.id()))
        .sorted()
        .toList();
  }

  private static Optional<String> files(Service service, Node node) {
    if (service.hasLocalVolumes()) {
      return Optional.of("a local volume");
    }
    if (!service.keepsFilesOn(node)) {
      return Optional.empty();
    }
    return Optional.of("files in " + paths(service));
  }

  /** The snapshot of an earlier version may lack the path. */
  private static String paths(Service service) {
    String paths = String.join(", ", service.writableBinds());
    return paths.isEmpty() ? "a path of the host" : paths;
  }

  private static String remedy(Service service, Node node) {
    if (service.hasLocalVolumes()
        && BUNDLED.contains(service.name())
        && node.instance().isPresent()) {
      return "give up this data: if nothing else keeps the node, run aws autoscaling"
          + " terminate-instance-in-auto-scaling-group --no-should-decrement-desired-capacity --instance-id "
          + node.instance().get().value();
    }
    return service.hasLocalVolumes()
        ? MOVE
        : "add :ro if the service only reads the mount, or " + MOVE;
  }

  private Optional<Blocker> data(Service service, Node node, String files) {
    if (service.isGlobal() && isAgent(service, node)) {
      return Optional.empty();
    }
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
    if (isOwn ? hasLeftData(service, node) : here.stream().anyMatch(DataBlockers::hasRun)) {
      return blocker(
          service,
          name
              + " ran on it, and "
              + (service.hasLocalVolumes() ? "has" : "may have")
              + " left "
              + files,
          isOwn ? release(service, node) : "copy the data if it is needed" + nextStep(node));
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
    return !isOwn && isPlaceUnknown(service) && Constraint.areMet(node, service.constraints())
        ? blocker(
            service,
            stopped,
            "pin the service to the node that has its data, or remove the service")
        : Optional.empty();
  }

  /** The next run of a job would bring the label back. */
  private String release(Service service, Node node) {
    String first =
        service.isScheduled()
            ? "pin the job to one node, or give it a block or anonymous volume. Then, "
            : "";
    return first
        + "if the data of %s is not needed, run docker node update --label-rm %s %s"
            .formatted(owners(node), LabelKeys.DATA, node.id());
  }

  /** A request can come before any pass has seen a run. */
  private boolean hasLeftData(Service service, Node node) {
    return isNoted(service, node)
        || placed(service).getOrDefault(node.id(), List.of()).stream()
            .anyMatch(it -> LocalData.mayBeLeftBy(it, service));
  }

  /** Only the swarm's copy of the node has a label that is postponed. */
  private boolean isNoted(Service service, Node node) {
    return Stream.concat(Stream.of(node), context.node(node.id()).stream())
        .flatMap(it -> LocalData.of(it).stream())
        .anyMatch(it -> it.isNeededBy(service));
  }

  /** Only a cluster can take over a node. */
  private String nextStep(Node node) {
    return NodeObstacles.isForeignSwarm(context)
        ? ""
        : ", then run ./apiarist takeover CLUSTER " + node.hostname() + " --force";
  }

  /** One label has the notes of all services. */
  private String owners(Node node) {
    return services.stream()
        .filter(service -> hasLeftData(service, node))
        .map(it -> context.name(it.id()))
        .sorted()
        .collect(Collectors.joining(" and "));
  }

  /**
   * An agent runs on every node of a group, or of the swarm. Its files only serve that node. On
   * nodes that Apiarist did not launch, a global service with a volume may be a database.
   */
  private static boolean isAgent(Service service, Node node) {
    return node.instance().isPresent()
        ? PinnedServices.selectingConstraint(service, node).isEmpty()
        : !service.hasLocalVolumes()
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
        && !noted.contains(service.id())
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
