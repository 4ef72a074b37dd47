package dev.apiarist.cli.report;

import dev.apiarist.cli.access.Cluster;
import dev.apiarist.cli.access.MailSubscription;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.json.Json;
import dev.apiarist.status.checklist.Checklist;
import dev.apiarist.status.checklist.Point;
import dev.apiarist.status.checklist.Verdict;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of {@code doctor --production}.
 *
 * @param verdicts for each point that was checked, those of its subjects
 * @param services how many were checked
 * @param wrongLabels the services that accept a point that does not exist
 */
record ProductionReport(
    Map<Point, Map<String, Verdict>> verdicts,
    long services,
    List<String> skippedStacks,
    List<String> wrongLabels) {
  /** Reads an answer of {@link Checklist}. A point that its version lacks is unknown. */
  static ProductionReport read(Map<String, @Nullable Object> answer) {
    Map<Point, Map<String, Verdict>> verdicts = new EnumMap<>(Point.class);
    for (Point point : Point.values()) {
      Map<String, Verdict> subjects = new TreeMap<>();
      if (Json.at(answer, "points", point.id()) == null) {
        subjects.put(Checklist.CLUSTER, Verdict.UNKNOWN);
      }
      Json.texts(Json.objectAt(answer, "points", point.id()))
          .forEach(
              (name, word) -> subjects.put(name, Verdict.valueOf(word.toUpperCase(Locale.ROOT))));
      verdicts.put(point, subjects);
    }
    return new ProductionReport(
        verdicts,
        Json.longAt(answer, 0, "services"),
        Json.textsAt(answer, "skippedStacks"),
        Json.textsAt(answer, "wrongLabels"));
  }

  /** Writes the format that {@link #read} reads. A point that was not checked is absent. */
  Map<String, @Nullable Object> write() {
    Map<String, @Nullable Object> points = Json.object();
    verdicts.forEach((point, subjects) -> points.put(point.id(), withoutPassed(subjects)));
    return Json.object(
        "points", points,
        "services", services,
        "skippedStacks", skippedStacks,
        "wrongLabels", wrongLabels);
  }

  private static Map<String, String> withoutPassed(Map<String, Verdict> subjects) {
    Map<String, String> words = new TreeMap<>();
    subjects.forEach((name, verdict) -> words.put(name, verdict.word()));
    words.values().removeIf(Verdict.PASSED.word()::equals);
    return words;
  }

  static ProductionReport of(Cluster cluster) {
    ProductionReport report = read(cluster.checklist());
    report.verdicts.keySet().removeAll(Point.OUTSIDE_THE_SWARM);
    if (cluster.name().isEmpty()) {
      return report;
    }
    Map<String, String> outputs = cluster.stack().outputs();
    report.put(
        Point.LOGS,
        outputs.containsKey("ContainerLogGroup")
            ? ofNodeSetting(cluster.status())
            : Verdict.FAILED);
    if (cluster.isLocal()) {
      report.verdicts.remove(Point.HTTPS);
    } else {
      report.put(Point.MAIL, mail(cluster, outputs.getOrDefault("MailTopicArn", "")));
    }
    return report;
  }

  /** A setting reaches only the nodes that are launched after it. */
  static Verdict ofNodeSetting(Map<String, @Nullable Object> status) {
    List<Boolean> areCurrent =
        Json.listAt(status, "groups").stream()
            .flatMap(it -> Json.listAt(it, "instances").stream())
            .map(it -> Boolean.FALSE.equals(Json.at(it, "outOfDate")))
            .toList();
    return areCurrent.isEmpty() || areCurrent.contains(false) ? Verdict.UNKNOWN : Verdict.PASSED;
  }

  private static Verdict mail(Cluster cluster, String topic) {
    try {
      return Verdict.failedIf(topic.isEmpty() || !new MailSubscription(cluster).isConfirmed(topic));
    } catch (DependencyException refused) {
      return Verdict.UNKNOWN;
    }
  }

  private void put(Point point, Verdict verdict) {
    verdicts.put(point, new TreeMap<>(Map.of(Checklist.CLUSTER, verdict)));
  }

  void accept(Point point) {
    verdicts
        .getOrDefault(point, new TreeMap<>())
        .replaceAll((_, it) -> it == Verdict.PASSED ? it : Verdict.ACCEPTED);
  }

  List<Point> points(Verdict verdict) {
    return verdicts.keySet().stream().filter(it -> !subjects(it, verdict).isEmpty()).toList();
  }

  List<Point> unchecked() {
    return Stream.of(Point.values()).filter(it -> !verdicts.containsKey(it)).toList();
  }

  List<String> subjects(Point point, Verdict verdict) {
    return verdicts.getOrDefault(point, Map.of()).entrySet().stream()
        .filter(it -> it.getValue() == verdict)
        .map(Map.Entry::getKey)
        .toList();
  }
}
