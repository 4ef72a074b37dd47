package dev.apiarist.infra.stack;

import dev.apiarist.bootstrap.SecretRotation;
import dev.apiarist.infra.config.Architecture;
import dev.apiarist.infra.config.ClusterConfig;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import software.amazon.awscdk.Aws;
import software.amazon.awscdk.CfnResource;
import software.amazon.awscdk.CustomResource;
import software.amazon.awscdk.Duration;
import software.amazon.awscdk.RemovalPolicy;
import software.amazon.awscdk.Stack;
import software.amazon.awscdk.services.iam.AnyPrincipal;
import software.amazon.awscdk.services.iam.Effect;
import software.amazon.awscdk.services.iam.ManagedPolicy;
import software.amazon.awscdk.services.iam.Policy;
import software.amazon.awscdk.services.iam.PolicyStatement;
import software.amazon.awscdk.services.iam.Role;
import software.amazon.awscdk.services.iam.ServicePrincipal;
import software.amazon.awscdk.services.kms.Key;
import software.amazon.awscdk.services.lambda.Code;
import software.amazon.awscdk.services.lambda.Function;
import software.amazon.awscdk.services.lambda.FunctionUrl;
import software.amazon.awscdk.services.lambda.FunctionUrlAuthType;
import software.amazon.awscdk.services.lambda.FunctionUrlOptions;
import software.amazon.awscdk.services.lambda.RecursiveLoop;
import software.amazon.awscdk.services.lambda.Runtime;
import software.amazon.awscdk.services.s3.IBucket;
import software.constructs.Construct;

/**
 * The Lambda functions. They share one artifact, and each has its own role, log group and
 * environment.
 */
final class Functions extends Construct {
  private final Map<FunctionKind, Function> functions = new EnumMap<>(FunctionKind.class);
  private final ClusterConfig config;
  private final ResourceNames resourceNames;
  private final ClusterNetwork network;
  private final SecurityGroups securityGroups;
  private final Code code;
  private final FunctionEnvironment environment;
  private final FunctionUrl webhookUrl;
  private final FunctionUrl enrollUrl;
  private final Key secretsKey;
  private final IBucket backups;

  Functions(
      Construct scope,
      ClusterConfig config,
      ResourceNames resourceNames,
      ClusterNetwork network,
      SecurityGroups securityGroups,
      Code code,
      FunctionEnvironment environment) {
    super(scope, "Functions");
    this.config = config;
    this.resourceNames = resourceNames;
    this.network = network;
    this.securityGroups = securityGroups;
    this.code = code;
    this.environment = environment;
    secretsKey = secretsKey();
    backups = BackupBucket.create(this, secretsKey);
    for (FunctionKind kind : FunctionKind.values()) {
      if (kind != FunctionKind.NOTIFY || config.notifications().hasTarget()) {
        functions.put(kind, function(kind));
      }
    }
    CustomResource setup =
        customResource(this, "Cluster", "Custom::ApiaristCluster").properties(properties()).build();
    of(FunctionKind.WEBHOOK)
        .addEnvironment("APIARIST_WEBHOOK_TOKEN_SHA256", setup.getAttString("WebhookTokenSha256"))
        .addEnvironment("APIARIST_ALERT_TOKEN_SHA256", setup.getAttString("AlertTokenSha256"));
    // The webhook serves what the controller stores, so it must know a new form first.
    resourceOf(FunctionKind.CONTROLLER).addResourceDependency(resourceOf(FunctionKind.WEBHOOK));
    webhookUrl = url(FunctionKind.WEBHOOK, FunctionUrlAuthType.NONE);
    enrollUrl = url(FunctionKind.ENROLL, FunctionUrlAuthType.AWS_IAM);
  }

  Function of(FunctionKind kind) {
    return Objects.requireNonNull(functions.get(kind));
  }

  private CfnResource resourceOf(FunctionKind kind) {
    return (CfnResource) Objects.requireNonNull(of(kind).getNode().getDefaultChild());
  }

  FunctionUrl webhookUrl() {
    return webhookUrl;
  }

  FunctionUrl enrollUrl() {
    return enrollUrl;
  }

  IBucket backups() {
    return backups;
  }

  /**
   * Creates a custom resource whose deletion closes the ports that services have opened: with the
   * stack, or when {@code ingress.publish} is removed. The permission is a resource of its own, so
   * that it lasts until then.
   */
  CustomResource closePorts(String loadBalancer) {
    PolicyStatements policyStatements = new PolicyStatements(Stack.of(this), resourceNames);
    Policy policy =
        Policy.Builder.create(this, "ClosePorts")
            .statements(
                List.of(policyStatements.describeLoadBalancer(), policyStatements.closePorts()))
            .roles(List.of(Objects.requireNonNull(of(FunctionKind.SETUP).getRole())))
            .build();
    NagExemptions.functionRole(policy);
    NagExemptions.openPorts(Objects.requireNonNull(of(FunctionKind.CONTROLLER).getRole()));
    CustomResource ports =
        customResource(this, "PublishedPorts", "Custom::ApiaristPublishedPorts")
            .properties(Map.of("LoadBalancer", loadBalancer))
            .build();
    ports.getNode().addDependency(policy);
    return ports;
  }

  /** Starts a custom resource whose provider is {@code setup}. */
  CustomResource.Builder customResource(Construct scope, String id, String type) {
    return CustomResource.Builder.create(scope, id)
        .resourceType(type)
        .serviceToken(of(FunctionKind.SETUP).getFunctionArn())
        .serviceTimeout(Duration.minutes(5));
  }

  /**
   * Returns the properties of the custom resource. A change runs the setup again. The list of
   * parameters is included so that an update also creates new secrets in existing clusters.
   */
  private Map<String, String> properties() {
    SecretRotation rotation = config.rotation();
    Map<String, String> properties = new LinkedHashMap<>();
    properties.put("Cluster", config.cluster().value());
    properties.put("Parameters", String.join(",", PolicyStatements.ALL_PARAMETERS));
    properties.put("SecretsKey", secretsKey.getKeyArn());
    properties.put("WebhookTokenSerial", String.valueOf(rotation.webhookToken()));
    properties.put("KeepPreviousToken", String.valueOf(rotation.keepPreviousToken()));
    properties.put("ClientCertificateSerial", String.valueOf(rotation.clientCertificate()));
    return properties;
  }

  String secretsKeyArn() {
    return secretsKey.getKeyArn();
  }

  /**
   * Creates the key for the cluster's secrets in Parameter Store. Everyone with access to the
   * parameters can use AWS's default key, but this one requires an explicit permission. The alarms'
   * topic has a separate key, because its publishers need permission to decrypt. The key stays when
   * the stack is deleted, because the backups need it.
   */
  private Key secretsKey() {
    Key key =
        Key.Builder.create(this, "SecretsKey")
            .alias(resourceNames.prefixed(""))
            .description(
                "Encrypts the secrets and backups of the Swarm cluster "
                    + resourceNames.cluster()
                    + ".")
            .enableKeyRotation(true)
            .removalPolicy(RemovalPolicy.RETAIN_ON_UPDATE_OR_DELETE)
            .build();
    if (!config.admins().isEmpty()) {
      key.addToResourcePolicy(onlyAdminsDecrypt());
    }
    return key;
  }

  /**
   * Denies everyone else to decrypt, whatever their IAM policies allow. The account's root may, so
   * that the secrets cannot be lost. The functions' roles have a path, because the key cannot name
   * the roles whose policies name the key.
   */
  private PolicyStatement onlyAdminsDecrypt() {
    String account = "arn:%s:iam::%s:".formatted(Aws.PARTITION, Aws.ACCOUNT_ID);
    List<String> allowed =
        Stream.concat(
                Stream.of(account + "root", account + "role" + rolePath() + "*"),
                config.admins().stream())
            .toList();
    return PolicyStatement.Builder.create()
        .sid("OnlyAdminsDecrypt")
        .effect(Effect.DENY)
        .principals(List.of(new AnyPrincipal()))
        .actions(List.of("kms:Decrypt", "kms:ReEncryptFrom"))
        .resources(List.of("*"))
        .conditions(Map.of("ArnNotLike", Map.of("aws:PrincipalArn", allowed)))
        .build();
  }

  private String rolePath() {
    return "/apiarist/" + config.cluster() + "/";
  }

  private Function function(FunctionKind kind) {
    Construct scope = new Construct(this, kind.titleCase());
    Function.Builder function =
        Function.Builder.create(scope, "Function")
            .functionName(resourceNames.function(kind))
            .description(kind.description())
            .runtime(Runtime.JAVA_25)
            .architecture(architecture())
            .handler(kind.handler())
            .code(code)
            .memorySize(config.functions().memoryMebibytes())
            .timeout(Duration.seconds(kind.timeout().toSeconds()))
            .environment(environment.of(kind))
            .role(role(scope, kind))
            .logGroup(
                new LogGroups(config.logRetention())
                    .group(scope, "Logs", resourceNames.logGroup(kind)));
    if (kind.inVpc()) {
      function
          .vpc(network.vpc())
          .vpcSubnets(network.privateSelection())
          .securityGroups(List.of(securityGroups.of(kind)));
    }
    if (kind == FunctionKind.CONTROLLER) {
      // The controller sends messages to the queue that starts it. By default, Lambda stops such
      // a loop after about 16 messages.
      function.recursiveLoop(RecursiveLoop.ALLOW);
    }
    if (kind == FunctionKind.WEBHOOK && config.webhook().concurrency() > 0) {
      function.reservedConcurrentExecutions(config.webhook().concurrency());
    }
    return function.build();
  }

  private Role role(Construct scope, FunctionKind kind) {
    PolicyStatements policyStatements = new PolicyStatements(Stack.of(this), resourceNames);
    List<PolicyStatement> network =
        kind.inVpc() ? policyStatements.networkInterfaces(kind) : List.<PolicyStatement>of();
    FunctionPermissions permissions =
        new FunctionPermissions(
            policyStatements, config, secretsKey.getKeyArn(), backups.getBucketArn());
    List<PolicyStatement> statements =
        Stream.of(List.of(policyStatements.ownLogs(kind)), network, permissions.of(kind))
            .flatMap(List::stream)
            .toList();
    Role.Builder role =
        Role.Builder.create(scope, "Role")
            .assumedBy(new ServicePrincipal("lambda.amazonaws.com"))
            .inlinePolicies(PolicyStatements.inline("apiarist", statements));
    if (!config.admins().isEmpty()) {
      role.path(rolePath());
    }
    Role created = role.build();
    NagExemptions.functionRole(created);
    if (kind == FunctionKind.CONTROLLER) {
      for (Map.Entry<String, List<PolicyStatement>> policy :
          permissions.managedPolicies().entrySet()) {
        NagExemptions.functionRole(
            ManagedPolicy.Builder.create(scope, policy.getKey())
                .statements(policy.getValue())
                .roles(List.of(created))
                .build());
      }
    }
    return created;
  }

  private software.amazon.awscdk.services.lambda.Architecture architecture() {
    return config.functions().architecture() == Architecture.ARM64
        ? software.amazon.awscdk.services.lambda.Architecture.ARM_64
        : software.amazon.awscdk.services.lambda.Architecture.X86_64;
  }

  private FunctionUrl url(FunctionKind kind, FunctionUrlAuthType auth) {
    return of(kind).addFunctionUrl(FunctionUrlOptions.builder().authType(auth).build());
  }
}
