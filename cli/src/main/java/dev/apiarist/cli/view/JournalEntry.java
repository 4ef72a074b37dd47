package dev.apiarist.cli.view;

import dev.apiarist.json.Json;
import dev.apiarist.request.Sender;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.NodeNames;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A decision of the journal, or equal ones about several subjects.
 *
 * @param about the addresses of the subjects
 * @param concerns the addresses of other groups, nodes and services that it belongs to
 */
public record JournalEntry(
    String key,
    Instant at,
    String age,
    List<String> about,
    List<String> concerns,
    String kind,
    String outcome,
    String why) {
  /** A merged entry shows one time, which must be about right for all of its subjects. */
  private static final Duration CLOSE = Duration.ofMinutes(1);

  /** Returns the subjects and the reason as one line. */
  public String text() {
    return Format.some(about) + ": " + why;
  }

  /** Returns the words after a reason that name its alarm or alert; otherwise empty text. */
  public static String sender(@Nullable Object decision) {
    String sender = Json.textAt(decision, "", "inputs", Sender.INPUT);
    // The inputs of an alert for people are its labels.
    boolean isRequest = !Json.textAt(decision, "", "kind").equals(DecisionKind.ALERT.word());
    return isRequest && !sender.isEmpty() && !sender.equals(Json.textAt(decision, "", "subject"))
        ? " (from " + sender + ")"
        : "";
  }

  static JournalEntry read(Reports reports, JsonValue decision) {
    Instant at = decision.time("at").orElse(reports.now);
    // An old decision may be the only one that names its node.
    NodeNames gone =
        NodeNames.read(null, List.of(Json.objectAt(decision.value())), reports.names.hostnames());
    Stream<String> inputs =
        Stream.of("group", "instance", "node", "hostname", "stack")
            .filter(input -> decision.has("inputs", input))
            .map(input -> reports.address(input, decision.text("inputs", input)));
    Stream<String> others =
        decision.each("concerns").map(it -> reports.address(it.text("type"), it.text("name")));
    return new JournalEntry(
        at + decision.text("kind") + decision.text("subject"),
        at,
        Format.between(at, reports.now),
        List.of(gone.of(address(reports, decision))),
        Stream.concat(inputs, others).toList(),
        decision.text("kind"),
        decision.text("outcome"),
        gone.in(reports.plain(decision.text("reason"))) + sender(decision.value()));
  }

  /**
   * A join token, a volume, an alert or a role can have the name of a service. They have no type,
   * but neither have the subjects of earlier versions.
   */
  private static String address(Reports reports, JsonValue decision) {
    String type = decision.text("subjectType");
    String subject = decision.text("subject");
    String kind = decision.text("kind");
    boolean isOther =
        type.isEmpty() && Set.of("join-token", "volume", "alert", "scale-nodes").contains(kind);
    return isOther && reports.isService(subject)
        ? kind + " " + subject
        : reports.address(type, subject);
  }

  /**
   * Returns what was done in the last minute, and the latest decision about each subject that does
   * not change now. Their details have all.
   */
  static List<JournalEntry> latest(List<JournalEntry> journal, List<Change> changes, Instant now) {
    Set<String> shown = new HashSet<>();
    changes.forEach(it -> shown.addAll(it.about()));
    Predicate<JournalEntry> isRecent =
        it -> !it.outcome.equals("waiting") && it.at.plusSeconds(60).isAfter(now);
    Stream<JournalEntry> latest =
        journal.stream().filter(it -> shown.addAll(it.about) || isRecent.test(it));
    List<List<JournalEntry>> groups = new ArrayList<>();
    for (JournalEntry entry : latest.toList()) {
      groups.stream()
          .filter(it -> entry.repeats(it.getFirst()))
          .findFirst()
          .ifPresentOrElse(it -> it.add(entry), () -> groups.add(new ArrayList<>(List.of(entry))));
    }
    return groups.stream().map(JournalEntry::merge).toList();
  }

  /** Leaves out each alarm that only repeats another entry, such as a job's first failure. */
  static List<JournalEntry> withoutRepeatingAlarms(List<JournalEntry> all) {
    List<JournalEntry> others = all.stream().filter(it -> !it.isAlarm()).toList();
    return all.stream()
        .filter(
            entry ->
                !entry.isAlarm()
                    || others.stream()
                        .noneMatch(it -> it.about.equals(entry.about) && entry.repeats(it)))
        .toList();
  }

  private boolean isAlarm() {
    return kind.equals(DecisionKind.ALARM.word());
  }

  private boolean repeats(JournalEntry other) {
    return outcome.equals(other.outcome)
        && why.equals(other.why)
        && Duration.between(at, other.at).abs().compareTo(CLOSE) <= 0;
  }

  private static JournalEntry merge(List<JournalEntry> equal) {
    JournalEntry first = equal.getFirst();
    List<String> about = equal.stream().flatMap(it -> it.about.stream()).distinct().toList();
    return new JournalEntry(
        first.key, first.at, first.age, about, List.of(), first.kind, first.outcome, first.why);
  }
}
