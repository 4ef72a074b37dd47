package dev.apiarist.request;

import dev.apiarist.json.Json;
import dev.apiarist.monitoring.Shortcut;
import dev.apiarist.request.ScaleRequest.Nodes;
import dev.apiarist.request.ScaleRequest.Replicas;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A notification in Alertmanager's format, whether it came over HTTP or through SNS
 * (https://prometheus.io/docs/alerting/latest/configuration/#webhook_config).
 */
public record AlertNotification(Map<String, @Nullable Object> body) {
  private static final int MAX_NAMES = 3;

  /** The labels of the alerts that notify.alertmanager sends. */
  private static final Set<String> DECISION = Set.of("alertname", "service", "status");

  private static final Set<String> SCALING_TYPES = Set.of("node", "service");

  /** Docker Flow Monitor's users switch a shortcut's scaling off with {@code scale=no}. */
  private static final Set<String> NO_SCALING = Set.of("", "no", "none", "off", "false");

  /** The default subject of SNS messages: {@code __subject} in Alertmanager's default.tmpl. */
  private static final Pattern SUBJECT = Pattern.compile("\\[FIRING:\\d+] +(\\S.*)");

  /** Whether an alert is one of Apiarist's own decisions. */
  public static boolean isDecision(@Nullable Object alert) {
    return Json.texts(Json.objectAt(alert, "labels")).keySet().equals(DECISION)
        && Json.objectAt(alert, "annotations").containsKey("request");
  }

  /**
   * Finds the alerts of an unreadable SNS message in its subject. Only a truncated message counts
   * as a problem, because any other may be one of Apiarist's own decisions.
   */
  static Optional<Sender> senderInSubject(String subject, boolean isTruncated) {
    Matcher matcher = SUBJECT.matcher(subject);
    if (!matcher.matches()) {
      return Optional.empty();
    }
    String phrase = "alert " + matcher.group(1).strip();
    return Optional.of(new Sender(phrase, isTruncated ? RequestFingerprint.of(phrase) : "", ""));
  }

  /** Apiarist's own decisions get no ID, so that the alarm about an alert cannot feed itself. */
  public Sender sender() {
    List<@Nullable Object> alerts = Json.listAt(body, "alerts");
    boolean isOwn = !alerts.isEmpty() && alerts.stream().allMatch(AlertNotification::isDecision);
    return new Sender(phrase(), isOwn ? "" : RequestFingerprint.of(groupKey()), "");
  }

  boolean isResolved() {
    return Json.textAt(body, "", "status").equals("resolved");
  }

  /** Identifies Alertmanager's group of alerts. An SNS message has only the group's labels. */
  String groupKey() {
    Map<String, String> labels = Json.texts(Json.objectAt(body, "groupLabels"));
    return Json.textAt(body, Json.write(new TreeMap<>(labels)), "groupKey");
  }

  /**
   * Adds the labels {@code group} and {@code by} of the firing alerts to a request, whether or not
   * Alertmanager groups by them. A step that the request has already wins. Only nodes have groups.
   *
   * @param counted leaves out the labels that the URL overrides
   */
  public ScaleRequest addLabels(ScaleRequest request, UnaryOperator<AlertLabels> counted) {
    List<AlertLabels> alerts =
        firing()
            .map(
                it ->
                    new AlertLabels(
                        label(it, "group"), label(it, "by"), label(it, Shortcut.IF_PENDING)))
            .map(counted)
            .distinct()
            .toList();
    return switch (request) {
      case Nodes nodes -> nodes.withAlerts(alerts);
      case Replicas it ->
          new Replicas(
              it.origin(),
              it.service(),
              it.direction(),
              it.by().isPresent() ? it.by() : AlertLabels.step(alerts, it.direction()),
              it.to(),
              alerts);
      default -> request;
    };
  }

  /**
   * Describes the first alert that is meant to scale, but has no direction. Alertmanager sends such
   * an alert to people.
   */
  Optional<String> findWrongDirection() {
    return firing()
        .filter(it -> SCALING_TYPES.contains(label(it, "type")))
        .map(it -> label(it, "scale"))
        .filter(it -> !NO_SCALING.contains(it) && ScaleRequest.Direction.of(it).isEmpty())
        .findFirst()
        .map("scale is up, down or no, not \"%s\""::formatted);
  }

  /** Whether it is about scaling, also if its alerts are resolved. */
  boolean hasScalingType() {
    return Json.listAt(body, "alerts").stream()
        .anyMatch(it -> SCALING_TYPES.contains(label(Json.objectAt(it), "type")));
  }

  private String phrase() {
    List<String> names =
        firing()
            .map(it -> label(it, "alertname"))
            .filter(name -> !name.isEmpty())
            .distinct()
            .sorted()
            .toList();
    if (names.size() <= 1) {
      return names.isEmpty() ? "an alert" : "alert " + names.getFirst();
    }
    String first = String.join(", ", names.subList(0, Math.min(names.size(), MAX_NAMES)));
    return "alerts "
        + first
        + (names.size() > MAX_NAMES ? " and " + (names.size() - MAX_NAMES) + " more" : "");
  }

  private String label(Map<String, @Nullable Object> alert, String name) {
    String common = Json.textAt(body, "", "commonLabels", name);
    return Json.textAt(body, Json.textAt(alert, common, "labels", name), "groupLabels", name);
  }

  /** If the notification lists no firing alert, one without its own labels stands for them. */
  private Stream<Map<String, @Nullable Object>> firing() {
    List<Map<String, @Nullable Object>> firing =
        Json.listAt(body, "alerts").stream()
            .map(it -> Json.objectAt(it))
            .filter(alert -> !Json.textAt(alert, "", "status").equals("resolved"))
            .filter(alert -> !DatasourceAlerts.includes(alert))
            .toList();
    return firing.isEmpty() ? Stream.of(Json.object()) : firing.stream();
  }
}
