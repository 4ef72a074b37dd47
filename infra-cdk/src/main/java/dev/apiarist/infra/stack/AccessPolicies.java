package dev.apiarist.infra.stack;

import dev.apiarist.cluster.Node;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import software.amazon.awscdk.ArnComponents;
import software.amazon.awscdk.Stack;
import software.amazon.awscdk.services.iam.ManagedPolicy;
import software.amazon.awscdk.services.iam.PolicyStatement;
import software.constructs.Construct;

/** The policies for people and pipelines. No role of the stack has them. */
final class AccessPolicies {
  private static final String DOCUMENT_CHECK = "ssm:SessionDocumentAccessCheck";

  private AccessPolicies() {}

  /** Reaches the managers, which equals root on the swarm. */
  static ManagedPolicy deploy(Construct scope, ResourceNames resourceNames) {
    ManagedPolicy policy =
        ManagedPolicy.Builder.create(scope, "DeployPolicy")
            .managedPolicyName(resourceNames.prefixed("deploy"))
            .description("docker commands on the managers of " + resourceNames.cluster())
            .statements(List.of(findManagers(), findKeptDisks()))
            .build();
    NagExemptions.deployPolicy(policy);
    allowSsh(policy, Node.Role.MANAGER, resourceNames);
    return policy;
  }

  /** Reaches the workers, for {@code ./apiarist exec}. It equals root on them. */
  static ManagedPolicy exec(Construct scope, ResourceNames resourceNames) {
    ManagedPolicy policy =
        ManagedPolicy.Builder.create(scope, "ExecPolicy")
            .managedPolicyName(resourceNames.prefixed("exec"))
            .description("docker commands on the workers of " + resourceNames.cluster())
            .build();
    allowSsh(policy, Node.Role.WORKER, resourceNames);
    return policy;
  }

  /**
   * Allows {@code status}, {@code doctor}, {@code journal} and the console, with the alert token.
   * The key also protects the other secrets and the backups, which have other contexts:
   * https://docs.aws.amazon.com/kms/latest/developerguide/services-parameter-store.html
   */
  static ManagedPolicy onCall(Construct scope, ResourceNames resourceNames, String secretsKey) {
    Stack stack = Stack.of(scope);
    PolicyStatements statements = new PolicyStatements(stack, resourceNames);
    String token = "alert-token";
    ManagedPolicy policy =
        ManagedPolicy.Builder.create(scope, "OnCallPolicy")
            .managedPolicyName(resourceNames.prefixed("on-call"))
            .description("status, doctor, journal and console for " + resourceNames.cluster())
            .statements(
                List.of(
                    PolicyStatements.allow(
                        "ReadOutputs",
                        List.of("cloudformation:DescribeStacks"),
                        List.of(stack.getStackId())),
                    statements.readParameters(List.of(token)),
                    statements.decryptParameter("DecryptToken", secretsKey, token),
                    PolicyStatements.allow(
                        "CheckMail",
                        List.of("sns:GetTopicAttributes"),
                        List.of(statements.arn("sns", resourceNames.mail()))),
                    PolicyStatements.allowEverywhere(
                        "CheckImages", "ec2:DescribeImages", "ec2:DescribeInstances")))
            .build();
    NagExemptions.onCallPolicy(policy);
    return policy;
  }

  private static void allowSsh(ManagedPolicy policy, Node.Role role, ResourceNames resourceNames) {
    Stack stack = Stack.of(policy);
    String instances = stack.formatArn(arn("ec2", "instance", "*").build());
    String sessions = stack.formatArn(arn("ssm", "session", "*").build());
    policy.addStatements(
        sendKey(instances, role, resourceNames),
        startSession(instances, role, resourceNames),
        useSshOnly(stack),
        openChannel(sessions),
        ownSessions(sessions));
    NagExemptions.sshPolicy(policy);
  }

  private static PolicyStatement findManagers() {
    return PolicyStatements.allowEverywhere(
        "FindManagers", "autoscaling:DescribeAutoScalingGroups");
  }

  /** Lets a deployment refuse to start a service whose files are on a kept disk. */
  private static PolicyStatement findKeptDisks() {
    return PolicyStatements.allowEverywhere("FindKeptDisks", "ec2:DescribeVolumes");
  }

  /**
   * https://docs.aws.amazon.com/AWSEC2/latest/UserGuide/ec2-instance-connect-configure-IAM-role.html
   */
  private static PolicyStatement sendKey(
      String instances, Node.Role role, ResourceNames resourceNames) {
    Map<String, Object> conditions = tags("aws:ResourceTag/", role, resourceNames);
    conditions.put("ec2:osuser", "swarm");
    return PolicyStatements.allowTagged(
        "SendKey",
        List.of("ec2-instance-connect:SendSSHPublicKey"),
        List.of(instances),
        conditions);
  }

  /**
   * A session that names no document is a shell with sudo. The check refuses it, as the policy does
   * not allow that document:
   * https://docs.aws.amazon.com/systems-manager/latest/userguide/getting-started-default-session-document.html
   */
  private static PolicyStatement startSession(
      String instances, Node.Role role, ResourceNames resourceNames) {
    PolicyStatement statement =
        PolicyStatements.allow("StartSession", List.of("ssm:StartSession"), List.of(instances));
    statement.addCondition("StringEquals", tags("ssm:resourceTag/", role, resourceNames));
    statement.addCondition("BoolIfExists", Map.of(DOCUMENT_CHECK, "true"));
    return statement;
  }

  /** The document is AWS's own, so its ARN has no account. */
  private static PolicyStatement useSshOnly(Stack stack) {
    return PolicyStatements.allow(
        "UseSshOnly",
        List.of("ssm:StartSession"),
        List.of(
            stack.formatArn(arn("ssm", "document", "AWS-StartSSHSession").account("").build())));
  }

  /**
   * Newer Session Manager plugins sign this call:
   * https://docs.aws.amazon.com/systems-manager/latest/userguide/getting-started-restrict-access-quickstart.html
   * AWS's example admits sessions whose ID begins with {@code aws:userid}. Those of an assumed role
   * begin with the role session's name.
   */
  private static PolicyStatement openChannel(String sessions) {
    return PolicyStatements.allow(
        "OpenChannel", List.of("ssmmessages:OpenDataChannel"), List.of(sessions));
  }

  /**
   * The plugin resumes a session whenever its WebSocket closes, which happens about hourly. Despite
   * its name, the tag has the caller's ID: that of a user, or {@code ROLE_ID:SESSION_NAME}. A
   * trailing wildcard would give {@code ann} the sessions of {@code anna}.
   * https://docs.aws.amazon.com/systems-manager/latest/userguide/getting-started-restrict-access-examples.html#restrict-access-example-user-sessions-tags
   */
  private static PolicyStatement ownSessions(String sessions) {
    PolicyStatement statement =
        PolicyStatements.allow(
            "OwnSessions", List.of("ssm:ResumeSession", "ssm:TerminateSession"), List.of(sessions));
    statement.addCondition(
        "StringEquals", Map.of("ssm:resourceTag/aws:ssmmessages:session-id", "${aws:userid}"));
    return statement;
  }

  private static Map<String, Object> tags(
      String prefix, Node.Role role, ResourceNames resourceNames) {
    Map<String, Object> tags = new LinkedHashMap<>();
    tags.put(prefix + "apiarist:cluster", resourceNames.cluster().value());
    tags.put(prefix + "apiarist:role", role.word());
    return tags;
  }

  private static ArnComponents.Builder arn(String service, String resource, String name) {
    return ArnComponents.builder().service(service).resource(resource).resourceName(name);
  }
}
