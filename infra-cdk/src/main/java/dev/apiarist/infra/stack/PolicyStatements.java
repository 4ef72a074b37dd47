package dev.apiarist.infra.stack;

import dev.apiarist.cluster.Node;
import dev.apiarist.store.StackLogin;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import software.amazon.awscdk.ArnComponents;
import software.amazon.awscdk.ArnFormat;
import software.amazon.awscdk.Stack;
import software.amazon.awscdk.services.iam.Effect;
import software.amazon.awscdk.services.iam.PolicyDocument;
import software.amazon.awscdk.services.iam.PolicyStatement;

/**
 * Creates policy statements. ARNs are built from the fixed resource names, so that roles do not
 * depend on the resources.
 */
record PolicyStatements(Stack stack, ResourceNames resourceNames) {
  /** The parameters for clients of the managers' Docker API. */
  static final List<String> CLIENT_PARAMETERS =
      List.of("ca-certificate", "client-certificate", "client-key", "managers", "pause");

  /** All parameters, for the setup function. */
  static final List<String> ALL_PARAMETERS =
      List.of(
          "alert-token",
          "app-token-keys",
          "ca-certificate",
          "ca-key",
          "client-certificate",
          "client-key",
          "identity-proof-since",
          "managers",
          "webhook-token",
          "webhook-token-previous");

  private static final List<String> INTERFACE_ACTIONS =
      List.of(
          "ec2:CreateNetworkInterface",
          "ec2:DeleteNetworkInterface",
          "ec2:AssignPrivateIpAddresses",
          "ec2:UnassignPrivateIpAddresses");

  private static final List<String> INTERFACE_READS =
      List.of("ec2:DescribeNetworkInterfaces", "ec2:DescribeSubnets");

  private static final List<String> TARGET_NETWORK_READS =
      List.of("ec2:DescribeInternetGateways", "ec2:DescribeSubnets", "ec2:DescribeVpcs");

  private static final List<String> ITEM_ACTIONS =
      List.of(
          "dynamodb:DeleteItem",
          "dynamodb:GetItem",
          "dynamodb:PutItem",
          "dynamodb:Query",
          "dynamodb:UpdateItem");

  private static final String GROUP_TAG = "autoscaling:ResourceTag/";

  PolicyStatement ownLogs(FunctionKind kind) {
    return writeLogs(
        List.of(arnWithColon("logs", "log-group", resourceNames.logGroup(kind) + ":*")));
  }

  static PolicyStatement writeLogs(List<String> groupArns) {
    return allow("OwnLogs", List.of("logs:CreateLogStream", "logs:PutLogEvents"), groupArns);
  }

  /**
   * Allows Lambda to connect a function to the VPC. Lambda needs these permissions for all
   * interfaces, and the read actions do not support resources (AWS Lambda developer guide,
   * "Configuring VPC access"). The ARN has no account ID, because the ARN of a shared subnet
   * contains its owner's (https://github.com/terraform-aws-modules/terraform-aws-iam/issues/227).
   * The last statement denies these actions to the function's code, except for the controller's
   * {@link #describeTargetNetwork}.
   */
  List<PolicyStatement> networkInterfaces(FunctionKind kind) {
    String anyInterface = inAnyAccount("*");
    PolicyStatement notFromCode =
        deny(
            "NetworkInterfacesNotFromCode",
            Stream.concat(INTERFACE_ACTIONS.stream(), INTERFACE_READS.stream())
                .filter(it -> kind != FunctionKind.CONTROLLER || !TARGET_NETWORK_READS.contains(it))
                .toList(),
            "*");
    notFromCode.addCondition("ArnEquals", Map.of("lambda:SourceFunctionArn", functionArn(kind)));
    return List.of(
        allow("NetworkInterfaces", INTERFACE_ACTIONS, List.of(anyInterface)),
        allow("NetworkInterfaceReads", INTERFACE_READS, List.of("*")),
        notFromCode);
  }

  PolicyStatement table() {
    return allow("Table", ITEM_ACTIONS, List.of(tableArn()));
  }

  /**
   * Allows access to all items except the first manager's lease, which would allow creating a
   * second swarm.
   */
  PolicyStatement tableWithoutLease() {
    return items(ITEM_ACTIONS, "journal#*", "claim#*", "notes#*", "lock#capacity#*");
  }

  /** Allows access to the record of deliveries and to the lease for Slack. */
  PolicyStatement deliveries() {
    return items(
        List.of("dynamodb:PutItem", "dynamodb:Query"), "claim#slack-paused", "notes#notified#*");
  }

  /**
   * Allows access to items by their partition keys.
   *
   * @param actions actions with partition keys; {@code Scan} has none
   * @see <a
   *     href="https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/specifying-conditions.html">
   *     dynamodb:LeadingKeys</a>
   */
  private PolicyStatement items(List<String> actions, String... partitions) {
    return onlyIf(
        allow("Table", actions, List.of(tableArn())),
        "ForAllValues:StringLike",
        Map.of("dynamodb:LeadingKeys", List.of(partitions)));
  }

  /** Allows Lambda to read the table's stream. The wildcard matches the stream's creation time. */
  List<PolicyStatement> readStream() {
    return List.of(
        allow(
            "ReadStream",
            List.of("dynamodb:DescribeStream", "dynamodb:GetRecords", "dynamodb:GetShardIterator"),
            List.of(tableArn() + "/stream/*")),
        allowEverywhere("ListStreams", "dynamodb:ListStreams"));
  }

  PolicyStatement sendUndelivered() {
    return allow(
        "SendUndelivered",
        List.of("sqs:SendMessage"),
        List.of(arn("sqs", resourceNames.undelivered())));
  }

  PolicyStatement publish(String topicArn) {
    return allow("Publish", List.of("sns:Publish"), List.of(topicArn));
  }

  PolicyStatement sendMail() {
    return allow("SendMail", List.of("sns:Publish"), List.of(arn("sns", resourceNames.mail())));
  }

  /**
   * Allows putting events on a bus.
   *
   * @param bus the bus's name or ARN
   */
  PolicyStatement putEvents(String bus) {
    String arn = bus.startsWith("arn:") ? bus : arn("events", "event-bus", bus);
    return allow("PutEvents", List.of("events:PutEvents"), List.of(arn));
  }

  /** Allows reading a parameter outside the cluster's prefix, by its full name. */
  PolicyStatement readParameter(String name) {
    return allow(
        "ReadParameters",
        List.of("ssm:GetParameters"),
        List.of(arn("ssm", "parameter", name.substring(1))));
  }

  /** Allows the login to the account's registry. This action does not support resources. */
  static PolicyStatement registryLogin() {
    return allowEverywhere("RegistryLogin", "ecr:GetAuthorizationToken");
  }

  /**
   * Allows pulling images from the account's registry, as in AWS's policy
   * AmazonECSTaskExecutionRolePolicy:
   * https://docs.aws.amazon.com/aws-managed-policy/latest/reference/AmazonECSTaskExecutionRolePolicy.html
   */
  PolicyStatement pullImages() {
    return allow(
        "PullImages",
        List.of(
            "ecr:BatchCheckLayerAvailability", "ecr:BatchGetImage", "ecr:GetDownloadUrlForLayer"),
        List.of(arn("ecr", "repository", "*")));
  }

  /** Allows reading groups. These actions do not support resources. */
  PolicyStatement describeGroups() {
    return allowEverywhere(
        "DescribeGroups",
        "autoscaling:DescribeAutoScalingGroups",
        "autoscaling:DescribeInstanceRefreshes",
        "autoscaling:DescribeWarmPool");
  }

  /** Allows reading the reasons of failed launches. This action does not support resources. */
  PolicyStatement describeLaunches() {
    return allowEverywhere("DescribeLaunches", "autoscaling:DescribeScalingActivities");
  }

  /** Allows reading the load balancer. These actions do not support resources. */
  PolicyStatement describeLoadBalancer() {
    return allowEverywhere(
        "DescribeLoadBalancer",
        "elasticloadbalancing:DescribeListenerCertificates",
        "elasticloadbalancing:DescribeListeners",
        "elasticloadbalancing:DescribeTargetGroups",
        "elasticloadbalancing:DescribeTargetHealth");
  }

  /**
   * Allows the reads that {@code CreateTargetGroup} and {@code RegisterTargets} require of their
   * caller:
   * https://docs.aws.amazon.com/elasticloadbalancing/latest/userguide/elb-api-permissions.html
   */
  static PolicyStatement describeTargetNetwork() {
    return allow("DescribeTargetNetwork", TARGET_NETWORK_READS, List.of("*"));
  }

  /** Allows changing the targets of the cluster's load balancer. */
  PolicyStatement changeTargets() {
    return allowTagged(
        "ChangeTargets",
        List.of("elasticloadbalancing:DeregisterTargets", "elasticloadbalancing:RegisterTargets"),
        List.of(targetGroups()),
        ofCluster());
  }

  /** Allows taking instances out of the target groups of their groups, and putting them back. */
  static List<PolicyStatement> changeGroupTargets(List<String> targetGroups) {
    return List.of(
        describeTargetNetwork(),
        allowEverywhere("DescribeGroupTargets", "elasticloadbalancing:DescribeTargetHealth"),
        allow(
            "ChangeGroupTargets",
            List.of(
                "elasticloadbalancing:DeregisterTargets", "elasticloadbalancing:RegisterTargets"),
            targetGroups));
  }

  /** Allows changing the certificates of the cluster's load balancer. */
  PolicyStatement changeCertificates() {
    return allow(
        "ChangeCertificates",
        List.of(
            "elasticloadbalancing:AddListenerCertificates",
            "elasticloadbalancing:RemoveListenerCertificates"),
        List.of(ofLoadBalancer("listener")));
  }

  /**
   * Allows opening ports at the cluster's load balancer. All that is created needs the cluster's
   * tag, and existing resources cannot get it:
   * https://docs.aws.amazon.com/elasticloadbalancing/latest/userguide/tagging-resources-during-creation.html
   */
  List<PolicyStatement> openPorts() {
    String tag = "aws:RequestTag/apiarist:cluster";
    List<String> creations =
        List.of("elasticloadbalancing:CreateListener", "elasticloadbalancing:CreateTargetGroup");
    Map<String, Object> creation = new LinkedHashMap<>();
    creation.put(tag, resourceNames.cluster().value());
    creation.put(
        "elasticloadbalancing:CreateAction", List.of("CreateListener", "CreateTargetGroup"));
    return List.of(
        allowTagged(
            "OpenPorts",
            creations,
            List.of(ofLoadBalancer("loadbalancer"), targetGroups()),
            Map.of(tag, resourceNames.cluster().value())),
        allowTagged(
            "TagPorts",
            List.of("elasticloadbalancing:AddTags"),
            List.of(ofLoadBalancer("listener"), targetGroups()),
            creation),
        allowTagged(
            "ConfigurePorts",
            List.of("elasticloadbalancing:ModifyTargetGroupAttributes"),
            List.of(targetGroups()),
            ofCluster()));
  }

  /** Allows closing ports that were opened so. The listeners of the stack have no tag. */
  PolicyStatement closePorts() {
    return allowTagged(
        "ClosePorts",
        List.of("elasticloadbalancing:DeleteListener", "elasticloadbalancing:DeleteTargetGroup"),
        List.of(ofLoadBalancer("listener"), targetGroups()),
        ofCluster());
  }

  private String targetGroups() {
    return arn("elasticloadbalancing", "targetgroup", "*");
  }

  private String ofLoadBalancer(String resource) {
    return arn("elasticloadbalancing", resource, "net/" + resourceNames.loadBalancer() + "/*");
  }

  /** Allows reading all active alarms. */
  PolicyStatement describeAlarms() {
    return allowEverywhere("DescribeAlarms", "cloudwatch:DescribeAlarms");
  }

  /** Allows reading instances. This action does not support resources. */
  PolicyStatement describeInstances() {
    return allowEverywhere("DescribeInstances", "ec2:DescribeInstances");
  }

  /** Allows reading the scheduled events of instances. This action does not support resources. */
  PolicyStatement readScheduledEvents() {
    return allowEverywhere("ReadScheduledEvents", "ec2:DescribeInstanceStatus");
  }

  /** Allows reading the console output of the cluster's instances. */
  PolicyStatement readConsole() {
    return allowTagged(
        "ReadConsole",
        List.of("ec2:GetConsoleOutput"),
        List.of(arn("ec2", "instance", "*")),
        ofCluster());
  }

  /** Allows reading the properties of instance types. */
  PolicyStatement describeTypes() {
    return allowEverywhere("DescribeTypes", "ec2:DescribeInstanceTypes");
  }

  /** Allows reading the public prices of instances. These actions do not support resources. */
  static PolicyStatement readPrices() {
    return allowEverywhere("ReadPrices", "ec2:DescribeSpotPriceHistory", "pricing:GetProducts");
  }

  /** Allows changes to all groups of the cluster. */
  PolicyStatement changeGroups(String sid, List<String> actions) {
    return allowTagged(
        sid,
        actions,
        List.of(groupsArn()),
        Map.of(GROUP_TAG + "apiarist:cluster", resourceNames.cluster().value()));
  }

  /** Allows changes to the cluster's worker groups, but not to the managers' group. */
  PolicyStatement changeWorkerGroups(String sid, List<String> actions) {
    Map<String, String> tags = new LinkedHashMap<>();
    tags.put(GROUP_TAG + "apiarist:cluster", resourceNames.cluster().value());
    tags.put(GROUP_TAG + "apiarist:role", Node.Role.WORKER.word());
    return allowTagged(sid, actions, List.of(groupsArn()), tags);
  }

  /**
   * Allows actions on resources with certain tags. The name alone is not sufficient, because the
   * pattern for a cluster {@code bee} also matches groups of {@code bee-hive}.
   */
  static PolicyStatement allowTagged(
      String sid, List<String> actions, List<String> arns, Map<String, ?> tags) {
    return onlyIf(allow(sid, actions, arns), "StringEquals", tags);
  }

  static PolicyStatement onlyIf(PolicyStatement statement, String operator, Map<String, ?> values) {
    statement.addCondition(operator, values);
    return statement;
  }

  PolicyStatement readParameters(List<String> parameters) {
    return allow("ReadParameters", List.of("ssm:GetParameters"), arns(parameters));
  }

  /** Allows decrypting one parameter, and no other. */
  PolicyStatement decryptParameter(String id, String key, String parameter) {
    return onlyIf(
        allow(id, List.of("kms:Decrypt"), List.of(key)),
        "StringEquals",
        Map.of("kms:EncryptionContext:PARAMETER_ARN", parameterArn(parameter)));
  }

  PolicyStatement readMonitoringPassword() {
    return allow(
        "ReadMonitoringPassword",
        List.of("ssm:GetParameters"),
        arns(List.of(StackLogin.MONITORING.parameter())));
  }

  PolicyStatement writeParameters(List<String> parameters) {
    return allow("WriteParameters", List.of("ssm:PutParameter"), arns(parameters));
  }

  PolicyStatement deleteParameters(List<String> parameters) {
    return allow("DeleteParameters", List.of("ssm:DeleteParameters"), arns(parameters));
  }

  /** Allows reading the status of the cluster's own stack and its resources. */
  PolicyStatement readOwnStack() {
    return allow(
        "ReadOwnStack",
        List.of("cloudformation:DescribeStackResource", "cloudformation:DescribeStacks"),
        List.of(stack.getStackId()));
  }

  PolicyStatement invoke(List<FunctionKind> functions) {
    return allow(
        "InvokeFunctions",
        List.of("lambda:InvokeFunction"),
        functions.stream().map(this::functionArn).toList());
  }

  PolicyStatement sendEvents() {
    return allow(
        "SendEvents", List.of("sqs:SendMessage"), List.of(arn("sqs", resourceNames.events())));
  }

  PolicyStatement receiveEvents() {
    return allow(
        "ReceiveEvents",
        List.of("sqs:DeleteMessage", "sqs:GetQueueAttributes", "sqs:ReceiveMessage"),
        List.of(arn("sqs", resourceNames.events())));
  }

  /**
   * Allows sending failed invocations to the dead-letter queue, which Lambda does with the
   * function's role.
   */
  PolicyStatement keepFailures() {
    return allow(
        "KeepFailures",
        List.of("sqs:SendMessage"),
        List.of(arn("sqs", resourceNames.webhookDeadLetters())));
  }

  static PolicyStatement allow(String sid, List<String> actions, List<String> resources) {
    return PolicyStatement.Builder.create()
        .sid(sid)
        .effect(Effect.ALLOW)
        .actions(actions)
        .resources(resources)
        .build();
  }

  /** Returns the inline policies of a role that has one policy. */
  static Map<String, PolicyDocument> inline(String name, List<PolicyStatement> statements) {
    return Map.of(name, PolicyDocument.Builder.create().statements(statements).build());
  }

  /** Allows actions on all resources. */
  static PolicyStatement allowEverywhere(String sid, String... actions) {
    return allow(sid, List.of(actions), List.of("*"));
  }

  static PolicyStatement deny(String sid, List<String> actions, String resource) {
    PolicyStatement statement = allow(sid, actions, List.of(resource));
    statement.setEffect(Effect.DENY);
    return statement;
  }

  /** Returns the ARN of a cluster parameter, or of all with {@code *}. */
  String parameterArn(String parameter) {
    String path = resourceNames.parameters().substring(1) + "/" + parameter;
    return arn("ssm", "parameter", path);
  }

  private List<String> arns(List<String> parameters) {
    return parameters.stream().map(this::parameterArn).toList();
  }

  /** The ARN pattern of all groups. The first wildcard matches a random identifier. */
  private String groupsArn() {
    return arnWithColon(
        "autoscaling", "autoScalingGroup", "*:autoScalingGroupName/" + resourceNames.group("*"));
  }

  String functionArn(FunctionKind kind) {
    return arnWithColon("lambda", "function", resourceNames.function(kind));
  }

  private String tableArn() {
    return arn("dynamodb", "table", resourceNames.table());
  }

  private Map<String, String> ofCluster() {
    return Map.of("aws:ResourceTag/apiarist:cluster", resourceNames.cluster().value());
  }

  /** The ARN of a queue or topic, which has no type before its name. */
  String arn(String service, String name) {
    return stack.formatArn(part(service, name).arnFormat(ArnFormat.NO_RESOURCE_NAME).build());
  }

  String arn(String service, String type, String name) {
    return stack.formatArn(part(service, type).resourceName(name).build());
  }

  private String arnWithColon(String service, String type, String name) {
    return arn(service, type + ":" + name);
  }

  /** The ARN pattern of all resources of a type in EC2, whoever owns them. */
  String inAnyAccount(String type) {
    return stack.formatArn(part("ec2", type).resourceName("*").account("*").build());
  }

  private static ArnComponents.Builder part(String service, String resource) {
    return ArnComponents.builder().service(service).resource(resource);
  }
}
