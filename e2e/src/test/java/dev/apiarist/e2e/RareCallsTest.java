package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.aws.AwsClients;
import dev.apiarist.cli.access.AwsAccess;
import dev.apiarist.cli.access.StackHistory;
import dev.apiarist.cli.deploy.SynthesisedCheckout;
import dev.apiarist.cluster.BlockVolumes;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.GroupName;
import dev.apiarist.cluster.group.ScheduledEvent;
import dev.apiarist.cluster.load.LoadPermissions;
import dev.apiarist.cluster.load.LoadReading;
import dev.apiarist.cluster.load.LoadSource;
import dev.apiarist.cluster.port.BackupStore;
import dev.apiarist.cluster.port.Instances;
import dev.apiarist.cluster.port.LoadBalancer;
import dev.apiarist.cluster.port.LoadSources;
import dev.apiarist.cluster.use.UsageReports;
import dev.apiarist.json.Json;
import dev.apiarist.local.aws.AwsCaller;
import dev.apiarist.local.aws.TestEndpoint;
import dev.apiarist.local.cloud.LocalCloud;
import dev.apiarist.local.engine.EngineFixture;
import dev.apiarist.local.iam.Credentials;
import dev.apiarist.program.Wait;
import dev.apiarist.store.Decision;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.Subject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/**
 * Makes the calls that functions make only with rare settings, failures or timing, each with the
 * function's role. So the judges see these calls in every run
 * (docs/adr/0140-independent-judges.md).
 */
@Tag("integration")
class RareCallsTest {
  private static final String TOPIC = "arn:aws:sns:us-east-1:000000000000:operations";
  private static final String CERTIFICATES = "arn:aws:acm:us-east-1:000000000000:certificate/";
  private static final int PUBLISHED = EngineFixture.freePort();
  private static final String CONFIGURATION =
      """
      cluster: small
      managers: {count: 1}
      groups:
        web: {min: 1, max: 4, warm: 1}
      ingress: {group: web, domain: example.com, certificate: "%s", publish: %d-%<d}
      roles: {orders: {}, tools: {groups: [managers]}, billing: {arn: "arn:aws:iam::000000000000:role/billing"}}
      storage: {volumes: true}
      services: {queues: [orders], cloudWatch: true}
      notify: {topic: "%s", email: ops@example.com}
      """
          .formatted(CERTIFICATES + "01234567-89ab-cdef-0123-456789abcdef", PUBLISHED, TOPIC);
  private static final GroupName WEB = new GroupName("apiarist-small-web");

  @TempDir private static Path home;
  private static LocalCloud cloud;
  private static InstanceId worker;

  @BeforeAll
  static void start() throws IOException {
    cloud = CloudWithFakeMachines.start(SynthesisedCheckout.at(home, CONFIGURATION));
    cloud.services().sns().add(TOPIC);
    worker = awaitFirst(RareCallsTest::launch).instance();
  }

  /** Advances only EC2 and Auto Scaling, so that no schedule starts the controller. */
  private static Stream<Group.Member> launch() {
    cloud.services().ec2().tick();
    cloud.services().autoScaling().tick();
    Group web = web("controller");
    return web.members().stream()
        .filter(it -> it.lifecycleState().equals("Pending:Wait") && !web.warmPool().isEmpty());
  }

  @AfterAll
  static void stop() {
    if (cloud != null) {
      cloud.close();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"alarms", "controller", "enroll", "webhook"})
  void readsAWarmPool(String function) {
    Wait.QUICK.until(() -> web(function).warmPool().size() == 1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"alarms", "controller", "webhook"})
  void looksForAnInstanceRefresh(String function) {
    assertThat(as(function).autoScalingGroups("small").refreshInProgress(WEB)).isFalse();
  }

  @Test
  void asksWhetherTheStackRollsBack() {
    String id =
        cloud.services().place().arn("cloudformation", "stack/" + cloud.stackName() + "/local");

    assertThat(as("setup").stackResources().status(id)).isEqualTo("CREATE_COMPLETE");
  }

  /** These are the user's calls, during {@code deploy}. */
  @Test
  void collectsTheHistoryOfTheStack() {
    AwsClients user = SmallCloud.administratorClients(cloud);
    Instant now = Instant.now();
    for (String group : List.of("/apiarist/small/nodes", "/apiarist/small/containers")) {
      Map<String, Object> request =
          new HashMap<>(Map.of("logGroupName", group, "logStreamName", "i-1"));
      user.aws().json("logs", "1.1", "Logs_20140328", "CreateLogStream", request);
      request.put("logEvents", List.of(Map.of("timestamp", now.toEpochMilli(), "message", "boot")));
      user.aws().json("logs", "1.1", "Logs_20140328", "PutLogEvents", request);
    }
    user.journal("apiarist-small")
        .record(
            new Decision(
                now, DecisionKind.ENROLL, Subject.of(worker), Outcome.REFUSED, "late", Map.of()));
    StackHistory history =
        new StackHistory(user, "small", now.minusSeconds(3600), Assertions::fail);

    // The second reading repeats the first.
    for (int i = 0; i < 2; i++) {
      history.collect();
      history.collectLogs();
    }

    Map<String, String> files = history.files();
    assertThat(files).doesNotContainKey("logs/containers.log");
    assertThat(files.get("logs/nodes.log")).containsOnlyOnce(" i-1 boot\n");
    assertThat(files.get("stack-events.txt")).containsOnlyOnce("CREATE_COMPLETE AWS::EC2::VPC ");
    assertThat(files.get("scaling-activities.txt")).contains(WEB.value(), worker.value());
    assertThat(files.get("journal.jsonl")).containsOnlyOnce("\"late\"");
  }

  @Test
  void controllerExtendsAndExaminesASlowLaunch() {
    AwsClients aws = as("controller");

    aws.autoScalingGroups("small")
        .heartbeat(new Group.LifecycleHook(WEB, Group.LifecycleHook.LAUNCH, worker));

    assertThat(aws.autoScalingGroups("small").launchFailure(WEB, Instant.EPOCH)).isEmpty();
    assertThat(aws.instances().consoleOutput(worker)).contains(worker.value());
  }

  @Test
  void controllerReadsAScheduledEventUntilItIsCancelled() {
    Instances ec2 = as("controller").instances();
    ScheduledEvent event =
        new ScheduledEvent("instance-retirement", Instant.parse("2040-01-02T03:00:00Z"));

    cloud
        .services()
        .ec2()
        .scheduledEvents()
        .schedule(worker.value(), event.code(), event.notBefore());
    Wait.QUICK.until(() -> ec2.scheduledEvents(List.of(worker)).equals(Map.of(worker, event)));

    cloud.services().ec2().scheduledEvents().cancel(worker.value());
    Wait.QUICK.until(() -> ec2.scheduledEvents(List.of(worker)).isEmpty());
  }

  @Test
  void controllerSuspendsTheBalancingOfZones() {
    as("controller").autoScalingGroups("small").suspend(WEB, "AZRebalance");

    Wait.QUICK.until(() -> web("controller").suspendedProcesses().contains("AZRebalance"));
  }

  @Test
  void controllerEnlargesAVolume() {
    BlockVolumes volumes = as("controller").blockVolumes("small");
    String volume = volumes.create("us-east-1a", "data", size("1GiB"), "token");
    Wait.QUICK.until(() -> !volumes.volumes().isEmpty());

    volumes.modify(volume, size("2GiB"));

    Wait.QUICK.until(() -> sizes(volumes).equals(List.of(2)));
  }

  @Test
  void controllerListsSnapshots() {
    assertThat(as("controller").blockVolumes("small").snapshots()).isEmpty();
  }

  @Test
  void controllerAddsAndRemovesACertificate() {
    LoadBalancer loadBalancer = CloudWithFakeMachines.loadBalancer(cloud);
    LoadBalancer.Listener https = listener(loadBalancer, LoadBalancer.Listener::isTls);
    String certificate = CERTIFICATES + "shop";

    loadBalancer.addCertificate(https, certificate);
    Wait.QUICK.until(() -> loadBalancer.certificates(https).contains(certificate));

    loadBalancer.removeCertificate(https, certificate);
    Wait.QUICK.until(() -> !loadBalancer.certificates(https).contains(certificate));
  }

  @Test
  void controllerClosesAPort() {
    LoadBalancer loadBalancer = CloudWithFakeMachines.loadBalancer(cloud);
    loadBalancer.open(PUBLISHED, "TCP");
    LoadBalancer.Listener opened = listener(loadBalancer, LoadBalancer.Listener::opened);

    loadBalancer.close(opened);
    Wait.QUICK.until(() -> deletes(loadBalancer, opened.targetGroup()));

    assertThat(cloud.loadBalancerPorts()).doesNotContainKey(PUBLISHED);
    Wait.QUICK.until(() -> loadBalancer.openedTargetGroups().isEmpty());
  }

  @ParameterizedTest
  @ValueSource(strings = {"controller", "webhook"})
  void readsAPrice(String function) {
    assertThat(as(function).instances().onDemandPrice("t4g.medium")).isPresent();
  }

  @Test
  void controllerReadsAQueueAndAMetric() {
    Object created =
        SmallCloud.administratorClients(cloud)
            .aws()
            .json("sqs", "1.0", "AmazonSQS", "CreateQueue", Map.of("QueueName", "orders"));
    LoadSource queue = new LoadSource.Queue("orders", "", "");
    LoadSource metric =
        new LoadSource.Metric("Shop", "Jobs", "Sum", Map.of(), OptionalDouble.of(7));
    LoadSources sources =
        as("controller")
            .loadSources(
                new LoadPermissions(List.of("orders"), true),
                () -> Json.textAt(created, "", "QueueUrl"));

    var expected = Map.of(queue, new LoadReading.Value(0), metric, new LoadReading.Value(7));
    Wait.QUICK.until(() -> sources.read(expected.keySet(), Instant.now()).equals(expected));
  }

  @Test
  void aNodeReportsOnlyItsOwnUseAndTheFunctionsReadIt() {
    String role = "apiarist-small-worker-web";
    String session = "arn:aws:sts::000000000000:assumed-role/" + role + "/";
    Credentials node = cloud.services().identities().assume(role, worker.value());
    try (DynamoDbClient dynamo =
        TestEndpoint.client(
            DynamoDbClient.builder(),
            cloud.awsEndpoint(),
            StaticCredentialsProvider.create(
                AwsSessionCredentials.create(
                    node.accessKey(), node.secretKey(), node.sessionToken())))) {
      report(dynamo, session + worker);

      assertThatThrownBy(() -> report(dynamo, session + "i-0123456789abcdef0"))
          .hasMessageContaining("is not authorized to perform: dynamodb:PutItem");
    }

    for (String function : List.of("controller", "webhook")) {
      String table = CloudWithFakeMachines.variable(cloud, function, "APIARIST_USAGE_TABLE");
      Wait.QUICK.until(
          () -> as(function).usageReports(table).read().keySet().equals(Set.of(worker)));
    }
  }

  @Test
  void aNodeAssumesOnlyTheRolesOfItsGroup() {
    Credentials node =
        cloud.services().identities().assume("apiarist-small-worker-web", worker.value());
    Map<String, String> shell = new HashMap<>(SmallCloud.administrator(cloud));
    shell.put("AWS_ACCESS_KEY_ID", node.accessKey());
    shell.put("AWS_SECRET_ACCESS_KEY", node.secretKey());
    shell.put("AWS_SESSION_TOKEN", node.sessionToken());
    AwsAccess aws = new AwsAccess(shell);
    String roles = "arn:aws:iam::000000000000:role/";

    assertThatNoException().isThrownBy(() -> aws.withRole(roles + "apiarist.small.orders"));
    assertThatNoException().isThrownBy(() -> aws.withRole(roles + "billing"));
    assertThatThrownBy(() -> aws.withRole(roles + "apiarist.small.tools"))
        .hasMessageContaining("is not authorized to perform: sts:AssumeRole");
    assertThat(cloud.outputs().get("RoleTrustPolicy"))
        .contains(roles + "apiarist-small-worker-web")
        .doesNotContain("manager");
  }

  private static void report(DynamoDbClient dynamo, String sessionArn) {
    Map<String, AttributeValue> item =
        Map.of(
            "pk", AttributeValue.fromS(new AwsCaller("", sessionArn, "").userId()),
            "at", AttributeValue.fromN("0"),
            "use", AttributeValue.fromS("1 1"));
    dynamo.putItem(it -> it.tableName(UsageReports.table("small")).item(item));
  }

  @Test
  void webhookLooksForBackups() {
    AwsClients aws = as("webhook");
    GroupName managers = new GroupName("apiarist-small-managers");
    String bucket =
        BackupStore.bucket(aws.autoScalingGroups("small").group(managers).orElseThrow());

    assertThat(aws.backups().list(bucket)).isEmpty();
  }

  @Test
  void notifyPublishesToATopic() {
    assertThatNoException()
        .isThrownBy(() -> as("notify").topic(TOPIC).publish("subject", "message"));
  }

  @Test
  void sendsMail() {
    String topic = cloud.outputs().getOrDefault("MailTopicArn", "");

    assertThatNoException().isThrownBy(() -> as("notify").topic(topic).publish("subject", "cause"));
  }

  /** Reads lag behind writes. This keeps what it has read, because the next may lag again. */
  private static <T> T awaitFirst(Supplier<Stream<T>> read) {
    List<T> found = new ArrayList<>();
    Wait.QUICK.until(() -> found.addAll(read.get().toList()));
    return found.getFirst();
  }

  private static BlockVolumes.Options size(String size) {
    return BlockVolumes.Options.of(Map.of("size", size));
  }

  private static List<Integer> sizes(BlockVolumes volumes) {
    return volumes.volumes().stream().map(it -> it.options().gibibytes()).toList();
  }

  private static LoadBalancer.Listener listener(
      LoadBalancer loadBalancer, Predicate<LoadBalancer.Listener> wanted) {
    return awaitFirst(() -> loadBalancer.listeners().stream().filter(wanted));
  }

  /** A target group stays in use for a moment after its listener is deleted. */
  private static boolean deletes(LoadBalancer loadBalancer, String targetGroup) {
    try {
      loadBalancer.deleteTargetGroup(targetGroup);
      return true;
    } catch (DependencyException failed) {
      assertThat(failed.code()).isEqualTo(ErrorCode.BUSY);
      return false;
    }
  }

  private static Group web(String function) {
    return as(function).autoScalingGroups("small").group(WEB).orElseThrow();
  }

  private static AwsClients as(String function) {
    return CloudWithFakeMachines.as(cloud, function);
  }
}
