package dev.apiarist.fake;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.DataPin;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.cluster.change.Relief;
import dev.apiarist.cluster.port.ContainerInspection;
import dev.apiarist.cluster.port.RegistryLogin;
import dev.apiarist.cluster.port.SwarmClient;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A connection to the fake swarm through some addresses. It fails unless one of them belongs to a
 * live manager.
 */
record FakeSwarmAt(FakeSwarm swarm, List<String> addresses) implements SwarmClient {
  @Override
  public String swarmId() {
    return connected().swarmId();
  }

  @Override
  public boolean isAutolocked() {
    return connected().isAutolocked();
  }

  @Override
  public List<Task> tasksOn(NodeId node) {
    return connected().tasksOn(node);
  }

  @Override
  public List<Node> nodes() {
    return connected().nodes();
  }

  @Override
  public Node node(NodeId id) {
    return connected().node(id);
  }

  @Override
  public List<Service> services() {
    return connected().services();
  }

  @Override
  public Service service(String nameOrId) {
    return connected().service(nameOrId);
  }

  @Override
  public Optional<Instant> scaledAt(ServiceId service) {
    return connected().scaledAt(service);
  }

  @Override
  public SwarmState state() {
    return connected().state();
  }

  @Override
  public SwarmState history(Supplier<? extends BiConsumer<String, @Nullable Object>> copy) {
    return connected().history(copy);
  }

  @Override
  public List<Task> tasksOf(ServiceId service) {
    return connected().tasksOf(service);
  }

  @Override
  public List<Task> awaitTasks(ServiceId service, Predicate<List<Task>> hasReacted) {
    return connected().awaitTasks(service, hasReacted);
  }

  @Override
  public void removeSurplusTasks(Service seen) {
    connected().removeSurplusTasks(seen);
  }

  @Override
  public String log(Task task, int lines) {
    return connected().log(task, lines);
  }

  @Override
  public Node changeNode(NodeId node, NodeChange change) {
    return connected().changeNode(node, change);
  }

  @Override
  public void removeNode(NodeId node, boolean force) {
    connected().removeNode(node, force);
  }

  @Override
  public void forceUpdate(ServiceId service) {
    connected().forceUpdate(service);
  }

  @Override
  public void relieve(Service seen, Relief.Last relief) {
    connected().relieve(seen, relief);
  }

  @Override
  public boolean renewRegistryLogin(Service seen, RegistryLogin login) {
    return connected().renewRegistryLogin(seen, login);
  }

  @Override
  public boolean beginSurge(Service seen, int extra, Instant until) {
    return connected().beginSurge(seen, extra, until);
  }

  @Override
  public boolean endSurge(Service seen) {
    return connected().endSurge(seen);
  }

  @Override
  public boolean changeSleep(Service seen, int replicas) {
    return connected().changeSleep(seen, replicas);
  }

  @Override
  public boolean changeDataPin(Service seen, DataPin pin) {
    return connected().changeDataPin(seen, pin);
  }

  @Override
  public void removeConstraints(Service seen, Set<String> constraints) {
    connected().removeConstraints(seen, constraints);
  }

  @Override
  public Service changeReplicas(String nameOrId, SwarmClient.ReplicaChoice choice) {
    return connected().changeReplicas(nameOrId, choice);
  }

  @Override
  public List<SwarmClient.Network> networks() {
    return connected().networks();
  }

  @Override
  public Optional<ContainerInspection> inspectContainer(String id) {
    return connected().inspectContainer(id);
  }

  @Override
  public SwarmClient.CreatedService createService(Map<String, @Nullable Object> spec) {
    return connected().createService(spec);
  }

  @Override
  public void removeService(ServiceId service) {
    connected().removeService(service);
  }

  @Override
  public String joinToken(Node.Role role) {
    return connected().joinToken(role);
  }

  @Override
  public void rotateJoinToken(Node.Role role) {
    connected().rotateJoinToken(role);
  }

  @Override
  public Map<String, Instant> stackLocks() {
    return connected().stackLocks();
  }

  @Override
  public Keys keys() {
    return connected().keys();
  }

  @Override
  public Map<ServiceId, String> specHashes() {
    return connected().specHashes();
  }

  private SwarmClient connected() {
    if (!swarm.answersAt(addresses)) {
      throw new DependencyException(
          ErrorCode.SWARM_UNREACHABLE, "no manager answered at " + addresses);
    }
    return swarm;
  }
}
