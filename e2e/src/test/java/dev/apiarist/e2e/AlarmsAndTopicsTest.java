package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.apiarist.cli.deploy.SynthesisedCheckout;
import dev.apiarist.local.aws.AwsException;
import dev.apiarist.local.checkout.Checkout;
import dev.apiarist.local.cloud.LocalCloud;
import dev.apiarist.program.Wait;
import dev.apiarist.request.Alarms;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends alarms and messages to the deployed artifact in every way that the stack supports: through
 * a topic, as a direct alarm action, and as signed messages of an allowed topic at the Function
 * URL.
 */
class AlarmsAndTopicsTest {
  private static final String ALLOWED_TOPIC = "arn:aws:sns:us-east-1:000000000000:fleet";
  private static final String CONFIGURATION =
      """
      cluster: small
      managers: {count: 1}
      groups:
        one: {min: 0, max: 4}
        two: {min: 0, max: 4}
        three: {min: 0, max: 4}
        four: {min: 0, max: 4}
      webhook:
        snsTopics: ["%s"]
      """
          .formatted(ALLOWED_TOPIC);
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  @TempDir private static Path home;
  private static LocalCloud cloud;
  private static URI snsUrl;
  private static String token;

  @BeforeAll
  static void start() throws IOException {
    Checkout checkout = SynthesisedCheckout.at(home, CONFIGURATION);
    cloud = CloudWithFakeMachines.start(checkout);
    snsUrl = cloud.functionUrl("apiarist-small-webhook").orElseThrow().resolve("/v1/sns");
    token = CloudWithFakeMachines.webhookToken(cloud);
    cloud.services().sns().add(ALLOWED_TOPIC);
  }

  @AfterAll
  static void stop() {
    if (cloud != null) {
      cloud.close();
    }
  }

  @Test
  void scalesOnceForAnAlarmFromTheTopicAndListsItAsActive() {
    String topic = cloud.outputs().getOrDefault("AlarmTopicArn", "");
    createAlarm("busy", "apiarist: scale=up type=node group=one", topic);

    raiseAlarm("busy");
    raiseAlarm("busy");

    awaitDesired("one", 1);
    assertThat(SmallCloud.administratorClients(cloud).alarms().raised())
        .filteredOn(alarm -> alarm.name().equals("busy"))
        .singleElement()
        .satisfies(alarm -> assertThat(alarm.actions()).containsExactly(topic))
        .extracting(Alarms.ActiveAlarm::description)
        .isEqualTo("apiarist: scale=up type=node group=one");
  }

  @Test
  void scalesForAnAlarmThatInvokesTheFunctionDirectly() {
    createAlarm(
        "direct",
        "apiarist: scale=up type=node group=two by=2",
        "arn:aws:lambda:us-east-1:000000000000:function:apiarist-small-alarms");

    raiseAlarm("direct");

    awaitDesired("two", 2);
  }

  @Test
  void refusesAnAlarmActionThatTheFunctionDoesNotPermit() {
    createAlarm(
        "forbidden",
        "apiarist: scale=up type=node",
        "arn:aws:lambda:us-east-1:000000000000:function:apiarist-small-setup");

    assertThatExceptionOfType(AwsException.class)
        .isThrownBy(() -> raiseAlarm("forbidden"))
        .withMessageContaining("does not permit lambda:InvokeFunction");
  }

  @Test
  void confirmsAnAllowedTopicAndFollowsItsSignedMessages() {
    AwsQuery.call(
        cloud.services().sns(),
        "Subscribe",
        Map.of("TopicArn", ALLOWED_TOPIC, "Protocol", "http", "Endpoint", snsUrl.toString()));
    await(() -> decisions().contains("The subscription is confirmed"));

    AwsQuery.publish(
        cloud, ALLOWED_TOPIC, "{\"scale\":\"up\",\"type\":\"node\",\"group\":\"three\"}");

    awaitDesired("three", 1);
  }

  @Test
  void refusesAForgedMessageOfAnAllowedTopic() throws IOException, InterruptedException {
    String forged =
        """
        {"Type": "Notification", "MessageId": "1", "TopicArn": "%s",
         "Message": "{\\"scale\\":\\"up\\",\\"type\\":\\"node\\",\\"group\\":\\"four\\"}",
         "Timestamp": "%s", "SignatureVersion": "2", "Signature": "%s",
         "SigningCertURL": "https://sns.us-east-1.amazonaws.com/SimpleNotificationService-local.pem"}
        """
            .formatted(ALLOWED_TOPIC, Instant.now(), "A".repeat(342) + "==");

    HttpResponse<String> answer =
        HTTP.send(
            HttpRequest.newBuilder(snsUrl)
                .POST(HttpRequest.BodyPublishers.ofString(forged))
                .build(),
            HttpResponse.BodyHandlers.ofString());

    assertThat(answer.statusCode()).isEqualTo(403);
    assertThat(answer.body()).contains("not from SNS").contains("signature");
    assertThat(desired("four")).isZero();
  }

  private static void createAlarm(String name, String description, String action) {
    AwsQuery.createAlarm(cloud, name, description, action);
  }

  private static void raiseAlarm(String name) {
    AwsQuery.raiseAlarm(cloud, name);
  }

  private static void awaitDesired(String group, int expected) {
    await(() -> desired(group) >= expected);
    assertThat(desired(group)).isEqualTo(expected);
  }

  private static void await(BooleanSupplier condition) {
    Wait.QUICK.explainedBy(AlarmsAndTopicsTest::decisions).until(condition);
  }

  private static String decisions() {
    try {
      return HTTP.send(
              HttpRequest.newBuilder(snsUrl.resolve("/v1/decisions"))
                  .header("Authorization", "Bearer " + token)
                  .build(),
              HttpResponse.BodyHandlers.ofString())
          .body();
    } catch (IOException | InterruptedException failed) {
      throw new AssertionError(failed);
    }
  }

  private static int desired(String group) {
    return CloudWithFakeMachines.desired(cloud, group);
  }
}
