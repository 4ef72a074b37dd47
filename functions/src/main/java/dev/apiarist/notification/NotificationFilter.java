package dev.apiarist.notification;

import dev.apiarist.store.Alarms;
import dev.apiarist.store.Decision;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import java.util.List;
import java.util.Set;

/**
 * Selects the decisions to send.
 *
 * @param kinds the kinds of decisions; empty means all that are not routine, without decisions that
 *     only repeat an alarm
 */
public record NotificationFilter(Set<NotificationResult> results, Set<String> kinds) {
  /**
   * Excluded by default, because they are routine: each booting node creates several {@code enroll}
   * decisions, whose result is sent as {@code join} or {@code alarm}, join tokens are rotated every
   * day, and a failed backup is an {@code alarm} too. Updates of services are the users' own
   * changes.
   */
  private static final List<DecisionKind> ROUTINE =
      List.of(
          DecisionKind.BACKUP, DecisionKind.ENROLL, DecisionKind.JOIN_TOKEN, DecisionKind.UPDATE);

  public NotificationFilter {
    results = Set.copyOf(results);
    kinds = Set.copyOf(kinds);
  }

  public boolean matches(Decision decision) {
    boolean kindMatches =
        kinds.isEmpty()
            ? ROUTINE.stream().noneMatch(decision::is)
                && !isOrdinaryRun(decision)
                && !decision.inputs().containsKey(Alarms.DURING)
            : kinds.contains(decision.kind());
    return kindMatches && results.contains(NotificationResult.of(decision));
  }

  boolean passesAlarms() {
    return (kinds.isEmpty() || kinds.contains(DecisionKind.ALARM.word()))
        && results.contains(NotificationResult.FAILED);
  }

  private static boolean isOrdinaryRun(Decision decision) {
    return decision.is(DecisionKind.JOB)
        && Set.of(Outcome.WAITING, Outcome.DONE).contains(decision.outcome());
  }
}
