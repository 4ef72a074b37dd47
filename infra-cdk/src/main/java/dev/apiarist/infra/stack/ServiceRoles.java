package dev.apiarist.infra.stack;

import dev.apiarist.infra.config.ClusterConfig;
import dev.apiarist.infra.config.ClusterConfig.GroupConfig;
import dev.apiarist.json.Json;
import dev.apiarist.settings.Section;
import dev.apiarist.settings.ServiceRole;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import software.amazon.awscdk.Annotations;
import software.amazon.awscdk.Stack;
import software.amazon.awscdk.services.iam.AccountRootPrincipal;
import software.amazon.awscdk.services.iam.IPrincipal;
import software.amazon.awscdk.services.iam.ManagedPolicy;
import software.amazon.awscdk.services.iam.PolicyDocument;
import software.amazon.awscdk.services.iam.PolicyStatement;
import software.amazon.awscdk.services.iam.Role;
import software.constructs.Construct;

/**
 * The IAM roles of containers. A node needs both sides: its own policy names the role, and the
 * role's trust policy names the node's role.
 */
record ServiceRoles(Construct scope, ClusterConfig config) {
  /**
   * The default. IAM counts no white space
   * (https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_iam-quotas.html).
   */
  private static final int TRUST_POLICY_QUOTA = 2048;

  List<ServiceRole> all() {
    return ServiceRole.readAll(Section.lenient("", config.settings()));
  }

  void create() {
    for (ServiceRole role : all().stream().filter(it -> it.arn().isEmpty()).toList()) {
      Role created =
          Role.Builder.create(scope, "ServiceRole" + role.name())
              .roleName(role.iamName(config.cluster().value()))
              .description("Containers with " + ServiceRole.VARIABLE + "=/" + role.name())
              .assumedBy(nodes(role::isFor))
              .inlinePolicies(PolicyStatements.inline("apiarist", List.of(noParameters())))
              .build();
      for (String arn : role.policies().stream().distinct().toList()) {
        created.addManagedPolicy(ManagedPolicy.fromManagedPolicyArn(created, arn, arn));
      }
      NagExemptions.chosenPolicies(created, role.policies());
      warnOfSize("roles." + role.name() + ": its trust policy", role::isFor);
    }
  }

  /** Only warns, because the account's quota may be higher. */
  private void warnOfSize(String subject, Predicate<String> isIncluded) {
    // The real account is known only at the deployment.
    String account = "arn:aws:iam::123456789012";
    Object statement =
        Json.object(
            "Action",
            "sts:AssumeRole",
            "Effect",
            "Allow",
            "Principal",
            Map.of("AWS", account + ":root"),
            "Condition",
            condition(account, isIncluded));
    int length =
        Json.write(Json.object("Version", "2012-10-17", "Statement", List.of(statement))).length();
    if (length > TRUST_POLICY_QUOTA) {
      Annotations.of(Stack.of(scope))
          .addWarningV2(
              "apiarist:trustPolicyLength",
              "%s has about %d characters, but IAM allows %d by default: list fewer groups in the role, or raise the quota \"Role trust policy length\""
                  .formatted(subject, length, TRUST_POLICY_QUOTA));
    }
  }

  /**
   * Applications read their own parameters by path, so only the paths that lead here are denied.
   */
  private PolicyStatement noParameters() {
    String own =
        new PolicyStatements(Stack.of(scope), new ResourceNames(config.cluster()))
            .parameterArn("*");
    String root = own.substring(0, own.indexOf(":parameter/")) + ":parameter";
    String cluster = "/apiarist/" + config.cluster();
    PolicyStatement denial =
        PolicyStatements.deny("NoParametersOfTheCluster", List.of("ssm:GetParameter*"), own);
    Stream.of("/", "/apiarist", "/apiarist/", cluster)
        .forEach(path -> denial.addResources(root + path));
    return denial;
  }

  /** Returns the permission of a group's nodes. */
  Optional<PolicyStatement> assume(GroupConfig group) {
    return Optional.of(
            all().stream()
                .filter(it -> it.isFor(group.name().value()))
                .map(it -> it.arnIn(account(), config.cluster().value()))
                .distinct()
                .toList())
        .filter(arns -> !arns.isEmpty())
        .map(arns -> PolicyStatements.allow("ServiceRoles", List.of("sts:AssumeRole"), arns));
  }

  /** Returns the trust policy for the user's own roles, if there are any. */
  Optional<String> trustPolicy() {
    List<ServiceRole> own = all().stream().filter(it -> it.arn().isPresent()).toList();
    if (own.isEmpty()) {
      return Optional.empty();
    }
    Predicate<String> hasOwnRole = group -> own.stream().anyMatch(it -> it.isFor(group));
    warnOfSize("roles: the output RoleTrustPolicy", hasOwnRole);
    PolicyStatement trust =
        PolicyStatement.Builder.create()
            .actions(List.of("sts:AssumeRole"))
            .principals(List.of(nodes(hasOwnRole)))
            .build();
    return Optional.of(
        Stack.of(scope)
            .toJsonString(PolicyDocument.Builder.create().statements(List.of(trust)).build()));
  }

  /** Unlike a principal, a condition still matches after the cluster has been created again. */
  private IPrincipal nodes(Predicate<String> isIncluded) {
    return new AccountRootPrincipal().withConditions(condition(account(), isIncluded));
  }

  private Map<String, Object> condition(String account, Predicate<String> isIncluded) {
    ResourceNames names = new ResourceNames(config.cluster());
    List<String> arns =
        Stream.concat(Stream.of(config.managers()), config.groups().stream())
            .filter(it -> isIncluded.test(it.name().value()))
            .map(it -> account + ":role/" + names.nodeRole(it))
            .toList();
    return Map.of("ArnEquals", Map.of("aws:PrincipalArn", arns));
  }

  private String account() {
    return "arn:%s:iam::%s".formatted(Stack.of(scope).getPartition(), Stack.of(scope).getAccount());
  }
}
