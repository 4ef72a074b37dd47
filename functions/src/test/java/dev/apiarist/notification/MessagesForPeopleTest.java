package dev.apiarist.notification;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.SavedFormats;
import dev.apiarist.fake.InMemoryLeaseStore;
import dev.apiarist.fake.MutableClock;
import dev.apiarist.handler.FunctionSettings;
import dev.apiarist.notification.RecordedNotifications.FakeTarget;
import dev.apiarist.store.Alarms;
import dev.apiarist.store.Decision;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MessagesForPeopleTest {
  private final MutableClock clock = new MutableClock(RecordedNotifications.AT);
  private final InMemoryLeaseStore leases = new InMemoryLeaseStore();
  private final FakeTarget chat = new FakeTarget("chat");
  private final FakeTarget events = new FakeTarget("events");
  private final List<String> mails = new ArrayList<>();
  private NotificationFilter filter = FunctionSettings.DEFAULT_FILTER;
  private int sent;

  @Test
  void areFewInAStormButIncludeItsAlarm() {
    for (int launch = 0; launch < 247; launch++) {
      send(
          about(launch, DecisionKind.JOIN, Outcome.FAILED),
          about(launch, DecisionKind.LEAVE, Outcome.DONE));
      clock.advance(Duration.ofSeconds(90));
    }
    send(alarm("web", Outcome.FAILED, "no room"));

    assertThat(events.received).hasSize(2 * 247 + 1);
    assertThat(chat.received).hasSize(10 + 3 + 1);
    assertThat(mails).hasSize(3 + 1);
    assertThat(mails.get(2)).contains("only after a quiet hour");

    clock.advance(Duration.ofHours(1));
    send(about(1, DecisionKind.LEAVE, Outcome.DONE));
    assertThat(chat.received).hasSize(15);
  }

  @Test
  void continueTheSeriesOfVersionFive() {
    String list = "notified#series#chat";
    Map<String, String> saved = SavedFormats.V5.notes(list);
    saved.forEach(
        (key, note) -> leases.putNote(list, key, note, clock.instant(), Duration.ofHours(1)));

    send(about(1, DecisionKind.JOIN, Outcome.FAILED), about(1, DecisionKind.LEAVE, Outcome.DONE));

    assertThat(leases.notes(list, clock.instant()))
        .containsOnlyKeys(saved.keySet())
        .containsEntry("steps", "2 " + clock.instant())
        .containsEntry("join#FAILED#0", "2 " + clock.instant());
  }

  @Test
  void repeatEachRefusalOnceADay() {
    for (int quarter = 0; quarter < 2 * 96; quarter++) {
      send(
          about(1, DecisionKind.SCALE_DOWN, Outcome.REFUSED),
          about(2, DecisionKind.SCALE_DOWN, Outcome.REFUSED));
      clock.advance(Duration.ofMinutes(15));
    }

    assertThat(chat.received).containsExactly("0", "1", "192", "193");
  }

  @Test
  void repeatTheAlarmOfBootingNodesOnceADay() {
    Subject managers = Subject.other("managers");
    for (int report = 0; report < 2 * 288; report++) {
      String why = "no manager answers at 10.0.0." + report % 3;
      send(
          new Decision(
              clock.instant(), DecisionKind.ALARM, managers, Outcome.FAILED, why, Map.of()));
      clock.advance(Duration.ofMinutes(5));
    }

    assertThat(chat.received).containsExactly("0", "288");
    assertThat(mails).hasSize(2);
  }

  @Test
  void doNotCountUnlessTheyArrive() {
    Decision refusal = about(1, DecisionKind.SCALE_DOWN, Outcome.REFUSED);
    chat.failsAfter = 0;
    assertThat(send(refusal)).hasSize(1);

    chat.failsAfter = Integer.MAX_VALUE;
    assertThat(send(refusal, refusal)).isEmpty();
    assertThat(chat.received).hasSize(1);
  }

  @Test
  void stateTheCausesInOneMailWhateverTheFilter() {
    filter = new NotificationFilter(Set.of(NotificationResult.CHANGED), Set.of("job"));

    send(alarm("api", Outcome.DONE, "ended"), alarm("web", Outcome.FAILED, "no such\nimage"));

    assertThat(events.received).isEmpty();
    assertThat(mails)
        .containsExactly(
            """
            Apiarist demo (1 of 2): web: no such image
            2026-11-24T10:40:00Z web: no such image

            2026-11-24T10:40:00Z api: ended

            For the present problems and their remedies, run: ./apiarist doctor demo
            """);
  }

  private Decision about(int node, DecisionKind kind, Outcome outcome) {
    return new Decision(
        clock.instant(),
        kind,
        Subject.node("i-" + node),
        outcome,
        "after " + sent + " s",
        Map.of());
  }

  private Decision alarm(String service, Outcome outcome, String cause) {
    return new Decision(
        clock.instant(),
        DecisionKind.ALARM,
        Subject.service(service),
        outcome,
        cause,
        Map.of(Alarms.TOPIC, "tasks"));
  }

  private Set<String> send(Decision... decisions) {
    MailTarget mail =
        new MailTarget((subject, body) -> mails.add(subject + "\n" + body + "\n"), "demo");
    List<NotificationTarget> targets =
        List.of(
            new RepeatLimiter(mail, leases, clock), new RepeatLimiter(chat, leases, clock), events);
    return new NotificationSender(targets, filter, leases, clock, (_, _) -> {})
        .deliver(
            Stream.of(decisions)
                .map(it -> new Notification(Integer.toString(sent++), it))
                .toList());
  }
}
