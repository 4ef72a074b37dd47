package dev.apiarist.infra.stack;

import dev.apiarist.infra.config.ClusterConfig.GroupConfig;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import software.amazon.awscdk.Stack;
import software.amazon.awscdk.services.iam.CfnInstanceProfile;
import software.amazon.awscdk.services.iam.ManagedPolicy;
import software.amazon.awscdk.services.iam.PolicyStatement;
import software.amazon.awscdk.services.iam.Role;
import software.amazon.awscdk.services.iam.ServicePrincipal;
import software.amazon.awscdk.services.lambda.IFunction;
import software.amazon.awscdk.services.logs.LogGroup;
import software.constructs.Construct;

/**
 * The IAM roles of nodes, one for each group. They allow calls to {@code enroll}, Session Manager,
 * pulling images from the account's ECR, writing logs, reporting the node's use, the roles of its
 * containers, and the group's configured policies. AWS's policy AmazonSSMManagedInstanceCore is not
 * attached, because it allows reading every parameter in the account, including the CA's key and
 * the webhook token (docs/adr/0040-node-roles.md).
 */
final class NodeRoles extends Construct {
  private final Map<String, CfnInstanceProfile> profiles = new HashMap<>();
  private final List<String> arns = new ArrayList<>();
  private final PolicyStatement writeLogs;
  private final boolean measuresUsage;
  private final ServiceRoles serviceRoles;

  /**
   * @param logs the log groups that nodes may write to
   */
  NodeRoles(
      Construct scope,
      ResourceNames resourceNames,
      IFunction enroll,
      List<LogGroup> logs,
      List<GroupConfig> groups,
      boolean measuresUsage,
      ServiceRoles serviceRoles) {
    super(scope, "NodeRoles");
    this.measuresUsage = measuresUsage;
    this.serviceRoles = serviceRoles;
    PolicyStatements policyStatements = new PolicyStatements(Stack.of(this), resourceNames);
    writeLogs = PolicyStatements.writeLogs(logs.stream().map(LogGroup::getLogGroupArn).toList());
    for (GroupConfig group : groups) {
      Role role = role(resourceNames, group, policyStatements, enroll);
      arns.add(role.getRoleArn());
      profiles.put(
          group.name().value(),
          CfnInstanceProfile.Builder.create(this, group.roleNameSuffix() + "-profile")
              .instanceProfileName(resourceNames.nodeRole(group))
              .roles(List.of(role.getRoleName()))
              .build());
    }
  }

  CfnInstanceProfile profile(GroupConfig group) {
    return Objects.requireNonNull(profiles.get(group.name().value()));
  }

  /** The ARNs of the roles, in the order of the groups. */
  List<String> arns() {
    return arns;
  }

  private Role role(
      ResourceNames resourceNames,
      GroupConfig group,
      PolicyStatements policyStatements,
      IFunction enroll) {
    List<PolicyStatement> statements =
        new ArrayList<>(
            List.of(
                enrollUrl(enroll),
                enrollThroughUrl(enroll),
                sessionManager(),
                PolicyStatements.registryLogin(),
                policyStatements.pullImages(),
                writeLogs));
    if (measuresUsage) {
      statements.add(UsageTable.writeOwnItem(policyStatements));
    }
    serviceRoles.assume(group).ifPresent(statements::add);
    statements.addAll(noParameters(policyStatements));
    Role role =
        Role.Builder.create(this, group.roleNameSuffix())
            .roleName(resourceNames.nodeRole(group))
            .description("Nodes of " + resourceNames.group(group.name().value()))
            .managedPolicies(
                group.access().policies().stream()
                    .map(
                        arn ->
                            ManagedPolicy.fromManagedPolicyArn(
                                this, group.name().value() + arn, arn))
                    .toList())
            .assumedBy(new ServicePrincipal("ec2.amazonaws.com"))
            .inlinePolicies(PolicyStatements.inline("apiarist", statements))
            .build();
    NagExemptions.nodeRole(role, group.access().policies());
    return role;
  }

  private static PolicyStatement enrollUrl(IFunction enroll) {
    return PolicyStatements.onlyIf(
        PolicyStatements.allow(
            "EnrollUrl", List.of("lambda:InvokeFunctionUrl"), List.of(enroll.getFunctionArn())),
        "StringEquals",
        Map.of("lambda:FunctionUrlAuthType", "AWS_IAM"));
  }

  /**
   * Allows invocations through the Function URL, which needs both permissions. Without the
   * condition, a node could invoke the function directly with a forged caller identity.
   */
  private static PolicyStatement enrollThroughUrl(IFunction enroll) {
    return PolicyStatements.onlyIf(
        PolicyStatements.allow(
            "EnrollThroughUrlOnly",
            List.of("lambda:InvokeFunction"),
            List.of(enroll.getFunctionArn())),
        "Bool",
        Map.of("lambda:InvokedViaFunctionUrl", "true"));
  }

  /** Allows the SSM agent's connections. These actions do not support resources. */
  private static PolicyStatement sessionManager() {
    return PolicyStatements.allowEverywhere(
        "SessionManager",
        "ssm:UpdateInstanceInformation",
        "ssmmessages:CreateControlChannel",
        "ssmmessages:CreateDataChannel",
        "ssmmessages:OpenControlChannel",
        "ssmmessages:OpenDataChannel");
  }

  /**
   * Denies reading the cluster's parameters, even if the role gets a policy that allows it. A
   * denial for a parameter does not apply to requests for a parent path, so these are denied too.
   */
  static List<PolicyStatement> noParameters(PolicyStatements policyStatements) {
    return List.of(
        PolicyStatements.deny(
            "NoParametersOfTheCluster",
            List.of("ssm:GetParameter", "ssm:GetParameterHistory", "ssm:GetParameters"),
            policyStatements.parameterArn("*")),
        PolicyStatements.deny("NoParametersByPath", List.of("ssm:GetParametersByPath"), "*"));
  }
}
