package dev.apiarist.infra;

import dev.apiarist.infra.config.ClusterConfig;
import dev.apiarist.infra.config.ClusterConfig.GroupConfig;
import dev.apiarist.infra.config.ConfigException;
import dev.apiarist.infra.config.IngressConfig;
import dev.apiarist.infra.config.NodeAccess;
import dev.apiarist.json.Json;
import dev.apiarist.node.ExistingSwarm;
import dev.apiarist.settings.Section;
import dev.apiarist.settings.ServiceRole;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Compares a cluster's lists with AWS's limits. A quota that an account can raise gives a warning.
 * Any other limit throws a {@link ConfigException}.
 */
public record AwsLimits(Consumer<String> warnings) {
  /** https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_iam-quotas.html */
  private static final int POLICIES_QUOTA = 10;

  private static final int MAX_INLINE_CHARACTERS = 10_240;

  /** https://docs.aws.amazon.com/vpc/latest/userguide/amazon-vpc-limits.html */
  private static final int SECURITY_GROUPS_QUOTA = 5;

  private static final int MAX_SECURITY_GROUPS = 16;
  private static final int RULES_QUOTA = 60;

  /** The quota of rules, multiplied by that of security groups, cannot exceed this. */
  private static final int MAX_RULES = 1000;

  /** The managers' security group always has these rules for the cluster itself. */
  private static final int OWN_MANAGER_RULES = 11;

  private static final int RULES_PER_EXISTING_GROUP = 5;

  /** https://docs.aws.amazon.com/autoscaling/ec2/userguide/ec2-auto-scaling-quotas.html */
  private static final int MAX_TARGET_GROUPS = 50;

  /** The shortest values. Other references count as empty, so a policy is at least that long. */
  private static final Map<String, String> PSEUDO_PARAMETERS =
      Map.of("AWS::AccountId", "123456789012", "AWS::Partition", "aws", "AWS::Region", "us-east-1");

  /** Stands for the ARN of a resource, in an estimate. */
  private static final String USUAL_REFERENCE = "x".repeat(80);

  /** Checks the limits that need no template. */
  public void checkLists(ClusterConfig config) {
    check("managers", config.managers().access());
    for (GroupConfig group : config.groups()) {
      check("groups." + group.name(), group.access());
    }
    for (ServiceRole role : ServiceRole.readAll(Section.lenient("", config.settings()))) {
      checkPolicies("roles." + role.name(), role.policies().stream().distinct().toList());
    }
    config.ingress().ifPresent(this::checkClients);
    config.existingSwarm().ifPresent(this::checkExistingGroups);
  }

  private void checkClients(IngressConfig ingress) {
    int blocks = ingress.from().size();
    int rules = blocks * ingress.rulesPerBlock();
    checkRules(
        rules,
        "ingress.from: %d blocks need %d rules, %d each (one for each port and protocol, and one for ICMP)"
            .formatted(blocks, rules, ingress.rulesPerBlock()));
  }

  private void checkExistingGroups(ExistingSwarm swarm) {
    int groups = swarm.securityGroups().size();
    int rules = OWN_MANAGER_RULES + groups * RULES_PER_EXISTING_GROUP;
    checkRules(
        rules,
        "swarm.securityGroups: with %d entries, the managers need at least %d rules (%d for each, and %d of their own)"
            .formatted(groups, rules, RULES_PER_EXISTING_GROUP, OWN_MANAGER_RULES));
  }

  private void checkRules(int rules, String need) {
    if (rules > MAX_RULES) {
      throw new ConfigException(
          "%s, but a security group has at most %d: list fewer".formatted(need, MAX_RULES));
    }
    if (rules > RULES_QUOTA) {
      warnings.accept(
          "%s, but a security group has %d by default: list fewer, or raise the quota \"Inbound or outbound rules per security group\""
              .formatted(need, RULES_QUOTA));
    }
  }

  private void check(String group, NodeAccess access) {
    if (access.targetGroups().size() > MAX_TARGET_GROUPS) {
      throw new ConfigException(
          "%s.targetGroups: has %d entries, but Auto Scaling allows at most %d: list fewer"
              .formatted(group, access.targetGroups().size(), MAX_TARGET_GROUPS));
    }
    int securityGroups = access.securityGroups().size() + 1;
    String count =
        "%s.securityGroups: a node has %d with the cluster's own, but EC2 allows"
            .formatted(group, securityGroups);
    if (securityGroups > MAX_SECURITY_GROUPS) {
      throw new ConfigException("%s at most %d: list fewer".formatted(count, MAX_SECURITY_GROUPS));
    }
    if (securityGroups > SECURITY_GROUPS_QUOTA) {
      warnings.accept(
          "%s %d by default: list fewer, or raise the quota \"Security groups per network interface\""
              .formatted(count, SECURITY_GROUPS_QUOTA));
    }
    checkPolicies(group, access.policies());
  }

  private void checkPolicies(String owner, List<String> policies) {
    if (policies.size() > POLICIES_QUOTA) {
      warnings.accept(
          "%s.policies: has %d entries, but IAM may allow only %d: list fewer, or check the quota \"Managed policies per role\""
              .formatted(owner, policies.size(), POLICIES_QUOTA));
    }
  }

  /** Checks the policies inside each role of a template. They grow with the key {@code roles}. */
  void checkRoles(Map<String, @Nullable Object> resources) {
    resources.forEach(
        (id, resource) -> {
          if (Json.textAt(resource, "", "Type").equals("AWS::IAM::Role")) {
            checkRole(id, Json.objectAt(resource, "Properties"));
          }
        });
  }

  private void checkRole(String id, Map<String, @Nullable Object> role) {
    int estimate = inlineLength(role, USUAL_REFERENCE);
    if (estimate <= MAX_INLINE_CHARACTERS) {
      return;
    }
    String text =
        "the IAM role %s has about %d characters of inline policy, but IAM allows at most %d: define fewer roles, or give each only the groups that need it"
            .formatted(
                role.get("RoleName") instanceof String name ? name : id,
                estimate,
                MAX_INLINE_CHARACTERS);
    if (inlineLength(role, "") > MAX_INLINE_CHARACTERS) {
      throw new ConfigException(text);
    }
    warnings.accept(text);
  }

  /** IAM does not count white space. */
  private static int inlineLength(Map<String, @Nullable Object> role, String reference) {
    return Json.listAt(role, "Policies").stream()
        .map(it -> Json.write(resolve(Json.at(it, "PolicyDocument"), reference)))
        .mapToInt(it -> it.replaceAll("\\s", "").length())
        .sum();
  }

  /** Replaces CloudFormation's functions with texts. */
  private static @Nullable Object resolve(@Nullable Object tree, String reference) {
    if (tree instanceof List<?> items) {
      return items.stream().map(it -> resolve(it, reference)).toList();
    }
    if (!(tree instanceof Map<?, ?>)) {
      return tree;
    }
    Map<String, @Nullable Object> members = Json.objectAt(tree);
    if (members.containsKey("Fn::Join")) {
      List<@Nullable Object> join = Json.listAt(tree, "Fn::Join");
      return String.join(
          String.valueOf(join.getFirst()), Json.textsAt(resolve(join.getLast(), reference)));
    }
    if (members.keySet().stream().anyMatch(it -> it.equals("Ref") || it.startsWith("Fn::"))) {
      return PSEUDO_PARAMETERS.getOrDefault(Json.textAt(tree, "", "Ref"), reference);
    }
    Map<String, @Nullable Object> resolved = Json.object();
    members.forEach((name, value) -> resolved.put(name, resolve(value, reference)));
    return resolved;
  }
}
