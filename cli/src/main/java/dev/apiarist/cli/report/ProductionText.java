package dev.apiarist.cli.report;

import dev.apiarist.autoscaling.plan.ResourceText;
import dev.apiarist.cluster.Excerpt;
import dev.apiarist.status.checklist.Point;
import dev.apiarist.status.checklist.Verdict;
import java.util.List;

/** Shows each point of a {@link ProductionReport} once, however many services it concerns. */
record ProductionText(ProductionReport report) {
  String text() {
    StringBuilder text = new StringBuilder();
    for (Point point : Point.values()) {
      String subjects = subjects(point, Verdict.FAILED) + subjects(point, Verdict.UNKNOWN);
      if (!subjects.isEmpty()) {
        text.append(
            "%s: %s\n  %s\n%s%s\n"
                .formatted(point.id(), point.rule, point.reason, subjects, advice(point)));
      }
    }
    return text
        + line("Accepted: ", ids(report.points(Verdict.ACCEPTED)))
        + line("Not checked, because they need a cluster on AWS: ", ids(report.unchecked()))
        + line("Not checked, because they count as Apiarist's own stacks: ", report.skippedStacks())
        + line("The label apiarist.accept names an unknown point in: ", report.wrongLabels())
        + "What no command can see is in docs/production.md#check-these-yourself\n"
        + summary();
  }

  private String subjects(Point point, Verdict verdict) {
    List<String> names = report.subjects(point, verdict);
    boolean isAll = names.size() > 2 && names.size() == report.services();
    return line(
        "  " + verdict.word() + ": ", isAll ? List.of("all " + names.size() + " services") : names);
  }

  private static String advice(Point point) {
    String file = point.isAboutCluster() ? "in apiarist.yaml, " : "";
    return "  -> " + file + point.line + "\n" + point.hint.indent(5);
  }

  private String summary() {
    List<Point> failed = report.points(Verdict.FAILED);
    String checked = "Checked " + ResourceText.count((int) report.services(), "service") + ": ";
    if (failed.isEmpty()) {
      return checked + "no point has failed.\n";
    }
    return "%s%s failed. To accept one, give a service the label apiarist.accept=POINT, or add --accept POINT.\n"
        .formatted(checked, ResourceText.count(failed.size(), "point"));
  }

  private static List<String> ids(List<Point> points) {
    return points.stream().map(Point::id).toList();
  }

  private static String line(String start, List<String> names) {
    return names.isEmpty() ? "" : start + Excerpt.printable(String.join(", ", names)) + "\n";
  }
}
