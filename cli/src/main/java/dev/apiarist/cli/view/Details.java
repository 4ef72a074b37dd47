package dev.apiarist.cli.view;

import static java.util.Comparator.comparing;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the page and {@code status NAME} tell about a part of a cluster, or about any other subject
 * of the journal.
 *
 * @param says its problems, then the rest
 * @param lines what to paste into the stack file of a service
 * @param curves the last day of a node, or of a task of a service
 * @param happened the latest decision first
 * @param other the address of a group or service with the same name
 * @param isUnknown whether nothing is known about this name
 */
public record Details(
    Subject subject,
    List<Note> says,
    String lines,
    List<Curve> curves,
    List<JournalEntry> happened,
    String other,
    boolean isUnknown) {

  /**
   * Returns the details of a name.
   *
   * @param journal returns what {@code /v1/decisions} knows about a subject, which may be older
   *     than the overview's decisions
   */
  public static Details of(
      Overview cluster, String name, Function<String, List<@Nullable Object>> journal) {
    Subject subject = Subject.find(cluster, name);
    String other = other(cluster, subject);
    List<Note> problems = cluster.problems(subject.address(), "Problem");
    List<Note> says = new ArrayList<>(problems);
    Note.known(subject.says().stream()).stream()
        .filter(it -> problems.stream().noneMatch(problem -> problem.text().contains(it.text())))
        .forEach(says::add);
    Predicate<JournalEntry> isOwn =
        it ->
            Stream.concat(it.about().stream(), it.concerns().stream()).anyMatch(subject::includes);
    // The journal is asked by name, so it also returns decisions about others of that name.
    Stream<JournalEntry> older =
        journal.apply(subject.journalName()).stream()
            .map(it -> JournalEntry.read(cluster.reports, new JsonValue(it)))
            .filter(it -> (other.isEmpty() && !subject.kind().equals("service")) || isOwn.test(it));
    Set<String> keys = new HashSet<>();
    List<JournalEntry> happened =
        Stream.concat(cluster.journal.stream().filter(isOwn), older)
            .filter(it -> keys.add(it.key()))
            .sorted(comparing(JournalEntry::at).reversed())
            .toList();
    boolean isUnknown = subject.kind().isEmpty() && says.isEmpty() && happened.isEmpty();
    String service = Format.when(subject.kind().equals("service"), subject.name());
    says.addAll(cluster.advice.about(service));
    return new Details(
        subject,
        says,
        cluster.advice.lines(service),
        curves(cluster, subject),
        JournalEntry.withoutRepeatingAlarms(happened),
        other,
        isUnknown);
  }

  private static List<Curve> curves(Overview cluster, Subject subject) {
    return switch (subject.kind()) {
      case "service" ->
          cluster.services.stream()
              .filter(it -> it.name().equals(subject.name()))
              .flatMap(it -> it.curves().stream())
              .toList();
      case "node", "manager" ->
          cluster.nodes().stream()
              .filter(it -> subject.nodes().contains(it.id()))
              .flatMap(it -> it.curves().stream())
              .toList();
      default -> List.of();
    };
  }

  private static String other(Overview cluster, Subject subject) {
    String other =
        switch (subject.kind()) {
          case "group" -> "service " + subject.name();
          case "service" -> "group " + subject.name();
          default -> "";
        };
    return other.isEmpty() || Subject.find(cluster, other).kind().isEmpty() ? "" : other;
  }
}
