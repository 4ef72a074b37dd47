package dev.apiarist.controller.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.bootstrap.SecretRotation;
import dev.apiarist.bootstrap.setup.ClusterSetup;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.controller.capacity.ClusterObserver;
import dev.apiarist.fake.TestCluster;
import dev.apiarist.fake.TestWebhook;
import dev.apiarist.json.Json;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.request.RequestJournal;
import dev.apiarist.request.ScalingPolicy;
import dev.apiarist.request.ScalingRecord;
import dev.apiarist.request.ServiceScaler;
import dev.apiarist.routing.RecentRequests;
import dev.apiarist.routing.RequestCounters;
import dev.apiarist.routing.RouterConfiguration;
import dev.apiarist.settings.CapacitySettings;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** From two routers' requests for routes to the replicas of a service that is at its target. */
class RouterThresholdsTest {
  private static final String FIRST = "aaaaaaaaaaaa";
  private static final String SECOND = "bbbbbbbbbbbb";

  private final TestWebhook bench = TestWebhook.standard();
  private String token = "";
  private ServiceId web = new ServiceId("none");

  @BeforeEach
  void serve200RequestsASecondWithFourReplicas() {
    new ClusterSetup(bench.parameters, bench.clock).createSecrets("test", SecretRotation.NONE);
    token = Json.textAt(Json.parse(bench.post("/v1/app-token?request=routes").body()), "", "token");
    bench.nodes("front").service("router", 0, 0).running("router", "front", "front");
    List<Task> routers = bench.swarm.tasksOf(new ServiceId("router"));
    bench.swarm.identify(routers.getFirst(), "router-1", FIRST + "0".repeat(52));
    bench.swarm.identify(routers.getLast(), "router-2", SECOND + "0".repeat(52));
    Map<String, String> labels =
        Map.of(
            "apiarist.port", "80",
            "apiarist.servicePath", "/",
            "apiarist.requests", "50/s",
            "apiarist.scaleMin", "1",
            "apiarist.scaleMax", "10");
    web = bench.swarm.createService("site", 4, labels, List.of());
    bench.storeRoutes(
        RouterConfiguration.haproxy(List.of(bench.swarm.service(web)), (_, _) -> {}), "{}");
    bench.rememberManagers();
    List.of(FIRST, SECOND)
        .forEach(it -> send(RequestCounters.HEADER, it + " 0 site=0, 30 site=3000,"));
    assertThat(pass()).isEqualTo(4);
    bench.events.take();
  }

  private void send(String header, String value) {
    bench.clock.advance(Duration.ofSeconds(3));
    Map<String, String> headers = Map.of("authorization", "Bearer " + token, header, value);
    assertThat(
            bench.send(TestWebhook.event("GET", "/v1/routes?format=haproxy", headers, "")).status())
        .isEqualTo(200);
  }

  /** Returns whether these rates of five seconds each have woken the controller. */
  private boolean wakes(String router, int... rates) {
    StringBuilder samples = new StringBuilder(router + " 100 site=0,");
    int count = 0;
    for (int i = 0; i < rates.length; i++) {
      count += 5 * rates[i];
      samples.append(" %d site=%d,".formatted(105 + 5 * i, count));
    }
    send(RecentRequests.HEADER, samples.toString());
    return !bench.events.take().isEmpty();
  }

  private int pass() {
    ClusterState state = new ClusterState(bench.clients, new HashMap<>(), true);
    state.takeLoadWakes();
    new ServiceAutoscaler(
            bench.clients,
            new ServiceScaler(
                ScalingPolicy.ServiceDefaults.STANDARD,
                bench.clients,
                new RequestJournal("", bench.clients, _ -> {})),
            new ClusterObserver(bench.clients, CapacitySettings.DEFAULT, TestCluster.LABELS))
        .run(state, (_, step) -> step.run());
    return bench.swarm.service(web).replicas().orElseThrow();
  }

  private ScalingRecord record() {
    return ScalingRecord.of(bench.swarm.service(web), bench.clients.memory());
  }

  @Test
  void addTheReplicasForEachRoutersShareOfADoubledLoad() {
    assertThat(wakes(FIRST, 120, 200, 200)).isTrue();
    assertThat(pass()).isEqualTo(6);

    assertThat(wakes(SECOND, 200, 200, 200)).isTrue();
    assertThat(pass()).isEqualTo(8);

    assertThat(wakes(FIRST, 200, 200, 200)).isFalse();
  }

  @Test
  void leaveTheTimeOfTheNextRegularDecision() {
    ScalingRecord before = record();

    wakes(FIRST, 200, 200, 200);

    assertThat(pass()).isEqualTo(6);
    assertThat(record().window().decidedAt()).isEqualTo(before.window().decidedAt());
  }

  @Test
  void ignoreASpikeOfFiveSeconds() {
    assertThat(wakes(FIRST, 100, 100, 900)).isFalse();
    assertThat(wakes(FIRST, 100, 900, 900)).isFalse();
    assertThat(wakes(FIRST, 900, 900, 100)).isFalse();
    assertThat(pass()).isEqualTo(4);
  }

  @Test
  void riseAfterAWakeInVain() {
    assertThat(wakes(FIRST, 109, 109, 109)).isTrue();
    assertThat(pass()).isEqualTo(4);
    bench.clock.advance(Duration.ofSeconds(31));

    assertThat(wakes(FIRST, 109, 109, 109)).isFalse();
  }

  @Test
  void wakeAgainOnlyForAFurtherRiseWhileTheControllerDoesNotAnswer() {
    assertThat(wakes(FIRST, 200, 200, 200)).isTrue();

    assertThat(wakes(FIRST, 200, 210, 210)).isFalse();
    assertThat(wakes(FIRST, 200, 300, 300)).isTrue();
  }

  @Test
  void areRemovedAtTheMaximum() {
    wakes(FIRST, 900, 900, 900);
    assertThat(pass()).isEqualTo(10);

    assertThat(wakes(SECOND, 900, 900, 900)).isFalse();
  }

  @Test
  void areRemovedWhileTheServiceIsHeld() {
    Map<String, String> labels = new HashMap<>(bench.swarm.service(web).labels());
    labels.put("apiarist.autoscale", "false");
    bench.swarm.change(web, it -> it.labels(labels));
    pass();

    assertThat(wakes(FIRST, 900, 900, 900)).isFalse();
  }

  @Test
  void leaveNoShareToARouterThatHasEnded() {
    send(RequestCounters.HEADER, "0123456789ab 0 site=0, 30 site=3000,");
    bench.clock.advance(Duration.ofMinutes(1));
    pass();

    assertThat(wakes(FIRST, 100, 100, 100)).isFalse();
    assertThat(wakes(FIRST, 200, 200, 200)).isTrue();
  }

  @Test
  void existOnlyForRoutersThatHaveReported() {
    assertThat(wakes("0123456789ab", 900, 900, 900)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        FIRST + " 0 site=0, 5 site=9000, 10 site=18000,",
        FIRST + " 0 site=0, 5 site=9000, 5 site=18000, 15 site=27000,",
        FIRST + " 0 site=9999, 5 site=9000, 10 site=18000, 15 site=27000,",
        FIRST + " 0 other=0, 5 other=9000, 10 other=18000, 15 other=27000,"
      })
  void ignoreSamplesThatGiveNoThreeRates(String header) {
    send(RecentRequests.HEADER, header);

    assertThat(bench.events.take()).isEmpty();
  }
}
