package dev.apiarist.fake;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.GroupName;
import dev.apiarist.cluster.group.Instance;
import dev.apiarist.controller.capacity.ClusterObserver;
import dev.apiarist.controller.labels.ConfigurationPublisher;
import dev.apiarist.handler.WebhookFunction;
import dev.apiarist.http.BearerTokens;
import dev.apiarist.http.HttpApi;
import dev.apiarist.http.RequestSettings;
import dev.apiarist.http.WebhookSettings;
import dev.apiarist.json.Json;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.ManagerDirectory;
import dev.apiarist.request.RequestJournal;
import dev.apiarist.request.ScaleRequestHandler;
import dev.apiarist.request.ScalingPolicy;
import dev.apiarist.settings.CapacitySettings;
import dev.apiarist.store.ControllerMemory;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The webhook function with fakes of AWS and Docker. */
public final class TestWebhook extends TestCluster {
  public static final String TOKEN = "example-token";

  public final FailingCalls failing = new FailingCalls();
  public final List<String> log = new ArrayList<>();

  {
    hasVolumes = true;
  }

  public final ClusterClients clients = clients(this::port);

  public String defaultGroup = "web";
  public String prefix = "/";
  public boolean promoteHostAccess;
  public int requestsPerMinute = 300;
  public String digests = sha256(TOKEN);
  public String alertDigests = "";
  public Set<String> snsTopics = Set.of();
  public final FakeSnsEndpoint sns = new FakeSnsEndpoint();
  public ScalingPolicy.Windows windows = ScalingPolicy.Windows.NONE;
  public ScalingPolicy.ServiceDefaults services = ScalingPolicy.ServiceDefaults.STANDARD;
  public String ingressAddress = "";
  public List<String> ingressPorts = List.of();
  private int managers;

  public TestWebhook() {
    super("test", new MutableClock());
  }

  /** Creates 3 of 3 to 7 managers, and 1 of 0 to 5 workers in group web. */
  public static TestWebhook standard() {
    TestWebhook bench = new TestWebhook();
    bench.group("managers", Node.Role.MANAGER, 3, 7, 3);
    bench.group("web", Node.Role.WORKER, 0, 5, 1);
    return bench;
  }

  /** Creates a group with all its instances in service. Managers also join the swarm. */
  public GroupName group(String shortName, Node.Role role, int min, int max, int desired) {
    GroupName name = asg.create(shortName, role, min, max, Map.of());
    asg.setDesiredCapacity(name, desired);
    settle();
    if (role == Node.Role.MANAGER) {
      joinManagers(name);
    }
    return name;
  }

  /** Sets the desired capacity of a group and starts its instances. */
  public void desired(String shortName, int desired) {
    asg.setDesiredCapacity(name(shortName), desired);
    settle();
    if (shortName.equals("managers")) {
      joinManagers(name(shortName));
    }
  }

  /** Uses the default rules for services with the given cool-downs and windows. */
  public static ScalingPolicy.ServiceDefaults services(
      Duration coolDown, Duration up, Duration down) {
    return new ScalingPolicy.ServiceDefaults(
        1,
        5,
        1,
        1,
        ScalingPolicy.ServiceDefaults.Labels.STANDARD,
        new ScalingPolicy.Windows(coolDown, up, down));
  }

  public void service(String name, Map<String, String> labels) {
    swarm.createService(name, 1, labels, List.of());
  }

  /** Stores the list of managers like the controller. */
  public void rememberManagers() {
    List<Map<String, String>> list = new ArrayList<>();
    for (Node node : swarm.nodes()) {
      node.instance()
          .ifPresent(id -> list.add(Map.of("instance", id.value(), "address", node.address())));
    }
    parameters.put(ManagerDirectory.PARAMETER, Json.write(list));
  }

  /** Stores the routes like the controller. */
  public void storeRoutes(String haproxy, String traefik) {
    ControllerMemory memory = new ControllerMemory(leases, clock.instant());
    memory.put(ConfigurationPublisher.ROUTES, "services", Map.of("haproxy", haproxy));
    memory.put(ConfigurationPublisher.ROUTES, "unset ", Map.of("traefik", traefik));
  }

  /** Stores an empty file for Prometheus like the controller. */
  public void storeRule(String name) {
    new ControllerMemory(leases, clock.instant()).put(ConfigurationPublisher.RULES, name, Map.of());
  }

  public int desired(String shortName) {
    return asg.view(name(shortName)).desired();
  }

  public static GroupName name(String shortName) {
    return new GroupName("apiarist-test-" + shortName);
  }

  public Answer post(String target) {
    return post(target, "");
  }

  public Answer post(String target, String body) {
    return send("POST", target, body);
  }

  public Answer send(String method, String target, String body) {
    return send(event(method, target, Map.of("authorization", "Bearer " + TOKEN), body));
  }

  /** Creates a Function URL event for a path with a query. */
  public static Map<String, @Nullable Object> event(
      String method, String target, Map<String, String> headers, String body) {
    int questionMark = target.indexOf('?');
    Map<String, @Nullable Object> event = new LinkedHashMap<>();
    event.put("version", "2.0");
    event.put("rawPath", questionMark < 0 ? target : target.substring(0, questionMark));
    event.put("rawQueryString", questionMark < 0 ? "" : target.substring(questionMark + 1));
    event.put("headers", headers);
    event.put("requestContext", Map.of("http", Map.of("method", method)));
    if (!body.isEmpty()) {
      event.put("body", body);
    }
    event.put("isBase64Encoded", false);
    return event;
  }

  public Answer send(Map<String, @Nullable Object> event) {
    return sendRaw(Json.write(event));
  }

  public Answer sendRaw(String event) {
    return sendTo(function(), event);
  }

  public Answer sendTo(WebhookFunction function, String event) {
    return Answer.of(invoke(function, event));
  }

  /** Invokes a function and returns its response as JSON. */
  public String invoke(WebhookFunction function, String event) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try {
      function.handleRequest(
          new ByteArrayInputStream(event.getBytes(StandardCharsets.UTF_8)),
          out,
          new InvocationContext(new ListLogger(log)));
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return out.toString(StandardCharsets.UTF_8);
  }

  public WebhookFunction function() {
    return new WebhookFunction(api());
  }

  public HttpApi api() {
    return new HttpApi(
        settings(),
        clients,
        sns,
        new ClusterObserver(clients, CapacitySettings.DEFAULT, LABELS),
        events,
        log::add);
  }

  public ScaleRequestHandler requests() {
    RequestSettings settings = settings();
    return new ScaleRequestHandler(
        settings.defaultWorkerGroup(),
        settings.webhook().windows(),
        settings.webhook().alarmRepeat(),
        settings.services(),
        new ClusterObserver(clients, CapacitySettings.DEFAULT, LABELS),
        clients,
        new RequestJournal("test", clients, log::add));
  }

  public RequestSettings settings() {
    return new RequestSettings(
        "test",
        BearerTokens.ofDigests(digests),
        BearerTokens.ofDigests(alertDigests),
        defaultGroup,
        new WebhookSettings(
            0,
            requestsPerMinute,
            windows,
            Duration.ofMinutes(5),
            prefix,
            List.copyOf(snsTopics),
            promoteHostAccess),
        services,
        ingressAddress,
        ingressPorts,
        List.of());
  }

  private <T> T port(Class<T> port, T target) {
    return failing.killable(port, interruptions.guard(port, failing.wrap(port, target)));
  }

  public static String sha256(String text) {
    try {
      return HexFormat.of()
          .formatHex(
              MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  private void settle() {
    for (InstanceId launched : asg.tick()) {
      asg.openHook(launched)
          .ifPresent(hook -> asg.complete(hook, Group.LifecycleHook.Result.CONTINUE));
    }
    asg.takeEvents();
  }

  /** Lets the instances of a worker group join the swarm as active nodes. */
  public void joinWorkers(String shortName) {
    for (Group.Member member : asg.view(name(shortName)).members()) {
      String address = instances.get(member.instance()).privateAddress();
      NodeId node = swarm.join(member.instance(), address, Node.Role.WORKER, Map.of());
      swarm.changeNode(node, NodeChange.availability(Node.Availability.ACTIVE));
    }
  }

  private void joinManagers(GroupName name) {
    for (Group.Member member : asg.view(name).members()) {
      InstanceId instance = member.instance();
      if (swarm.nodesOf(instance).isEmpty()) {
        join(instance, instances.describe(List.of(instance)).values().iterator().next());
      }
    }
  }

  private void join(InstanceId id, Instance instance) {
    if (managers == 0) {
      swarm.init(id, instance.privateAddress(), Map.of());
    } else {
      swarm.join(id, instance.privateAddress(), Node.Role.MANAGER, Map.of());
    }
    managers++;
  }

  /** The response of the function. */
  public record Answer(int status, Map<String, String> headers, String body) {
    public static Answer of(String json) {
      Map<String, @Nullable Object> tree = Json.parseObject(json);
      return new Answer(
          (int) Json.longAt(tree, -1, "statusCode"),
          Json.texts(Json.objectAt(tree, "headers")),
          Json.textAt(tree, "", "body"));
    }

    /** Returns the status and message in the body as {@code status: message}. */
    public String summary() {
      Map<String, @Nullable Object> tree = Json.parseObject(body);
      return Json.textAt(tree, "?", "status") + ": " + Json.textAt(tree, "?", "message");
    }
  }
}
