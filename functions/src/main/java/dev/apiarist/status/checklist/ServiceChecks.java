package dev.apiarist.status.checklist;

import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Service.Trait;
import dev.apiarist.cluster.ServiceLabels;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.TaskTemplate;
import dev.apiarist.cluster.Workload;
import dev.apiarist.routing.ServiceRoutes;
import dev.apiarist.scheduler.Constraint;
import dev.apiarist.settings.Quantities;
import dev.apiarist.settings.ServiceRole;
import dev.apiarist.status.IdleConnections;
import dev.apiarist.status.SpotOnlyServices;
import dev.apiarist.status.UnspreadServices;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Decides each {@link Point} for a service. */
final class ServiceChecks {
  private final boolean isCluster;
  private final List<Node> spotNodes;
  private final List<Node> nodesWithRoles;
  private final Set<String> unspread;
  private final Set<String> losingConnections;

  ServiceChecks(SwarmState swarm, Optional<List<ServiceRole>> roles, Instant now) {
    isCluster = roles.isPresent();
    spotNodes = swarm.nodes().stream().filter(SpotOnlyServices::isSpot).toList();
    nodesWithRoles =
        swarm.nodes().stream().filter(it -> hasRole(it, roles.orElse(List.of()))).toList();
    unspread = names(UnspreadServices.find(swarm, now));
    losingConnections = names(IdleConnections.find(swarm.services()));
  }

  Verdict check(Point point, Service service) {
    if (!hasFault(point, service)) {
      return Verdict.PASSED;
    }
    boolean mayBeInImage =
        point == Point.HEALTH_CHECK && !service.traits().contains(Trait.HEALTH_CHECK_OFF);
    // A shared file system may be mounted on the node, or the path may hold only settings.
    boolean mayBeSafe = point == Point.LOCAL_DATA && !service.hasLocalVolumes();
    return mayBeInImage || mayBeSafe ? Verdict.UNKNOWN : Verdict.FAILED;
  }

  private boolean hasFault(Point point, Service service) {
    Set<Trait> traits = service.traits();
    return switch (point) {
      case LOCAL_DATA -> service.keepsFiles() && !service.isGlobal();
      case SPOT -> hasData(service) && !service.isGlobal() && mayRunOn(spotNodes, service);
      case SECRETS -> traits.contains(Trait.PASSWORD_IN_VARIABLE);
      case HTTPS -> ServiceRoutes.allowPlainHttp(service);
      case NET_RAW -> !traits.contains(Trait.DROPS_NET_RAW) && mayRunOn(nodesWithRoles, service);
      case HEALTH_CHECK -> isWeb(service) && !service.hasHealthCheck();
      case REPLICAS -> mayHaveReplicas(service) && fewestReplicas(service) < 2;
      case SPREAD -> isWeb(service) && unspread.contains(service.name());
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

  private static boolean isWeb(Service service) {
    return Workload.takesRequests(service)
        && !service.runsToCompletion()
        && !service.traits().contains(Trait.DATABASE);
  }

  private static boolean hasData(Service service) {
    return service.keepsFiles() || !template(service).blockMounts().isEmpty();
  }

  /** A second task could damage the data of the first. */
  private static boolean mayHaveReplicas(Service service) {
    return isWeb(service) && !service.isGlobal() && !hasData(service);
  }

  private static boolean hasRoomToStartFirst(Service service) {
    return service.hostPorts().isEmpty() && template(service).maxReplicas() == 0;
  }

  private static int fewestReplicas(Service service) {
    int replicas = service.replicas().orElse(0);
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

  private static Set<String> names(Map<String, List<String>> found) {
    return found.values().stream().flatMap(List::stream).collect(Collectors.toSet());
  }
}
