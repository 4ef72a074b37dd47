package dev.apiarist.cli.trial;

import static dev.apiarist.cluster.DependencyException.unless;

import dev.apiarist.aws.AwsError;
import dev.apiarist.aws.SdkClients;
import dev.apiarist.aws.XmlElement;
import dev.apiarist.cli.access.AwsAccess;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.release.needs.DeadLetters;
import dev.apiarist.cluster.BlockVolumes;
import dev.apiarist.json.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import software.amazon.awssdk.services.autoscaling.model.AutoScalingGroup;
import software.amazon.awssdk.services.autoscaling.model.Filter;
import software.amazon.awssdk.services.dynamodb.model.BackupTypeFilter;
import software.amazon.awssdk.services.dynamodb.model.ListBackupsRequest;
import software.amazon.awssdk.services.ssm.model.Parameter;

/**
 * What can outlive a trial's stack, and how to find and delete it. Each service is asked itself,
 * because the tagging API also lists deleted resources. That API only says what the trial owns.
 *
 * <p>{@code release} tags nothing. The repository, the queues and the secrets of {@link GuideCheck}
 * count as the trial's by their exact names.
 */
final class Leftovers {
  /** After this time, a deletion of the stack no longer waits for the controller. */
  static final Duration PATIENCE = Duration.ofMinutes(30);

  static final String KEY = "key";

  private static final String CLUSTER_TAG = "apiarist:cluster";
  private static final String SCHEDULED = "PendingDeletion";
  private static final String LIVE = "instance-state-name=pending,running,stopping,stopped";

  /**
   * @param find returns those that exist and have the trial's tag or name
   * @param isOwned whether one has the trial's tag or was in its stack. A name is no such proof
   */
  record Kind(
      String name,
      Supplier<List<String>> find,
      Predicate<String> isOwned,
      Consumer<String> delete) {}

  private final AwsAccess aws;
  private final SdkClients sdk;
  private final String trial;
  private final Function<List<String>, String> programs;

  /** The last parts of ARNs. */
  private final Set<String> owned = new HashSet<>();

  private final Set<String> keys = new HashSet<>();

  /**
   * @param programs runs a program and returns its output
   */
  Leftovers(AwsAccess aws, String trial, Function<List<String>, String> programs) {
    this.aws = aws;
    this.sdk = aws.clients().forSlowCalls().sdk();
    this.trial = trial;
    this.programs = programs;
  }

  /** Notes what the stack has, before it is deleted. */
  void noteStack() {
    for (var resource : aws.stack(trial).resources()) {
      owned.add(lastPart(resource.physicalId()));
      if (resource.type().equals("AWS::KMS::Key") && !resource.physicalId().isEmpty()) {
        keys.add(resource.physicalId());
      }
    }
  }

  void noteTags() {
    noteTrialTags();
    // The controller creates target groups, and does not know the trial's tag.
    arnsWith(CLUSTER_TAG).stream()
        .filter(arn -> arn.contains(":targetgroup/"))
        .forEach(arn -> owned.add(lastPart(arn)));
  }

  private void noteTrialTags() {
    for (String arn : arnsWith(Stacks.TAG)) {
      owned.add(lastPart(arn));
      if (arn.contains(":kms:")) {
        keys.add(lastPart(arn));
      }
    }
  }

  /** Whether a key, bucket or queue of the trial still exists. A deleted one proves nothing. */
  boolean provesTrial() {
    noteTrialTags();
    return !liveKeys().isEmpty()
        || queues(trial).stream().anyMatch(this::isOwned)
        || buckets("apiarist-" + trial + "-").stream().anyMatch(this::isOwned);
  }

  private List<String> liveKeys() {
    return keys.stream().filter(it -> !List.of("", SCHEDULED).contains(state(it))).toList();
  }

  /** Returns what has the trial's name in a tag, even if it was deleted recently. */
  private List<String> arnsWith(String tag) {
    Map<String, ?> filter =
        Map.of("TagFilters", List.of(Map.of("Key", tag, "Values", List.of(trial))));
    return pages(Api.TAGGING, "GetResources", filter, "ResourceTagMappingList", "PaginationToken")
        .stream()
        .map(it -> Json.textAt(it, "", "ResourceARN"))
        .toList();
  }

  Kind groups() {
    return new Kind("Auto Scaling group", this::groupNames, _ -> true, this::deleteGroup);
  }

  private List<String> groupNames() {
    Filter filter = Filter.builder().name("tag:" + CLUSTER_TAG).values(trial).build();
    var pages = sdk.autoScaling().describeAutoScalingGroupsPaginator(it -> it.filters(filter));
    return AwsError.call(
        "autoscaling DescribeAutoScalingGroups",
        () ->
            pages.autoScalingGroups().stream()
                .map(AutoScalingGroup::autoScalingGroupName)
                .toList());
  }

  /** Force ends protected and retained instances, and skips their hooks. */
  private void deleteGroup(String name) {
    AwsError.call(
        "autoscaling DeleteAutoScalingGroup",
        () ->
            sdk.autoScaling()
                .deleteAutoScalingGroup(it -> it.autoScalingGroupName(name).forceDelete(true)));
  }

  /** In the order of their deletion. */
  List<Kind> kinds() {
    String prefix = "apiarist-" + trial;
    return List.of(
        groups(),
        new Kind("instance", this::instances, _ -> true, ec2("TerminateInstances", "InstanceId.1")),
        new Kind("volume", this::volumes, _ -> true, ec2("DeleteVolume", "VolumeId")),
        new Kind("snapshot", this::snapshots, _ -> true, ec2("DeleteSnapshot", "SnapshotId")),
        new Kind(
            "target group",
            this::targetGroups,
            this::isOwned,
            it -> balancing("DeleteTargetGroup", Map.of("TargetGroupArn", it))),
        new Kind(
            "queue",
            () -> Stream.of(trial, prefix).flatMap(it -> queues(it).stream()).toList(),
            it -> isOwned(it) || List.of(jobs(), deadLetters()).contains(lastPart(it)),
            this::deleteQueue),
        new Kind(
            "image repository",
            this::repositories,
            _ -> true,
            it -> call(Api.ECR, "DeleteRepository", Map.of("repositoryName", it, "force", true))),
        new Kind("secret", this::generatedSecrets, _ -> true, this::deleteParameter),
        new Kind(
            "bucket",
            () -> buckets(prefix + "-"),
            this::isOwned,
            it -> awsCli("s3", "rb", "--force", "s3://" + it)),
        new Kind(
            KEY,
            this::liveKeys,
            _ -> true,
            it ->
                call(
                    Api.KMS, "ScheduleKeyDeletion", Map.of("KeyId", it, "PendingWindowInDays", 7))),
        new Kind(
            "log group",
            () -> logGroups("/aws/lambda/" + prefix + "-", "/apiarist/" + trial + "/"),
            this::isOwned,
            it -> call(Api.LOGS, "DeleteLogGroup", Map.of("logGroupName", it))),
        new Kind(
            "parameter",
            () -> parameters("/apiarist/" + trial),
            _ -> true,
            this::deleteVolumeParameter));
  }

  private String jobs() {
    return trial + "-jobs";
  }

  private String deadLetters() {
    return new DeadLetters(jobs()).name();
  }

  /**
   * The alarm of the dead-letter queue goes first, because only that queue shows that it exists.
   */
  private void deleteQueue(String url) {
    if (lastPart(url).equals(deadLetters())) {
      var _ =
          aws.query(
              "monitoring",
              "2010-08-01",
              "DeleteAlarms",
              Map.of("AlarmNames.member.1", deadLetters()));
    }
    var _ = call(Api.SQS, "DeleteQueue", Map.of("QueueUrl", url));
  }

  /** Only the parameters of volumes may outlive the stack. Any other one shows a fault. */
  private void deleteVolumeParameter(String name) {
    if (!name.startsWith("/apiarist/" + trial + "/volumes/")) {
      throw new CommandException("it has no tag. Run: aws ssm delete-parameter --name " + name);
    }
    deleteParameter(name);
  }

  private void deleteParameter(String name) {
    AwsError.call("ssm DeleteParameters", () -> sdk.ssm().deleteParameters(it -> it.names(name)));
  }

  /** What AWS deletes later by itself, at no cost. */
  List<String> kept() {
    List<String> kept = new ArrayList<>();
    keys.stream()
        .filter(key -> state(key).equals(SCHEDULED))
        .forEach(key -> kept.add("key " + key + ", which is scheduled for deletion"));
    var request =
        ListBackupsRequest.builder()
            .tableName("apiarist-" + trial)
            .backupType(BackupTypeFilter.SYSTEM);
    AwsError.call("dynamodb ListBackups", () -> sdk.dynamoDb().listBackups(request.build()))
        .backupSummaries()
        .forEach(it -> kept.add("DynamoDB's backup " + it.backupName() + ", for 35 days"));
    return kept;
  }

  private boolean isOwned(String resource) {
    return owned.contains(lastPart(resource));
  }

  private static String lastPart(String name) {
    return name.replaceFirst(".*[:/]", "");
  }

  private List<String> instances() {
    return aws.describe("DescribeInstances", "reservationSet", tagged(CLUSTER_TAG), LIVE).stream()
        .flatMap(it -> it.child("instancesSet").children().stream())
        .map(it -> it.text("instanceId"))
        .toList();
  }

  private List<String> volumes() {
    return Stream.of(CLUSTER_TAG, BlockVolumes.CLUSTER_TAG)
        .flatMap(tag -> aws.describe("DescribeVolumes", "volumeSet", tagged(tag)).stream())
        .filter(it -> !it.text("status").startsWith("delet"))
        .map(it -> it.text("volumeId"))
        .distinct()
        .toList();
  }

  private List<String> snapshots() {
    Map<String, String> own = Map.of("Owner.1", "self");
    return aws
        .describe("DescribeSnapshots", "snapshotSet", own, tagged(BlockVolumes.CLUSTER_TAG))
        .stream()
        .map(it -> it.text("snapshotId"))
        .toList();
  }

  private List<String> targetGroups() {
    return balancing("DescribeTargetGroups", Map.of(), "TargetGroups").stream()
        .filter(it -> it.text("TargetGroupName").startsWith(trial + "-"))
        .map(it -> it.text("TargetGroupArn"))
        .toList();
  }

  private List<String> queues(String prefix) {
    return Json.textsAt(
        call(Api.SQS, "ListQueues", Map.of("QueueNamePrefix", prefix)), "QueueUrls");
  }

  private List<String> buckets(String prefix) {
    String names = awsCli("s3api", "list-buckets", "--query", "Buckets[].Name", "--output", "text");
    return Stream.of(names.split("\\s+", -1)).filter(it -> it.startsWith(prefix)).toList();
  }

  /** Empty for a key that is deleted, which the tagging API may still list. */
  private String state(String key) {
    return unless("NotFoundException", () -> call(Api.KMS, "DescribeKey", Map.of("KeyId", key)))
        .map(answer -> Json.textAt(answer, "unknown", "KeyMetadata", "KeyState"))
        .orElse("");
  }

  private List<String> logGroups(String... prefixes) {
    return Stream.of(prefixes)
        .map(prefix -> Map.of("logGroupNamePrefix", prefix))
        .flatMap(it -> pages(Api.LOGS, "DescribeLogGroups", it, "logGroups", "nextToken").stream())
        .map(it -> Json.textAt(it, "", "logGroupName"))
        .toList();
  }

  private List<String> repositories() {
    Map<String, ?> input = Map.of("repositoryNames", List.of(trial));
    var found =
        unless("RepositoryNotFoundException", () -> call(Api.ECR, "DescribeRepositories", input));
    return found.isPresent() ? List.of(trial) : List.of();
  }

  private List<String> generatedSecrets() {
    List<String> generated = List.of("/" + trial + "/db-owner", "/" + trial + "/db-app");
    return parameters("/" + trial).stream().filter(generated::contains).toList();
  }

  private List<String> parameters(String path) {
    var pages = sdk.ssm().getParametersByPathPaginator(it -> it.path(path).recursive(true));
    return AwsError.call(
        "ssm GetParametersByPath",
        () -> pages.stream().flatMap(it -> it.parameters().stream()).map(Parameter::name).toList());
  }

  private String tagged(String key) {
    return "tag:" + key + "=" + trial;
  }

  private Consumer<String> ec2(String action, String parameter) {
    return it -> aws.clients().aws().list("ec2", "2016-11-15", action, Map.of(parameter, it));
  }

  private List<XmlElement> balancing(String action, Map<String, String> input, String... lists) {
    return aws.clients().aws().list("elasticloadbalancing", "2015-12-01", action, input, lists);
  }

  /** Apiarist has no client for buckets. The trial needs the AWS CLI for Session Manager anyway. */
  private String awsCli(String... arguments) {
    List<String> command = new ArrayList<>(List.of("aws", "--region", aws.clients().region()));
    command.addAll(List.of(arguments));
    return programs.apply(command);
  }

  private List<?> pages(
      Api api, String operation, Map<String, ?> input, String list, String token) {
    return aws.jsonList(api.service(), api.target() + "." + operation, input, list, token);
  }

  private Object call(Api api, String operation, Map<String, ?> input) {
    return aws.json(api.service(), api.version(), api.target() + "." + operation, input);
  }

  /** A service whose SDK client does not ship. */
  private record Api(String service, String version, String target) {
    static final Api ECR = new Api("ecr", "1.1", "AmazonEC2ContainerRegistry_V20150921");
    static final Api KMS = new Api("kms", "1.1", "TrentService");
    static final Api LOGS = new Api("logs", "1.1", "Logs_20140328");
    static final Api SQS = new Api("sqs", "1.0", "AmazonSQS");
    static final Api TAGGING = new Api("tagging", "1.1", "ResourceGroupsTaggingAPI_20170126");
  }
}
