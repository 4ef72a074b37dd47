package dev.apiarist.benchmarks;

import dev.apiarist.cluster.Group;
import dev.apiarist.cluster.GroupName;
import dev.apiarist.cluster.Instance;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.SwarmClient.NodeChange;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskSpecRevision;
import dev.apiarist.controller.LifecycleTestCluster;
import dev.apiarist.controller.Reconciler;
import dev.apiarist.controller.capacity.ClusterObserver;
import dev.apiarist.controller.capacity.GroupAutoscaler;
import dev.apiarist.controller.health.EmbeddedMetrics;
import dev.apiarist.fake.TestCluster;
import dev.apiarist.node.NodeLabels;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.request.ScalingPolicy;
import dev.apiarist.settings.CapacitySettings;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/**
 * Measures a whole pass of the controller over a cluster at rest, with its plan and the work of
 * each minute. Every node is needed and runs seven tasks. AWS and Docker are in-memory fakes.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.SampleTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
public class ControllerPass {
  private static final int TASKS_PER_NODE = 7;
  private static final int NODES_PER_SERVICE = 5;

  @Param({"500", "5000"})
  public int nodes;

  private final TestCluster cluster = new TestCluster();
  private final Reconciler reconciler = reconciler(cluster.clients());

  @Setup
  public void createCluster() {
    launch(Node.Role.MANAGER, 1);
    List<NodeId> workers = launch(Node.Role.WORKER, nodes);
    for (int first = 0; first < nodes; first += NODES_PER_SERVICE) {
      deploy("s" + first, workers.subList(first, Math.min(nodes, first + NODES_PER_SERVICE)));
    }
    reconciler.reconcile(Instant.MAX);
    cluster.clock.advance(Duration.ofMinutes(2));
    reconciler.reconcile(Instant.MAX);
  }

  /** Has the name of its {@link PlanTimings.Step}. */
  @Benchmark
  public Reconciler.Result whole() {
    cluster.clock.advance(Duration.ofMinutes(1));
    Reconciler.Result result = reconciler.reconcile(Instant.MAX);
    if (!result.equals(new Reconciler.Result(Map.of(), true, List.of()))) {
      throw new IllegalStateException("the cluster is not at rest: " + result);
    }
    return result;
  }

  private List<NodeId> launch(Node.Role role, int count) {
    boolean isManager = role == Node.Role.MANAGER;
    GroupName name = cluster.asg.create(role.word(), role, isManager ? count : 0, count, Map.of());
    cluster.asg.setDesiredCapacity(name, count);
    Group group = cluster.asg.view(name);
    List<NodeId> joined = new ArrayList<>();
    for (InstanceId id : cluster.asg.tick()) {
      Instance instance = cluster.instances.get(id);
      Map<String, String> labels = NodeLabels.facts(group, instance);
      NodeId node =
          isManager
              ? cluster.swarm.init(id, instance.privateAddress(), labels)
              : cluster.swarm.join(id, instance.privateAddress(), role, labels);
      cluster.swarm.changeNode(node, NodeChange.labels(labels));
      cluster.swarm.changeNode(
          node,
          NodeChange.availability(isManager ? Node.Availability.DRAIN : Node.Availability.ACTIVE));
      cluster.asg.complete(
          new Group.LifecycleHook(name, Group.LifecycleHook.LAUNCH, id),
          Group.LifecycleHook.Result.CONTINUE);
      joined.add(node);
    }
    return joined;
  }

  private void deploy(String service, List<NodeId> on) {
    cluster.service(
        service,
        it -> it.replicas(TASKS_PER_NODE * on.size()).template(TestCluster.reserving(0.28, 0.25)));
    TaskSpecRevision revision = cluster.swarm.service(service).currentRevision();
    Optional<Instant> now = Optional.of(cluster.clock.instant());
    for (int slot = 1; slot <= TASKS_PER_NODE * on.size(); slot++) {
      cluster.task(
          new Task(
              service + "." + slot,
              slot,
              revision,
              Optional.of(on.get(slot % on.size())),
              Optional.empty(),
              Task.State.RUNNING,
              Task.State.RUNNING,
              "",
              List.of(),
              now,
              now,
              now));
    }
  }

  private static Reconciler reconciler(ClusterClients clients) {
    return new Reconciler(
        ScalingPolicy.ServiceDefaults.STANDARD,
        clients,
        LifecycleTestCluster.SHORT_DRAIN_TIMEOUT,
        CapacitySettings.DEFAULT,
        Optional.empty(),
        new EmbeddedMetrics("Apiarist/demo", 0, line -> {}),
        new GroupAutoscaler(
            clients, new ClusterObserver(clients, CapacitySettings.DEFAULT, TestCluster.LABELS)),
        (state, guard) -> {},
        () -> LifecycleTestCluster.REGISTRY_LOGIN);
  }
}
