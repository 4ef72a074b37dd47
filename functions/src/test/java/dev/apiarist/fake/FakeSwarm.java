package dev.apiarist.fake;

import dev.apiarist.cluster.ClusterVolume;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.OverlayNetwork;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Surge;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.UpdateConfig;
import dev.apiarist.cluster.change.DataPin;
import dev.apiarist.cluster.change.EvacuationConstraints;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.cluster.change.Relief;
import dev.apiarist.cluster.load.Sleep;
import dev.apiarist.cluster.port.ContainerInspection;
import dev.apiarist.cluster.port.ManagerEngine;
import dev.apiarist.cluster.port.RegistryLogin;
import dev.apiarist.cluster.port.SwarmClient;
import dev.apiarist.json.Json;
import dev.apiarist.node.OutOfDateNodes;
import dev.apiarist.snapshot.SwarmReader;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory fake of a swarm that follows Swarm's rules:
 *
 * <ul>
 *   <li>A demotion that would lose the quorum is refused.
 *   <li>Demotions take effect at the next {@link #tick()}. It also runs the {@link Agent}, the
 *       {@link Restarts}, the {@link Orchestrator} and the {@link Placement}.
 *   <li>Managers cannot be removed, and Ready nodes only with force.
 *   <li>Every change increases the version.
 *   <li>Only the address of a live manager answers.
 * </ul>
 *
 * <p>Each new rule needs a scenario that real engines pass too: see {@code SwarmScenarios}.
 */
public final class FakeSwarm implements SwarmClient, SwarmClient.Factory {
  private static final int ATTEMPTS = 5;

  private final InstantSource clock;
  final SwarmStore store;
  private final Map<NodeId, FakeNode> nodes;
  private final Restarts restarts;
  private final Orchestrator orchestrator;
  private final Placement placement;
  private final List<ClusterVolume> volumes = new ArrayList<>();
  private final List<ServiceId> forcedUpdates = new ArrayList<>();
  private final List<ServiceId> renewedLogins = new ArrayList<>();
  private final List<SwarmClient.Network> networks = new ArrayList<>();
  private final Map<String, ContainerInspection> containers = new LinkedHashMap<>();
  private final Map<String, List<String>> logs = new HashMap<>();
  private final Set<String> dropped = new HashSet<>();
  private final Map<String, Instant> stackLocks = new HashMap<>();
  private final List<ServiceId> surges = new ArrayList<>();
  private Optional<Consumer<BiConsumer<String, @Nullable Object>>> shown = Optional.empty();
  private final Map<Node.Role, Integer> rotations = new EnumMap<>(Node.Role.class);
  private final Set<ServiceId> unchangeable = new HashSet<>();
  public final Map<String, String> secrets = new HashMap<>();
  public String authority = "first CA";
  public Duration heartbeat = Duration.ofSeconds(5);

  /** The heartbeat with which each forced start of a manager has begun. */
  public final List<Duration> forcedStarts = new ArrayList<>();

  private Agent agent = Agent.INSTANT;
  private int joined;
  private String engineVersion = "28.5.2";
  private int failNextNodeChanges;
  private boolean refusesNetworks;
  private Runnable betweenReadAndWrite = () -> {};
  private boolean setUnresponsive;
  private boolean autolocked;
  private boolean setLeaderless;

  /** Creates a swarm whose nodes do not age. */
  public FakeSwarm() {
    this(() -> MutableClock.START);
  }

  public FakeSwarm(InstantSource clock) {
    this.clock = clock;
    this.store = new SwarmStore(clock);
    this.nodes = store.nodes;
    this.restarts = new Restarts(store);
    this.orchestrator = new Orchestrator(store, restarts);
    this.placement = new Placement(store);
  }

  // ---- SwarmClient

  @Override
  public SwarmClient connect(List<String> addresses) {
    return new FakeSwarmAt(this, List.copyOf(addresses));
  }

  @Override
  public ManagerEngine engine(String address) {
    return new FakeManagerEngine(this, address);
  }

  @Override
  public Keys keys() {
    failIfRequested();
    return new Keys(authority, 0, Map.copyOf(secrets));
  }

  @Override
  public Map<ServiceId, String> specHashes() {
    return services().stream()
        .collect(Collectors.toMap(Service::id, it -> it.specs().current().toString()));
  }

  /** Whether one of these addresses belongs to a live manager. */
  boolean answersAt(List<String> addresses) {
    return nodes.values().stream()
        .anyMatch(
            node ->
                node.member
                    && node.reachable
                    && node.connected
                    && addresses.contains(node.address));
  }

  @Override
  public String swarmId() {
    failIfRequested();
    return "fakeswarm0000000000000000";
  }

  @Override
  public Map<String, Instant> stackLocks() {
    failIfRequested();
    return Map.copyOf(stackLocks);
  }

  public void lockStack(String stack, Instant until) {
    stackLocks.put(stack, until);
  }

  @Override
  public boolean isAutolocked() {
    failIfRequested();
    return autolocked;
  }

  @Override
  public List<Node> nodes() {
    failIfRequested();
    return nodes.values().stream().map(FakeNode::view).toList();
  }

  @Override
  public List<Service> services() {
    failIfRequested();
    return allServices();
  }

  @Override
  public Service service(String nameOrId) {
    return services().stream()
        .filter(service -> service.name().equals(nameOrId) || service.id().value().equals(nameOrId))
        .findFirst()
        .orElseThrow(() -> notFound("service " + nameOrId));
  }

  @Override
  public Optional<Instant> scaledAt(ServiceId service) {
    return existing(service).scaledAt;
  }

  @Override
  public SwarmState state() {
    SwarmState all = history();
    Set<NodeId> leaving =
        all.nodes().stream()
            .filter(
                node ->
                    node.state() == Node.State.DOWN
                        || (node.role() == Node.Role.WORKER
                            && node.availability() != Node.Availability.ACTIVE))
            .map(Node::id)
            .collect(Collectors.toSet());
    Set<ServiceId> watched =
        all.services().stream()
            .filter(
                service ->
                    service.currentRevision().stopsSlowly()
                        || (service.keepsFiles() && service.hasScheduledRun()))
            .map(Service::id)
            .collect(Collectors.toSet());
    List<Task> tasks =
        all.tasks().stream()
            .filter(
                task ->
                    task.isActive()
                        || watched.contains(task.service())
                        || task.node().filter(leaving::contains).isPresent())
            .toList();
    return new SwarmState(
        all.nodes(), all.services(), tasks, all.volumes(), all.unreadable(), all.networks());
  }

  @Override
  public SwarmState history(Supplier<? extends BiConsumer<String, @Nullable Object>> copy) {
    failIfRequested();
    if (shown.isEmpty()) {
      return view();
    }
    SwarmReader reader = new SwarmReader();
    shown.get().accept(reader.andThen(copy.get()));
    return reader.state();
  }

  @Override
  public List<Task> tasksOf(ServiceId service) {
    failIfRequested();
    return store.history(service).map(FakeTask::view).toList();
  }

  @Override
  public List<Task> awaitTasks(ServiceId service, Predicate<List<Task>> hasReacted) {
    if (!hasReacted.test(tasksOf(service))) {
      orchestrate();
      placement.run();
    }
    return tasksOf(service);
  }

  @Override
  public List<Task> tasksOn(NodeId node) {
    failIfRequested();
    return tasks().stream().filter(task -> task.node().equals(Optional.of(node))).toList();
  }

  @Override
  public String log(Task task, int lines) {
    if (tasksOf(task.service()).stream().noneMatch(it -> it.id().equals(task.id()))) {
      throw notFound("task " + task.id());
    }
    List<String> all = logs.getOrDefault(task.id(), List.of());
    return String.join("\n", all.subList(Math.max(0, all.size() - lines), all.size()));
  }

  @Override
  public Node changeNode(NodeId id, NodeChange change) {
    failIfRequested();
    FakeNode node = existing(id);
    Node before = node.view();
    change.role().ifPresent(role -> refuseUnsafe(node, role));
    if (failNextNodeChanges > 0) {
      failNextNodeChanges--;
      throw new DependencyException(ErrorCode.STALE_VERSION, "update out of sequence");
    }
    change.availability().ifPresent(availability -> node.availability = availability);
    change.role().ifPresent(role -> node.role = role);
    node.nodeLabels.putAll(change.setLabels());
    change.removeLabels().forEach(node.nodeLabels::remove);
    if (!before.equals(node.view())) {
      touch(node);
    }
    return node.view();
  }

  @Override
  public void removeNode(NodeId id, boolean force) {
    failIfRequested();
    FakeNode node = nodes.get(id);
    if (node == null) {
      return;
    }
    if (node.member) {
      throw refused("node " + id + " is a cluster manager and is a member of the raft cluster");
    }
    if (!force && node.state == Node.State.READY) {
      throw refused("node " + id + " is not down and can't be removed");
    }
    orphanTasks(id);
    nodes.remove(id);
    store.nodesChanged();
  }

  @Override
  public void forceUpdate(ServiceId id) {
    failIfRequested();
    edit(id, it -> it.newRevision().update(Service.UpdateStatus.IN_PROGRESS));
    forcedUpdates.add(id);
  }

  @Override
  public void relieve(Service seen, Relief.Last relief) {
    failIfRequested();
    Service service = service(seen.id().value());
    if (unchangeable.contains(service.id())) {
      throw refused("invalid service specification");
    }
    if (service.version() == seen.version() && !service.isUpdating()) {
      Map<String, String> labels = new HashMap<>(service.labels());
      labels.put(Relief.Last.LABEL, relief.labelValue());
      edit(
          seen.id(),
          it ->
              it.labels(labels)
                  .newRevision()
                  .update(Service.UpdateStatus.IN_PROGRESS)
                  .updateStartedAt(relief.at()));
      forcedUpdates.add(seen.id());
    }
  }

  @Override
  public boolean renewRegistryLogin(Service seen, RegistryLogin login) {
    failIfRequested();
    if (service(seen.id().value()).version() != seen.version()) {
      return false;
    }
    renewedLogins.add(seen.id());
    existing(seen.id()).login++;
    // Like the real client, it changes the label, so that the surge does not count as the user's.
    seen.surge()
        .map(it -> new Surge(it.replicas(), it.extra(), it.until().plusSeconds(1)))
        .ifPresentOrElse(it -> surge(seen, it), () -> edit(seen.id(), it -> it));
    return true;
  }

  @Override
  public Service changeReplicas(String nameOrId, SwarmClient.ReplicaChoice choice) {
    for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
      Service before = service(nameOrId);
      OptionalInt replicas = choice.replicas(before);
      if (replicas.isEmpty() || replicas.equals(before.replicas())) {
        return before;
      }
      betweenReadAndWrite.run();
      failIfRequested();
      if (before.mode() != Service.Mode.REPLICATED) {
        throw refused("service mode change is not allowed");
      }
      if (service(nameOrId).version() == before.version()) {
        before
            .surge()
            .map(it -> it.withReplicas(replicas.getAsInt()))
            .ifPresentOrElse(it -> surge(before, it), () -> endSurge(before, replicas));
        return before;
      }
    }
    throw new DependencyException(ErrorCode.STALE_VERSION, "update out of sequence");
  }

  @Override
  public List<SwarmClient.Network> networks() {
    failIfRequested();
    if (refusesNetworks) {
      throw new DependencyException(ErrorCode.SWARM_UNREACHABLE, "no manager listed the networks");
    }
    return List.copyOf(networks);
  }

  @Override
  public Optional<ContainerInspection> inspectContainer(String id) {
    failIfRequested();
    return containers.entrySet().stream()
        .filter(entry -> entry.getKey().startsWith(id))
        .map(Map.Entry::getValue)
        .findFirst();
  }

  @Override
  public SwarmClient.CreatedService createService(Map<String, @Nullable Object> spec) {
    failIfRequested();
    String name = Json.textAt(spec, "", "Name");
    if (allServices().stream().anyMatch(service -> service.name().equals(name))) {
      throw refused("name conflicts with an existing object: service " + name + " already exists");
    }
    Map<String, @Nullable Object> kept = Json.parseObject(Json.write(spec));
    dropped.forEach(key -> Json.objectAt(kept, "TaskTemplate", "ContainerSpec").remove(key));
    int replicas = (int) Json.longAt(kept, 1, "Mode", "Replicated", "Replicas");
    ServiceId id =
        createService(name, replicas, Json.texts(Json.objectAt(kept, "Labels")), List.of());
    Service read = SwarmReader.readService(Json.object("ID", id.value(), "Spec", kept));
    change(id, it -> it.slotUse(read.slotUse()).template(read.currentRevision().template()));
    return new SwarmClient.CreatedService(id, kept);
  }

  @Override
  public boolean beginSurge(Service seen, int extra, Instant until) {
    Surge surge = Surge.forService(seen, extra, until);
    failIfRequested();
    Service service = service(seen.id().value());
    if (service.mode() != Service.Mode.REPLICATED) {
      throw refused("service mode change is not allowed");
    }
    if (unchangeable.contains(service.id())) {
      throw refused("invalid service specification");
    }
    if (service.version() != seen.version() || service.isUpdating()) {
      return false;
    }
    surges.add(service.id());
    surge(service, surge);
    return true;
  }

  @Override
  public boolean endSurge(Service seen) {
    failIfRequested();
    Service service = service(seen.id().value());
    boolean another =
        service.hasSurge()
            && !Objects.equals(service.labels().get(Surge.LABEL), seen.labels().get(Surge.LABEL));
    if (another || (service.hasSurge() && service.isUpdating())) {
      return false;
    }
    if (service.hasSurge()) {
      endSurge(service, service.replicas());
    }
    return true;
  }

  @Override
  public void removeSurplusTasks(Service seen) {
    if (service(seen.id().value()).version() == seen.version()) {
      edit(seen.id(), it -> it);
    }
  }

  @Override
  public boolean changeSleep(Service seen, int replicas) {
    failIfRequested();
    if (service(seen.id()).version() == seen.version()) {
      Map<String, String> labels = new LinkedHashMap<>(seen.labels());
      labels.remove(Sleep.LABEL);
      if (replicas == 0) {
        labels.put(Sleep.LABEL, Sleep.beginning(seen).labelValue());
      }
      edit(seen.id(), it -> it.replicas(OptionalInt.of(replicas)).labels(labels));
    }
    Service now = service(seen.id());
    return now.replicas().orElse(-1) == replicas && Sleep.isMarked(now) == (replicas == 0);
  }

  @Override
  public boolean changeDataPin(Service seen, DataPin pin) {
    failIfRequested();
    if (service(seen.id()).version() == seen.version()) {
      Map<String, String> labels = new LinkedHashMap<>(seen.labels());
      labels.put(DataPin.LABEL, pin.constraint());
      labels.compute(DataPin.LIMIT_LABEL, (_, _) -> pin.addsLimit(seen) ? "1" : null);
      long limit = pin.addsLimit(seen) ? 1 : DataPin.usersLimit(seen);
      edit(seen.id(), it -> it.labels(labels).constraints(pin.replaceIn(seen)).maxReplicas(limit));
    }
    return DataPin.of(service(seen.id())).equals(Optional.of(pin));
  }

  @Override
  public void removeConstraints(Service seen, Set<String> constraints) {
    failIfRequested();
    Service service = service(seen.id().value());
    if (service.version() == seen.version()) {
      Map<String, String> labels = new LinkedHashMap<>(service.labels());
      labels.remove(EvacuationConstraints.LABEL);
      List<String> rest = new ArrayList<>(service.constraints());
      constraints.forEach(rest::remove);
      put(new ServiceDraft(service).labels(labels).constraints(rest).writtenOver(service));
    }
  }

  private void surge(Service service, Surge surge) {
    Map<String, String> labels = new LinkedHashMap<>(service.labels());
    labels.put(Surge.LABEL, surge.labelValue());
    edit(
        service.id(), it -> it.replicas(surge.replicas()).surge(Optional.of(surge)).labels(labels));
  }

  private void endSurge(Service service, OptionalInt replicas) {
    Map<String, String> labels = new LinkedHashMap<>(service.labels());
    labels.remove(Surge.LABEL);
    labels.remove(Sleep.LABEL);
    edit(service.id(), it -> it.replicas(replicas).surge(Optional.empty()).labels(labels));
  }

  @Override
  public String joinToken(Node.Role role) {
    failIfRequested();
    return "SWMTKN-1-fake-" + role.word() + "-" + rotations.getOrDefault(role, 0);
  }

  @Override
  public void rotateJoinToken(Node.Role role) {
    failIfRequested();
    rotations.merge(role, 1, Integer::sum);
  }

  // ---- Changes to the swarm

  /** Initialises the swarm. The first manager is the leader, with availability pause. */
  public NodeId init(InstanceId instance, String address, Map<String, String> engineLabels) {
    NodeId id = join(instance, address, Node.Role.MANAGER, engineLabels);
    existing(id).leader = true;
    return id;
  }

  /** Adds the node of an instance, with availability pause and the instance's engine label. */
  public NodeId join(
      InstanceId instance, String address, Node.Role role, Map<String, String> engineLabels) {
    Map<String, String> labels = new LinkedHashMap<>(engineLabels);
    labels.put(LabelKeys.INSTANCE, instance.value());
    labels.putIfAbsent(LabelKeys.NODE_SCRIPT, Integer.toString(OutOfDateNodes.SCRIPT_VERSION));
    labels.putIfAbsent(LabelKeys.USAGE, "true");
    String hostname = "ip-" + address.replace('.', '-');
    return join(hostname, address, role, Node.Availability.PAUSE, labels);
  }

  /** Makes the node of an instance one whose node script had no version. */
  public void useFirstNodeScript(InstanceId instance) {
    removeEngineLabel(instance, LabelKeys.NODE_SCRIPT);
    removeUsageProgram(instance);
  }

  /** Makes the node of an instance one that booted without the program that reports its use. */
  public void removeUsageProgram(InstanceId instance) {
    removeEngineLabel(instance, LabelKeys.USAGE);
  }

  public void reserveMemory(NodeId id, int mib) {
    FakeNode node = existing(id);
    node.engineLabels = new LinkedHashMap<>(node.engineLabels);
    node.engineLabels.put(LabelKeys.MEMORY_RESERVE, Integer.toString(mib));
  }

  private void removeEngineLabel(InstanceId instance, String key) {
    FakeNode node = existing(nodesOf(instance).getFirst().id());
    node.engineLabels = new LinkedHashMap<>(node.engineLabels);
    node.engineLabels.remove(key);
  }

  /** Sets the engine version of nodes that join from now on. */
  public void newEngines(String version) {
    engineVersion = version;
  }

  /** Adds any node. */
  public NodeId join(
      String hostname,
      String address,
      Node.Role role,
      Node.Availability availability,
      Map<String, String> engineLabels) {
    NodeId id = new NodeId("node%021d".formatted(++joined));
    FakeNode node = new FakeNode(id, hostname, address, role, availability, engineLabels);
    node.engineVersion = engineVersion;
    node.member = role == Node.Role.MANAGER;
    put(node);
    return id;
  }

  /** Kills the engine of a node. The node is then Down, and unreachable if it is a manager. */
  public void kill(NodeId id) {
    FakeNode node = existing(id);
    state(id, Node.State.DOWN);
    node.reachable = false;
    if (node.leader) {
      node.leader = false;
      electAnother(node);
    }
  }

  /** Orphans the tasks of a node, as Swarm does after the node has been Down for a day. */
  public void orphanTasks(NodeId id) {
    store.tasks.stream()
        .filter(task -> task.view().node().equals(Optional.of(id)) && !task.hasEnded())
        .forEach(task -> store.report(task, Task.State.ORPHANED, ""));
    store.unlisted.removeIf(task -> task.isOn(id));
    orchestrate();
  }

  /** Starts a killed engine again. */
  public void revive(NodeId id) {
    state(id, Node.State.READY);
    existing(id).reachable = true;
  }

  /** Starts the first manager again on another instance, as from a backup. */
  public void restore(InstanceId instance) {
    FakeNode node = nodes.values().iterator().next();
    revive(node.id);
    node.engineLabels = Map.of(LabelKeys.INSTANCE, instance.value());
    node.leader = true;
    setLeaderless = false;
  }

  /** Changes the address that Raft has stored for a manager. */
  public void setAddress(NodeId id, String address) {
    existing(id).address = address;
  }

  /** Sets whether the leader can reach a manager. */
  public void setReachable(NodeId id, boolean now) {
    existing(id).reachable = now;
  }

  /** Sets whether an engine answers calls. The managers do not notice. */
  public void setConnected(NodeId id, boolean now) {
    existing(id).connected = now;
  }

  /** Sets whether a manager is a member of Raft. */
  public void setRaftMember(NodeId id, boolean now) {
    existing(id).member = now;
  }

  /** Makes the tasks of a node ignore the stop signal. */
  public void ignoreStopSignals(NodeId id) {
    existing(id).stuck = true;
  }

  /** Sets the state of a node. */
  public void state(NodeId id, Node.State state) {
    existing(id).state = state;
    touch(existing(id));
  }

  /**
   * Changes the leader. The state of all nodes is then unknown, unless they are Down. The new
   * leader tries all pending tasks again.
   */
  public void changeLeader(NodeId to) {
    nodes.values().forEach(node -> node.leader = node.id.equals(to));
    nodes.values().stream()
        .filter(node -> node.state != Node.State.DOWN)
        .forEach(node -> state(node.id, Node.State.UNKNOWN));
    store.tasks.forEach(task -> task.isQueued = true);
    orchestrator.startAgain();
    setLeaderless = false;
  }

  /** Sets whether the managers have no leader. {@link #changeLeader} ends this state, too. */
  public void setLeaderless(boolean now) {
    setLeaderless = now;
  }

  /** Sets whether managers need a key when they restart. */
  public void setAutolocked(boolean now) {
    autolocked = now;
  }

  /** Sets whether no manager answers. */
  public void setUnresponsive(boolean now) {
    setUnresponsive = now;
  }

  /**
   * Rejects all tasks of a service at a time. They are still ready to run, because an engine
   * prepares a replacement while Swarm waits with its start.
   */
  public void reject(ServiceId service, String error, Instant when) {
    for (FakeTask task : store.activeTasks(service)) {
      store.report(task, Task.State.REJECTED, error);
      task.desire(Task.State.READY, when);
      task.report(Task.State.REJECTED, error, when);
    }
  }

  /** Ends all tasks of a service successfully. Swarm replaces them at the next ticks. */
  public void complete(ServiceId service) {
    store.activeTasks(service).forEach(task -> store.report(task, Task.State.COMPLETE, ""));
  }

  /** Lets the tasks that a scale-down has removed exit with 0. */
  public void completeStoppingTasks(ServiceId service) {
    store.tasksOf(existing(service)).stream()
        .filter(task -> task.view().desiredState() == Task.State.REMOVE)
        .forEach(task -> store.report(task, Task.State.COMPLETE, ""));
  }

  /** Sets what the active tasks of a service have written. */
  public void print(ServiceId service, String... lines) {
    store.activeTasks(service).forEach(task -> logs.put(task.view().id(), List.of(lines)));
  }

  public void fail(ServiceId service, String error) {
    store.activeTasks(service).forEach(task -> store.report(task, Task.State.FAILED, error));
  }

  /** Makes Swarm refuse to start additional tasks of a service. */
  public void refuseChangesOf(ServiceId service) {
    unchangeable.add(service);
  }

  /** Makes the next changes of nodes fail with a version conflict. */
  public void failNextNodeChanges(int changes) {
    failNextNodeChanges = changes;
  }

  /** Makes only {@link #networks} fail. */
  public void refuseNetworks(boolean refuses) {
    refusesNetworks = refuses;
  }

  /** Runs an action each time between reading a service and changing its replicas. */
  public void betweenReadAndWrite(Runnable happens) {
    betweenReadAndWrite = happens;
  }

  /** Sets the update status of a service. */
  public void setUpdateStatus(ServiceId id, Service.UpdateStatus update) {
    FakeService service = existing(id);
    service.view =
        new ServiceDraft(service.view).version(service.view.version()).update(update).service();
    service.update = Optional.of(new RollingUpdate(store, service, false));
    store.servicesChanged();
  }

  /** Changes a service and increases its version. */
  public void change(ServiceId id, UnaryOperator<ServiceDraft> change) {
    put(change.apply(new ServiceDraft(existing(id).view)).service());
  }

  /** Changes a service as Swarm's API does, which also forgets the status of its last update. */
  public void edit(ServiceId id, UnaryOperator<ServiceDraft> change) {
    FakeService service = existing(id);
    // Swarm reacts to a scale-down before the next write, which then finds its slots dead.
    if (service.isWritten && service.view.tasks().orElse(0) < service.previous.tasks().orElse(0)) {
      orchestrate();
    }
    Service old = service.view;
    put(change.apply(new ServiceDraft(old).writtenAt(clock.instant())).writtenOver(old));
  }

  /**
   * Makes the next scale-down of a service remove no task, until the service is written again.
   * Swarm loses one if a task changes its state at the same moment.
   */
  public void loseNextScaleDown(ServiceId id) {
    existing(id).losesScaleDown = true;
  }

  /** Does what {@code docker service rollback} does. */
  public void rollBack(ServiceId id) {
    RollingUpdate.rollBack(store, existing(id));
  }

  public void configure(ServiceId id, ServiceSettings settings) {
    existing(id).settings = settings;
  }

  /** Sets the {@code rollback_config} of a service. Its monitor is that of the settings. */
  public void configureRollback(ServiceId id, UpdateConfig config) {
    existing(id).rollbackConfig = config;
  }

  /** Starts the tasks of a job, in place of those that it had. */
  public void runJob(ServiceId id, int tasks) {
    store.activeTasks(id).forEach(task -> store.desire(task, Task.State.REMOVE));
    for (int slot = 1; slot <= tasks; slot++) {
      FakeTask _ = store.create(existing(id), slot, Optional.empty(), Task.State.COMPLETE);
    }
  }

  /** Lets another agent run the tasks, and a seed decide where Swarm's choice is random. */
  public void simulate(Agent other, long seed) {
    agent = other;
    placement.seed = OptionalLong.of(seed);
  }

  /** Adds a local named volume to a service. */
  public void mountVolume(ServiceId id) {
    change(id, ServiceDraft::localVolumes);
  }

  /**
   * Replaces the state of the swarm with elements in the JSON of the engine's API, each with the
   * name of its list.
   */
  public void showElements(Consumer<BiConsumer<String, @Nullable Object>> elements) {
    shown = Optional.of(elements);
  }

  /** Returns all tasks, including those that have ended. */
  public List<Task> tasks() {
    return store.tasks.stream().map(FakeTask::view).toList();
  }

  /** Returns the tasks whose containers run, including those that Swarm has deleted. */
  public List<Task> containers() {
    return Stream.concat(store.tasks.stream(), store.unlisted.stream())
        .map(FakeTask::view)
        .filter(task -> task.state() == Task.State.RUNNING)
        .toList();
  }

  /** Returns how many signals each stopping container of a service has got. */
  public List<Integer> stopSignals(ServiceId service) {
    return Stream.concat(store.tasks.stream(), store.unlisted.stream())
        .filter(it -> it.view().service().equals(service) && it.state() == Task.State.RUNNING)
        .map(it -> it.stopSignals)
        .filter(it -> it > 0)
        .toList();
  }

  /** Adds a service or replaces the one with the same ID. */
  public void put(Service service) {
    FakeService old = store.services.putIfAbsent(service.id(), new FakeService(service));
    if (old != null) {
      boolean isOnlyScaled =
          !old.view.tasks().equals(service.tasks())
              && old.view.templateHash().equals(service.templateHash());
      old.scaledAt = Optional.of(clock.instant()).filter(_ -> isOnlyScaled);
      store.edit(old, service);
    }
    store.servicesChanged();
  }

  public void put(FakeNode node) {
    nodes.put(node.id, node);
    store.nodesChanged();
  }

  void put(Task task) {
    store.add(task);
  }

  void put(ClusterVolume volume) {
    volumes.add(volume);
  }

  /** Returns everything, even if no manager answers. */
  public SwarmState view() {
    return new SwarmState(
        nodes.values().stream().map(FakeNode::view).toList(),
        allServices(),
        tasks(),
        volumes,
        List.of(),
        networks.stream().filter(this::hasTasks).map(FakeSwarm::overlay).toList());
  }

  private boolean hasTasks(SwarmClient.Network network) {
    return tasks().stream().anyMatch(it -> it.revision().networks().contains(network.id()));
  }

  private static OverlayNetwork overlay(SwarmClient.Network network) {
    return new OverlayNetwork(network.id(), network.name(), 4094, 1);
  }

  /** Also works while no manager answers. */
  @Override
  public void removeService(ServiceId id) {
    store.services.remove(id);
    store.servicesChanged();
  }

  /** Adds a container without a service on the engine of a manager. */
  public void addContainer(String id, ContainerInspection inspection) {
    containers.put(id, inspection);
  }

  /** Creates an encrypted network for services. */
  public String createNetwork(String name) {
    String id = "network-" + name;
    networks.add(new SwarmClient.Network(id, name, true));
    return id;
  }

  /** Makes the engines ignore a field of {@code ContainerSpec}, as old engines do. */
  public void ignoreField(String field) {
    dropped.add(field);
  }

  /** Creates a replicated service. Its tasks start at the next ticks. */
  public ServiceId createService(
      String name, int replicas, Map<String, String> labels, List<String> constraints) {
    return create(name, Service.Mode.REPLICATED, OptionalInt.of(replicas), labels, constraints);
  }

  /** Creates a global service. */
  public ServiceId createGlobalService(
      String name, Map<String, String> labels, List<String> constraints) {
    return create(name, Service.Mode.GLOBAL, OptionalInt.empty(), labels, constraints);
  }

  /** Sets the IDs of a task and its container. */
  public void identify(Task task, String id, String container) {
    store.tasks.stream()
        .filter(it -> it.view().equals(task))
        .forEach(it -> it.identify(id, container));
  }

  /**
   * Changes the replicas of a service like {@code docker service scale}, which keeps its labels.
   */
  public void scale(ServiceId id, int replicas) {
    edit(id, it -> it.replicas(replicas).surge(Optional.empty()));
  }

  /** Advances demotions, tasks and rolling updates by one step. */
  public void tick() {
    store.tick++;
    nodes.values().forEach(this::applyRole);
    runAgents();
    if (restarts.startReplacements()) {
      runAgents();
    }
    orchestrate();
    placement.run();
  }

  /** Lets Swarm decide which tasks must start or stop, which takes it only milliseconds. */
  public void orchestrate() {
    orchestrator.run();
  }

  private void applyRole(FakeNode node) {
    boolean isManager = node.role == Node.Role.MANAGER;
    if (node.member != isManager && (isManager ? node.reachable : hasQuorumWithout(node))) {
      node.member = isManager;
      touch(node);
      if (node.leader) {
        node.leader = false;
        electAnother(node);
      }
    }
  }

  private void runAgents() {
    runAgents(store.tasks);
    runAgents(store.unlisted);
    store.unlisted.removeIf(FakeTask::hasEnded);
  }

  private void runAgents(List<FakeTask> tasks) {
    for (FakeTask task : tasks) {
      while (task.view().holdsResources() && isHandled(task)) {
        Optional<Agent.Report> report = agent.advance(task.view(), store.tick - task.changedAt);
        if (report.isEmpty()) {
          break;
        }
        store.report(task, report.get().state(), report.get().error());
      }
    }
  }

  private boolean isHandled(FakeTask task) {
    FakeNode node = nodes.get(task.view().node().orElseThrow());
    return node != null
        && node.state == Node.State.READY
        && node.connected
        && (task.isActive() || !node.stuck);
  }

  /** Advances the swarm until nothing changes any more. */
  public void settle() {
    for (int i = 0; i < 50; i++) {
      tick();
    }
  }

  // ---- Queries for tests

  /** Counts the changes of nodes and services. */
  public long changes() {
    return store.changes;
  }

  /** Returns a service, even if no manager answers. */
  public Service service(ServiceId id) {
    return existing(id).view;
  }

  /** Counts how often a service was rolled back, by its user or by Swarm. */
  public int rollbacks(ServiceId id) {
    return existing(id).rollbacks;
  }

  /** Whether the scheduler would find a node for a pending task if it tried now. */
  public boolean hasRoomFor(Task task) {
    return placement.hasRoomFor(task);
  }

  @Override
  public Node node(NodeId id) {
    return existing(id).view();
  }

  /** Returns all nodes with the label of this instance. */
  public List<Node> nodesOf(InstanceId instance) {
    return nodes.values().stream()
        .map(FakeNode::view)
        .filter(node -> node.instance().equals(Optional.of(instance)))
        .toList();
  }

  /** Returns the running tasks on a node, without those that are shutting down. */
  public List<Task> servingOn(NodeId node) {
    return tasks().stream()
        .filter(task -> task.isRunning() && task.node().equals(Optional.of(node)))
        .toList();
  }

  /** Counts the running tasks of a service, without those that are shutting down. */
  public long serving(ServiceId service) {
    // The simulation asks each second.
    long count = 0;
    for (FakeTask task : store.tasks) {
      count += task.view().isRunning() && task.view().service().equals(service) ? 1 : 0;
    }
    return count;
  }

  /** Returns how many nodes have ever joined. */
  public int everJoined() {
    return joined;
  }

  /** Returns the services with a forced update, in order. */
  public List<ServiceId> forcedUpdates() {
    return List.copyOf(forcedUpdates);
  }

  /** Returns the services whose registry login was renewed, in order. */
  public List<ServiceId> renewedLogins() {
    return List.copyOf(renewedLogins);
  }

  /** Returns the services that started a surge, in order. */
  public List<ServiceId> surges() {
    return List.copyOf(surges);
  }

  /** Creates a service with a given ID. */
  public void createService(ServiceId id, String name, int replicas) {
    put(new ServiceDraft(id, name).replicas(OptionalInt.of(replicas)).service());
  }

  /** Returns how often the join token of a role was rotated. */
  public int rotations(Node.Role role) {
    return rotations.getOrDefault(role, 0);
  }

  private ServiceId create(
      String name,
      Service.Mode mode,
      OptionalInt replicas,
      Map<String, String> labels,
      List<String> constraints) {
    ServiceId id = new ServiceId("service-" + name);
    put(
        new ServiceDraft(id, name)
            .mode(mode)
            .replicas(replicas)
            .labels(labels)
            .constraints(constraints)
            .service());
    return id;
  }

  /**
   * Refuses a demotion that leaves too few reachable managers for a quorum, like {@code
   * CanRemoveMember} of moby/swarmkit.
   */
  private void refuseUnsafe(FakeNode node, Node.Role role) {
    if (role != Node.Role.WORKER || node.role == Node.Role.WORKER) {
      return;
    }
    // moby/swarmkit manager/controlapi/node.go: UpdateNode
    if (!node.member) {
      throw new DependencyException(ErrorCode.NOT_FOUND, "can't find manager in raft memberlist");
    }
    if (nodes.values().stream().noneMatch(other -> other.member && other != node)) {
      throw atRisk("attempting to demote the last manager of the swarm");
    }
    if (!hasQuorumWithout(node)) {
      throw atRisk("can't remove member from the raft: this would result in a loss of quorum");
    }
  }

  private boolean hasQuorumWithout(FakeNode node) {
    List<FakeNode> rest =
        nodes.values().stream().filter(other -> other.member && other != node).toList();
    return rest.stream().filter(other -> other.reachable).count() > rest.size() / 2;
  }

  private void touch(FakeNode node) {
    node.version++;
    node.updatedAt = clock.instant();
    store.nodesChanged();
    orchestrator.recheck(node);
  }

  private List<Service> allServices() {
    return store.services.values().stream().map(service -> service.view).toList();
  }

  private void electAnother(FakeNode old) {
    nodes.values().stream()
        .filter(node -> node != old && node.member && node.reachable)
        .findFirst()
        .ifPresentOrElse(node -> node.leader = true, () -> setLeaderless = true);
    if (!setLeaderless) {
      orchestrator.startAgain();
    }
  }

  private void failIfRequested() {
    int members = 0;
    int reachable = 0;
    for (FakeNode node : nodes.values()) {
      members += node.member ? 1 : 0;
      reachable += node.member && node.reachable ? 1 : 0;
    }
    if (setUnresponsive || reachable == 0) {
      throw new DependencyException(ErrorCode.SWARM_UNREACHABLE, "no manager answered in time");
    }
    if (setLeaderless || reachable < members / 2 + 1) {
      throw new DependencyException(
          ErrorCode.SWARM_UNAVAILABLE, "The swarm does not have a leader");
    }
  }

  private FakeNode existing(NodeId id) {
    FakeNode node = nodes.get(id);
    if (node == null) {
      throw notFound("node " + id);
    }
    return node;
  }

  private FakeService existing(ServiceId id) {
    FakeService service = store.services.get(id);
    if (service == null) {
      throw notFound("service " + id);
    }
    return service;
  }

  private static DependencyException refused(String message) {
    return new DependencyException(ErrorCode.REFUSED, message);
  }

  private static DependencyException atRisk(String message) {
    return new DependencyException(ErrorCode.QUORUM_AT_RISK, message);
  }

  private static DependencyException notFound(String what) {
    return new DependencyException(ErrorCode.NOT_FOUND, what + " not found");
  }
}
