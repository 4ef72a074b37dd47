package dev.apiarist.cli.report;

import static java.util.stream.Collectors.joining;

import dev.apiarist.autoscaling.plan.ResourceText;
import dev.apiarist.cli.access.Advice;
import dev.apiarist.cli.access.ClusterReports;
import dev.apiarist.cli.access.UnknownNameException;
import dev.apiarist.cli.view.Change;
import dev.apiarist.cli.view.Details;
import dev.apiarist.cli.view.Note;
import dev.apiarist.cli.view.Overview;
import dev.apiarist.cli.view.Subject;
import dev.apiarist.cluster.Excerpt;
import dev.apiarist.json.Json;
import dev.apiarist.settings.KeySuggestion;
import dev.apiarist.status.ClusterStatus;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes for the terminal what the console's page shows about a cluster or one of its parts. */
final class DetailsText {
  /** How many members a line names, and how many decisions an overview has. */
  private static final int NAMED = 12;

  private DetailsText() {}

  /** What waits, which nodes could go, and what happens now. */
  static String changes(Overview cluster) {
    return table(
            "WAITING FOR A NODE",
            cluster.waiting.stream()
                .map(it -> List.of(it.tasks() + " of " + it.service(), it.why())))
        + table("NODES THAT COULD GO", cluster.unneeded.stream().map(DetailsText::row))
        + table("NOW", cluster.doing.stream().map(DetailsText::row));
  }

  /** The changes, then what happened, and why no more nodes could go. */
  static String overview(Overview cluster) {
    return changes(cluster)
        + table(
            "BEFORE",
            cluster.silent.isEmpty()
                ? cluster.before.stream().limit(NAMED).map(it -> List.of(it.age(), it.text()))
                : Stream.of(List.of(cluster.silent, "")))
        + table(
            "WHY NOT MORE",
            cluster.refused.stream()
                .map(it -> List.of(it.title(), it.why() + advice(" ", it.action()))));
  }

  /**
   * Returns the details of a name. A service and a group of the same name both have one.
   *
   * @param name of a service, node or group, or the ID of a node or its instance
   * @param limit how many decisions it tells, the newest last
   * @throws UnknownNameException when nothing has this name
   */
  static String of(ClusterReports reports, String name, int limit) {
    return of(reports, reports.read(), name, limit);
  }

  /** The same, for reports that have been read already. */
  static String of(
      ClusterReports reports, Map<String, @Nullable Object> answers, String name, int limit) {
    Overview cluster = new Overview(answers);
    Details details = Details.of(cluster, name, reports::decisions);
    if (details.isUnknown()) {
      throw new UnknownNameException(
          "no service, node or group is called " + name + suggestion(name, cluster.names()), null);
    }
    List<Details> parts =
        details.other().isEmpty() || !name.equals(details.subject().name())
            ? List.of(details)
            : List.of(details, Details.of(cluster, details.other(), reports::decisions));
    StringBuilder text = new StringBuilder();
    for (Details part : parts) {
      text.append(Advice.adapt(parts.size() > 1 ? titled(part, limit) : text(part, limit)));
      if (part.subject().kind().equals("service")) {
        text.append(
            RunLogText.of(reports, Json.objectAt(answers, "status"), part.subject().name()));
      }
    }
    return text.toString();
  }

  private static String titled(Details details, int limit) {
    return "== The %s %s ==\n".formatted(details.subject().kind(), details.subject().name())
        + text(details, limit);
  }

  private static String suggestion(String name, List<String> names) {
    return names.stream()
        .filter(it -> it.contains(name))
        .findFirst()
        .or(() -> KeySuggestion.nearest(name, names))
        .map(it -> ": did you mean " + it + "?")
        .orElse("");
  }

  private static String text(Details details, int limit) {
    Subject subject = details.subject();
    String said =
        details.says().stream().map(it -> sentence(it, subject)).collect(joining())
            + AdviceText.printable(details.lines());
    List<List<String>> facts = new ArrayList<>();
    subject.facts().forEach(it -> facts.add(List.of(it.label(), it.text())));
    details.curves().forEach(it -> facts.add(List.of(it.label() + " in 24 h", it.text())));
    if (!subject.members().isEmpty()) {
      facts.add(List.of(subject.title(), names(subject.members())));
    }
    List<List<String>> happened =
        details.happened().stream()
            .limit(limit)
            .map(
                it ->
                    List.of(
                        it.at().truncatedTo(ChronoUnit.SECONDS).toString(),
                        it.outcome(),
                        it.text()))
            .toList();
    return said
        + (said.isEmpty() ? "" : "\n")
        + Table.of(List.of(subject.kind().toUpperCase(Locale.ROOT), subject.name()), facts)
        + Table.of(List.of("HAPPENED AT (UTC)", "OUTCOME", "WHAT"), happened.reversed());
  }

  private static String sentence(Note it, Subject subject) {
    // The user has just run that command.
    String action = it.action().replace(ClusterStatus.adviceToReadLog(subject.name()), "");
    String text = it.label().isEmpty() ? it.text() : it.label() + ": " + it.text();
    return Excerpt.printable(text) + advice("\n  ", action) + "\n";
  }

  private static String advice(String space, String action) {
    return action.isEmpty() ? "" : space + "-> " + Excerpt.printable(action);
  }

  private static String names(List<Subject.Member> members) {
    Stream<String> names =
        members.stream().map(it -> it.name() + (it.tasks() > 1 ? " (" + it.tasks() + ")" : ""));
    return ResourceText.some(names.toList(), NAMED);
  }

  private static List<String> row(Change change) {
    return List.of(change.title(), change.why());
  }

  private static String table(String title, Stream<List<String>> rows) {
    return Table.of(List.of(title, ""), rows.toList());
  }
}
