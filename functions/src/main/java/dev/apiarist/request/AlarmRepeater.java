package dev.apiarist.request;

import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.store.ControllerMemory;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/**
 * Repeats the scale requests of alarms that stay in state ALARM. CloudWatch sends an event only
 * when the state changes, but one scaling step may not be enough. An alarm makes one request for
 * each whole period that it lasts, always according to its current description. The event itself
 * covers the first period.
 *
 * @param actions ARNs of the alarm actions that reach this cluster; alarms without one are ignored
 * @param every the period after which an alarm repeats its request; zero for never
 */
public record AlarmRepeater(
    Alarms alarms,
    Set<String> actions,
    Duration every,
    ScaleRequestHandler requests,
    InstantSource clock) {
  /**
   * An alarm's event may arrive before CloudWatch lists its state. If it takes longer, the next
   * repeat renews the request.
   */
  private static final Duration LIST_LAG = Duration.ofSeconds(30);

  /** Checks all alarms once. A defect in one is thrown after all are handled. */
  public List<ScaleResult> repeat() {
    if (!isRepeating()) {
      return List.of();
    }
    Instant now = clock.instant();
    return ScaleRequestHandler.handleEach(
        alarms.raised().stream()
            .filter(alarm -> concernsCluster(alarm) && hasLastedOnePeriod(alarm, now))
            .toList(),
        alarm -> repeat(alarm, now));
  }

  /**
   * Announces the alarms and alerts that cannot be carried out, ends the requests of cleared
   * alarms, and repeats the others.
   */
  public List<ScaleResult> reportAndRepeat(ControllerMemory memory) {
    RequestProblems problems = new RequestProblems(actions, memory, clock.instant());
    List<Alarms.ActiveAlarm> raised = actions.isEmpty() ? List.of() : alarms.raised();
    problems.report(raised, requests.clients().journals());
    if (isRepeating()) {
      LastingRequest.end(memory, it -> isCleared(it, raised), clock.instant());
    }
    return new AlarmRepeater(() -> raised, actions, every, requests, clock).repeat();
  }

  /** Whether the alarm of a request is no longer raised, or now asks for something else. */
  private boolean isCleared(LastingRequest request, List<Alarms.ActiveAlarm> raised) {
    return request.sender().isListable(actions)
        && request.last().plus(LIST_LAG).isBefore(clock.instant())
        && raised.stream().map(Alarms.ActiveAlarm::sender).noneMatch(request.sender()::equals);
  }

  private boolean isRepeating() {
    return every.isPositive() && !actions.isEmpty();
  }

  private boolean hasLastedOnePeriod(Alarms.ActiveAlarm alarm, Instant now) {
    return alarm.since().isEmpty() || !alarm.since().get().plus(every).isAfter(now);
  }

  private ScaleResult repeat(Alarms.ActiveAlarm alarm, Instant now) {
    if (alarm.since().isEmpty()) {
      return ScaleResult.failed(
          ErrorCode.CLOUD_UNAVAILABLE,
          "CloudWatch does not say since when alarm " + alarm.name() + " is raised");
    }
    Instant since = alarm.since().get();
    long periods = Duration.between(since, now).dividedBy(every);
    String identity = AlarmRequestReader.identity(alarm.arn(), since);
    return requests.handleRepeated(
        EventRequestReader.ofActive(alarm, identity, now),
        since,
        EventRequestReader.ofActive(
            alarm, RequestFingerprint.of("lasting\n" + identity + "\n" + periods), now),
        since.plus(every.multipliedBy(periods)));
  }

  /** An alarm without a request in its description was already refused when it was raised. */
  private boolean concernsCluster(Alarms.ActiveAlarm alarm) {
    return !Collections.disjoint(actions, alarm.actions())
        && AlarmRequestReader.hasRequest(alarm.description());
  }
}
