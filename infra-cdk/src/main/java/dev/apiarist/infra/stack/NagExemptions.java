package dev.apiarist.infra.stack;

import io.github.cdklabs.cdknag.NagPackSuppression;
import io.github.cdklabs.cdknag.NagSuppressions;
import io.github.cdklabs.cdknag.RegexAppliesTo;
import java.util.List;
import software.amazon.awscdk.Acknowledgment;
import software.amazon.awscdk.Validations;
import software.constructs.Construct;
import software.constructs.IConstruct;

/**
 * Suppresses findings of cdk-nag's AwsSolutions pack and of CDK's template validation, with
 * reasons. Each suppression names an exact wildcard, so that new wildcards are still reported.
 */
final class NagExemptions {
  private static final String WILDCARD = "AwsSolutions-IAM5";

  private NagExemptions() {}

  /** For a function's role. */
  static void functionRole(Construct role) {
    suppress(
        role,
        wildcard(
            "/^Resource::\\*$/g",
            "Describe calls, reads of metrics, Lambda's reads of network interfaces and the login to ECR do not"
                + " support resources."),
        anyRepository(),
        wildcard(
            "/^Resource::arn:.*:log-group:/aws/lambda/apiarist-[a-z0-9-]+:\\*$/g",
            "The wildcard matches the log streams of the function's own log group."),
        wildcard(
            "/^Resource::arn:.*:table/apiarist-[a-z0-9-]+/stream/\\*$/g",
            "A stream's name is its creation time; the wildcard matches only streams of the"
                + " cluster's own table."),
        wildcard(
            "/^Resource::arn:.*:autoScalingGroup:\\*:autoScalingGroupName/apiarist-[a-z0-9-]+-\\*$/g",
            "A group's ARN contains a random identifier; the statement's condition limits it"
                + " to groups with the cluster's tag."),
        wildcard(
            "/^Resource::<FunctionsBackups[0-9A-F]+.Arn>/\\*$/g",
            "The wildcard matches the backups in the cluster's own bucket."),
        wildcard(
            "/^Resource::arn:.*:ec2:.*:instance/\\*$/g",
            "Instances come and go; the statement's condition limits it to those with the cluster's"
                + " tag."),
        wildcard(
            "/^Resource::arn:.*:ec2:.*:volume/\\*$/g",
            "Disks come and go with their instances; the statement's condition limits it to those with the cluster's tag."),
        wildcard(
            "/^Resource::arn:.*:elasticloadbalancing:.*:targetgroup/\\*$/g",
            "A target group's name is generated; the statement's condition limits it to groups"
                + " with the cluster's tag."),
        wildcard(
            "/^Resource::arn:.*:elasticloadbalancing:.*:listener/net/apiarist-[a-z0-9-]+/\\*$/g",
            "The ARNs of the load balancer's listeners contain random identifiers."),
        wildcard(
            "/^Resource::arn:<AWS::Partition>:ec2:<AWS::Region>:\\*:\\*/\\*$/g",
            "Lambda manages interfaces that do not exist yet; another statement denies these"
                + " calls to the function's code."));
  }

  static void usageTable(IConstruct table) {
    suppress(
        table,
        rule(
            "AwsSolutions-DDB3",
            "The nodes replace all items twice a minute, so there is nothing to recover."));
  }

  /** For the role of a function that opens ports at the load balancer. */
  static void openPorts(IConstruct role) {
    suppress(
        role,
        wildcard(
            "/^Resource::arn:.*:elasticloadbalancing:.*:loadbalancer/net/apiarist-[a-z0-9-]+/\\*$/g",
            "The ARN of the load balancer contains a random identifier."));
  }

  /** For the role of the function that moves block volumes. */
  static void moveVolumes(IConstruct role) {
    useTaggedVolumes(role);
    suppress(
        role,
        wildcard(
            "/^Resource::arn:.*:ssm:.*:parameter/apiarist/[a-z0-9-]+/volumes/\\*$/g",
            "Each volume has a parameter."));
    suppress(
        role,
        wildcard(
            "/^Resource::arn:.*:kms:.*:key/\\*$/g",
            "The account's default key for EBS can change; the statement's condition limits it to"
                + " calls by EC2."));
  }

  private static void useTaggedVolumes(IConstruct role) {
    suppress(
        role,
        wildcard(
            "/^Resource::arn:.*:ec2:.*:(volume|snapshot)/\\*$/g",
            "Volumes come and go; the statements' conditions limit them to those with the"
                + " cluster's tag."));
  }

  /** For the role of Data Lifecycle Manager. */
  static void snapshotRole(Construct role) {
    useTaggedVolumes(role);
    suppress(role, wildcard("/^Resource::\\*$/g", "Describe calls do not support resources."));
  }

  /** For a node's role. */
  static void nodeRole(Construct role, List<String> policies) {
    suppress(
        role,
        wildcard(
            "/^Resource::\\*$/g",
            "The actions of Session Manager and the login to ECR do not support resources."),
        anyRepository());
    chosenPolicies(role, policies);
  }

  static void chosenPolicies(Construct role, List<String> policies) {
    if (!policies.isEmpty()) {
      suppress(
          role,
          rule(
              "AwsSolutions-IAM4",
              "The cluster's owner has selected these policies in the configuration."));
    }
  }

  /** For the role of instances that build images. */
  static void imageRole(Construct role) {
    suppress(
        role,
        rule(
            "AwsSolutions-IAM4",
            "EC2 Image Builder requires these policies, which AWS adapts to its needs."));
  }

  /** For the policy that allows docker commands from outside. */
  static void deployPolicy(Construct policy) {
    suppress(
        policy,
        wildcard(
            "/^Resource::\\*$/g",
            "These Describe actions do not support resource-level permissions."));
  }

  static void onCallPolicy(Construct policy) {
    suppress(
        policy,
        wildcard(
            "/^Resource::\\*$/g",
            "EC2's Describe actions do not support resource-level permissions."));
  }

  static void sshPolicy(Construct policy) {
    suppress(
        policy,
        wildcard(
            "/^Resource::arn:.*:ec2:.*:instance/\\*$/g",
            "Nodes come and go; the statements' conditions limit them to the cluster's nodes."),
        wildcard(
            "/^Resource::arn:.*:ssm:.*:session/\\*$/g",
            "A session's ID is made when it starts, and only its starter gets the token that opens"
                + " it. A condition lets only its starter resume or terminate it."));
  }

  /** For a dead-letter queue of Lambda. */
  static void failures(Construct queue) {
    suppress(
        queue,
        rule(
            "AwsSolutions-SQS3",
            "It is a dead-letter queue itself. The rule does not detect this, because Lambda"
                + " sends the messages and no other queue refers to it."));
  }

  /** For the controller's queue. */
  static void events(Construct queue) {
    suppress(
        queue,
        rule(
            "AwsSolutions-SQS3",
            "The controller accepts every message, and its schedule covers lost events within a"
                + " minute, so dead letters would be useless."));
  }

  /** For the bucket with backups. */
  static void backups(Construct bucket) {
    suppress(
        bucket,
        rule(
            "AwsSolutions-S1",
            "The journal records every backup and restore; nobody else may read the objects,"
                + " which are encrypted with the cluster's key."));
  }

  /** For the load balancer. */
  static void loadBalancer(Construct loadBalancer) {
    suppress(
        loadBalancer,
        rule(
            "AwsSolutions-ELB2",
            "A Network Load Balancer logs only TLS connections; the VPC's flow logs can have all"
                + " of them."));
  }

  /** For the load balancer's security group. */
  static void publicPorts(Construct group) {
    suppress(
        group,
        rule(
            "AwsSolutions-EC23",
            "The configuration opens these ports of the load balancer to the internet."));
  }

  static void natInstance(Construct instance) {
    suppress(
        instance,
        rule("AwsSolutions-EC26", "The launch template encrypts the disk."),
        rule(
            "AwsSolutions-EC28",
            "The status check that the alarm reads comes every minute anyway."),
        rule(
            "AwsSolutions-EC29", "It has no data, and CloudFormation must be able to replace it."));
  }

  /** For a VPC without flow logs. */
  static void noFlowLogs(Construct vpc) {
    suppress(
        vpc,
        rule(
            "AwsSolutions-VPC7",
            "The configuration disables flow logs, because CloudWatch charges for each GB."));
  }

  /** For a VPC with configured zones. */
  static void namedZones(Construct vpc) {
    acknowledge(
        vpc,
        "CloudFormation-Validate::W3010",
        "Some zones of a region may be unavailable, and CloudFormation cannot detect" + " them.");
  }

  /** For an Auto Scaling group. */
  static void group(Construct group) {
    suppress(
        group,
        rule(
            "AwsSolutions-AS3",
            "Lifecycle hooks report every launch and termination to the controller, which"
                + " records them in the journal; notifications would be duplicates."));
  }

  /** For a group with several instance types or Spot instances. */
  static void mixedGroup(Construct group) {
    suppress(
        group,
        rule(
            "CdkNagValidationFailure",
            "The rule EC26 does not support mixed instances policies; a test verifies that the"
                + " launch template encrypts the disk."));
  }

  /** For a group with a tag value of at most 256 characters but more bytes. */
  static void longTags(Construct group) {
    acknowledge(
        group,
        "CloudFormation-Validate::F3033",
        "The rule counts bytes, but AWS counts characters; the configuration's validation"
            + " refuses longer values.");
  }

  private static void acknowledge(Construct construct, String rule, String reason) {
    Validations.of(construct).acknowledge(Acknowledgment.builder().id(rule).reason(reason).build());
  }

  private static NagPackSuppression rule(String id, String reason) {
    return NagPackSuppression.builder().id(id).reason(reason).build();
  }

  private static NagPackSuppression anyRepository() {
    return wildcard(
        "/^Resource::arn:.*:ecr:.*:repository/\\*$/g",
        "The stack does not know which images the swarm's services use.");
  }

  private static NagPackSuppression wildcard(String pattern, String reason) {
    return NagPackSuppression.builder()
        .id(WILDCARD)
        .appliesTo(List.of(RegexAppliesTo.builder().regex(pattern).build()))
        .reason(reason)
        .build();
  }

  private static void suppress(IConstruct construct, NagPackSuppression... suppressions) {
    NagSuppressions.addResourceSuppressions(construct, List.of(suppressions));
  }
}
