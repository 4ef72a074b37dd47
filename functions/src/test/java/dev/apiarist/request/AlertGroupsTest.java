package dev.apiarist.request;

import static dev.apiarist.request.Notifications.firing;
import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.Node;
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
    assertThat(send(path, URL, firing(NODES, "group=fornt")).summary())
        .endsWith("from 1 to 2. The label group=fornt (no such group) had no effect");
    assertThat(Json.textsAt(Notifications.status(bench), "ignoredAlertLabels"))
        .containsExactly("group=fornt (no such group) of alert busy");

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
