package dev.apiarist.notification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.fake.InMemoryLeaseStore;
import dev.apiarist.fake.MutableClock;
import dev.apiarist.json.Json;
import dev.apiarist.notification.RecordedNotifications.FakeHttpClient;
import dev.apiarist.store.Decision;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.Subject;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NotificationTargetsTest {
  private static final Notification ALERT =
      new Notification(
          "a",
          new Decision(
              RecordedNotifications.AT,
              DecisionKind.ALERT,
              Subject.other("memory"),
              Decision.Outcome.FAILED,
              "Total memory is over 0.8",
              Map.of("status", "firing")));

  private final MutableClock clock = new MutableClock();
  private final FakeHttpClient http = new FakeHttpClient();
  private final List<String> delivered = new ArrayList<>();

  private void deliver(NotificationTarget target, Notification... notifications) {
    target.deliver(List.of(notifications), notification -> delivered.add(notification.id()));
  }

  private void assertDeliveryFails(ErrorCode code, NotificationTarget target) {
    assertThatExceptionOfType(DependencyException.class)
        .isThrownBy(() -> deliver(target, RecordedNotifications.notification("a")))
        .satisfies(failed -> assertThat(failed.code()).isEqualTo(code));
    assertThat(delivered).isEmpty();
  }

  @Nested
  class Alertmanager {
    private final AlertmanagerTarget target =
        new AlertmanagerTarget(
            http,
            URI.create("http://am:9093/prefix/"),
            Optional::empty,
            Duration.ofSeconds(10),
            clock);

    @Test
    void receivesDockerScalersAlertForTenSeconds() {
      deliver(
          target, RecordedNotifications.notification("a"), RecordedNotifications.notification("b"));

      assertThat(http.urls).containsExactly(URI.create("http://am:9093/prefix/api/v2/alerts"));
      List<@Nullable Object> alerts = alerts();
      assertThat(alerts).hasSize(2);
      assertThat(Json.objectAt(alerts.getFirst()))
          .isEqualTo(
              Map.of(
                  "labels",
                  Map.of("alertname", "scale_nodes", "service", "aws", "status", "success"),
                  "annotations",
                  Map.of(
                      "summary",
                      "number a",
                      "request",
                      "Scale nodes up on: aws, by: 0, type: worker"),
                  "startsAt",
                  clock.instant().toString(),
                  "endsAt",
                  clock.instant().plusSeconds(10).toString()));
      assertThat(delivered).containsExactly("a", "b");
    }

    @Test
    void doesNotGetItsOwnAlertsBack() {
      deliver(target, ALERT);

      assertThat(http.bodies).isEmpty();
      assertThat(delivered).containsExactly("a");
    }

    @ParameterizedTest
    @ValueSource(ints = {302, 400, 410, 500})
    void deliveryFailsUnlessTheStatusIsSuccess(int status) {
      http.answers(status, Duration.ZERO);

      assertDeliveryFails(ErrorCode.REFUSED, target);
    }

    private List<@Nullable Object> alerts() {
      return Json.listAt(Json.parseObject("{\"alerts\":" + http.bodies.getFirst() + "}"), "alerts");
    }
  }

  @Nested
  class Slack {
    private final InMemoryLeaseStore leases = new InMemoryLeaseStore();
    private final SlackTarget target =
        new SlackTarget(http, () -> URI.create("https://hooks.slack.com/x"), "demo", leases, clock);

    @Test
    void showsActionSubjectOutcomeReasonAndTime() {
      deliver(
          target,
          new Notification(
              "a",
              RecordedNotifications.decision(
                  "join", "i-1", Decision.Outcome.FAILED, "<!channel> not *Ready*\n& gone")));

      assertThat(Json.parseObject(http.bodies.getFirst()))
          .isEqualTo(
              Json.parseObject(
                  """
                  {"text": "join i-1: &lt;!channel&gt; not *Ready* &amp; gone",
                   "blocks": [
                     {"type": "section", "text": {"type": "plain_text",
                      "text": "join i-1: failed\\n&lt;!channel&gt; not *Ready* &amp; gone"}},
                     {"type": "context", "elements": [
                       {"type": "mrkdwn", "text": "demo, 2026-11-24T10:40:00Z"}]}]}
                  """));
      assertThat(delivered).containsExactly("a");
    }

    @Test
    void callsNodesByTheirHostnames() {
      Decision decision =
          new Decision(
              Instant.EPOCH,
              "leave",
              Subject.node("i-1"),
              Decision.Outcome.WAITING,
              "i-2 leaves first",
              Map.of(),
              Set.of(),
              Map.of("i-1", "one", "i-2", "two"));

      deliver(target, new Notification("a", decision));

      assertThat(http.bodies.getFirst())
          .contains("leave one: two leaves first")
          .doesNotContain("i-1", "i-2");
      assertThat(DockerScalerAlert.of(decision).annotations())
          .containsValues("leave: one", "two leaves first");
      assertThat(DockerScalerAlert.of(decision).labels()).containsEntry("service", "i-1");
    }

    @Test
    void showsWhetherAnAlertIsFiring() {
      deliver(target, ALERT);

      assertThat(http.bodies.getFirst())
          .contains("alert memory: firing\\nTotal memory is over 0.8");
    }

    @Test
    void shortensTextsToTheMaximumBlockLength() {
      deliver(
          target,
          new Notification(
              "a",
              RecordedNotifications.decision(
                  "join", "&".repeat(1000), Decision.Outcome.FAILED, "<>&".repeat(1000))));

      for (Object block : Json.listAt(Json.parse(http.bodies.getFirst()), "blocks")) {
        assertThat(Json.textAt(block, "", "text", "text")).hasSizeLessThan(3000);
      }
      assertThat(http.bodies.getFirst()).contains(";…");
    }

    @Test
    void receivesAllNotificationsInOneMessage() {
      deliver(
          target,
          IntStream.range(0, 22)
              .mapToObj(i -> RecordedNotifications.notification("n" + i))
              .toArray(Notification[]::new));

      assertThat(http.bodies).hasSize(1);
      assertThat(http.bodies.getFirst())
          .contains("number n9")
          .doesNotContain("number n10")
          .contains("and 12 more: see `./apiarist journal demo`");
      assertThat(Json.listAt(Json.parse(http.bodies.getFirst()), "blocks"))
          .hasSizeLessThanOrEqualTo(50);
      assertThat(delivered).hasSize(22);
    }

    @Test
    void receivesAtMostOneMessagePerSecond() {
      deliver(target, RecordedNotifications.notification("a"));
      delivered.clear();

      assertDeliveryFails(ErrorCode.THROTTLED, target);
      assertThat(http.bodies).hasSize(1);

      clock.advance(Duration.ofSeconds(1));
      deliver(target, RecordedNotifications.notification("a"));
      assertThat(http.bodies).hasSize(2);
    }

    @Test
    void receivesNoMessageBeforeTheRetryAfterTime() {
      http.answers(429, Duration.ofSeconds(30));
      assertDeliveryFails(ErrorCode.THROTTLED, target);

      clock.advance(Duration.ofSeconds(29));
      assertDeliveryFails(ErrorCode.THROTTLED, target);
      assertThat(http.bodies).hasSize(1);

      clock.advance(Duration.ofSeconds(1));
      http.answers(200, Duration.ZERO);
      deliver(target, RecordedNotifications.notification("a"));
      assertThat(delivered).containsExactly("a");
    }

    @Test
    void deliveryFailsAfterARefusal() {
      http.answers(404, Duration.ZERO);

      assertDeliveryFails(ErrorCode.REFUSED, target);
    }
  }

  @Nested
  class SnsTopic {
    private final List<String> published = new ArrayList<>();
    private final SnsTopicTarget target =
        new SnsTopicTarget((subject, message) -> published.add(subject + "\n" + message), "demo");

    @Test
    void receivesEachDecisionAsJsonWithASubject() {
      deliver(
          target, RecordedNotifications.notification("a"), RecordedNotifications.notification("b"));

      assertThat(published)
          .hasSize(2)
          .first()
          .isEqualTo(
              "Apiarist demo: scale-nodes web done\n"
                  + "{\"cluster\":\"demo\",\"at\":\"2026-11-24T10:40:00.123Z\","
                  + "\"kind\":\"scale-nodes\",\"subject\":\"web\",\"outcome\":\"done\","
                  + "\"reason\":\"number a\",\"inputs\":{},\"subjectType\":\"group\"}");
      assertThat(delivered).containsExactly("a", "b");
    }

    @Test
    void limitsTheSubjectTo100PrintableAsciiCharacters() {
      deliver(
          target,
          new Notification(
              "a",
              RecordedNotifications.decision(
                  "scale-service", "süß\n" + "x".repeat(200), Decision.Outcome.FAILED, "no")));

      String subject = published.getFirst().substring(0, published.getFirst().indexOf('\n'));
      assertThat(subject).hasSize(99).startsWith("Apiarist demo: scale-service s???xxx");
    }
  }

  @Nested
  class EventBridge {
    private final List<EventBusTarget.EventBus.Event> events = new ArrayList<>();
    private Map<Integer, String> refusals = Map.of();
    private final EventBusTarget target =
        new EventBusTarget(
            put -> {
              events.addAll(put);
              assertThat(put).hasSizeLessThanOrEqualTo(EventBusTarget.EventBus.MOST);
              return refusals;
            },
            "demo");

    @Test
    void receivesAtMostTenEventsInOneCall() {
      deliver(
          target,
          IntStream.range(0, 11)
              .mapToObj(i -> RecordedNotifications.notification("n" + i))
              .toArray(Notification[]::new));

      assertThat(events).hasSize(11);
      assertThat(events.getFirst().detailType()).isEqualTo("scale-nodes");
      assertThat(events.getFirst().at()).isEqualTo(RecordedNotifications.AT);
      assertThat(Json.parseObject(events.getFirst().detail()))
          .containsEntry("cluster", "demo")
          .containsEntry("reason", "number n0");
      assertThat(delivered).hasSize(11);
    }

    @Test
    void reportsTheOtherEventsAsDeliveredWhenOneIsRejected() {
      refusals = Map.of(1, "ThrottlingException: slowly");

      assertThatExceptionOfType(DependencyException.class)
          .isThrownBy(
              () ->
                  deliver(
                      target,
                      RecordedNotifications.notification("a"),
                      RecordedNotifications.notification("b"),
                      RecordedNotifications.notification("c")))
          .withMessageContaining("slowly");
      assertThat(delivered).containsExactly("a", "c");
    }
  }
}
