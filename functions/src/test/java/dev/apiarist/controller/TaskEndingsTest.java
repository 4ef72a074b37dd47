package dev.apiarist.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskTemplate;
import dev.apiarist.cluster.Workload;
import dev.apiarist.cluster.change.FailingNode;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.cluster.change.Removal;
import dev.apiarist.cluster.change.Rollback;
import dev.apiarist.cluster.use.Usage;
import dev.apiarist.controller.capacity.ClusterObserver;
import dev.apiarist.controller.load.ServiceAutoscaler;
import dev.apiarist.fake.Agent;
import dev.apiarist.fake.TestCluster;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.request.RequestJournal;
import dev.apiarist.request.ScalingPolicy;
import dev.apiarist.request.ServiceScaler;
import dev.apiarist.settings.CapacitySettings;
import dev.apiarist.store.Alarms;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/** Plays one table of errors and histories through the parts of the controller that judge tasks. */
@ParameterizedClass
@CsvSource(
    delimiter = '|',
    textBlock =
        """
        # kind | on all nodes | state | is a failure | a login may help | error
        ''     | false | FAILED   | true  | false | task: non-zero exit (1)
        ''     | false | REJECTED | true  | true  | No such image: api:1
        ''     | false | REJECTED | true  | false | toomanyrequests: Rate exceeded
        ''     | false | FAILED   | true  | false | starting container failed: not authorized to perform: logs:CreateLogStream
        ''     | false | FAILED   | true  | false | VolumeDriver.Mount: use another name for the restored volume
        ''     | false | REJECTED | true  | false | failed to register layer: no space left on device
        ''     | false | COMPLETE | true  | false | ''
        ''     | true  | COMPLETE | false | false | ''
        server | false | COMPLETE | true  | false | ''
        worker | false | COMPLETE | false | false | ''
        """)
class TaskEndingsTest {
  private static final Resources USE = Resources.ofMilliAndMib(100, 100);

  private final LifecycleTestCluster cluster = LifecycleTestCluster.withThreeManagers();
  private final List<Node> nodes = cluster.workers(2).stream().map(cluster::node).toList();
  private final NodeId affected = nodes.getLast().id();
  private final Map<String, String> labels;
  private final Agent agent;
  private final boolean isFailure;
  private final boolean mayNeedLogin;
  private int ticksToLive = 4;

  TaskEndingsTest(
      String kind,
      boolean isOnAllNodes,
      Task.State state,
      boolean isFailure,
      boolean mayNeedLogin,
      String error) {
    this.isFailure = isFailure;
    this.mayNeedLogin = mayNeedLogin;
    this.labels = kind.isEmpty() ? Map.of() : Map.of("apiarist.kind", kind);
    this.agent =
        (task, ticks) ->
            task.isRunning()
                    && ticks > ticksToLive
                    && (isOnAllNodes || task.node().equals(Optional.of(affected)))
                ? Agent.Report.of(state, error)
                : Agent.INSTANT.advance(task, ticks);
  }

  private void beginToEndTasks() {
    cluster.swarm.settle();
    cluster.clock.advance(Duration.ofDays(1));
    cluster.swarm.simulate(agent, 1);
  }

  /** With a host port, Swarm cannot avoid the affected node. */
  @Test
  void repairAndTheRenewalOfLogins() {
    ServiceId api = cluster.swarm.createService("api", 2, labels, List.of());
    cluster.swarm.change(
        api,
        it ->
            it.image(LifecycleTestCluster.REGISTRY_LOGIN.registry() + "/api:1")
                .hostPort(new TaskTemplate.HostPort("tcp", 80)));
    beginToEndTasks();

    cluster.run(Duration.ofMinutes(6));

    assertThat(FailingNode.isPaused(cluster.swarm.node(affected))).isEqualTo(isFailure);
    assertThat(cluster.swarm.renewedLogins().contains(api)).isEqualTo(mayNeedLogin);
  }

  /** No repair ends the failures of a global service. */
  @Test
  void theAlarmAndTheKindForDeployments() {
    ticksToLive = 20; // Tasks that live for less than 30 seconds count as missing.
    ServiceId api = cluster.swarm.createGlobalService("api", labels, List.of());
    beginToEndTasks();

    cluster.run(Duration.ofMinutes(18));

    assertThat(
            Alarms.raised(cluster.clients().memory()).stream()
                .anyMatch(it -> it.cause().contains("keep restarting")))
        .isEqualTo(isFailure);
    List<Task> tasks = cluster.swarm.tasksOf(api);
    Workload.Kind kind =
        new Workload(cluster.swarm.service(api), tasks)
            .kind(Optional.empty(), cluster.clock.instant());
    assertThat(tasks.stream().anyMatch(kind::isFailure)).isEqualTo(isFailure);
  }

  @Test
  void scalingByTheUseOfTasksThatHaveDied() {
    Map<String, String> scaled = new HashMap<>(labels);
    scaled.putAll(
        Map.of("apiarist.scaleMin", "2", "apiarist.scaleMax", "2", "apiarist.cpu", "70%"));
    ServiceId api = cluster.swarm.createService("api", 0, scaled, List.of());
    cluster.swarm.change(
        api,
        it ->
            it.template(TaskTemplate.PLAIN.withReservation(USE))
                .hostPort(new TaskTemplate.HostPort("tcp", 80)));
    cluster.swarm.scale(api, 2);
    cluster.measuresUsage = true;
    beginToEndTasks();

    List<String> reasons = Stream.generate(this::scaleAfterAMinute).limit(6).toList();

    assertThat(reasons.stream().anyMatch(it -> it.contains("died"))).isEqualTo(isFailure);
  }

  private String scaleAfterAMinute() {
    for (int tick = 0; tick < 12; tick++) {
      cluster.clock.advance(Duration.ofSeconds(5));
      cluster.swarm.tick();
    }
    Map<String, Usage.TaskUse> use = new HashMap<>();
    cluster.swarm.tasks().forEach(it -> use.put(it.id(), new Usage.TaskUse(USE, 0)));
    ClusterClients clients = cluster.cluster();
    ClusterState state = new ClusterState(clients, new HashMap<>(), true);
    state.usage(
        new Usage(false, Map.of(), use, Map.of(), Map.of(), Map.of(), Map.of(), Usage.Curves.NONE));
    ServiceScaler scaler =
        new ServiceScaler(
            ScalingPolicy.ServiceDefaults.STANDARD,
            clients,
            new RequestJournal("demo", clients, _ -> {}));
    new ServiceAutoscaler(
            clients,
            scaler,
            new ClusterObserver(clients, CapacitySettings.DEFAULT, TestCluster.LABELS))
        .run(state, (_, step) -> step.run());
    return ServiceAutoscaler.reasons(
            cluster.swarm.services(), cluster.clients().memory(), cluster.clock.instant())
        .toString();
  }

  @Test
  void aMoveToTheAffectedNode() {
    cluster.swarm.changeNode(affected, NodeChange.availability(Node.Availability.PAUSE));
    cluster.swarm.createService("api", 1, labels, List.of());
    beginToEndTasks();
    cluster.run(Duration.ofMinutes(2));
    cluster.swarm.changeNode(affected, NodeChange.availability(Node.Availability.ACTIVE));
    Node home = nodes.getFirst();

    cluster.swarm.changeNode(
        home.id(),
        Removal.begin(home, Removal.Cause.UNNEEDED, cluster.clock.instant()).change(Map.of()));
    cluster.run(Duration.ofMinutes(6));

    assertThat(cluster.swarm.nodes().stream().anyMatch(it -> Rollback.of(it).isPresent()))
        .isEqualTo(isFailure);
  }
}
