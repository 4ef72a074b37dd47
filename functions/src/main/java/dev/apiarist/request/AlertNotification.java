package dev.apiarist.request;

import dev.apiarist.json.Json;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A notification in Alertmanager's format, whether it came over HTTP or through SNS
 * (https://prometheus.io/docs/alerting/latest/configuration/#webhook_config).
 */
public record AlertNotification(Map<String, @Nullable Object> body) {
  private static final int MAX_NAMES = 3;

  /** Names the alerts for people, such as {@code alert web_memory}. */
  public String sender() {
    List<String> names = values("alertname");
    if (names.isEmpty()) {
      return "an alert";
    }
    if (names.size() == 1) {
      return "alert " + names.getFirst();
    }
    String first = String.join(", ", names.subList(0, Math.min(names.size(), MAX_NAMES)));
    return "alerts "
        + first
        + (names.size() > MAX_NAMES ? " and " + (names.size() - MAX_NAMES) + " more" : "");
  }

  /** The different values that the firing alerts have for a label, sorted. */
  private List<String> values(String label) {
    return Stream.concat(
            Stream.of("groupLabels", "commonLabels").map(it -> Json.textAt(body, "", it, label)),
            firing().stream().map(alert -> Json.textAt(alert, "", "labels", label)))
        .filter(value -> !value.isEmpty())
        .distinct()
        .sorted()
        .toList();
  }

  private List<@Nullable Object> firing() {
    return Json.listAt(body, "alerts").stream()
        .filter(alert -> !Json.textAt(alert, "", "status").equals("resolved"))
        .filter(alert -> !DatasourceAlerts.includes(alert))
        .toList();
  }
}
