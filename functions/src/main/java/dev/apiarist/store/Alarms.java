package dev.apiarist.store;

import dev.apiarist.json.Json;
import dev.apiarist.store.ControllerMemory.Kind;
import dev.apiarist.store.Decision.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Announces a lasting problem in the journal: as failed when it begins and once a day, and as done
 * when it has ended. A problem is its topic and subject, so its cause may change without a new
 * entry. A killed function or a lost table can repeat an announcement.
 */
public record Alarms(JournalWriter.Factory journals, ControllerMemory memory, Instant now) {
  /** The input of a decision that has the topic. */
  public static final String TOPIC = "problem";

  /** The input of another decision that has the topic of its subject's announced problem. */
  public static final String DURING = "duringAlarm";

  private static final Duration REMINDER = Duration.ofDays(1);

  /** How long a problem must be absent to end, by how often it has returned after its end. */
  private static final List<Duration> ABSENCE =
      List.of(Duration.ofMinutes(15), Duration.ofHours(1), Duration.ofHours(4));

  /** By topic and subject. Each reminder renews it. */
  private static final Kind<Alarm> ALARM =
      Kind.of("ALARM", REMINDER.multipliedBy(2), Alarm::read, Alarm::tree);

  /**
   * Announces the problems of a topic. Call it regularly, also without problems, but not while they
   * are unknown.
   *
   * @param topic a word such as {@code node-down}, which is stored and shown
   * @param causes all present problems of the topic, each as a sentence about its subject
   */
  public void report(String topic, Map<Subject, String> causes) {
    report(topic, causes, Duration.ZERO);
  }

  /**
   * Announces only the problems that have been in every report for the time {@code after}, which is
   * at most a day.
   */
  public void report(String topic, Map<Subject, String> causes, Duration after) {
    causes.entrySet().stream()
        .map(it -> new Alarm(topic, it.getKey(), it.getValue(), now, State.PENDING, now, now, 0))
        .sorted(Comparator.comparing(Alarm::key))
        .map(it -> memory.get(ALARM, it.key()).orElse(it).seen(it.cause(), now))
        .forEach(it -> memory.put(ALARM, it.key(), isDue(it, after) ? announce(it) : it));
    stored(memory).stream()
        .filter(it -> it.topic().equals(topic) && !causes.containsKey(it.subject()))
        .forEach(this::noteAbsence);
  }

  /** Whether the beginning of a problem has been announced, and its end has not. */
  public boolean isAnnounced(String topic, Subject subject) {
    return memory
        .get(ALARM, keyOf(topic, subject))
        .filter(it -> it.state() == State.RAISED || it.state() == State.ABSENT)
        .isPresent();
  }

  /** Returns the cause of a raised alarm. Report it again while the problem's state is unknown. */
  public Optional<String> raisedCause(String topic, Subject subject) {
    return memory
        .get(ALARM, keyOf(topic, subject))
        .filter(it -> it.state() == State.RAISED)
        .map(Alarm::cause);
  }

  /** Returns the problems that have been announced and were in their topic's last report. */
  public static List<Alarm> raised(ControllerMemory memory) {
    return stored(memory).stream().filter(it -> it.state() == State.RAISED).toList();
  }

  private static List<Alarm> stored(ControllerMemory memory) {
    return memory.subjects(ALARM).stream()
        .sorted()
        .map(key -> memory.get(ALARM, key))
        .flatMap(Optional::stream)
        .toList();
  }

  private boolean isDue(Alarm alarm, Duration after) {
    return alarm.state() == State.PENDING
        ? hasPassed(after, alarm.since())
        : hasPassed(REMINDER, alarm.announced());
  }

  private Alarm announce(Alarm alarm) {
    String still = alarm.state() == State.PENDING ? "" : "since " + text(alarm.since()) + ": ";
    record(alarm, Outcome.FAILED, still + alarm.cause());
    return alarm.announcedAt(now);
  }

  private void noteAbsence(Alarm alarm) {
    switch (alarm.state()) {
      case RAISED -> memory.put(ALARM, alarm.key(), alarm.in(State.ABSENT, now));
      case ABSENT -> {
        Duration absence = ABSENCE.get(Math.min(alarm.count(), ABSENCE.size()) - 1);
        if (hasPassed(absence, alarm.gone())) {
          record(alarm, Outcome.DONE, "ended at " + text(alarm.gone()) + ": " + alarm.cause());
          memory.put(ALARM, alarm.key(), alarm.in(State.ENDED, alarm.gone()));
        }
      }
      case PENDING, ENDED -> {
        if (alarm.count() == 0 || hasPassed(REMINDER, alarm.gone())) {
          memory.forget(ALARM, alarm.key());
        } else {
          memory.put(ALARM, alarm.key(), alarm.in(State.ENDED, alarm.gone()));
        }
      }
    }
  }

  private void record(Alarm alarm, Outcome outcome, String reason) {
    Map<String, String> inputs = Map.of(TOPIC, alarm.topic(), "since", text(alarm.since()));
    journals.writer(DecisionKind.ALARM).record(alarm.subject(), outcome, reason, inputs);
  }

  private boolean hasPassed(Duration time, Instant start) {
    return !now.isBefore(start.plus(time));
  }

  private static String keyOf(String topic, Subject subject) {
    return String.join("#", topic, subject.type().word(), subject.name(), subject.size());
  }

  private static String text(Instant time) {
    return time.truncatedTo(ChronoUnit.SECONDS).toString();
  }

  /** The names are stored. */
  public enum State {
    /** Present, but not for long enough to be announced. */
    PENDING,
    RAISED,
    /** Gone, but not for long enough to announce the end. */
    ABSENT,
    /** Kept for a day, in case it returns. */
    ENDED
  }

  /**
   * A problem with its latest cause.
   *
   * @param announced when it was last announced as present
   * @param gone when it last disappeared after an announcement
   * @param count how often its beginning was announced without a free day between
   */
  public record Alarm(
      String topic,
      Subject subject,
      String cause,
      Instant since,
      State state,
      Instant announced,
      Instant gone,
      int count) {
    private String key() {
      return keyOf(topic, subject);
    }

    private Alarm seen(String why, Instant now) {
      return switch (state) {
        case PENDING, RAISED ->
            new Alarm(topic, subject, why, since, state, announced, gone, count);
        case ABSENT -> new Alarm(topic, subject, why, since, State.RAISED, announced, gone, count);
        case ENDED -> new Alarm(topic, subject, why, now, State.PENDING, announced, gone, count);
      };
    }

    private Alarm announcedAt(Instant now) {
      int begun = state == State.PENDING ? count + 1 : count;
      return new Alarm(topic, subject, cause, since, State.RAISED, now, gone, begun);
    }

    private Alarm in(State next, Instant goneAt) {
      return new Alarm(topic, subject, cause, since, next, announced, goneAt, count);
    }

    private static Alarm read(Map<String, @Nullable Object> tree) {
      return new Alarm(
          Json.textAt(tree, "", "topic"),
          new Subject(
              Subject.Type.valueOf(Json.textAt(tree, "", "type")),
              Json.textAt(tree, "", "name"),
              Json.textAt(tree, "", "size")),
          Json.textAt(tree, "", "cause"),
          Instant.parse(Json.textAt(tree, "", "since")),
          State.valueOf(Json.textAt(tree, "", "state")),
          Instant.parse(Json.textAt(tree, "", "announced")),
          Instant.parse(Json.textAt(tree, "", "gone")),
          Integer.parseInt(Json.textAt(tree, "", "count")));
    }

    private Map<String, @Nullable Object> tree() {
      return Json.object(
          "topic", topic,
          "type", subject.type().name(),
          "name", subject.name(),
          "size", subject.size(),
          "cause", cause,
          "since", since.toString(),
          "state", state.name(),
          "announced", announced.toString(),
          "gone", gone.toString(),
          "count", Integer.toString(count));
    }
  }
}
