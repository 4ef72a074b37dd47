package dev.apiarist.http;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.Excerpt;
import dev.apiarist.json.Json;
import dev.apiarist.request.AlertNotification;
import dev.apiarist.request.InvalidRequestException;
import dev.apiarist.request.ScaleRequestHandler;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.JournalWriter;
import dev.apiarist.store.LeaseKeys;
import dev.apiarist.store.LeaseStore;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * {@code POST /v1/alerts}: writes the alerts of a notification from Alertmanager to the journal,
 * whose new entries are sent to people. Alertmanager repeats all alerts of a group when one of them
 * changes, so an alert is only written when it fires, once a day while it lasts, and when it is
 * resolved.
 */
record AlertsEndpoint(
    JournalWriter.Factory journals,
    LeaseStore leases,
    InstantSource clock,
    ScaleRequestHandler requests) {
  private static final Duration REPEAT_AFTER = Duration.ofDays(1);
  private static final int MAX_REASON = 1000;

  HttpResponse handle(String body) {
    Map<String, @Nullable Object> notification = Json.objectAt(Json.parseOrNull(body));
    List<@Nullable Object> alerts = Json.listAt(notification, "alerts");
    if (alerts.isEmpty()) {
      throw new InvalidRequestException("No alerts in request: send Alertmanager's notifications");
    }
    try {
      alerts.forEach(this::record);
    } catch (DependencyException failed) {
      return HttpResponse.nok(500, "Unable to write to the journal: " + failed.getMessage());
    }
    requests.review(new AlertNotification(notification));
    return HttpResponse.ok("Received " + alerts.size() + " alerts");
  }

  private void record(@Nullable Object alert) {
    Map<String, String> labels = new LinkedHashMap<>(Json.texts(Json.objectAt(alert, "labels")));
    // People know these decisions already.
    if (AlertNotification.isDecision(alert)) {
      return;
    }
    boolean resolved = Json.textAt(alert, "", "status").equals("resolved");
    String status = resolved ? "resolved" : "firing";
    Instant now = clock.instant();
    String key =
        LeaseKeys.recorded(
            DecisionKind.ALERT.word(),
            Json.textAt(alert, labels.toString(), "fingerprint"),
            status + Json.textAt(alert, "", "startsAt"));
    if (leases.claimedUntil(key, now).isPresent()) {
      return;
    }
    String description = description(alert, labels);
    labels.put("status", status);
    journals
        .writer(DecisionKind.ALERT)
        .concerning(
            Stream.of("service", "service_name")
                .flatMap(label -> Stream.ofNullable(labels.get(label)))
                .map(name -> Subject.service(Excerpt.of(name, MAX_REASON))))
        .record(
            Subject.other(labels.getOrDefault("alertname", "alert")),
            resolved ? Outcome.DONE : Outcome.FAILED,
            Excerpt.of(description, MAX_REASON),
            labels);
    leases.claim(key, now, REPEAT_AFTER);
  }

  private static String description(@Nullable Object alert, Map<String, String> labels) {
    String text =
        Stream.of("summary", "description")
            .map(annotation -> Json.textAt(alert, "", "annotations", annotation))
            .filter(annotation -> !annotation.isBlank())
            .distinct()
            .collect(Collectors.joining(": "));
    return text.isEmpty() ? labels.toString() : text;
  }
}
