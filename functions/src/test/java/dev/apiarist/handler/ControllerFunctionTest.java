package dev.apiarist.handler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.bootstrap.setup.SelfCheck;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.port.RegistryLogin;
import dev.apiarist.controller.Controller;
import dev.apiarist.controller.EmfRules;
import dev.apiarist.controller.Reconciler;
import dev.apiarist.controller.capacity.ClusterObserver;
import dev.apiarist.controller.capacity.GroupAutoscaler;
import dev.apiarist.controller.health.EmbeddedMetrics;
import dev.apiarist.fake.InvocationContext;
import dev.apiarist.fake.ListLogger;
import dev.apiarist.fake.TestCluster;
import dev.apiarist.fake.TestWebhook;
import dev.apiarist.json.Json;
import dev.apiarist.node.NodeLifecyclePolicy;
import dev.apiarist.node.SpotInterruptionHandler;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.request.AlarmRepeater;
import dev.apiarist.request.Alarms;
import dev.apiarist.request.ScalingPolicy;
import dev.apiarist.settings.CapacitySettings;
import dev.apiarist.settings.Section;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ControllerFunctionTest {
  private final TestCluster cluster = new TestCluster();
  private final List<String> metrics = new ArrayList<>();
  private final List<Alarms.ActiveAlarm> raised = new ArrayList<>();
  private final List<String> log = new ArrayList<>();
  private final List<RuntimeException> faults = new ArrayList<>();
  private final TestWebhook webhook = TestWebhook.standard();
  private Alarms alarms = () -> List.copyOf(raised);
  private final ClusterClients clients = cluster.clients();
  private final ControllerFunction function =
      new ControllerFunction(
          new Controller(
              new Reconciler(
                  ScalingPolicy.ServiceDefaults.STANDARD,
                  clients,
                  NodeLifecyclePolicy.read(Section.of("", Map.of())),
                  CapacitySettings.DEFAULT,
                  Optional.empty(),
                  new EmbeddedMetrics("Apiarist/demo", _ -> true, 20, this::write),
                  new GroupAutoscaler(
                      clients,
                      new ClusterObserver(clients, CapacitySettings.DEFAULT, TestCluster.LABELS)),
                  ControllerFunction.alarms(
                      new AlarmRepeater(
                          () -> alarms.raised(),
                          Set.of("arn:topic"),
                          Duration.ofMinutes(5),
                          webhook.requests(),
                          cluster.clock),
                      log::add),
                  () -> new RegistryLogin("registry", "AWS", "")),
              cluster.trigger(),
              cluster.clock::advance),
          new SpotInterruptionHandler(clients),
          new SelfCheck(clients),
          cluster.clock);

  @Test
  void reconcilesTheClusterOnSchedule() throws IOException {
    addStableManager();

    assertThat(invoke()).isEqualTo("1 pass, nothing is in progress");
    assertThat(cluster.parameters.writes()).containsExactly("managers");
    assertThat(metrics)
        .allSatisfy(EmfRules::check)
        .anyMatch(line -> line.contains("\"Group\":\"managers\""))
        .anyMatch(line -> line.contains("\"ControllerPasses\":1"));
  }

  @Test
  void reconcilesTwiceWhenAMessageTriggersIt() throws IOException {
    addStableManager();

    assertThat(invoke("sqs-wake.json")).isEqualTo("2 passes, nothing is in progress");
  }

  @Test
  void repeatsAlarmsOnceTheManagersAreStable() throws IOException {
    raiseAlarm();
    invoke();
    assertThat(webhook.desired("web")).isEqualTo(1);

    addStableManager();
    invoke();
    assertThat(webhook.desired("web")).isEqualTo(2);
    assertThat(log).anyMatch(line -> line.contains("alarm repeated"));
  }

  @Test
  void repeatsAlarmsDespiteADefectAndRethrowsIt() throws IOException {
    raiseAlarm();
    addStableManager();
    faults.add(new IllegalStateException("a defect"));

    assertThatThrownBy(this::invoke).isInstanceOf(IllegalStateException.class);
    assertThat(webhook.desired("web")).isEqualTo(2);
  }

  @Test
  void succeedsWhenAlarmsCannotBeRead() throws IOException {
    alarms =
        () -> {
          throw new DependencyException(ErrorCode.THROTTLED, "slower");
        };
    addStableManager();

    assertThat(invoke()).isEqualTo("1 pass, nothing is in progress");
  }

  @Test
  void cordonsInterruptedSpotInstancesWhileAnotherControllerRuns() throws IOException {
    addStableManager();
    cluster.asg.create("web", Node.Role.WORKER, 1, 2, Map.of());
    InstanceId worker = cluster.asg.tick().getFirst();
    NodeId node =
        cluster.swarm.join(
            worker, cluster.instances.get(worker).privateAddress(), Node.Role.WORKER, Map.of());
    invoke();
    assertThat(cluster.swarm.node(node).availability()).isEqualTo(Node.Availability.ACTIVE);
    cluster.lease.take(
        "another", cluster.clock.instant(), cluster.clock.instant().plusSeconds(130));
    String warning =
        Files.readString(Path.of("..", "events", "sqs-spot-interruption.json"))
            .replaceAll("i-[0-9a-f]{17}", worker.value());

    assertThat(invoke(new ByteArrayInputStream(warning.getBytes(StandardCharsets.UTF_8))))
        .isEqualTo("another controller is running and was woken");
    assertThat(cluster.swarm.node(node).availability()).isEqualTo(Node.Availability.PAUSE);
  }

  @Test
  void failsWithoutTheRequiredPermissions() {
    cluster.asg.failNext(1, ErrorCode.ACCESS_DENIED);

    assertThatThrownBy(this::invoke).isInstanceOf(DependencyException.class);
  }

  /** Creates a swarm with one manager, which has been its leader for a while. */
  private void addStableManager() throws IOException {
    cluster.asg.create("managers", Node.Role.MANAGER, 1, 1, Map.of());
    InstanceId manager = cluster.asg.tick().getFirst();
    cluster.swarm.init(manager, cluster.instances.get(manager).privateAddress(), Map.of());
    invoke();
    cluster.clock.advance(Duration.ofMinutes(2));
  }

  private void write(String line) {
    if (!faults.isEmpty()) {
      throw faults.getFirst();
    }
    metrics.add(line);
  }

  private void raiseAlarm() {
    raised.add(
        new Alarms.ActiveAlarm(
            "arn:aws:cloudwatch:eu-west-1:123456789012:alarm:busy",
            "busy",
            "apiarist: scale=up type=node",
            Optional.of(cluster.clock.instant().minus(Duration.ofMinutes(5))),
            Set.of("arn:topic")));
  }

  private String invoke() throws IOException {
    return invoke("eventbridge-schedule.json");
  }

  private String invoke(String name) throws IOException {
    try (InputStream event = Files.newInputStream(Path.of("..", "events", name))) {
      return invoke(event);
    }
  }

  private String invoke(InputStream event) throws IOException {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    function.handleRequest(event, output, new InvocationContext(new ListLogger(log)));
    return Json.textAt(Json.parse(output.toString(StandardCharsets.UTF_8)), "", "outcome");
  }
}
