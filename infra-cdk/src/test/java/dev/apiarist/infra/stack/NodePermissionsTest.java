package dev.apiarist.infra.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.infra.stack.StackView.Resource;
import dev.apiarist.infra.stack.StackView.Statement;
import dev.apiarist.json.Json;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the permissions of instances in AWS. */
class NodePermissionsTest {
  private final StackView stack = Stacks.example();

  @ParameterizedTest
  @ValueSource(strings = {"manager", "worker-web"})
  void mayOnlyEnrollOpenASessionPullImagesWriteLogsAndReportItsUse(String role) {
    assertThat(stack.statementsOfRole("apiarist-demo-" + role))
        .filteredOn(Statement::allows)
        .flatMap(Statement::actions)
        .containsExactlyInAnyOrder(
            "lambda:InvokeFunctionUrl",
            "lambda:InvokeFunction",
            "ecr:GetAuthorizationToken",
            "ecr:BatchCheckLayerAvailability",
            "ecr:BatchGetImage",
            "ecr:GetDownloadUrlForLayer",
            "logs:CreateLogStream",
            "logs:PutLogEvents",
            "dynamodb:PutItem",
            "ssm:UpdateInstanceInformation",
            "ssmmessages:CreateControlChannel",
            "ssmmessages:CreateDataChannel",
            "ssmmessages:OpenControlChannel",
            "ssmmessages:OpenDataChannel");
  }

  @Test
  void mayPullImagesOnlyFromTheAccountsRegistry() {
    assertThat(stack.statementsOfRole("apiarist-demo-worker-web"))
        .filteredOn(statement -> statement.actions().contains("ecr:BatchGetImage"))
        .singleElement()
        .satisfies(
            statement ->
                assertThat(statement.resources())
                    .containsExactly(
                        "{\"Fn::Join\":[\"\",[\"arn:\",{\"Ref\":\"AWS::Partition\"},\":ecr:\","
                            + "{\"Ref\":\"AWS::Region\"},\":\",{\"Ref\":\"AWS::AccountId\"},"
                            + "\":repository/*\"]]}"));
  }

  @Test
  void mayWriteOnlyToTheLogGroupsOfNodesAndContainers() {
    assertThat(stack.statementsOfRole("apiarist-demo-worker-web"))
        .filteredOn(statement -> statement.actions().contains("logs:PutLogEvents"))
        .singleElement()
        .satisfies(
            statement ->
                assertThat(Json.listAt(statement.json(), "Resource"))
                    .extracting(arn -> stack.referenced(arn).at("LogGroupName"))
                    .containsExactly("/apiarist/demo/nodes", "/apiarist/demo/containers"));
  }

  @Test
  void hasOnlyThePoliciesOfItsGroup() {
    StackView rich = Stacks.rich();
    assertThat(role(rich, "worker-web").list("ManagedPolicyArns"))
        .isEqualTo(List.of("arn:aws:iam::aws:policy/AmazonS3ReadOnlyAccess"));
    assertThat(role(rich, "worker-gpu").at("ManagedPolicyArns")).isNull();
    assertThat(role(rich, "manager").at("ManagedPolicyArns")).isNull();
  }

  private static Resource role(StackView stack, String role) {
    return stack.named("AWS::IAM::Role", "RoleName", "apiarist-big-hive-" + role);
  }

  @ParameterizedTest
  @ValueSource(strings = {"manager", "worker-web"})
  void cannotInvokeEnrollDirectlyWithAForgedIdentity(String role) {
    List<Statement> statements = stack.statementsOfRole("apiarist-demo-" + role);
    Resource enroll = stack.function("apiarist-demo-enroll");
    assertThat(statements)
        .filteredOn(statement -> statement.actions().contains("lambda:InvokeFunction"))
        .singleElement()
        .satisfies(
            statement -> {
              assertThat(Json.write(statement.json().get("Condition")))
                  .isEqualTo("{\"Bool\":{\"lambda:InvokedViaFunctionUrl\":\"true\"}}");
              assertThat(stack.referenced(statement.json().get("Resource"))).isEqualTo(enroll);
            });
    assertThat(statements)
        .filteredOn(statement -> statement.actions().contains("lambda:InvokeFunctionUrl"))
        .singleElement()
        .satisfies(
            statement -> {
              assertThat(Json.write(statement.json().get("Condition")))
                  .isEqualTo("{\"StringEquals\":{\"lambda:FunctionUrlAuthType\":\"AWS_IAM\"}}");
              assertThat(stack.referenced(statement.json().get("Resource"))).isEqualTo(enroll);
            });
  }

  @ParameterizedTest
  @ValueSource(strings = {"manager", "worker-web"})
  void cannotReadSecretsEvenWithABroaderPolicy(String role) {
    List<Statement> denials =
        stack.statementsOfRole("apiarist-demo-" + role).stream()
            .filter(statement -> !statement.allows())
            .toList();
    assertThat(denials)
        .filteredOn(denial -> denial.resources().getFirst().contains("parameter/apiarist/demo/*"))
        .flatMap(Statement::actions)
        .containsExactlyInAnyOrder(
            "ssm:GetParameter", "ssm:GetParameterHistory", "ssm:GetParameters");
    assertThat(denials)
        .filteredOn(denial -> denial.resources().equals(List.of("*")))
        .flatMap(Statement::actions)
        .containsExactly("ssm:GetParametersByPath");
  }

  @ParameterizedTest
  @ValueSource(strings = {"manager", "worker-web"})
  void hasTheProfileThatEnrollExpects(String role) {
    Resource profile =
        stack.named("AWS::IAM::InstanceProfile", "InstanceProfileName", "apiarist-demo-" + role);
    assertThat(stack.referenced(profile.list("Roles").getFirst()).at("RoleName"))
        .isEqualTo("apiarist-demo-" + role);
  }
}
