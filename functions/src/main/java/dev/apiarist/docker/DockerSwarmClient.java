package dev.apiarist.docker;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Surge;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.DataPin;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.cluster.change.Relief;
import dev.apiarist.cluster.load.Sleep;
import dev.apiarist.cluster.port.ContainerInspection;
import dev.apiarist.cluster.port.RegistryLogin;
import dev.apiarist.cluster.port.SwarmClient;
import dev.apiarist.json.Json;
import dev.apiarist.snapshot.SwarmReader;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Accesses a swarm through the first manager that answers.
 *
 * <p>Objects are requested by their full ID or name, and the response is checked, because the
 * engine also accepts prefixes.
 */
public record DockerSwarmClient(ManagerPool managers, int maxAttempts) implements SwarmClient {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
  private static final int POLLS = 10;

  @Override
  public String swarmId() {
    return Json.textAt(swarm(), "", "ID");
  }

  @Override
  public boolean isAutolocked() {
    return Boolean.TRUE.equals(Json.at(swarm(), "Spec", "EncryptionConfig", "AutoLockManagers"));
  }

  @Override
  public Map<String, Instant> stackLocks() {
    return managers.call(SwarmStateReader::stackLocks);
  }

  @Override
  public Keys keys() {
    Object swarm = swarm();
    return new Keys(
        Json.textAt(swarm, "", "TLSInfo", "TrustRoot"),
        Json.longAt(swarm, 0, "Spec", "CAConfig", "ForceRotate"),
        managers.call(SwarmStateReader::secrets));
  }

  @Override
  public Map<ServiceId, String> specHashes() {
    return managers.call(SpecHashes::read);
  }

  private Map<String, @Nullable Object> swarm() {
    return managers.call(engine -> engine.whole("/swarm"));
  }

  /** Returns the UDP port of the overlay networks; 0 for Docker's default. */
  public int dataPort() {
    return (int) Json.longAt(swarm(), 0, "DataPathPort");
  }

  @Override
  public List<Node> nodes() {
    return managers.nodes();
  }

  @Override
  public Node node(NodeId id) {
    String path = "/nodes/" + EngineClient.segment(id.value());
    return SwarmReader.readNode(managers.call(engine -> engine.whole(path)));
  }

  @Override
  public List<Service> services() {
    return managers.call(SwarmStateReader::services);
  }

  @Override
  public Service service(String nameOrId) {
    String path = ServicePath.of(nameOrId);
    return SwarmReader.readService(
        ServicePath.exact(managers.call(engine -> engine.whole(path)), nameOrId));
  }

  @Override
  public Optional<Instant> scaledAt(ServiceId service) {
    String path = ServicePath.of(service.value());
    return SwarmReader.readScaledAt(managers.call(engine -> engine.whole(path)));
  }

  @Override
  public SwarmState state() {
    return managers.call(SwarmStateReader::current);
  }

  @Override
  public SwarmState history(Supplier<? extends BiConsumer<String, @Nullable Object>> copy) {
    return managers.call(engine -> SwarmStateReader.whole(engine, copy.get()));
  }

  @Override
  public List<Task> tasksOf(ServiceId service) {
    return managers.call(engine -> SwarmStateReader.tasksOf(engine, service));
  }

  @Override
  public List<Task> awaitTasks(ServiceId service, Predicate<List<Task>> hasReacted) {
    List<Task> tasks = tasksOf(service);
    for (int poll = 0; poll < POLLS && !hasReacted.test(tasks); poll++) {
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
      tasks = tasksOf(service);
    }
    return tasks;
  }

  @Override
  public List<Task> tasksOn(NodeId node) {
    Map<String, Object> filter = Map.of("node", List.of(node.value()));
    return managers.call(engine -> SwarmStateReader.tasks(engine, filter));
  }

  @Override
  public String log(Task task, int lines) {
    String path = "/tasks/" + EngineClient.segment(task.id()) + "/logs?stdout=1&stderr=1&tail=";
    return managers.call(engine -> readLogOnce(engine, path + lines));
  }

  /** A log fails because of the task's node, so another manager would only cost more time. */
  private static String readLogOnce(EngineClient engine, String path) {
    try {
      return engine.log(path);
    } catch (DependencyException failed) {
      throw EngineClient.inDoubt(failed)
          ? new DependencyException(ErrorCode.REFUSED, failed.reason(), failed)
          : failed;
    }
  }

  @Override
  public Node changeNode(NodeId node, NodeChange change) {
    return SwarmReader.readNode(change(SpecEdit.node(node, change)));
  }

  @Override
  public void removeNode(NodeId node, boolean force) {
    deleteIfPresent("/nodes/" + EngineClient.segment(node.value()) + "?force=" + force);
  }

  @Override
  public void removeService(ServiceId service) {
    deleteIfPresent(ServicePath.of(service.value()));
  }

  private void deleteIfPresent(String path) {
    managers.call(
        engine -> {
          try {
            engine.delete(path);
          } catch (DependencyException failed) {
            if (failed.code() != ErrorCode.NOT_FOUND) {
              throw failed;
            }
          }
          return true;
        });
  }

  @Override
  public void forceUpdate(ServiceId service) {
    change(SpecEdit.service(service.value(), new ForceUpdateEdit()));
  }

  @Override
  public void relieve(Service seen, Relief.Last relief) {
    change(SpecEdit.service(seen.id().value(), new ReliefEdit(seen, relief)));
  }

  @Override
  public boolean renewRegistryLogin(Service seen, RegistryLogin login) {
    String id = seen.id().value();
    return managers.call(
        engine -> {
          Map<String, @Nullable Object> now =
              SpecEdit.withPreviousImage(ServicePath.exact(engine.whole(ServicePath.of(id)), id));
          // After an update that changes nothing, the additional tasks would count as the user's.
          seen.surge()
              .map(it -> new Surge(it.replicas(), it.extra(), it.until().plusSeconds(1)))
              .ifPresent(it -> SurgeEdit.write(now, it));
          OlderManagerException.check(engine);
          try {
            engine.post(
                ServicePath.update(now) + seen.version(),
                Json.objectAt(now, "Spec"),
                Map.of("X-Registry-Auth", RegistryHeader.of(login)));
            return true;
          } catch (DependencyException failed) {
            if (failed.code() != ErrorCode.STALE_VERSION) {
              throw failed;
            }
            return false;
          }
        });
  }

  @Override
  public boolean beginSurge(Service seen, int extra, Instant until) {
    return surge(seen, Optional.of(Surge.forService(seen, extra, until)));
  }

  @Override
  public boolean endSurge(Service seen) {
    return surge(seen, Optional.empty());
  }

  private boolean surge(Service seen, Optional<Surge> goal) {
    SurgeEdit edit = new SurgeEdit(seen, goal);
    return edit.isDone(SwarmReader.readService(change(SpecEdit.service(seen.id().value(), edit))));
  }

  @Override
  public void removeSurplusTasks(Service seen) {
    change(
        SpecEdit.service(
            seen.id().value(), now -> Json.longAt(now, 0, "Version", "Index") == seen.version()));
  }

  @Override
  public boolean changeDataPin(Service seen, DataPin pin) {
    var written = change(SpecEdit.service(seen.id().value(), new DataPinEdit(seen, pin)));
    return pin.constraint().equals(Json.at(written, "Spec", "Labels", DataPin.LABEL));
  }

  @Override
  public void removeConstraints(Service seen, Set<String> constraints) {
    change(SpecEdit.service(seen.id().value(), new ConstraintRemoval(constraints, seen.version())));
  }

  @Override
  public Service changeReplicas(String nameOrId, SwarmClient.ReplicaChoice choice) {
    ReplicaEdit edit = new ReplicaEdit(choice);
    SpecEdit change = SpecEdit.service(nameOrId, edit);
    try {
      managers.inOrder(engine -> change.apply(engine, maxAttempts));
      return edit.last();
    } catch (DependencyException failed) {
      throw edit.reportedFailure(failed);
    }
  }

  @Override
  public boolean changeSleep(Service seen, int replicas) {
    Service now =
        SwarmReader.readService(
            change(SpecEdit.service(seen.id().value(), new SleepEdit(seen, replicas))));
    return now.replicas().orElse(-1) == replicas && Sleep.isMarked(now) == (replicas == 0);
  }

  @Override
  public List<SwarmClient.Network> networks() {
    return managers
        .call(
            engine -> {
              List<@Nullable Object> all = new ArrayList<>();
              engine.each("/networks", all::add);
              return all;
            })
        .stream()
        .filter(network -> Json.textAt(network, "", "Scope").equals("swarm"))
        .filter(network -> !Boolean.TRUE.equals(Json.at(network, "Ingress")))
        .map(
            network ->
                new SwarmClient.Network(
                    Json.textAt(network, "", "Id"),
                    Json.textAt(network, "", "Name"),
                    Json.objectAt(network, "Options").containsKey("encrypted")))
        .toList();
  }

  @Override
  public Optional<ContainerInspection> inspectContainer(String id) {
    return managers.findOnAny(
        engine ->
            engine
                .find("/containers/" + EngineClient.segment(id) + "/json")
                .filter(container -> Json.textAt(container, "", "Id").startsWith(id))
                .map(container -> new ContainerInspection(container, image(engine, container))));
  }

  private static Map<String, @Nullable Object> image(
      EngineClient engine, Map<String, @Nullable Object> container) {
    return Optional.of(Json.textAt(container, "", "Image"))
        .filter(image -> !image.isEmpty())
        .flatMap(image -> engine.find("/images/" + image + "/json"))
        .orElseGet(LinkedHashMap::new);
  }

  @Override
  public SwarmClient.CreatedService createService(Map<String, @Nullable Object> spec) {
    return managers.inOrder(new ServiceCreation(spec)::apply);
  }

  @Override
  public String joinToken(Node.Role role) {
    String token = tokenOf(swarm(), role);
    if (token.isEmpty()) {
      throw new DependencyException(ErrorCode.SWARM_UNAVAILABLE, "the swarm shows no join token");
    }
    return token;
  }

  @Override
  public void rotateJoinToken(Node.Role role) {
    // docker-java sends rotateWorkertoken, which the engine silently ignores.
    String flag = role == Node.Role.MANAGER ? "rotateManagerToken" : "rotateWorkerToken";
    String old = joinToken(role);
    // The spec is sent unchanged, as long as the token is still the old one.
    change(SpecEdit.swarm(flag + "=true", swarm -> tokenOf(swarm, role).equals(old)));
  }

  private Map<String, @Nullable Object> change(SpecEdit change) {
    return managers.call(engine -> change.apply(engine, maxAttempts));
  }

  private static String tokenOf(Map<String, @Nullable Object> swarm, Node.Role role) {
    return Json.textAt(swarm, "", "JoinTokens", role == Node.Role.MANAGER ? "Manager" : "Worker");
  }
}
