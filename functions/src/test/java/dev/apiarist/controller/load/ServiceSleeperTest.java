package dev.apiarist.controller.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.bootstrap.SecretRotation;
import dev.apiarist.bootstrap.setup.ClusterSetup;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.StackDeployment;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskTemplate;
import dev.apiarist.cluster.change.Pause;
import dev.apiarist.cluster.dns.BundledClient;
import dev.apiarist.cluster.dns.TasksDomains;
import dev.apiarist.cluster.load.Sleep;
import dev.apiarist.controller.labels.IneffectiveLabels;
import dev.apiarist.fake.ServiceDraft;
import dev.apiarist.fake.TestWebhook;
import dev.apiarist.json.Json;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.request.ScalingPolicy;
import dev.apiarist.routing.ActivityReport;
import dev.apiarist.routing.RouterConfiguration;
import dev.apiarist.settings.CapacitySettings;
import dev.apiarist.store.PauseParameter;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** From two routers' requests for routes to the replicas of a service that sleeps after 5m. */
class ServiceSleeperTest {
  private static final String FIRST = "aaaaaaaaaaaa";
  private static final String SECOND = "bbbbbbbbbbbb";
  private static final String IDLE = " 9999 wiki.waiting=0/-1,";
  private static final String WAITING = " 9999 wiki.waiting=0/0,";

  private final TestWebhook bench = TestWebhook.standard();
  private final ServiceSleeper sleeper =
      new ServiceSleeper(bench.clients, ScalingPolicy.ServiceDefaults.STANDARD);
  private String token = "";
  private ServiceId wiki = new ServiceId("none");
  private String secondReport = IDLE;
  private CapacitySettings settings = CapacitySettings.DEFAULT;

  @BeforeEach
  void runThreeReplicas() {
    new ClusterSetup(bench.parameters, bench.clock).createSecrets("test", SecretRotation.NONE);
    token = Json.textAt(Json.parse(bench.post("/v1/app-token?request=routes").body()), "", "token");
    bench.nodes("front").service("router", 0, 0).running("router", "front", "front");
    bench.service("router", it -> it.replicas(2));
    List<Task> routers = bench.swarm.tasksOf(new ServiceId("router"));
    bench.swarm.identify(routers.getFirst(), "router-1", FIRST + "0".repeat(52));
    bench.swarm.identify(routers.getLast(), "router-2", SECOND + "0".repeat(52));
    Map<String, String> labels =
        Map.of("apiarist.port", "80", "apiarist.servicePath", "/", "apiarist.sleepAfter", "5m");
    wiki = bench.swarm.createService("wiki", 3, labels, List.of());
    bench.swarm.settle();
    bench.storeRoutes(routes(), "{}");
    bench.rememberManagers();
    bench.events.take();
  }

  private Service service() {
    return bench.swarm.service(wiki);
  }

  private void join(String network) {
    String id = bench.swarm.createNetwork(network);
    bench.swarm.change(wiki, it -> it.networks(id).newRevision());
    bench.swarm.settle();
  }

  private String problem() {
    TasksDomains domains = state().tasksDomains(BundledClient.ROUTER);
    return ServiceSleeper.problem(service(), domains, bench.clients.memory()).orElseThrow();
  }

  private String routes() {
    return RouterConfiguration.haproxy(List.of(service()), (_, _) -> {});
  }

  private void label(String... keysAndValues) {
    Map<String, String> labels = new HashMap<>(service().labels());
    for (int i = 0; i < keysAndValues.length; i += 2) {
      labels.put(keysAndValues[i], keysAndValues[i + 1]);
    }
    bench.swarm.edit(wiki, it -> it.labels(labels));
  }

  /** Returns whether the report has woken the controller. */
  private boolean report(String header) {
    Map<String, String> headers =
        Map.of("authorization", "Bearer " + token, ActivityReport.HEADER, header);
    var request = TestWebhook.event("GET", "/v1/routes?format=haproxy", headers, "");
    assertThat(bench.send(request).status()).isEqualTo(200);
    return !bench.events.take().isEmpty();
  }

  private ClusterState state() {
    ClusterState state = new ClusterState(bench.clients, new HashMap<>(), true);
    state.settings(settings);
    return state;
  }

  /** Returns the replicas after a pass that is not the first of its minute. */
  private int pass() {
    sleeper.wake(state(), (_, step) -> step.run());
    bench.swarm.settle();
    return service().replicas().orElseThrow();
  }

  /** Returns the replicas after so many minutes with reports. */
  private int minutes(int count) {
    for (int i = 0; i < count; i++) {
      bench.clock.advance(Duration.ofMinutes(1));
      report(FIRST + IDLE);
      report(SECOND + secondReport);
      sleeper.review(state(), (_, step) -> step.run());
      pass();
    }
    return service().replicas().orElseThrow();
  }

  private void fallAsleep() {
    assertThat(minutes(6)).isZero();
    bench.clock.advance(Duration.ofSeconds(5));
  }

  @Nested
  class WhileAwake {
    @Test
    void sleepsWhenBothRoutersHaveBeenIdleAndChangesNoRoute() {
      String before = routes();

      assertThat(minutes(5)).isEqualTo(3);
      assertThat(minutes(1)).isZero();

      assertThat(Sleep.of(service())).isPresent();
      assertThat(routes()).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource(
        delimiter = '|',
        textBlock =
            """
            9999 wiki=0/200,wiki.waiting=0/-1,  | a request
            9999 wiki=1/9000,wiki.waiting=0/-1, | an open stream
            0 wiki.waiting=0/-1,                | an old process
            9999 other.waiting=0/-1,            | other routes
            nothing                             | no report
            """)
    void staysAwakeForOneRouterWith(String report, String cause) {
      secondReport = " " + report;

      assertThat(minutes(20)).as(cause).isEqualTo(3);
    }

    @Test
    void staysAwakeForARequestJustAfterAnIdleReport() {
      minutes(5);
      bench.clock.advance(Duration.ofMinutes(1));
      report(FIRST + IDLE);
      report(SECOND + IDLE);
      bench.clock.advance(Duration.ofSeconds(1));

      report(FIRST + WAITING);
      sleeper.review(state(), (_, step) -> step.run());

      assertThat(pass()).isEqualTo(3);
    }

    @Test
    void countsAnewAfterAGapInTheReports() {
      minutes(4);
      bench.clock.advance(Duration.ofMinutes(3));

      assertThat(minutes(5)).isEqualTo(3);
      assertThat(minutes(1)).isZero();
    }

    @Test
    void staysAwakeDuringAPause() {
      PauseParameter.write(bench.parameters, new Pause("alice", Optional.empty()));

      assertThat(minutes(20)).isEqualTo(3);
    }

    @Test
    void sleepsWhileTheWindowIsClosed() {
      DayOfWeek later = bench.clock.instant().atZone(ZoneOffset.UTC).getDayOfWeek().plus(3);
      String window = later.name().substring(0, 3).toLowerCase(Locale.ROOT) + " 02:00-04:00 UTC";
      settings = bench.policy("{\"windows\": [\"" + window + "\"]}").snapshot().capacity();

      assertThat(minutes(20)).isZero();
    }

    @Test
    void staysAwakeDuringADeployment() {
      label(StackDeployment.NAMESPACE, "docs");
      bench.swarm.lockStack("docs", bench.clock.instant().plus(Duration.ofMinutes(21)));

      assertThat(minutes(20)).isEqualTo(3);
      assertThat(minutes(2)).isZero();
    }

    @Test
    void staysAwakeWhileATaskIsMissing() {
      bench.swarm.edit(wiki, it -> it.constraints(List.of("node.labels.none==none")).replicas(4));

      assertThat(minutes(20)).isEqualTo(4);
    }

    @Test
    void staysAwakeWhileItsQueueIsUnknown() {
      label("apiarist.queue", "jobs", "apiarist.scaleMin", "1", "apiarist.scaleMax", "5");

      assertThat(minutes(20)).isEqualTo(3);
    }

    @Test
    void staysAwakeWhileItsScheduleCannotBeRead() {
      label("apiarist.schedule", "2 dayly", "apiarist.scaleMin", "1", "apiarist.scaleMax", "5");

      assertThat(minutes(20)).isEqualTo(3);
    }

    @Test
    void staysOffIfItsUserStopsIt() {
      bench.swarm.scale(wiki, 0);
      minutes(6);

      assertThat(report(FIRST + WAITING)).isFalse();
      assertThat(minutes(1)).isZero();
    }
  }

  @Nested
  class WhileAsleep {
    @Test
    void aRequestWakesTheControllerAndRestoresTheFormerReplicas() {
      fallAsleep();

      assertThat(report(FIRST + IDLE)).isFalse();
      assertThat(report(SECOND + WAITING)).isTrue();
      assertThat(pass()).isEqualTo(3);

      assertThat(Sleep.isMarked(service())).isFalse();
      bench.clock.advance(Duration.ofSeconds(5));
      assertThat(report(SECOND + WAITING)).isFalse();
      assertThat(minutes(4)).isEqualTo(3);
    }

    @Test
    void aRepeatedReportRepeatsALostWake() {
      fallAsleep();
      assertThat(report(SECOND + WAITING)).isTrue();
      assertThat(report(SECOND + WAITING)).isFalse();

      bench.clock.advance(Duration.ofSeconds(5));

      assertThat(report(SECOND + WAITING)).isTrue();
    }

    @Test
    void recordsAnotherWakeAndNoLongerHurries() {
      fallAsleep();
      bench.swarm.changeReplicas("wiki", _ -> OptionalInt.of(1));
      minutes(1);
      bench.clock.advance(Duration.ofSeconds(5));

      assertThat(report(FIRST + WAITING)).isFalse();
      assertThat(bench.journal.recent(100, Instant.EPOCH, Instant.MAX))
          .filteredOn(it -> it.reason().startsWith("its sleep has ended"))
          .hasSize(1);
    }

    @Test
    void aWakeRestoresTheMinimum() {
      label("apiarist.scaleMin", "2", "apiarist.scaleMax", "5", "apiarist.cpu", "50%");
      fallAsleep();

      report(FIRST + WAITING);

      assertThat(pass()).isEqualTo(2);
    }

    @Test
    void staysAsleepAlthoughItsNetworkHasNoTasks() {
      join("our_net");

      assertThat(minutes(20)).isZero();
      assertThat(bench.journal.recent(100, Instant.EPOCH, Instant.MAX))
          .noneMatch(it -> it.reason().startsWith("it wakes"));
    }

    @Test
    void aReloadWakesNothing() {
      fallAsleep();
      secondReport = " 0 wiki.waiting=0/-1,";

      assertThat(minutes(10)).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "soon"})
    void wakesWithoutItsLabel(String value) {
      fallAsleep();

      label("apiarist.sleepAfter", value);

      assertThat(pass()).isEqualTo(3);
    }

    @Test
    void wakesForANewImage() {
      fallAsleep();

      bench.swarm.edit(wiki, it -> it.image("wiki:2"));

      assertThat(pass()).isEqualTo(3);
    }

    @Test
    void wakesForItsSchedule() {
      fallAsleep();

      label(
          "apiarist.schedule",
          "2 daily 00:00-24:00 UTC",
          "apiarist.scaleMin",
          "1",
          "apiarist.scaleMax",
          "5");

      assertThat(minutes(1)).isEqualTo(1);
      assertThat(minutes(20)).isEqualTo(1);
    }

    @Test
    void wakesForItsQueue() {
      label("apiarist.queue", "jobs", "apiarist.scaleMin", "0", "apiarist.scaleMax", "5");
      bench.loads.set("jobs", 0);
      fallAsleep();

      bench.loads.set("jobs", 1);

      assertThat(minutes(1)).isEqualTo(1);
      assertThat(ScalingPolicy.ServiceDefaults.STANDARD.labelsOf(service()).scalesToZero())
          .isFalse();
    }

    @Test
    void wakesAndSaysWhyIfARouterCannotWakeIt() {
      fallAsleep();
      secondReport = " nothing";

      assertThat(minutes(3)).isZero();
      assertThat(minutes(2)).isEqualTo(3);
      assertThat(problem()).contains("./apiarist router");
    }

    @Test
    void staysOffWhileItIsHeld() {
      fallAsleep();
      label("apiarist.autoscale", "false");

      report(FIRST + WAITING);

      assertThat(pass()).isZero();
      bench.clock.advance(Duration.ofSeconds(5));
      assertThat(report(FIRST + WAITING)).isFalse();
    }

    @Test
    void staysOffIfItsUserStartsAndStopsIt() {
      fallAsleep();
      bench.swarm.scale(wiki, 1);
      assertThat(pass()).isEqualTo(1);
      bench.swarm.scale(wiki, 0);

      report(FIRST + WAITING);

      assertThat(pass()).isZero();
    }
  }

  @Nested
  class WithAnObstacle {
    private void neverSleeps(UnaryOperator<ServiceDraft> change, String why) {
      bench.swarm.change(wiki, change);

      assertThat(minutes(20)).isEqualTo(3);
      assertThat(routes()).doesNotContain("waiting");
      assertThat(
              IneffectiveLabels.of(
                  service(), ScalingPolicy.ServiceDefaults.STANDARD.labelsOf(service())))
          .anyMatch(it -> it.contains("sleepAfter") && it.contains(why));
    }

    @Test
    void aPublishedPort() {
      neverSleeps(it -> it.ingressPort(new TaskTemplate.HostPort("tcp", 8080)), "published port");
    }

    @Test
    void aLocalVolume() {
      neverSleeps(ServiceDraft::localVolumes, "local data");
    }

    @Test
    void labelsForTraefik() {
      label("traefik.enable", "true");
      neverSleeps(it -> it, "Traefik");
    }

    @Test
    void aDomainThatPublicDnsCouldKnow() {
      join("other");

      assertThat(minutes(20)).isEqualTo(3);
      assertThat(problem())
          .contains("tasks.wiki could be a public domain:", "network proxy", "in a stack");
    }

    @Test
    void aDomainThatBecomesPublicDuringTheSleep() {
      fallAsleep();
      join("other");

      assertThat(pass()).isEqualTo(3);
      assertThat(bench.journal.recent(100, Instant.EPOCH, Instant.MAX))
          .anyMatch(it -> it.reason().equals("it wakes: tasks.wiki could be a public domain"));
    }

    @Test
    void aStacksServiceOfTheSameName() {
      String proxy = bench.swarm.createNetwork("proxy");
      Map<String, String> stack = Map.of("com.docker.stack.namespace", "shop");
      for (ServiceId id :
          List.of(wiki, bench.swarm.createService("shop_wiki", 1, stack, List.of()))) {
        bench.swarm.change(id, it -> it.networks(proxy).newRevision());
      }
      bench.swarm.settle();

      assertThat(minutes(20)).isEqualTo(3);
      assertThat(problem()).contains("a stack's service has the same name");
    }

    @Test
    void noRoute() {
      neverSleeps(it -> it.labels(Map.of("apiarist.sleepAfter", "5m")), "needs a route");
    }

    @Test
    void aTimeBelowAMinute() {
      label("apiarist.sleepAfter", "30s");
      neverSleeps(it -> it, "from 1m to 30d");
    }
  }
}
