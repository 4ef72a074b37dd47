package dev.apiarist.handler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.amazonaws.services.lambda.runtime.events.DynamodbEvent;
import com.amazonaws.services.lambda.runtime.events.StreamsEventResponse;
import com.amazonaws.services.lambda.runtime.serialization.events.LambdaEventSerializers;
import com.amazonaws.services.lambda.runtime.serialization.factories.JacksonFactory;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.fake.InMemoryLeaseStore;
import dev.apiarist.fake.InvocationContext;
import dev.apiarist.fake.ListLogger;
import dev.apiarist.fake.MutableClock;
import dev.apiarist.notification.Notification;
import dev.apiarist.notification.NotificationFilter;
import dev.apiarist.notification.NotificationTarget;
import dev.apiarist.store.Decision;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

class NotifyFunctionTest {
  private static final String NOTHING_FAILED = "{\"batchItemFailures\":[]}";

  private final List<Decision> sent = new ArrayList<>();
  private final List<String> log = new ArrayList<>();
  private final InMemoryLeaseStore leases = new InMemoryLeaseStore();
  private boolean down;

  /** Reads the event and writes the response as Lambda's runtime does. */
  private String invoke(String event) {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    StreamsEventResponse response =
        new NotifyFunction(
                List.of(new RecordingTarget()),
                FunctionSettings.DEFAULT_FILTER,
                leases,
                new MutableClock())
            .handleRequest(
                LambdaEventSerializers.serializerFor(
                        DynamodbEvent.class, getClass().getClassLoader())
                    .fromJson(event),
                new InvocationContext(new ListLogger(log)));
    JacksonFactory.getInstance().getSerializer(StreamsEventResponse.class).toJson(response, output);
    return output.toString(StandardCharsets.UTF_8);
  }

  private static String event(String file) throws IOException {
    return Files.readString(Path.of("..", "events", file));
  }

  @Test
  void sendsARecordedDecision() throws IOException {
    assertThat(invoke(event("dynamodb-stream-decision.json"))).isEqualTo(NOTHING_FAILED);

    assertThat(sent)
        .singleElement()
        .satisfies(
            decision -> {
              assertThat(decision.kind()).isEqualTo("scale-nodes");
              assertThat(decision.at()).isEqualTo("2026-11-24T10:40:00.123Z");
              assertThat(decision.inputs()).containsEntry("to", "3");
            });
  }

  @Test
  void sendsOnlyRelevantDecisionsOfABatch() throws IOException {
    assertThat(invoke(event("dynamodb-stream-decisions.json"))).isEqualTo(NOTHING_FAILED);

    assertThat(sent)
        .extracting(Decision::kind)
        .containsExactly("join", "scale-service", "scale-service");
  }

  @Test
  void returnsOnlyTheRecordsThatFailed() throws IOException {
    down = true;
    assertThat(invoke(event("dynamodb-stream-decisions.json")))
        .isEqualTo(
            "{\"batchItemFailures\":[{\"itemIdentifier\":\"111600000000012345678903\"},"
                + "{\"itemIdentifier\":\"111600000000012345678904\"},"
                + "{\"itemIdentifier\":\"111600000000012345678905\"}]}");
    assertThat(log)
        .singleElement()
        .asString()
        .contains("3 notifications were not delivered to ear", "CLOUD_UNAVAILABLE");

    down = false;
    assertThat(invoke(event("dynamodb-stream-decisions.json"))).isEqualTo(NOTHING_FAILED);
    assertThat(invoke(event("dynamodb-stream-decisions.json"))).isEqualTo(NOTHING_FAILED);
    assertThat(sent).hasSize(3);
  }

  @Test
  void ignoresOtherItemsOfTheTable() throws IOException {
    String lease = event("dynamodb-stream-decision.json").replace("journal#", "claim#");

    assertThat(invoke(lease)).isEqualTo(NOTHING_FAILED);
    assertThat(sent).isEmpty();
  }

  @Test
  void ignoresDeletedItems() throws IOException {
    String deletion = event("dynamodb-stream-decision.json").replace("NewImage", "OldImage");

    assertThat(invoke(deletion)).isEqualTo(NOTHING_FAILED);
    assertThat(sent).isEmpty();
  }

  @Test
  void returnsAnUnreadableRecordAndSendsTheOthers() throws IOException {
    String unreadable =
        event("dynamodb-stream-decisions.json").replace("\"FAILED\"", "\"UNHEARD_OF\"");

    assertThat(invoke(unreadable))
        .isEqualTo("{\"batchItemFailures\":[{\"itemIdentifier\":\"111600000000012345678905\"}]}");
    assertThat(sent).hasSize(2);
    assertThat(log).singleElement().asString().contains("\"level\":\"ERROR\"");
  }

  @Test
  void refusesOtherEvents() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> invoke(event("sqs-launch.json")))
        .withMessageContaining("DynamoDB stream");
    assertThatIllegalArgumentException().isThrownBy(() -> invoke("{}"));
  }

  @Test
  void refusesARecordOfAnotherSourceOrWithoutASequenceNumber() throws IOException {
    String event = event("dynamodb-stream-decision.json");

    assertThatIllegalArgumentException()
        .isThrownBy(() -> invoke(event.replace("\"aws:dynamodb\"", "\"aws:kinesis\"")));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> invoke(event.replace("SequenceNumber", "Other")));
    assertThat(sent).isEmpty();
  }

  @Nested
  class TheEnvironment {
    private final Map<String, String> variables =
        new HashMap<>(
            Map.of(
                "AWS_REGION", "eu-west-1",
                "AWS_ACCESS_KEY_ID", "a",
                "AWS_SECRET_ACCESS_KEY", "s",
                "APIARIST_CLUSTER", "demo",
                "APIARIST_TABLE", "apiarist-demo"));

    private List<String> targets() {
      return NotifyWiring.targets(new Wiring(new EnvironmentVariables(variables))).stream()
          .map(NotificationTarget::name)
          .toList();
    }

    @Test
    void configuresTheTargets() {
      assertThat(targets()).isEmpty();

      variables.put(
          "APIARIST_SETTINGS",
          """
          {"notify": {"alertmanager": "http://alertmanager:9093", "slack": "/team/slack",
                      "topic": "arn:aws:sns:eu-west-1:123456789012:ops", "eventBus": "default"}}
          """);
      assertThat(targets()).containsExactly("alertmanager", "slack", "topic", "event-bus");
    }

    @Test
    void configuresTheFilter() {
      assertThat(NotifyWiring.settings(new EnvironmentVariables(variables)).filter())
          .isEqualTo(FunctionSettings.DEFAULT_FILTER);

      variables.put(
          "APIARIST_SETTINGS",
          """
          {"notify": {"results": ["failed", "at-minimum"], "kinds": ["join"]}}
          """);
      NotificationFilter filter =
          NotifyWiring.settings(new EnvironmentVariables(variables)).filter();
      assertThat(filter.results()).extracting(Enum::name).containsOnly("FAILED", "AT_MINIMUM");
      assertThat(filter.kinds()).containsExactly("join");
    }
  }

  private final class RecordingTarget implements NotificationTarget {
    @Override
    public String name() {
      return "ear";
    }

    @Override
    public void deliver(List<Notification> notices, Consumer<Notification> delivered) {
      if (down) {
        throw new DependencyException(ErrorCode.CLOUD_UNAVAILABLE, "down");
      }
      for (Notification notification : notices) {
        sent.add(notification.decision());
        delivered.accept(notification);
      }
    }
  }
}
