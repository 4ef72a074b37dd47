package dev.apiarist.infra.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.infra.stack.StackView.Resource;
import dev.apiarist.infra.stack.StackView.Statement;
import dev.apiarist.json.Json;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what starts the controller, and the alarms for it. */
class ControllerTriggersTest {
  private final StackView stack = Stacks.example();
  private final Resource queue =
      stack.named("AWS::SQS::Queue", "QueueName", "apiarist-demo-events");
  private final Resource controller = stack.function("apiarist-demo-controller");

  @Nested
  class TheQueue {
    @Test
    void isEncryptedAndRequiresTls() {
      assertThat(queue.at("SqsManagedSseEnabled")).isEqualTo(true);
      assertThat(stack.all("AWS::SQS::QueuePolicy"))
          .hasSize(2)
          .allSatisfy(
              policy ->
                  assertThat(policy.statements())
                      .anySatisfy(
                          statement -> {
                            assertThat(statement.allows()).isFalse();
                            assertThat(Json.write(statement.json().get("Condition")))
                                .isEqualTo("{\"Bool\":{\"aws:SecureTransport\":\"false\"}}");
                          }));
    }

    @Test
    void keepsMessagesFor15Minutes() {
      assertThat(queue.json("MessageRetentionPeriod")).isEqualTo("900");
      assertThat(queue.at("RedrivePolicy")).isNull();
    }

    @Test
    void hasAVisibilityTimeoutOfSixTimesTheControllersTimeout() {
      assertThat(queue.json("VisibilityTimeout")).isEqualTo("720");
      assertThat(controller.json("Timeout")).isEqualTo("120");
    }

    @Test
    void invokesAtMostTwoControllersWithBatchesOfEvents() {
      Resource mapping = stack.only("AWS::Lambda::EventSourceMapping");
      assertThat(stack.referenced(mapping.at("EventSourceArn"))).isEqualTo(queue);
      assertThat(stack.referenced(mapping.at("FunctionName"))).isEqualTo(controller);
      assertThat(mapping.json("BatchSize")).isEqualTo("10");
      assertThat(mapping.json("ScalingConfig")).isEqualTo("{\"MaximumConcurrency\":2}");
      assertThat(mapping.at("FunctionResponseTypes")).isNull();
      assertThat(mapping.at("MaximumBatchingWindowInSeconds")).isNull();
    }
  }

  @Nested
  class Events {
    @Test
    void includeLifecycleActionsOfThisClustersGroups() {
      assertThat(rule("lifecycle-actions").json("EventPattern"))
          .isEqualTo(
              "{\"detail\":{\"AutoScalingGroupName\":[\"apiarist-demo-managers\","
                  + "\"apiarist-demo-web\",{\"prefix\":\"apiarist-demo-web.\"},\"apiarist-demo-front\"]},"
                  + "\"detail-type\":[\"EC2 Instance-launch Lifecycle Action\","
                  + "\"EC2 Instance-terminate Lifecycle Action\"],"
                  + "\"source\":[\"aws.autoscaling\"]}");
    }

    /** https://docs.aws.amazon.com/eventbridge/latest/APIReference/API_PutRule.html */
    @ParameterizedTest
    @CsvSource({"30, ''", "10, 'sizes: any'"})
    @Tag("slow")
    void fitAPatternWithTheLongestNames(int groups, String key) {
      String names =
          IntStream.range(10, 10 + groups)
              .mapToObj(group -> "%s%d: {max: 1, %s}".formatted("g".repeat(22), group, key))
              .collect(Collectors.joining(", "));
      StackView stack = Stacks.of("{cluster: %s, groups: {%s}}".formatted("c".repeat(24), names));

      assertThat(
              stack.all("AWS::Events::Rule").stream()
                  .map(rule -> rule.json("EventPattern"))
                  .filter(pattern -> pattern.contains("Lifecycle")))
          .singleElement()
          .satisfies(pattern -> assertThat(pattern).hasSizeLessThanOrEqualTo(2048));
    }

    @Test
    void includeSpotInterruptionsOfTheRegion() {
      assertThat(rule("spot-interruptions").json("EventPattern"))
          .isEqualTo(
              "{\"detail-type\":[\"EC2 Spot Instance Interruption Warning\"],"
                  + "\"source\":[\"aws.ec2\"]}");
    }

    @Test
    void includeUpdatesOfTheStack() {
      assertThat(rule("deployments").json("EventPattern"))
          .isEqualTo(
              "{\"detail\":{\"stack-id\":[{\"Ref\":\"AWS::StackId\"}],"
                  + "\"status-details\":{\"status\":[\"UPDATE_COMPLETE\"]}},"
                  + "\"detail-type\":[\"CloudFormation Stack Status Change\"],"
                  + "\"source\":[\"aws.cloudformation\"]}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"lifecycle-actions", "spot-interruptions", "deployments"})
    void maySendToTheQueue(String name) {
      Resource rule = rule(name);
      assertThat(rule.list("Targets")).hasSize(1);
      assertThat(stack.referenced(Json.at(rule.list("Targets").getFirst(), "Arn")))
          .isEqualTo(queue);
      assertThat(stack.all("AWS::SQS::QueuePolicy").stream().flatMap(ControllerTriggersTest::sends))
          .extracting(statement -> Json.write(statement.json().get("Condition")))
          .containsOnlyOnce(
              "{\"ArnEquals\":{\"aws:SourceArn\":{\"Fn::GetAtt\":[\""
                  + rule.id()
                  + "\",\"Arn\"]}}}");
    }
  }

  @Test
  void keepIdleFunctionsActive() {
    Resource rule = rule("keep-active");

    assertThat(rule.at("ScheduleExpression")).isEqualTo("rate(1 day)");
    assertThat(rule.list("Targets").stream().map(it -> stack.referenced(Json.at(it, "Arn"))))
        .containsExactly(
            stack.function("apiarist-demo-webhook"), stack.function("apiarist-demo-alarms"))
        .hasSameElementsAs(invocableBy(rule));
  }

  private List<Resource> invocableBy(Resource rule) {
    return stack.all("AWS::Lambda::Permission").stream()
        .filter(it -> "events.amazonaws.com".equals(it.at("Principal")))
        .filter(it -> stack.referenced(it.at("SourceArn")).equals(rule))
        .map(it -> stack.referenced(it.at("FunctionName")))
        .toList();
  }

  private Resource rule(String name) {
    return stack.named("AWS::Events::Rule", "Name", "apiarist-demo-" + name);
  }

  private static Stream<Statement> sends(Resource policy) {
    return policy.statements().stream()
        .filter(statement -> statement.actions().contains("sqs:SendMessage"));
  }

  @Nested
  class TheSchedule {
    private final Resource rule = rule("schedule");

    @Test
    void startsTheControllerEveryMinute() {
      assertThat(rule.at("ScheduleExpression")).isEqualTo("rate(1 minute)");
      assertThat(stack.referenced(Json.at(rule.list("Targets").getFirst(), "Arn")))
          .isEqualTo(controller);
    }

    @Test
    void doesNotRetryAFailedRun() {
      Resource retries =
          stack.all("AWS::Lambda::EventInvokeConfig").stream()
              .filter(it -> stack.referenced(it.at("FunctionName")).equals(controller))
              .findFirst()
              .orElseThrow();

      assertThat(retries.json("MaximumRetryAttempts")).isEqualTo("0");
      assertThat(retries.json("MaximumEventAgeInSeconds")).isEqualTo("60");
      assertThat(Json.write(Json.at(rule.list("Targets").getFirst(), "RetryPolicy")))
          .isEqualTo("{\"MaximumEventAgeInSeconds\":60,\"MaximumRetryAttempts\":0}");
    }

    @Test
    void mayInvokeTheFunction() {
      assertThat(invocableBy(rule)).containsExactly(controller);
    }

    @Test
    void isCreatedAfterTheResourcesOfTheController() {
      assertThat(rule.dependsOn())
          .contains(stack.stateTable().id(), stack.only("Custom::ApiaristCluster").id());
    }
  }

  /**
   * The worst case: a controller is killed just before its heartbeat, and its lease ends just after
   * a scheduled start.
   */
  @Test
  void aKilledControllerIsReplacedBeforeAHookTimesOut() {
    Duration heartbeats = Duration.ofMinutes(1);
    Duration lease = FunctionKind.CONTROLLER.timeout().plusSeconds(10);
    Duration schedule = Duration.ofMinutes(1);

    assertThat(heartbeats.plus(lease).plus(schedule)).isLessThan(NodeGroups.HEARTBEAT);
  }

  @Nested
  class Alarms {
    @Test
    void reportMissingPassesAfterThreeMinutes() {
      Resource alarm = alarm("controller-not-running");
      assertThat(alarm.at("Namespace")).isEqualTo("Apiarist/demo");
      assertThat(alarm.at("MetricName")).isEqualTo("ControllerPasses");
      assertThat(alarm.json("Dimensions"))
          .isEqualTo("[{\"Name\":\"Function\",\"Value\":\"controller\"}]");
      assertThat(alarm.json("Period")).isEqualTo("60");
      assertThat(alarm.json("EvaluationPeriods")).isEqualTo("3");
      assertThat(alarm.at("ComparisonOperator")).isEqualTo("LessThanThreshold");
      assertThat(alarm.json("Threshold")).isEqualTo("1");
      assertThat(alarm.at("TreatMissingData")).isEqualTo("breaching");
    }

    @Test
    void forMissingPassesAreCreatedAfterTheNodesAndDeletedBeforeThem() {
      assertThat(alarm("controller-not-running").dependsOn())
          .contains(stack.group("apiarist-demo-managers").id());
      assertThat(stack.group("apiarist-demo-managers").dependsOn()).contains(rule("schedule").id());
    }

    @Test
    void reportMoreThanTwoThousandInvocationsPerHour() {
      Resource alarm = alarm("controller-invocations");
      assertThat(alarm.at("MetricName")).isEqualTo("Invocations");
      assertThat(stack.referenced(Json.at(alarm.list("Dimensions").getFirst(), "Value")))
          .isEqualTo(controller);
      assertThat(List.of(alarm.json("Period"), alarm.json("Threshold")))
          .isEqualTo(List.of("3600", "2000"));
      assertThat(alarm.at("ComparisonOperator")).isEqualTo("GreaterThanThreshold");
    }

    private Resource alarm(String name) {
      return stack.named("AWS::CloudWatch::Alarm", "AlarmName", "apiarist-demo-" + name);
    }
  }
}
