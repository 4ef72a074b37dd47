package dev.apiarist.fake;

import dev.apiarist.autoscaling.CapacityPlanner;
import dev.apiarist.autoscaling.plan.CapacityPlan;
import dev.apiarist.cluster.BlockVolumes;
import dev.apiarist.cluster.ClusterVolume;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.Task.VolumeAttachment;
import dev.apiarist.cluster.TaskSpecRevision;
import dev.apiarist.cluster.TaskTemplate;
import dev.apiarist.cluster.change.ScalingRestrictions;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.GroupName;
import dev.apiarist.cluster.group.NodeTemplate;
import dev.apiarist.cluster.group.TagLabelMapping;
import dev.apiarist.cluster.port.AutoScalingGroups;
import dev.apiarist.cluster.port.Instances;
import dev.apiarist.cluster.port.LoadSources;
import dev.apiarist.cluster.port.ManagerEngine;
import dev.apiarist.cluster.port.NodeDisks;
import dev.apiarist.cluster.port.ParameterStore;
import dev.apiarist.cluster.port.SwarmClient;
import dev.apiarist.cluster.use.UsageReports;
import dev.apiarist.json.Json;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.ControllerTrigger;
import dev.apiarist.scheduler.SimulationRuns;
import dev.apiarist.settings.CapacitySettings;
import dev.apiarist.settings.Section;
import dev.apiarist.snapshot.ClusterSnapshot;
import dev.apiarist.store.Journal;
import dev.apiarist.store.JournalWriter;
import dev.apiarist.store.LeaseStore;
import dev.apiarist.store.Locks;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * A cluster in memory: fakes of AWS and Docker, and the clients that use them. A test describes its
 * nodes, services, tasks and groups. Nothing happens until it calls {@link FakeSwarm#tick} or
 * {@link FakeAutoScalingGroups#tick}.
 */
public class TestCluster {
  public static final TagLabelMapping LABELS = new TagLabelMapping(List.of("docker."), false);

  public final MutableClock clock;
  public final FakeInstances instances = new FakeInstances();
  public final FakeNodeDisks disks;
  public final FakeBlockVolumes volumes;
  public final FakeAutoScalingGroups asg;
  public final FakeSwarm swarm;
  public final FakeParameters parameters = new FakeParameters();
  public final InMemoryJournal journal = new InMemoryJournal();
  public final InMemoryLeaseStore leases = new InMemoryLeaseStore();
  public final InMemoryLocks locks = new InMemoryLocks();
  public final InMemoryControllerLease lease = new InMemoryControllerLease();
  public final InMemoryControllerQueue events = new InMemoryControllerQueue();
  public final FakeLoadSources loads = new FakeLoadSources();
  public final Interruptions interruptions = new Interruptions();
  public final InMemoryUsageReports usageReports = new InMemoryUsageReports();

  /** Whether the clients have {@link #usageReports}. */
  public boolean measuresUsage;

  public FakeBackupStore backups = new FakeBackupStore();
  final String name;
  private Predicate<String> hidden = id -> false;
  private String policy = "{}";
  protected boolean hasVolumes;

  /** Wraps the clients of AWS and Docker. */
  public interface Wrapper {
    <T> T wrap(Class<T> port, T target);
  }

  public TestCluster() {
    this("demo", new MutableClock());
  }

  public TestCluster(String name, MutableClock clock) {
    this.name = name;
    this.clock = clock;
    this.asg = new FakeAutoScalingGroups(name, instances, clock);
    this.disks = new FakeNodeDisks(name, instances);
    this.volumes = new FakeBlockVolumes(clock);
    this.swarm = new FakeSwarm(clock);
  }

  /** Adds ready workers with 2 CPUs and 4 GiB. */
  public TestCluster nodes(String... ids) {
    for (String id : ids) {
      node(id, node -> {});
    }
    return this;
  }

  /** Adds a ready worker with 2 CPUs, 4 GiB and a label. */
  public TestCluster labelled(String id, String label, String value) {
    return node(id, node -> node.nodeLabels.put(label, value));
  }

  /** Adds a worker with 2 CPUs and 4 GiB that is not ready or not active. */
  public TestCluster unavailable(String id, Node.State state, Node.Availability availability) {
    return node(
        id,
        node -> {
          node.state = state;
          node.availability = availability;
        });
  }

  /** Adds a worker that differs from the others. */
  public TestCluster node(String id, Consumer<FakeNode> change) {
    Node.Availability active = Node.Availability.ACTIVE;
    FakeNode node =
        new FakeNode(new NodeId(id), "host-" + id, "", Node.Role.WORKER, active, Map.of());
    change.accept(node);
    swarm.put(node);
    return this;
  }

  public TestCluster volume(ClusterVolume volume) {
    swarm.put(volume);
    return this;
  }

  /** Adds a replicated service whose tasks have these reservations and constraints. */
  public TestCluster service(String service, double cpus, double gib, String... constraints) {
    return replicated(
        service,
        reserving(cpus, gib)
            .withRequirements(TaskTemplate.NodeRequirements.constraints(constraints)));
  }

  public TestCluster replicated(String service, TaskTemplate template) {
    return service(service, it -> it.template(template));
  }

  public TestCluster global(String service, TaskTemplate template) {
    return service(service, it -> it.mode(Service.Mode.GLOBAL).template(template));
  }

  /** Adds a service whose ID is its name, or replaces it. */
  public TestCluster service(String service, UnaryOperator<ServiceDraft> change) {
    swarm.put(change.apply(new ServiceDraft(new ServiceId(service), service)).service());
    return this;
  }

  /** Adds pending tasks without a node. */
  public TestCluster pending(String service, int count) {
    return pending(service, count, clock.instant());
  }

  public TestCluster pending(String service, int count, Instant since) {
    for (int i = 0; i < count; i++) {
      task(service, "", Task.State.PENDING, Task.State.RUNNING, since);
    }
    return this;
  }

  /** Adds a running task on each of these nodes. */
  public TestCluster running(String service, String... nodes) {
    for (String node : nodes) {
      task(service, node, Task.State.RUNNING, Task.State.RUNNING);
    }
    return this;
  }

  /** Adds tasks that failed on a node some time ago. */
  public TestCluster failed(String service, String node, int times, Duration ago) {
    for (int i = 0; i < times; i++) {
      task(service, node, Task.State.FAILED, Task.State.SHUTDOWN, clock.instant().minus(ago));
    }
    return this;
  }

  /** Adds a task that is in a state since now. */
  public TestCluster task(String service, String node, Task.State state, Task.State desired) {
    return task(service, node, state, desired, clock.instant());
  }

  public TestCluster task(
      String service, String node, Task.State state, Task.State desired, Instant since) {
    return task(revision(service), node, state, desired, since);
  }

  /** Adds a task of any revision that is in a state since now. */
  public TestCluster task(
      TaskSpecRevision revision, String node, Task.State state, Task.State desired) {
    return task(revision, node, state, desired, clock.instant());
  }

  /**
   * Adds a task of any revision. On a node it uses the volumes that it mounts.
   *
   * @param node empty for a task without a node
   */
  public TestCluster task(
      TaskSpecRevision revision, String node, Task.State state, Task.State desired, Instant since) {
    Optional<Instant> when = Optional.of(since);
    return task(
        new Task(
            "t" + (swarm.tasks().size() + 1),
            0,
            revision,
            Optional.of(node).filter(id -> !id.isEmpty()).map(NodeId::new),
            Optional.empty(),
            state,
            desired,
            "",
            revision.template().clusterMounts().stream()
                .filter(mount -> state.compareTo(Task.State.ASSIGNED) >= 0)
                .map(it -> new VolumeAttachment("id-" + it.source(), it.source(), it.target()))
                .toList(),
            when,
            when,
            when));
  }

  public TestCluster task(Task task) {
    swarm.put(task);
    return this;
  }

  public TaskSpecRevision revision(String service) {
    return swarm.view().services().stream()
        .filter(it -> it.name().equals(service))
        .findFirst()
        .orElseThrow()
        .currentRevision();
  }

  /**
   * Adds a group of workers with 2 CPUs and 4 GiB.
   *
   * @param nodes the nodes of its instances. {@code +} is an instance that boots, {@code +node} one
   *     whose node is joining
   */
  public TestCluster group(String group, int min, int max, String... nodes) {
    return group(group, min, max, Optional.of(machine(2, 4)), nodes);
  }

  /** Adds a group of workers whose next node is known or unknown. */
  public TestCluster group(
      String group, int min, int max, Optional<NodeTemplate> next, String... nodes) {
    return group(group, Node.Role.WORKER, min, max, next, nodes);
  }

  /**
   * Adds a size of a group and its nodes: those of {@code web.4x16} have 4 CPUs and 16 GiB, and
   * belong to {@code web}.
   *
   * @param price the price of an hour; 0 if it is unknown
   */
  public TestCluster size(String group, int max, String type, double price, String... nodes) {
    String[] parts = group.split("[.x]", -1);
    NodeTemplate next =
        machine(Double.parseDouble(parts[1]), Double.parseDouble(parts[2]))
            .withPrice(Optional.of(price).filter(it -> it > 0));
    for (String id : nodes) {
      node(id, node -> node.resources = next.resources());
    }
    group(group, 0, max, Optional.of(next), nodes);
    FakeGroup created = asg.existing(new GroupName("apiarist-" + name + "-" + group));
    created.tags = new HashMap<>(created.tags);
    created.tags.put(Group.POOL_TAG, parts[0]);
    created.instanceTypes = List.of(type);
    return this;
  }

  public TestCluster managers(String group, int min, int max, String... nodes) {
    return group(group, Node.Role.MANAGER, min, max, Optional.of(machine(2, 4)), nodes);
  }

  private TestCluster group(
      String group,
      Node.Role role,
      int min,
      int max,
      Optional<NodeTemplate> next,
      String... nodes) {
    FakeGroup created = asg.existing(asg.create(group, role, min, max, Map.of()));
    created.nextNode = next;
    created.desired = nodes.length;
    for (String node : nodes) {
      boolean joining = node.startsWith("+");
      created.add(
          instances.launch("eu-west-1a", clock.instant()),
          joining ? "Pending:Wait" : "InService",
          Optional.of(joining ? node.substring(1) : node)
              .filter(id -> !id.isEmpty())
              .map(NodeId::new));
    }
    return this;
  }

  /** Sets the desired capacity of a group. Missing instances are not launched yet. */
  public TestCluster capacity(String group, int desired) {
    asg.setDesiredCapacity(new GroupName("apiarist-" + name + "-" + group), desired);
    return this;
  }

  /** Returns the instance of a node that a group was created with. */
  public InstanceId instance(String node) {
    return asg.view().stream()
        .flatMap(Group::allInstances)
        .filter(member -> member.node().equals(Optional.of(new NodeId(node))))
        .findFirst()
        .orElseThrow()
        .instance();
  }

  /** Sets the policy of a snapshot. */
  public TestCluster policy(String json) {
    policy = json;
    return this;
  }

  /** The next node of a group, with node labels. */
  public static NodeTemplate machine(double cpus, double gib, String... labels) {
    Map<String, String> pairs = new HashMap<>();
    for (int i = 0; i < labels.length; i += 2) {
      pairs.put(labels[i], labels[i + 1]);
    }
    return new NodeTemplate(
        reserving(cpus, gib).reservation(), Map.of(), pairs, FakeNode.LINUX, FakeNode.PLUGINS);
  }

  public static TaskTemplate reserving(double cpus, double gib) {
    return TaskTemplate.PLAIN.withReservation(
        new Resources(Math.round(cpus * 1e9), Math.round(gib * (1L << 30))));
  }

  public ClusterSnapshot snapshot() {
    return Section.of("policy", Json.parseObject(policy))
        .read(
            it ->
                new ClusterSnapshot(
                    clock.instant(),
                    swarm.view(),
                    asg.view(),
                    CapacitySettings.readPolicy(it),
                    ScalingRestrictions.read(it)));
  }

  public CapacityPlan plan() {
    return CapacityPlanner.plan(snapshot(), new SimulationRuns(10, 1));
  }

  public ClusterClients clients() {
    return clients(TestCluster::unchanged);
  }

  public ClusterClients clients(Wrapper wrapper) {
    Journal wrappedJournal = wrapper.wrap(Journal.class, journal);
    LeaseStore wrappedLeases = wrapper.wrap(LeaseStore.class, leases);
    return new ClusterClients(
        wrapper.wrap(AutoScalingGroups.class, new DelayedGroups(asg, id -> hidden.test(id))),
        wrapper.wrap(Instances.class, instances),
        wrapper.wrap(NodeDisks.class, disks),
        hasVolumes ? Optional.of(wrapper.wrap(BlockVolumes.class, volumes)) : Optional.empty(),
        measuresUsage
            ? Optional.of(wrapper.wrap(UsageReports.class, usageReports))
            : Optional.empty(),
        wrapper.wrap(LoadSources.class, loads),
        new WrappedManagers(swarm, wrapper),
        wrapper.wrap(ParameterStore.class, parameters),
        backups,
        wrappedJournal,
        wrappedLeases,
        wrapper.wrap(Locks.class, locks),
        clock,
        new JournalWriter.Factory(wrappedJournal, wrappedLeases, clock));
  }

  private record WrappedManagers(FakeSwarm swarm, Wrapper wrapper) implements SwarmClient.Factory {
    @Override
    public SwarmClient connect(List<String> addresses) {
      return wrapper.wrap(SwarmClient.class, swarm.connect(addresses));
    }

    @Override
    public ManagerEngine engine(String address) {
      return wrapper.wrap(ManagerEngine.class, swarm.engine(address));
    }
  }

  private static <T> T unchanged(Class<T> port, T target) {
    return target;
  }

  /** Hides instances from the view of their groups. */
  public void hide(Predicate<String> ids) {
    hidden = ids;
  }

  public ControllerTrigger trigger() {
    return new ControllerTrigger(lease, events, clock);
  }
}
