package dev.apiarist.infra.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.infra.stack.StackView.Resource;
import dev.apiarist.infra.stack.StackView.Statement;
import dev.apiarist.json.Json;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** Tests how alarms invoke the cluster, and the handling of failures. */
class AlarmSubscriptionsTest {
  private final StackView stack = Stacks.example();
  private final Resource topic = stack.only("AWS::SNS::Topic");
  private final Resource alarms = stack.function("apiarist-demo-alarms");
  private final Resource webhook = stack.function("apiarist-demo-webhook");
  private final Resource deadLetters =
      stack.named("AWS::SQS::Queue", "QueueName", "apiarist-demo-webhook-dead-letters");

  @Nested
  class TheTopic {
    @Test
    void isEncryptedWithAKeyForAlarmsOfThisAccount() {
      Resource key = stack.referenced(topic.at("KmsMasterKeyId"));

      assertThat(key.at("EnableKeyRotation")).isEqualTo(true);
      assertThat(policy(key.at("KeyPolicy")))
          .filteredOn(statement -> isService(statement, "cloudwatch.amazonaws.com"))
          .singleElement()
          .satisfies(
              statement -> {
                assertThat(statement.actions())
                    .containsExactly("kms:Decrypt", "kms:GenerateDataKey*");
                assertOfThisAccountsAlarms(statement);
              });
    }

    @Test
    void acceptsEncryptedMessagesFromAlarmsAndThisAccount() {
      List<Statement> statements = stack.only("AWS::SNS::TopicPolicy").statements();

      assertThat(statements).hasSize(3);
      assertThat(statements)
          .filteredOn(Statement::allows)
          .hasSize(2)
          .allSatisfy(statement -> assertThat(statement.actions()).containsExactly("sns:Publish"));
      assertThat(statements)
          .filteredOn(statement -> isService(statement, "cloudwatch.amazonaws.com"))
          .singleElement()
          .satisfies(AlarmSubscriptionsTest::assertOfThisAccountsAlarms);
      assertThat(statements)
          .filteredOn(statement -> !statement.allows())
          .singleElement()
          .satisfies(
              statement ->
                  assertThat(Json.write(statement.json().get("Condition")))
                      .isEqualTo("{\"Bool\":{\"aws:SecureTransport\":\"false\"}}"));
    }

    @Test
    void invokesTheAlarmsFunction() {
      Resource subscription = stack.only("AWS::SNS::Subscription");

      assertThat(subscription.at("Protocol")).isEqualTo("lambda");
      assertThat(stack.referenced(subscription.at("TopicArn"))).isEqualTo(topic);
      assertThat(stack.referenced(subscription.at("Endpoint"))).isEqualTo(alarms);
      Resource permission =
          stack.named("AWS::Lambda::Permission", "Principal", "sns.amazonaws.com");
      assertThat(stack.referenced(permission.at("FunctionName"))).isEqualTo(alarms);
      assertThat(stack.referenced(permission.at("SourceArn"))).isEqualTo(topic);
    }
  }

  /** Requests to the public URL can use up the webhook's concurrency. */
  @Test
  void theAlarmsFunctionHasItsOwnConcurrency() {
    assertThat(stack.all("AWS::Lambda::Url"))
        .extracting(url -> stack.referenced(url.at("TargetFunctionArn")))
        .contains(webhook)
        .doesNotContain(alarms);
    assertThat(alarms.at("ReservedConcurrentExecutions")).isNull();
    assertThat(alarms.at("Handler")).isEqualTo(webhook.at("Handler"));
  }

  @Test
  void alarmsOfThisAccountMayInvokeOnlyTheAlarmsFunction() {
    List<Resource> permissions =
        stack.all("AWS::Lambda::Permission").stream()
            .filter(it -> it.json("Principal").contains("lambda.alarms.cloudwatch"))
            .toList();

    assertThat(permissions)
        .extracting(permission -> stack.referenced(permission.at("FunctionName")))
        .containsExactly(alarms);
    assertThat(permissions)
        .allSatisfy(
            permission -> {
              assertThat(permission.at("Action")).isEqualTo("lambda:InvokeFunction");
              assertThat(permission.json("SourceAccount"))
                  .isEqualTo("{\"Ref\":\"AWS::AccountId\"}");
              assertThat(permission.json("SourceArn")).contains(":cloudwatch:", ":alarm:*");
            });
  }

  @Test
  void theControllerKnowsTheAlarmActionsOfTheCluster() {
    Object actions =
        stack
            .function("apiarist-demo-controller")
            .at("Environment", "Variables", "APIARIST_ALARM_ACTIONS");

    assertThat(Json.write(actions))
        .contains(":sns:", ":" + topic.at("TopicName") + "\\\"")
        .contains(":lambda:", ":function:" + alarms.at("FunctionName") + "\\\"");
  }

  @Nested
  class AFailedRequest {
    @Test
    void isTriedThreeTimesWithin15MinutesAndThenStored() {
      assertThat(stack.all("AWS::Lambda::EventInvokeConfig"))
          .filteredOn(retries -> stack.referenced(retries.at("FunctionName")).equals(alarms))
          .singleElement()
          .satisfies(
              retries -> {
                assertThat(retries.json("MaximumRetryAttempts")).isEqualTo("2");
                assertThat(retries.json("MaximumEventAgeInSeconds")).isEqualTo("900");
                assertThat(
                        stack.referenced(
                            retries.at("DestinationConfig", "OnFailure", "Destination")))
                    .isEqualTo(deadLetters);
              });
    }

    @Test
    void isTheOnlyMessageThatTheFunctionMaySend() {
      assertThat(stack.statementsOfFunction("apiarist-demo-alarms"))
          .filteredOn(statement -> statement.actions().contains("sqs:SendMessage"))
          .singleElement()
          .satisfies(
              statement ->
                  assertThat(statement.resources())
                      .singleElement()
                      .satisfies(
                          arn -> assertThat(arn).contains(":apiarist-demo-webhook-dead-letters")));
    }

    @Test
    void raisesAnAlarm() {
      Resource alarm =
          stack.named("AWS::CloudWatch::Alarm", "AlarmName", "apiarist-demo-webhook-dead-letters");

      assertThat(alarm.at("MetricName")).isEqualTo("ApproximateNumberOfMessagesVisible");
      assertThat(stack.referenced(Json.at(alarm.list("Dimensions").getFirst(), "Value")))
          .isEqualTo(deadLetters);
    }
  }

  @Test
  void nodesMayNotPublish() {
    assertThat(stack.text()).doesNotContain("sns:*");
    assertThat(stack.resources().values())
        .filteredOn(resource -> resource.type().startsWith("AWS::IAM::"))
        .allSatisfy(
            resource ->
                assertThat(resource.statements())
                    .noneMatch(statement -> statement.actions().contains("sns:Publish")));
  }

  private static void assertOfThisAccountsAlarms(Statement statement) {
    String condition = Json.write(statement.json().get("Condition"));
    assertThat(condition)
        .contains("\"aws:SourceAccount\":{\"Ref\":\"AWS::AccountId\"}")
        .contains(":cloudwatch:")
        .contains(":alarm:*");
  }

  private static boolean isService(Statement statement, String service) {
    return Json.textAt(statement.json(), "", "Principal", "Service").equals(service);
  }

  private static List<Statement> policy(@Nullable Object document) {
    return Json.listAt(document, "Statement").stream()
        .map(each -> new Statement(Json.objectAt(each)))
        .toList();
  }
}
