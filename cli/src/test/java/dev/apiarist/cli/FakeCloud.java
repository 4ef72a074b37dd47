package dev.apiarist.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import dev.apiarist.cli.access.ClusterReports;
import dev.apiarist.cli.access.FakeAws;
import dev.apiarist.cli.stack.TestStack;
import dev.apiarist.cli.stack.engine.Engine;
import dev.apiarist.cli.stack.fake.ServiceLine;
import dev.apiarist.json.Json;
import dev.apiarist.local.aws.HttpAnswer;
import dev.apiarist.local.aws.HttpCall;
import dev.apiarist.local.aws.HttpEndpoint;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An account with the cluster {@code main}: its APIs, its webhook, and a manager of its swarm. */
final class FakeCloud implements AutoCloseable {
  static final String REGISTRY = "123456789012.dkr.ecr.eu-north-1.amazonaws.com";

  final FakeAws aws = new FakeAws();
  final Map<String, String> parameters = new ConcurrentHashMap<>();
  final Set<String> queues = ConcurrentHashMap.newKeySet();
  final Set<String> networks = ConcurrentHashMap.newKeySet();
  final Set<String> clusters = ConcurrentHashMap.newKeySet();

  /** The names of the block volumes. Each has the ID {@code vol-NAME}, and one snapshot. */
  final Set<String> volumes = ConcurrentHashMap.newKeySet();

  /** Each change in AWS, such as {@code DeleteVolume vol-shop_data}. */
  final List<String> changes = new CopyOnWriteArrayList<>();

  /** The services that the manager was asked to create. It refuses them. */
  final List<TestStack.Call> creations = new CopyOnWriteArrayList<>();

  /** How many further reads show the volumes as attached. */
  final AtomicInteger attachedReads = new AtomicInteger();

  /** How many further reads of tasks show a running one, once the stack has no service. */
  final AtomicInteger stoppingReads = new AtomicInteger();

  volatile String stoppingState = "running";

  /** Happens at each of those reads. */
  volatile Runnable whileStopping = () -> {};

  volatile boolean isManagerDown;

  private final HttpEndpoint manager = HttpEndpoint.open("manager", "127.0.0.1", 0, this::docker);
  private TestStack stack = new TestStack();

  FakeCloud() {
    reset();
    aws.answer("GetCallerIdentity", "{\"Arn\": \"arn:aws:iam::123456789012:user/me\"}");
    aws.on("DescribeStacks", this::stacks);
    aws.answer(
        "DescribeAutoScalingGroups",
        """
        {"AutoScalingGroups": [{"AutoScalingGroupName": "apiarist-main-managers", "MinSize": 1, "MaxSize": 1,
         "DesiredCapacity": 1, "Instances": [{"InstanceId": "i-0000000a", "LifecycleState": "InService"}],
         "Tags": [{"Key": "apiarist:cluster", "Value": "main"}, {"Key": "apiarist:role", "Value": "manager"},
          {"Key": "apiarist:group", "Value": "managers"}]}]}
        """);
    aws.answer(
        "DescribeInstances",
        """
        {"Reservations": [{"Instances": [{"InstanceId": "i-0000000a", "LaunchTime": "2026-01-01T00:00:00Z",
         "PrivateIpAddress": "127.0.0.1", "NetworkInterfaces": [{"Attachment": {"DeviceIndex": 0},
          "PrivateIpAddresses": [{"PrivateIpAddress": "127.0.0.1", "Primary": true}]}]}]}]}
        """);
    answerForVolumes();
    aws.on(
        "DeleteAlarms",
        _ -> {
          changes.add("DeleteAlarms");
          return HttpAnswer.text(200, "text/xml", "<DeleteAlarmsResponse/>");
        });
    aws.on("POST /", this::json);
    Map<String, ?> reports = ClusterReports.read(Path.of("../examples/snapshot.json"));
    aws.answer("GET /v1/status", Json.write(reports.get("status")));
    aws.answer("POST /v1/plan", Json.write(reports.get("plan")));
    aws.answer("GET /v1/decisions", "{}");
  }

  synchronized void reset() {
    stack = new TestStack();
    isManagerDown = false;
    whileStopping = () -> {};
    stoppingState = "running";
    parameters.clear();
    Stream.of(queues, networks, clusters, volumes, changes, creations, aws.calls())
        .forEach(Collection::clear);
    clusters.add("main");
  }

  synchronized TestStack stack() {
    return stack;
  }

  /** Starts a service such as {@code web:1} in any stack. */
  synchronized void start(String stackName, String line, Map<String, ?> container) {
    ServiceLine service = ServiceLine.of(line);
    String text = Json.write(service.wanted(service.image(), "").spec().withReplicas(1).json());
    Map<String, @Nullable Object> spec = Json.parseObject(text.replace("shop", stackName));
    Json.objectAt(spec, "TaskTemplate", "ContainerSpec").putAll(container);
    stack.engine.services.put(spec);
    stack.pass(5);
  }

  String dockerHost() {
    return "tcp://127.0.0.1:" + manager.port();
  }

  private HttpAnswer stacks(HttpCall call) {
    if (clusters.stream().noneMatch(it -> call.text().contains("StackName=Apiarist-" + it))) {
      return FakeAws.error("ValidationError", "Stack does not exist");
    }
    return HttpAnswer.text(
        200,
        "text/xml",
        """
        <DescribeStacksResponse><DescribeStacksResult><Stacks><member><Outputs>
        <member><OutputKey>WebhookUrl</OutputKey><OutputValue>%s</OutputValue></member>
        </Outputs></member></Stacks></DescribeStacksResult></DescribeStacksResponse>
        """
            .formatted(aws.shell().get("AWS_ENDPOINT_URL")));
  }

  private void answerForVolumes() {
    String volume =
        """
        {"VolumeId": "vol-%1$s", "AvailabilityZone": "a", "Size": 20, "VolumeType": "gp3", "State": "STATE",
         "CreateTime": "2026-01-01T00:00:00Z", "Tags": [{"Key": "apiarist:volume", "Value": "%1$s"}]}
        """;
    String snapshot =
        """
        {"SnapshotId": "snap-%1$s", "VolumeId": "vol-%1$s", "State": "completed", "StartTime": "2026-01-01T00:00:00Z"}
        """;
    aws.answer(
        "DescribeVolumes",
        _ ->
            eachVolume("Volumes", volume)
                .replace("STATE", attachedReads.getAndDecrement() > 0 ? "in-use" : "available"));
    aws.answer("DescribeSnapshots", _ -> eachVolume("Snapshots", snapshot));
    aws.answer("DeleteSnapshot", it -> change("DeleteSnapshot " + it.get("SnapshotId")));
    aws.answer(
        "DeleteVolume",
        it ->
            change(
                (attachedReads.get() >= 0 ? "refused " : "")
                    + "DeleteVolume "
                    + it.get("VolumeId")));
  }

  private String eachVolume(String list, String item) {
    return volumes.stream()
        .map(it -> item.replace("%1$s", it))
        .collect(joining(",", "{\"" + list + "\": [", "]}"));
  }

  private String change(String what) {
    changes.add(what);
    return "{}";
  }

  private HttpAnswer json(HttpCall call) {
    String operation = call.header("x-amz-target").orElseThrow().replaceFirst(".*\\.", "");
    Object request = Json.parse(call.text());
    String name = Json.textAt(request, Json.textAt(request, "", "QueueName"), "Name");
    String answer =
        switch (operation) {
          case "GetParameter" -> parameters.containsKey(name) ? "{}" : error("ParameterNotFound");
          case "GetParameters" ->
              "{\"Parameters\": [{\"Name\": \"/apiarist/main/webhook-token\", \"Value\": \"token\"}]}";
          case "DescribeParameters" -> "{\"Parameters\": [{\"KeyId\": \"alias/own\"}]}";
          case "PutParameter" -> put(name, request);
          case "DeleteParameters" -> {
            Json.textsAt(request, "Names").forEach(parameters::remove);
            yield change("DeleteParameters " + Json.textsAt(request, "Names").getFirst());
          }
          case "GetQueueUrl" ->
              queues.contains(name)
                  ? Json.write(Map.of("QueueUrl", name))
                  : error("QueueDoesNotExist");
          case "DeleteQueue" -> change("DeleteQueue " + Json.at(request, "QueueUrl"));
          case "GetAuthorizationToken" ->
              // The token is AWS:fresh.
              "{\"authorizationData\": [{\"authorizationToken\": \"QVdTOmZyZXNo\", \"proxyEndpoint\": \"https://%s\"}]}"
                  .formatted(REGISTRY);
          default -> error("AccessDeniedException");
        };
    return HttpAnswer.text(answer.contains("__type") ? 400 : 200, "application/json", answer);
  }

  /** Like AWS, it can quote a value that it refuses. */
  private String put(String name, @Nullable Object request) {
    String value = Json.textAt(request, "", "Value");
    if (value.contains("{{")) {
      return Json.write(Map.of("__type", "ValidationException", "message", value + " is invalid"));
    }
    if (parameters.containsKey(name) && Json.at(request, "Overwrite") == null) {
      return error("ParameterAlreadyExists");
    }
    parameters.put(name, value);
    return change(
        "PutParameter %s %s %s"
            .formatted(name, Json.at(request, "Type"), Json.textAt(request, "", "KeyId"))
            .strip());
  }

  private static String error(String code) {
    return Json.write(Map.of("__type", code, "message", "no"));
  }

  private synchronized HttpAnswer docker(HttpCall call) {
    if (isManagerDown) {
      return HttpAnswer.text(503, "text/plain", "not a swarm manager");
    }
    String path = call.path().replaceFirst("^/v[\\d.]+", "");
    if (path.equals("/_ping")) {
      return HttpAnswer.empty(200).with("Api-Version", "1.44");
    }
    if (path.startsWith("/networks")) {
      networks.remove(path.replace("/networks/", ""));
      return HttpAnswer.text(
          200,
          "application/json",
          Json.write(networks.stream().map(it -> Map.of("Id", it)).toList()));
    }
    if (path.equals("/tasks")
        && !stack.services().contains("web")
        && stoppingReads.getAndDecrement() > 0) {
      whileStopping.run();
      String node = stack.engine.swarm.nodes().getFirst().id().value();
      Object task = Map.of("NodeID", node, "Status", Map.of("State", stoppingState));
      return HttpAnswer.text(200, "application/json", Json.write(List.of(task)));
    }
    if (path.equals("/services/create")) {
      creations.add(
          new TestStack.Call("POST", path, call.header("x-registry-auth").orElse(""), call.text()));
      return HttpAnswer.text(400, "application/json", "{\"message\": \"refused\"}");
    }
    String query = call.rawQuery().isEmpty() ? "" : "?" + call.rawQuery();
    Engine.Answer answer =
        stack.engine.send(call.method(), path + query, "", call.text().getBytes(UTF_8));
    return HttpAnswer.text(answer.status(), "application/json", answer.body());
  }

  @Override
  public void close() {
    manager.close();
    aws.close();
  }
}
