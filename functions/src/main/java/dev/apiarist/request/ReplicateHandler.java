package dev.apiarist.request;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.port.SwarmClient;
import dev.apiarist.pass.ManagerDirectory;
import dev.apiarist.request.ScaleRequest.Replicate;
import dev.apiarist.request.ScaleResult.Kind;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.Subject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Adds a replica to the service that a container or task belongs to. Managers know the container of
 * every task. If no task has the container, it is searched on the managers' own engines, to tell
 * plain containers from unknown ones.
 */
record ReplicateHandler(ManagerDirectory managers, ServiceScaler services, RequestJournal journal) {
  ScaleResult scale(Replicate request) {
    Map<String, String> inputs = request.inputs();
    ScaleResult result;
    try {
      result = managers.call(manager -> scale(manager, request, inputs), () -> true);
    } catch (DependencyException failed) {
      String what = "Unable to find the " + request.kind().word() + ": ";
      result =
          journal.write(
              DecisionKind.REPLICATE, Subject.REQUEST, ScaleResult.failed(what, failed), inputs);
    }
    // Alertmanager only retries after 5xx, but people and programs get 409 for a conflict.
    boolean synchronousRequest =
        request.origin().isSynchronous()
            && request.origin().source() == ScaleRequest.Source.REQUEST;
    return synchronousRequest && result.failure().equals(Optional.of(ErrorCode.STALE_VERSION))
        ? new ScaleResult(
            Kind.REFUSED, result.message(), result.size(), Optional.empty(), result.service())
        : result;
  }

  private static List<ServiceId> findOwners(SwarmState swarm, Replicate request) {
    return swarm.tasks().stream()
        .filter(task -> matches(task, request.kind(), request.id()))
        .map(Task::service)
        .distinct()
        .toList();
  }

  private ScaleResult scale(SwarmClient manager, Replicate request, Map<String, String> inputs) {
    List<ServiceId> owners = findOwners(manager.state(), request);
    if (owners.isEmpty()) {
      owners = findOwners(manager.history(), request);
    }
    String named = request.kind().word() + " " + request.id();
    if (owners.size() > 1) {
      return refused(
          Kind.IMPOSSIBLE, "Several services have a %s: give a longer ID".formatted(named), inputs);
    }
    Optional<Service> service =
        owners.stream().findFirst().flatMap(id -> manager.findService(id.value()));
    if (service.isPresent()) {
      return replicate(service.get().name(), request, inputs);
    }
    boolean maybePlainContainer =
        request.kind() != ResourceIdKind.TASK && ResourceIdKind.CONTAINER.isValid(request.id());
    if (owners.isEmpty()
        && maybePlainContainer
        && manager.inspectContainer(request.id()).isPresent()) {
      return refused(
          Kind.IMPOSSIBLE,
          named + " belongs to no service: POST /v1/promote creates one from it",
          inputs);
    }
    return refused(
        Kind.UNKNOWN,
        "No service has a "
            + named
            + (maybePlainContainer
                ? ". If it is a plain container on a worker, send its docker inspect output to POST"
                    + " /v1/promote"
                : ""),
        inputs);
  }

  private ScaleResult replicate(String service, Replicate request, Map<String, String> inputs) {
    if (!request.app().isEmpty() && !request.app().equals(service)) {
      return refused(Kind.FORBIDDEN, "This app token may only replicate " + request.app(), inputs);
    }
    return services.scale(
        DecisionKind.REPLICATE,
        new ScaleRequest.Replicas(
            request.origin(),
            service,
            ScaleRequest.Direction.UP,
            OptionalLong.of(1),
            OptionalLong.empty()),
        inputs);
  }

  private ScaleResult refused(Kind kind, String message, Map<String, String> inputs) {
    return journal.write(
        DecisionKind.REPLICATE, Subject.REQUEST, ScaleResult.of(kind, message), inputs);
  }

  private static boolean matches(Task task, ResourceIdKind kind, String id) {
    boolean containerMatches =
        task.container().filter(containerId -> containerId.startsWith(id)).isPresent();
    boolean taskMatches = task.id().startsWith(id);
    return switch (kind) {
      case CONTAINER -> containerMatches;
      case TASK -> taskMatches;
      case EITHER -> containerMatches || taskMatches;
    };
  }
}
