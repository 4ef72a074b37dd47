package dev.apiarist.pass;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.Activity;
import dev.apiarist.cluster.change.Gate;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.cluster.change.RouterUpdate;
import dev.apiarist.cluster.change.ScalingRestrictions;
import dev.apiarist.cluster.change.ServiceWrites;
import dev.apiarist.cluster.change.UnfinishedWork;
import dev.apiarist.cluster.dns.BundledClient;
import dev.apiarist.cluster.dns.NetworkNames;
import dev.apiarist.cluster.dns.TasksDomains;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.Instance;
import dev.apiarist.cluster.group.NodeTemplate;
import dev.apiarist.cluster.group.Pool;
import dev.apiarist.cluster.port.InstanceDescriptions;
import dev.apiarist.cluster.port.SwarmClient;
import dev.apiarist.cluster.use.LoadWatch;
import dev.apiarist.cluster.use.Usage;
import dev.apiarist.cluster.use.VolumeSpace;
import dev.apiarist.pass.ManagerDirectory.SwarmView;
import dev.apiarist.scheduler.NodeRecheck;
import dev.apiarist.settings.CapacitySettings;
import dev.apiarist.settings.UsePolicy;
import dev.apiarist.snapshot.ClusterSnapshot;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.ControllerMemory.Kind;
import dev.apiarist.store.Subject;
import dev.apiarist.store.Takeover;
import dev.apiarist.store.Upgrade;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of the cluster for one pass of the controller.
 *
 * <p>The groups are read first, so the node list contains the node of every instance in service.
 * All other lists are read when they are first needed, and only once. After the managers have
 * failed to answer, they are not called again in this pass.
 */
public final class ClusterState {
  /** A little less than a minute, because passes do not start exactly on time. */
  public static final Duration MINUTE = Duration.ofSeconds(55);

  /** When the work of each minute was done. Expires when the controller has stopped. */
  public static final Kind<Instant> MINUTE_DONE = Kind.since("MINUTE", Duration.ofMinutes(3));

  /** The swarm has managers of this cluster and others. */
  public static final Kind<Boolean> SHARED_QUORUM =
      Kind.present("SHARED_QUORUM", Duration.ofDays(365));

  /** Several controllers in a row were killed, so optional phases are skipped. */
  public static final Kind<Boolean> OPTIONAL_PHASES_SKIPPED =
      Kind.present("SHORTENED", Duration.ofMinutes(10));

  private final ClusterClients clients;
  private final ControllerMemory memory;
  private final List<Group> groups;
  private final Map<String, Pool> pools = new HashMap<>();
  private final Map<InstanceId, Instance> known;
  private final Map<NodeId, Node> nodes = new LinkedHashMap<>();
  private final Map<String, String> inProgress = new LinkedHashMap<>();
  private final Map<InstanceId, String> connected = new HashMap<>();
  private final boolean readsTasks;
  private final Set<InstanceId> members;
  private final Map<InstanceId, Set<NodeId>> nodesByInstance = new HashMap<>();
  private final Map<BundledClient, TasksDomains> tasksDomains = new EnumMap<>(BundledClient.class);
  private @Nullable List<Node> nodeList;
  private @Nullable SwarmView view;
  private @Nullable DependencyException outage;
  private @Nullable InstanceDescriptions instances;
  private @Nullable SwarmState swarmState;
  private @Nullable NetworkNames networkNames;
  private @Nullable NodeRecheck recheck;
  private @Nullable Map<NodeId, List<UnfinishedWork>> work;
  private @Nullable List<Service> services;
  private @Nullable Map<String, Instant> stackLocks;
  private @Nullable ClusterSnapshot takeoverSnapshot;
  private Duration readDuration = Duration.ZERO;
  private Map<String, Long> pendingTasks = Map.of();
  private final Map<Subject, String> obstacles = new HashMap<>();
  private final Map<Subject, String> unmetNeeds = new HashMap<>();
  private final Map<Subject, String> unknownNeeds = new HashMap<>();
  private List<PendingLifecycleAction> pendingActions = List.of();
  private Function<Group, Optional<NodeTemplate>> nextNode = Group::template;
  private Usage usage = Usage.NONE;
  private Map<InstanceId, Map<String, VolumeSpace>> mountedVolumes = Map.of();
  private LoadWakes.Received loadWakes = LoadWakes.Received.NONE;
  private Map<InstanceId, LoadWatch> loadWatches = Map.of();
  private boolean managersChanged;
  private CapacitySettings settings = CapacitySettings.DEFAULT;
  private boolean nodesTrusted;
  private Instant plannedAt = Instant.EPOCH;
  private Instant until = Instant.MAX;

  /**
   * Reads the groups.
   *
   * @param known descriptions of instances in service from earlier passes; this pass updates the
   *     map
   * @param readsTasks whether this pass may read the tasks, which takes seconds in a large swarm
   * @throws DependencyException when Auto Scaling does not answer
   */
  public ClusterState(ClusterClients clients, Map<InstanceId, Instance> known, boolean readsTasks) {
    this.clients = clients;
    this.known = known;
    this.readsTasks = readsTasks;
    this.groups = clients.groups().groups();
    Pool.of(groups).forEach(pool -> pools.put(pool.name(), pool));
    this.members =
        groups.stream()
            .flatMap(group -> group.members().stream())
            .map(Group.Member::instance)
            .collect(Collectors.toSet());
    this.memory = clients.memory();
  }

  public List<Group> groups() {
    return groups;
  }

  public Pool pool(Group size) {
    return Objects.requireNonNull(pools.get(size.pool()));
  }

  public ControllerMemory memory() {
    return memory;
  }

  public Purchases purchases() {
    return new Purchases(clients, memory);
  }

  public boolean isMinuteOver() {
    return memory
        .get(MINUTE_DONE, ControllerMemory.CLUSTER)
        .filter(last -> last.plus(MINUTE).isAfter(clients.now()))
        .isEmpty();
  }

  public boolean skipsOptionalPhases() {
    return memory.has(OPTIONAL_PHASES_SKIPPED, ControllerMemory.CLUSTER);
  }

  /** Returns when an earlier pass last made a plan that left nothing to follow up. */
  public Instant plannedAt() {
    return plannedAt;
  }

  public void plannedAt(Instant time) {
    plannedAt = time;
  }

  /** Sets the time after which no step starts. */
  public void until(Instant time) {
    until = time;
  }

  public boolean hasTimeFor(Duration step) {
    return clients.now().plus(step).isBefore(until);
  }

  /** Whether the managers have answered in this pass, and have a leader. It makes no call. */
  public boolean hasLeader() {
    return outage == null && view != null && view.nodes().stream().anyMatch(Node::isLeader);
  }

  public boolean areNodesTrusted() {
    return nodesTrusted;
  }

  public void trustNodes(boolean trusted) {
    nodesTrusted = trusted;
  }

  /** Whether this pass may read the tasks, and drain workers. */
  public boolean readsTasks() {
    return readsTasks;
  }

  /** Returns what the next passes must follow up, by subject. The phases add to it. */
  public Map<String, String> inProgress() {
    return inProgress;
  }

  /** Returns the instances that waited for a lifecycle hook at the start of the pass. */
  public List<PendingLifecycleAction> pendingActions() {
    return pendingActions;
  }

  public void pendingActions(List<PendingLifecycleAction> pending) {
    pendingActions = pending;
  }

  /** Returns why the load balancer still needs workers that terminate. */
  public Map<InstanceId, String> connected() {
    return connected;
  }

  /** Fails with {@code SWARM_UNREACHABLE} or {@code SWARM_UNAVAILABLE} during an outage. */
  public SwarmClient swarm() {
    return view().api();
  }

  public SwarmView view() {
    if (outage != null) {
      throw outage;
    }
    if (view == null) {
      ManagerDirectory directory = clients.directory();
      try {
        SwarmView opened = directory.open();
        // If this fails, the next phase tries again, so that none misses a change of leader.
        directory.rememberIfPossible(opened, memory);
        view = opened;
      } catch (DependencyException failed) {
        // An engine that has not joined yet would suggest to create a swarm by hand.
        DependencyException reported =
            failed.code().managersUnreachable() && !directory.hasKnownManagers()
                ? new DependencyException(
                    ErrorCode.SWARM_UNREACHABLE, "no manager has joined the swarm yet", failed)
                : failed;
        managersUnreachable(reported);
        throw reported;
      }
      view.nodes().forEach(this::put);
      rememberSharedQuorum();
    }
    return view;
  }

  /** Records a failure. If the managers are unreachable, they are not called again in this pass. */
  public void managersUnreachable(DependencyException failed) {
    if (failed.code().managersUnreachable()) {
      outage = failed;
    }
  }

  public List<Node> nodes() {
    view();
    if (nodeList == null) {
      nodeList = List.copyOf(nodes.values());
    }
    return nodeList;
  }

  public Optional<Node> node(NodeId id) {
    view();
    return Optional.ofNullable(nodes.get(id));
  }

  public Optional<Node> nodeOf(InstanceId instance) {
    return nodesOf(instance).stream().filter(node -> node.isBoundTo(instance)).findFirst();
  }

  /** Returns the nodes that are bound to an instance, and the unbound ones that claim it. */
  public List<Node> nodesOf(InstanceId instance) {
    view();
    return knownNodesOf(instance);
  }

  /** Does not call the managers, so it is empty until the nodes have been read. */
  private List<Node> knownNodesOf(InstanceId instance) {
    return nodesByInstance.getOrDefault(instance, Set.of()).stream()
        .flatMap(id -> Stream.ofNullable(nodes.get(id)))
        .filter(node -> node.instance().equals(Optional.of(instance)))
        .toList();
  }

  private void put(Node node) {
    nodes.put(node.id(), node);
    node.instance()
        .ifPresent(
            it -> nodesByInstance.computeIfAbsent(it, _ -> new LinkedHashSet<>()).add(node.id()));
    nodeList = null;
  }

  /** A change that could stop a task pauses the node for a time: see {@link NodeHold}. */
  public Node change(Node node, NodeChange change) {
    NodeChange safe =
        new NodeHold(clients.journals(), clients.clock())
            .guard(this, node(node.id()).orElse(node), change);
    Node changed = swarm().changeNode(node.id(), safe);
    put(changed);
    return changed;
  }

  /**
   * Whether a write to an active node could stop one of its tasks. Writes that can wait must ask
   * first. A pass that may not read the tasks does not know, so they wait for the next one.
   */
  public boolean mayStopTasks(Node node) {
    return node.availability() == Node.Availability.ACTIVE
        && (!readsTasks || riskOfWrite(node).isPresent() || recheck().replacesEarly(node));
  }

  Optional<String> riskOfWrite(Node node) {
    return recheck()
        .risk(node)
        .or(() -> RouterUpdate.riskOfWrite(node, swarmState(), clients.now()));
  }

  private NodeRecheck recheck() {
    if (recheck == null) {
      recheck = new NodeRecheck(swarmState());
    }
    return recheck;
  }

  /** Returns the tasks that still need a node after its drain, the longest first. */
  public List<UnfinishedWork> unfinishedWork(Node node) {
    if (work == null) {
      work = UnfinishedWork.byNode(swarmState(), clients.now());
    }
    return work.getOrDefault(node.id(), List.of());
  }

  public void readNodesAgain() {
    List<Node> present = swarm().nodes();
    nodes.clear();
    present.forEach(this::put);
    nodeList = null;
  }

  /** Ends this pass even if the call fails, because Swarm may have made the change. */
  public void changeRole(Node node, Node.Role role) {
    try {
      change(node, NodeChange.role(role));
    } finally {
      recordManagerChange();
    }
  }

  /** Records that a manager was promoted or demoted, which ends this pass. */
  public void recordManagerChange() {
    managersChanged = true;
    rememberSharedQuorum();
  }

  /** Whether others than this cluster's managers are in the quorum, as far as last known. */
  public boolean isQuorumShared() {
    return memory.has(SHARED_QUORUM, ManagerDirectory.PARAMETER);
  }

  private void rememberSharedQuorum() {
    Map<Boolean, Long> managers =
        nodes.values().stream()
            .filter(node -> node.manager().isPresent() && node.role() == Node.Role.MANAGER)
            // An engine without a host name has never finished joining.
            .filter(node -> !node.hostname().isEmpty())
            .collect(
                Collectors.partitioningBy(
                    node -> node.instance().isPresent(), Collectors.counting()));
    if (managers.containsValue(0L)) {
      memory.forget(SHARED_QUORUM, ManagerDirectory.PARAMETER);
    } else {
      memory.put(SHARED_QUORUM, ManagerDirectory.PARAMETER, true);
    }
  }

  public boolean haveManagersChanged() {
    return managersChanged;
  }

  /** Returns nodes, services and tasks. They are read at the first call. */
  public SwarmState swarmState() {
    if (swarmState == null) {
      Instant began = clients.now();
      try {
        swarmState = complete(swarm().state());
      } finally {
        readDuration = Duration.between(began, clients.now());
      }
    }
    return swarmState;
  }

  /** Returns the domains under which a client finds the tasks of services. */
  public TasksDomains tasksDomains(BundledClient client) {
    return tasksDomains.computeIfAbsent(
        client, _ -> new TasksDomains(swarmState(), networkNames(), client));
  }

  private NetworkNames networkNames() {
    if (networkNames == null) {
      networkNames = new NetworkNames(swarmState(), () -> swarm().networks());
    }
    return networkNames;
  }

  /** Adds what the controller remembers to a state that was just read: see {@link SwarmMemory}. */
  public SwarmState complete(SwarmState read) {
    return SwarmMemory.complete(read, memory, clients.now());
  }

  /**
   * Returns what a takeover must know about nodes that Apiarist did not launch. Only ended tasks
   * show where services have left data on them, so the first call reads Swarm's task history.
   */
  public ClusterSnapshot takeoverSnapshot() {
    if (takeoverSnapshot == null) {
      takeoverSnapshot = readHistory();
    }
    return takeoverSnapshot;
  }

  private ClusterSnapshot readHistory() {
    SwarmState history = swarm().history();
    return new ClusterSnapshot(
        clients.now(),
        history,
        groups.stream().map(group -> group.with(nextNode.apply(group), history.nodes())).toList(),
        CapacitySettings.DEFAULT.with(usePolicy()),
        ScalingRestrictions.NONE,
        usage);
  }

  /** Returns the use at the last reading, without curves. It is unknown if the reading failed. */
  public Usage usage() {
    return usage;
  }

  public void usage(Usage measured) {
    usage = measured;
  }

  /** Returns the block volumes in an instance's report at the last reading, by name. */
  public Map<String, VolumeSpace> volumesOn(InstanceId instance) {
    return mountedVolumes.getOrDefault(instance, Map.of());
  }

  public void mountedVolumes(Map<InstanceId, Map<String, VolumeSpace>> reported) {
    mountedVolumes = reported;
  }

  /** Returns the wakes for a rise of load that this pass answers. */
  public LoadWakes.Received loadWakes() {
    return loadWakes;
  }

  public void takeLoadWakes() {
    loadWakes = LoadWakes.take(memory);
  }

  /** Returns what the nodes watch; nothing unless this pass has read their reports. */
  public Map<InstanceId, LoadWatch> loadWatches() {
    return loadWatches;
  }

  public void loadWatches(Map<InstanceId, LoadWatch> reported) {
    loadWatches = reported;
  }

  public UsePolicy usePolicy() {
    return settings.use();
  }

  /** Returns whether changes may begin now. The pause is as old as the nodes of this pass. */
  public Gate gate() {
    return new Gate(view().pause(), settings, clients.now());
  }

  /** Whether an activity has to wait for another one, which this pass may just have begun. */
  public boolean mustWait(Activity activity) {
    return activity
        .whyWait(Activity.inProgress(nodes(), running(memory), clients.now()))
        .isPresent();
  }

  /** Returns {@code takeover} or {@code upgrade} while one runs. Other moves give way to it. */
  public static Optional<String> running(ControllerMemory memory) {
    return Takeover.running(memory)
        .map(_ -> "takeover")
        .or(() -> Upgrade.active(memory).map(_ -> "upgrade"));
  }

  public void settings(CapacitySettings configured) {
    settings = configured;
  }

  /** Without it, the next node of a group is estimated from its present nodes. */
  public void predictNodesWith(Function<Group, Optional<NodeTemplate>> prediction) {
    nextNode = prediction;
  }

  /** How long the managers took to answer {@link #swarmState}; zero if it was not called. */
  public Duration readDuration() {
    return readDuration;
  }

  /** Stores the number of pending tasks by the short name of the group that should run them. */
  public void pendingTasks(Map<String, Long> byGroup) {
    pendingTasks = byGroup;
  }

  public Map<String, Long> pendingTasks() {
    return pendingTasks;
  }

  /** Returns why the plan of this pass cannot help a service, a group or a hot node. */
  public Map<Subject, String> obstacles() {
    return obstacles;
  }

  /** Returns why services do not get the replicas that they need. Phases add to it. */
  public Map<Subject, String> unmetNeeds() {
    return unmetNeeds;
  }

  /** Returns why it is unknown what a service or the cluster needs. Phases add to it. */
  public Map<Subject, String> unknownNeeds() {
    return unknownNeeds;
  }

  public List<Service> services() {
    if (services == null) {
      services = new ArrayList<>(swarmState().services());
    }
    return services;
  }

  public ServiceWrites writes() {
    return new ServiceWrites(swarmState(), services(), this::stackLocks, clients.now());
  }

  private Map<String, Instant> stackLocks() {
    if (stackLocks == null) {
      stackLocks = swarm().stackLocks();
    }
    return stackLocks;
  }

  public Service refresh(Service changed) {
    Service now = swarm().service(changed.id().value());
    services().replaceAll(service -> service.id().equals(now.id()) ? now : service);
    return now;
  }

  public List<Task> tasks() {
    return swarmState().tasks();
  }

  public List<Task> tasksOf(Service service) {
    return swarmState().tasksOf(service.id());
  }

  public boolean isMember(InstanceId instance) {
    return members.contains(instance);
  }

  /** Empty when EC2 does not know it, or cannot read its zone. */
  public Optional<Instance> instance(InstanceId member) {
    return Optional.ofNullable(instances().found().get(member));
  }

  /** Whether an instance has been terminated: EC2 says so, or no longer knows it. */
  public boolean isTerminated(InstanceId member) {
    return !instances().unreadable().contains(member)
        && instance(member).map(Instance::isTerminating).orElse(true);
  }

  private InstanceDescriptions instances() {
    if (instances == null) {
      instances = describeMembers();
    }
    return instances;
  }

  private InstanceDescriptions describeMembers() {
    List<Group.Member> all = new ArrayList<>();
    List<Group.Member> others = new ArrayList<>();
    for (Group group : groups) {
      for (Group.Member member : group.members()) {
        boolean isUnchanged =
            member.isInService()
                && isRunning(known.get(member.instance()))
                && knownNodesOf(member.instance()).stream()
                    .anyMatch(node -> node.isReady() && node.isBoundTo(member.instance()));
        all.add(member);
        if (!isUnchanged) {
          others.add(member);
        }
      }
    }
    InstanceDescriptions described = describe(others, all);
    others.forEach(member -> known.remove(member.instance()));
    known.keySet().retainAll(members);
    known.putAll(described.found());
    return new InstanceDescriptions(Map.copyOf(known), described.unreadable());
  }

  /** An instance that was pending in an earlier pass may have got its address since. */
  private static boolean isRunning(@Nullable Instance described) {
    return described != null && described.isRunning();
  }

  private InstanceDescriptions describe(List<Group.Member> some, List<Group.Member> all) {
    try {
      return InstanceDescriptions.read(clients.instances(), some);
    } catch (DependencyException failed) {
      if (failed.code() != ErrorCode.CLOUD_UNAVAILABLE) {
        throw failed;
      }
      // Other zones show whether EC2 has failed, or only the zone of these members.
      return InstanceDescriptions.read(clients.instances(), all);
    }
  }
}
