package dev.apiarist.notification;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.fake.InMemoryLeaseStore;
import dev.apiarist.fake.MutableClock;
import dev.apiarist.handler.FunctionSettings;
import dev.apiarist.notification.RecordedNotifications.FakeTarget;
import dev.apiarist.store.Decision.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NotificationSenderTest {
  private final MutableClock clock = new MutableClock();
  private final InMemoryLeaseStore leases = new InMemoryLeaseStore();
  private final FakeTarget first = new FakeTarget("first");
  private final FakeTarget second = new FakeTarget("second");
  private final List<String> log = new ArrayList<>();

  private Set<String> deliver(String... ids) {
    return new NotificationSender(
            List.of(first, second),
            FunctionSettings.DEFAULT_FILTER,
            leases,
            clock,
            (what, why) -> log.add(what + ": " + why))
        .deliver(List.of(ids).stream().map(RecordedNotifications::notification).toList());
  }

  @Test
  void sendsEveryNotificationToEveryTargetInOrder() {
    assertThat(deliver("a", "b")).isEmpty();

    assertThat(first.received).containsExactly("a", "b");
    assertThat(second.received).containsExactly("a", "b");
    assertThat(log).isEmpty();
  }

  @Test
  void sendsARepeatedNotificationOnce() {
    deliver("a", "b");

    assertThat(deliver("b", "c")).isEmpty();

    assertThat(first.received).containsExactly("a", "b", "c");
  }

  @Test
  void retriesAFailedTargetWithoutDuplicatesAtTheOthers() {
    first.failsAfter = 0;

    assertThat(deliver("a", "b")).containsExactly("a", "b");
    assertThat(second.received).containsExactly("a", "b");
    assertThat(log)
        .containsExactly("2 notifications were not delivered to first: CLOUD_UNAVAILABLE: down");

    clock.advance(Duration.ofHours(6));
    first.failsAfter = Integer.MAX_VALUE;
    assertThat(deliver("a", "b")).isEmpty();
    assertThat(deliver("a", "b")).isEmpty();
    assertThat(first.received).containsExactly("a", "b");
    assertThat(second.received).containsExactly("a", "b");
  }

  @Test
  void sendsTheRemainingNotificationsLaterAfterAPartialFailure() {
    second.failsAfter = 1;

    assertThat(deliver("a", "b", "c")).containsExactly("b", "c");

    second.failsAfter = Integer.MAX_VALUE;
    assertThat(deliver("a", "b", "c")).isEmpty();
    assertThat(second.received).containsExactly("a", "b", "c");
  }

  @Test
  void deliversToTheOtherTargetsWhenOneThrowsAnException() {
    first.throwsException = true;

    assertThat(deliver("a")).containsExactly("a");

    assertThat(second.received).containsExactly("a");
    assertThat(log).singleElement().asString().contains("unexpected");
  }

  @ParameterizedTest
  @CsvSource({
    "scale-nodes, DONE, changed, true",
    "leave, FORCED, changed, true",
    "join, FAILED, failed, true",
    "leave, REFUSED, refused, true",
    "leave, WAITING, waiting, false",
    "enroll, DONE, changed, false",
    "enroll, FAILED, failed, false",
    "join-token, DONE, changed, false",
    "update, DONE, changed, false",
    "update, FAILED, failed, false",
    "alarm, FAILED, failed, true",
  })
  void sendsChangesFailuresAndRefusalsByDefault(
      String kind, Outcome outcome, String outcomeWord, boolean sent) {
    var decision = RecordedNotifications.decision(kind, "x", outcome, "because");

    assertThat(NotificationResult.of(decision).word()).isEqualTo(outcomeWord);
    assertThat(FunctionSettings.DEFAULT_FILTER.matches(decision)).isEqualTo(sent);
  }

  @Test
  void sendsOnlyTheConfiguredActions() {
    NotificationFilter filter =
        new NotificationFilter(Set.of(NotificationResult.WAITING), Set.of("enroll"));

    assertThat(filter.matches(RecordedNotifications.decision("enroll", "x", Outcome.WAITING, "")))
        .isTrue();
    assertThat(filter.matches(RecordedNotifications.decision("enroll", "x", Outcome.DONE, "")))
        .isFalse();
    assertThat(filter.matches(RecordedNotifications.decision("join", "x", Outcome.WAITING, "")))
        .isFalse();
  }
}
