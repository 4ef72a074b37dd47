package dev.apiarist.request;

import dev.apiarist.fake.TestWebhook;
import dev.apiarist.json.Json;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds what Alertmanager and SNS send. */
final class Notifications {
  private Notifications() {}

  /**
   * Returns a firing notification. Labels are written as {@code scale=up type=node}. Each alert has
   * the group's labels too, and is called {@code busy} unless it has another name.
   */
  static Map<String, @Nullable Object> firing(String groupLabels, String... alerts) {
    List<Map<String, String>> labels =
        Stream.of(alerts).map(it -> RequestFields.parse(groupLabels + " " + it)).toList();
    labels.forEach(it -> it.putIfAbsent("alertname", "busy"));
    Map<String, String> common = new TreeMap<>(labels.getFirst());
    labels.forEach(it -> common.entrySet().retainAll(it.entrySet()));
    return Json.object(
        "status",
        "firing",
        "groupKey",
        groupLabels,
        "groupLabels",
        RequestFields.parse(groupLabels),
        "commonLabels",
        common,
        "alerts",
        labels.stream()
            .map(it -> Json.object("status", "firing", "labels", it, "fingerprint", "" + it))
            .toList());
  }

  /** Returns the event of a message to the cluster's topic. */
  static Map<String, @Nullable Object> published(TestWebhook bench, String message) {
    Map<String, @Nullable Object> sns =
        Json.object(
            "Type",
            "Notification",
            "MessageId",
            UUID.randomUUID().toString(),
            "TopicArn",
            "arn:aws:sns:eu-west-1:123456789012:apiarist-test-alarms",
            "Timestamp",
            bench.clock.instant().toString(),
            "Message",
            message);
    return Json.object("Records", List.of(Json.object("EventSource", "aws:sns", "Sns", sns)));
  }

  static Map<String, @Nullable Object> status(TestWebhook bench) {
    return Json.parseObject(bench.send("GET", "/v1/status", "").body());
  }
}
