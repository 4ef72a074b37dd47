package dev.apiarist.aws;

import dev.apiarist.cluster.BlockVolumes;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.load.LoadPermissions;
import dev.apiarist.cluster.port.AutoScalingGroups;
import dev.apiarist.cluster.port.BackupStore;
import dev.apiarist.cluster.port.IdentityProof;
import dev.apiarist.cluster.port.Instances;
import dev.apiarist.cluster.port.LoadBalancer;
import dev.apiarist.cluster.port.LoadSources;
import dev.apiarist.cluster.port.NodeDisks;
import dev.apiarist.cluster.port.ParameterStore;
import dev.apiarist.cluster.port.RegistryLogin;
import dev.apiarist.cluster.port.StackResources;
import dev.apiarist.cluster.use.UsageReports;
import dev.apiarist.notification.EventBusTarget;
import dev.apiarist.notification.SnsTopicTarget;
import dev.apiarist.pass.ControllerTrigger;
import dev.apiarist.request.Alarms;
import dev.apiarist.store.ControllerLease;
import dev.apiarist.store.FirstManagerLease;
import dev.apiarist.store.Journal;
import dev.apiarist.store.LeaseStore;
import dev.apiarist.store.Locks;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;

/**
 * Creates the AWS implementation of every port from the environment of a Lambda function. Clients
 * are created and connected on first use. Safe for use by several threads.
 */
public record AwsClients(
    AwsEnvironment environment, SdkClients sdk, AwsRetryClient aws, InstantSource clock) {
  private static final Duration CONNECT = Duration.ofSeconds(2);
  private static final Duration READ = Duration.ofSeconds(5);

  /** Enough for a function's cold start, and for its call to AWS whose three attempts time out. */
  private static final Duration SLOW_READ = Duration.ofSeconds(28);

  /**
   * Reads {@code AWS_REGION}, Lambda's credentials and {@code AWS_ENDPOINT_URL}. Only {@code
   * AWS_ENDPOINT_URL} selects a different cloud, such as an emulator.
   *
   * @throws IllegalArgumentException naming the missing variable
   */
  public static AwsClients of(Map<String, String> variables, InstantSource clock) {
    return of(AwsEnvironment.of(variables), READ, clock);
  }

  /** Asks a provider for the credentials of each call, so that they can be renewed. */
  public static AwsClients of(
      Map<String, String> variables, AwsCredentialsProvider credentials, InstantSource clock) {
    return of(AwsEnvironment.of(variables, credentials), READ, clock);
  }

  private static AwsClients of(AwsEnvironment environment, Duration read, InstantSource clock) {
    SdkClients sdk = new SdkClients(environment, CONNECT, read);
    AwsRetryClient aws = new AwsRetryClient(environment, sdk.http(), AwsClients::sleep);
    return new AwsClients(environment, sdk, aws, clock);
  }

  /** Returns clients that wait longer for an answer. */
  public AwsClients forSlowCalls() {
    return of(environment, SLOW_READ, clock);
  }

  public AutoScalingGroups autoScalingGroups(String cluster) {
    return new AwsAutoScalingGroups(sdk, new AwsTargets(aws), cluster);
  }

  /** Reads a cluster's groups with the one permission that its deploy policy has. */
  public List<Group> groupsWithoutWarmPools(String cluster) {
    return new AwsAutoScalingGroups(sdk, new AwsTargets(aws), cluster).groupsWithoutWarmPools();
  }

  public IdentityProof.TokenService tokenService() {
    return new SignedCallerIdentity(environment, aws);
  }

  public Instances instances() {
    return new AwsInstances(aws);
  }

  public BlockVolumes blockVolumes(String cluster) {
    return new AwsBlockVolumes(aws, cluster);
  }

  public NodeDisks nodeDisks(String cluster) {
    return new AwsNodeDisks(aws, cluster);
  }

  public BackupStore backups() {
    return new S3BackupStore(environment, aws);
  }

  public LoadBalancer loadBalancer(String arn, String cluster) {
    return new AwsLoadBalancer(aws, arn, cluster);
  }

  /** Reads and writes parameters under a prefix, with AWS's own key for secrets. */
  public ParameterStore parameters(String prefix) {
    return parameters(prefix, Optional.empty());
  }

  /**
   * Reads and writes parameters under a prefix.
   *
   * @param prefix such as {@code /apiarist/demo}, without a slash at its end
   * @param secretsKey the ARN of the KMS key for secrets; empty for AWS's own key
   */
  public ParameterStore parameters(String prefix, Optional<String> secretsKey) {
    return new SsmParameterStore(sdk, prefix, secretsKey);
  }

  public ControllerTrigger.Queue messages(String queueUrl) {
    return body ->
        aws.json(
            "sqs",
            "1.0",
            "AmazonSQS",
            "SendMessage",
            Map.of("QueueUrl", queueUrl, "MessageBody", body));
  }

  public SnsTopicTarget.Topic topic(String arn) {
    return (subject, message) -> {
      XmlElement _ =
          aws.query(
              "sns",
              "2010-03-31",
              "Publish",
              Map.of("TopicArn", arn, "Subject", subject, "Message", message));
    };
  }

  public EventBusTarget.EventBus eventBus(String bus) {
    return new EventBridgePublisher(aws, bus);
  }

  public StackResources stackResources() {
    return new StackResources() {
      @Override
      public Resource find(String stackId, String logicalId) {
        Map<String, String> resource = Map.of("StackName", stackId, "LogicalResourceId", logicalId);
        XmlElement detail = query("DescribeStackResource", resource).child("StackResourceDetail");
        return new Resource(detail.text("ResourceType"), detail.text("ResourceStatus"));
      }

      @Override
      public String status(String stackId) {
        return query("DescribeStacks", Map.of("StackName", stackId))
            .child("Stacks")
            .child("member")
            .text("StackStatus");
      }

      private XmlElement query(String action, Map<String, String> parameters) {
        return aws.query("cloudformation", "2010-05-15", action, parameters);
      }
    };
  }

  /** The journal in a table. It also writes each decision to standard output. */
  public Journal journal(String table) {
    return journal(table, System.out::println);
  }

  /** Returns a journal that gives each decision to a log, as a line of JSON. */
  public Journal journal(String table, Consumer<String> log) {
    return new DynamoJournal(new DynamoTable(sdk, table), clock, log, new ConcurrentHashMap<>());
  }

  public LeaseStore leases(String table) {
    return new DynamoLeaseStore(new DynamoTable(sdk, table));
  }

  public UsageReports usageReports(String table) {
    return new DynamoUsageReports(sdk, table);
  }

  public Locks locks(String table) {
    return new DynamoLocks(new DynamoTable(sdk, table), AwsClients::sleep);
  }

  public ControllerLease controllerLease(String table) {
    return new DynamoControllerLease(new DynamoTable(sdk, table));
  }

  public FirstManagerLease firstManagerLease(String table) {
    return new DynamoFirstManagerLease(new DynamoTable(sdk, table));
  }

  public RegistryLogin registryLogin() {
    return new EcrRegistry(aws).login();
  }

  /** Reads the queues that are in the same account as the one whose URL is given, and metrics. */
  public LoadSources loadSources(LoadPermissions permissions, Supplier<String> knownQueue) {
    return new AwsLoadSources(
        permissions, new SqsBacklogs(aws, knownQueue), new CloudWatchMetrics(aws), READ);
  }

  public Alarms alarms() {
    return new CloudWatchAlarms(aws);
  }

  /**
   * Reads the certificates of SNS and confirms subscriptions. A different cloud, such as an
   * emulator, serves the same paths at its own address.
   */
  public Function<URI, String> snsEndpoint() {
    return url ->
        aws.get(
            environment
                .endpoint()
                .map(other -> other.resolve(url.toString().replaceFirst("^https?://[^/]+", "")))
                .orElse(url),
            "sns " + url.getPath());
  }

  public static void sleep(Duration duration) {
    try {
      Thread.sleep(duration);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  public String region() {
    return environment.region();
  }
}
