package dev.apiarist.request;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.Node;
import dev.apiarist.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EventRequestReaderTest {
  @Nested
  class AnAlarm {
    @Test
    void resultsInTheSameRequestInAllThreeFormats() {
      ScaleRequest action = only(event("cloudwatch-alarm"));
      ScaleRequest change = only(event("eventbridge-alarm"));
      ScaleRequest notification = only(event("sns-alarm"));

      assertThat(action)
          .isEqualTo(change)
          .isEqualTo(notification)
          .isEqualTo(
              new ScaleRequest.Nodes(
                  new ScaleRequest.Origin(
                      ScaleRequest.Source.ALARM,
                      "web-memory-high",
                      action.origin().identity(),
                      action.origin().delivery(),
                      Optional.of(Instant.parse("2026-11-21T07:59:16.572Z")),
                      action.origin().from()),
                  Node.Role.WORKER,
                  ScaleRequest.Direction.UP,
                  OptionalLong.of(1),
                  "web",
                  "",
                  ""));
      assertThat(action.origin().delivery()).isNotEmpty();
      assertThat(action.origin().sender()).isEqualTo("alarm web-memory-high");
    }

    @ParameterizedTest
    @ValueSource(
        strings = {
          "2026-11-21T07:59:16.572+0000",
          "2026-11-21T07:59:16.572+00:00",
          "2026-11-21T07:59:16.572Z",
          "2026-11-21T08:59:16.572+0100"
        })
    void mayHaveATimeInAnyOfTheseFormats(String time) {
      Map<String, @Nullable Object> event = event("cloudwatch-alarm");
      Json.objectAt(event, "alarmData", "state").put("timestamp", time);

      assertThat(only(event).origin().delivery())
          .isEqualTo(only(event("cloudwatch-alarm")).origin().delivery());
    }

    @Test
    void isANewEventWhenItFiresAgain() {
      Map<String, @Nullable Object> later = event("cloudwatch-alarm");
      Json.objectAt(later, "alarmData", "state").put("timestamp", "2026-11-21T08:59:16.572+0000");

      assertThat(only(later).origin().delivery())
          .isNotEqualTo(only(event("cloudwatch-alarm")).origin().delivery());
    }

    @ParameterizedTest
    @CsvSource({"OK,OK", "INSUFFICIENT_DATA,with insufficient data"})
    void requiresNoChangeWhenItIsNotRaised(String value, String why) {
      Map<String, @Nullable Object> event = event("cloudwatch-alarm-without-request");
      Json.objectAt(event, "alarmData", "state").put("value", value);

      assertThat(only(event))
          .isInstanceOfSatisfying(
              ScaleRequest.NoChange.class, noChange -> assertThat(noChange.reason()).contains(why));
    }

    @ParameterizedTest(name = "{0} -> {1}")
    @CsvSource(
        delimiter = '|',
        value = {
          "scale=up type=node | UP WORKER default default",
          "scale=down type=worker by=3 | DOWN WORKER 3 default",
          "  type=node   scale=up group=front | UP WORKER default front",
          "scale=up type=manager | UP MANAGER default default",
        })
    void requestsNodesInALineOfItsDescription(String line, String expected) {
      assertThat(only(described("High.\r\napiarist:" + line + "\nMore.")))
          .isInstanceOfSatisfying(
              ScaleRequest.Nodes.class,
              nodes ->
                  assertThat(
                          nodes.direction()
                              + " "
                              + nodes.role()
                              + " "
                              + (nodes.by().isPresent() ? nodes.by().getAsLong() : "default")
                              + " "
                              + (nodes.group().isEmpty() ? "default" : nodes.group()))
                      .isEqualTo(expected));
    }

    @Test
    void requestsReplicasOfAService() {
      assertThat(only(described("apiarist: scale=down type=service service=web by=2")))
          .isInstanceOfSatisfying(
              ScaleRequest.Replicas.class,
              replicas -> {
                assertThat(replicas.service()).isEqualTo("web");
                assertThat(replicas.direction()).isEqualTo(ScaleRequest.Direction.DOWN);
                assertThat(replicas.by()).hasValue(2);
              });
    }

    @ParameterizedTest(name = "{0} -> {1}")
    @CsvSource(
        delimiter = '|',
        value = {
          "nothing for us here | no line that says what to do",
          "see apiarist: scale=up type=node | no line that says what to do",
          "apiarist: | is not of the form key=value",
          "apiarist: type=node | scale is missing",
          "apiarist: scale=up | type is missing",
          "apiarist: scale=UP type=node | scale is up or down",
          "apiarist: scale=up type=nodes | type is node",
          "apiarist: scale=up type=node by=0 | by is a whole number",
          "apiarist: scale=up type=node by=many | by is a whole number",
          "apiarist: scale=up type=node scale=down | scale is given twice",
          "apiarist: scale=up type=node gruop=web | \"gruop\" is unknown",
          "apiarist: scale=up type=service | needs a service",
          "apiarist: scale=up type=service service=a group=web | only nodes have groups",
          "apiarist: scale=up, type=node | scale is up or down",
        })
    void isRefusedWhenItsDescriptionIsInvalid(String description, String reason) {
      assertThat(reason(only(described(description)))).contains(reason);
    }

    @Test
    void isRefusedWithTwoRequests() {
      String line = "apiarist: scale=up type=node\n";

      assertThat(reason(only(described(line + line)))).contains("two lines");
    }

    @ParameterizedTest(name = "without {0}")
    @ValueSource(strings = {"alarmArn", "alarmName", "value", "timestamp"})
    void isRefusedWithoutARequiredField(String field) {
      Map<String, @Nullable Object> event = event("cloudwatch-alarm");
      event.remove(field);
      Json.objectAt(event, "alarmData").remove(field);
      Json.objectAt(event, "alarmData", "state").remove(field);

      assertThat(only(event)).isInstanceOf(ScaleRequest.Invalid.class);
    }
  }

  @Nested
  class AnAlertmanagerMessageOverSns {
    @Test
    void isReadFromItsGroupLabelsAndIdentifiedByItsAlerts() {
      ScaleRequest request = only(event("sns-alertmanager"));

      assertThat(request.origin().source()).isEqualTo(ScaleRequest.Source.ALERTMANAGER);
      assertThat(request.origin().name()).isEqualTo("node_memory_high");
      assertThat(request.origin().sender()).isEqualTo("alert node_memory_high");
      assertThat(request.origin().at()).contains(Instant.parse("2026-11-21T07:58:40.112Z"));
      assertThat(only(changed("\"718627c34b71a754\"", "\"0000\"")).origin().identity())
          .isNotEqualTo(request.origin().identity());
      assertThat(only(changed("02:18:16", "03:18:16")).origin().identity())
          .isNotEqualTo(request.origin().identity());
      assertThat(only(changed("severity\":\"warning", "severity\":\"critical")).origin())
          .isEqualTo(request.origin());
    }

    @Test
    void isANewDeliveryWhenItIsPublishedAgain() {
      Map<String, @Nullable Object> again = event("sns-alertmanager");
      sns(again).put("MessageId", "another");

      assertThat(only(again).origin().delivery())
          .isNotEqualTo(only(event("sns-alertmanager")).origin().delivery());
    }

    @Test
    void mayContainUnknownLabels() {
      assertThat(only(changed("groupLabels\":{", "groupLabels\":{\"alertname\":\"x\",")))
          .isInstanceOf(ScaleRequest.Nodes.class);
    }

    @Test
    void mayBeGroupedByTheNameOfItsAlerts() {
      ScaleRequest request =
          only(changed("\"groupLabels\":{", "\"groupLabels\":{\"alertname\":\"x\"},\"was\":{"));

      assertThat(request)
          .isInstanceOfSatisfying(
              ScaleRequest.Nodes.class, nodes -> assertThat(nodes.group()).isEqualTo("front"));
    }

    /** The alerts of a task usually have its container as a label too. */
    @Test
    void needsNoOtherLabelsIfItsGroupIsARequest() {
      ScaleRequest request =
          only(
              changed(
                  "\"scale\":\"up\",\"type\":\"node\"},\"commonLabels\":{\"alertname\"",
                  "\"type\":\"replicate\",\"task\":\"0123456789ab\"},"
                      + "\"commonLabels\":{\"container\":\"0123456789ab\",\"alertname\""));

      assertThat(request).isInstanceOf(ScaleRequest.Replicate.class);
    }

    @ParameterizedTest(name = "{1} for {0} -> {2}")
    @CsvSource(
        delimiter = '|',
        value = {
          "\"status\":\"firing\",\"alerts\" | \"alerts\" | firing or resolved",
          "\"scale\":\"up\" | \"was\":\"up\" | scale is missing",
          "\"scale\":\"up\",\"type\" | \"scale\":\"no\",\"type\" | scale is up or down",
        })
    void isRefusedWhenItsRequestIsIncomplete(String text, String instead, String reason) {
      ScaleRequest request = only(changed(text, instead));

      assertThat(reason(request)).contains(reason);
      assertThat(request.origin().source()).isEqualTo(ScaleRequest.Source.ALERTMANAGER);
      assertThat(request.inputs()).containsEntry("sender", "alert node_memory_high");
    }

    private Map<String, @Nullable Object> changed(String text, String instead) {
      Map<String, @Nullable Object> event = event("sns-alertmanager");
      String message = Json.textAt(sns(event), "", "Message");
      assertThat(message).contains(text);
      sns(event).put("Message", message.replace(text, instead));
      return event;
    }
  }

  @Nested
  class ARequestOverSns {
    @ParameterizedTest(name = "{0} -> {1}")
    @CsvSource(
        delimiter = '|',
        quoteCharacter = '`',
        value = {
          "{\"scale\":\"up\",\"type\":\"node\",\"by\":true} | neither text nor a number",
          "{\"scale\":\"up\",\"type\":\"node\",\"by\":1.5} | by is a whole number",
          "{\"scale\":\"up\",\"type\":\"node\",\"nodes\":3} | \"nodes\" is unknown",
          "{\"groupLabels\":{\"scale\":\"up\",\"type\":\"node\"}} | is neither an alarm",
          "{} | is neither an alarm",
          "[1] | not a JSON object",
          "`` | not a JSON object",
          "scale up please | toJson",
        })
    void isRefusedWhenItIsInvalid(String message, String reason) {
      Map<String, @Nullable Object> event = event("sns-request");
      sns(event).put("Message", message);

      assertThat(reason(only(event))).contains(reason);
    }

    @Test
    void isIdentifiedByItsMessageId() {
      ScaleRequest.Origin origin = only(event("sns-request")).origin();

      assertThat(origin.source()).isEqualTo(ScaleRequest.Source.REQUEST);
      assertThat(origin.identity()).isPresent();
    }
  }

  @Nested
  class AnyOtherEvent {
    @ParameterizedTest
    @ValueSource(
        strings = {
          "{}",
          "{\"Records\":[]}",
          "{\"Records\":[{\"eventSource\":\"aws:sqs\",\"body\":\"{}\"}]}",
          "{\"Records\":[{\"EventSource\":\"aws:sns\",\"Sns\":\"text\"}]}",
          "{\"source\":\"aws.cloudwatch\",\"detail-type\":\"CloudWatch Alarm Configuration"
              + " Change\"}",
          "{\"source\":\"aws.ec2\",\"alarmData\":{\"alarmName\":\"a\"}}",
        })
    void isRefusedAsAWhole(String event) {
      assertThat(reason(only(Json.parseObject(event)))).contains("its fields are");
    }

    @Test
    void isRefusedAsAWholeWhenOneRecordIsNotFromSns() {
      Map<String, @Nullable Object> event = event("sns-request");
      event.put(
          "Records", List.of(Json.listAt(event, "Records").getFirst(), Map.of("eventSource", "x")));

      assertThat(reason(only(event))).contains("its fields are [Records]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"MessageId", "TopicArn", "Type", "Timestamp"})
    void isRefusedWhenAnSnsFieldIsMissing(String field) {
      Map<String, @Nullable Object> event = event("sns-request");
      sns(event).remove(field);

      assertThat(only(event)).isInstanceOf(ScaleRequest.Invalid.class);
    }
  }

  private static Map<String, @Nullable Object> described(String description) {
    Map<String, @Nullable Object> event = event("cloudwatch-alarm");
    Json.objectAt(event, "alarmData", "configuration").put("description", description);
    return event;
  }

  private static Map<String, @Nullable Object> sns(Map<String, @Nullable Object> event) {
    return Json.objectAt(Json.listAt(event, "Records").getFirst(), "Sns");
  }

  private static Map<String, @Nullable Object> event(String name) {
    try {
      return new LinkedHashMap<>(
          Json.parseObject(Files.readString(Path.of("..", "events", name + ".json"))));
    } catch (IOException missing) {
      throw new AssertionError(missing);
    }
  }

  private static ScaleRequest only(Map<String, @Nullable Object> event) {
    List<ScaleRequest> requests = EventRequestReader.of(event);
    assertThat(requests).hasSize(1);
    return requests.getFirst();
  }

  private static String reason(ScaleRequest request) {
    assertThat(request).isInstanceOf(ScaleRequest.Invalid.class);
    return ((ScaleRequest.Invalid) request).reason();
  }
}
