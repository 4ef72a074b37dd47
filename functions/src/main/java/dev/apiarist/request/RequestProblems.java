package dev.apiarist.request;

import static dev.apiarist.request.FailedRequest.FAILED_REQUEST;

import dev.apiarist.cluster.Excerpt;
import dev.apiarist.request.Alarms.ActiveAlarm;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.JournalWriter;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Announces the raised alarms and firing alerts whose request cannot be carried out, as a lasting
 * problem, and the alarms that ask for nothing else. It uses only the memory that the pass has
 * read, and the list of raised alarms.
 *
 * @param actions ARNs of the alarm actions that reach this cluster
 */
record RequestProblems(Set<String> actions, ControllerMemory memory, Instant now) {
  static final String TOPIC = "request";

  /** The topic of the alarms whose description has the line {@code apiarist: notify}. */
  private static final String NOTICE = "cloudwatch";

  /** Alertmanager sends nothing when an alert ends. The supplied one repeats every 15 minutes. */
  private static final Duration SILENT_ALERT = Duration.ofMinutes(20);

  /** CloudWatch does not list the alarms of other accounts and regions. */
  private static final Duration SILENT_FOREIGN_ALARM = Duration.ofDays(1);

  /** An alarm's event may arrive before CloudWatch lists its new state. */
  private static final Duration LIST_LAG = Duration.ofMinutes(2);

  void report(List<ActiveAlarm> raised, JournalWriter.Factory journals) {
    Map<Subject, String> causes = new HashMap<>();
    for (FailedRequest failure : failures().toList()) {
      if (review(failure, raised) && failure.isProblem()) {
        add(causes, failure.sender(), failure.reason());
      }
    }
    // A description needs no event: it may have been changed, or its event may have been lost.
    Map<Subject, String> notices = new HashMap<>();
    for (ActiveAlarm alarm : raised) {
      Optional<String> notice = AlarmRequestReader.notice(alarm.description());
      if (hasAction(alarm) && notice.isPresent()) {
        notices.put(
            Subject.other(alarm.sender().phrase()),
            "it is raised. " + Excerpt.printable(notice.get()));
      } else if (hasAction(alarm)
          && !alarm.sender().id().isEmpty()
          && EventRequestReader.ofActive(alarm, alarm.arn(), now)
              instanceof ScaleRequest.Invalid invalid) {
        add(causes, alarm.sender(), Excerpt.printable(invalid.reason()));
      }
    }
    var alarms = new dev.apiarist.store.Alarms(journals, memory, now);
    alarms.report(TOPIC, causes);
    alarms.report(NOTICE, notices);
  }

  private static void add(Map<Subject, String> causes, Sender sender, String reason) {
    causes.put(Subject.other(sender.phrase()), "its request cannot be carried out: " + reason);
  }

  /** Returns whether the sender still asks for the same. Otherwise removes its failure. */
  private boolean review(FailedRequest failure, List<ActiveAlarm> raised) {
    Sender sender = failure.sender();
    if (!sender.isListable(actions)) {
      return keepFor(failure, sender.isAlarm() ? SILENT_FOREIGN_ALARM : SILENT_ALERT);
    }
    Optional<ActiveAlarm> alarm =
        raised.stream()
            .filter(it -> it.sender().equals(sender))
            // An alarm that never had an action reaches the cluster through EventBridge.
            .filter(it -> hasAction(it) || !failure.hadAction())
            .findFirst();
    if (alarm.isEmpty()) {
      keepFor(failure, LIST_LAG);
    } else if (hasAction(alarm.get())) {
      memory.put(FAILED_REQUEST, FailedRequest.key(sender), failure.withAction());
    }
    return alarm.isPresent();
  }

  /** Removes a failure that is older than this time, and returns whether it is kept. */
  private boolean keepFor(FailedRequest failure, Duration time) {
    boolean isKept = failure.at().plus(time).isAfter(now);
    if (!isKept) {
      memory.forget(FAILED_REQUEST, FailedRequest.key(failure.sender()));
    }
    return isKept;
  }

  private Stream<FailedRequest> failures() {
    return memory.subjects(FAILED_REQUEST).stream()
        .sorted()
        .flatMap(key -> memory.get(FAILED_REQUEST, key).stream());
  }

  private boolean hasAction(ActiveAlarm alarm) {
    return !Collections.disjoint(actions, alarm.actions());
  }
}
