package dev.apiarist.controller;

import dev.apiarist.bootstrap.EnrollResponse;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.PortRange;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.GroupName;
import dev.apiarist.cluster.group.TagLabelMapping;
import dev.apiarist.cluster.port.LoadBalancer;
import dev.apiarist.controller.capacity.ClusterObserver;
import dev.apiarist.controller.ingress.TargetReconciler;
import dev.apiarist.fake.FakeLoadBalancer;
import dev.apiarist.fake.FunctionKilledError;
import dev.apiarist.node.ExistingSwarm;
import dev.apiarist.node.GroupScaleDown;
import dev.apiarist.node.GroupScaleDown.Requester;
import dev.apiarist.node.NodeLifecyclePolicy;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.GroupCapacity;
import dev.apiarist.pass.PendingLifecycleAction;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.Decision;
import dev.apiarist.store.DecisionKind;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Three managers and a group of workers without autoscaling, which a test drives step by step. Each
 * step takes five seconds, in which instances join at once and the controller makes a pass. For
 * real delays, autoscaling and random faults on the same fakes, write a story for {@code
 * dev.apiarist.simulation}.
 */
public final class LifecycleTestCluster extends ControllerTestCluster {
  public static final Duration STEP = Duration.ofSeconds(5);

  /** The default policy with a short drain timeout. */
  public static final NodeLifecyclePolicy SHORT_DRAIN_TIMEOUT =
      policy(Duration.ofSeconds(30), POLICY.watch(), Optional.empty());

  /** The default policy with a watch of one step. */
  static final NodeLifecyclePolicy SHORT_WATCH =
      policy(POLICY.drainTimeout(), STEP, Optional.empty());

  /** A load balancer without ports, in front of group web. */
  public final FakeLoadBalancer loadBalancer = new FakeLoadBalancer(instances, clock);

  public final GroupName managers = asg.create("managers", Node.Role.MANAGER, 3, 7, Map.of());
  public final GroupName web =
      asg.create("web", Node.Role.WORKER, 0, 4, Map.of("docker.role", "web", "team", "blue"));

  public final Set<InstanceId> neverBoot = new HashSet<>();
  public boolean nothingBoots;
  public boolean controllerIsDown;

  /** The time from the last kill of a controller to the next successful invocation. */
  public Duration outage = Duration.ZERO;

  private boolean hasCertificate;

  private Optional<PortRange> publish = Optional.empty();
  private @Nullable Instant killedAt;
  private final ClusterClients clients = cluster();

  /** Creates a healthy cluster with three managers and no workers. */
  public static LifecycleTestCluster withThreeManagers() {
    LifecycleTestCluster cluster = new LifecycleTestCluster();
    cluster.runUntilIdle();
    cluster.run(Duration.ofMinutes(2));
    return cluster;
  }

  /** Creates a cluster that joins a swarm of three managers and two workers. */
  public static LifecycleTestCluster besideExistingSwarm() {
    LifecycleTestCluster cluster = new LifecycleTestCluster();
    ExistingSwarm existing =
        new ExistingSwarm(List.of("10.9.0.1", "10.9.0.2", "10.9.0.3"), List.of());
    cluster.existingSwarm = Optional.of(existing);
    cluster.policy = policy(POLICY.drainTimeout(), POLICY.watch(), cluster.existingSwarm);
    existing.managers().forEach(address -> cluster.existing(address, Node.Role.MANAGER));
    cluster.existing("10.9.1.1", Node.Role.WORKER);
    cluster.existing("10.9.1.2", Node.Role.WORKER);
    cluster.swarm.changeLeader(cluster.swarm.nodes().getFirst().id());
    cluster.swarm.nodes().forEach(node -> cluster.swarm.revive(node.id()));
    return cluster;
  }

  private NodeId existing(String address, Node.Role role) {
    return swarm.join("ip-" + address, address, role, Node.Availability.ACTIVE, Map.of());
  }

  @Override
  Optional<TargetReconciler.Ingress> ingress() {
    return Optional.of(
        new TargetReconciler.Ingress(
            interruptions.guard(LoadBalancer.class, loadBalancer),
            "web",
            FakeLoadBalancer.DELAY,
            publish,
            hasCertificate));
  }

  /** Lets services open these ports at the load balancer. */
  public void allowPublishing(PortRange range) {
    publish = Optional.of(range);
    restartController();
  }

  /** Deploys the load balancer with a certificate. */
  public void useCertificate() {
    hasCertificate = true;
    restartController();
  }

  /** Deploys the controller with or without the table of the nodes' reports. */
  public void measureUsage(boolean enabled) {
    measuresUsage = enabled;
    restartController();
  }

  /** Lets services use block volumes. */
  public void useVolumes() {
    hasVolumes = true;
    restartController();
  }

  /** Makes a pass one minute later, which includes the work that is due once a minute. */
  public void nextMinute() {
    clock.advance(Duration.ofMinutes(1));
    pass();
  }

  /** Returns the controller's decisions of kind {@code controller}. */
  public List<Decision> controllerDecisions() {
    return journal.decisions(DecisionKind.CONTROLLER);
  }

  public GroupScaleDown scaleDown() {
    return new GroupScaleDown(
        clients,
        new ClusterObserver(clients, snapshot().capacity(), new TagLabelMapping(List.of(), false)));
  }

  /** Removes workers like a scale request with {@code force}. */
  public GroupScaleDown.Result shrink(int workers) {
    return request(group -> scaleDown().removeWorkers(group, workers, Requester.FORCED_CALL));
  }

  /** Changes the group of workers like a scale request. */
  public <T> T request(Function<GroupCapacity.LockedPool, T> change) {
    return clients.capacity().request("web", true, change).orElseThrow();
  }

  /** Launches workers. They boot as time advances. */
  public List<InstanceId> launch(int workers) {
    asg.setDesiredCapacity(web, asg.view(web).desired() + workers);
    return asg.tick();
  }

  /** Launches a worker that does not boot. */
  public InstanceId launchWithoutBoot() {
    InstanceId instance = launch(1).getFirst();
    neverBoot.add(instance);
    return instance;
  }

  public void pulls(InstanceId instance) {
    new ControllerMemory(leases, clock.instant())
        .put(PendingLifecycleAction.PULLING, instance.value(), true);
  }

  /** Stores a bootstrap failure, as the enroll function does. */
  public void bootstrapFails(InstanceId instance, String reason) {
    new ControllerMemory(leases, clock.instant())
        .put(PendingLifecycleAction.BOOTSTRAP_FAILED, instance.value(), reason);
  }

  /** Launches workers and waits until they are in service. */
  public List<InstanceId> workers(int count) {
    List<InstanceId> launched = launch(count);
    runUntilIdle();
    return launched;
  }

  /** Gives the group {@code web} a second size, and waits until its nodes are in service. */
  public GroupName addSize(int max, int nodes) {
    GroupName size =
        asg.create("web.4x16", Node.Role.WORKER, 0, max, Map.of(Group.POOL_TAG, "web"));
    asg.setDesiredCapacity(size, nodes);
    runUntilIdle();
    return size;
  }

  /** Launches workers and waits for an hour, so that they do not count as possible replacements. */
  public List<InstanceId> oldWorkers(int count) {
    List<InstanceId> launched = workers(count);
    clock.advance(Duration.ofHours(1));
    return launched;
  }

  /** Lets the instance's engine join the swarm. */
  public NodeId boot(InstanceId instance) {
    boolean manager =
        asg.view(managers).members().stream().anyMatch(it -> it.instance().equals(instance));
    String address = instances.get(instance).privateAddress();
    boolean first = swarm.everJoined() == 0;
    return first
        ? swarm.init(instance, address, Map.of())
        : swarm.join(instance, address, manager ? Node.Role.MANAGER : Node.Role.WORKER, Map.of());
  }

  /** Advances the time by one step. */
  public void step() {
    elapse();
    if (!controllerIsDown) {
      pass();
    }
    swarm.tick();
    clock.advance(STEP);
  }

  private void elapse() {
    asg.tick();
    asg.takeEvents();
    bootInstances();
  }

  public void run(Duration duration) {
    for (Duration past = Duration.ZERO; past.compareTo(duration) < 0; past = past.plus(STEP)) {
      step();
    }
  }

  /**
   * Invokes the controller as AWS does: once a minute, and for each event or message. A killed
   * controller does not release its lease.
   */
  public void runInvocations(Duration duration) {
    Instant end = clock.instant().plus(duration);
    Instant schedule = clock.instant();
    while (clock.instant().isBefore(end)) {
      int messages = asg.takeEvents().size() + events.take().size();
      boolean woken = messages > 0;
      if (woken || !schedule.isAfter(clock.instant())) {
        schedule = woken ? schedule : clock.instant().plus(Duration.ofMinutes(1));
        invoke(woken);
      } else {
        advanceOneSecond();
      }
    }
  }

  /** Invokes the controller once in a new function instance. */
  public void invoke(boolean woken) {
    Instant began = clock.instant();
    Controller controller = new Controller(reconciler(), trigger(), pause -> advanceOneSecond());
    try {
      String how = controller.run(woken, began.plus(Duration.ofMinutes(2)));
      if (killedAt != null && !how.startsWith("another")) {
        outage = Duration.between(killedAt, began);
        killedAt = null;
      }
    } catch (FunctionKilledError killed) {
      kills++;
      killedAt = clock.instant();
    }
  }

  private void advanceOneSecond() {
    asg.tick();
    bootInstances();
    swarm.tick();
    clock.advance(Duration.ofSeconds(1));
  }

  /** Advances the time until nothing is in progress, but at most 40 minutes. */
  public void runUntilIdle() {
    for (int i = 0, quiet = 0; i < 480 && quiet < 2; i++) {
      step();
      quiet = inProgress.isEmpty() ? quiet + 1 : 0;
    }
    swarm.settle();
  }

  public Node node(InstanceId instance) {
    List<Node> nodes = swarm.nodesOf(instance);
    if (nodes.size() != 1) {
      throw new AssertionError("instance " + instance + " has nodes " + nodes);
    }
    return nodes.getFirst();
  }

  public String state(InstanceId instance) {
    return asg.view().stream()
        .flatMap(Group::allInstances)
        .filter(member -> member.instance().equals(instance))
        .map(Group.Member::lifecycleState)
        .findFirst()
        .orElse("gone");
  }

  /** Whether the enroll function now allows the instance to initialise or join the swarm. */
  private boolean enrolled(InstanceId id, Node.Role role) {
    return ask(instances.get(id), role, "join") instanceof EnrollResponse.EngineCall;
  }

  private void bootInstances() {
    for (Group group : asg.view()) {
      for (Group.Member member : group.allInstances().toList()) {
        InstanceId id = member.instance();
        if (!nothingBoots
            && member.lifecycleState().contains("Pending")
            && !neverBoot.contains(id)
            && swarm.nodesOf(id).isEmpty()
            && enrolled(id, group.role())) {
          boot(id);
        }
      }
    }
  }
}
