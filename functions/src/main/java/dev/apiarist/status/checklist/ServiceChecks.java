package dev.apiarist.status.checklist;

import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Service.Trait;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.ServiceLabels;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskTemplate;
import dev.apiarist.cluster.Workload;
import dev.apiarist.cluster.group.NodeTemplate;
import dev.apiarist.cluster.load.Sleep;
import dev.apiarist.data.DataNote;
import dev.apiarist.data.NodeData;
import dev.apiarist.routing.ServiceRoutes;
import dev.apiarist.scheduler.Constraint;
import dev.apiarist.settings.Quantities;
import dev.apiarist.settings.ServiceRole;
import dev.apiarist.status.IdleConnections;
import dev.apiarist.status.SpotOnlyServices;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides each {@link Point} for a service. */
final class ServiceChecks {
  private final boolean isCluster;
  private final List<Node> nodes;
  private final List<Node> futureNodes;
  private final List<Node> spotNodes;
  private final List<Node> nodesWithRoles;
  private final Map<ServiceId, List<Task>> runningTasks;
  private final Set<String> losingConnections;
  private final Set<String> withNotedData;

  ServiceChecks(
      SwarmState swarm, Optional<List<ServiceRole>> roles, List<NodeTemplate> emptyGroups) {
    isCluster = roles.isPresent();
    nodes = swarm.nodes();
    spotNodes = nodes.stream().filter(SpotOnlyServices::isSpot).toList();
    futureNodes = emptyGroups.stream().map(ServiceChecks::asSpotNode).toList();
    nodesWithRoles =
        Stream.concat(nodes.stream(), futureNodes.stream())
            .filter(it -> hasRole(it, roles.orElse(List.of())))
            .toList();
    runningTasks =
        swarm.tasks().stream()
            .filter(Task::isRunning)
            .collect(Collectors.groupingBy(Task::service));
    withNotedData =
        nodes.stream()
            .flatMap(node -> DataNote.read(node, swarm.services()).stream())
            .filter(note -> note.unusedSince().isEmpty())
            .map(DataNote::service)
            .collect(Collectors.toSet());
    losingConnections =
        IdleConnections.find(swarm.services()).values().stream()
            .flatMap(List::stream)
            .collect(Collectors.toSet());
  }

  Verdict check(Point point, Service service) {
    return isUnknown(point, service) ? Verdict.UNKNOWN : Verdict.failedIf(hasFault(point, service));
  }

  private boolean isUnknown(Point point, Service service) {
    return switch (point) {
      case HEALTH_CHECK ->
          hasFault(point, service) && !service.traits().contains(Trait.HEALTH_CHECK_OFF);
      // An agent's files may be about its node.
      case LOCAL_DATA -> hasFault(point, service) && NodeData.isAgent(service);
      case SPOT ->
          fearsSpot(service)
              && !hasFault(point, service)
              && (awaitsNode(service) || mayRunOn(futureNodes, service));
      case NET_RAW -> !service.traits().contains(Trait.DROPS_NET_RAW) && awaitsNode(service);
      // Another proxy, or the service itself, may redirect.
      case HTTPS -> isWeb(service) && !ServiceRoutes.exist(service);
      case ERROR_ALARM -> isCluster && ServiceRoutes.refusal(service).isPresent();
      default -> false;
    };
  }

  private boolean hasFault(Point point, Service service) {
    Set<Trait> traits = service.traits();
    return switch (point) {
      case LOCAL_DATA ->
          service.keepsFiles()
              || withNotedData.contains(service.name())
              || !service.anonymousData().isEmpty();
      case SPOT -> fearsSpot(service) && mayRunOn(spotNodes, service);
      case SECRETS -> traits.contains(Trait.PASSWORD_IN_VARIABLE);
      case HTTPS -> ServiceRoutes.allowPlainHttp(service);
      case NET_RAW -> !traits.contains(Trait.DROPS_NET_RAW) && mayRunOn(nodesWithRoles, service);
      case HEALTH_CHECK -> isWeb(service) && !service.hasHealthCheck();
      case REPLICAS -> mayHaveReplicas(service) && fewestReplicas(service) < 2;
      case SPREAD -> isWeb(service) && runsInOnePlace(service);
      case START_FIRST ->
          mayHaveReplicas(service) && hasRoomToStartFirst(service) && !service.startsFirst();
      case GRACE_PERIOD -> isQueueWorker(service) && !service.currentRevision().stopsSlowly();
      case MEMORY_LIMIT -> !service.hasMemoryLimit();
      case RESERVATIONS -> !service.isGlobal() && lacksReservation(service);
      case PINNED_IMAGE -> traits.contains(Trait.DATABASE) && followsTag(service);
      case IDLE_CONNECTIONS -> losingConnections.contains(service.name());
      case ERROR_ALARM ->
          isCluster && ServiceRoutes.exist(service) && !hasLabel(service, "errorAlarm");
      case TIME_LIMIT -> service.isScheduled() && !hasLabel(service, "runTimeout");
      case MANAGERS, MAIL, LOGS -> false;
    };
  }

  /** Only an instance shows whether its group buys Spot. */
  private static Node asSpotNode(NodeTemplate next) {
    Map<String, String> labels = new HashMap<>(next.nodeLabels());
    labels.put(LabelKeys.PURCHASE, "spot");
    return new NodeTemplate(
            next.resources(), next.engineLabels(), labels, next.platform(), next.plugins())
        .node(new NodeId("next"), Node.Role.WORKER);
  }

  private boolean awaitsNode(Service service) {
    return isCluster && !mayRunOn(nodes, service);
  }

  /** Unlike the note of plain {@code doctor}, this also counts if no other place has room. */
  private boolean runsInOnePlace(Service service) {
    List<Task> tasks = runningTasks.getOrDefault(service.id(), List.of());
    Set<NodeId> used = tasks.stream().flatMap(it -> it.node().stream()).collect(Collectors.toSet());
    Stream<String> places =
        nodes.stream()
            .filter(it -> used.contains(it.id()))
            .map(it -> it.zone().isEmpty() ? it.id().value() : it.zone());
    return tasks.size() > 1 && places.distinct().count() == 1;
  }

  private static boolean isWeb(Service service) {
    return Workload.takesRequests(service)
        && !service.runsToCompletion()
        && !service.traits().contains(Trait.DATABASE);
  }

  private static boolean hasData(Service service) {
    return service.keepsFiles() || service.traits().contains(Trait.OWN_VOLUME);
  }

  private static boolean fearsSpot(Service service) {
    return hasData(service) && !service.isGlobal();
  }

  /** A second task could damage the data of the first. */
  private static boolean mayHaveReplicas(Service service) {
    return isWeb(service) && !service.isGlobal() && !hasData(service);
  }

  private static boolean hasRoomToStartFirst(Service service) {
    return service.hostPorts().isEmpty() && template(service).maxReplicas() == 0;
  }

  private static int fewestReplicas(Service service) {
    int replicas = Sleep.of(service).map(Sleep::replicas).orElse(service.replicas().orElse(0));
    return Math.min(
        replicas, service.label("scaleMin").flatMap(Quantities.INTEGER::read).orElse(replicas));
  }

  private static boolean isQueueWorker(Service service) {
    return !Workload.takesRequests(service)
        && (hasLabel(service, "queue") || hasLabel(service, "metric"));
  }

  private static boolean lacksReservation(Service service) {
    Resources reserved = template(service).reservation();
    return reserved.nanoCpus() == 0 || reserved.memoryBytes() == 0;
  }

  /** Docker keeps the image in this label as the stack file has it. */
  private static boolean followsTag(Service service) {
    return !service.labels().getOrDefault("com.docker.stack.image", service.image()).contains("@");
  }

  private static boolean hasLabel(Service service, String name) {
    return !ServiceLabels.named(service, name).isEmpty();
  }

  private static TaskTemplate template(Service service) {
    return service.currentRevision().template();
  }

  private static boolean mayRunOn(List<Node> nodes, Service service) {
    return nodes.stream().anyMatch(it -> Constraint.areMet(it, service.constraints()));
  }

  private static boolean hasRole(Node node, List<ServiceRole> roles) {
    String group = node.nodeLabels().get(LabelKeys.GROUP);
    return group != null && roles.stream().anyMatch(it -> it.isFor(group));
  }
}
