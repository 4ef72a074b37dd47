package dev.apiarist.autoscaling.forecast;

import dev.apiarist.autoscaling.plan.UnreservedTasks;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskSpecRevision;
import dev.apiarist.cluster.TaskTemplate;
import dev.apiarist.cluster.change.Activity;
import dev.apiarist.cluster.change.Caution;
import dev.apiarist.cluster.change.Gate;
import dev.apiarist.cluster.change.Relief;
import dev.apiarist.cluster.change.Removal;
import dev.apiarist.cluster.change.ScalingRestrictions;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.use.Usage;
import dev.apiarist.scheduler.Constraint;
import dev.apiarist.scheduler.NodeRecheck;
import dev.apiarist.scheduler.Scenario;
import dev.apiarist.scheduler.SimulationResult;
import dev.apiarist.scheduler.SimulationRuns;
import dev.apiarist.settings.CapacitySettings;
import dev.apiarist.settings.CapacitySettings.Headroom;
import dev.apiarist.snapshot.ClusterSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The inputs that all parts of a plan share. Not thread-safe. */
public final class PlanningContext {
  private static final Optional<Node.State> READY = Optional.of(Node.State.READY);

  /** How long Auto Scaling takes to replace a worker whose engine has died. */
  private static final Duration TIME_TO_REPLACE = Duration.ofMinutes(5);

  /** Tasks that were asked to stop are expected to end within this time. */
  private static final Duration TIME_TO_STOP = Duration.ofMinutes(1);

  private static final Duration TIME_TO_REGISTER = Duration.ofSeconds(30);

  private static final int ENOUGH_NODES = 3;

  /** With all tasks. Also an additional task may have data on its node. */
  public final SwarmState observed;

  /** Without the surplus of surges. */
  public final SwarmState swarm;

  public final CapacitySettings capacity;
  public final ScalingRestrictions restrictions;
  public final SimulationRuns runs;
  public final Gate gate;
  public final Set<Activity> activities;
  public final Instant now;
  public final Usage usage;
  public final UnreservedTasks unreserved;

  /** Sorted by name. */
  public final List<GroupForecast> groups;

  private final Map<NodeId, Node> nodes = new LinkedHashMap<>();
  private final Map<ServiceId, Service> services = new LinkedHashMap<>();
  public final Scenario currentState;

  /** By name. */
  private final Map<String, PoolForecast> pools = new TreeMap<>();

  /** The pools with headroom, by the revision of the tasks that represent it. */
  private final Map<TaskSpecRevision, PoolForecast> headrooms = new LinkedHashMap<>();

  // Most passes need none of these, so they are created on first use.
  private @Nullable List<NodeId> leaving;
  private @Nullable TaskNeeds needs;
  private @Nullable NodeRecheck recheck;
  private @Nullable Rejections rejections;
  private @Nullable MemoryReserves reserves;
  private @Nullable KnownPlatforms platforms;
  private @Nullable Map<ServiceId, Set<NodeId>> nodesByService;

  public PlanningContext(ClusterSnapshot snapshot, SimulationRuns runs) {
    this.observed = snapshot.swarm();
    // A relief gives its nodes back to pending tasks, so these need no new ones.
    this.swarm =
        SurplusTasks.remove(
            Relief.isUnderWay(observed.nodes())
                ? observed.with(Node.Availability.ACTIVE, Relief::hasPaused)
                : observed,
            snapshot.takenAt());
    this.capacity = snapshot.capacity();
    this.restrictions = snapshot.restrictions();
    this.runs = runs;
    this.usage = snapshot.usage();
    this.gate = snapshot.gate();
    this.now = snapshot.takenAt();
    this.activities = Activity.inProgress(observed.nodes(), restrictions.running(), now);
    this.unreserved = UnreservedTasks.of(swarm, snapshot.usage(), capacity.use());
    swarm.nodes().forEach(node -> nodes.put(node.id(), node));
    swarm.services().forEach(service -> services.put(service.id(), service));
    this.groups =
        snapshot.groups().stream()
            .map(group -> GroupForecast.of(group, this))
            .sorted(Comparator.comparing(GroupForecast::name))
            .toList();
    this.currentState = Scenario.of(swarm, now);
    groups.stream()
        .collect(Collectors.groupingBy(GroupForecast::pool))
        .forEach((name, sizes) -> pools.put(name, PoolForecast.of(sizes)));
    for (GroupForecast group : groups) {
      group
          .policy()
          .headroom()
          .map(
              room ->
                  new TaskSpecRevision(
                      new ServiceId("headroom of " + group.pool()), 0, templateOf(room)))
          .ifPresent(revision -> headrooms.put(revision, pool(group)));
    }
  }

  /** Returns the context of a swarm without groups, with the default settings. */
  public static PlanningContext of(SwarmState swarm, Instant now) {
    return new PlanningContext(
        new ClusterSnapshot(
            now, swarm, List.of(), CapacitySettings.DEFAULT, ScalingRestrictions.NONE),
        SimulationRuns.DEFAULT);
  }

  public TaskNeeds needs() {
    if (needs == null) {
      needs = new TaskNeeds(this);
    }
    return needs;
  }

  public NodeRecheck recheck() {
    if (recheck == null) {
      recheck = new NodeRecheck(swarm);
    }
    return recheck;
  }

  public Rejections rejections() {
    if (rejections == null) {
      rejections = Rejections.of(observed);
    }
    return rejections;
  }

  public MemoryReserves reserves() {
    if (reserves == null) {
      reserves = new MemoryReserves(this);
    }
    return reserves;
  }

  public KnownPlatforms platforms() {
    if (platforms == null) {
      platforms = new KnownPlatforms(this);
    }
    return platforms;
  }

  public Optional<Relief.Last> lastRelief(Service service) {
    return Relief.Last.of(
        service, Optional.ofNullable(restrictions.relieved().get(service.id().value())));
  }

  /** Returns the nodes that have an active task of a service. */
  public Set<NodeId> nodesOf(ServiceId service) {
    if (nodesByService == null) {
      nodesByService = new HashMap<>();
      for (Task task : swarm.tasks()) {
        if (task.holdsResources() && task.isActive()) {
          nodesByService
              .computeIfAbsent(task.service(), _ -> new HashSet<>())
              .add(task.node().orElseThrow());
        }
      }
    }
    return nodesByService.getOrDefault(service, Set.of());
  }

  public Caution caution(GroupForecast group) {
    return restrictions.cautions().getOrDefault(group.pool(), Caution.NONE);
  }

  /** Whether a plan may buy nodes of a group, as far as its pool has room. */
  public boolean mayGrow(GroupForecast group) {
    return group.policy().scaleUp() && !restrictions.isScaleUpBlocked(group.name(), now);
  }

  public Collection<PoolForecast> pools() {
    return pools.values();
  }

  public PoolForecast pool(GroupForecast group) {
    return Objects.requireNonNull(pools.get(group.pool()));
  }

  /**
   * Returns how many nodes a pool with several sizes keeps: as many as its largest service has
   * tasks, up to {@link #ENOUGH_NODES} and its maximum. Otherwise a single large node would often
   * be the cheapest.
   *
   * @param isForPool whether a task without a node counts
   */
  public int fewestNodes(PoolForecast pool, Predicate<TaskSpecRevision> isForPool) {
    if (!pool.hasSizes()) {
      return 0;
    }
    // The tasks of its leaving nodes count too, or a further node would be chosen meanwhile.
    Set<NodeId> own =
        pool.facts().members().stream()
            .flatMap(it -> it.node().stream())
            .collect(Collectors.toSet());
    Map<ServiceId, Integer> tasks = new HashMap<>();
    for (Task task : swarm.tasks()) {
      boolean counts =
          task.isActive()
              && !task.hasEnded()
              && service(task.service()).filter(it -> !it.isGlobal()).isPresent()
              && task.node().map(own::contains).orElseGet(() -> isForPool.test(task.revision()));
      if (counts) {
        tasks.merge(task.service(), 1, Integer::sum);
      }
    }
    tasks.replaceAll(
        (id, count) ->
            service(id)
                .flatMap(Service::surge)
                .map(it -> Math.min(count, it.replicas()))
                .orElse(count));
    return Math.min(
        Math.min(ENOUGH_NODES, pool.facts().max()),
        tasks.values().stream().max(Integer::compare).orElse(0));
  }

  private static TaskTemplate templateOf(Headroom room) {
    return TaskTemplate.PLAIN
        .withReservation(new Resources(room.nanoCpus(), room.memoryBytes()))
        .withRequirements(
            TaskTemplate.NodeRequirements.constraints(room.constraints().toArray(String[]::new)));
  }

  /** Its group replaces such a node, so no other node is needed for its tasks. */
  public boolean diedRecently(Node node) {
    return node.state() == Node.State.DOWN
        && node.updatedAt()
            .map(changed -> changed.plus(TIME_TO_REPLACE).isAfter(now))
            .orElse(false);
  }

  public Scenario withHeadroom(Scenario scenario) {
    return withHeadroom(scenario, 0);
  }

  /** Adds the headroom and a margin of tasks, but at most one for each node of its pool. */
  Scenario withHeadroom(Scenario scenario, int margin) {
    Scenario with = scenario;
    for (Map.Entry<TaskSpecRevision, PoolForecast> room : headrooms.entrySet()) {
      with =
          with.withPendingTasks(
              room.getKey(),
              capacity.of(room.getValue().name()).headroom().orElseThrow().tasks()
                  + Math.min(margin, room.getValue().nodes().size()));
    }
    return with;
  }

  /** Returns the name of the pool whose headroom a revision represents; empty for real tasks. */
  public Optional<String> headroomOf(TaskSpecRevision revision) {
    return Optional.ofNullable(headrooms.get(revision)).map(PoolForecast::name);
  }

  /**
   * The state after all launches and stops in progress have finished. Resources of stopping tasks
   * count as free, so that a rolling update that stops first does not add nodes. Active nodes in
   * state unknown count as ready, because a new leader has not heard from them yet. Nodes that are
   * paused for others count as active, because pending tasks get them back.
   */
  public Scenario expectedState() {
    List<Task> unattached =
        UnattachedTasks.find(swarm, now).stream()
            .filter(task -> service(task.service()).filter(it -> !it.isGlobal()).isPresent())
            .toList();
    Set<NodeId> returning = LeavingNodes.neededByPendingTasks(this).keySet();
    TakeoverDemand demand = new TakeoverDemand(this, tasksThatNeedRoom(returning));
    Scenario scenario =
        stateAfterStops(
            demand.swarm(),
            Stream.concat(unattached.stream(), LeavingNodes.replacing(this, returning).stream())
                .toList());
    for (Task task : unattached) {
      scenario = scenario.withPendingTasks(task.revision(), 1);
    }
    for (Node node : swarm.nodes()) {
      boolean isUnheard =
          node.state() == Node.State.UNKNOWN && node.availability() == Node.Availability.ACTIVE;
      if (isUnheard
          || (node.isReady() && node.isPausedForOthers() && !leaving().contains(node.id()))) {
        scenario = scenario.withActiveNode(node.id());
      }
    }
    for (GroupForecast group : groups) {
      if (group.arriving() > 0 && group.template().isPresent()) {
        scenario = group.withNodes(scenario, group.arriving());
      }
    }
    for (NodeId node : returning) {
      scenario = scenario.withActiveNode(node);
    }
    return scenario.withPendingTasks(demand.pendingTasks());
  }

  /**
   * Returns the tasks of nodes in an upgrade or a takeover. These nodes are drained only when there
   * is room for their tasks. Surges already have new tasks.
   */
  private List<Task> tasksThatNeedRoom(Set<NodeId> returning) {
    List<Task> tasks = new ArrayList<>();
    for (Task task : swarm.tasks()) {
      boolean waits =
          (task.isRunning() || task.awaitsNextRun())
              && !isAwaitedRun(task)
              && task.node()
                  .filter(node -> !returning.contains(node))
                  .flatMap(this::node)
                  .filter(PlanningContext::waitsForRoom)
                  .isPresent();
      if (waits) {
        service(task.service())
            .filter(it -> it.mode() == Service.Mode.REPLICATED && it.surge().isEmpty())
            .ifPresent(_ -> tasks.add(task));
      }
    }
    return tasks;
  }

  /** Drains the leaving nodes and others. Surges already have new tasks. */
  public Scenario drained(Set<NodeId> others) {
    Set<NodeId> gone = new HashSet<>(others);
    swarm.nodes().stream().filter(Removal::isLeaving).forEach(it -> gone.add(it.id()));
    SwarmState state =
        swarm.only(
            task ->
                task.node().filter(gone::contains).isEmpty()
                    || (service(task.service()).flatMap(Service::surge).isEmpty()
                        && !isAwaitedRun(task)));
    Scenario scenario = Scenario.of(state, now).withoutPendingTasks();
    for (NodeId node : gone) {
      scenario = scenario.withoutNode(node);
    }
    return scenario;
  }

  /** Such a task never moves: it ends before its node is drained. */
  public boolean isAwaitedRun(Task task) {
    Node.Role role = task.node().flatMap(this::node).map(Node::role).orElse(Node.Role.WORKER);
    return service(task.service()).filter(it -> Removal.waitsFor(task, it, role, now)).isPresent();
  }

  /** The takeover of an earlier version has only cordoned its node. */
  public static boolean waitsForRoom(Node node) {
    return Removal.active(node)
        .map(removal -> removal.cause().addsNodes())
        .orElseGet(
            () ->
                node.availability() == Node.Availability.PAUSE
                    && node.instance().isEmpty()
                    && node.nodeLabels().containsKey(LabelKeys.CORDONED));
  }

  private Scenario stateAfterStops(SwarmState state, List<Task> gone) {
    Set<String> ids = gone.stream().map(Task::id).collect(Collectors.toSet());
    Predicate<Task> stops = task -> isStopping(task) || ids.contains(task.id());
    return !state.equals(swarm) || state.tasks().stream().anyMatch(stops)
        ? Scenario.of(state.only(stops.negate()), now)
        : currentState;
  }

  boolean isStopping(Task task) {
    return task.holdsResources()
        && !task.isActive()
        && task.node().flatMap(this::node).map(Node::state).equals(READY)
        && task.updatedAt().map(changed -> changed.plus(TIME_TO_STOP).isAfter(now)).orElse(false);
  }

  /**
   * Returns the nodes that terminate or are being removed. Their tasks will need room elsewhere.
   */
  public List<NodeId> leaving() {
    if (leaving == null) {
      leaving = findLeaving();
    }
    return leaving;
  }

  private List<NodeId> findLeaving() {
    Stream<NodeId> terminating =
        groups.stream()
            .flatMap(group -> group.facts().members().stream())
            .filter(Group.Member::isTerminating)
            .flatMap(member -> member.node().stream())
            .filter(nodes::containsKey);
    return Stream.concat(
            terminating, swarm.nodes().stream().filter(Removal::isLeaving).map(Node::id))
        .distinct()
        .toList();
  }

  /**
   * Returns the nodes that pending tasks could run on if the replicated tasks there made room, each
   * with the revision of such a task. They may have more than the group's next node, such as a
   * label that was set by hand.
   *
   * <p>A task that has room needs no such node, unless it is stuck while other tasks keep
   * restarting on its nodes. Sooner or later these take its room, and the plan would buy the node
   * again.
   */
  public Map<NodeId, TaskSpecRevision> nodesForPendingTasks(SimulationResult baseline) {
    Set<ServiceId> waiting =
        swarm.tasks().stream()
            .filter(it -> it.isPending() && it.hasNoSuitableNode())
            .map(Task::service)
            .collect(Collectors.toSet());
    List<Service> restarting = waiting.isEmpty() ? List.of() : SpareRoom.restarting(observed, now);
    List<Node> unsafe =
        swarm.nodes().stream().filter(it -> Constraint.admitsAny(it, restarting)).toList();
    Predicate<TaskSpecRevision> mayLoseRoom =
        task ->
            waiting.contains(task.service())
                && unsafe.stream()
                    .anyMatch(
                        it -> Constraint.areMet(it, task.template().requirements().constraints()));
    List<TaskSpecRevision> pending =
        baseline.groups().stream()
            .filter(
                it -> it.fit() != SimulationResult.Fit.ALWAYS || mayLoseRoom.test(it.revision()))
            .map(SimulationResult.TaskGroupResult::revision)
            .toList();
    if (pending.isEmpty()) {
      return Map.of();
    }
    SwarmState staying =
        swarm.only(task -> service(task.service()).filter(Service::isGlobal).isPresent());
    return Scenario.of(staying, now).nodesFor(pending);
  }

  /** Whether the nodes have reported enough for a plan. */
  public boolean knowsNodes() {
    return !isStateUnknown() && !awaitsDescription();
  }

  /** Whether the state of all nodes is unknown, for example after a change of leader. */
  public boolean isStateUnknown() {
    return !swarm.nodes().isEmpty()
        && swarm.nodes().stream().allMatch(node -> node.state() == Node.State.UNKNOWN);
  }

  /** Whether a node that takes tasks has just joined, and has not reported its resources yet. */
  public boolean awaitsDescription() {
    return swarm.nodes().stream()
        .filter(it -> it.state() == Node.State.UNKNOWN && it.hostname().isEmpty())
        .filter(it -> it.availability() == Node.Availability.ACTIVE)
        .flatMap(it -> it.joinedAt().stream())
        .anyMatch(joined -> joined.plus(TIME_TO_REGISTER).isAfter(now));
  }

  public boolean isStatePartlyUnknown() {
    return swarm.nodes().stream().anyMatch(node -> node.state() == Node.State.UNKNOWN);
  }

  public Optional<Node> node(NodeId id) {
    return Optional.ofNullable(nodes.get(id));
  }

  public Optional<Service> service(ServiceId id) {
    return Optional.ofNullable(services.get(id));
  }

  public String name(ServiceId id) {
    return service(id).map(Service::name).filter(it -> !it.isEmpty()).orElse(id.value());
  }
}
