package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.demo.ClusterProbe;
import dev.apiarist.cluster.group.Pool;
import dev.apiarist.e2e.CompatibilityCoverageTest.Covers;
import dev.apiarist.local.autoscaling.Faults;
import dev.apiarist.local.cloud.LocalCloud;
import dev.apiarist.store.Decision;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Sends requests of Docker Scaler's clients to the deployed artifact, on one real swarm, and
 * compares answers and effects with Docker Scaler's. Where a test sets the desired capacity of a
 * group, all zones are out of capacity, so that no instance starts.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class DockerScalerCompatibilityTest {
  private static SmallCloud cloud;
  private static ClusterProbe cluster;
  private static DockerScalerServices services;
  private static WebhookApi api;

  @BeforeAll
  static void start() {
    cloud = SharedCloudTest.withoutServices();
    cluster = cloud.cluster();
    services = new DockerScalerServices(cloud);
    api = WebhookApi.of(cloud);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("cases")
  @Order(1)
  void answersAndActsAsTheTableSays(CompatibilityCase example) {
    int group = example.before().indexOf('=');
    if (group > 0) {
      setDesiredCapacity(
          example.before().substring(0, group),
          Integer.parseInt(example.before().substring(group + 1)));
    } else if (!example.before().isEmpty()) {
      services.create(example.before());
    }
    Stream.of("few", "node_exporter")
        .filter(service -> (example.target() + example.body()).contains(service))
        .forEach(services::create);

    HttpResponse<String> answer = send(example.method(), example.target(), example.body());

    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(example.status());
    assertAnswer(example, answer);
    if (group > 0) {
      String name = example.before().substring(0, group);
      String desired =
          example.after().isEmpty() ? example.before().substring(group + 1) : example.after();
      assertThat(cluster.group(name).desired()).isEqualTo(Integer.parseInt(desired));
    } else if (!example.after().isEmpty()) {
      assertThat(services.service(example.before()).replicas())
          .hasValue(Integer.parseInt(example.after()));
    } else if (!example.before().isEmpty()) {
      assertThat(services.isUnchanged(example.before())).isTrue();
    }
  }

  private static void assertAnswer(CompatibilityCase example, HttpResponse<String> answer) {
    switch (example.answer()) {
      case "empty" -> {
        assertThat(answer.body()).isEmpty();
      }
      case "page" -> {
        assertThat(answer.body()).isEqualTo("404 page not found\n");
        assertThat(answer.headers().firstValue("Content-Type"))
            .contains("text/plain; charset=utf-8");
      }
      default -> {
        assertThat(messageOf(answer)).isEqualTo(example.answer());
        assertThat(answer.body()).startsWith("{\"status\":\"").doesNotEndWith("\n");
        assertThat(answer.headers().firstValue("Content-Type")).contains("application/json");
      }
    }
  }

  static List<CompatibilityCase> cases() {
    return CompatibilityCase.all();
  }

  @Test
  @Order(2)
  @Covers(35)
  void findsAServiceByItsWholeIdOnly() {
    services.create("web");
    String id = services.service("web").id().value();

    assertThat(messageOf(post("/v1/scale-service?scale=up&service=" + id)))
        .isEqualTo("OK: Scaling " + id + " from 3 to 5 replicas (min: 2, max: 5)");
    assertThat(messageOf(post("/v1/scale-service?scale=down&service=" + id.substring(0, 12))))
        .isEqualTo(
            "NOK: docker inspect failed in ScalerService: Error: No such service: "
                + id.substring(0, 12));
  }

  @Test
  @Order(2)
  @Covers(37)
  void changesOnlyTheReplicasAndInOneUpdate() {
    services.create("web");
    String before = services.inspect("web", ".Spec");

    HttpResponse<String> answer = post("/v1/scale-service?service=web&scale=up");

    assertThat(answer.body())
        .isEqualTo(
            "{\"status\":\"OK\",\"message\":\"Scaling web from 3 to 5 replicas (min: 2, max:"
                + " 5)\"}");
    assertThat(services.inspect("web", ".Spec"))
        .isEqualTo(before.replace("\"Replicas\":3", "\"Replicas\":5"));
    assertThat(services.inspect("web", ".PreviousSpec.Mode.Replicated.Replicas"))
        .as("replicas before the last update")
        .isEqualTo("3");
    assertThat(cloud.journal("scale-service", "web", Decision.Outcome.DONE).getFirst().reason())
        .isEqualTo("Scaling web from 3 to 5 replicas (min: 2, max: 5)");
  }

  @Test
  @Order(2)
  @Covers(39)
  void changesNothingForRepeatedRequestsAtTheMaximum() {
    services.create("web");
    assertThat(messageOf(post("/v1/scale-service?service=web&scale=up"))).contains("from 3 to 5");
    long version = services.service("web").version();

    for (int i = 0; i < 3; i++) {
      assertThat(messageOf(post("/v1/scale-service?service=web&scale=up")))
          .isEqualTo("OK: web is already scaled to the maximum number of 5 replicas");
    }
    assertThat(services.service("web").version()).isEqualTo(version);
  }

  @Test
  @Order(2)
  @Covers(57)
  void carriesOutAllConcurrentRequests() {
    services.create("crowded");

    List<CompletableFuture<HttpResponse<String>>> answers =
        IntStream.range(0, 4)
            .mapToObj(
                i ->
                    CompletableFuture.supplyAsync(
                        () -> post("/v1/scale-service?service=crowded&scale=up&by=1"),
                        Thread::startVirtualThread))
            .toList();

    assertThat(answers.stream().map(answer -> messageOf(answer.join())))
        .containsExactlyInAnyOrder(
            "OK: Scaling crowded from 1 to 2 replicas (min: 1, max: 9)",
            "OK: Scaling crowded from 2 to 3 replicas (min: 1, max: 9)",
            "OK: Scaling crowded from 3 to 4 replicas (min: 1, max: 9)",
            "OK: Scaling crowded from 4 to 5 replicas (min: 1, max: 9)");
    assertThat(services.service("crowded").replicas()).hasValue(5);
  }

  @Test
  @Order(2)
  void scalesOnceForANotificationThatIsDeliveredTwice() {
    services.create("plain");
    String body =
        "{\"version\":\"4\",\"groupKey\":\"twice\",\"status\":\"firing\",\"groupLabels\":"
            + "{\"service\":\"plain\",\"scale\":\"up\"}}";

    assertThat(messageOf(send("POST", "/v1/scale-service", body))).contains("from 3 to 4");
    assertThat(messageOf(send("POST", "/v1/scale-service", body)))
        .isEqualTo("OK: Notification already handled: plain stays at 4 replicas");
    assertThat(services.service("plain").replicas()).hasValue(4);
  }

  @ParameterizedTest
  @CsvSource({"web", "resold", "globalsvc"})
  @Order(2)
  @Covers({62, 63, 66})
  void reschedulesAServiceWithoutOtherChanges(String name) {
    services.create(name);
    String before = services.inspect(name, ".Spec");

    HttpResponse<String> answer = post("/v1/reschedule-service?service=" + name);

    assertThat(answer.statusCode()).isEqualTo(200);
    assertThat(messageOf(answer)).isEqualTo("OK: Rescheduled service: " + name);
    assertThat(services.inspect(name, ".Spec"))
        .isEqualTo(before.replace("\"ForceUpdate\":0", "\"ForceUpdate\":1"));
  }

  @ParameterizedTest
  @CsvSource({"'',''", "'',garbage", "?service=plain,''"})
  @Order(2)
  @Covers({69, 70})
  void reschedulesAllServicesThatOptedIn(String query, String body) {
    services.clear();
    services.createAll(List.of("web", "resold", "globalsvc", "plain", "resfalse"));

    HttpResponse<String> answer = send("POST", "/v1/reschedule-services" + query, body);

    assertThat(answer.statusCode()).isEqualTo(200);
    assertThat(messageOf(answer)).startsWith("OK: ").endsWith(" rescheduled");
    String names = messageOf(answer).replaceAll("^OK: | rescheduled$", "");
    assertThat(names.split(", ", -1)).containsExactlyInAnyOrder("web", "resold", "globalsvc");
    assertThat(List.of("web", "resold", "globalsvc"))
        .allSatisfy(name -> assertThat(services.forcedUpdates(name)).isEqualTo(1));
    assertThat(List.of("plain", "resfalse")).allMatch(services::isUnchanged);
  }

  @Test
  @Order(2)
  @Covers(72)
  void reschedulesNothingWhenNoServiceOptedIn() {
    services.clear();
    services.create("plain");

    assertThat(messageOf(post("/v1/reschedule-services")))
        .isEqualTo("OK: No services to reschedule");
  }

  @Test
  @Order(2)
  @Covers(86)
  void keepsTheBoundsOfAGroupWhenItScales() {
    setDesiredCapacity("front", 1);
    services.create("node_exporter");

    assertThat(
            messageOf(
                post("/v1/scale-nodes?type=worker&scale=up&group=front&service=node_exporter")))
        .endsWith("from 1 to 3");

    assertThat(cluster.group("front").min()).isZero();
    assertThat(cluster.group("front").max()).isEqualTo(5);
  }

  @ParameterizedTest
  @CsvSource({"DescribeAutoScalingGroups", "SetDesiredCapacity"})
  @Order(2)
  @Covers(90)
  void reportsAFailedCallAndChangesNothing(String call) {
    setDesiredCapacity("front", 1);
    faults().failCalls(call);
    HttpResponse<String> answer = post("/v1/scale-nodes?type=worker&scale=up&group=front");
    faults().restoreCalls();

    assertThat(answer.statusCode()).isEqualTo(500);
    assertThat(messageOf(answer)).startsWith("NOK: node scaling failed: ").contains(call);
    assertThat(cluster.group("front").desired()).isEqualTo(1);
  }

  @Test
  @Order(3)
  @Covers(91)
  void movesTasksToANewNodeWithoutLosingReplicas() {
    services.clear();
    setDesiredCapacity("front", 0);
    setDesiredCapacity("wide", 0);
    faults().restoreZones();
    cloud.deploy("spread", 4);
    cloud
        .engine()
        .exec(
            cloud.manager(),
            "docker service update -q -d --label-add com.df.reschedule=true spread");
    cloud.await("its replicas", () -> cluster.runningCount("spread") == 4);

    assertThat(messageOf(post("/v1/scale-nodes?type=worker&scale=up&by=1&group=web")))
        .isEqualTo("OK: Changing the number of worker nodes on aws from 1 to 2");

    long[] fewest = {4};
    cloud.await(
        "its tasks moved",
        () -> {
          fewest[0] = Math.min(fewest[0], cluster.runningCount("spread"));
          return !cloud.journal("rebalance", "spread", Decision.Outcome.DONE).isEmpty();
        });
    cloud.await(
        "tasks on both nodes",
        () -> {
          fewest[0] = Math.min(fewest[0], cluster.runningCount("spread"));
          return cluster.runningCount("spread") == 4 && cluster.running("spread").size() == 2;
        });
    assertThat(fewest[0]).isEqualTo(4);
    assertThat(services.forcedUpdates("spread")).isZero();
    assertThat(services.service("spread").hasSurge()).isFalse();
    assertThat(services.inspect("spread", ".Spec.Mode.Replicated.Replicas")).isEqualTo("4");
  }

  @Test
  @Order(4)
  @Covers(102)
  void reschedulesNothingWhenANodeLeaves() {
    int before = services.forcedUpdates("spread");

    assertThat(messageOf(post("/v1/scale-nodes?type=worker&scale=down&by=1&group=web")))
        .endsWith("from 2 to 1");

    cloud.await("one worker", () -> cloud.workers().size() == 1);
    cloud.await("its replicas", () -> cluster.isComplete("spread"));
    assertThat(services.forcedUpdates("spread")).isEqualTo(before);
  }

  /** Sets the desired capacity of a group while no zone has capacity, so that nothing starts. */
  private static void setDesiredCapacity(String group, int size) {
    for (String zone : List.of("a", "b", "c")) {
      faults().exhaustZone(LocalCloud.REGION + zone);
    }
    Pool now = cluster.group(group);
    if (now.desired() != size) {
      cluster.autoScaling().setDesiredCapacity(now.own().name(), size);
    }
  }

  private static Faults faults() {
    return cloud.cloud().services().autoScaling().faults();
  }

  private static HttpResponse<String> post(String target) {
    return send("POST", target, "");
  }

  private static HttpResponse<String> send(String method, String target, String body) {
    return api.send(method, target, body);
  }

  private static String messageOf(HttpResponse<String> answer) {
    return WebhookApi.messageOf(answer);
  }
}
