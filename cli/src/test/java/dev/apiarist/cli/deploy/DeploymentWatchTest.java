package dev.apiarist.cli.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.access.AwsAccess;
import dev.apiarist.json.Json;
import dev.apiarist.local.aws.HttpAnswer;
import dev.apiarist.local.aws.HttpCall;
import dev.apiarist.program.Command;
import dev.apiarist.program.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeploymentWatchTest {
  private static final String STACK = "AWS::CloudFormation::Stack";
  private static final String GROUP = "AWS::AutoScaling::AutoScalingGroup";
  private static final String CERTIFICATE = "AWS::CertificateManager::Certificate";
  private static final String QUOTA =
      "You have requested more vCPU capacity than your current vCPU limit of 5 allows.";
  private static final String ABANDONED = "Lifecycle Action with token %s was abandoned";

  @TempDir private Path folder;
  @AutoClose private final FakeAccount account = new FakeAccount();
  private final List<String> shown = new CopyOnWriteArrayList<>();
  private final List<Object> events = new CopyOnWriteArrayList<>();
  private final List<Object> activities = new CopyOnWriteArrayList<>();
  private final List<Object> journal = new CopyOnWriteArrayList<>();
  private volatile boolean logsExist = true;
  private Instant time = Instant.now().plusSeconds(3600);

  @BeforeEach
  void answer() {
    account.server.answer("DescribeStackEvents", _ -> Json.write(Map.of("StackEvents", events)));
    account.server.answer(
        "DescribeScalingActivities", _ -> Json.write(Map.of("Activities", activities)));
    account.server.on("POST /", this::logsOrJournal);
    account.add(GROUP, "Managers", "managers", "CREATE_IN_PROGRESS");
    account.add("AWS::DynamoDB::Table", "Table", "apiarist-bees", "CREATE_COMPLETE");
    account.add("AWS::Logs::LogGroup", "Logs", "/apiarist/bees/nodes", "CREATE_COMPLETE");
  }

  private HttpAnswer logsOrJournal(HttpCall call) {
    String type = "application/x-amz-json-1.0";
    if (!call.text().contains("logGroupName")) {
      return HttpAnswer.text(200, type, Json.write(Map.of("Items", journal)));
    }
    return logsExist
        ? HttpAnswer.text(
            200, type, "{\"events\": [{\"eventId\": \"1\", \"message\": \"no dnf\"}]}")
        : HttpAnswer.text(400, type, "{\"__type\": \"ResourceNotFoundException\"}");
  }

  private DeploymentWatch watch(boolean isCreation) {
    return new DeploymentWatch(account.aws("eu-west-1"), "bees", isCreation, folder, shown::add);
  }

  private String next() {
    time = time.plusSeconds(1);
    return time.toString();
  }

  private void event(String type, String status, String reason) {
    events.addFirst(
        Map.of(
            "Timestamp", next(),
            "ResourceType", type,
            "LogicalResourceId", type.substring(type.lastIndexOf(':') + 1),
            "ResourceStatus", status,
            "ResourceStatusReason", reason));
  }

  private void launch(String status, String message) {
    activities.addFirst(
        Map.of(
            "ActivityId",
            "a" + activities.size(),
            "AutoScalingGroupName",
            "managers",
            "StartTime",
            next(),
            "EndTime",
            next(),
            "Description",
            "Launching a new EC2 instance: i-" + activities.size(),
            "StatusCode",
            status,
            "StatusMessage",
            message));
  }

  private void decide(String kind, String instance, String outcome, String reason) {
    journal.addFirst(
        Map.of(
            "sk", Map.of("S", next() + "#1"),
            "kind", Map.of("S", kind),
            "subject", Map.of("S", instance),
            "outcome", Map.of("S", outcome),
            "reason", Map.of("S", reason)));
  }

  private List<Path> saved() throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(Files::isRegularFile).sorted().toList();
    }
  }

  @Test
  void namesTheZonesServersOnceWhenACertificateHasWaited() {
    String template =
        """
        {"Resources": {"Certificate": {"Properties": {"DomainValidationOptions": [{"HostedZoneId": "Z1"}]}}}}
        """;
    account.server.answer("GetTemplate", Json.write(Map.of("TemplateBody", template)));
    String zone =
        """
        <Response><HostedZone><Name>example.com.</Name></HostedZone>
        <DelegationSet><NameServers><NameServer>ns-1.example</NameServer></NameServers></DelegationSet></Response>
        """;
    account.server.on("GET /2013-04-01/hostedzone/Z1", _ -> HttpAnswer.text(200, "text/xml", zone));
    DeploymentWatch watch = watch(true);
    event(CERTIFICATE, "CREATE_IN_PROGRESS", "");

    watch.poll(time.plusSeconds(290));
    assertThat(shown).isEmpty();
    watch.poll(time.plusSeconds(300));
    watch.poll(time.plusSeconds(310));

    assertThat(String.join("\n", shown))
        .containsOnlyOnce("example.com has these name servers: ns-1.example.");
  }

  @Test
  void explainsAWaitingCertificateWithoutItsZoneButNoIssuedOne() {
    event(CERTIFICATE, "CREATE_IN_PROGRESS", "");
    watch(true).poll(time.plusSeconds(600));
    assertThat(shown).anyMatch(it -> it.contains("Check that ingress.zone is public"));

    shown.clear();
    event(CERTIFICATE, "CREATE_COMPLETE", "");
    watch(true).poll(time.plusSeconds(600));
    assertThat(shown).isEmpty();
  }

  @Test
  void showsEachLaunchJoinAndRefusalOnce() {
    DeploymentWatch watch = watch(true);
    event(STACK, "CREATE_IN_PROGRESS", "User Initiated");
    launch("MidLifecycleAction", "");
    decide("enroll", "i-0", "DONE", "it got a certificate");
    watch.poll();
    decide("join", "i-0", "DONE", "its node is Ready");
    launch("Failed", QUOTA);
    watch.poll();
    launch("Failed", QUOTA);
    decide("enroll", "i-9", "REFUSED", "it is in no\u001b group");
    watch.poll();

    assertThat(shown)
        .containsExactly(
            "Apiarist | managers: Launching a new EC2 instance: i-0",
            "Apiarist | i-0 has joined the swarm",
            "Apiarist | managers: a launch failed: " + QUOTA,
            "Apiarist |   " + DeploymentErrors.advice(QUOTA).orElseThrow(),
            "Apiarist | i-9 is refused: it is in no  group");
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void isSilentWhileTheCdkAsksAndThenSaysOnlyWhatItCannotRead() {
    events.add(Map.of("Timestamp", "2020-01-01T00:00:00Z", "ResourceStatus", "UPDATE_IN_PROGRESS"));
    DeploymentWatch watch = watch(false);
    launch("Successful", "");
    account.server.fail("POST /", "AccessDenied", "");

    watch.poll();

    assertThat(shown).isEmpty();
    assertThat(watch.explainFailure()).startsWith("Cannot read the journal").hasLineCount(1);
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void savesLogsThatTheRollbackHasDeletedAndNamesOnlyTheCauses() throws IOException {
    DeploymentWatch watch = watch(true);
    event(STACK, "CREATE_IN_PROGRESS", "User Initiated");
    launch("Cancelled", ABANDONED.formatted(UUID.randomUUID()));
    launch("Cancelled", ABANDONED.formatted(UUID.randomUUID()));
    watch.poll();
    event(GROUP, "CREATE_FAILED", "Group did not stabilize.");
    event("AWS::EC2::Route", "CREATE_FAILED", "Resource creation cancelled");
    event(STACK, "ROLLBACK_IN_PROGRESS", "The following resource(s) failed to create: [Route].");
    decide("join", "i-2", "FAILED", "it was terminated while it was launching");
    logsExist = false;
    watch.poll();

    assertThat(saved().get(1)).hasFileName("nodes.log").content().contains("no dnf");
    assertThat(shown.getLast()).startsWith("Apiarist | The logs are saved in " + folder);
    assertThat(watch.explainFailure())
        .startsWith("\nWhy the deployment failed:\n  managers: a launch failed: Lifecycle")
        .containsOnlyOnce("abandoned")
        .containsOnlyOnce("Instances did not join the swarm")
        .contains("  AutoScalingGroup: Group did not stabilize.\n", "saved in " + folder)
        .doesNotContain("Route", "i-2", "Cannot");
  }

  @Test
  void readsTheLogsOfARunningClusterOnlyAfterAFailure() throws IOException {
    DeploymentWatch watch = watch(false);
    event(STACK, "UPDATE_IN_PROGRESS", "User Initiated");
    event(STACK, "UPDATE_ROLLBACK_IN_PROGRESS", "Template error");
    watch.poll();
    assertThat(account.server.calls()).noneMatch(it -> it.text().contains("logGroupName"));

    assertThat(watch.explainFailure()).contains("  Stack: Template error\n");
    assertThat(saved().getFirst()).hasFileName("nodes.log");
  }

  @Test
  void showsWhatItMayReadAndSaysOnceWhatItMayNot() {
    DeploymentWatch watch = watch(true);
    account.server.fail("DescribeStackEvents", "AccessDenied", "");
    launch("Failed", QUOTA);

    watch.poll();
    watch.poll();

    assertThat(shown)
        .hasSize(3)
        .endsWith(
            "Apiarist | Cannot read the stack's events: cloudformation DescribeStackEvents:"
                + " AccessDenied");
    assertThat(watch.explainFailure()).contains(QUOTA, "saved in");
  }

  @Test
  void namesTheCauseWhenItCannotSave() throws IOException {
    folder = Files.createFile(folder.resolve("a-file"));
    DeploymentWatch watch = watch(true);
    event(STACK, "CREATE_IN_PROGRESS", "User Initiated");
    event(GROUP, "CREATE_FAILED", QUOTA);

    watch.poll();

    assertThat(watch.explainFailure())
        .contains(QUOTA, "Cannot follow the deployment")
        .doesNotContain("saved in");
  }

  @Test
  void watchesBesideTheDeployment() {
    CompletableFuture<String> line = new CompletableFuture<>();
    DeploymentWatch watch =
        new DeploymentWatch(account.aws("eu-west-1"), "bees", true, folder, line::complete);
    launch("InProgress", "");

    int status =
        watch.during(
            Duration.ofMillis(10),
            () -> line.orTimeout(2, TimeUnit.MINUTES).join().length(),
            _ -> {});

    assertThat(status).isEqualTo("Apiarist | managers: Launching a new EC2 instance: i-0".length());
  }

  @Test
  void recognisesADeletedSourceByTheErrorsCode() {
    DeploymentWatch watch = watch(true);
    account.server.on(
        "POST /",
        _ ->
            HttpAnswer.text(
                400,
                "application/x-amz-json-1.0",
                "{\"__type\": \"com.amazonaws.dynamodb.v20120810#ResourceNotFoundException\"}"));
    account.server.fail(
        "DescribeScalingActivities", "ValidationError", "AutoScalingGroup name not found");
    account.server.fail("DescribeStackEvents", "AccessDenied", "the role does not exist");

    assertThat(watch.explainFailure()).startsWith("Cannot read the stack's events").hasLineCount(1);
  }

  @Test
  void blamesNoJoinWhenTheLaunchHasFailed() {
    DeploymentWatch watch = watch(true);
    event(STACK, "CREATE_IN_PROGRESS", "User Initiated");
    launch("Failed", QUOTA);
    event(GROUP, "CREATE_FAILED", "Group did not stabilize.");

    assertThat(watch.explainFailure()).contains("vCPU quota").doesNotContain("did not join");
  }

  /** A deployment that gets a signal. Background jobs ignore SIGINT, which Java treats alike. */
  static final class Interrupted {
    private Interrupted() {}

    public static void main(String[] arguments) {
      new DeploymentWatch(
              new AwsAccess(System.getenv()), "bees", true, Path.of(arguments[0]), _ -> {})
          .during(
              Duration.ofHours(1),
              () -> {
                var _ =
                    Command.run(
                        Wait.QUICK.limit(),
                        Map.of(),
                        List.of("sh", "-c", "kill " + ProcessHandle.current().pid()));
                return new CompletableFuture<Integer>().join();
              },
              System.out::print);
    }
  }

  @Test
  void savesTheLogsAndNamesTheCauseAfterAnInterruption() throws IOException {
    event(STACK, "CREATE_IN_PROGRESS", "User Initiated");
    launch("Failed", QUOTA);
    List<String> command =
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            Interrupted.class.getName(),
            folder.toString());

    assertThat(Command.run(Duration.ofMinutes(5), account.shell, command).output())
        .containsSubsequence("continues without this command", QUOTA, "saved in " + folder);
    assertThat(saved().getFirst()).hasFileName("nodes.log");
  }

  @Test
  void advisesNoOtherInstanceTypeForAnImageThatIsNotFree() {
    assertThat(DeploymentErrors.advice("The specified image is not eligible for Free Tier"))
        .isEmpty();
  }

  /** The errors are in AWS's words. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          Group did not stabilize. | surplus nodes that cannot leave
          Group did not stabilize. You have requested more vCPU capacity than your current vCPU limit of 1 allows | On-Demand quota
          Could not launch Spot Instances. MaxSpotInstanceCountExceeded - Max spot instance count exceeded. | Spot vCPUs
          Could not launch Spot Instances. InvalidParameterCombination - The specified instance type is not eligible for Free Tier. | Free plan
          Your account is currently being verified. Verification normally takes less than 2 hours. | verifying
          Your request for accessing resources in this region is being validated, and you will not be able to launch | verifying
          This account is currently blocked and not recognized as a valid account. | blocked
          This AWS account currently does not support creating load balancers. | AWS Support
          We currently do not have sufficient t3.medium capacity in the Availability Zone you requested | no instances
          Could not launch Spot Instances. UnfulfillableCapacity - Unable to fulfill capacity | no instances
          Your requested instance type (t3a.medium) is not supported in your requested Availability Zone | network.zones
          Group did not stabilize. Termination Reason: Client.InvalidKMSKey.InvalidState: The KMS key provided | key's policy
          Client.InternalError: Client error on launch | key's policy
          The maximum number of VPCs has been reached. | network.vpcId
          Performing this operation would exceed the limit of 5 NAT gateways | network.vpcId
          Specified ReservedConcurrentExecutions for function decreases account's UnreservedConcurrentExecution | webhook.concurrency
          A listener already exists on this port for this load balancer | ingress.publish
          Resource of type 'AWS::Logs::LogGroup' with identifier '/apiarist/bees/nodes' already exists. | Find out what uses it
          Tried to create resource record set [name='example.com.', type='A'] but it already exists | points elsewhere
          RRSet with DNS name a.org. is not permitted in zone example.com. | list-hosted-zones
          User: cdk is not authorized to perform: dlm:CreateLifecyclePolicy because no service control policy allows it | new sign-up
          User: arn:aws:sts::1:assumed-role/cdk is not authorized to perform: iam:CreateRole | policy denies
          """)
  void explains(String error, String advice) {
    assertThat(DeploymentErrors.advice(error).orElse("")).contains(advice);
  }
}
