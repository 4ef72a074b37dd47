package dev.apiarist.infra.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.infra.stack.StackView.Resource;
import dev.apiarist.infra.stack.StackView.Statement;
import dev.apiarist.json.Json;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The policies for docker commands from outside (docs/access.md). */
class AccessPoliciesTest {
  private static final String MANAGERS =
      "\"%1$sapiarist:cluster\":\"demo\",\"%1$sapiarist:role\":\"manager\"";

  private final StackView stack = Stacks.example();
  private final Resource policy = output("DeployPolicyArn");

  @Test
  void allowsExactlyWhatADeploymentTakes() {
    assertThat(policy.at("ManagedPolicyName")).isEqualTo("apiarist-demo-deploy");
    assertThat(policy.statements().stream().map(AccessPoliciesTest::describe))
        .containsExactly(
            "autoscaling:DescribeAutoScalingGroups on * if null",
            "ec2:DescribeVolumes on * if null",
            "ec2-instance-connect:SendSSHPublicKey on"
                + " arn:AWS::Partition:ec2:AWS::Region:AWS::AccountId:instance/* if"
                + " {\"StringEquals\":{"
                + MANAGERS.formatted("aws:ResourceTag/")
                + ",\"ec2:osuser\":\"swarm\"}}",
            "ssm:StartSession on arn:AWS::Partition:ec2:AWS::Region:AWS::AccountId:instance/* if"
                + " {\"StringEquals\":{"
                + MANAGERS.formatted("ssm:resourceTag/")
                + "},\"BoolIfExists\":{\"ssm:SessionDocumentAccessCheck\":\"true\"}}",
            "ssm:StartSession on arn:AWS::Partition:ssm:AWS::Region::document/AWS-StartSSHSession"
                + " if null",
            "ssmmessages:OpenDataChannel on"
                + " arn:AWS::Partition:ssm:AWS::Region:AWS::AccountId:session/* if null",
            "ssm:ResumeSession ssm:TerminateSession on"
                + " arn:AWS::Partition:ssm:AWS::Region:AWS::AccountId:session/* if"
                + " {\"StringEquals\":"
                + "{\"ssm:resourceTag/aws:ssmmessages:session-id\":\"${aws:userid}\"}}");
  }

  @Test
  void allowsTheSameConnectionToWorkersInASecondPolicy() {
    Resource exec = output("ExecPolicyArn");

    assertThat(exec.at("ManagedPolicyName")).isEqualTo("apiarist-demo-exec");
    assertThat(exec.statements().stream().map(AccessPoliciesTest::describe))
        .containsExactlyElementsOf(
            policy.statements().stream()
                .filter(it -> !it.sid().startsWith("Find"))
                .map(it -> describe(it).replace("manager", "worker"))
                .toList());
  }

  @Test
  void belongToNobodyUntilTheOwnerAttachesThem() {
    assertThat(stack.all("AWS::IAM::ManagedPolicy"))
        .filteredOn(it -> !it.id().contains("KeepDisks"))
        .containsExactlyInAnyOrder(policy, output("ExecPolicyArn"), output("OnCallPolicyArn"))
        .allSatisfy(
            it ->
                assertThat(List.of("Roles", "Users", "Groups"))
                    .allMatch(key -> it.at(key) == null));
  }

  private Resource output(String name) {
    return stack.referenced(Json.at(stack.section("Outputs"), name, "Value"));
  }

  private static String describe(Statement statement) {
    assertThat(statement.allows()).isTrue();
    return String.join(" ", statement.actions())
        + " on "
        + String.join(" ", statement.resources())
            .replaceAll("\\{\"Fn::Join\":\\[\"\",\\[|]]}|\\{\"Ref\":\"|\"}|[\",]", "")
        + " if "
        + Json.write(statement.json().get("Condition"));
  }
}
