package dev.apiarist.request;

import dev.apiarist.cluster.Excerpt;
import dev.apiarist.json.Json;
import dev.apiarist.json.JsonException;
import dev.apiarist.request.ScaleRequest.Origin;
import dev.apiarist.request.ScaleRequest.Source;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads scale requests from the events that AWS invokes the function with: SNS messages, alarm
 * actions, and EventBridge events of alarms. Any other event results in one invalid request.
 */
public final class EventRequestReader {
  private static final int MAX_EXCERPT = 200;

  private EventRequestReader() {}

  public static List<ScaleRequest> of(Map<String, @Nullable Object> event) {
    Optional<AlarmRequestReader.Alarm> alarm = AlarmRequestReader.find(event);
    if (alarm.isPresent()) {
      return List.of(
          read(
              Json.write(event),
              "alarm " + alarm.get().name(),
              () -> AlarmRequestReader.request(alarm.get())));
    }
    List<@Nullable Object> records = Json.listAt(event, "Records");
    if (!records.isEmpty() && records.stream().allMatch(EventRequestReader::isSns)) {
      return records.stream().map(record -> ofSns(Json.objectAt(record, "Sns"))).toList();
    }
    return List.of(
        read(
            Json.write(event),
            "event",
            () -> {
              throw new InvalidRequestException(
                  "Not a Function URL event (payload format 2.0), nor one of SNS or of a CloudWatch"
                      + " alarm: its fields are "
                      + Excerpt.of(new TreeSet<>(event.keySet()).toString(), MAX_EXCERPT));
            }));
  }

  /** Reads an SNS message, delivered by Lambda or HTTPS. */
  public static ScaleRequest ofSns(Map<String, @Nullable Object> sns) {
    String id = Json.textAt(sns, "", "MessageId");
    String topic = Json.textAt(sns, "", "TopicArn");
    return read(
        id.isEmpty() ? Json.write(sns) : "sns\n" + id,
        "topic " + topic.substring(topic.lastIndexOf(':') + 1),
        () -> {
          if (id.isEmpty()
              || topic.isEmpty()
              || !Json.textAt(sns, "", "Type").equals("Notification")) {
            throw new InvalidRequestException("not a notification of an SNS topic");
          }
          return ofMessage(
              sns, id, AlarmRequestReader.instant(Json.textAt(sns, "", "Timestamp"), "SNS"));
        });
  }

  public static ScaleRequest ofActive(Alarms.ActiveAlarm alarm, String identity, Instant now) {
    return read(
        identity, "alarm " + alarm.name(), () -> AlarmRequestReader.ofActive(alarm, identity, now));
  }

  private static ScaleRequest ofMessage(Map<String, @Nullable Object> sns, String id, Instant at) {
    if (Json.textAt(sns, "", "MessageAttributes", "truncated", "Value").equals("true")) {
      throw new InvalidRequestException(
          "Alertmanager truncated the message because it was too long. Group"
              + " fewer alerts together");
    }
    Map<String, @Nullable Object> message;
    try {
      message = Json.parseObject(Json.textAt(sns, "", "Message"));
    } catch (JsonException notJson) {
      throw new InvalidRequestException(
          "the message is not a JSON object. Alertmanager's SNS receiver needs message: '{{ . |"
              + " toJson }}'");
    }
    String delivery = RequestFingerprint.of("sns\n" + id);
    Optional<AlarmRequestReader.Alarm> alarm = AlarmRequestReader.find(message);
    if (alarm.isPresent()) {
      return AlarmRequestReader.request(alarm.get());
    }
    if (message.containsKey("alerts") && message.containsKey("groupLabels")) {
      return ofAlertmanager(message, delivery, at);
    }
    if (message.containsKey("scale") || message.containsKey("type")) {
      Origin origin =
          new Origin(
              Source.REQUEST, "message " + id, Optional.of(delivery), delivery, Optional.of(at));
      // Grafana sends a fixed message for all alerts of a rule. Only the subject has their name.
      return DatasourceAlerts.areNamedIn(Json.textAt(sns, "", "Subject"))
          ? new ScaleRequest.NoChange(origin, DatasourceAlerts.IGNORED)
          : RequestFields.request(origin, fields(message));
    }
    throw new InvalidRequestException(
        "the message is neither an alarm, nor an Alertmanager notification, nor a request such as"
            + " {\"scale\": \"up\", \"type\": \"node\"}");
  }

  /**
   * Reads Alertmanager's template data, which is its webhook body without {@code groupKey} and
   * {@code version}. Alertmanager repeats a notification while an alert lasts, so each message
   * counts as a new delivery.
   */
  private static ScaleRequest ofAlertmanager(
      Map<String, @Nullable Object> message, String delivery, Instant at) {
    Map<String, String> labels = Json.texts(Json.objectAt(message, "groupLabels"));
    String group = Json.textAt(message, Json.write(new TreeMap<>(labels)), "groupKey");
    Origin origin =
        new Origin(
            Source.ALERTMANAGER,
            Json.textAt(message, String.valueOf(labels), "commonLabels", "alertname"),
            Optional.of(RequestFingerprint.ofAlerts(group, message)),
            delivery,
            Optional.of(at),
            new AlertNotification(message).sender());
    return switch (Json.textAt(message, "", "status")) {
      case "firing" -> {
        if (DatasourceAlerts.areAllOf(message)) {
          yield new ScaleRequest.NoChange(origin, DatasourceAlerts.IGNORED);
        }
        try {
          yield RequestFields.request(origin, labels);
        } catch (InvalidRequestException incomplete) {
          RequestFields.addCommonLabels(labels, message);
          yield RequestFields.request(origin, labels);
        }
      }
      case "resolved" -> new ScaleRequest.NoChange(origin, ScaleRequest.NoChange.RESOLVED);
      default ->
          throw new InvalidRequestException(
              "the status of an alert group must be firing or resolved");
    };
  }

  private static Map<String, String> fields(Map<String, @Nullable Object> message) {
    RequestFields.requireKnown(message);
    Map<String, String> fields = new LinkedHashMap<>();
    for (Map.Entry<String, @Nullable Object> entry : message.entrySet()) {
      Object value = entry.getValue();
      if (!(value instanceof String || value instanceof Number)) {
        throw new InvalidRequestException(entry.getKey() + " is neither text nor a number");
      }
      fields.put(entry.getKey(), value.toString());
    }
    return fields;
  }

  /** Converts an {@link InvalidRequestException} to an invalid request. */
  private static ScaleRequest read(String delivery, String name, Supplier<ScaleRequest> reader) {
    try {
      return reader.get();
    } catch (InvalidRequestException invalid) {
      Origin origin =
          new Origin(
              Source.REQUEST,
              Excerpt.of(name, MAX_EXCERPT),
              Optional.empty(),
              RequestFingerprint.of(delivery),
              Optional.empty());
      return new ScaleRequest.Invalid(
          origin, Objects.requireNonNull(invalid.getMessage()), Map.of());
    }
  }

  private static boolean isSns(@Nullable Object each) {
    return Json.textAt(each, "", "EventSource").equals("aws:sns")
        && Json.at(each, "Sns") instanceof Map<?, ?>;
  }
}
