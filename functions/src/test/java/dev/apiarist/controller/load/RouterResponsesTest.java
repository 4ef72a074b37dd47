package dev.apiarist.controller.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.fake.TestWebhook;
import dev.apiarist.json.Json;
import dev.apiarist.routing.RequestCounters;
import dev.apiarist.routing.ResponseCounters;
import dev.apiarist.routing.RouterConfiguration;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** From the reports of two routers to the status of a service with two ports. */
class RouterResponsesTest {
  private static final String FIRST = "aaaaaaaaaaaa";
  private static final String SECOND = "bbbbbbbbbbbb";
  private static final Map<String, String> ROUTED =
      Map.of(
          "apiarist.port", "80",
          "apiarist.servicePath.1", "/a",
          "apiarist.servicePath.2", "/b",
          "apiarist.requests", "50/s");

  private final TestWebhook bench = TestWebhook.standard();

  @BeforeEach
  void startTwoRouters() {
    bench.rememberManagers();
    bench.service("shop", 0, 0).service("shop", it -> it.labels(ROUTED));
    bench.storeRoutes(RouterConfiguration.haproxy(bench.swarm.services(), (_, _) -> {}), "{}");
    bench.nodes("front").service("router", 0, 0).running("router", "front", "front");
    List<Task> tasks = bench.swarm.tasksOf(new ServiceId("router"));
    bench.swarm.identify(tasks.getFirst(), "first", FIRST + "0".repeat(52));
    bench.swarm.identify(tasks.getLast(), "second", SECOND + "0".repeat(52));
  }

  @Test
  void addUpOverRoutersAndPorts() {
    send(FIRST + " 10.5 shop.1=1/7,shop.2=0/0, 40.5 shop.1=4/37,shop.2=3/30,");
    report(SECOND, 0, 60);

    assertThat(Json.write(requests("shop")))
        .isEqualTo(
            """
            {"text":"4 a second, 5% with status 5xx (6 of 120 in 30 seconds)","perSecond":4.0,\
            "count":120,"errors":6,"seconds":30,"missingRouters":0,"high":true,"errorPercent":5.0}\
            """);
    assertThat(requests("router")).isEmpty();
  }

  @Test
  void sayThatTheErrorsHaveStopped() {
    serve(2, 15, 30);
    serve(3, 0, 30);

    assertThat(text()).containsPattern("minutes\\), but none of the last 3\\d0$");
  }

  @Test
  void haveNoShareWithoutRequests() {
    serve(2, 0, 0);

    assertThat(requests("shop"))
        .containsEntry("text", "none in 2 minutes")
        .doesNotContainKey("errorPercent");
  }

  @Test
  void doNotRoundRareErrorsToZero() {
    report(FIRST, 1, 100_000);

    assertThat(text()).contains(" 0.001% ");
  }

  /** The script of a running router finds the backends and the address of the counters there. */
  @Test
  void haveTheirSourcesInTheRoutes() {
    bench.service(
        "shop", it -> it.labels(Map.of("apiarist.port", "80", "apiarist.servicePath", "/")));

    assertThat(RouterConfiguration.haproxy(bench.swarm.services(), (_, _) -> {}))
        .contains("\nbackend shop\n")
        .containsPattern("\nfrontend request\\.counters\n +bind \\S+\n");
  }

  @Test
  void areUnknownWithRoutersOfAnEarlierVersion() {
    send(RequestCounters.HEADER, FIRST + " 100 shop.1=7,shop.2=0, 130 shop.1=37,shop.2=30,");

    assertThat(requests("shop")).containsOnlyKeys("text");
    assertThat(text()).startsWith("unknown").contains("./apiarist router");
  }

  @Test
  void sayThatARouterHasStoppedReporting() {
    report(SECOND, 30, 30);
    bench.clock.advance(Duration.ofMinutes(3));
    report(FIRST, 0, 30);

    assertThat(text())
        .endsWith("(0 of 30 in 30 seconds), but reports of 1 of 2 routers are missing");
  }

  @Test
  void keepTheirRateOverAReload() {
    serve(1, 3, 30);
    bench.clock.advance(Duration.ofSeconds(30));
    send(FIRST + " 100 shop.1=6/60,shop.2=0/0, 130 shop.1=0/2,shop.2=0/0,");
    report(SECOND, 3, 30);
    serve(1, 3, 30);

    assertThat(text()).isEqualTo("2 a second, 10% with status 5xx (27 of 270 in 2 minutes)");
  }

  @Test
  void needOnlyTheRoutesAndTheRoutersOwnItem() {
    serve(1, 0, 30);
    bench.clock.advance(Duration.ofSeconds(30));
    int before = bench.interruptions.calls().size();

    report(FIRST, 0, 30);

    assertThat(bench.interruptions.calls().stream().skip(before))
        .filteredOn(call -> call.startsWith("LeaseStore."))
        .containsExactly("LeaseStore.notes", "LeaseStore.note", "LeaseStore.putNote");
  }

  @Test
  void countARepeatedReportOnce() {
    serve(1, 0, 30);
    report(FIRST, 0, 30);

    assertThat(text()).contains("0 of 120");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "100 shop.1=9/9,shop.2=0/0, 130 shop.1=0/30,shop.2=0/0,",
        "100 shop.1=0/7, 130 shop.1=0/37,",
        "100 shop.1=/7,shop.2=0, 130 shop.1=/37,shop.2=0,",
        "100 other=0/7,not.found=0/0, 130 other=0/37,not.found=0/9,",
        "nonsense"
      })
  void areNotStoredIfTheyAreIncomplete(String samples) {
    send(FIRST + " " + samples);

    assertThat(bench.clients.memory().subjects(RouterResponses.LAST)).isEmpty();
  }

  @Test
  void areNotedWhileAHighShareLasts() {
    serve(5, 3, 30);
    assertThat(Json.textsAt(status(), "failingRequests")).containsExactly("shop");

    serve(6, 0, 30);
    assertThat(status()).doesNotContainKey("failingRequests");
    assertThat(text()).startsWith("2 a second, 0% with status 5xx");
  }

  @Test
  void areNotNotedForAShortOutage() {
    serve(1, 30, 30);
    serve(3, 0, 30);

    assertThat(requests("shop")).containsEntry("high", true);
    assertThat(status()).doesNotContainKey("failingRequests");
  }

  @Test
  void areNotNotedForFewerThanFiveErrors() {
    for (int errors = 1; errors <= 5; errors++) {
      bench.clock.advance(Duration.ofMinutes(1));
      report(FIRST, 1, 1);

      assertThat(status().containsKey("failingRequests")).isEqualTo(errors == 5);
    }
  }

  @Test
  void areNeededForTheLabelOfAnAlarm() {
    Map<String, String> labels = new HashMap<>(ROUTED);
    labels.put("apiarist.errorAlarm", "1%");
    bench.service("shop", it -> it.labels(labels).createdAt(bench.clock.instant()));
    assertThat(problems()).doesNotContain("errorAlarm");

    bench.clock.advance(Duration.ofMinutes(6));
    assertThat(problems()).contains("apiarist.errorAlarm has no effect, because no router reports");

    serve(1, 0, 0);
    assertThat(problems()).doesNotContain("errorAlarm");
  }

  /** Each router reports these numbers twice a minute. */
  private void serve(int minutes, int errors, int count) {
    for (int turn = 0; turn < 2 * minutes; turn++) {
      bench.clock.advance(Duration.ofSeconds(30));
      report(FIRST, errors, count);
      report(SECOND, errors, count);
    }
  }

  private void report(String router, int errors, int count) {
    send(
        "%s 0 shop.1=0/0,shop.2=0/0, 30 shop.1=%d/%d,shop.2=0/0,".formatted(router, errors, count));
  }

  private void send(String report) {
    send(ResponseCounters.HEADER, report);
  }

  private void send(String header, String report) {
    Map<String, String> headers =
        Map.of("authorization", "Bearer " + TestWebhook.TOKEN, header, report);
    assertThat(
            bench.send(TestWebhook.event("GET", "/v1/routes?format=haproxy", headers, "")).status())
        .isEqualTo(200);
  }

  private Map<String, @Nullable Object> status() {
    return Json.parseObject(bench.send("GET", "/v1/status", "").body());
  }

  private String problems() {
    return Json.write(status().get("problems"));
  }

  private String text() {
    return Json.textAt(requests("shop"), "", "text");
  }

  private Map<String, @Nullable Object> requests(String service) {
    return Json.listAt(status(), "services").stream()
        .filter(it -> Json.textAt(it, "", "service").equals(service))
        .map(it -> Json.objectAt(it, "requests"))
        .findFirst()
        .orElseThrow();
  }
}
