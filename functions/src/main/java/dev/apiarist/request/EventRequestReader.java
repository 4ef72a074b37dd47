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
              unread(Json.write(event), "alarm " + alarm.get().name(), Source.ALARM)
                  .sentBy(alarm.get().sender()),
              () -> AlarmRequestReader.request(alarm.get())));
    }
    List<@Nullable Object> records = Json.listAt(event, "Records");
    if (!records.isEmpty() && records.stream().allMatch(EventRequestReader::isSns)) {
      return records.stream().map(record -> ofSns(Json.objectAt(record, "Sns"))).toList();
    }
    return List.of(
        read(
            unread(Json.write(event), "event", Source.REQUEST),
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
        unreadMessage(sns, id, topic),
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
        unread(identity, "alarm " + alarm.name(), Source.ALARM).sentBy(alarm.sender()),
        () -> AlarmRequestReader.ofActive(alarm, identity, now));
  }

  private static ScaleRequest ofMessage(Map<String, @Nullable Object> sns, String id, Instant at) {
    if (isTruncated(sns)) {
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
    if (isNotification(message)) {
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
    AlertNotification notification = new AlertNotification(message);
    Origin origin =
        new Origin(
            Source.ALERTMANAGER,
            Json.textAt(message, String.valueOf(labels), "commonLabels", "alertname"),
            Optional.of(RequestFingerprint.ofAlerts(notification.groupKey(), message)),
            delivery,
            Optional.of(at),
            notification.sender());
    return switch (Json.textAt(message, "", "status")) {
      case "firing" -> {
        if (DatasourceAlerts.areAllOf(message)) {
          yield new ScaleRequest.NoChange(origin, DatasourceAlerts.IGNORED);
        }
        try {
          yield RequestFields.request(origin, labels, notification);
        } catch (InvalidRequestException incomplete) {
          RequestFields.addCommonLabels(labels, message);
          yield RequestFields.request(origin, labels, notification);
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
      if (!(value instanceof String || value instanceof Number) && !isForce(entry)) {
        throw new InvalidRequestException(entry.getKey() + " is neither text nor a number");
      }
      fields.put(entry.getKey(), String.valueOf(value));
    }
    return fields;
  }

  private static boolean isForce(Map.Entry<String, @Nullable Object> field) {
    return field.getKey().equals("force") && field.getValue() instanceof Boolean;
  }

  /** Converts an {@link InvalidRequestException} to an invalid request with this origin. */
  private static ScaleRequest read(Origin unread, Supplier<ScaleRequest> reader) {
    try {
      return reader.get();
    } catch (InvalidRequestException invalid) {
      return new ScaleRequest.Invalid(
          unread,
          Objects.requireNonNull(invalid.getMessage()),
          unread.source() == Source.REQUEST ? Map.of() : unread.addTo(new LinkedHashMap<>()));
    }
  }

  /** Returns the origin of an event whose request cannot be read. */
  private static Origin unread(String delivery, String name, Source source) {
    return new Origin(
        source,
        Excerpt.of(name, MAX_EXCERPT),
        Optional.empty(),
        RequestFingerprint.of(delivery),
        Optional.empty());
  }

  /** Finds the alarm or alert that has sent a message, even if the message is invalid. */
  private static Origin unreadMessage(Map<String, @Nullable Object> sns, String id, String topic) {
    String delivery = id.isEmpty() ? Json.write(sns) : "sns\n" + id;
    String name = "topic " + topic.substring(topic.lastIndexOf(':') + 1);
    Map<String, @Nullable Object> message =
        Json.objectAt(Json.parseOrNull(Json.textAt(sns, "", "Message")));
    Optional<AlarmRequestReader.Alarm> alarm = AlarmRequestReader.find(message);
    if (alarm.isPresent()) {
      return unread(delivery, name, Source.ALARM).sentBy(alarm.get().sender());
    }
    Optional<Sender> alert =
        isNotification(message)
            ? Optional.of(new AlertNotification(message).sender())
            : AlertNotification.senderInSubject(Json.textAt(sns, "", "Subject"), isTruncated(sns));
    return alert.isPresent()
        ? unread(delivery, name, Source.ALERTMANAGER).sentBy(alert.get())
        : unread(delivery, name, Source.REQUEST);
  }

  private static boolean isNotification(Map<String, @Nullable Object> message) {
    return message.containsKey("alerts") && message.containsKey("groupLabels");
  }

  private static boolean isTruncated(Map<String, @Nullable Object> sns) {
    return Json.textAt(sns, "", "MessageAttributes", "truncated", "Value").equals("true");
  }

  private static boolean isSns(@Nullable Object each) {
    return Json.textAt(each, "", "EventSource").equals("aws:sns")
        && Json.at(each, "Sns") instanceof Map<?, ?>;
  }
}
