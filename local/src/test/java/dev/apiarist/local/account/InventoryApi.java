package dev.apiarist.local.account;

import static dev.apiarist.local.account.BootstrappedAccount.region;
import static dev.apiarist.local.account.BootstrappedAccount.result;
import static dev.apiarist.local.account.Inventory.GROUP;
import static dev.apiarist.local.account.Inventory.KEY;
import static dev.apiarist.local.account.Inventory.LOG_GROUP;
import static dev.apiarist.local.account.Inventory.QUEUE;
import static dev.apiarist.local.account.Inventory.SNAPSHOT;
import static dev.apiarist.local.account.Inventory.VOLUME;

import dev.apiarist.json.Json;
import dev.apiarist.local.account.Inventory.Resource;
import dev.apiarist.local.aws.AwsException;
import dev.apiarist.local.aws.AwsRequest;
import dev.apiarist.local.aws.AwsResponse;
import dev.apiarist.local.aws.AwsService;
import dev.apiarist.local.aws.HttpCall;
import dev.apiarist.local.aws.XmlWriter;
import dev.apiarist.local.cloud.LocalCloud;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The operations of a service that find and delete resources.
 *
 * @param others answers the service's other operations
 */
record InventoryApi(Inventory inventory, AwsService others) implements AwsService {
  @Override
  public String signingName() {
    return others.signingName();
  }

  @Override
  public Optional<String> restAction(HttpCall call) {
    return others.restAction(call);
  }

  @Override
  public AwsResponse handle(AwsRequest request) {
    return switch (request.operation()) {
      case "GetResources" -> json("ResourceTagMappingList", tagged(request));
      case "DescribeAutoScalingGroups" ->
          query(
              request,
              "AutoScalingGroups",
              filtered(request, GROUP).map(it -> Map.of("AutoScalingGroupName", it)));
      case "DescribeScalingActivities" ->
          query(
              request,
              "Activities",
              Stream.ofNullable(
                  inventory.failedLaunches.get(text(request, "AutoScalingGroupName"))));
      case "DescribeVolumes" -> ec2(request, VOLUME, "volume", "available");
      case "DescribeSnapshots" -> ec2(request, SNAPSHOT, "snapshot", "completed");
      case "ListQueues" ->
          json(
              "QueueUrls",
              named(request, QUEUE, "QueueNamePrefix").map(it -> queues(request) + it));
      case "DescribeLogGroups" ->
          json(
              "logGroups",
              named(request, LOG_GROUP, "logGroupNamePrefix")
                  .map(it -> Map.of("logGroupName", it)));
      case "FilterLogEvents" -> log(request);
      case "DescribeKey" -> key(request);
      case "GetTopicAttributes" -> unconfirmedTopic(request);
      case "DeleteVolume" -> delete(request, VOLUME, "VolumeId");
      case "DeleteSnapshot" -> delete(request, SNAPSHOT, "SnapshotId");
      case "DeleteQueue" -> delete(request, QUEUE, "QueueUrl");
      case "ScheduleKeyDeletion" -> delete(request, KEY, "KeyId");
      // Only a cluster that runs has any of these.
      case "DescribeTargetGroups" -> query(request, "TargetGroups", Stream.empty());
      case "GetParametersByPath" -> json("Parameters", Stream.empty());
      case "ListBackups" -> json("BackupSummaries", Stream.empty());
      case "DescribeRepositories" ->
          throw new AwsException(400, "RepositoryNotFoundException", "it does not exist");
      case "Query" -> json("Items", Stream.empty());
      default -> others.handle(request);
    };
  }

  /** Like AWS's tagging API, it also lists resources that are deleted. */
  private Stream<?> tagged(AwsRequest request) {
    Stream<Resource> found =
        inventory.withDeleted().filter(it -> it.region().equals(region(request)));
    for (Object filter : Json.listAt(request.json(), "TagFilters")) {
      List<String> values = Json.textsAt(filter, "Values");
      String key = Json.textAt(filter, "", "Key");
      found = found.filter(it -> values.contains(it.tags().getOrDefault(key, "")));
    }
    return found.map(it -> Map.of("ResourceARN", it.arn(), "Tags", Inventory.pairs(it.tags())));
  }

  /** Applies the filters of EC2 or Auto Scaling for tags, and Auto Scaling's list of names. */
  private Stream<String> filtered(AwsRequest request, String type) {
    Map<String, String> form = request.form();
    List<String> names = AwsRequest.list(form, "AutoScalingGroupNames");
    Stream<Resource> found =
        all(request, type).filter(it -> names.isEmpty() || names.contains(it.id()));
    for (var field : form.entrySet()) {
      if (field.getValue().startsWith("tag:")) {
        String key = field.getValue().substring("tag:".length());
        String value =
            field.getKey().replace("Name", type.equals(GROUP) ? "Values.member.1" : "Value.1");
        found = found.filter(it -> it.tags().getOrDefault(key, "").equals(form.get(value)));
      }
    }
    return found.map(Resource::id);
  }

  private Stream<String> named(AwsRequest request, String type, String prefix) {
    return all(request, type).map(Resource::id).filter(it -> it.startsWith(text(request, prefix)));
  }

  private AwsResponse ec2(AwsRequest request, String type, String noun, String status) {
    List<?> items =
        filtered(request, type).map(it -> Map.of(noun + "Id", it, "status", status)).toList();
    XmlWriter xml = new XmlWriter(request.operation() + "Response");
    return AwsResponse.xml(AccountEc2.write(xml, Map.of(noun + "Set", items), "item").end());
  }

  private AwsResponse log(AwsRequest request) {
    String group = find(request, LOG_GROUP, "logGroupName").id();
    inventory.readLogs.add(group);
    long now = Instant.now().toEpochMilli();
    return json(
        "events",
        Stream.of(Map.of("eventId", "1", "timestamp", now, "message", "a line of " + group)));
  }

  private AwsResponse key(AwsRequest request) {
    String id = text(request, "KeyId");
    if (inventory.withDeleted().noneMatch(it -> it.type().equals(KEY) && it.id().equals(id))) {
      return others.handle(request);
    }
    String state =
        all(request, KEY).anyMatch(it -> it.id().equals(id)) ? "Enabled" : "PendingDeletion";
    return AwsResponse.json(Map.of("KeyMetadata", Map.of("KeyId", id, "KeyState", state)));
  }

  /** This account sends no mail, so nobody confirms a subscription. */
  private static AwsResponse unconfirmedTopic(AwsRequest request) {
    Map<String, String> confirmed = Map.of("key", "SubscriptionsConfirmed", "value", "0");
    return result(request, Map.of("Attributes", Map.of("entry", confirmed)));
  }

  private AwsResponse delete(AwsRequest request, String type, String parameter) {
    inventory.delete(find(request, type, parameter));
    return isJson(request) ? AwsResponse.json(Map.of()) : result(request, Map.of());
  }

  private Resource find(AwsRequest request, String type, String parameter) {
    String id = text(request, parameter).replace(queues(request), "");
    return all(request, type)
        .filter(it -> it.id().equals(id))
        .findFirst()
        .orElseThrow(
            () -> new AwsException(400, "ResourceNotFoundException", id + " does not exist"));
  }

  private Stream<Resource> all(AwsRequest request, String type) {
    return inventory
        .all()
        .filter(it -> it.type().equals(type) && it.region().equals(region(request)));
  }

  /** Returns the beginning of every queue's URL. */
  private static String queues(AwsRequest request) {
    return "http://%s/%s/"
        .formatted(request.http().header("host").orElseThrow(), LocalCloud.ACCOUNT);
  }

  private static String text(AwsRequest request, String parameter) {
    return Json.textAt(isJson(request) ? request.json() : request.form(), "", parameter);
  }

  private static boolean isJson(AwsRequest request) {
    return request.http().header("x-amz-target").isPresent();
  }

  private static AwsResponse json(String list, Stream<?> items) {
    return AwsResponse.json(Map.of(list, items.toList()));
  }

  private static AwsResponse query(AwsRequest request, String list, Stream<?> items) {
    return result(request, Map.of(list, items.toList()));
  }
}
