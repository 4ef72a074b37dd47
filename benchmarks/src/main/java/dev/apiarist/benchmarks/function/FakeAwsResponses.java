package dev.apiarist.benchmarks.function;

import dev.apiarist.json.Json;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * AWS responses for a cluster with three managers and a worker. Two more workers may be joining.
 */
final class FakeAwsResponses {
  /**
   * The instance of the recorded launch event. It has joined the swarm, but it is not in service.
   */
  static final String JOINED = "i-0a1b2c3d4e5f60718";

  /** The instance of the recorded enrollment events. It has not joined the swarm yet. */
  private static final String BOOTING = "i-000000000000002a1";

  private static final Pattern ACTION = Pattern.compile("(?:^|&)Action=([A-Za-z]+)");
  private static final Map<String, String> INSTANCES =
      Map.of(
          "i-00000000000000001",
          FakeServices.MANAGER_ADDRESS,
          "i-00000000000000002",
          "10.0.2.5",
          "i-00000000000000003",
          "10.0.3.5",
          "i-00000000000000004",
          "10.0.1.6",
          JOINED,
          "10.0.1.7",
          BOOTING,
          "10.0.1.8");

  /** The controller's notes about a cluster at rest. One pass in 15 renews LAST_SEEN. */
  private static final String NOTES =
      """
      [
        {"sk": {"S": "LAST_SEEN#cluster"}, "note": {"S": "{\\"since\\":\\"NOW\\"}"}},
        {"sk": {"S": "EVENTS_CHECKED#cluster"}, "note": {"S": "{}"}},
        {"sk": {"S": "INCOMPLETE#cluster"}, "note": {"S": "{}"}},
        {"sk": {"S": "NO_KEPT_DISKS#cluster"}, "note": {"S": "{}"}},
        {"sk": {"S": "WITHOUT_DATA#cluster"}, "note": {"S": "{}"}},
        {"sk": {"S": "WORKER_TOKEN#join-token"}, "note": {"S": "{}"}},
        {"sk": {"S": "MANAGER_TOKEN#join-token"},
         "note": {"S": "{\\"managers\\":\\"manager1,manager2,manager3\\"}"}}]
      """;

  private static final String CAPACITY_NOTES =
      """
      [{"sk": {"S": "LAST_DESIRED#web"}, "note": {"S": "{\\"desired\\":1}"}}]
      """;

  /** The change for which the setup function runs. */
  private static final String STACK_RESOURCE =
      """
      <R><DescribeStackResourceResult><StackResourceDetail>
      <ResourceType>Custom::ApiaristCluster</ResourceType><ResourceStatus>CREATE_IN_PROGRESS</ResourceStatus>
      </StackResourceDetail></DescribeStackResourceResult></R>\
      """;

  private final Map<String, String> parameters;
  private volatile boolean joining = true;

  /**
   * This note is a hash of the services, so it comes from the first round, which is not measured.
   */
  private volatile Optional<Object> updatesRecorded = Optional.empty();

  FakeAwsResponses(Certificates certificates) {
    parameters =
        Map.of(
            "ca-certificate", certificates.authority(),
            "client-certificate", certificates.client().certificatePem(),
            "client-key", certificates.client().keyPem(),
            "managers", FakeDockerResponses.managerList());
  }

  /** The action in a form body. */
  static String action(String form) {
    Matcher action = ACTION.matcher(form);
    return action.find() ? action.group(1) : "?";
  }

  /** Sets whether nodes are joining. */
  void joining(boolean now) {
    joining = now;
  }

  FakeServices.Answer answer(String operation, boolean query, String body) {
    return query
        ? new FakeServices.Answer(200, "text/xml", xml(operation, body))
        : new FakeServices.Answer(200, "application/x-amz-json-1.1", json(operation, body));
  }

  private String json(String operation, String body) {
    return switch (operation) {
      case "GetParameters" -> parameters(body);
      case "Scan" -> items(List.of());
      case "Query" -> items(notes(body));
      case "PutItem" -> put(Json.objectAt(Json.parse(body), "Item"));
      case "SendMessage" -> "{\"MessageId\":\"m\"}";
      default -> "{}";
    };
  }

  private static String items(List<?> items) {
    return Json.write(Map.of("Items", items, "Count", items.size()));
  }

  private List<?> notes(String query) {
    if (query.contains("notes#capacity")) {
      return Json.listAt(Json.parse(CAPACITY_NOTES));
    }
    return query.contains("notes#nodes") ? notesOfNodes() : List.of();
  }

  private List<?> notesOfNodes() {
    Object fixed = Json.parse(NOTES.replace("NOW", Instant.now().toString()));
    return Stream.concat(Json.listAt(fixed).stream(), updatesRecorded.stream()).toList();
  }

  private String put(Object item) {
    if (Json.textAt(item, "", "sk", "S").startsWith("UPDATES_RECORDED#")) {
      updatesRecorded = Optional.of(item);
    }
    return "{}";
  }

  private String parameters(String body) {
    String prefix = "/apiarist/" + FakeServices.CLUSTER + "/";
    List<Object> found = new ArrayList<>();
    for (Object name : Json.listAt(Json.parse(body), "Names")) {
      String value = parameters.get(String.valueOf(name).substring(prefix.length()));
      if (value != null) {
        found.add(Json.object("Name", name, "Value", value));
      }
    }
    return Json.write(Map.of("Parameters", found, "InvalidParameters", List.of()));
  }

  private String xml(String operation, String body) {
    return switch (operation) {
      case "DescribeAutoScalingGroups" -> groups(body);
      case "DescribeInstances" -> instances(body);
      case "DescribeStackResource" -> STACK_RESOURCE;
      default -> "<Response/>";
    };
  }

  private String groups(String body) {
    boolean all = !body.contains("AutoScalingGroupNames");
    String groups = "";
    if (all || body.contains("=apiarist-demo-managers")) {
      String members =
          member("i-00000000000000001", "InService")
              + member("i-00000000000000002", "InService")
              + member("i-00000000000000003", "InService");
      groups += group("managers", "manager", members, 3, 7);
    }
    if (all || body.contains("=apiarist-demo-web")) {
      String launching =
          joining ? member(JOINED, "Pending:Wait") + member(BOOTING, "Pending:Wait") : "";
      String members = member("i-00000000000000004", "InService") + launching;
      groups += group("web", "worker", members, joining ? 3 : 1, 4);
    }
    return """
    <R><DescribeAutoScalingGroupsResult><AutoScalingGroups>%s</AutoScalingGroups>
    </DescribeAutoScalingGroupsResult></R>\
    """
        .formatted(groups);
  }

  private static String group(String name, String role, String members, int desired, int max) {
    return """
    <member><AutoScalingGroupName>apiarist-demo-%s</AutoScalingGroupName>
    <MinSize>%d</MinSize><MaxSize>%d</MaxSize><DesiredCapacity>%d</DesiredCapacity>
    <Instances>%s</Instances><Tags>%s</Tags></member>\
    """
        .formatted(
            name,
            // The stack gives the managers' group its desired capacity as the minimum.
            role.equals("manager") ? desired : 1,
            max,
            desired,
            members,
            tag("apiarist:cluster", FakeServices.CLUSTER)
                + tag("apiarist:group", name)
                + tag("apiarist:role", role)
                + tag("docker.role", name));
  }

  private static String tag(String key, String value) {
    return """
    <member><Key>%s</Key><Value>%s</Value><PropagateAtLaunch>true</PropagateAtLaunch></member>\
    """
        .formatted(key, value);
  }

  private static String member(String id, String state) {
    return """
    <member><InstanceId>%s</InstanceId><LifecycleState>%s</LifecycleState>
    <AvailabilityZone>eu-west-1a</AvailabilityZone><HealthStatus>Healthy</HealthStatus></member>\
    """
        .formatted(id, state);
  }

  private static String instances(String body) {
    return INSTANCES.entrySet().stream()
        .filter(instance -> body.contains(instance.getKey()))
        .map(instance -> instance(instance.getKey(), instance.getValue()))
        .collect(Collectors.joining("", "<R><reservationSet>", "</reservationSet></R>"));
  }

  private static String instance(String id, String address) {
    return """
    <item><instancesSet><item><instanceId>%s</instanceId>
    <instanceState><name>running</name></instanceState>
    <networkInterfaceSet><item><attachment><deviceIndex>0</deviceIndex></attachment><privateIpAddressesSet><item>
    <privateIpAddress>%s</privateIpAddress></item></privateIpAddressesSet></item></networkInterfaceSet><launchTime>2026-01-01T00:00:00.000Z</launchTime>
    <instanceType>t4g.small</instanceType>
    <placement><availabilityZone>eu-west-1a</availabilityZone></placement>
    </item></instancesSet></item>\
    """
        .formatted(id, address);
  }
}
