package dev.apiarist.request;

import static dev.apiarist.request.Notifications.firing;
import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.Node;
import dev.apiarist.fake.TestWebhook;
import dev.apiarist.json.Json;
import dev.apiarist.node.GroupScaleDown;
import dev.apiarist.request.Alarms.ActiveAlarm;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.Decision;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Alarms and alerts that cannot be carried out are lasting problems. */
class RequestProblemsTest {
  private static final String TOPIC = "arn:aws:sns:eu-west-1:123456789012:apiarist-test-alarms";
  private static final String ARN = "arn:aws:cloudwatch:eu-west-1:123456789012:alarm:";
  private static final String TYPO = "apiarist: scale=up type=node group=wbe";

  private final TestWebhook bench = TestWebhook.standard();
  private final List<ActiveAlarm> raised = new ArrayList<>();
  private Duration repeat = Duration.ofMinutes(5);
  private int listings;

  @Nested
  class AnAlarm {
    @ParameterizedTest
    @CsvSource(
        delimiter = '|',
        textBlock =
            """
            apiarist: scale=up type=node group=wbe         | Unknown worker group: wbe
            Apiarist: scale=up type=node group=web         | Write apiarist: in lower case
            CPU is busy                                    | has no line that says what to do
            apiarist: scale=up type=service service=gone   | No such service: gone
            apiarist: scale=up type=node service=gone      | No such service: gone
            apiarist: type=replicate task=0123456789ab     | No service has a task
            """)
    void isAnnouncedOnceAndEndsWhenItIsCleared(String description, String reason) {
      raise("busy", description);
      assertThat(bench.journal.decisions().getLast().inputs())
          .containsEntry("sender", "alarm busy");

      pass(1);
      assertThat(problems()).singleElement().asString().contains("alarm busy: ", reason);
      pass(30);
      assertThat(announcements()).containsExactly(Outcome.FAILED);

      raised.clear();
      pass(1);
      assertThat(problems()).isEmpty();
      pass(15);
      assertThat(announcements()).containsExactly(Outcome.FAILED, Outcome.DONE);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 5})
    void endsWhenItsDescriptionIsCorrected(int minutes) {
      repeat = Duration.ofMinutes(minutes);
      raise("busy", TYPO);
      pass(7);
      assertThat(problems()).hasSize(1);

      change("apiarist: scale=up type=node group=web", Set.of(TOPIC));
      pass(1);

      assertThat(problems()).isEmpty();
    }

    @Test
    void isAProblemIfWaitingCannotHelp() {
      bench.global("agent", TestWebhook.reserving(0, 0));
      raise("global", "apiarist: scale=up type=service service=agent");
      raise("node", "apiarist: scale=up type=node node_id=gone");
      pass(1);

      assertThat(problems())
          .satisfiesExactly(
              it -> assertThat(it).contains("agent is a global service"),
              it -> assertThat(it).contains("No worker group has node gone"));
    }

    @Test
    void isAProblemIfItMayNotStartAStoppedService() {
      bench.swarm.mountVolume(bench.swarm.createService("wiki", 0, Map.of(), List.of()));
      raise("errors", "apiarist: scale=up type=service service=wiki");
      pass(1);

      assertThat(problems()).singleElement().asString().contains("it is switched off");
    }

    @Test
    void endsWhenItsActionIsRemoved() {
      raise("busy", TYPO);
      pass(1);

      change(TYPO, Set.of());
      pass(1);

      assertThat(problems()).isEmpty();
    }

    @Test
    void endsWhenItsGroupIsCreated() {
      raise("busy", TYPO);
      pass(1);

      bench.group("wbe", Node.Role.WORKER, 0, 1, 0);
      pass(5);

      assertThat(problems()).isEmpty();
    }

    @Test
    void staysDuringAnOutage() {
      raise("busy", TYPO);
      bench.failing.before("groups", ErrorCode.THROTTLED);
      pass(12);
      bench.failing.reset();

      assertThat(problems()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {TYPO, "Apiarist: scale=up type=node"})
    void isFoundWithoutItsEvent(String description) {
      list("busy", description);
      pass(6);

      assertThat(problems()).hasSize(1);
    }

    @Test
    void isFoundWhenItComesThroughARule() {
      raise("busy", "High.\r\n" + TYPO);
      change("High.\n" + TYPO, Set.of());
      pass(60);

      assertThat(problems()).hasSize(1);
    }

    @Test
    void isFoundWhenCloudWatchListsItLate() {
      repeat = Duration.ZERO;
      publish(ARN, "busy", TYPO, "ALARM");
      pass(1);
      list("busy", TYPO);
      pass(1);

      assertThat(problems()).hasSize(1);
    }

    @Test
    void ofAnotherAccountEndsWithItsNextStateOrAfterADay() {
      String other = ARN.replace("123456789012", "210987654321");
      publish(other, "a", TYPO, "ALARM");
      publish(other, "b", TYPO, "ALARM");
      pass(60);
      assertThat(problems()).hasSize(2);

      publish(other, "a", TYPO, "OK");
      pass(1);
      assertThat(problems()).singleElement().asString().startsWith("alarm b");

      bench.clock.advance(Duration.ofHours(23));
      pass(1);
      assertThat(problems()).isEmpty();
    }

    @Test
    void isNoProblemAtABoundOrDuringACoolDown() {
      bench.windows = new ScalingPolicy.Windows(Duration.ofHours(1), Duration.ZERO, Duration.ZERO);
      bench.group("full", Node.Role.WORKER, 0, 1, 1);
      raise("busy", "apiarist: scale=up type=node");
      raise("full", "apiarist: scale=up type=node group=full");
      pass(30);

      assertThat(bench.journal.decisions().toString()).contains("cools down", "the maximum");
      assertThat(announcements()).isEmpty();
    }

    @Test
    void ofApiaristIsAProblemOnlyIfItHasARequest() {
      raise("apiarist-test-cluster-health", "A problem needs attention. Run ./apiarist doctor.");
      raise("apiarist-test-wbe-scale-up", TYPO);
      pass(6);

      assertThat(problems()).singleElement().asString().startsWith("alarm apiarist-test-wbe");
    }
  }

  @Nested
  class AnAlert {
    @Test
    void isAProblemUntilAlertmanagerStopsSendingIt() {
      for (int i = 0; i < 3; i++) {
        publish(firing("scale=sideways type=node", ""));
        pass(15);
        assertThat(problems()).singleElement().asString().contains("alert busy: ", "sideways");
      }
      pass(5);

      assertThat(problems()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
        delimiter = '|',
        textBlock =
            """
            scale-nodes?type=worker       | scale=up type=node                | by=3x           | by=3x
            scale-nodes?type=worker&by=2x | scale=up type=node                | a=1             | by=2x
            scale-service                 | scale=up type=service service=app | by=-1           | by=-1
            scale-service                 | scale=up type=service             | a=1             | No service name
            scale-nodes?type=worker       | scale=up type=node                | group=wbe       | Did you mean web?
            scale-nodes?type=worker       | scale=up type=node                | group=wbe; a=1  | Did you mean web?
            scale-nodes?type=worker       | scale=down type=node              | group=team      | names no group
            alerts                        | scale=Up type=node                | a=1             | not "Up"
            """)
    void isAProblemIfALabelIsWrong(String path, String grouped, String alerts, String reason) {
      bench.service("app", Map.of());
      Map<String, @Nullable Object> notification = firing(grouped, alerts.split(";", -1));
      bench.post("/v1/" + path, Json.write(notification));
      pass(1);
      assertThat(problems()).singleElement().asString().contains("alert busy: ", reason);

      notification.put("status", "resolved");
      bench.post("/v1/" + path, Json.write(notification));
      pass(1);
      assertThat(problems()).isEmpty();
    }

    @Test
    void isNoProblemIfItsScalingIsSwitchedOff() {
      bench.post("/v1/alerts", Json.write(firing("scale=no type=node", "")));
      pass(1);

      assertThat(problems()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"scale=up service=gone", "scale=sideways service=app", "scale=up"})
    void hasOneEntryInTheJournalWhileItFailsInTheSameWay(String labels) {
      for (int i = 0; i < 12; i++) {
        bench.post("/v1/scale-service", Json.write(firing(labels, "")));
        pass(1);
      }

      assertThat(bench.journal.decisions(DecisionKind.SCALE_SERVICE)).hasSize(1);
      assertThat(problems()).hasSize(1);
    }

    @Test
    void endsWhenItIsResolved() {
      Map<String, @Nullable Object> notification = firing("scale=sideways type=node", "");
      publish(notification);
      pass(1);

      notification.put("status", "resolved");
      publish(notification);
      pass(1);

      assertThat(problems()).isEmpty();
    }

    @Test
    void mayOutliveItsServiceForTenMinutes() {
      String body = Json.write(firing("scale=up type=service service=gone", ""));
      bench.post("/v1/scale-service", body);
      pass(9);
      bench.post("/v1/scale-service", body);
      pass(1);
      assertThat(announcements()).isEmpty();

      bench.post("/v1/scale-service", body);
      pass(1);
      assertThat(problems()).hasSize(1);

      bench.service("gone", Map.of());
      bench.post("/v1/scale-service", body);
      pass(1);
      assertThat(problems()).isEmpty();
    }

    @Test
    void isNamedByTheSubjectOfATruncatedMessage() {
      Map<String, @Nullable Object> event = Notifications.published(bench, "{\"alerts\": [");
      Map<String, @Nullable Object> sns =
          Json.objectAt(Json.listAt(event, "Records").getFirst(), "Sns");
      sns.put("Subject", "[FIRING:900] up node (busy)");
      sns.put("MessageAttributes", Map.of("truncated", Map.of("Value", "true")));
      bench.send(event);
      pass(1);

      assertThat(problems()).singleElement().asString().startsWith("alert up node (busy): ");
    }

    @Test
    void isNoProblemIfItIsADecisionOfApiarist() {
      Map<String, @Nullable Object> own = firing("alertname=alarm", "service=a status=error");
      Json.objectAt(Json.listAt(own, "alerts").getFirst())
          .put("annotations", Map.of("request", "alarm: a"));
      publish(own);
      pass(1);

      assertThat(announcements()).isEmpty();
    }

    @Test
    void isNoProblemIfItsLabelHasNoEffect() {
      publish(firing("scale=up type=node", "group=team"));
      pass(1);

      assertThat(announcements()).isEmpty();
    }
  }

  @Test
  void ignoresPlainRequests() {
    bench.post("/v1/scale-nodes?scale=up&type=worker&group=wbe");
    publish(Json.object("scale", "up", "type", "node", "group", "wbe"));
    pass(1);

    assertThat(announcements()).isEmpty();
  }

  @Test
  void endsTheRequestOfAnAlarmThatIsNoLongerRaised() {
    raise("busy", "apiarist: scale=up type=node");
    pass(2);
    assertThat(Notifications.status(bench)).containsKey("requestedNodes");

    raised.clear();
    pass(1);

    assertThat(Notifications.status(bench)).doesNotContainKey("requestedNodes");
  }

  @Test
  void listsTheAlarmsOnceAndCallsNothingElseWhenIdle() {
    ControllerMemory memory = bench.clients.memory();
    // Each pass has read these two lists.
    memory.subjects(FailedRequest.FAILED_REQUEST);
    memory.subjects(GroupScaleDown.SHRINKING);
    int calls = bench.interruptions.count();

    repeater().reportAndRepeat(memory);

    assertThat(listings).isEqualTo(1);
    assertThat(bench.interruptions.count()).isEqualTo(calls);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 5})
  void passesOnAnAlarmThatOnlyAsksForNotice(int minutes) {
    repeat = Duration.ofMinutes(minutes);
    raise("orders-dead-letters", "Jobs have failed.\napiarist: notify");
    pass(12);

    assertThat(Json.write(Json.listAt(Notifications.status(bench), "problems")))
        .contains("orders-dead-letters", "it is raised. Jobs have failed.")
        .doesNotContain("cannot be carried out");
    assertThat(announcements()).containsExactly(Outcome.FAILED);

    raised.clear();
    pass(16);
    assertThat(announcements()).containsExactly(Outcome.FAILED, Outcome.DONE);
  }

  private void raise(String name, String description) {
    list(name, description);
    publish(ARN, name, description, "ALARM");
  }

  private void list(String name, String description) {
    raised.add(
        new ActiveAlarm(
            ARN + name, name, description, Optional.of(bench.clock.instant()), Set.of(TOPIC)));
  }

  private void change(String description, Set<String> actions) {
    raised.replaceAll(it -> new ActiveAlarm(it.arn(), it.name(), description, it.since(), actions));
  }

  private void publish(String arn, String name, String description, String state) {
    publish(
        Json.object(
            "AlarmArn", arn + name,
            "AlarmName", name,
            "AlarmDescription", description,
            "NewStateValue", state,
            "StateChangeTime", bench.clock.instant().toString()));
  }

  private void publish(Map<String, @Nullable Object> message) {
    bench.api().handle(Notifications.published(bench, Json.write(message)));
  }

  /** Runs the controller's phase once a minute. */
  private void pass(int minutes) {
    for (int i = 0; i < minutes; i++) {
      bench.clock.advance(Duration.ofMinutes(1));
      repeater().reportAndRepeat(bench.clients.memory());
    }
  }

  private AlarmRepeater repeater() {
    Alarms cloudWatch =
        () -> {
          listings++;
          return List.copyOf(raised);
        };
    return new AlarmRepeater(cloudWatch, Set.of(TOPIC), repeat, bench.requests(), bench.clock);
  }

  /** Returns the problems about requests that {@code doctor} lists. */
  private List<String> problems() {
    return Json.listAt(Notifications.status(bench), "problems").stream()
        .map(it -> Json.textAt(it, "", "subject") + ": " + Json.textAt(it, "", "problem"))
        .filter(it -> it.contains("cannot be carried out"))
        .toList();
  }

  private List<Outcome> announcements() {
    return bench.journal.decisions(DecisionKind.ALARM).stream().map(Decision::outcome).toList();
  }
}
