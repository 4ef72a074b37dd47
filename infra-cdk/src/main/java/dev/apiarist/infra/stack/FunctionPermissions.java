package dev.apiarist.infra.stack;

import dev.apiarist.cluster.change.Pause;
import dev.apiarist.cluster.load.LoadPermissions;
import dev.apiarist.infra.config.ClusterConfig;
import dev.apiarist.infra.config.IngressConfig;
import dev.apiarist.node.ExistingSwarm;
import dev.apiarist.notification.NotifySettings;
import dev.apiarist.settings.Section;
import dev.apiarist.store.StackLogin;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import software.amazon.awscdk.services.iam.PolicyStatement;

/**
 * The minimal AWS permissions for the work of each function.
 *
 * @param secretsKey the ARN of the KMS key for the cluster's secrets and backups
 * @param backups the ARN of the bucket for backups
 */
record FunctionPermissions(
    PolicyStatements policyStatements, ClusterConfig config, String secretsKey, String backups) {
  private static final List<String> MANAGER_LIST = List.of("managers");
  private static final List<String> WEBHOOK_PARAMETERS =
      Stream.concat(PolicyStatements.CLIENT_PARAMETERS.stream(), Stream.of("app-token-keys"))
          .toList();
  private static final List<String> SIGNING_PARAMETERS =
      Stream.concat(
              PolicyStatements.CLIENT_PARAMETERS.stream(),
              Stream.of("ca-key", "identity-proof-since"))
          .toList();

  private static final List<String> JOINING_PARAMETERS =
      Stream.concat(SIGNING_PARAMETERS.stream(), Stream.of(ExistingSwarm.TOKEN)).toList();

  private static final List<String> DELETED_PARAMETERS =
      Stream.of(
              PolicyStatements.ALL_PARAMETERS,
              List.of(ExistingSwarm.TOKEN, Pause.PARAMETER),
              StackLogin.parameters())
          .flatMap(List::stream)
          .toList();

  /** A managed policy has at most 6,144 characters, and an ARN up to 130. */
  private static final int TARGET_GROUPS_PER_POLICY = 40;

  List<PolicyStatement> of(FunctionKind kind) {
    return UsageTable.isReadBy(kind, config)
        ? with(forWork(kind), UsageTable.access(kind, policyStatements))
        : forWork(kind);
  }

  private List<PolicyStatement> forWork(FunctionKind kind) {
    return switch (kind) {
      case WEBHOOK ->
          with(
              readState(policyStatements.tableWithoutLease()),
              scaleWorkers(),
              policyStatements.describeTypes(),
              PolicyStatements.readPrices(),
              policyStatements.readParameters(WEBHOOK_PARAMETERS),
              policyStatements.sendEvents(),
              readSecrets(),
              PolicyStatements.allow("ListBackups", List.of("s3:ListBucket"), List.of(backups)));
      case ALARMS ->
          with(
              readState(policyStatements.tableWithoutLease()),
              scaleWorkers(),
              policyStatements.describeTypes(),
              policyStatements.readParameters(PolicyStatements.CLIENT_PARAMETERS),
              readSecrets(),
              policyStatements.keepFailures());
      case ENROLL ->
          with(
              Stream.concat(readState(policyStatements.table()).stream(), deleteJoinToken())
                  .toList(),
              policyStatements.readParameters(
                  config.existingSwarm().isPresent() ? JOINING_PARAMETERS : SIGNING_PARAMETERS),
              readSecrets(),
              policyStatements.writeParameters(MANAGER_LIST),
              policyStatements.describeTypes(),
              policyStatements.sendEvents(),
              signBackups(),
              encryptBackups());
      case CONTROLLER ->
          with(
              Stream.of(
                      readState(policyStatements.table()).stream(),
                      changeLoadBalancer(),
                      moveVolumes())
                  .flatMap(it -> it)
                  .toList(),
              scaleGroups(),
              policyStatements.readParameters(PolicyStatements.CLIENT_PARAMETERS),
              readSecrets(),
              policyStatements.writeParameters(MANAGER_LIST),
              policyStatements.describeAlarms(),
              policyStatements.describeLaunches(),
              policyStatements.readConsole(),
              policyStatements.readScheduledEvents(),
              policyStatements.describeTypes(),
              PolicyStatements.readPrices(),
              PolicyStatements.registryLogin(),
              policyStatements.pullImages(),
              policyStatements.sendEvents(),
              policyStatements.receiveEvents());
      case SETUP ->
          List.of(
              policyStatements.readOwnStack(),
              PolicyStatements.allowEverywhere(
                  "DescribeGroups",
                  "autoscaling:DescribeAutoScalingGroups",
                  "autoscaling:DescribeWarmPool"),
              policyStatements.invoke(FunctionCheckResource.CHECKED),
              policyStatements.readParameters(PolicyStatements.ALL_PARAMETERS),
              policyStatements.writeParameters(PolicyStatements.ALL_PARAMETERS),
              policyStatements.deleteParameters(DELETED_PARAMETERS),
              writeSecrets());
      case NOTIFY -> notifyTargets();
    };
  }

  /**
   * Allows reading the journal's stream, recording deliveries, and using the configured targets.
   */
  private List<PolicyStatement> notifyTargets() {
    List<PolicyStatement> statements = new ArrayList<>(policyStatements.readStream());
    statements.add(policyStatements.deliveries());
    statements.add(policyStatements.sendUndelivered());
    NotifySettings notifications = config.notifications();
    notifications.email().ifPresent(_ -> statements.add(policyStatements.sendMail()));
    if (notifications.alertmanager().isPresent()) {
      String password = StackLogin.MONITORING.parameter();
      statements.add(policyStatements.readMonitoringPassword());
      statements.add(policyStatements.decryptParameter("DecryptPassword", secretsKey, password));
    }
    notifications.slack().ifPresent(name -> statements.add(policyStatements.readParameter(name)));
    notifications.topic().ifPresent(arn -> statements.add(policyStatements.publish(arn)));
    notifications.eventBus().ifPresent(bus -> statements.add(policyStatements.putEvents(bus)));
    return statements;
  }

  /**
   * Allows access to the table and reading the current state in AWS, which every decision needs.
   */
  private List<PolicyStatement> readState(PolicyStatement table) {
    return List.of(table, policyStatements.describeGroups(), policyStatements.describeInstances());
  }

  private Stream<PolicyStatement> deleteJoinToken() {
    return config.existingSwarm().stream()
        .map(it -> policyStatements.deleteParameters(List.of(ExistingSwarm.TOKEN)));
  }

  /**
   * Returns the controller's managed policies by construct ID. They have the statements that grow
   * with the configuration, because its inline policy is close to IAM's limit for a role.
   */
  Map<String, List<PolicyStatement>> managedPolicies() {
    Map<String, List<PolicyStatement>> policies = new LinkedHashMap<>();
    Stream.concat(Stream.of(config.managers()), config.groups().stream())
        .flatMap(group -> group.access().targetGroups().stream())
        .distinct()
        .gather(Gatherers.windowFixed(TARGET_GROUPS_PER_POLICY))
        .map(PolicyStatements::changeGroupTargets)
        .forEachOrdered(policy -> policies.put("GroupTargets" + (policies.size() + 1), policy));
    policies.put("ReadLoad", readLoad());
    policies.put("KeepDisks", new DiskPermissions(policyStatements).statements());
    policies.values().removeIf(List::isEmpty);
    return policies;
  }

  private Stream<PolicyStatement> changeLoadBalancer() {
    if (config.ingress().isEmpty()) {
      return Stream.of();
    }
    Stream<PolicyStatement> always =
        Stream.of(
            policyStatements.describeLoadBalancer(),
            PolicyStatements.describeTargetNetwork(),
            policyStatements.changeTargets(),
            policyStatements.changeCertificates());
    return publishes()
        ? Stream.of(
                always,
                policyStatements.openPorts().stream(),
                Stream.of(policyStatements.closePorts()))
            .flatMap(it -> it)
        : always;
  }

  /** Allows reading the queues and metrics that scale services. Metrics have no ARNs. */
  private List<PolicyStatement> readLoad() {
    LoadPermissions load =
        Section.lenient("", config.settings()).section("services", LoadPermissions::read);
    List<PolicyStatement> statements = new ArrayList<>();
    if (!load.queues().isEmpty()) {
      List<String> queues =
          load.queues().stream().distinct().map(it -> policyStatements.arn("sqs", it)).toList();
      statements.add(
          PolicyStatements.allow("ReadQueues", List.of("sqs:GetQueueAttributes"), queues));
    }
    if (load.cloudWatch()) {
      statements.add(PolicyStatements.allowEverywhere("ReadMetrics", "cloudwatch:GetMetricData"));
    }
    return statements;
  }

  private Stream<PolicyStatement> moveVolumes() {
    return config.volumes()
        ? new VolumePermissions(policyStatements).statements().stream()
        : Stream.of();
  }

  /** Whether services open ports at the load balancer. */
  private boolean publishes() {
    return config.ingress().flatMap(IngressConfig::publish).isPresent();
  }

  private static List<PolicyStatement> with(List<PolicyStatement> some, PolicyStatement... others) {
    return Stream.concat(some.stream(), Stream.of(others)).toList();
  }

  /**
   * Allows decryption, which Parameter Store does with its caller's permissions. The {@code ssm:}
   * statements limit it to certain parameters.
   */
  private PolicyStatement readSecrets() {
    return PolicyStatements.allow("ReadSecrets", List.of("kms:Decrypt"), List.of(secretsKey));
  }

  /**
   * Allows encryption. Parameters in the standard tier need {@code Encrypt}. Those in the advanced
   * tier, which may be an account's default, need {@code GenerateDataKey}
   * (https://docs.aws.amazon.com/kms/latest/developerguide/services-parameter-store.html).
   */
  private PolicyStatement writeSecrets() {
    return PolicyStatements.allow(
        "WriteSecrets",
        List.of("kms:Decrypt", "kms:Encrypt", "kms:GenerateDataKey"),
        List.of(secretsKey));
  }

  /** Allows signing URLs with which managers store and load backups. */
  private PolicyStatement signBackups() {
    return PolicyStatements.allow(
        "SignBackups", List.of("s3:GetObject", "s3:PutObject"), List.of(backups + "/*"));
  }

  /**
   * Allows encryption, which S3 does with the permissions of the URL's signer
   * (https://docs.aws.amazon.com/AmazonS3/latest/userguide/UsingKMSEncryption.html).
   */
  private PolicyStatement encryptBackups() {
    return PolicyStatements.allow(
        "EncryptBackups", List.of("kms:GenerateDataKey"), List.of(secretsKey));
  }

  /** Allows scaling groups of workers, but not the managers. */
  private PolicyStatement scaleWorkers() {
    return policyStatements.changeWorkerGroups(
        "ScaleWorkers",
        List.of(
            "autoscaling:SetDesiredCapacity", "autoscaling:TerminateInstanceInAutoScalingGroup"));
  }

  /** Allows scaling all groups and completing their lifecycle hooks. */
  private PolicyStatement scaleGroups() {
    return policyStatements.changeGroups(
        "ScaleGroups",
        List.of(
            "autoscaling:CompleteLifecycleAction",
            "autoscaling:RecordLifecycleActionHeartbeat",
            "autoscaling:SetDesiredCapacity",
            "autoscaling:SuspendProcesses",
            "autoscaling:TerminateInstanceInAutoScalingGroup"));
  }
}
