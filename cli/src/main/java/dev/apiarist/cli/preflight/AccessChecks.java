package dev.apiarist.cli.preflight;

import static dev.apiarist.cluster.DependencyException.unless;

import dev.apiarist.cli.access.AccountLimits;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.ServiceControlPolicy;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.json.Json;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Checks the credentials, the CDK's bootstrap and roles, and what the functions need. */
record AccessChecks(Target target, String qualifier) {
  /** What the CDK's default synthesizer requires. */
  private static final int BOOTSTRAP_VERSION = 6;

  /** An action of each service that every cluster needs. */
  private static final List<String> ACTIONS =
      List.of(
          "autoscaling:CreateAutoScalingGroup",
          "cloudwatch:PutMetricAlarm",
          "dynamodb:CreateTable",
          "ec2:CreateLaunchTemplate",
          "ec2:CreateSecurityGroup",
          "ec2:RunInstances",
          "events:PutRule",
          "iam:CreateRole",
          "iam:PassRole",
          "kms:CreateKey",
          "lambda:CreateFunction",
          "logs:CreateLogGroup",
          "s3:CreateBucket",
          "sns:CreateTopic",
          "sqs:CreateQueue");

  /** With credentials that AWS rejects, no other check can run. */
  static List<Finding> login(Target target) {
    try {
      String _ = target.caller.get();
    } catch (CommandException failed) {
      if (DependencyException.isCausedBy(
          failed, "ExpiredToken", "InvalidClientTokenId", "SignatureDoesNotMatch")) {
        return List.of(
            Finding.problem("AWS rejects your credentials. " + failed.getMessage())
                .fix(
                    DependencyException.isCausedBy(failed, "SignatureDoesNotMatch")
                        ? List.of("correct this machine's clock")
                        : List.of())
                .fix("run: aws sso login" + target.aws.profileOption())
                .fix("run: aws configure" + target.aws.profileOption())
                .fix("enable the region %s in your account".formatted(target.region())));
      }
    }
    return List.of();
  }

  /**
   * Finds a region that a service control policy denies. No other check can run there. Such a
   * policy may exempt the CDK's roles, so the region counts as open while the user can assume one.
   */
  List<Finding> deniedRegion() {
    boolean isDenied =
        isRefusedByPolicy(target.stack)
            && isRefusedByPolicy(target.regionZones)
            && !target.start(() -> canAssume(role("deploy"))).ifKnown().orElse(true);
    if (!isDenied) {
      return List.of();
    }
    return List.of(
        Finding.problem(
                "The account denies you CloudFormation and EC2 in %s. %s"
                    .formatted(target.region(), ServiceControlPolicy.ADVICE))
            .fix(
                "choose the account's region: export AWS_REGION=…",
                "correct the regions and zones in your files"));
  }

  private static boolean isRefusedByPolicy(Answer<?> answer) {
    try {
      var _ = answer.get();
      return false;
    } catch (CommandException failed) {
      return ServiceControlPolicy.hasRefused(failed);
    }
  }

  List<Finding> region() {
    return AccountLimits.hasFunctionUrls(target.region())
        ? List.of()
        : List.of(
            Finding.problem(
                    "AWS offers no Lambda Function URLs in %s, and Apiarist needs them."
                        .formatted(target.region()))
                .fix("choose another region: export AWS_REGION=…"));
  }

  private long bootstrapVersion() {
    return new CdkBootstrap(target.aws, qualifier).version();
  }

  List<Finding> bootstrap() {
    long version = bootstrapVersion();
    if (version >= BOOTSTRAP_VERSION) {
      return List.of();
    }
    return List.of(
        Finding.problem(
                version == 0
                    ? "The account is not bootstrapped for the CDK in this region."
                    : "The CDK's bootstrap has version %d, and %d is needed."
                        .formatted(version, BOOTSTRAP_VERSION))
            .fix(
                "run: ./apiarist bootstrap "
                    + String.join(
                        " ", new CdkBootstrap(target.aws, qualifier).arguments(target.account()))
                    + target.aws.profileOption()));
  }

  private String role(String kind) {
    return target.roleArn(
        "cdk-%s-%s-role-%s-%s".formatted(qualifier, kind, target.account(), target.region()));
  }

  /** Only a warning, because the CDK continues with the user's own permissions. */
  List<Finding> roles() {
    if (bootstrapVersion() == 0 || target.caller.get().endsWith(":root")) {
      return List.of();
    }
    List<String> refused =
        Stream.of(role("deploy"), role("file-publishing")).filter(it -> !canAssume(it)).toList();
    return refused.isEmpty()
        ? List.of()
        : List.of(
            Finding.warning(
                    "You cannot assume the CDK's roles, so the CDK will use your own permissions.")
                .fix(
                    "allow %s the action sts:AssumeRole on %s"
                        .formatted(target.caller.get(), String.join(" and ", refused))));
  }

  private boolean canAssume(String role) {
    Map<String, String> request =
        Map.of("RoleArn", role, "RoleSessionName", "apiarist-preflight", "DurationSeconds", "900");
    return unless(
            "AccessDenied", () -> target.aws.query("sts", "2011-06-15", "AssumeRole", request))
        .isPresent();
  }

  /** Only a warning, because the simulation ignores statements for particular resources. */
  List<Finding> executionRole() {
    if (bootstrapVersion() == 0) {
      return List.of();
    }
    Map<String, String> request = new HashMap<>(Map.of("PolicySourceArn", role("cfn-exec")));
    // Without a region, a policy that denies the other regions would deny every action.
    request.put("ContextEntries.member.1.ContextKeyName", "aws:RequestedRegion");
    request.put("ContextEntries.member.1.ContextKeyType", "string");
    request.put("ContextEntries.member.1.ContextKeyValues.member.1", target.region());
    for (int i = 0; i < ACTIONS.size(); i++) {
      request.put("ActionNames.member." + (i + 1), ACTIONS.get(i));
    }
    List<String> denied =
        target
            .aws
            .query("iam", "2010-05-08", "SimulatePrincipalPolicy", request)
            .child("EvaluationResults")
            .children()
            .stream()
            .filter(it -> !it.text("EvalDecision").equals("allowed"))
            .map(it -> it.text("EvalActionName"))
            .toList();
    return denied.isEmpty()
        ? List.of()
        : List.of(
            Finding.warning(
                    "CloudFormation's role may lack permissions: "
                        + String.join(", ", denied)
                        + ".")
                .fix(
                    "allow %s these actions for the resources that ./apiarist diff lists"
                        .formatted(role("cfn-exec"))));
  }

  /** The default needs no check: {@code deploy} fits it to the account. */
  List<Finding> concurrency() {
    int wanted = target.config.webhook().concurrency();
    if (wanted == 0 || Json.at(target.config.settings(), "webhook", "concurrency") == null) {
      return List.of();
    }
    String webhook = target.names.prefixed("webhook");
    long more =
        wanted
            - (target.own("AWS::Lambda::Function").contains(webhook)
                ? target.limits.reservedConcurrency(webhook)
                : 0);
    long unreserved = target.limits.unreservedConcurrency();
    long needed = AccountLimits.UNRESERVED_MINIMUM + more;
    return more <= 0 || unreserved >= needed
        ? List.of()
        : List.of(
            Finding.problem(
                    "webhook.concurrency needs %d unreserved concurrent Lambda runs, and the account has %d."
                        .formatted(needed, unreserved))
                .fix(Finding.remove("webhook.concurrency")));
  }
}
