package dev.apiarist.local.cloud;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.apiarist.aws.AwsClients;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.GroupName;
import dev.apiarist.cluster.port.AutoScalingGroups;
import dev.apiarist.cluster.port.LoadBalancer;
import dev.apiarist.cluster.port.LoadBalancer.Listener;
import dev.apiarist.cluster.port.LoadBalancer.TargetGroup;
import dev.apiarist.fake.MutableClock;
import dev.apiarist.json.Json;
import dev.apiarist.local.autoscaling.InstanceFleet.Health;
import dev.apiarist.local.aws.Bytes;
import dev.apiarist.local.aws.HttpAnswer;
import dev.apiarist.local.aws.HttpEndpoint;
import dev.apiarist.local.aws.TestEndpoint;
import dev.apiarist.local.ec2.FakeMachines;
import dev.apiarist.local.ec2.MachineSpec;
import dev.apiarist.local.lambda.LambdaFunction;
import dev.apiarist.program.Wait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.awscore.client.builder.AwsSyncClientBuilder;
import software.amazon.awssdk.core.SdkClient;
import software.amazon.awssdk.services.autoscaling.AutoScalingClient;
import software.amazon.awssdk.services.autoscaling.model.AutoScalingGroup;
import software.amazon.awssdk.services.autoscaling.model.LifecycleState;
import software.amazon.awssdk.services.cloudformation.CloudFormationClient;
import software.amazon.awssdk.services.cloudformation.model.CloudFormationException;
import software.amazon.awssdk.services.cloudformation.model.Output;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/** Starts the sample stack and checks that everything in its template runs. */
class LocalCloudTest {
  private static final MutableClock CLOCK = new MutableClock();
  private static final FakeMachines MACHINES = new FakeMachines();

  @TempDir private static Path directory;
  private static LocalCloud cloud;

  @BeforeAll
  static void start() {
    cloud =
        LocalCloud.startWithoutTimer(
            new LocalCloudOptions(
                new SampleAssembly().write(directory.resolve("cdk.out")),
                "127.0.0.1",
                0,
                directory.resolve("state"),
                MACHINES,
                CLOCK));
  }

  @AfterAll
  static void stop() {
    cloud.close();
    assertThat(MACHINES.all()).as("machines left").isEmpty();
    assertThat(log("sample-setup")).contains("\"RequestType\":\"Delete\"");
    assertThat(log("sample-setup")).contains("\"PhysicalResourceId\":\"made-1\"");
  }

  @Test
  void resolvesOutputs() {
    assertThat(cloud.stackName()).isEqualTo("Sample");
    assertThat(cloud.outputs())
        .containsEntry("QueueUrl", cloud.awsEndpoint() + "/000000000000/sample-steps")
        .containsEntry(
            "EnrollUrl", cloud.functionUrl("sample-enroll").map(URI::toString).orElse("none"));
    assertThat(cloud.outputs()).containsEntry("Vpc", "Sample-Vpc");
  }

  private static AwsClients aws() {
    return AwsClients.of(
        Map.of(
            "AWS_REGION",
            LocalCloud.REGION,
            "AWS_ACCESS_KEY_ID",
            cloud.administrator().accessKey(),
            "AWS_SECRET_ACCESS_KEY",
            cloud.administrator().secretKey(),
            "AWS_ENDPOINT_URL",
            cloud.awsEndpoint().toString()),
        CLOCK);
  }

  @Test
  void keepsTheInstanceTypesOfAGroupThatGetsAnotherTemplateVersion() {
    AutoScalingGroups groups = aws().autoScalingGroups("sample");

    groups.setTemplateVersion(new GroupName("sample-web.4x16"), "1");

    assertThat(groups.groups())
        .singleElement()
        .extracting(Group::instanceTypes)
        .isEqualTo(List.of("m7g.xlarge", "m8g.xlarge"));
  }

  @Test
  void givesAllSizesOfAGroupTheSameNewTemplateVersion() throws IOException {
    assertThat(outdate("web")).isEqualTo(200);

    assertThat(cloud.services().autoScaling().describe())
        .extracting(group -> group.definition().launchTemplate().version())
        .containsExactly("2", "2");
    assertThat(outdate("wbe")).isEqualTo(404);
  }

  private static int outdate(String group) throws IOException {
    URI route = cloud.awsEndpoint().resolve("/_local/outdate/" + group);
    return ((HttpURLConnection) route.toURL().openConnection()).getResponseCode();
  }

  /** The load balancer's clock is faster, so a second is enough to release the target group. */
  @Test
  void opensAndClosesPortsOfTheLoadBalancer() throws IOException {
    String arn =
        "arn:aws:elasticloadbalancing:us-east-1:000000000000:loadbalancer/net/Sample-Balancer/local";
    LoadBalancer loadBalancer = aws().loadBalancer(arn, "sample");
    int port;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
      assertThatExceptionOfType(DependencyException.class)
          .isThrownBy(() -> loadBalancer.open(port, "TCP"))
          .withMessageContaining("port " + port + " of this machine is in use");
      assertThat(loadBalancer.openedTargetGroups()).isEmpty();
    }

    loadBalancer.open(port, "TCP");
    loadBalancer.open(port, "TCP");
    assertThat(cloud.loadBalancerPorts()).containsEntry(port, port);
    assertThat(loadBalancer.targetGroups()).extracting(TargetGroup::port).contains(port);
    Listener opened =
        loadBalancer.listeners().stream().filter(Listener::opened).findFirst().orElseThrow();
    loadBalancer.close(opened);

    assertThat(cloud.loadBalancerPorts()).doesNotContainKey(port);
    assertThatExceptionOfType(DependencyException.class)
        .isThrownBy(() -> loadBalancer.deleteTargetGroup(opened.targetGroup()))
        .matches(failed -> failed.code() == ErrorCode.BUSY);
    CLOCK.advance(Duration.ofSeconds(1));
    loadBalancer.deleteTargetGroup(opened.targetGroup());
    assertThat(loadBalancer.openedTargetGroups()).isEmpty();
  }

  @Test
  void describesTheStack() {
    CloudFormationClient client =
        aws().sdk().configure(CloudFormationClient.builder(), "cloudformation").build();

    assertThat(
            client
                .describeStacks(it -> it.stackName("Sample"))
                .stacks()
                .getFirst()
                .outputs()
                .stream()
                .collect(Collectors.toMap(Output::outputKey, Output::outputValue)))
        .isEqualTo(cloud.outputs());
    assertThatExceptionOfType(CloudFormationException.class)
        .isThrownBy(() -> client.describeStacks(it -> it.stackName("Other")))
        .withMessageContaining("Stack with id Other does not exist");
  }

  @Test
  void createsTheCustomResourceThroughItsFunction() {
    assertThat(log("sample-setup"))
        .contains("\"RequestType\":\"Create\"")
        .contains("\"LogicalResourceId\":\"Cluster\"")
        .contains("\"Cluster\":\"sample\"");
  }

  @Test
  void setsTheTimeToLiveOfTheTable() {
    try (DynamoDbClient dynamo = client(DynamoDbClient.builder())) {
      assertThat(
              dynamo
                  .describeTimeToLive(table -> table.tableName("sample"))
                  .timeToLiveDescription()
                  .attributeName())
          .isEqualTo("expiresAt");
    }
  }

  @Test
  void givesFunctionsTheirEnvironment() throws Exception {
    LambdaFunction enroll = cloud.services().lambda().find("sample-enroll").orElseThrow();

    Object environment =
        Json.parse(enroll.invoke(Bytes.utf8("\"please describe\"")).payload().text());

    assertThat(Json.textAt(environment, "", "own")).isEqualTo("s3");
    assertThat(Json.textAt(environment, "", "endpoint")).isEqualTo(cloud.awsEndpoint().toString());
    assertThat(enroll.settings().environment())
        .containsEntry("APIARIST_INGRESS_DEREGISTRATION_WAIT", "PT10S");
  }

  @Test
  @Tag("slow") // It needs curl.
  void forwardsFromTheLoadBalancerToAnInstance() throws Exception {
    Wait.QUICK.until(
        () -> {
          cloud.tick();
          return MACHINES.all().keySet().stream().anyMatch(LocalCloudTest::isRunning);
        });
    String instance = MACHINES.all().keySet().iterator().next();
    String address = cloud.services().ec2().privateAddress(instance).orElseThrow();
    try (HttpEndpoint _ =
        HttpEndpoint.open(
            "node", address, 18443, _ -> HttpAnswer.text(200, "text/plain", "hello"))) {
      String form =
          "Action=RegisterTargets&Version=2015-12-01&TargetGroupArn=%s&Targets.member.1.Id=%s"
              .formatted(cloud.outputs().get("WebTargets"), instance);
      assertThat(
              curl(
                  "--user",
                  cloud.administrator().accessKey() + ":" + cloud.administrator().secretKey(),
                  "--aws-sigv4",
                  "aws:amz:us-east-1:elasticloadbalancing",
                  "--data",
                  form,
                  cloud.awsEndpoint().toString()))
          .contains("<RegisterTargetsResponse ");

      assertThat(curl("http://127.0.0.1:" + cloud.loadBalancerPorts().get(443))).isEqualTo("hello");
    }
  }

  private static boolean isRunning(String instance) {
    return cloud.services().ec2().health(instance) == Health.RUNNING;
  }

  private static String curl(String... arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of("curl", "--silent", "--show-error"));
    command.addAll(List.of(arguments));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  @Test
  @Tag("slow") // It needs curl.
  void bootsAnInstanceAndSendsItsLaunchHookToTheFunction() throws Exception {
    Wait.QUICK.until(
        () -> {
          cloud.tick();
          return log("sample-lifecycle").contains("EC2 Instance-launch Lifecycle Action");
        });

    assertThat(log("sample-lifecycle"))
        .contains("\\\"LifecycleHookName\\\":\\\"launch\\\"")
        .contains("\\\"AutoScalingGroupName\\\":\\\"sample-web\\\"");
    MachineSpec machine = MACHINES.all().values().iterator().next();
    assertThat(machine.imageId()).isEqualTo("ami-sample-image");
    assertThat(machine.userData())
        .startsWith("#!/bin/bash\nexport AWS_ENDPOINT_URL_CLOUDWATCH_LOGS=http://127.0.0.1:")
        .endsWith("\nenroll='" + cloud.outputs().get("EnrollUrl") + "'\n");
    assertThat(machine.tags())
        .containsEntry("docker.role", "front-end")
        .containsEntry("aws:autoscaling:groupName", "sample-web")
        .doesNotContainKey("not.propagated");
    assertThat(group().instances())
        .extracting(instance -> instance.lifecycleState())
        .containsExactly(LifecycleState.PENDING_WAIT);
    assertThat(enroll(machine))
        .contains("assumed-role/sample-worker/" + machine.instanceId())
        .endsWith("201");
  }

  @Test
  void invokesAFunctionOnItsSchedule() throws Exception {
    CLOCK.advance(Duration.ofMinutes(1));

    Wait.QUICK.until(
        () -> {
          cloud.tick();
          return log("sample-lifecycle").contains("Scheduled Event");
        });
  }

  /** Enrolls a machine as its boot script does: metadata token, credentials, signed call. */
  private static String enroll(MachineSpec machine) throws Exception {
    String script =
        """
        set -euo pipefail
        token=$(curl -fsS -X PUT -H 'X-aws-ec2-metadata-token-ttl-seconds: 60' "$imds/latest/api/token")
        get() { curl -fsS -H "X-aws-ec2-metadata-token: $token" "$imds/latest/$1"; }
        credentials=$(get "meta-data/iam/security-credentials/$(get meta-data/iam/security-credentials/)")
        field() { printf '%s' "$credentials" | sed 's/.*"'"$1"'":"\\([^"]*\\)".*/\\1/'; }
        printf 'user = "%s:%s"\\nheader = "x-amz-security-token: %s"\\n' \
          "$(field AccessKeyId)" "$(field SecretAccessKey)" "$(field Token)" |
          curl -sS -K - --aws-sigv4 "aws:amz:us-east-1:lambda" \
            -H 'content-type: application/json' -w '%{http_code}' -d '{"phase":"configure"}' "$url"
        """;
    ProcessBuilder shell = new ProcessBuilder("bash", "-c", script).redirectErrorStream(true);
    shell.environment().put("imds", machine.metadataService().toString());
    shell.environment().put("url", cloud.outputs().getOrDefault("EnrollUrl", ""));
    Process process = shell.start();
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  private static AutoScalingGroup group() {
    try (AutoScalingClient autoScaling = client(AutoScalingClient.builder())) {
      return autoScaling
          .describeAutoScalingGroups(groups -> groups.autoScalingGroupNames("sample-web"))
          .autoScalingGroups()
          .getFirst();
    }
  }

  private static <
          B extends AwsClientBuilder<B, C> & AwsSyncClientBuilder<B, C>, C extends SdkClient>
      C client(B builder) {
    return TestEndpoint.client(
        builder,
        cloud.awsEndpoint(),
        StaticCredentialsProvider.create(
            AwsBasicCredentials.create(
                cloud.administrator().accessKey(), cloud.administrator().secretKey())));
  }

  private static String log(String function) {
    Path log = directory.resolve("state").resolve("logs").resolve(function + ".log");
    try {
      return Files.exists(log) ? Files.readString(log) : "";
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
