package dev.apiarist.cli.trial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.apiarist.cli.access.AwsAccess;
import dev.apiarist.cli.access.FakeAws;
import dev.apiarist.cli.trial.Site.Remains;
import dev.apiarist.json.Json;
import dev.apiarist.local.aws.HttpAnswer;
import dev.apiarist.local.aws.HttpCall;
import dev.apiarist.local.aws.UrlEncoding;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Removes a trial from an account that is a set of names. */
class TrialCleanupTest {
  private static final String TRIAL = "trial-3fa9c1";
  private static final String STACK = "Apiarist-" + TRIAL;
  private static final String TIMER = "ApiaristTimer-" + TRIAL;
  private static final String MANAGERS = "apiarist-" + TRIAL + "-managers";
  private static final String BUCKET = "apiarist-" + TRIAL + "-backups";
  private static final String QUEUE = "https://sqs/1/" + TRIAL;
  private static final String REPOSITORY = "repository " + TRIAL;
  private static final List<String> RELEASED =
      List.of(
          REPOSITORY,
          QUEUE + "-jobs",
          QUEUE + "-jobs-dead-letters",
          "alarm " + TRIAL + "-jobs-dead-letters",
          "/" + TRIAL + "/db-app",
          "/" + TRIAL + "/db-owner");
  private static final String TARGETS = "arn:aws:elasticloadbalancing:::targetgroup/x/7d";
  private static final String LOGS = "/aws/lambda/apiarist-" + TRIAL + "-setup";
  private static final String GROUP =
      """
      {"AutoScalingGroupName": "%s", "MinSize": 3, "MaxSize": 3, "DesiredCapacity": 3,
       "DefaultCooldown": 0, "AvailabilityZones": ["eu-west-1a"], "HealthCheckType": "EC2",
       "CreatedTime": "2026-01-01T00:00:00Z"}
      """;

  private final FakeAws aws = FakeAws.judged();
  private final Set<String> account =
      new ConcurrentSkipListSet<>(
          List.of(STACK, TIMER, MANAGERS, BUCKET, QUEUE, TARGETS, "key-1", "vol-1", "snap-1"));
  private final Map<String, String> statuses = new ConcurrentHashMap<>();
  private final Set<String> untagged = ConcurrentHashMap.newKeySet();
  private volatile boolean isUsersCluster;
  private volatile boolean isManagerRetained;

  @BeforeEach
  void answer() {
    aws.answer("DescribeStacks", this::stack);
    aws.answer("DeleteStack", this::deleteStack);
    aws.answer(
        "ListStackResources",
        """
        {"StackResourceSummaries": [{"ResourceType": "AWS::KMS::Key", "PhysicalResourceId": "key-1",
          "LogicalResourceId": "Key", "ResourceStatus": "CREATE_COMPLETE",
          "LastUpdatedTimestamp": "2026-01-01T00:00:00Z"}]}\
        """);
    aws.answer("DescribeAutoScalingGroups", _ -> list("AutoScalingGroups", GROUP, MANAGERS));
    aws.answer(
        "DeleteAutoScalingGroup",
        it -> "true".equals(it.get("ForceDelete")) ? delete(it.get("AutoScalingGroupName")) : "{}");
    aws.answer(
        "DescribeInstances",
        _ -> list("Reservations", "{\"Instances\": [{\"InstanceId\": \"%s\"}]}", "i-"));
    aws.answer("TerminateInstances", it -> delete(it.get("InstanceId.1")));
    aws.answer("DescribeVolumes", _ -> list("Volumes", "{\"VolumeId\": \"%s\"}", "vol-"));
    aws.answer("DeleteVolume", it -> delete(it.get("VolumeId")));
    aws.answer("DescribeSnapshots", _ -> list("Snapshots", "{\"SnapshotId\": \"%s\"}", "snap-"));
    aws.answer("DeleteSnapshot", it -> delete(it.get("SnapshotId")));
    String member =
        "<member><TargetGroupName>%s-80tcp</TargetGroupName><TargetGroupArn>%s</TargetGroupArn></member>"
            .formatted(TRIAL, TARGETS);
    aws.on(
        "DescribeTargetGroups",
        _ ->
            xml(
                "DescribeTargetGroups",
                "<TargetGroups>" + (account.contains(TARGETS) ? member : "") + "</TargetGroups>"));
    aws.on(
        "DeleteTargetGroup",
        it -> {
          delete(UrlEncoding.decodeForm(it.text()).get("TargetGroupArn"));
          return xml("DeleteTargetGroup", "");
        });
    aws.on(
        "DeleteAlarms",
        it -> {
          delete("alarm " + UrlEncoding.decodeForm(it.text()).get("AlarmNames.member.1"));
          return xml("DeleteAlarms", "");
        });
    aws.on("POST /", call -> answer(call));
  }

  private HttpAnswer answer(HttpCall call) {
    if (call.text().contains("gone")) {
      return error("NotFoundException");
    }
    if (call.text().contains("repositoryNames") && !account.contains(REPOSITORY)) {
      return error("RepositoryNotFoundException");
    }
    return HttpAnswer.text(200, "application/json", json(call));
  }

  private static HttpAnswer error(String code) {
    return HttpAnswer.text(400, "application/json", Json.write(Map.of("__type", code)));
  }

  @AfterEach
  void close() {
    aws.close();
  }

  @Test
  void deletesWhatTheStackKeepsAndListsWhatAwsDeletesLater() {
    account.addAll(List.of("i-1", LOGS, "apiarist-shop-backups"));

    Remains remains = remove();

    assertThat(account).containsExactly("apiarist-shop-backups");
    assertThat(remains.problems()).isEmpty();
    assertThat(remains.kept())
        .containsExactly(
            "key key-1, which is scheduled for deletion", "DynamoDB's backup last, for 35 days");
    assertThat(aws.calls())
        .map(call -> UrlEncoding.decodeForm(call.text().startsWith("{") ? "" : call.text()))
        .filteredOn(it -> it.getOrDefault("Action", "").matches("Describe(Inst|Vol|Snap|Auto).*"))
        .isNotEmpty()
        .allMatch(request -> request.containsValue(TRIAL), "is filtered by the trial's tag");
  }

  @Test
  void deletesWhatTheReleaseHasCreatedButNoOtherSecret() {
    account.addAll(RELEASED);
    account.add("/" + TRIAL + "/mine");

    assertThat(remove().problems()).isEmpty();
    assertThat(account).containsExactly("/" + TRIAL + "/mine");
  }

  @Test
  void sparesTheProjectOfANamesake() {
    account.clear();
    account.addAll(RELEASED);

    assertThat(remove().problems()).contains("left: image repository " + TRIAL);
    assertThat(account).containsExactlyInAnyOrderElementsOf(RELEASED);
  }

  @Test
  void forcesAGroupThatBlocksTheStackAndFails() {
    isManagerRetained = true;

    assertThat(remove().problems())
        .contains("the group " + MANAGERS + " had to be deleted by force");
    assertThat(account).isEmpty();
  }

  @Test
  void failsWhenOnlyASecondDeletionOfTheStackSucceeds() {
    aws.answer(
        "DeleteStack", it -> statuses.put(STACK, "DELETE_FAILED") == null ? "{}" : deleteStack(it));

    assertThat(remove().problems()).singleElement().asString().contains("stack has failed");
    assertThat(account).isEmpty();
  }

  @Test
  void findsTheKeyByItsTagAfterTheTimerHasDeletedTheStack() {
    account.removeAll(List.of(STACK, MANAGERS));

    assertThat(remove().problems()).isEmpty();
    assertThat(account).isEmpty();
  }

  @Test
  void createsATimerWithTheTagThatARemovalNeeds() {
    aws.answer("CreateStack", "{}");

    new Stacks(new AwsAccess(aws.shell()).clients(), TRIAL).createTimer("{}", Instant.EPOCH);

    assertThat(UrlEncoding.decodeForm(aws.calls().getLast().text()))
        .containsEntry("StackName", TIMER)
        .containsEntry("Capabilities.member.1", "CAPABILITY_IAM")
        .containsEntry("Tags.member.1.Key", "apiarist:trial")
        .containsEntry("Tags.member.1.Value", TRIAL);
  }

  @Test
  void onlyReportsWhatHasTheNameWithoutTheTagAndCanResume() {
    untagged.addAll(List.of(BUCKET, QUEUE));
    account.add("/apiarist/" + TRIAL + "/ca-key");

    assertThat(remove().problems())
        .containsExactly(
            "left: queue " + QUEUE,
            "left: bucket " + BUCKET,
            "left: parameter /apiarist/" + TRIAL + "/ca-key",
            "cannot delete it: it has no tag. Run: aws ssm delete-parameter --name /apiarist/"
                + TRIAL
                + "/ca-key",
            "left: stack " + TIMER + ", until all the rest is removed");
    assertThat(account).contains(BUCKET, QUEUE, TIMER).hasSize(4);

    untagged.clear();
    account.removeIf(it -> it.endsWith("ca-key"));
    assertThat(remove().problems()).isEmpty();
    assertThat(account).isEmpty();
  }

  @Test
  void failsWhenItMayNotSearchButRemovesTheRest() {
    String denial =
        "<Response><Errors><Error><Code>UnauthorizedOperation</Code></Error></Errors></Response>";
    aws.on("DescribeVolumes", _ -> HttpAnswer.text(403, "text/xml", denial));

    assertThat(remove().problems()).first().asString().startsWith("cannot search for a volume");
    assertThat(account).containsExactlyInAnyOrder("vol-1", TIMER);

    account.clear();
    assertThat(cleanup().find()).singleElement().asString().startsWith("cannot search");
  }

  @Test
  void deletesNothingOfAClusterThatIsNoTrial() {
    List<String> before = List.copyOf(account);
    untagged.add(STACK);
    assertThatThrownBy(this::remove).hasMessageContaining("has no tag apiarist:trial");

    untagged.add(TIMER);
    isUsersCluster = true;
    assertThat(remove().problems()).contains("left: stack " + STACK);
    assertThat(account).containsExactlyElementsOf(before);
  }

  @Test
  void onlyReportsTheDataOfADestroyedClusterThatWasNoTrial() {
    account.removeAll(List.of(STACK, TIMER, MANAGERS));
    isUsersCluster = true;
    List<String> before = List.copyOf(account);

    assertThat(remove().problems())
        .startsWith(
            "no stack, key, bucket or queue has the tag apiarist:trial, so nothing is deleted")
        .contains("left: volume vol-1");
    assertThat(account).containsExactlyElementsOf(before);
  }

  @Test
  void sparesTheVolumesOfANamesakeAfterTheTrialIsRemoved() {
    account.retainAll(List.of("vol-1", "snap-1"));

    assertThat(remove().problems()).contains("left: volume vol-1");
    assertThat(account).containsExactly("snap-1", "vol-1");
  }

  @Test
  void sparesAKeyAndABucketThatHaveOnlyTheClustersTag() {
    account.removeAll(List.of(STACK, MANAGERS, QUEUE));
    isUsersCluster = true;

    assertThat(remove().problems()).contains("left: bucket " + BUCKET);
    assertThat(account).containsExactlyInAnyOrder("key-1", BUCKET, TIMER);
  }

  @Test
  void keepsTheKeyAsProofUntilTheVolumeIsDeleted() {
    account.removeAll(List.of(STACK, TIMER, MANAGERS));
    aws.answer("DeleteVolume", "{}");
    assertThat(remove().problems()).containsExactly("left: volume vol-1", "left: key key-1");

    aws.answer("DeleteVolume", it -> delete(it.get("VolumeId")));
    assertThat(remove().problems()).isEmpty();
    assertThat(account).isEmpty();
  }

  @Test
  void searchesByTagAfterBothStacksWereDeletedByHand() {
    account.removeAll(List.of(STACK, TIMER, MANAGERS));
    assertThat(cleanup().find()).contains("left: key key-1", "left: bucket " + BUCKET);
    assertThat(account).contains("key-1", BUCKET);

    assertThat(remove().problems()).isEmpty();
    assertThat(account).isEmpty();
    assertThat(cleanup().find()).isEmpty();
  }

  @Test
  void takesOnlyAValidationErrorAsProofThatAStackIsGone() {
    Stacks stacks = cleanup().stacks();
    aws.fail("DescribeStacks", "ValidationError", "Stack with id " + STACK + " does not exist");
    assertThat(stacks.describe(STACK)).isEmpty();

    aws.fail("DescribeStacks", "AccessDenied", "The role does not exist");
    assertThatThrownBy(() -> stacks.describe(STACK)).hasMessageContaining("AccessDenied");
  }

  @Test
  void deletesTheParameterOfAVolumeThatWasStillInUse() {
    account.add("/apiarist/" + TRIAL + "/volumes/rows");

    assertThat(remove().problems()).isEmpty();
    assertThat(account).isEmpty();
  }

  @Test
  void deletesAStackWhoseDeploymentWasInterruptedBeforeItGotTags() {
    untagged.add(STACK);
    statuses.put(STACK, "REVIEW_IN_PROGRESS");

    assertThat(remove().problems()).isEmpty();
    assertThat(account).isEmpty();
  }

  private Remains remove() {
    return cleanup().run();
  }

  private TrialCleanup cleanup() {
    AwsAccess access = new AwsAccess(aws.shell());
    Leftovers leftovers = new Leftovers(access, TRIAL, this::awsCli);
    return new TrialCleanup(
        new Stacks(access.clients(), TRIAL), leftovers, Duration.ofSeconds(150), _ -> {}, _ -> {});
  }

  private String stack(Map<String, String> request) {
    String name = request.getOrDefault("StackName", "");
    String tags = "{\"Key\": \"apiarist:trial\", \"Value\": \"" + TRIAL + "\"}";
    return list(
        "Stacks",
        """
        {"StackName": "%s", "CreationTime": "2026-01-01T00:00:00Z", "StackStatus": "%s", "Tags": [%s]}
        """
            .formatted(
                name,
                statuses.getOrDefault(name, "CREATE_COMPLETE"),
                untagged.contains(name) ? "" : tags),
        name);
  }

  private String deleteStack(Map<String, String> request) {
    if (isManagerRetained && account.contains(MANAGERS)) {
      statuses.put(STACK, "DELETE_FAILED");
      return "{}";
    }
    account.remove(MANAGERS);
    return delete(request.get("StackName"));
  }

  private String json(HttpCall call) {
    Object request = Json.parse(call.text());
    return switch (call.header("x-amz-target").orElseThrow().replaceFirst(".*\\.", "")) {
      // Like AWS, it also lists what is deleted.
      case "GetResources" ->
          Json.write(
              Map.of(
                  "ResourceTagMappingList",
                  Map.of(
                          "key-1",
                          "arn:aws:kms:::key/key-1",
                          "gone",
                          "arn:aws:kms:::key/gone",
                          BUCKET,
                          "arn:aws:s3:::" + BUCKET,
                          QUEUE,
                          "arn:aws:sqs:::" + TRIAL,
                          LOGS,
                          "arn:aws:logs:::log-group:" + LOGS,
                          TARGETS,
                          TARGETS)
                      .entrySet()
                      .stream()
                      .filter(it -> !untagged.contains(it.getKey()))
                      .filter(_ -> !(isUsersCluster && call.text().contains(Stacks.TAG)))
                      .map(it -> Map.of("ResourceARN", it.getValue()))
                      .toList()));
      case "ListQueues" ->
          list(
              "QueueUrls",
              "\"%s\"",
              "https://sqs/1/" + Json.textAt(request, "", "QueueNamePrefix"));
      case "DeleteQueue" -> delete(Json.textAt(request, "", "QueueUrl"));
      case "DeleteRepository" ->
          Objects.equals(Json.at(request, "force"), true)
              ? delete("repository " + Json.textAt(request, "", "repositoryName"))
              : "{}";
      case "DescribeKey" ->
          "{\"KeyMetadata\": {\"KeyId\": \"key-1\", \"KeyState\": \"%s\"}}"
              .formatted(account.contains("key-1") ? "Enabled" : "PendingDeletion");
      case "ScheduleKeyDeletion" -> delete(Json.textAt(request, "", "KeyId"));
      case "GetParametersByPath" ->
          list("Parameters", "{\"Name\": \"%s\"}", Json.textAt(request, "", "Path"));
      case "DeleteParameters" -> delete(Json.textsAt(request, "Names").getFirst());
      case "DescribeLogGroups" ->
          Json.textAt(request, "", "logGroupNamePrefix").startsWith("/aws/")
              ? list("logGroups", "{\"logGroupName\": \"%s\"}", LOGS)
              : "{}";
      case "DeleteLogGroup" -> delete(Json.textAt(request, "", "logGroupName"));
      case "ListBackups" -> "{\"BackupSummaries\": [{\"BackupName\": \"last\"}]}";
      default -> "{}";
    };
  }

  private String awsCli(List<String> command) {
    return command.contains("rb")
        ? delete(command.getLast().replace("s3://", ""))
        : account.stream().filter(it -> it.endsWith("-backups")).collect(Collectors.joining("\t"));
  }

  private String list(String member, String item, String prefix) {
    return account.stream()
        .filter(it -> it.startsWith(prefix))
        .map(it -> item.replace("%s", it))
        .collect(Collectors.joining(",", "{\"" + member + "\": [", "]}"));
  }

  private String delete(@Nullable String name) {
    account.remove(String.valueOf(name));
    return "{}";
  }

  private static HttpAnswer xml(String action, String result) {
    return HttpAnswer.text(
        200,
        "text/xml",
        "<%1$sResponse><%1$sResult>%2$s</%1$sResult></%1$sResponse>".formatted(action, result));
  }
}
