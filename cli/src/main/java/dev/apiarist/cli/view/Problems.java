package dev.apiarist.cli.view;

import java.util.List;
import java.util.stream.Stream;

/**
 * The problems of a cluster. A long reason is given once: in the problem, which also says what to
 * do.
 */
final class Problems {
  /** A problem of one or several subjects, which {@code about} addresses. */
  record Problem(List<String> about, String text, String action, String docs) {}

  private final Reports reports;

  /** One for each subject. */
  final List<Problem> problems;

  Problems(Reports reports) {
    this.reports = reports;
    problems = reports.status.each("problems").map(this::problem).toList();
  }

  private Problem problem(JsonValue it) {
    return new Problem(
        List.of(address(it)),
        reports.plain(it.text("problem")),
        reports.shorten(it.text("action")),
        it.text("docs"));
  }

  private String address(JsonValue it) {
    return reports.address(it.text("subjectType"), it.text("subject"));
  }

  private boolean isAboutPendingTasks(JsonValue refused) {
    return refused.text("subjectType").equals("service")
        && reports.isPending(refused.text("subject"));
  }

  /** Returns the problems, with equal ones of several subjects merged. */
  List<Problem> merged() {
    return Format.alike(problems.stream(), it -> List.of(it.text, it.action, it.docs))
        .map(Problems::merge)
        .toList();
  }

  private static Problem merge(List<Problem> equal) {
    Problem first = equal.getFirst();
    List<String> about = equal.stream().flatMap(it -> it.about.stream()).distinct().toList();
    return new Problem(about, first.text, first.action, first.docs);
  }

  /** Whether a problem of this subject quotes a reason. */
  boolean isShown(String address, String reason) {
    return problems.stream().anyMatch(it -> it.about.contains(address) && it.text.contains(reason));
  }

  /** Whether a decision only repeats a problem, or a reason of the plan that a problem quotes. */
  boolean isShown(JournalEntry decision) {
    String address = decision.about().getFirst();
    return !decision.outcome().equals("done")
        && Stream.concat(
                Stream.of(decision.why()),
                reports.plan.each("refused").map(it -> reports.plain(it.text("why"))))
            .anyMatch(reason -> decision.why().endsWith(reason) && isShown(address, reason));
  }

  /** Whether a refusal of the plan only repeats a problem, or why tasks are pending. */
  boolean isShown(JsonValue refused) {
    return !refused.has("node")
        && (isAboutPendingTasks(refused)
            || isShown(address(refused), reports.plain(refused.text("why"))));
  }
}
