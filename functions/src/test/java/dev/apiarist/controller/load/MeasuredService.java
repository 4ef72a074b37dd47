package dev.apiarist.controller.load;

import static dev.apiarist.fake.TaskTemplates.limited;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.port.SwarmClient;
import dev.apiarist.cluster.use.UsageReading;
import dev.apiarist.controller.capacity.ClusterObserver;
import dev.apiarist.fake.CpuWatcher;
import dev.apiarist.fake.ServiceDraft;
import dev.apiarist.fake.TestCluster;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.LoadWakes;
import dev.apiarist.request.RequestJournal;
import dev.apiarist.request.ScalingPolicy;
import dev.apiarist.request.ServiceScaler;
import dev.apiarist.settings.CapacitySettings;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Lets the real {@link ServiceAutoscaler} scale a service with the label {@code apiarist.cpu} for a
 * benchmark, in steps of five seconds. Each task reserves one CPU, and may be limited to it. The
 * tasks fill their nodes in order, and none dies.
 */
public final class MeasuredService {
  private static final Duration STEP = Duration.ofSeconds(CpuWatcher.INTERVAL);
  private static final int STEPS_PER_MINUTE = 60 / CpuWatcher.INTERVAL;
  private static final Resources ONE_CPU = Resources.ofMilliAndMib(1000, 0);

  private final TestCluster cluster = new TestCluster();
  private final ClusterClients clients;
  private final ServiceAutoscaler autoscaler;
  private final LoadWakes loadWakes;
  private final int tasksPerNode;
  private final List<Node> nodes;
  private final List<MeasuredNode> workers = new ArrayList<>();
  private final List<Task> running = new ArrayList<>();
  private Service service;
  private int placed;
  private int started;
  private int steps;
  private int wakes;
  private int answeredWakes;

  public MeasuredService(int percent, boolean hasLimit, int tasksPerNode, int min, int max) {
    this.tasksPerNode = tasksPerNode;
    for (int i = 0; i < Math.ceilDiv(max, tasksPerNode); i++) {
      String instance = "i-%017d".formatted(i);
      cluster.node(
          "n" + i,
          it -> {
            it.resources = Resources.ofMilliAndMib(1000L * tasksPerNode, 8192);
            it.nodeLabels.put(LabelKeys.INSTANCE, instance);
          });
    }
    Map<String, String> labels =
        Map.of(
            "apiarist.cpu", percent + "%",
            "apiarist.scaleMin", "" + min,
            "apiarist.scaleMax", "" + max);
    cluster.service(
        "app",
        it ->
            it.replicas(min)
                .labels(labels)
                .template(
                    limited(TestCluster.reserving(1, 0), hasLimit ? ONE_CPU : Resources.NONE)));
    cluster.measuresUsage = true;
    cluster.parameters.put(
        "managers", "[{\"instance\":\"i-00000000000000099\",\"address\":\"10.0.0.1\"}]");
    nodes = cluster.swarm.view().nodes();
    service = cluster.swarm.view().services().getFirst();
    clients =
        cluster.clients(
            new TestCluster.Wrapper() {
              @Override
              public <T> T wrap(Class<T> port, T fake) {
                return port == SwarmClient.class ? port.cast(managers()) : fake;
              }
            });
    autoscaler =
        new ServiceAutoscaler(
            clients,
            new ServiceScaler(
                ScalingPolicy.ServiceDefaults.STANDARD,
                clients,
                new RequestJournal("", clients, _ -> {})),
            new ClusterObserver(clients, CapacitySettings.DEFAULT, TestCluster.LABELS));
    loadWakes = new LoadWakes(cluster.leases, cluster.clock, () -> wakes++);
  }

  /**
   * Lets five seconds pass, and returns the replicas. The controller runs once a minute, and in the
   * step after a wake. It does not see the samples of this step.
   *
   * @param placed how many tasks had a node in these seconds
   * @param cpus what each running task has used
   */
  public int step(int placed, double... cpus) {
    place(placed, cpus.length);
    cluster.clock.advance(STEP);
    if (steps % STEPS_PER_MINUTE == 0 || answeredWakes < wakes) {
      answeredWakes = wakes;
      pass();
    }
    for (int node = 0; node < workers.size(); node++) {
      workers.get(node).sample(milliCpusOn(node, cpus), clients.now());
      // Each node has its own phase. The first one reports 15 seconds before a regular pass.
      if ((steps + node + 3) % MeasuredNode.SAMPLES_PER_REPORT == 0) {
        workers.get(node).report(clients.now());
      }
    }
    steps++;
    return replicas();
  }

  /** Returns how often nodes have woken the controller. */
  public int wakes() {
    return wakes;
  }

  private int replicas() {
    return service.replicas().orElseThrow();
  }

  private void place(int placed, int runningTasks) {
    this.placed = placed;
    while (running.size() < runningTasks) {
      String id = HexFormat.of().toHexDigits(started++) + "0000";
      running.add(task(id, running.size(), Task.State.RUNNING));
    }
    running.subList(runningTasks, running.size()).clear();
    int needed = Math.ceilDiv(placed, tasksPerNode);
    while (workers.size() < needed) {
      InstanceId instance = nodes.get(workers.size()).instance().orElseThrow();
      workers.add(new MeasuredNode(instance, cluster.usageReports, loadWakes));
    }
    while (workers.size() > needed) {
      workers.removeLast().terminate();
    }
  }

  private Map<String, Long> milliCpusOn(int node, double[] cpus) {
    Map<String, Long> milliCpus = new HashMap<>();
    for (int i = node * tasksPerNode; i < Math.min(cpus.length, (node + 1) * tasksPerNode); i++) {
      milliCpus.put(running.get(i).id(), Math.round(1000 * cpus[i]));
    }
    return milliCpus;
  }

  /** Reads the reports without the history of use, which is slow and decides no replicas. */
  private void pass() {
    ClusterState state = new ClusterState(clients, new HashMap<>(), true);
    state.takeLoadWakes();
    UsageReading reading =
        UsageReading.ofInstances(cluster.usageReports.read(), state.swarmState(), clients.now());
    state.usage((state.loadWakes().isFromNode() ? reading.withRises() : reading).momentary());
    state.loadWatches(reading.watches());
    autoscaler.run(state, (_, step) -> step.run());
  }

  private List<Task> tasks() {
    List<Task> tasks = new ArrayList<>(running);
    for (int i = tasks.size(); i < replicas(); i++) {
      tasks.add(task("t" + i, i, i < placed ? Task.State.STARTING : Task.State.PENDING));
    }
    return tasks;
  }

  private Task task(String id, int index, Task.State state) {
    Optional<Instant> now = Optional.of(clients.now());
    Optional<NodeId> node =
        index < placed ? Optional.of(nodes.get(index / tasksPerNode).id()) : Optional.empty();
    return new Task(
        id,
        index + 1L,
        service.currentRevision(),
        node,
        node.map(_ -> id),
        state,
        Task.State.RUNNING,
        "",
        List.of(),
        now,
        now,
        now);
  }

  /** The benchmark places the tasks, so the managers only list them, and store the replicas. */
  private Object managers() {
    return Proxy.newProxyInstance(
        SwarmClient.class.getClassLoader(),
        new Class<?>[] {SwarmClient.class},
        (_, method, arguments) ->
            switch (method.getName()) {
              case "nodes" -> usedNodes();
              case "state" ->
                  new SwarmState(usedNodes(), List.of(service), tasks(), List.of(), List.of());
              case "tasksOf" -> tasks();
              case "service" -> service;
              case "stackLocks" -> Map.of();
              case "changeReplicas" -> changeReplicas((SwarmClient.ReplicaChoice) arguments[1]);
              default -> throw new UnsupportedOperationException(method.getName());
            });
  }

  private List<Node> usedNodes() {
    return nodes.subList(0, workers.size());
  }

  private Service changeReplicas(SwarmClient.ReplicaChoice choice) {
    Service before = service;
    int to = choice.replicas(before).orElse(replicas());
    service = new ServiceDraft(before).replicas(to).version(before.version() + 1).service();
    return before;
  }
}
