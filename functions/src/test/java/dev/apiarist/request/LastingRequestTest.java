package dev.apiarist.request;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.Node;
import dev.apiarist.fake.TestWebhook;
import dev.apiarist.json.Json;
import dev.apiarist.request.ScaleRequest.Origin;
import dev.apiarist.request.ScaleRequest.Source;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Requests for more keep a group's nodes, and a service's replicas. The stories show the same for
 * plans.
 */
class LastingRequestTest {
  private static final String URL = "/v1/scale-nodes?type=worker&group=full";

  private final TestWebhook bench = TestWebhook.standard();

  @BeforeEach
  void addAGroupAtItsMaximum() {
    bench.group("full", Node.Role.WORKER, 0, 2, 2);
  }

  private String alert(String direction, String name) {
    String body = Json.write(Notifications.firing("scale=" + direction, "alertname=" + name));
    return bench.post(URL, body).summary();
  }

  private List<String> notes() {
    return Json.textsAt(Notifications.status(bench), "requestedNodes");
  }

  @Test
  void theStatusNamesAnAlertUntilItsNextNotificationIsOverdue() {
    assertThat(alert("up", "busy")).contains("already scaled to the maximum");

    bench.clock.advance(Duration.ofMinutes(16));
    assertThat(notes())
        .singleElement()
        .asString()
        .startsWith("full: it keeps its nodes")
        .contains("alert busy");

    bench.clock.advance(Duration.ofMinutes(2));
    assertThat(notes()).isEmpty();
  }

  @Test
  void anAlertRemovesANodeOnlyWhenTheOtherHasEnded() {
    alert("up", "busy");

    assertThat(alert("down", "idle")).startsWith("NOK").contains("alert busy has asked for more");

    bench.clock.advance(Duration.ofMinutes(18));
    assertThat(alert("down", "idle")).endsWith("from 2 to 1");
  }

  @Test
  void aPlainCallRemovesANodeMeanwhile() {
    alert("up", "busy");

    assertThat(bench.post(URL + "&scale=down").summary()).endsWith("from 2 to 1");
  }

  @Test
  void aQuickRetryDoesNotShortenTheIntervalOfASlowSender() {
    alert("up", "busy");
    bench.clock.advance(Duration.ofMinutes(40));
    alert("up", "busy");
    bench.clock.advance(Duration.ofSeconds(10));
    alert("up", "busy");

    bench.clock.advance(Duration.ofMinutes(40));
    assertThat(notes()).hasSize(1);
  }

  @Test
  void anAlarmLastsForItsConfiguredRepeat() {
    Origin alarm = new Origin(Source.ALARM, "busy", Optional.empty(), "", Optional.empty());
    LastingRequest.store(
        bench.clients.memory(),
        LastingRequest.ofPool("full"),
        alarm,
        Duration.ofMinutes(30),
        bench.clock.instant());

    bench.clock.advance(Duration.ofMinutes(31));
    assertThat(notes()).hasSize(1);
    bench.clock.advance(Duration.ofMinutes(2));
    assertThat(notes()).isEmpty();
  }

  @Test
  void aNewPeakOrAProgramSaysNothingAboutTheInterval() {
    for (int hour = 0; hour < 3; hour++) {
      alert("up", "busy peak=" + hour);
      bench.post(URL + "&scale=up");
      bench.clock.advance(Duration.ofMinutes(18));
      assertThat(notes()).isEmpty();
      bench.clock.advance(Duration.ofMinutes(42));
    }
  }

  @Test
  void endsWithAResolvedNotification() {
    alert("up", "busy");
    Map<String, @Nullable Object> resolved = Notifications.firing("scale=up", "alertname=busy");
    resolved.put("status", "resolved");

    bench.post(URL, Json.write(resolved));

    assertThat(notes()).isEmpty();
  }

  @Test
  void anAlertTakesNoReplicaWhileAnotherAsksForMore() {
    bench.service("shop", Map.of());
    String url = "/v1/scale-service?service=shop";
    String down = Json.write(Notifications.firing("scale=down", "alertname=idle"));
    bench.post(url, Json.write(Notifications.firing("scale=up", "alertname=busy by=3")));

    assertThat(bench.post(url, down).summary())
        .startsWith("NOK")
        .contains("alert busy has asked for more");
    assertThat(bench.post(url + "&scale=down").summary()).contains("from 4 to 3");

    bench.clock.advance(Duration.ofMinutes(18));
    assertThat(bench.post(url, down).summary()).contains("from 3 to 2");
  }
}
