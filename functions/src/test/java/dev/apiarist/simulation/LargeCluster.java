package dev.apiarist.simulation;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskSpecRevision;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.GroupName;
import dev.apiarist.cluster.group.Instance;
import dev.apiarist.cluster.port.RegistryLogin;
import dev.apiarist.cluster.use.UsageReports;
import dev.apiarist.controller.Reconciler;
import dev.apiarist.controller.health.EmbeddedMetrics;
import dev.apiarist.fake.TestCluster;
import dev.apiarist.handler.ControllerFunction;
import dev.apiarist.json.Json;
import dev.apiarist.node.NodeLabels;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.settings.Section;
import dev.apiarist.simulation.CostMeter.Cost;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Measures passes of the real controller in a large cluster. A node has 2 CPUs, 4 GiB and 7 tasks,
 * a service has up to 10 replicas, and a group up to 500 nodes.
 */
public final class LargeCluster {
  private static final int GROUP_SIZE = 500;
  private static final int REPLICAS = 10;

  /** Each round gives every node a task. Its stride mixes the services that share a node. */
  private static final List<Integer> STRIDES = List.of(1, 3, 7, 9, 11, 13, 17);

  private final TestCluster cluster = new TestCluster();
  private final List<Machine> workers = new ArrayList<>();
  private final Random random = new Random(1);
  private final CostMeter meter = new CostMeter();
  private final ClusterClients clients;
  private final Reconciler reconciler;
  private int terminations;
  private boolean hasHotNodes;

  private record Machine(InstanceId instance, NodeId node, List<String> containers) {}

  /**
   * Creates a cluster whose tasks all run.
   *
   * @param reservation of each task, in CPUs and GiB. With 0, the nodes report their use
   */
  public LargeCluster(int nodes, double reservation) {
    cluster.measuresUsage = reservation == 0;
    launch("managers", Node.Role.MANAGER, 1);
    Map<String, Object> groups = new HashMap<>();
    for (int left = nodes; left > 0; left -= GROUP_SIZE) {
      launch("g" + left, Node.Role.WORKER, Math.min(GROUP_SIZE, left));
      groups.put("g" + left, Json.object("capacity", Json.object("scaleDown", "on")));
    }
    for (int first = 0; first < STRIDES.size() * nodes; first += REPLICAS) {
      deploy(first, reservation);
    }
    clients =
        cluster.clients(
            Call.ports(Call.Caller.CONTROLLER, List.of(meter::exclude, this::countTerminations)));
    reconciler =
        ControllerFunction.reconciler(
            clients,
            Section.lenient(
                "", Json.object("groups", groups, "capacity", Json.object("relieve", "on"))),
            Optional.empty(),
            new EmbeddedMetrics("Apiarist/demo", _ -> true, 0, _ -> {}),
            (_, _) -> {},
            () -> new RegistryLogin("registry", "user", "password"));
  }

  public void overloadEveryTenthNode() {
    hasHotNodes = true;
  }

  public void killEveryTenthNode() {
    for (int i = 0; i < workers.size(); i += 10) {
      cluster.swarm.kill(workers.get(i).node);
    }
    cluster.swarm.orchestrate();
  }

  public SwarmState swarm() {
    return cluster.swarm.state();
  }

  public boolean hasTerminatedInstances() {
    return terminations > 0;
  }

  /** Lets time pass, and then runs the controller once. */
  public Cost<Reconciler.Result> passAfter(Duration time) {
    cluster.clock.advance(time);
    if (cluster.measuresUsage) {
      reportUse();
    }
    Cost<Reconciler.Result> pass = meter.measure(() -> reconciler.reconcile(Instant.MAX));
    if (!pass.result().faults().isEmpty()) {
      throw new IllegalStateException("the pass has failed: " + pass.result().faults());
    }
    return pass;
  }

  /** Measures what a function does with the clients of this cluster. */
  public <T> Cost<T> measure(Function<ClusterClients, T> function) {
    return meter.measure(() -> function.apply(clients));
  }

  private @Nullable Object countTerminations(Call call) {
    if (call.name().equals("terminate")) {
      terminations++;
    }
    return call.proceed();
  }

  private void launch(String name, Node.Role role, int count) {
    boolean isManager = role == Node.Role.MANAGER;
    GroupName groupName =
        cluster.asg.create(
            name, role, isManager ? count : 0, isManager ? count : 2 * count, Map.of());
    cluster.asg.setDesiredCapacity(groupName, count);
    Group group = cluster.asg.view(groupName);
    for (InstanceId id : cluster.asg.tick()) {
      Instance instance = cluster.instances.get(id);
      Map<String, String> labels = NodeLabels.desired(group, instance, TestCluster.LABELS);
      NodeId node =
          isManager
              ? cluster.swarm.init(id, instance.privateAddress(), labels)
              : cluster.swarm.join(id, instance.privateAddress(), role, labels);
      cluster.swarm.changeNode(node, NodeChange.labels(labels));
      cluster.swarm.changeNode(
          node,
          NodeChange.availability(isManager ? Node.Availability.DRAIN : Node.Availability.ACTIVE));
      cluster.asg.complete(
          new Group.LifecycleHook(groupName, Group.LifecycleHook.LAUNCH, id),
          Group.LifecycleHook.Result.CONTINUE);
      if (!isManager) {
        workers.add(new Machine(id, node, new ArrayList<>()));
      }
    }
  }

  private void deploy(int firstTask, double reservation) {
    String name = "s" + firstTask / REPLICAS;
    int replicas = Math.min(REPLICAS, STRIDES.size() * workers.size() - firstTask);
    cluster.service(
        name,
        it -> it.replicas(replicas).template(TestCluster.reserving(reservation, reservation)));
    TaskSpecRevision revision = cluster.swarm.service(new ServiceId(name)).currentRevision();
    Optional<Instant> now = Optional.of(cluster.clock.instant());
    for (int slot = 1; slot <= replicas; slot++) {
      int task = firstTask + slot - 1;
      Machine machine = workers.get(task * STRIDES.get(task / workers.size()) % workers.size());
      String container = "%012x".formatted(random.nextLong(1L << 47));
      machine.containers.add(container);
      cluster.task(
          new Task(
              name + "." + slot,
              slot,
              revision,
              Optional.of(machine.node),
              Optional.of(container),
              Task.State.RUNNING,
              Task.State.RUNNING,
              "",
              List.of(),
              now,
              now,
              now));
    }
  }

  /** Half of the nodes use 46% of their CPUs, and the others 79%, or 97% if they are hot. */
  private void reportUse() {
    for (int i = 0; i < workers.size(); i++) {
      int usual = i % 2 == 0 ? 120 : 215;
      Map<String, UsageReports.Container> used = new HashMap<>();
      long sum = 50;
      for (String id : workers.get(i).containers) {
        int cpu = (hasHotNodes && i % 10 == 1 ? 265 : usual) + random.nextInt(10);
        sum += cpu;
        used.put(
            id,
            new UsageReports.Container(Resources.ofMilliAndMib(cpu, 200 + random.nextInt(20)), 0));
      }
      cluster.usageReports.put(
          workers.get(i).instance,
          new UsageReports.Report(
              cluster.clock.instant(), Resources.ofMilliAndMib(sum, 1900), used, Set.of()));
    }
  }
}
