package dev.apiarist.request;

import dev.apiarist.json.Json;
import dev.apiarist.request.ScaleRequest.Origin;
import dev.apiarist.request.ScaleRequest.Source;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads scale requests from state changes of CloudWatch alarms, in the three formats that
 * CloudWatch sends. An alarm has no labels, so its description contains the request, such as {@code
 * apiarist: scale=up type=node group=web by=1} (docs/adr/0030-what-an-alarm-asks-for.md).
 */
public final class AlarmRequestReader {
  private static final Pattern REQUEST_LINE = Pattern.compile("(?m)^[ \\t]*apiarist:(.*)$");

  private static final Pattern NOTICE_LINE =
      Pattern.compile("(?m)^[ \\t]*apiarist:[ \\t]*notify[ \\t]*$");

  /** Also matches a mistyped request. */
  private static final Pattern MEANT_AS_REQUEST = Pattern.compile("(?im)^\\s*apiarist\\s*:");

  /** CloudWatch writes the offset as {@code +0000}, without the colon of ISO 8601. */
  private static final DateTimeFormatter TIME =
      new DateTimeFormatterBuilder()
          .append(DateTimeFormatter.ISO_LOCAL_DATE_TIME)
          .appendPattern("[XXX][XX]")
          .toFormatter(Locale.ROOT);

  private AlarmRequestReader() {}

  record Alarm(String arn, String name, String state, String time, String description) {
    Sender sender() {
      return Sender.ofAlarm(arn, name, description);
    }
  }

  /** Finds the alarm in the event of a Lambda alarm action, of EventBridge or of SNS. */
  static Optional<Alarm> find(Map<String, @Nullable Object> event) {
    if (event.containsKey("AlarmName") && event.containsKey("NewStateValue")) {
      return Optional.of(
          new Alarm(
              Json.textAt(event, "", "AlarmArn"),
              Json.textAt(event, "", "AlarmName"),
              Json.textAt(event, "", "NewStateValue"),
              Json.textAt(event, "", "StateChangeTime"),
              Json.textAt(event, "", "AlarmDescription")));
    }
    if (!Json.textAt(event, "", "source").equals("aws.cloudwatch")) {
      return Optional.empty();
    }
    if (event.containsKey("alarmData")) {
      return Optional.of(
          alarm(Json.textAt(event, "", "alarmArn"), Json.objectAt(event, "alarmData")));
    }
    return Json.textAt(event, "", "detail-type").equals("CloudWatch Alarm State Change")
        ? Optional.of(
            alarm(
                String.valueOf(Json.listAt(event, "resources").stream().findFirst().orElse("")),
                Json.objectAt(event, "detail")))
        : Optional.empty();
  }

  private static Alarm alarm(String arn, Map<String, @Nullable Object> alarm) {
    return new Alarm(
        arn,
        Json.textAt(alarm, "", "alarmName"),
        Json.textAt(alarm, "", "state", "value"),
        Json.textAt(alarm, "", "state", "timestamp"),
        Json.textAt(alarm, "", "configuration", "description"));
  }

  public static boolean hasRequest(String description) {
    return REQUEST_LINE.matcher(description).find() && notice(description).isEmpty();
  }

  /** Returns the rest of a description that only asks to tell the cluster's owner. */
  static Optional<String> notice(String description) {
    Matcher line = NOTICE_LINE.matcher(description);
    return line.find() ? Optional.of(line.replaceFirst("").strip()) : Optional.empty();
  }

  /** Returns the request of an alarm that is still active, so that it can be repeated. */
  static ScaleRequest ofActive(Alarms.ActiveAlarm alarm, String identity, Instant now) {
    Origin origin = origin(alarm.name(), identity, now).sentBy(alarm.sender());
    return RequestFields.request(origin, fields(alarm.description()));
  }

  /**
   * Identifies one state change of an alarm. Truncates the time, because some deliveries have only
   * milliseconds.
   */
  public static String identity(String arn, Instant at) {
    return RequestFingerprint.of("alarm\n" + arn + "\n" + at.truncatedTo(ChronoUnit.MILLIS));
  }

  /** Returns the request of a state change. Only the state {@code ALARM} asks for a change. */
  static ScaleRequest request(Alarm alarm) {
    if (!alarm.arn().startsWith("arn:") || alarm.name().isEmpty()) {
      throw new InvalidRequestException("the alarm has no name or no ARN");
    }
    Instant at = instant(alarm.time(), "alarm");
    Origin origin = origin(alarm.name(), identity(alarm.arn(), at), at).sentBy(alarm.sender());
    return switch (alarm.state()) {
      case "ALARM" ->
          notice(alarm.description()).isPresent()
              ? new ScaleRequest.NoChange(origin, "Alarm is passed on: nothing changed")
              : RequestFields.request(origin, fields(alarm.description()));
      case "OK" -> new ScaleRequest.NoChange(origin, "Alarm in state OK ignored: nothing changed");
      case "INSUFFICIENT_DATA" ->
          new ScaleRequest.NoChange(
              origin, "Alarm with insufficient data ignored: nothing changed");
      default -> throw new InvalidRequestException("unknown alarm state \"" + alarm.state() + "\"");
    };
  }

  /** All deliveries of the same state change have the same origin. */
  private static Origin origin(String name, String identity, Instant at) {
    return new Origin(Source.ALARM, name, Optional.of(identity), identity, Optional.of(at));
  }

  static boolean isMeantAsRequest(String description) {
    return MEANT_AS_REQUEST.matcher(description).find();
  }

  private static Map<String, String> fields(String description) {
    Matcher matcher = REQUEST_LINE.matcher(description);
    if (!matcher.find()) {
      throw new InvalidRequestException(
          "the alarm's description has no line that says what to do, such as"
              + " \"apiarist: scale=up type=node group=web by=1\""
              + (isMeantAsRequest(description)
                  ? ". Write apiarist: in lower case, without a space"
                  : ""));
    }
    Map<String, String> fields = RequestFields.parse(matcher.group(1));
    RequestFields.requireKnown(fields);
    if (matcher.find()) {
      throw new InvalidRequestException(
          "the alarm's description has two lines that start with apiarist:");
    }
    return fields;
  }

  static Instant instant(String time, String sender) {
    try {
      return TIME.parse(time, Instant::from);
    } catch (DateTimeException malformed) {
      throw new InvalidRequestException(
          "\"%s\" is not a valid %s timestamp".formatted(time, sender));
    }
  }
}
