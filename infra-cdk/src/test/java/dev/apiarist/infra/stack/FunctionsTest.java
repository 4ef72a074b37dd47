package dev.apiarist.infra.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.infra.stack.StackView.Resource;
import dev.apiarist.json.Json;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class FunctionsTest {
  private final StackView stack = Stacks.example();
  private final StackView rich = Stacks.rich();

  private static Map<String, @Nullable Object> environment(Resource function) {
    return Json.objectAt(function.at("Environment", "Variables"));
  }

  @ParameterizedTest
  @CsvSource({
    "webhook, dev.apiarist.handler.WebhookFunction, 30",
    "alarms, dev.apiarist.handler.WebhookFunction, 30",
    "enroll, dev.apiarist.handler.EnrollFunction, 30",
    "controller, dev.apiarist.handler.ControllerFunction, 120",
    "setup, dev.apiarist.handler.SetupFunction, 240"
  })
  void eachFunctionUsesJava25OnArm64AndTheSameArtifact(
      String name, String handler, String timeoutSeconds) {
    Resource function = stack.function("apiarist-demo-" + name);
    assertThat(function.at("Runtime")).isEqualTo("java25");
    assertThat(function.json("Architectures")).isEqualTo("[\"arm64\"]");
    assertThat(function.at("Handler")).isEqualTo(handler);
    assertThat(function.json("Timeout")).isEqualTo(timeoutSeconds);
    assertThat(function.json("MemorySize")).isEqualTo("1024");
    assertThat(function.json("Code")).isEqualTo(stack.function("apiarist-demo-setup").json("Code"));
  }

  @Test
  void theNotifyFunctionExistsOnlyWithNotifications() {
    int all = FunctionKind.values().length;
    assertThat(rich.all("AWS::Lambda::Function")).hasSize(all);
    assertThat(stack.all("AWS::Lambda::Function")).hasSize(all - 1);
    assertThat(stack.text()).doesNotContain("apiarist-demo-notify");
  }

  @ParameterizedTest
  @EnumSource(FunctionKind.class)
  void eachFunctionHasALogGroupWithLimitedRetention(FunctionKind kind) {
    Resource function = rich.function("apiarist-big-hive-" + kind.shortName());
    Resource logs = rich.referenced(function.at("LoggingConfig", "LogGroup"));
    assertThat(logs.at("LogGroupName"))
        .isEqualTo("/aws/lambda/apiarist-big-hive-" + kind.shortName());
    assertThat(logs.json("RetentionInDays")).isEqualTo("90");
  }

  @ParameterizedTest
  @EnumSource(FunctionKind.class)
  void allFunctionsExceptSetupUseThePrivateSubnetsAndASecurityGroup(FunctionKind kind) {
    Resource function = rich.function("apiarist-big-hive-" + kind.shortName());
    if (kind == FunctionKind.SETUP) {
      assertThat(function.at("VpcConfig")).isNull();
      return;
    }
    assertThat(function.at("VpcConfig", "SubnetIds"))
        .isEqualTo(rich.group("apiarist-big-hive-web").at("VPCZoneIdentifier"));
    assertThat(
            rich.referenced(function.list("VpcConfig", "SecurityGroupIds").getFirst())
                .at("GroupDescription"))
        .isEqualTo(kind == FunctionKind.NOTIFY ? "Apiarist notify" : "Apiarist functions");
  }

  @Test
  void usesTheConfiguredArchitectureAndMemory() {
    Resource function = rich.function("apiarist-big-hive-enroll");
    assertThat(function.json("Architectures")).isEqualTo("[\"x86_64\"]");
    assertThat(function.json("MemorySize")).isEqualTo("2048");
  }

  @ParameterizedTest
  @EnumSource(FunctionKind.class)
  void onlyTheControllerMayInvokeItselfThroughAQueue(FunctionKind kind) {
    Set<Object> feeding = new HashSet<>();
    for (Resource mapping : rich.all("AWS::Lambda::EventSourceMapping")) {
      if (rich.referenced(mapping.at("EventSourceArn")).type().equals("AWS::SQS::Queue")) {
        feeding.add(rich.referenced(mapping.at("FunctionName")));
      }
    }
    Resource function = rich.function("apiarist-big-hive-" + kind.shortName());

    assertThat(function.at("RecursiveLoop")).isEqualTo(feeding.contains(function) ? "Allow" : null);
  }

  @Nested
  class TheWebhook {
    private final Resource webhook = stack.function("apiarist-demo-webhook");

    @Test
    void isPublicOnlyThroughItsUrlWithLimitedConcurrency() {
      Resource url = stack.named("AWS::Lambda::Url", "AuthType", "NONE");
      assertThat(stack.referenced(url.at("TargetFunctionArn"))).isEqualTo(webhook);
      assertThat(webhook.json("ReservedConcurrentExecutions")).isEqualTo("5");
      assertThat(stack.all("AWS::Lambda::Permission"))
          .filteredOn(permission -> "*".equals(permission.at("Principal")))
          .hasSize(2)
          .allSatisfy(
              permission -> {
                assertThat(stack.referenced(permission.at("FunctionName"))).isEqualTo(webhook);
                boolean throughUrl =
                    "NONE".equals(permission.at("FunctionUrlAuthType"))
                        || Boolean.TRUE.equals(permission.at("InvokedViaFunctionUrl"));
                assertThat(throughUrl).isTrue();
              });
    }

    /** AWS refuses reservations in accounts with a concurrency limit of 10. */
    @Test
    void reservesNoConcurrencyIfItIsZero() {
      assertThat(Stacks.of(Stacks.CHEAP).all("AWS::Lambda::Function"))
          .isNotEmpty()
          .allSatisfy(function -> assertThat(function.at("ReservedConcurrentExecutions")).isNull());
    }

    @ParameterizedTest
    @CsvSource({
      "APIARIST_WEBHOOK_TOKEN_SHA256, WebhookTokenSha256",
      "APIARIST_ALERT_TOKEN_SHA256, AlertTokenSha256"
    })
    void getsTheHashesOfItsTokensFromTheSetup(String variable, String attribute) {
      Object hash = environment(webhook).get(variable);
      assertThat(stack.referenced(hash).type()).isEqualTo("Custom::ApiaristCluster");
      assertThat(Json.write(hash)).endsWith("\"" + attribute + "\"]}");
    }
  }

  @Nested
  class Enroll {
    @Test
    void acceptsOnlyCallersWithANodeRole() {
      Resource url = stack.named("AWS::Lambda::Url", "AuthType", "AWS_IAM");
      Resource enroll = stack.function("apiarist-demo-enroll");
      assertThat(stack.referenced(url.at("TargetFunctionArn"))).isEqualTo(enroll);
      assertThat(stack.all("AWS::Lambda::Permission"))
          .noneSatisfy(
              permission ->
                  assertThat(stack.referenced(permission.at("FunctionName"))).isEqualTo(enroll));
    }
  }

  @Nested
  class Setup {
    @Test
    void isInvokedAsACustomResource() {
      Resource cluster = stack.only("Custom::ApiaristCluster");
      assertThat(stack.referenced(cluster.at("ServiceToken")))
          .isEqualTo(stack.function("apiarist-demo-setup"));
      assertThat(cluster.at("Cluster")).isEqualTo("demo");
    }

    @Test
    void checksTheFunctionsWhenAllThatTheyNeedExists() {
      Resource check = stack.only("Custom::ApiaristFunctionCheck");

      assertThat(check.json("Functions"))
          .contains(
              stack.function("apiarist-demo-controller").id(),
              stack.function("apiarist-demo-enroll").id());
      assertThat(check.dependsOn())
          .contains(stack.stateTable().id(), stack.only("Custom::ApiaristCluster").id())
          .anyMatch(id -> String.valueOf(id).contains("privateSubnet3DefaultRoute"));
    }

    @Test
    void isNeverAskedToDeleteTheCheck() {
      assertThat(stack.only("Custom::ApiaristFunctionCheck").definition())
          .containsEntry("DeletionPolicy", "Retain");
    }

    @Test
    void runsAgainWhenTheListOfParametersChanges() {
      assertThat(stack.only("Custom::ApiaristCluster").at("Parameters"))
          .isEqualTo(
              "alert-token,app-token-keys,ca-certificate,ca-key,client-certificate,client-key,"
                  + "identity-proof-since,managers,webhook-token,webhook-token-previous");
    }

    @Test
    void encryptsSecretsWithAKeyThatIsDeletedWithTheCluster() {
      Resource key = stack.referenced(stack.only("Custom::ApiaristCluster").at("SecretsKey"));
      assertThat(key.type()).isEqualTo("AWS::KMS::Key");
      assertThat(key.at("EnableKeyRotation")).isEqualTo(true);
      assertThat(key.json("KeyPolicy")).doesNotContain("\"Service\"", "Deny");
      Resource alias = stack.only("AWS::KMS::Alias");
      assertThat(alias.at("AliasName")).isEqualTo("alias/apiarist-demo");
      assertThat(stack.referenced(alias.at("TargetKeyId"))).isEqualTo(key);
      assertThat(List.of(key, alias))
          .allSatisfy(
              made -> assertThat(made.definition().get("DeletionPolicy")).isNotEqualTo("Retain"));
    }

    @Test
    void letsOnlyTheFunctionsAndTheAdminsDecrypt() {
      StackView rich = Stacks.rich();
      Resource key = rich.referenced(rich.only("Custom::ApiaristCluster").at("SecretsKey"));

      Object statement = Json.listAt(key.at("KeyPolicy"), "Statement").getLast();

      assertThat(Json.textAt(statement, "", "Effect")).isEqualTo("Deny");
      assertThat(Json.listAt(statement, "Action"))
          .containsExactly("kms:Decrypt", "kms:ReEncryptFrom");
      assertThat(
              Json.listAt(statement, "Condition", "ArnNotLike", "aws:PrincipalArn").stream()
                  .map(
                      arn ->
                          Json.write(arn)
                              .replaceAll(".*\\{\"Ref\":\"AWS::AccountId\"},|[\"\\]}]", "")))
          .containsExactly(
              ":root", ":role/apiarist/big-hive/*", "arn:aws:iam::123456789012:role/admin");
      assertThat(rich.function("apiarist-big-hive-enroll").at("Role"))
          .satisfies(
              role ->
                  assertThat(rich.referenced(role).at("Path")).isEqualTo("/apiarist/big-hive/"));
    }

    @Test
    void runsAgainWhenASerialNumberIsIncreased() {
      Resource cluster = stack.only("Custom::ApiaristCluster");
      assertThat(cluster.at("WebhookTokenSerial")).isEqualTo("1");
      assertThat(cluster.at("KeepPreviousToken")).isEqualTo("true");
      assertThat(cluster.at("ClientCertificateSerial")).isEqualTo("1");
      Resource raised = rich.only("Custom::ApiaristCluster");
      assertThat(raised.at("WebhookTokenSerial")).isEqualTo("3");
      assertThat(raised.at("KeepPreviousToken")).isEqualTo("false");
      assertThat(raised.at("ClientCertificateSerial")).isEqualTo("2");
    }
  }

  @Nested
  class EnvironmentVariables {
    private static final String QUEUE = "APIARIST_EVENTS_QUEUE_URL";

    private static final String CAPACITY =
        """
        "labels":{"prefixes":["docker.","swarm."],"stripPrefix":"true"},"capacity":{\
        "scaleDown":"on","consolidateAfter":"30m","releaseStuckTasks":"off"},"groups":{\
        "gpu":{"capacity":{"scaleDown":"off","maxUnavailable":"1","priority":"-1","headroom":{\
        "tasks":"1","cpus":"2.5","memory":"512MiB","constraints":["node.labels.disk==ssd"]}}},\
        "web":{"scaling":{"pendingTasks":"2"}}}\
        """;

    @Test
    void ofTheWebhookContainTheRulesForRequests() {
      assertThat(environment(stack.function("apiarist-demo-webhook")))
          .containsOnlyKeys(
              "APIARIST_CLUSTER",
              "APIARIST_TABLE",
              "APIARIST_PARAMETERS",
              "APIARIST_DEFAULT_WORKER_GROUP",
              "APIARIST_SETTINGS",
              "APIARIST_INGRESS_ADDRESS",
              "APIARIST_INGRESS_PORTS",
              "APIARIST_USAGE_TABLE",
              "APIARIST_EVENTS_QUEUE_URL",
              "APIARIST_WEBHOOK_TOKEN_SHA256",
              "APIARIST_ALERT_TOKEN_SHA256")
          .containsEntry(
              "APIARIST_SETTINGS",
              "{\"capacity\":{\"scaleDown\":\"on\",\"relieve\":\"on\"},\"groups\":{\"web\":{\"sizes\":\"any\"}}}")
          .containsEntry("APIARIST_DEFAULT_WORKER_GROUP", "web");
      assertThat(environment(rich.function("apiarist-big-hive-webhook")))
          .containsEntry("APIARIST_DEFAULT_WORKER_GROUP", "gpu")
          .containsEntry(
              "APIARIST_SETTINGS",
              """
              {"webhook":{"concurrency":"9","requestsPerMinute":"60","promoteHostAccess":"true",\
              "coolDown":"2m","stabiliseUp":"1m","stabiliseDown":"10m","alarmRepeat":"0s",\
              "pathPrefix":"/scaler","snsTopics":["arn:aws:sns:eu-west-1:123456789012:alarms"]},\
              """
                  + CAPACITY
                  + "}");
      assertThat(rich.function("apiarist-big-hive-webhook").json("ReservedConcurrentExecutions"))
          .isEqualTo("9");
    }

    @Test
    void ofEnrollContainTheMappingsOfTags() {
      assertThat(environment(rich.function("apiarist-big-hive-enroll")))
          .containsOnlyKeys(
              "APIARIST_CLUSTER",
              "APIARIST_TABLE",
              "APIARIST_PARAMETERS",
              QUEUE,
              "APIARIST_SETTINGS")
          .containsEntry(
              "APIARIST_SETTINGS",
              """
              {"registryMirror":"http://127.0.0.1:5001","timeouts":{"join":"20m","drain":"1h30m",\
              "downGrace":"90s"},"labels":{"prefixes":["docker.","swarm."],"stripPrefix":"true"},\
              "environment":{"team":"TEAM","example.db.host":{"name":"DB_HOST","default":"db"}}}\
              """);
    }

    @Test
    void ofTheControllerContainTheRulesForNodesCapacityAndAlarms() {
      assertThat(environment(rich.function("apiarist-big-hive-controller")))
          .containsEntry(
              "APIARIST_SETTINGS",
              """
              {"webhook":{"coolDown":"2m","stabiliseUp":"1m","stabiliseDown":"10m",\
              "alarmRepeat":"0s"},\
              """
                  + CAPACITY
                  + """
                  ,"timeouts":{"join":"20m","drain":"1h30m","downGrace":"90s"},"managers":{\
                  "availability":"active"},"metrics":{"services":"50","groups":"false"}}\
                  """);
      assertThat(environment(stack.function("apiarist-demo-controller")))
          .hasSize(11)
          .containsEntry("APIARIST_USAGE_TABLE", "apiarist-demo.usage")
          .containsEntry("APIARIST_DEFAULT_WORKER_GROUP", "web");
    }

    @Test
    void ofSetupContainOnlyTheClustersNameAndParameters() {
      assertThat(environment(stack.function("apiarist-demo-setup")))
          .isEqualTo(Map.of("APIARIST_CLUSTER", "demo", "APIARIST_PARAMETERS", "/apiarist/demo"));
    }

    @Test
    void ofNotifyContainTheTargetsAndFilters() {
      assertThat(environment(rich.function("apiarist-big-hive-notify")))
          .isEqualTo(
              Map.of(
                  "APIARIST_CLUSTER", "big-hive",
                  "APIARIST_PARAMETERS", "/apiarist/big-hive",
                  "APIARIST_TABLE", "apiarist-big-hive",
                  "APIARIST_MAIL_TOPIC", Map.of("Ref", "AlarmMailTopic617E74FB"),
                  "APIARIST_SETTINGS",
                      """
                      {"notify":{"alertmanager":"https://alerts.example.com/alertmanager",\
                      "alertDuration":"1m","slack":"/team/slack-webhook",\
                      "topic":"arn:aws:sns:eu-west-1:123456789012:ops","eventBus":"ops",\
                      "email":"ops@example.com","results":["failed","at-minimum"],\
                      "kinds":["scale-nodes","join"]}}\
                      """));
    }

    @Test
    void containTheQueueUrlForFunctionsThatWakeTheController() {
      for (String name : new String[] {"enroll", "controller", "webhook"}) {
        Object queue = environment(stack.function("apiarist-demo-" + name)).get(QUEUE);
        assertThat(stack.referenced(queue).at("QueueName")).isEqualTo("apiarist-demo-events");
      }
    }
  }
}
