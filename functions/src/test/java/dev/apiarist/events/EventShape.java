package dev.apiarist.events;

import static org.assertj.core.api.Assertions.assertThat;

import com.amazonaws.services.lambda.runtime.events.APIGatewayV2HTTPEvent;
import com.amazonaws.services.lambda.runtime.events.CloudFormationCustomResourceEvent;
import com.amazonaws.services.lambda.runtime.events.CloudWatchMetricAlarmEvent;
import com.amazonaws.services.lambda.runtime.events.DynamodbEvent;
import com.amazonaws.services.lambda.runtime.events.SNSEvent;
import com.amazonaws.services.lambda.runtime.events.SQSEvent;
import com.amazonaws.services.lambda.runtime.events.ScheduledEvent;
import com.amazonaws.services.lambda.runtime.serialization.events.LambdaEventSerializers;
import dev.apiarist.bootstrap.EnrollApi;
import dev.apiarist.http.HttpRequest;
import dev.apiarist.json.Json;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The formats of events, selected by the first word of a file's name. Each event is parsed by AWS's
 * classes (aws-lambda-java-events, through aws-lambda-java-tests) and by Apiarist, and both must
 * read the same values.
 */
enum EventShape {
  FUNCTION_URL {
    @Override
    void check(Path file) {
      APIGatewayV2HTTPEvent theirs = load(APIGatewayV2HTTPEvent.class, EventFiles.read(file));
      Map<String, @Nullable Object> tree = Json.parseObject(EventFiles.read(file));
      HttpRequest ours = new HttpRequest(tree);

      assertThat(ours.method()).isEqualTo(theirs.getRequestContext().getHttp().getMethod());
      assertThat(ours.path())
          .isEqualTo(theirs.getRawPath())
          .isEqualTo(theirs.getRequestContext().getHttp().getPath());
      theirs
          .getHeaders()
          .forEach(
              (name, value) ->
                  assertThat(ours.header(name.toLowerCase(Locale.ROOT))).contains(value));
      assertThat(ours.body(Integer.MAX_VALUE)).isEqualTo(body(theirs));
      Map<String, String> query = theirs.getQueryStringParameters();
      if (query != null) {
        query.forEach((key, value) -> assertThat(ours.query().get(key)).isEqualTo(value));
      }
      var authorizer = theirs.getRequestContext().getAuthorizer();
      if (authorizer != null) {
        String function = "arn:aws:lambda:eu-west-1:123456789012:function:apiarist-demo-enroll";
        assertThat(EnrollApi.userArn(tree, function)).isEqualTo(authorizer.getIam().getUserArn());
        assertThat(EnrollApi.body(tree)).isEqualTo(body(theirs));
      }
    }
  },

  SQS {
    @Override
    void check(Path file) {
      SQSEvent theirs = load(SQSEvent.class, EventFiles.read(file));
      List<@Nullable Object> ours = Json.listAt(Json.parse(EventFiles.read(file)), "Records");

      assertThat(ours).hasSameSizeAs(theirs.getRecords()).isNotEmpty();
      for (int i = 0; i < ours.size(); i++) {
        SQSEvent.SQSMessage message = theirs.getRecords().get(i);
        assertThat(Json.textAt(ours.get(i), "", "messageId")).isEqualTo(message.getMessageId());
        assertThat(Json.textAt(ours.get(i), "", "eventSource")).isEqualTo(message.getEventSource());
        assertThat(Json.textAt(ours.get(i), "", "body")).isEqualTo(message.getBody());
        checkMessage(message.getBody());
      }
    }
  },

  SNS {
    @Override
    void check(Path file) {
      SNSEvent theirs = load(SNSEvent.class, EventFiles.read(file));
      List<@Nullable Object> ours = Json.listAt(Json.parse(EventFiles.read(file)), "Records");

      assertThat(ours).hasSameSizeAs(theirs.getRecords()).isNotEmpty();
      for (int i = 0; i < ours.size(); i++) {
        SNSEvent.SNSRecord record = theirs.getRecords().get(i);
        SNSEvent.SNS sns = record.getSNS();
        Map<String, @Nullable Object> our = Json.objectAt(ours.get(i), "Sns");
        assertThat(Json.textAt(ours.get(i), "", "EventSource")).isEqualTo(record.getEventSource());
        assertThat(Json.at(our, "Type")).isEqualTo(sns.getType());
        assertThat(Json.at(our, "MessageId")).isEqualTo(sns.getMessageId());
        assertThat(Json.at(our, "TopicArn")).isEqualTo(sns.getTopicArn());
        assertThat(Json.at(our, "Message")).isEqualTo(sns.getMessage());
        assertThat(Instant.parse(Json.textAt(our, "", "Timestamp")).toEpochMilli())
            .isEqualTo(sns.getTimestamp().getMillis());
        sns.getMessageAttributes()
            .forEach(
                (name, attribute) ->
                    assertThat(Json.at(our, "MessageAttributes", name, "Value"))
                        .isEqualTo(attribute.getValue()));
      }
    }
  },

  CLOUDWATCH {
    @Override
    void check(Path file) {
      CloudWatchMetricAlarmEvent theirs =
          load(CloudWatchMetricAlarmEvent.class, EventFiles.read(file));
      Map<String, @Nullable Object> ours = Json.parseObject(EventFiles.read(file));
      Map<String, @Nullable Object> alarm = Json.objectAt(ours, "alarmData");

      assertThat(Json.at(ours, "source")).isEqualTo(theirs.getSource());
      assertThat(Json.at(ours, "alarmArn")).isEqualTo(theirs.getAlarmArn());
      assertThat(Json.at(alarm, "alarmName")).isEqualTo(theirs.getAlarmData().getAlarmName());
      assertThat(Json.at(alarm, "state", "value"))
          .isEqualTo(theirs.getAlarmData().getState().getValue());
      assertThat(Json.at(alarm, "state", "timestamp"))
          .isEqualTo(theirs.getAlarmData().getState().getTimestamp());
      assertThat(Json.at(alarm, "configuration", "description"))
          .isEqualTo(theirs.getAlarmData().getConfiguration().getDescription());
    }
  },

  EVENTBRIDGE {
    @Override
    void check(Path file) {
      ScheduledEvent theirs = load(ScheduledEvent.class, EventFiles.read(file));
      Map<String, @Nullable Object> ours = Json.parseObject(EventFiles.read(file));

      assertThat(theirs.getId()).isNotBlank();
      assertThat(Json.textAt(ours, "", "id")).isEqualTo(theirs.getId());
      assertThat(Json.textAt(ours, "", "source")).isEqualTo(theirs.getSource());
      assertThat(Json.textAt(ours, "", "detail-type")).isEqualTo(theirs.getDetailType());
      assertThat(Json.listAt(ours, "resources")).isEqualTo(theirs.getResources());
      assertThat(Instant.parse(Json.textAt(ours, "", "time")).toEpochMilli())
          .isEqualTo(theirs.getTime().getMillis());
      assertThat(Json.objectAt(ours, "detail")).isEqualTo(theirs.getDetail());
    }
  },

  /** The functions take AWS's classes for this source and the next. */
  CLOUDFORMATION {
    @Override
    void check(Path file) {
      assertThat(load(CloudFormationCustomResourceEvent.class, EventFiles.read(file)))
          .extracting("requestType", "responseUrl", "stackId", "requestId", "logicalResourceId")
          .doesNotContainNull();
    }
  },

  DYNAMODB_STREAM {
    @Override
    void check(Path file) {
      assertThat(load(DynamodbEvent.class, EventFiles.read(file)).getRecords())
          .isNotEmpty()
          .allSatisfy(record -> assertThat(record.getDynamodb().getNewImage()).containsKey("sk"));
    }
  };

  /** Parses a file both ways and compares the fields that Apiarist uses. */
  abstract void check(Path file);

  /** Returns the format of a file named {@code <source>-<case>.json}. */
  static Optional<EventShape> of(Path file) {
    String name = file.getFileName().toString();
    int dash = name.indexOf('-');
    if (dash < 0 || !name.endsWith(".json")) {
      return Optional.empty();
    }
    return switch (name.substring(0, dash)) {
      case "alertmanager", "curl", "node", "prometheus", "topic" -> Optional.of(FUNCTION_URL);
      case "sns" -> Optional.of(SNS);
      case "cloudwatch" -> Optional.of(CLOUDWATCH);
      case "sqs" -> Optional.of(SQS);
      case "eventbridge" -> Optional.of(EVENTBRIDGE);
      case "cloudformation" -> Optional.of(CLOUDFORMATION);
      case "dynamodb" -> Optional.of(DYNAMODB_STREAM);
      default -> Optional.empty();
    };
  }

  /** Whether a message contains an EventBridge event; all other messages are sent by Apiarist. */
  private static void checkMessage(String body) {
    Map<String, @Nullable Object> tree = Json.parseObject(body);
    if (tree.containsKey("detail-type")) {
      assertThat(load(ScheduledEvent.class, body).getDetail()).isEqualTo(tree.get("detail"));
    } else {
      assertThat(tree).containsOnlyKeys("type");
    }
  }

  private static <T> T load(Class<T> type, String json) {
    return LambdaEventSerializers.serializerFor(type, EventShape.class.getClassLoader())
        .fromJson(json);
  }

  private static String body(APIGatewayV2HTTPEvent event) {
    String body = event.getBody() == null ? "" : event.getBody();
    return event.getIsBase64Encoded()
        ? new String(Base64.getDecoder().decode(body), StandardCharsets.UTF_8)
        : body;
  }
}
