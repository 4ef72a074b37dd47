package dev.apiarist.controller.load;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskTemplate;
import dev.apiarist.cluster.group.TagLabelMapping;
import dev.apiarist.cluster.use.Usage;
import dev.apiarist.controller.LifecycleTestCluster;
import dev.apiarist.controller.capacity.ClusterObserver;
import dev.apiarist.controller.health.UnmetNeeds;
import dev.apiarist.controller.labels.ConfigurationPublisher;
import dev.apiarist.fake.TaskTemplates;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.request.RequestJournal;
import dev.apiarist.request.ScaleRequest;
import dev.apiarist.request.ScaleRequestHandler;
import dev.apiarist.request.ScalingPolicy;
import dev.apiarist.request.ServiceScaler;
import dev.apiarist.settings.CapacitySettings;
import dev.apiarist.store.Decision;
import dev.apiarist.store.DecisionKind;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.ToDoubleFunction;

/** One service that scales by its labels, on two workers. */
abstract class AutoscalerScenario {
  final LifecycleTestCluster cluster = LifecycleTestCluster.withThreeManagers();
  final List<InstanceId> workers = cluster.workers(2);
  final Map<NodeId, Usage.Missing> silent = new HashMap<>();
  ScalingPolicy.ServiceDefaults defaults = ScalingPolicy.ServiceDefaults.STANDARD;
  ServiceId id = new ServiceId("none");

  /** The CPUs that each task uses. */
  ToDoubleFunction<Task> cpus = _ -> 0;

  /** The MiB that each task uses, beside 300 MiB of file cache. */
  ToDoubleFunction<Task> memory = _ -> 30;

  /** Creates a service whose tasks reserve 0.1 CPUs and 100 MiB, and have run for a while. */
  void service(int replicas, String... labels) {
    cluster.measuresUsage = true;
    Map<String, String> all =
        new HashMap<>(Map.of("apiarist.scaleMin", "1", "apiarist.scaleMax", "12"));
    for (String label : labels) {
      all.put("apiarist." + label.split("=", 2)[0], label.split("=", 2)[1]);
    }
    id = cluster.swarm.createService("app", 0, all, List.of());
    Resources reserved = new Resources(100_000_000, 100 << 20);
    cluster.swarm.change(id, it -> it.template(TaskTemplate.PLAIN.withReservation(reserved)));
    scale(replicas);
    cluster.clock.advance(Duration.ofMinutes(5));
  }

  /** Starts the service's tasks again, with other resources. */
  void resources(long reservedMilliCpus, Resources limit) {
    int replicas = running().size();
    scale(0);
    TaskTemplate template =
        TaskTemplate.PLAIN.withReservation(Resources.ofMilliAndMib(reservedMilliCpus, 100));
    cluster.swarm.change(id, it -> it.template(TaskTemplates.limited(template, limit)));
    scale(replicas);
    cluster.clock.advance(Duration.ofMinutes(10));
  }

  /** Returns the present replicas, and each other number that the service gets in this time. */
  List<Integer> steps(int minutes) {
    List<Integer> steps = new ArrayList<>(List.of(cluster.swarm.service(id).replicas().orElse(0)));
    for (int i = 0; i < minutes; i++) {
      int replicas = minutes(1);
      if (replicas != steps.getLast()) {
        steps.add(replicas);
      }
    }
    return steps;
  }

  long age(Task task) {
    return Duration.between(task.statusUpdatedAt().orElseThrow(), cluster.clock.instant())
        .toSeconds();
  }

  String problems() {
    return ConfigurationPublisher.publishRules(
            cluster.clients(), state(cluster.clients()), defaults)
        .getOrDefault("app", "");
  }

  String scheduleOfAnotherDay(int replicas) {
    DayOfWeek day = cluster.clock.instant().atZone(ZoneOffset.UTC).getDayOfWeek().plus(3);
    return "schedule=" + replicas + " " + day + " 07:00-19:00 UTC";
  }

  void scale(int replicas) {
    cluster.swarm.scale(id, replicas);
    cluster.swarm.settle();
  }

  /** The tasks share this load. */
  void load(double total) {
    cpus = _ -> total / running().size();
  }

  List<Task> running() {
    return cluster.swarm.tasksOf(id).stream().filter(Task::isRunning).toList();
  }

  ClusterState state(ClusterClients clients) {
    Map<String, Usage.TaskUse> tasks = new HashMap<>();
    for (Task task : running()) {
      if (!silent.containsKey(task.node().orElseThrow())) {
        Resources use =
            new Resources(
                Math.round(cpus.applyAsDouble(task) * 1e9),
                Math.round(memory.applyAsDouble(task)) << 20);
        tasks.put(task.id(), new Usage.TaskUse(use, 300 << 20));
      }
    }
    ClusterState state = new ClusterState(clients, new HashMap<>(), true);
    state.usage(
        new Usage(false, Map.of(), tasks, Map.of(), Map.of(), silent, Map.of(), Usage.Curves.NONE));
    return state;
  }

  void run(ClusterClients clients, ClusterState state) {
    ServiceScaler scaler =
        new ServiceScaler(defaults, clients, new RequestJournal("demo", clients, _ -> {}));
    new ServiceAutoscaler(clients, scaler, observer(clients)).run(state, (_, step) -> step.run());
  }

  static ClusterObserver observer(ClusterClients clients) {
    return new ClusterObserver(
        clients, CapacitySettings.DEFAULT, new TagLabelMapping(List.of(), false));
  }

  int pass() {
    ClusterState state = state(cluster.cluster());
    run(cluster.cluster(), state);
    new UnmetNeeds(cluster.cluster(), state, defaults).report();
    cluster.swarm.settle();
    return cluster.swarm.service(id).replicas().orElseThrow();
  }

  int minutes(int count) {
    int replicas = 0;
    for (int i = 0; i < count; i++) {
      cluster.clock.advance(Duration.ofMinutes(1));
      replicas = pass();
    }
    return replicas;
  }

  String reason() {
    return ServiceAutoscaler.reasons(
            cluster.swarm.services(), cluster.clients().memory(), cluster.clock.instant())
        .getOrDefault(id, "");
  }

  List<String> journal() {
    return cluster.journal.decisions(DecisionKind.SCALE_SERVICE).stream()
        .map(Decision::reason)
        .toList();
  }

  String request(int by) {
    ClusterClients clients = cluster.clients();
    ScaleRequest.Origin origin =
        new ScaleRequest.Origin(
            ScaleRequest.Source.REQUEST, "request", Optional.empty(), "", Optional.empty());
    return new ScaleRequestHandler(
            "",
            ScalingPolicy.Windows.NONE,
            Duration.ZERO,
            defaults,
            observer(clients),
            clients,
            new RequestJournal("demo", clients, _ -> {}))
        .handle(
            new ScaleRequest.Replicas(
                origin,
                "app",
                by > 0 ? ScaleRequest.Direction.UP : ScaleRequest.Direction.DOWN,
                OptionalLong.of(Math.abs(by)),
                OptionalLong.empty()))
        .message();
  }
}
