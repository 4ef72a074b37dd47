package dev.apiarist.infra.stack;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ServiceRolesStackTest {
  private static final String CLUSTER = "cluster: hive\ngroups: {web: {max: 2}, batch: {max: 2}}\n";
  private static final String ORDERS =
      "roles:\n  orders: {groups: [web], policies: ['arn:aws:iam::aws:policy/AmazonSQSFullAccess']}\n";

  private final StackView one = Stacks.of(CLUSTER + ORDERS);

  @Test
  void bothSidesNameOnlyTheRolesGroups() {
    StackView.Resource role = one.named("AWS::IAM::Role", "RoleName", "apiarist.hive.orders");

    assertThat(role.json("ManagedPolicyArns")).contains("AmazonSQSFullAccess");
    assertThat(role.json("Policies")).contains("Deny", ":parameter/apiarist/hive/*");
    assertThat(role.json("AssumeRolePolicyDocument"))
        .contains("aws:PrincipalArn", "apiarist-hive-worker-web")
        .doesNotContain("batch", "manager");
    assertThat(policiesOf("worker-web")).contains("role/apiarist.hive.orders");
    assertThat(policiesOf("worker-batch") + policiesOf("manager")).doesNotContain("sts:AssumeRole");
  }

  @Test
  void onlyTheFirstRoleNeedsNewWorkers() {
    StackView none = Stacks.of(CLUSTER);
    StackView two = Stacks.of(CLUSTER + ORDERS + "  reports: {groups: [batch]}\n");

    assertThat(machine(one, "batch"))
        .isNotEqualTo(machine(none, "batch"))
        .isEqualTo(machine(two, "batch"));
    assertThat(machine(one, "managers")).isEqualTo(machine(none, "managers"));
  }

  private String policiesOf(String nodes) {
    return one.named("AWS::IAM::Role", "RoleName", "apiarist-hive-" + nodes).json("Policies");
  }

  private static String machine(StackView stack, String group) {
    return stack.launchTemplate("apiarist-hive-" + group).json("LaunchTemplateData");
  }
}
