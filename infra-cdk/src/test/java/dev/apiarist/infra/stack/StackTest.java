package dev.apiarist.infra.stack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import dev.apiarist.infra.config.ConfigReader;
import dev.apiarist.infra.stack.StackView.Resource;
import dev.apiarist.json.Json;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StackTest {
  private final StackView stack = Stacks.example();

  @Test
  @Tag("slow")
  void synthesisIsReproducible() {
    assertThat(Stacks.synthesise(ConfigReader.read(Stacks.EXAMPLE)).text())
        .isEqualTo(Stacks.synthesise(ConfigReader.read(Stacks.EXAMPLE)).text());
    assertThat(Stacks.synthesise(ConfigReader.parse("test.yaml", Stacks.RICH)).text())
        .isEqualTo(Stacks.rich().text());
  }

  @ParameterizedTest
  @ValueSource(strings = {Stacks.RICH, Stacks.GIVEN, Stacks.INGRESS})
  void containsNoSecrets(String yaml) {
    assertThat(Stacks.of(yaml).text())
        .doesNotContainPattern(
            "SWMTKN|PRIVATE KEY|CERTIFICATE-----|AKIA[A-Z0-9]{8}|\\{\\{resolve:");
    assertThat(Stacks.of(yaml).all("AWS::SSM::Parameter")).isEmpty();
    assertThat(Stacks.of(yaml).all("AWS::SecretsManager::Secret")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {Stacks.RICH, Stacks.GIVEN, Stacks.INGRESS})
  void usesOnlyIntrinsicFunctionsThatTheLocalCloudSupports(String yaml) {
    Set<String> used = new TreeSet<>();
    Matcher functions = Pattern.compile("\"(Fn::[A-Za-z0-9]+)\"").matcher(Stacks.of(yaml).text());
    while (functions.find()) {
      used.add(functions.group(1));
    }
    assertThat(used)
        .isSubsetOf(
            "Fn::Base64",
            "Fn::GetAZs",
            "Fn::GetAtt",
            "Fn::Join",
            "Fn::Select",
            "Fn::Split",
            "Fn::Sub");
    assertThat(Stacks.of(yaml).section("Mappings")).isEmpty();
    assertThat(Stacks.of(yaml).section("Conditions")).isEmpty();
    assertThat(Stacks.of(yaml).section("Rules")).isEmpty();
    assertThat(Stacks.of(yaml).section("Transform")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {Stacks.RICH, Stacks.GIVEN, Stacks.INGRESS})
  void hasNoCircularDependencies(String yaml) {
    Map<String, Set<String>> waiting = Stacks.of(yaml).dependencies();
    assertThat(waiting).hasSizeGreaterThan(40);
    Set<String> made = new TreeSet<>();
    while (waiting
        .entrySet()
        .removeIf(next -> made.containsAll(next.getValue()) && made.add(next.getKey()))) {
      assertThat(made).isNotEmpty();
    }
    assertThat(waiting).as("circles").isEmpty();
  }

  @Test
  void containsNoAccountOrRegion() {
    assertThat(stack.text())
        .doesNotContainPattern("arn:aws[a-z-]*:[a-z0-9]+:[a-z]{2}-[a-z]+-\\d")
        .doesNotContainPattern(":\\d{12}:");
  }

  @Test
  void hasTheExpectedOutputs() {
    assertThat(stack.section("Outputs"))
        .containsOnlyKeys(
            "DefaultDNSTarget",
            "WebhookUrl",
            "WebhookTokenParameter",
            "AlertTokenParameter",
            "EnrollUrl",
            "ManagerGroupName",
            "TableName",
            "ParameterPrefix",
            "PauseParameter",
            "EventQueueUrl",
            "Version",
            "LifecycleQueueUrl",
            "DeployPolicyArn",
            "ExecPolicyArn",
            "OnCallPolicyArn",
            "DefaultDNSTarget",
            "AlarmTopicArn",
            "WebhookDeadLetterQueueUrl",
            "DeadLetterQueueUrl",
            "SecretsKeyArn",
            "VpcId",
            "NodeScriptVersion",
            "PrivateSubnetIds",
            "PublicSubnetIds",
            "ManagerSecurityGroupId",
            "WorkerSecurityGroupId",
            "NodeRoleArns");
    assertThat(Json.textAt(stack.section("Outputs"), "", "WebhookTokenParameter", "Value"))
        .isEqualTo("/apiarist/demo/webhook-token");
    assertThat(Json.textAt(stack.section("Outputs"), "", "AlertTokenParameter", "Value"))
        .isEqualTo("/apiarist/demo/alert-token");
    assertThat(Json.textAt(stack.section("Outputs"), "", "ManagerGroupName", "Value"))
        .isEqualTo("apiarist-demo-managers");
  }

  @Test
  void hasOutputsForLoadBalancersAndAccessToNodes() {
    assertThat(referred(stack, "PublicSubnetIds"))
        .hasSize(3)
        .allSatisfy(subnet -> assertThat(subnet.json("Tags")).contains("publicSubnet"));
    assertThat(referred(stack, "PrivateSubnetIds"))
        .hasSize(3)
        .allSatisfy(subnet -> assertThat(subnet.json("Tags")).contains("privateSubnet"));
    assertThat(referred(stack, "WorkerSecurityGroupId"))
        .singleElement()
        .satisfies(group -> assertThat(group.at("GroupDescription")).isEqualTo("Swarm workers"));
    assertThat(referred(stack, "NodeRoleArns"))
        .extracting(role -> role.at("RoleName"))
        .containsExactly(
            "apiarist-demo-manager", "apiarist-demo-worker-web", "apiarist-demo-worker-front");
    assertThat(Stacks.given().section("Outputs")).doesNotContainKey("PublicSubnetIds");
  }

  private static List<Resource> referred(StackView stack, String output) {
    Object value = Json.at(stack.section("Outputs"), output, "Value");
    List<?> joined = Json.listAt(value, "Fn::Join");
    return joined.isEmpty()
        ? List.of(stack.referenced(value))
        : Json.listAt(joined.getLast()).stream()
            .filter(part -> !(part instanceof String))
            .map(stack::referenced)
            .toList();
  }

  @Test
  void returnsTheWebhooksUrlWithoutATrailingSlash() {
    String value = Json.write(Json.at(stack.section("Outputs"), "WebhookUrl", "Value"));
    String part = "{\"Fn::Select\":[%d,{\"Fn::Split\":[\"/\",URL]}]}";

    assertThat(value.replaceAll("\\{\"Fn::GetAtt\":\\[\"\\w+\",\"FunctionUrl\"]}", "URL"))
        .isEqualTo("{\"Fn::Join\":[\"//\",[" + part.formatted(0) + "," + part.formatted(2) + "]]}");
  }

  @Nested
  class TheTable {
    private final Resource table = stack.stateTable();

    /** An update that leaves the property out fails: https://github.com/aws/aws-cdk/issues/8286. */
    @Test
    void saysThatItNeedsNoKeyOfTheAccount() {
      assertThat(table.json("SSESpecification")).isEqualTo("{\"SSEEnabled\":false}");
    }

    @Test
    void hasAFixedNameAndTwoKeys() {
      assertThat(table.at("TableName")).isEqualTo("apiarist-demo");
      assertThat(table.json("KeySchema"))
          .isEqualTo(
              "[{\"AttributeName\":\"pk\",\"KeyType\":\"HASH\"},"
                  + "{\"AttributeName\":\"sk\",\"KeyType\":\"RANGE\"}]");
      assertThat(table.json("AttributeDefinitions"))
          .isEqualTo(
              "[{\"AttributeName\":\"pk\",\"AttributeType\":\"S\"},"
                  + "{\"AttributeName\":\"sk\",\"AttributeType\":\"S\"}]");
    }

    @Test
    void deletesExpiredItemsAndUsesOnDemandBilling() {
      assertThat(table.json("TimeToLiveSpecification"))
          .isEqualTo("{\"AttributeName\":\"expiresAt\",\"Enabled\":true}");
      assertThat(table.at("BillingMode")).isEqualTo("PAY_PER_REQUEST");
    }

    @Test
    void hasBackupsAndIsDeletedWithTheStack() {
      assertThat(table.at("PointInTimeRecoverySpecification", "PointInTimeRecoveryEnabled"))
          .isEqualTo(true);
      assertThat(table.definition()).containsEntry("DeletionPolicy", "Delete");
    }
  }

  @Nested
  class TheBucketForBackups {
    private final Resource bucket = stack.only("AWS::S3::Bucket");

    @Test
    void isPrivateAndEncrypted() {
      assertThat(bucket.json("PublicAccessBlockConfiguration")).doesNotContain("false");
      assertThat(bucket.json("BucketEncryption")).contains("aws:kms");
      assertThat(bucket.json("LifecycleConfiguration")).contains("\"ExpirationInDays\":35");
    }

    @Test
    void outlivesTheStackWithItsKey() {
      Object key =
          Json.at(
              Json.listAt(bucket.at("BucketEncryption"), "ServerSideEncryptionConfiguration")
                  .getFirst(),
              "ServerSideEncryptionByDefault",
              "KMSMasterKeyID");
      assertThat(List.of(bucket, stack.referenced(key)))
          .allSatisfy(
              resource ->
                  assertThat(resource.definition())
                      .containsEntry("DeletionPolicy", "RetainExceptOnCreate"));
    }

    @Test
    void isNamedInATagOfTheManagersGroup() {
      assertThat(stack.group("apiarist-demo-managers").json("Tags"))
          .contains("\"Key\":\"apiarist:backups\"", "{\"Ref\":\"" + bucket.id() + "\"}");
      assertThat(stack.group("apiarist-demo-web").json("Tags")).doesNotContain("backups");
    }
  }

  @Test
  void statefulResourcesHaveFixedNames() {
    Map<String, String> nameOf =
        Map.of(
            "AWS::DynamoDB::Table", "TableName",
            "AWS::SQS::Queue", "QueueName",
            "AWS::SNS::Topic", "TopicName",
            "AWS::AutoScaling::AutoScalingGroup", "AutoScalingGroupName",
            "AWS::EC2::LaunchTemplate", "LaunchTemplateName",
            "AWS::Lambda::Function", "FunctionName",
            "AWS::Events::Rule", "Name");
    nameOf.forEach(
        (type, property) ->
            assertThat(stack.all(type))
                .as(type)
                .isNotEmpty()
                .allSatisfy(
                    resource ->
                        assertThat(String.valueOf(resource.at(property)))
                            .startsWith("apiarist-demo")));
  }

  /**
   * If the logical ID changes, CloudFormation creates a replacement first, and fails because the
   * name is in use.
   */
  @Test
  void resourcesWithFixedNamesKeepTheirLogicalIds() {
    StackView rich = Stacks.rich();
    Map<String, String> nameOf = new TreeMap<>();
    rich.all("AWS::CloudWatch::Alarm")
        .forEach(alarm -> nameOf.put(alarm.id(), shortName(alarm.at("AlarmName"))));
    rich.all("AWS::SQS::Queue")
        .forEach(queue -> nameOf.put(queue.id(), shortName(queue.at("QueueName"))));

    assertThat(nameOf)
        .containsOnly(
            entry("EventsD32975C2", "events"),
            entry("ControllerAlarmsPassesEBC0A103", "controller-not-running"),
            entry("ControllerAlarmsInvocationsFBF9E400", "controller-invocations"),
            entry("AlarmsDeadLettersQueueF849D416", "webhook-dead-letters"),
            entry("AlarmsDeadLettersAlarmAFDB76ED", "webhook-dead-letters"),
            entry("JournalAlarmsAbandonedLaunchesAlarm666CDA77", "abandoned-launches"),
            entry("JournalAlarmsUnansweredLeavesAlarm537D0807", "retained-managers"),
            entry("JournalAlarmsAlarm062B0900", "cluster-health"),
            entry("JournalFeedDeadLetters3703D79B", "notify-dead-letters"),
            entry("JournalFeedDeadLetterAlarm8558FC58", "notify-dead-letters"),
            entry("ScalingAlarmswebup831CE221", "web-scale-up"),
            entry("ScalingAlarmswebdown236BE976", "web-scale-down"));
  }

  private static String shortName(@Nullable Object name) {
    return String.valueOf(name).replace("apiarist-big-hive-", "");
  }
}
