package dev.apiarist.controller.capacity;

import dev.apiarist.autoscaling.CapacityPlanner;
import dev.apiarist.autoscaling.ConfirmedPlan;
import dev.apiarist.autoscaling.UnallocatedTasks;
import dev.apiarist.autoscaling.advice.RecentAdvice;
import dev.apiarist.autoscaling.forecast.NodeImages;
import dev.apiarist.autoscaling.plan.CapacityPlan;
import dev.apiarist.autoscaling.plan.CapacityPlanJson;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.change.Pause;
import dev.apiarist.cluster.change.ScalingRestrictions;
import dev.apiarist.cluster.change.WaitingReplicas;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.ImagesToPull;
import dev.apiarist.cluster.group.Instance;
import dev.apiarist.cluster.group.NodeTemplate;
import dev.apiarist.cluster.group.TagLabelMapping;
import dev.apiarist.cluster.port.SwarmClient;
import dev.apiarist.cluster.use.Usage;
import dev.apiarist.cluster.use.UsageHistory;
import dev.apiarist.controller.capacity.GroupCost.InstanceCost;
import dev.apiarist.controller.relief.ReliefStep;
import dev.apiarist.json.Json;
import dev.apiarist.node.Snapshots;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.PastIncrease;
import dev.apiarist.pass.Purchases;
import dev.apiarist.pass.Shortage;
import dev.apiarist.pass.SwarmMemory;
import dev.apiarist.pass.UsageStore;
import dev.apiarist.replicas.Reserve;
import dev.apiarist.scheduler.SimulationRuns;
import dev.apiarist.settings.CapacitySettings;
import dev.apiarist.settings.Section;
import dev.apiarist.settings.UsePolicy;
import dev.apiarist.snapshot.ClusterSnapshot;
import dev.apiarist.snapshot.GroupJson;
import dev.apiarist.snapshot.SnapshotPolicy;
import dev.apiarist.snapshot.SnapshotWriter;
import dev.apiarist.snapshot.UsageJson;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.ControllerMemory.Kind;
import dev.apiarist.store.PauseParameter;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the state of the swarm and its groups into a snapshot. All methods throw {@link
 * DependencyException} if Swarm or AWS does not answer.
 */
public final class ClusterObserver implements Snapshots {
  /** The default number of simulated scheduling orders. */
  public static final int DEFAULT_ORDERS = SimulationRuns.DEFAULT.count();

  /** Since when a node has been unneeded. */
  public static final Kind<Instant> UNNEEDED =
      Kind.since("UNNEEDED", Duration.ofDays(8)).in("unneeded");

  /** A node got a cheaper replacement, so it is the first to be unneeded, and gets no other. */
  public static final Kind<Boolean> REPLACED =
      Kind.present("REPLACED", Duration.ofHours(6)).in("unneeded");

  /** By pool: a service with a reserve has just removed replicas there, after its own long wait. */
  public static final Kind<Boolean> FREED = Kind.present("FREED", Reserve.NODE_WAIT).in("unneeded");

  /** Until when a group gets no more nodes, because its launches are suspended or blocked. */
  static final Kind<Instant> SCALE_UP_BLOCKED =
      Kind.time("SCALE_UP_BLOCKED", Duration.ofMinutes(10), "until").in("capacity");

  /** By service ID. */
  public static final Kind<WaitingReplicas> WAITING_REPLICAS =
      Kind.of(
              "WAITING_REPLICAS",
              Duration.ofMinutes(10),
              tree -> WaitingReplicas.read(Section.lenient("", tree)),
              WaitingReplicas::write)
          .in("capacity");

  private final ClusterClients clients;
  private final CapacitySettings capacity;
  private final UsageStore usageStore;
  private final RecentAdvice advice = new RecentAdvice();
  private final NodeTemplateResolver nodeTemplateResolver;

  /** Their type, zone and launch time never change, so a warm function reads each once. */
  private final Map<InstanceId, Instance> instances = new ConcurrentHashMap<>();

  private volatile @Nullable Described lastDescribed;
  private volatile @Nullable StoredCurves storedCurves;

  /** The curves are large, and change only once an hour. */
  private record StoredCurves(UsageHistory readWith, Usage.Curves curves) {}

  /** The groups with their templates, and their inputs. All facts about them are in one list. */
  private record Described(
      List<Group> groups, List<Node> nodes, Map<String, String> facts, List<Group> result) {}

  public ClusterObserver(
      ClusterClients clients, CapacitySettings capacity, TagLabelMapping tagLabels) {
    this.clients = clients;
    this.capacity = capacity;
    this.usageStore = clients.usageStore();
    this.nodeTemplateResolver =
        new NodeTemplateResolver(clients.instances(), tagLabels, clients.volumes().isPresent());
  }

  @Override
  public UsePolicy usePolicy() {
    return capacity.use();
  }

  @Override
  public ClusterSnapshot snapshotOf(SwarmState swarm) {
    return withoutCurves(clients.groups().groups(), swarm).snapshot();
  }

  /** The text has no secrets. It is empty unless requested, or if it is too long. */
  public record Observation(
      ClusterSnapshot snapshot, ControllerMemory memory, Optional<String> text) {
    /** Counts the tasks that need a node, by the short name of the group that can provide it. */
    public Map<String, Long> pendingTasks() {
      return plan().pendingByGroup();
    }

    /** Counts the tasks of each service that Swarm has given no address for a minute. */
    public Map<ServiceId, Integer> unallocatedTasks() {
      return UnallocatedTasks.count(snapshot.swarm(), snapshot.takenAt());
    }

    /** Returns how much of its memory each manager uses, in percent. */
    public Map<NodeId, Long> memoryUsed() {
      Map<NodeId, Long> used = new LinkedHashMap<>();
      for (Node node : snapshot.swarm().nodes()) {
        node.instance()
            .flatMap(instance -> memory.get(MemoryUse.MEMORY_USED, instance.value()))
            .ifPresent(measured -> used.put(node.id(), measured.percent()));
      }
      return used;
    }

    CapacityPlan plan() {
      return CapacityPlanner.plan(snapshot, SimulationRuns.DEFAULT);
    }

    /** Returns the images that the next node of a group may need, the most urgent ones first. */
    public ImagesToPull imagesFor(Group group) {
      return snapshot.groups().stream()
          .filter(described -> described.name().equals(group.name()))
          .findFirst()
          .map(described -> NodeImages.of(snapshot, described))
          .orElse(ImagesToPull.NONE);
    }
  }

  /** Returns the plan as JSON. A saved copy of the snapshot gives the same plan. */
  public String plan(Observation observed, int orders) {
    return json(CapacityPlanner.plan(observed.snapshot, runs(orders)), observed.snapshot);
  }

  /** Returns the plan as JSON. Reads tasks that have ended only if the plan moves tasks. */
  public String plan(SwarmClient swarm, int orders) {
    ClusterSnapshot snapshot = observe(swarm).snapshot();
    return json(ConfirmedPlan.toShow(snapshot, swarm::history, runs(orders)), snapshot);
  }

  private String json(CapacityPlan plan, ClusterSnapshot snapshot) {
    return CapacityPlanJson.withAdvice(plan, advice.of(snapshot));
  }

  private static SimulationRuns runs(int orders) {
    return new SimulationRuns(orders, SimulationRuns.DEFAULT.seed());
  }

  /** Returns the costs of all instances in groups. Empty if AWS does not answer. */
  public Map<InstanceId, InstanceCost> instanceCosts(List<Group> groups) {
    Set<InstanceId> members =
        groups.stream()
            .flatMap(group -> group.members().stream())
            .map(Group.Member::instance)
            .collect(Collectors.toSet());
    instances.keySet().retainAll(members);
    members.removeAll(instances.keySet());
    try {
      if (!members.isEmpty()) {
        instances.putAll(clients.instances().describe(members));
      }
      Map<InstanceId, Double> hourly =
          new PriceCache(clients.instances(), clients.journals(), clients.leases(), clients.clock())
              .hourlyPrices(instances.values());
      return instances.values().stream()
          .collect(
              Collectors.toMap(
                  Instance::id,
                  it ->
                      new InstanceCost(
                          it.launchedAt(),
                          Optional.ofNullable(hourly.get(it.id()))
                              .map(price -> price * NodeTemplate.HOURS_PER_MONTH))));
    } catch (DependencyException unknown) {
      return Map.of();
    }
  }

  /** Reads everything except tasks that have ended. */
  public Observation observe(SwarmClient swarm) {
    return observe(
        clients.groups().groups(),
        swarm.state(),
        clients.memory(),
        PauseParameter.read(clients.parameters()));
  }

  /** Reads everything except the groups, a pause and tasks that have ended. */
  public Observation observe(SwarmClient swarm, List<Group> groups) {
    return withoutCurves(groups, swarm.state());
  }

  /** Reads everything, including tasks that have ended. This is slow on large swarms. */
  Observation observeHistory(SwarmClient swarm) {
    return withoutCurves(clients.groups().groups(), swarm.history());
  }

  /** Reads everything, including tasks that have ended, and keeps the text of the snapshot. */
  public Observation observeText(SwarmClient swarm) {
    SnapshotWriter writer = new SnapshotWriter(SnapshotWriter.MAX_RESPONSE_LENGTH);
    Observation observed =
        observe(
            clients.groups().groups(),
            swarm.history(writer::reset),
            clients.memory(),
            PauseParameter.read(clients.parameters()));
    return new Observation(
        observed.snapshot, observed.memory, writer.build(otherMembers(observed.snapshot)));
  }

  /** Uses the state that a pass of the controller has already read. */
  public Observation observe(ClusterState state) {
    return assemble(
        state.groups(), state.swarmState(), state.memory(), state.view().pause(), state.usage());
  }

  private Observation withoutCurves(List<Group> groups, SwarmState state) {
    Usage usage =
        clients.usage().isEmpty()
            ? Usage.NONE
            : usageStore.read(usageStore.history(), state, capacity.use());
    return assemble(groups, state, clients.memory(), Optional.empty(), usage);
  }

  /** Read the groups first, so that the swarm has the node of every instance in service. */
  public Observation observe(
      List<Group> groups, SwarmState state, ControllerMemory memory, Optional<Pause> pause) {
    return assemble(groups, state, memory, pause, usageWithCurves(state));
  }

  private Usage usageWithCurves(SwarmState state) {
    if (clients.usage().isEmpty()) {
      return Usage.NONE;
    }
    UsageHistory history = usageStore.history();
    return usageStore
        .read(history, state, capacity.use())
        .with(history.extend(curves(history), state, clients.now()));
  }

  /** The peaks include the curves, so a plan goes on without them. */
  private Usage.Curves curves(UsageHistory history) {
    StoredCurves stored = storedCurves;
    if (stored == null || stored.readWith.isHourOver(history.lastReading(), capacity.use())) {
      try {
        stored = new StoredCurves(history, usageStore.curves());
      } catch (DependencyException unreadable) {
        return Usage.Curves.NONE;
      }
      storedCurves = history.lastReading().equals(Instant.EPOCH) ? null : stored;
    }
    return stored.curves;
  }

  private Observation assemble(
      List<Group> groups,
      SwarmState state,
      ControllerMemory memory,
      Optional<Pause> pause,
      Usage usage) {
    Instant now = clients.now().truncatedTo(ChronoUnit.SECONDS);
    List<Group> described = describe(groups, state.nodes(), memory);
    ClusterSnapshot snapshot =
        new ClusterSnapshot(
            now,
            SwarmMemory.complete(state, memory, now),
            described,
            capacity,
            restrictions(groups, state.nodes(), memory, pause, now),
            usage);
    return new Observation(snapshot, memory, Optional.empty());
  }

  /** Between most passes nothing has changed, so the last answer still holds. */
  private List<Group> describe(List<Group> groups, List<Node> nodes, ControllerMemory memory) {
    Map<String, String> facts = memory.listOf(NodeTemplateResolver.KNOWN);
    Described last = lastDescribed;
    if (last != null
        && last.groups.equals(groups)
        && last.nodes.equals(nodes)
        && last.facts.equals(facts)) {
      return last.result;
    }
    List<Group> result = nodeTemplateResolver.groups(groups, nodes, memory);
    // What it has stored must be stored again if the table loses it.
    boolean hasStored = !facts.equals(memory.listOf(NodeTemplateResolver.KNOWN));
    lastDescribed = hasStored ? null : new Described(groups, nodes, facts, result);
    return result;
  }

  private ScalingRestrictions restrictions(
      List<Group> groups,
      List<Node> nodes,
      ControllerMemory memory,
      Optional<Pause> pause,
      Instant now) {
    Map<String, Instant> backOff = new LinkedHashMap<>();
    Map<String, Instant> scaleUpBlocked = new LinkedHashMap<>();
    for (Group group : groups) {
      String name = group.shortName();
      Optional<Instant> launchBlocked = memory.get(SCALE_UP_BLOCKED, name);
      // Missing instances are not expected while AWS has none, or while launches are suspended.
      launchBlocked
          .filter(until -> group.suspendedProcesses().contains("Launch"))
          .or(() -> Shortage.backOff(group, memory, now))
          .ifPresent(until -> backOff.put(name, until));
      Stream.concat(
              new Purchases(clients, memory).coolsDownUntil(group).stream(), launchBlocked.stream())
          .max(Comparator.naturalOrder())
          .ifPresent(until -> scaleUpBlocked.put(name, until));
    }
    Map<String, Instant> unneeded = new LinkedHashMap<>();
    for (String node : memory.subjects(UNNEEDED)) {
      memory.get(UNNEEDED, node).ifPresent(since -> unneeded.put(node, since));
    }
    Map<String, String> relieved = new LinkedHashMap<>();
    for (String service : memory.subjects(ReliefStep.RELIEVED)) {
      memory.get(ReliefStep.RELIEVED, service).ifPresent(label -> relieved.put(service, label));
    }
    return new ScalingRestrictions(
        backOff,
        scaleUpBlocked,
        unneeded.keySet().stream().map(NodeId::new).collect(Collectors.toSet()),
        unneeded,
        memory.subjects(REPLACED).stream().map(NodeId::new).collect(Collectors.toSet()),
        relieved,
        pause.filter(it -> it.isInForce(now)),
        ClusterState.running(memory),
        Set.copyOf(memory.subjects(PastIncrease.FOR_UPGRADE)),
        new Cautions(memory, now).of(groups, nodes),
        waitingReplicas(memory, now));
  }

  private static Map<String, WaitingReplicas> waitingReplicas(
      ControllerMemory memory, Instant now) {
    Map<String, WaitingReplicas> waiting = new LinkedHashMap<>();
    for (String service : memory.subjects(WAITING_REPLICAS)) {
      memory
          .get(WAITING_REPLICAS, service)
          .filter(it -> !it.hasTimedOut(now))
          .ifPresent(it -> waiting.put(service, it));
    }
    return waiting;
  }

  private static Map<String, String> otherMembers(ClusterSnapshot snapshot) {
    Map<String, String> members = new LinkedHashMap<>();
    members.put("takenAt", Json.write(snapshot.takenAt().toString()));
    members.put("groups", GroupJson.writeAll(snapshot.groups()));
    members.put("policy", new SnapshotPolicy(snapshot.capacity(), snapshot.restrictions()).json());
    if (!snapshot.usage().equals(Usage.NONE)) {
      members.put("usage", UsageJson.write(snapshot.usage()));
    }
    return members;
  }
}
