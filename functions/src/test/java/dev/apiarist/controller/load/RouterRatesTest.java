package dev.apiarist.controller.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.bootstrap.SecretRotation;
import dev.apiarist.bootstrap.setup.ClusterSetup;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.load.LoadReading;
import dev.apiarist.cluster.load.LoadSource;
import dev.apiarist.fake.ServiceDraft;
import dev.apiarist.fake.TestWebhook;
import dev.apiarist.json.Json;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.replicas.ReplicaDemand;
import dev.apiarist.routing.RequestCounters;
import dev.apiarist.routing.RouterConfiguration;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** From the routers' requests for routes to the rate of a service with two ports. */
class RouterRatesTest {
  private static final String TWO_A_SECOND = "100.25 web.1=7,web.2=0, 130.25 web.1=37,web.2=30,";
  private static final Map<String, String> ROUTED =
      Map.of(
          "apiarist.port.1", "80",
          "apiarist.servicePath.1", "/a",
          "apiarist.port.2", "81",
          "apiarist.servicePath.2", "/b");

  private final TestWebhook bench = TestWebhook.standard();
  private String token = "";
  private final List<String> routers = List.of("aaaaaaaaaaaa", "bbbbbbbbbbbb");

  private static Service web(Map<String, String> routes) {
    Map<String, String> labels = new HashMap<>(routes);
    labels.put("apiarist.requests", "50/s");
    return new ServiceDraft(new ServiceId("web"), "web").labels(labels).service();
  }

  @BeforeEach
  void startTwoRouters() {
    new ClusterSetup(bench.parameters, bench.clock).createSecrets("test", SecretRotation.NONE);
    token = Json.textAt(Json.parse(bench.post("/v1/app-token?request=routes").body()), "", "token");
    bench.storeRoutes(RouterConfiguration.haproxy(List.of(web(ROUTED)), (name, why) -> {}), "{}");
    bench.nodes("front").service("router", 0, 0).running("router", "front", "front");
    List<Task> tasks =
        tasks().stream().filter(it -> it.service().equals(new ServiceId("router"))).toList();
    for (int index = 0; index < routers.size(); index++) {
      bench.swarm.identify(
          tasks.get(index), "router-" + index, routers.get(index) + "0".repeat(52));
    }
  }

  private List<Task> tasks() {
    return bench.snapshot().swarm().tasks();
  }

  private void report(String router, String samples) {
    Map<String, String> headers =
        Map.of("authorization", "Bearer " + token, RequestCounters.HEADER, router + " " + samples);
    assertThat(
            bench.send(TestWebhook.event("GET", "/v1/routes?format=haproxy", headers, "")).status())
        .isEqualTo(200);
  }

  private LoadReading reading() {
    return RouterRates.sum(
        new LoadSource.Requests("web"), RouterRates.ofRouters(tasks(), bench.clients.memory()));
  }

  private List<String> stored() {
    return bench.clients.memory().subjects(RouterRates.LAST);
  }

  @Test
  void addUpOverRoutersAndPorts() {
    routers.forEach(router -> report(router, TWO_A_SECOND));

    assertThat(reading()).isEqualTo(new LoadReading.Value(4));
  }

  @Test
  void becomeTheDemandOfAService() {
    routers.forEach(router -> report(router, TWO_A_SECOND));
    bench.rememberManagers();
    ClusterState state = new ClusterState(bench.clients, new HashMap<>(), true);

    assertThat(
            ServiceLoads.read(
                    bench.clients.loadSources(), state, List.of(web(ROUTED)), bench.clients.now())
                .of(web(ROUTED)))
        .containsExactly(
            ReplicaDemand.measured(0.08, "the router sends 4 requests a second, 50 for each task")
                .withInputs("requests", "4", "50"));
  }

  @Test
  void areALowerBoundWhileARouterIsSilent() {
    report(routers.getLast(), TWO_A_SECOND);
    bench.clock.advance(Duration.ofMinutes(3));
    report(routers.getFirst(), TWO_A_SECOND);

    assertThat(reading())
        .isEqualTo(new LoadReading.AtLeast(2, "reports of 1 of 2 routers are missing"));
  }

  @Test
  void comeOnlyFromRunningTasks() {
    report("0123456789ab", TWO_A_SECOND);

    assertThat(reading())
        .isInstanceOf(LoadReading.Missing.class)
        .asString()
        .contains("./apiarist router");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "100 web.1=900,web.2=0, 130 web.1=3,web.2=30,",
        "100 web.1=7, 130 web.1=37,",
        "100 web.1=7,web.2=0, 100 web.1=37,web.2=30,",
        "100 other=7, 130 other=37,",
        "100 web.1=0,web.2=0, 130 web.1=1e9,web.2=-1,",
        "nonsense"
      })
  void areNotStoredAfterAResetOrForOtherServicesButTheRouterGetsItsRoutes(String samples) {
    report(routers.getFirst(), samples);

    assertThat(stored()).isEmpty();
  }

  @Test
  void causeFewWrites() {
    routers.forEach(router -> report(router, TWO_A_SECOND));
    report(routers.getFirst(), "1 web.1=0,web.2=0, 2 web.1=9,web.2=9,");
    for (int other = 0; other < RouterReports.MAX_ROUTERS; other++) {
      report("f%011d".formatted(other), TWO_A_SECOND);
    }

    assertThat(reading()).isEqualTo(new LoadReading.Value(4));
    assertThat(stored()).hasSize(RouterReports.MAX_ROUTERS);
  }

  @Test
  void needARouteOfHaproxy() {
    Service traefik = web(Map.of("traefik.http.services.web.loadbalancer.server.port", "80"));

    assertThat(ServiceLoads.problems(web(ROUTED), bench.loads)).isEmpty();
    assertThat(ServiceLoads.problems(traefik, bench.loads))
        .singleElement()
        .asString()
        .contains("needs a route of HAProxy", "Traefik does not report requests");
  }
}
