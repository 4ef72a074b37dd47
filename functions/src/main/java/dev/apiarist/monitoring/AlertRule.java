package dev.apiarist.monitoring;

import dev.apiarist.cluster.Service;
import dev.apiarist.json.Json;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An alerting rule for Prometheus.
 *
 * @param duration how long the condition must be true before the alert fires, such as {@code 30s}
 */
record AlertRule(
    String name,
    String expression,
    String duration,
    Map<String, String> labels,
    Map<String, String> annotations) {
  /**
   * Reads an alert in a service's labels. A service without replicas has only alerts with {@code
   * alertPersistent=true}.
   *
   * @throws IllegalArgumentException with the reason when a label is missing or invalid
   */
  static Optional<AlertRule> of(Service service, String suffix) {
    String name = required(service, "alertName" + suffix);
    Condition condition = Condition.of(required(service, "alertIf" + suffix), service);
    Map<String, String> labels = new LinkedHashMap<>(condition.labels());
    labels.putAll(pairs(service, "alertLabels" + suffix));
    Map<String, String> annotations = new LinkedHashMap<>();
    condition.summary().ifPresent(summary -> annotations.put("summary", summary));
    annotations.putAll(pairs(service, "alertAnnotations" + suffix));
    String duration =
        service.label("alertFor" + suffix).orElseGet(() -> defaultDuration(service, suffix));
    AlertRule rule =
        new AlertRule(
            name(service, name),
            condition.expression(),
            PrometheusDuration.atLeast(condition.minimumWait(), duration),
            labels,
            annotations);
    boolean persistent = service.isOn("alertPersistent" + suffix, false);
    return Optional.of(rule).filter(it -> persistent || service.replicas().orElse(1) > 0);
  }

  /** Returns why an alert in a service's labels can never fire, as far as this is known. */
  static Optional<String> obstacle(Service service, String suffix) {
    String key = "alertIf" + suffix;
    return Condition.of(required(service, key), service)
        .obstacle()
        .map(reason -> "its label %s never fires: %s".formatted(service.labelKey(key), reason));
  }

  /** The name of an alert, as in Docker Flow Monitor. */
  static String name(Service service, String name) {
    return (service.name() + "_" + name).replace("-", "");
  }

  /**
   * Returns the wait without {@code alertFor}. With {@code reschedule}, a count of replicas waits
   * even after {@code unless}.
   */
  private static String defaultDuration(Service service, String suffix) {
    return service.isOn("reschedule", false)
            && required(service, "alertIf" + suffix).contains("@replicas_")
        ? PrometheusDuration.write(ReplicaCount.START)
        : "0s";
  }

  private static String required(Service service, String key) {
    return service
        .label(key)
        .map(String::strip)
        .filter(value -> !value.isEmpty())
        .orElseThrow(
            () ->
                new IllegalArgumentException("its label " + service.labelKey(key) + " is missing"));
  }

  private static Map<String, String> pairs(Service service, String key) {
    return pairs("its label " + service.labelKey(key), service.label(key).orElse(""));
  }

  /**
   * Reads the pairs in a text such as {@code scale=up,type=node}.
   *
   * @throws IllegalArgumentException with the subject when a part is not a pair
   */
  static Map<String, String> pairs(String subject, String text) {
    Map<String, String> pairs = new LinkedHashMap<>();
    for (String pair : text.split(",", -1)) {
      int equals = pair.indexOf('=');
      if (equals > 0) {
        pairs.put(pair.substring(0, equals).strip(), pair.substring(equals + 1).strip());
      } else if (!pair.isBlank()) {
        throw new IllegalArgumentException(
            subject + " must be name=value,name=value, not: " + pair);
      }
    }
    return pairs;
  }

  Map<String, @Nullable Object> json() {
    return Json.object(
        "alert", name,
        "expr", expression,
        "for", duration,
        "labels", labels,
        "annotations", annotations);
  }
}
