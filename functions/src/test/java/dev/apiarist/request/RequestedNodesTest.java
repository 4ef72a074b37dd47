package dev.apiarist.request;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.Node;
import dev.apiarist.fake.TestWebhook;
import dev.apiarist.json.Json;
import dev.apiarist.request.ScaleRequest.Origin;
import dev.apiarist.request.ScaleRequest.Source;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Requests for more nodes keep a group's nodes. The stories show the same for plans. */
class RequestedNodesTest {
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
  void anAlarmLastsForItsConfiguredRepeatWhateverItsLastRequestsWere() {
    Origin alarm = new Origin(Source.ALARM, "busy", Optional.empty(), "", Optional.empty());
    for (int minutes : List.of(0, 50)) {
      bench.clock.advance(Duration.ofMinutes(minutes));
      RequestedNodes.store(
          bench.clients.memory(), "full", alarm, Duration.ofMinutes(30), bench.clock.instant());
    }
    Instant raised = bench.clock.instant();

    assertThat(RequestedNodes.lasting(bench.clients.memory(), "full", raised))
        .contains(
            new RequestedNodes(
                "full", "alarm busy", raised, raised, raised.plus(Duration.ofMinutes(32))));
  }

  @Test
  void requestsThatAreOverAnHourApartAreUnrelated() {
    alert("up", "busy");
    bench.clock.advance(Duration.ofMinutes(90));
    alert("up", "busy");

    bench.clock.advance(Duration.ofMinutes(18));
    assertThat(notes()).isEmpty();
  }
}
