package dev.apiarist.infra.stack;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Version;
import dev.apiarist.cluster.change.Pause;
import dev.apiarist.infra.config.ClusterConfig;
import dev.apiarist.infra.config.ClusterConfig.GroupConfig;
import dev.apiarist.infra.config.IngressConfig;
import dev.apiarist.infra.config.MachineImage.Pipeline;
import dev.apiarist.node.OutOfDateNodes;
import dev.apiarist.settings.Section;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import software.amazon.awscdk.CfnOutput;
import software.amazon.awscdk.Fn;
import software.amazon.awscdk.Stack;
import software.amazon.awscdk.services.ec2.ISecurityGroup;
import software.amazon.awscdk.services.ec2.ISubnet;
import software.amazon.awscdk.services.ec2.IVpc;
import software.amazon.awscdk.services.lambda.Code;
import software.amazon.awscdk.services.logs.LogGroup;
import software.amazon.awscdk.services.sns.ITopic;
import software.amazon.awscdk.services.sqs.IQueue;
import software.constructs.Construct;
import software.constructs.DependencyGroup;

/**
 * A Docker Swarm with its nodes and functions, for any stack of a CDK app. A stack can have one.
 * The commands find it if the stack's name is {@code Apiarist-<cluster>}.
 *
 * <pre>{@code
 * ClusterConfig config = ConfigReader.read(Path.of("apiarist.yaml"));
 * Swarm swarm = new Swarm(stack, "Swarm", config, vpc);
 * database.getConnections().allowDefaultPortFrom(swarm.workerSecurityGroup());
 * }</pre>
 */
public final class Swarm extends Construct {
  private final ResourceNames resourceNames;
  private final ClusterNetwork network;
  private final SecurityGroups securityGroups;
  private final AlarmSubscriptions alarms;
  private final String webhookUrl;

  /** Creates a swarm in the VPC that the configuration describes. */
  public Swarm(Construct scope, String id, ClusterConfig config) {
    this(scope, id, config, Optional.empty(), FunctionsArtifact.code());
  }

  /**
   * Creates a swarm in a VPC of the app.
   *
   * @param vpc has private subnets with internet access; replaces the configuration's {@code
   *     network}
   */
  public Swarm(Construct scope, String id, ClusterConfig config, IVpc vpc) {
    this(scope, id, config, Optional.of(vpc), FunctionsArtifact.code());
  }

  Swarm(Construct scope, String id, ClusterConfig config, Optional<IVpc> vpc, Code code) {
    super(scope, id);
    resourceNames = new ResourceNames(config.cluster());
    network =
        new ClusterNetwork(
            this, config.network(), vpc, new LogGroups(config.logRetention()), resourceNames);
    securityGroups =
        new SecurityGroups(
            this, network.vpc(), config.notifications(), config.existingSwarm(), config.dataPort());
    if (config.engineMetrics()) {
      securityGroups.openEngineMetrics();
    }
    StateTable stateTable = new StateTable(this, resourceNames, config.notifications().hasTarget());
    IQueue events = EventQueue.create(this, resourceNames);
    Optional<IngressLoadBalancer> loadBalancer =
        config
            .ingress()
            .map(
                ingress ->
                    new IngressLoadBalancer(
                        this,
                        ingress,
                        IngressConfig.readHttp2(
                            Section.lenient("", config.settings()).section("ingress")),
                        resourceNames,
                        network.vpc(),
                        securityGroups.of(Node.Role.WORKER)));
    FunctionEnvironment environment =
        new FunctionEnvironment(
            config,
            resourceNames,
            events.getQueueUrl(),
            AlarmSubscriptions.actions(Stack.of(this), resourceNames),
            loadBalancer);
    Functions functions =
        new Functions(this, config, resourceNames, network, securityGroups, code, environment);
    DependencyGroup usageTable = new DependencyGroup();
    if (UsageTable.isEnabled(config)) {
      usageTable.add(UsageTable.create(this, resourceNames));
      functions.getNode().addDependency(usageTable);
    }
    JournalAlarms journalAlarms = new JournalAlarms(this, resourceNames, functions);
    new ScalingAlarms(this, resourceNames, config.groups(), functions.of(FunctionKind.ALARMS));
    ControllerTriggers controllerTriggers =
        new ControllerTriggers(
            this, config, resourceNames, events, functions.of(FunctionKind.CONTROLLER));
    KeepActive.create(controllerTriggers, resourceNames, functions);
    // No dependency on the queue, whose policy already refers to the rule.
    controllerTriggers.getNode().addDependency(functions, stateTable);
    loadBalancer.ifPresent(
        balancer -> {
          // The controller deregisters nodes until the last one is deleted.
          controllerTriggers.getNode().addDependency(balancer);
          if (balancer.publish().isPresent()) {
            // Deleted after the last node, and before the load balancer.
            controllerTriggers.getNode().addDependency(functions.closePorts(balancer.arn()));
          }
          output("DefaultDNSTarget", "The load balancer's DNS name", balancer.dnsName());
          if (balancer.hasCertificate()) {
            output("HttpsPort", "The port on which the load balancer terminates TLS", "443");
          }
        });
    alarms = new AlarmSubscriptions(this, resourceNames, functions.of(FunctionKind.ALARMS));
    if (config.notifications().hasTarget()) {
      new JournalStream(this, resourceNames, stateTable, functions.of(FunctionKind.NOTIFY));
    }
    DependencyGroup files = new DependencyGroup();
    if (config.efs()) {
      EfsFileSystem fileSystem = new EfsFileSystem(this, resourceNames, network, securityGroups);
      // Nodes must be able to unmount it until the last one is deleted.
      files.add(fileSystem.mountTargets());
      output("FileSystemDnsName", "The address for NFS volumes", fileSystem.dnsName());
    }
    if (config.volumes()) {
      new VolumeSnapshots(this, resourceNames);
      NagExemptions.moveVolumes(
          Objects.requireNonNull(functions.of(FunctionKind.CONTROLLER).getRole()));
    }
    List<GroupConfig> groups =
        Stream.concat(Stream.of(config.managers()), config.groups().stream()).toList();
    if (config.image().pipeline() != Pipeline.OFF) {
      new ImagePipelines(
          this,
          resourceNames,
          config.image(),
          groups.stream().map(GroupConfig::architecture).distinct().toList(),
          network,
          securityGroups);
    }
    LaunchTemplates templates = templates(config, securityGroups, functions, groups);
    NodeGroups nodes =
        new NodeGroups(
            this,
            resourceNames,
            templates,
            network.privateSubnets(),
            functions,
            List.of(
                network.internetRoutes(),
                files,
                securityGroups,
                stateTable,
                usageTable,
                events,
                functions,
                FunctionCheckResource.create(
                    this,
                    functions,
                    network.internetRoutes(),
                    securityGroups,
                    stateTable,
                    functions),
                controllerTriggers,
                alarms),
            groups,
            Section.lenient("", config.settings()));
    new ControllerAlarms(this, resourceNames, functions.of(FunctionKind.CONTROLLER), nodes);
    config
        .notifications()
        .email()
        .ifPresent(
            to -> {
              AlarmMail mail = new AlarmMail(this, resourceNames, to);
              mail.addAlarms(this, journalAlarms.replacedByMail());
              functions
                  .of(FunctionKind.NOTIFY)
                  .addEnvironment("APIARIST_MAIL_TOPIC", mail.topicArn());
              output(
                  "MailTopicArn",
                  "The SNS topic to which notify.email subscribes",
                  mail.topicArn());
            });
    webhookUrl = withoutSlash(functions.webhookUrl().getUrl());
    outputs(functions, events);
    accessOutputs(templates.roles());
    output(
        "DeployPolicyArn",
        "The IAM policy that allows docker commands from outside, as root on the swarm",
        AccessPolicies.deploy(this, resourceNames).getManagedPolicyArn());
    output(
        "ExecPolicyArn",
        "The IAM policy that allows commands in tasks, as root on the workers",
        AccessPolicies.exec(this, resourceNames).getManagedPolicyArn());
    output(
        "OnCallPolicyArn",
        "The IAM policy that allows status, doctor, journal and the console",
        AccessPolicies.onCall(this, resourceNames, functions.secretsKeyArn())
            .getManagedPolicyArn());
    if (config.containerLogs()) {
      output("ContainerLogGroup", "The log group of containers", resourceNames.containerLogs());
    }
    output("AlarmTopicArn", "The SNS topic for alarms and alerts", alarms.topic().getTopicArn());
    output(
        "WebhookDeadLetterQueueUrl",
        "The dead-letter queue for failed requests by alarms and alerts",
        alarms.deadLetters().queue().getQueueUrl());
    output(
        "DeadLetterQueueUrl",
        "The former name of WebhookDeadLetterQueueUrl",
        alarms.deadLetters().queue().getQueueUrl());
  }

  /** The VPC with the nodes and functions. */
  public IVpc vpc() {
    return network.vpc();
  }

  /** The security group of the managers' nodes. */
  public ISecurityGroup managerSecurityGroup() {
    return securityGroups.of(Node.Role.MANAGER);
  }

  /** The security group of the workers' nodes. */
  public ISecurityGroup workerSecurityGroup() {
    return securityGroups.of(Node.Role.WORKER);
  }

  /** The URL for Alertmanager and other clients, without a trailing slash. */
  public String webhookUrl() {
    return webhookUrl;
  }

  /** The topic for CloudWatch alarms that scale the cluster or its services. */
  public ITopic alarmTopic() {
    return alarms.topic();
  }

  private LaunchTemplates templates(
      ClusterConfig config,
      SecurityGroups securityGroups,
      Functions functions,
      List<GroupConfig> groups) {
    LogGroups logGroups = new LogGroups(config.logRetention());
    // Without its group, a container that logs to CloudWatch cannot be stopped. So the group exists
    // even if new nodes do not use it.
    List<LogGroup> logs =
        List.of(
            logGroups.group(this, "NodeLogs", resourceNames.nodeLogs()),
            logGroups.group(this, "ContainerLogs", resourceNames.containerLogs()));
    ServiceRoles serviceRoles = new ServiceRoles(this, config);
    serviceRoles.create();
    serviceRoles
        .trustPolicy()
        .ifPresent(
            it ->
                output("RoleTrustPolicy", "The trust policy for your own roles of containers", it));
    return new LaunchTemplates(
        resourceNames,
        new NodeRoles(
            this,
            resourceNames,
            functions.of(FunctionKind.ENROLL),
            logs,
            groups,
            UsageTable.isEnabled(config),
            serviceRoles),
        serviceRoles.all(),
        securityGroups,
        config.image(),
        LoaderScript.userData(
            functions.enrollUrl().getUrl(),
            Stack.of(this).getRegion(),
            resourceNames.nodeLogs(),
            config.containerLogs() ? resourceNames.containerLogs() : ""));
  }

  private void outputs(Functions functions, IQueue events) {
    output(
        "WebhookUrl",
        "The URL for Alertmanager and other clients: append a path such as /v1/scale-nodes",
        webhookUrl);
    output(
        "WebhookTokenParameter",
        "The SSM parameter with the owner's bearer token",
        resourceNames.parameters() + "/webhook-token");
    output(
        "AlertTokenParameter",
        "The SSM parameter with the bearer token for Alertmanager and Prometheus",
        resourceNames.parameters() + "/alert-token");
    output("EnrollUrl", "The URL for booting instances", functions.enrollUrl().getUrl());
    output(
        "ManagerGroupName",
        "The managers' Auto Scaling group",
        resourceNames.group(ResourceNames.MANAGERS));
    output("TableName", "The DynamoDB table for leases and the journal", resourceNames.table());
    output(
        "ParameterPrefix",
        "The prefix of the cluster's SSM parameters",
        resourceNames.parameters());
    output(
        "PauseParameter",
        "The SSM parameter that holds a pause",
        resourceNames.parameters() + "/" + Pause.PARAMETER);
    output("EventQueueUrl", "The SQS queue that starts the controller", events.getQueueUrl());
    output("LifecycleQueueUrl", "The former name of EventQueueUrl", events.getQueueUrl());
    output("SecretsKeyArn", "The KMS key of the cluster's secrets", functions.secretsKeyArn());
    output("VpcId", "The VPC", network.vpc().getVpcId());
    output("Version", "The version of Apiarist", Version.current());
    output(
        "NodeScriptVersion",
        "Nodes with an earlier node script are out of date",
        Integer.toString(OutOfDateNodes.SCRIPT_VERSION));
  }

  /** Adds outputs for load balancers, databases and resource policies outside the stack. */
  private void accessOutputs(NodeRoles roles) {
    output("PrivateSubnetIds", "The subnets of nodes and functions", ids(network.privateSubnets()));
    List<ISubnet> publicSubnets = network.vpc().getPublicSubnets();
    if (!publicSubnets.isEmpty()) {
      output("PublicSubnetIds", "The subnets for load balancers", ids(publicSubnets));
    }
    for (Node.Role role : Node.Role.values()) {
      output(
          role == Node.Role.MANAGER ? "ManagerSecurityGroupId" : "WorkerSecurityGroupId",
          "The security group of " + role.word() + "s",
          securityGroups.of(role).getSecurityGroupId());
    }
    output("NodeRoleArns", "The IAM roles of nodes", String.join(",", roles.arns()));
  }

  private static String ids(List<ISubnet> subnets) {
    return subnets.stream().map(ISubnet::getSubnetId).collect(Collectors.joining(","));
  }

  /** Removes the trailing slash from a Function URL. */
  private static String withoutSlash(String url) {
    List<String> parts = Fn.split("/", url);
    return Fn.join("//", List.of(Fn.select(0, parts), Fn.select(2, parts)));
  }

  /** Adds an output of the stack. Commands find it by its name, also in the stack of a user. */
  private void output(String name, String description, String value) {
    CfnOutput.Builder.create(this, name)
        .description(description)
        .value(value)
        .build()
        .overrideLogicalId(name);
  }
}
