package dev.apiarist.infra.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.infra.stack.StackView.Resource;
import dev.apiarist.infra.stack.StackView.Statement;
import dev.apiarist.json.Json;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PermissionsTest {
  /** Actions that do not support resources, from AWS's Service Authorization Reference. */
  private static final Set<String> WITHOUT_RESOURCES =
      Set.of(
          "autoscaling:DescribeAutoScalingGroups",
          "autoscaling:DescribeInstanceRefreshes",
          "autoscaling:DescribeScalingActivities",
          "autoscaling:DescribeWarmPool",
          "cloudwatch:DescribeAlarms",
          "dynamodb:ListStreams",
          "ec2:DescribeImages",
          "ec2:DescribeInstanceStatus",
          "ec2:DescribeInstanceTypes",
          "ec2:DescribeInstances",
          "ec2:DescribeInternetGateways",
          "ec2:DescribeNetworkInterfaces",
          "ec2:DescribeSpotPriceHistory",
          "ec2:DescribeSubnets",
          "ec2:DescribeVolumes",
          "ec2:DescribeVpcs",
          "ecr:GetAuthorizationToken",
          "elasticloadbalancing:DescribeListenerCertificates",
          "elasticloadbalancing:DescribeListeners",
          "elasticloadbalancing:DescribeTargetGroups",
          "elasticloadbalancing:DescribeTargetHealth",
          "pricing:GetProducts",
          "ssm:UpdateInstanceInformation",
          "ssmmessages:CreateControlChannel",
          "ssmmessages:CreateDataChannel",
          "ssmmessages:OpenControlChannel",
          "ssmmessages:OpenDataChannel");

  private static final Set<String> READS_FOR_TARGETS =
      Set.of("ec2:DescribeInternetGateways", "ec2:DescribeSubnets", "ec2:DescribeVpcs");

  private static final Set<String> FOR_KEPT_DISKS =
      Set.of(
          "ec2:CreateTags",
          "ec2:DeleteTags",
          "ec2:DeleteVolume",
          "ec2:DescribeVolumes",
          "ec2:ModifyInstanceAttribute");

  private final StackView stack = Stacks.example();

  private static List<Statement> allowed(StackView stack) {
    return stack.resources().values().stream()
        .filter(resource -> resource.type().startsWith("AWS::IAM::"))
        .flatMap(resource -> resource.statements().stream())
        .filter(Statement::allows)
        .toList();
  }

  private static Set<String> actions(List<Statement> statements, String service) {
    return statements.stream()
        .filter(Statement::allows)
        .flatMap(statement -> statement.actions().stream())
        .filter(action -> action.startsWith(service + ":"))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static Set<String> parameters(List<Statement> statements, String action) {
    return statements.stream()
        .filter(Statement::allows)
        .filter(statement -> statement.actions().contains(action))
        .flatMap(statement -> statement.resources().stream())
        .map(arn -> arn.replaceAll(".*:parameter/apiarist/demo/|\".*", ""))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  @Nested
  class EveryRole {
    @ParameterizedTest
    @ValueSource(strings = {Stacks.RICH, Stacks.GIVEN, Stacks.PUBLISH})
    void listsItsActionsWithoutWildcards(String yaml) {
      assertThat(allowed(Stacks.of(yaml)))
          .hasSizeGreaterThan(25)
          .allSatisfy(
              statement -> {
                assertThat(statement.actions())
                    .isNotEmpty()
                    .noneMatch(action -> action.contains("*"));
                assertThat(statement.json()).doesNotContainKey("NotAction");
                assertThat(statement.json()).doesNotContainKey("NotResource");
              });
    }

    @ParameterizedTest
    @ValueSource(strings = {Stacks.RICH, Stacks.GIVEN, Stacks.PUBLISH})
    void listsItsResourcesIfTheActionSupportsThem(String yaml) {
      assertThat(allowed(Stacks.of(yaml)))
          .filteredOn(statement -> statement.resources().contains("*"))
          .isNotEmpty()
          .allSatisfy(statement -> assertThat(WITHOUT_RESOURCES).containsAll(statement.actions()));
    }

    @Test
    void hasNoManagedPolicies() {
      assertThat(stack.all("AWS::IAM::Role"))
          .isNotEmpty()
          .allSatisfy(role -> assertThat(role.at("ManagedPolicyArns")).isNull());
    }

    @Test
    void mayOnlyChangeGroupsWithTheClustersTag() {
      assertThat(allowed(stack))
          .filteredOn(
              statement ->
                  statement.actions().stream()
                      .anyMatch(
                          action ->
                              action.startsWith("autoscaling:")
                                  && !action.startsWith("autoscaling:Describe")))
          .hasSize(3)
          .allSatisfy(
              statement ->
                  assertThat(
                          Json.textAt(
                              statement.json(),
                              "",
                              "Condition",
                              "StringEquals",
                              "autoscaling:ResourceTag/apiarist:cluster"))
                      .isEqualTo("demo"));
    }

    @Test
    void mayChangeTheTargetsOfTheConfiguredTargetGroupsOnly() {
      String arn = "arn:aws:elasticloadbalancing:eu-west-1:123456789012:targetgroup/";
      assertThat(Stacks.rich().statementsOfFunction("apiarist-big-hive-controller"))
          .filteredOn(statement -> statement.sid().equals("ChangeGroupTargets"))
          .flatMap(statement -> Json.textsAt(statement.json(), "Resource"))
          .containsExactlyInAnyOrder(
              arn + "traefik/0123456789abcdef", arn + "shop/fedcba9876543210");
    }

    @Test
    void mayReadTheNetworkIfItRegistersTargets() {
      for (List<Statement> statements :
          List.of(
              stack.statementsOfFunction("apiarist-demo-controller"),
              Stacks.rich().statementsOfFunction("apiarist-big-hive-controller"))) {
        assertThat(actions(statements, "ec2")).containsAll(READS_FOR_TARGETS);
        assertThat(statements)
            .filteredOn(it -> !it.allows())
            .flatMap(Statement::actions)
            .doesNotContainAnyElementsOf(READS_FOR_TARGETS);
      }
    }

    @Test
    void staysWithinIamsLimitsWithManyTargetGroups() {
      String arn = "arn:aws:elasticloadbalancing:ap-southeast-1:123456789012:targetgroup/";
      List<String> arns =
          IntStream.range(0, 50)
              .mapToObj(it -> arn + "%032d/0123456789abcdef".formatted(it))
              .toList();
      StackView many =
          Stacks.of(
              "{cluster: demo, groups: {web: {max: 1, targetGroups: %s}}}"
                  .formatted(Json.write(arns)));

      assertThat(many.all("AWS::IAM::Role")).noneMatch(it -> it.json("Policies").contains(arn));
      assertThat(many.all("AWS::IAM::ManagedPolicy"))
          .allSatisfy(it -> assertThat(it.json("PolicyDocument")).hasSizeLessThan(6144));
      assertThat(many.statementsOfFunction("apiarist-demo-controller"))
          .flatMap(it -> Json.textsAt(it.json(), "Resource"))
          .containsAll(arns);
    }

    @Test
    void mayTerminateOnlyWorkersIfItIsPublic() {
      assertThat(stack.statementsOfFunction("apiarist-demo-webhook"))
          .filteredOn(
              statement ->
                  statement.actions().contains("autoscaling:TerminateInstanceInAutoScalingGroup"))
          .singleElement()
          .satisfies(
              statement ->
                  assertThat(Json.write(statement.json().get("Condition")))
                      .isEqualTo(
                          "{\"StringEquals\":{\"autoscaling:ResourceTag/apiarist:cluster\":\"demo\","
                              + "\"autoscaling:ResourceTag/apiarist:role\":\"worker\"}}"));
    }

    @Test
    void mayNotScaleManagersExceptTheController() {
      assertThat(allowed(stack))
          .filteredOn(statement -> statement.actions().contains("autoscaling:SetDesiredCapacity"))
          .extracting(
              statement ->
                  Json.textAt(
                      statement.json(),
                      "any",
                      "Condition",
                      "StringEquals",
                      "autoscaling:ResourceTag/apiarist:role"))
          .containsExactlyInAnyOrder("worker", "worker", "any");
    }
  }

  @Nested
  class AFunction {
    @ParameterizedTest
    @CsvSource({
      "webhook, 'app-token-keys ca-certificate client-certificate client-key managers pause', ''",
      "alarms, 'ca-certificate client-certificate client-key managers pause', ''",
      "enroll, 'ca-certificate ca-key client-certificate client-key identity-proof-since managers"
          + " pause', managers",
      "controller, 'ca-certificate client-certificate client-key managers pause', managers"
    })
    void mayReadAndWriteOnlyTheParametersItNeeds(String function, String read, String written) {
      List<Statement> statements = stack.statementsOfFunction("apiarist-demo-" + function);
      assertThat(String.join(" ", parameters(statements, "ssm:GetParameters"))).isEqualTo(read);
      assertThat(String.join(" ", parameters(statements, "ssm:PutParameter"))).isEqualTo(written);
    }

    @ParameterizedTest
    @CsvSource({
      "webhook, kms:Decrypt",
      "alarms, kms:Decrypt",
      "enroll, kms:Decrypt kms:GenerateDataKey",
      "controller, kms:Decrypt",
      "setup, kms:Decrypt kms:Encrypt kms:GenerateDataKey",
      "notify, kms:Decrypt"
    })
    void mayUseTheSecretsKeyOnlyAsNeeded(String function, String expected) {
      StackView rich = Stacks.of(Stacks.RICH);
      List<Statement> statements = rich.statementsOfFunction("apiarist-big-hive-" + function);

      assertThat(String.join(" ", actions(statements, "kms"))).isEqualTo(expected);
      assertThat(statements)
          .filteredOn(statement -> statement.actions().contains("kms:Decrypt"))
          .allSatisfy(
              statement ->
                  assertThat(rich.referenced(statement.json().get("Resource")))
                      .isEqualTo(
                          rich.referenced(rich.only("Custom::ApiaristCluster").at("SecretsKey"))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ssm:GetParameters", "ssm:PutParameter"})
    void mayChangeAllParametersDuringSetup(String action) {
      assertThat(parameters(stack.statementsOfFunction("apiarist-demo-setup"), action))
          .containsExactlyInAnyOrder(
              "alert-token",
              "app-token-keys",
              "ca-certificate",
              "ca-key",
              "client-certificate",
              "client-key",
              "identity-proof-since",
              "managers",
              "webhook-token",
              "webhook-token-previous");
    }

    @Test
    void mayDeleteButNotReadTheTokenOfAnExistingSwarmDuringSetup() {
      List<Statement> statements = stack.statementsOfFunction("apiarist-demo-setup");

      assertThat(parameters(statements, "ssm:DeleteParameters")).contains("join", "ca-key");
      assertThat(parameters(statements, "ssm:GetParameters")).doesNotContain("join");
    }

    @ParameterizedTest
    @CsvSource({
      "webhook, 'SetDesiredCapacity TerminateInstanceInAutoScalingGroup'",
      "alarms, 'SetDesiredCapacity TerminateInstanceInAutoScalingGroup'",
      "enroll, ''",
      "controller, 'CompleteLifecycleAction RecordLifecycleActionHeartbeat SetDesiredCapacity"
          + " SuspendProcesses TerminateInstanceInAutoScalingGroup'",
      "setup, ''"
    })
    void mayChangeGroupsOnlyAsNeeded(String function, String expected) {
      List<Statement> statements = stack.statementsOfFunction("apiarist-demo-" + function);
      assertThat(
              actions(statements, "autoscaling").stream()
                  .map(action -> action.replace("autoscaling:", ""))
                  .filter(action -> !action.startsWith("Describe"))
                  .collect(Collectors.joining(" ")))
          .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
      "webhook, ''",
      "alarms, ''",
      "enroll, ''",
      "controller, 'cloudwatch:DescribeAlarms'",
      "setup, ''"
    })
    void mayReadAlarmsOnlyAsNeeded(String function, String expected) {
      List<Statement> statements = stack.statementsOfFunction("apiarist-demo-" + function);
      assertThat(String.join(" ", actions(statements, "cloudwatch"))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
      "webhook, 'sqs:SendMessage'",
      "alarms, 'sqs:SendMessage'",
      "enroll, 'sqs:SendMessage'",
      "controller, 'sqs:DeleteMessage sqs:GetQueueAttributes sqs:ReceiveMessage sqs:SendMessage'",
      "setup, ''"
    })
    void mayUseQueuesOnlyAsNeeded(String function, String expected) {
      List<Statement> statements = stack.statementsOfFunction("apiarist-demo-" + function);
      assertThat(String.join(" ", actions(statements, "sqs"))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"webhook, true", "alarms, true", "enroll, true", "controller, true"})
    void mayReadInstanceTypesIfItSimulatesTheScheduler(String function, boolean asks) {
      List<Statement> statements = stack.statementsOfFunction("apiarist-demo-" + function);
      assertThat(actions(statements, "ec2").contains("ec2:DescribeInstanceTypes")).isEqualTo(asks);
    }

    @ParameterizedTest
    @CsvSource({
      "webhook, ''",
      "alarms, ''",
      "enroll, ''",
      "controller, 'BatchCheckLayerAvailability BatchGetImage GetAuthorizationToken"
          + " GetDownloadUrlForLayer'",
      "setup, ''"
    })
    void mayPullImagesOnlyIfItRenewsLogins(String function, String expected) {
      List<Statement> statements = stack.statementsOfFunction("apiarist-demo-" + function);
      assertThat(String.join(" ", actions(statements, "ecr")).replace("ecr:", ""))
          .isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"webhook", "alarms", "enroll", "controller"})
    void mayUseOnlyOneTable(String function) {
      assertThat(stack.statementsOfFunction("apiarist-demo-" + function))
          .filteredOn(statement -> statement.sid().equals("Table"))
          .singleElement()
          .satisfies(
              statement ->
                  assertThat(statement.resources())
                      .singleElement()
                      .asString()
                      .endsWith(":table/apiarist-demo\"]]}"));
    }

    @Test
    void mayChangeOnlyTheClustersLoadBalancerIfItIsTheController() {
      StackView shop = Stacks.of(Stacks.INGRESS);

      assertThat(allowed(shop))
          .filteredOn(statement -> statement.actions().toString().contains("Targets"))
          .singleElement()
          .isIn(shop.statementsOfFunction("apiarist-shop-controller"))
          .satisfies(
              statement ->
                  assertThat(Json.write(statement.json().get("Condition")))
                      .isEqualTo(
                          "{\"StringEquals\":{\"aws:ResourceTag/apiarist:cluster\":\"shop\"}}"));
      assertThat(allowed(shop))
          .filteredOn(it -> it.actions().contains("elasticloadbalancing:AddListenerCertificates"))
          .singleElement()
          .satisfies(
              statement ->
                  assertThat(statement.resources())
                      .singleElement()
                      .asString()
                      .contains(":listener/net/apiarist-shop/*"));
      assertThat(allowed(Stacks.rich()))
          .filteredOn(it -> it.toString().contains("elasticloadbalancing"))
          .extracting(Statement::sid)
          .containsExactly("DescribeGroupTargets", "ChangeGroupTargets");
    }

    /** The listeners of the stack have no tag, so nobody can delete them. */
    @Test
    void mayOpenAndClosePortsWithTheClustersTagOnly() {
      StackView shop = Stacks.of(Stacks.PUBLISH);
      List<Statement> added =
          allowed(shop).stream()
              .filter(
                  it ->
                      actions(List.of(it), "elasticloadbalancing").stream()
                          .anyMatch(
                              action ->
                                  action.matches(".*:(Create|Delete|Add|Modify)(?!.*Cert).*")))
              .toList();

      assertThat(added)
          .allSatisfy(
              statement -> {
                assertThat(Json.write(statement.json().get("Condition")))
                    .matches(".*aws:Re(quest|source)Tag/apiarist:cluster\":\"shop\".*");
                assertThat(statement.resources())
                    .allMatch(arn -> arn.matches(".*(/net/apiarist-shop/|:targetgroup/)\\*.*"));
              });
      assertThat(added)
          .extracting(Statement::sid)
          .containsExactlyInAnyOrder(
              "OpenPorts", "TagPorts", "ConfigurePorts", "ClosePorts", "ClosePorts");
      // An update that removes the key changes the role before it deletes what needs the
      // permission.
      Resource policy = shop.only("AWS::IAM::Policy");
      assertThat(policy.statements()).extracting(Statement::sid).contains("ClosePorts");
      assertThat(shop.only("Custom::ApiaristPublishedPorts").dependsOn()).contains(policy.id());
      assertThat(allowed(Stacks.of(Stacks.INGRESS)).toString())
          .doesNotContain("CreateListener", "DeleteListener");
    }

    /** The first manager's lease allows creating a second swarm. */
    @ParameterizedTest
    @ValueSource(strings = {"webhook", "alarms"})
    void cannotAccessTheFirstManagersLeaseIfItHandlesRequests(String function) {
      assertThat(stack.statementsOfFunction("apiarist-demo-" + function))
          .filteredOn(statement -> statement.sid().equals("Table"))
          .singleElement()
          .satisfies(
              statement ->
                  assertThat(Json.write(statement.json().get("Condition")))
                      .isEqualTo(
                          "{\"ForAllValues:StringLike\":{\"dynamodb:LeadingKeys\":"
                              + "[\"journal#*\",\"claim#*\",\"notes#*\",\"lock#capacity#*\"]}}"));
    }

    /** The ARN of a shared subnet contains its owner's account ID. */
    @ParameterizedTest
    @ValueSource(strings = {"webhook", "enroll", "controller"})
    void canUseSubnetsSharedByAnotherAccount(String function) {
      assertThat(stack.statementsOfFunction("apiarist-demo-" + function))
          .filteredOn(Statement::allows)
          .filteredOn(statement -> statement.actions().contains("ec2:CreateNetworkInterface"))
          .singleElement()
          .satisfies(
              statement ->
                  assertThat(statement.resources())
                      .singleElement()
                      .asString()
                      .contains(":ec2:")
                      .endsWith(":*:*/*\"]]}"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"webhook", "alarms", "enroll", "controller"})
    void cannotUseLambdasNetworkPermissionsInItsCode(String function) {
      List<Statement> statements = stack.statementsOfFunction("apiarist-demo-" + function);
      Set<String> granted = actions(statements, "ec2");
      granted.removeAll(
          Set.of(
              "ec2:DescribeInstances",
              "ec2:DescribeInstanceTypes",
              "ec2:DescribeSpotPriceHistory",
              "ec2:GetConsoleOutput"));
      if (function.equals("controller")) {
        granted.removeAll(READS_FOR_TARGETS);
        granted.removeAll(FOR_KEPT_DISKS);
        assertThat(granted.remove("ec2:DescribeInstanceStatus")).isTrue();
      }
      assertThat(statements)
          .filteredOn(statement -> !statement.allows())
          .singleElement()
          .satisfies(
              denial -> {
                assertThat(denial.actions()).containsExactlyInAnyOrderElementsOf(granted);
                assertThat(Json.write(denial.json().get("Condition")))
                    .startsWith("{\"ArnEquals\":{\"lambda:SourceFunctionArn\":")
                    .contains(":function:apiarist-demo-" + function);
              });
    }
  }
}
