package dev.apiarist.request;

import static dev.apiarist.request.Notifications.firing;
import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Resources;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.fake.TaskTemplates;
import dev.apiarist.fake.TestWebhook;
import dev.apiarist.fake.TestWebhook.Answer;
import dev.apiarist.json.Json;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The labels {@code group} and {@code by} of alerts. */
class AlertGroupsTest {
  private static final String NODES = "scale=up type=node";
  private static final String URL = "/v1/scale-nodes?type=worker";

  private final TestWebhook bench = TestWebhook.standard();

  enum Path {
    HTTP,
    SNS
  }

  @BeforeEach
  void addGroup() {
    bench.group("front", Node.Role.WORKER, 0, 5, 0);
  }

  @ParameterizedTest(name = "grouped by [{0}]: [{1}] -> web {2}, front {3}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''               | a=1                         | 2 | 0
          ''               | group=front                 | 1 | 1
          group=front      | a=1                         | 1 | 1
          ''               | group=front by=3            | 1 | 3
          group=front by=3 | a=1                         | 1 | 3
          ''               | by=2; by=3; a=1             | 4 | 0
          ''               | by=alice                    | 2 | 0
          by=0             | a=1                         | 2 | 0
          ''               | group=team                  | 2 | 0
          group=team       | a=1                         | 1 | 0
          ''               | group=team; group=other     | 2 | 0
          ''               | group=web; a=1              | 2 | 0
          ''               | group=front by=3; a=1       | 2 | 3
          ''               | group=front; group=team     | 2 | 1
          ''               | group=front; group=web      | 1 | 0
          ''               | group=managers              | 1 | 0
          ''               | group=fornt                 | 1 | 0
          ''               | group=fornt; group=front    | 1 | 1
          """)
  void scalesTheSameOverHttpAndThroughSns(String grouped, String alerts, int web, int front) {
    for (Path path : Path.values()) {
      bench.desired("web", 1);
      bench.desired("front", 0);
      bench.clock.advance(Duration.ofMinutes(15));

      send(path, URL, firing(NODES + " " + grouped, alerts.split(";", -1)));

      assertThat(List.of(bench.desired("web"), bench.desired("front")))
          .as(path.name())
          .containsExactly(web, front);
    }
  }

  @ParameterizedTest(name = "{0}: [{1}] -> {2}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          up   | a=1                         | 7
          up   | by=3                        | 8
          up   | by=3; by=4; a=1             | 9
          up   | group=front; group=web by=1 | 6
          down | by=3; by=2                  | 3
          down | by=3; a=1                   | 4
          """)
  void scalesAServiceByItsAlerts(String direction, String alerts, int replicas) {
    for (Path path : Path.values()) {
      String name = "jobs" + path;
      bench.swarm.createService(
          name, 5, Map.of("apiarist.scaleMax", "20", "apiarist.scaleUpBy", "2"), List.of());
      String grouped = "type=service service=%s scale=%s".formatted(name, direction);

      assertThat(send(path, "/v1/scale-service", firing(grouped, alerts.split(";", -1))).summary())
          .contains("from 5 to " + replicas);
    }
  }

  @ParameterizedTest
  @EnumSource
  void ignoresTheGroupOfAnAlertForAService(Path path) {
    bench.service("jobs", Map.of());
    Map<String, @Nullable Object> alert = firing("scale=up type=service service=jobs group=a", "");

    assertThat(send(path, "/v1/scale-service", alert).summary()).contains("from 1 to 2");
  }

  @Test
  void leavesOutResolvedAlerts() {
    Map<String, @Nullable Object> notification = firing(NODES, "group=web by=3", "group=front");
    Json.objectAt(Json.listAt(notification, "alerts").getFirst()).put("status", "resolved");

    send(Path.HTTP, URL, notification);

    assertThat(List.of(bench.desired("web"), bench.desired("front"))).containsExactly(1, 1);
  }

  @Test
  void prefersTheGroupInTheUrl() {
    Answer answer = send(Path.HTTP, URL + "&group=front", firing(NODES, "group=web", "group=a"));

    assertThat(answer.summary()).endsWith("from 0 to 1");
    assertThat(bench.desired("web")).isEqualTo(1);
  }

  @Test
  void prefersTheStepInTheUrlAndSaysSo() {
    assertThat(send(Path.HTTP, URL + "&by=1", firing(NODES, "group=front by=3")).summary())
        .endsWith("from 0 to 1. The label by=3 (the URL has by=1) had no effect");
  }

  @Test
  void refusesAnUnknownGroupOutsideOfAlerts() {
    String plain = "{\"groupLabels\": {\"scale\": \"up\", \"group\": \"wbe\"}}";

    assertThat(bench.post(URL, plain).status()).isEqualTo(400);
    assertThat(send(Path.HTTP, URL + "&group=wbe", firing(NODES, "")).status()).isEqualTo(400);
  }

  @ParameterizedTest
  @EnumSource
  void refusesAnUnknownGroupByWhichAlertmanagerGroups(Path path) {
    assertThat(send(path, URL, firing("scale=down type=node group=fornt", "")).summary())
        .contains("Unknown worker group: fornt")
        .doesNotContain("no effect");
    assertThat(bench.desired("web")).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({"HTTP, fornt", "HTTP, team", "SNS, team"})
  void shrinksNoGroupForAnUnknownOne(Path path, String group) {
    bench.desired("web", 3);
    bench.joinWorkers("web");
    Map<String, @Nullable Object> alert = firing("scale=down type=node", "group=" + group);

    assertThat(send(path, URL, alert).summary()).contains("group=" + group + " names no group");
    assertThat(bench.desired("web")).isEqualTo(3);

    assertThat(send(Path.HTTP, URL + "&group=web", alert).summary()).endsWith("from 3 to 2");
  }

  @ParameterizedTest(name = "{0} tasks with {1} CPUs, alerts [{2}] -> {3} nodes")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1 | 0    | if_pending=app      | 1
          1 | 0    | if_pending=app; a=1 | 2
          2 | 0    | if_pending=app      | 2
          2 | 0    | if_pending=other    | 1
          2 | 1000 | if_pending=app      | 1
          """)
  void buysForMissingReplicasOnlyIfANodeHelps(int replicas, int cpus, String alerts, int nodes) {
    bench.joinWorkers("web");
    ServiceId app = bench.swarm.createService("app", 0, Map.of(), List.of());
    bench.swarm.change(
        app,
        it ->
            it.template(
                    TaskTemplates.withMaxReplicas(1)
                        .withReservation(new Resources(cpus * 1_000_000_000L, 0)))
                .constraints(List.of("node.role==worker"))
                .replicas(replicas));
    bench.swarm.settle();

    assertThat(send(Path.HTTP, URL, firing(NODES, alerts.split(";", -1))).status()).isEqualTo(200);

    assertThat(bench.desired("web")).isEqualTo(nodes);
    assertThat(Notifications.status(bench).containsKey("requestedNodes")).isEqualTo(nodes > 1);
  }

  @Test
  void removesANodeWhoseTaskFitsNowhereOnlyForACallWithForce() {
    bench.desired("web", 2);
    bench.joinWorkers("web");
    ServiceId app = bench.swarm.createService("app", 0, Map.of(), List.of());
    bench.swarm.change(
        app,
        it ->
            it.template(TaskTemplates.withMaxReplicas(1))
                .constraints(List.of("node.role==worker"))
                .replicas(2));
    bench.swarm.settle();

    Answer spared = bench.post(URL + "&scale=down");
    assertThat(spared.status()).isEqualTo(409);
    assertThat(Json.parseObject(spared.body()))
        .containsOnlyKeys("status", "message")
        .containsEntry("status", "NOK");
    assertThat(spared.summary()).contains("app would lack room", "add force=true");
    assertThat(send(Path.HTTP, URL, firing("scale=down type=node force=true", "")).status())
        .isEqualTo(409);

    assertThat(bench.post(URL + "&scale=down&force=true").summary()).endsWith("from 2 to 1");
  }

  @Test
  void saysWhyItRefusesDifferentGroups() {
    Answer answer = send(Path.HTTP, URL, firing(NODES, "group=web", "group=front"));

    assertThat(answer.status()).isEqualTo(400);
    assertThat(answer.summary()).contains("different groups: front, web", "group_by");
    assertThat(bench.journal.decisions().getLast().inputs()).containsEntry("sender", "alert busy");
  }

  @ParameterizedTest
  @EnumSource
  void reportsALabelWithoutEffectUntilItIsCorrected(Path path) {
    assertThat(send(path, URL, firing(NODES, "group=team")).summary())
        .endsWith("from 1 to 2. The label group=team (no such group) had no effect");
    assertThat(Json.textsAt(Notifications.status(bench), "ignoredAlertLabels"))
        .containsExactly("group=team (no such group) of alert busy");

    send(path, URL, firing(NODES, "group=front"));

    assertThat(Notifications.status(bench)).doesNotContainKey("ignoredAlertLabels");
  }

  @Test
  void changesNothingWhileTheGroupsAreUnknown() {
    bench.failing.before("groups", ErrorCode.THROTTLED);

    assertThat(send(Path.HTTP, URL, firing(NODES, "group=front")).status()).isEqualTo(500);
    assertThat(bench.desired("web")).isEqualTo(1);
  }

  @Test
  void scalesEachGroupOnceWhenOneFailsAndIsRetried() {
    Map<String, @Nullable Object> notification = firing(NODES, "group=front", "a=1");
    bench.failing.beforeArgument(
        "setDesiredCapacity", TestWebhook.name("web").value(), ErrorCode.THROTTLED);
    assertThat(send(Path.HTTP, URL, notification).status()).isEqualTo(500);

    bench.failing.reset();
    assertThat(send(Path.HTTP, URL, notification).status()).isEqualTo(200);
    assertThat(List.of(bench.desired("web"), bench.desired("front"))).containsExactly(2, 1);
  }

  @Test
  void answersWithSuccessIfOneGroupChangesAndTheOtherRefuses() {
    bench.windows = new ScalingPolicy.Windows(Duration.ofHours(1), Duration.ZERO, Duration.ZERO);
    bench.post(URL + "&scale=up");

    Answer answer = send(Path.HTTP, URL, firing(NODES, "a=1", "group=front"));

    assertThat(answer.status()).isEqualTo(200);
    assertThat(answer.summary()).contains("from 0 to 1", "cools down");
  }

  private Answer send(Path path, String url, Map<String, @Nullable Object> notification) {
    String body = Json.write(notification);
    return path == Path.HTTP
        ? bench.post(url, body)
        : bench.send(Notifications.published(bench, body));
  }
}
