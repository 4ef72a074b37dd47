package dev.apiarist.notification;

import dev.apiarist.json.Json;
import dev.apiarist.store.DecisionKind;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Sends decisions as alerts to Alertmanager (API version 2). Each alert starts when it is sent, as
 * in Docker Scaler: Alertmanager does not forward an alert that has already ended. Alerts that came
 * from Alertmanager are not sent back.
 *
 * @param base Alertmanager's address
 * @param login returns the header {@code Authorization} for the Alertmanager of the monitoring
 *     stack
 * @param duration how long an alert stays active
 */
public record AlertmanagerTarget(
    JsonHttpClient http,
    URI base,
    Supplier<Optional<String>> login,
    Duration duration,
    InstantSource clock)
    implements NotificationTarget {
  @Override
  public String name() {
    return "alertmanager";
  }

  @Override
  public void deliver(List<Notification> notifications, Consumer<Notification> delivered) {
    Instant now = clock.instant();
    List<?> sent =
        notifications.stream()
            .filter(notification -> !notification.decision().is(DecisionKind.ALERT))
            .map(notification -> alert(notification, now))
            .toList();
    if (!sent.isEmpty()) {
      post(Json.write(sent)).requireSuccess();
    }
    notifications.forEach(delivered);
  }

  /**
   * The address may be that of the user's own Alertmanager, so it gets the login only if it asks.
   */
  private JsonHttpClient.Reply post(String json) {
    URI alerts = URI.create(base.toString().replaceAll("/+$", "") + "/api/v2/alerts");
    JsonHttpClient.Reply reply = http.post(alerts, json);
    if (reply.status() != HttpURLConnection.HTTP_UNAUTHORIZED) {
      return reply;
    }
    return login
        .get()
        .map(it -> http.post(alerts, json, Map.of("Authorization", it)))
        .orElse(reply);
  }

  private Map<String, ?> alert(Notification notification, Instant now) {
    DockerScalerAlert alert = DockerScalerAlert.of(notification.decision());
    return Json.object(
        "labels", alert.labels(),
        "annotations", alert.annotations(),
        "startsAt", now.toString(),
        "endsAt", now.plus(duration).toString());
  }
}
