package dev.apiarist.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.autoscaling.CapacityPlanner;
import dev.apiarist.autoscaling.plan.CapacityPlanJson;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.TaskTemplate.HostPort;
import dev.apiarist.cluster.change.NodeChange;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.controller.capacity.MemoryUse;
import dev.apiarist.controller.ingress.PublishedPorts;
import dev.apiarist.controller.labels.ConfigurationPublisher;
import dev.apiarist.controller.volume.VolumeNote;
import dev.apiarist.fake.MutableClock;
import dev.apiarist.fake.TestWebhook;
import dev.apiarist.fake.TestWebhook.Answer;
import dev.apiarist.json.Json;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.scheduler.SimulationRuns;
import dev.apiarist.snapshot.SnapshotReader;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.Decision;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.Subject;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code GET /v1/status}, {@code /v1/decisions}, {@code /v1/metrics} and {@code POST /v1/plan}. */
class ReportEndpointsTest {
  private final TestWebhook bench = TestWebhook.standard();

  @Nested
  class Status {
    @Test
    void showsGroupsNodesAndPendingLifecycleActions() {
      bench.asg.setTemplateVersion(TestWebhook.name("web"), "2");
      bench.asg.setDesiredCapacity(TestWebhook.name("web"), 2);
      String launched = bench.asg.tick().getFirst().value();
      bench.swarm.createService(new ServiceId("s1"), "web", 2);
      bench.swarm.tick();

      Map<String, @Nullable Object> report = report();

      assertThat(report)
          .containsEntry("status", "NOK")
          .containsEntry("at", bench.clock.instant().toString());
      assertThat(Json.textAt(Json.listAt(report, "problems").getFirst(), "", "subject"))
          .isEqualTo("controller");
      assertThat(Json.listAt(report, "groups")).hasSize(2);
      assertThat(Json.listAt(report, "groups").get(1))
          .isInstanceOfSatisfying(
              Map.class,
              web -> {
                assertThat(Json.textAt(web, "", "name")).isEqualTo("web");
                assertThat(Json.longAt(web, -1, "desired")).isEqualTo(2);
                assertThat(Json.longAt(web, -1, "dollarsPerMonth")).isEqualTo(29);
                assertThat(Json.listAt(web, "instances"))
                    .extracting(instance -> Json.at(instance, "outOfDate"))
                    .containsExactly(true, false);
                assertThat(Json.objectAt(Json.listAt(web, "instances").getFirst()))
                    .containsEntry("since", MutableClock.START.toString())
                    .containsEntry("dollarsPerMonth", 15);
              });
      assertThat(Json.listAt(report, "openHooks"))
          .containsExactly(Map.of("hook", "apiarist-launch", "group", "web", "instance", launched));
      assertThat(Json.listAt(report, "nodes")).hasSize(3);
      assertThat(Json.objectAt(Json.listAt(report, "nodes").getFirst()))
          .containsEntry("leader", true)
          .containsEntry("engine", "28.5.2");
      assertThat(Json.write(Json.at(report, "services")))
          .isEqualTo(
              "[{\"service\":\"web\",\"mode\":\"replicated\",\"running\":0,\"desired\":2,"
                  + "\"incomplete\":true,\"finished\":false,\"ports\":[]}]");
    }

    @Test
    void showsAllSizesOfAGroupAsOneGroup() {
      bench.asg.create("web.4x16", Node.Role.WORKER, 0, 5, Map.of(Group.POOL_TAG, "web"));
      bench.desired("web.4x16", 2);

      assertThat(Json.listAt(report(), "groups"))
          .hasSize(2)
          .last()
          .satisfies(
              web -> {
                assertThat(Json.textAt(web, "", "name")).isEqualTo("web");
                assertThat(Json.longAt(web, -1, "desired")).isEqualTo(3);
                assertThat(Json.longAt(web, -1, "max")).isEqualTo(5);
                assertThat(Json.longAt(web, -1, "dollarsPerMonth")).isEqualTo(44);
                assertThat(Json.listAt(web, "instances")).hasSize(3);
              });
      assertThat(bench.send("GET", "/v1/metrics", "").body())
          .contains("apiarist_group_desired{group=\"web\",role=\"worker\"} 3")
          .doesNotContain("web.4x16");
    }

    @Test
    void showsTheInstanceThatANodeIsBoundTo() {
      Node worker = bench.swarm.nodes().getLast();
      bench.swarm.changeNode(
          worker.id(), NodeChange.labels(Map.of(LabelKeys.INSTANCE, "i-0123456789abcdef0")));

      assertThat(Json.textAt(Json.listAt(report(), "nodes").getLast(), "", "instance"))
          .isEqualTo("i-0123456789abcdef0");
    }

    @Test
    void showsWhereBlockVolumesAreAndWhatTheyWaitFor() {
      Node holder = bench.swarm.nodes().getFirst();
      String instance = holder.instance().orElseThrow().value();
      String reason = "a task on " + holder.hostname() + " still uses it";
      ControllerMemory memory = new ControllerMemory(bench.leases, bench.clock.instant());
      memory.put(
          VolumeNote.VOLUME,
          "us-east-1a/shop_data",
          new VolumeNote("vol-1", instance, reason, false, true, "shop_db", 20));
      memory.put(VolumeNote.VOLUME, "us-east-1b/new", new VolumeNote("", "", "no quota", true));

      assertThat(Json.listAt(report(), "volumes"))
          .containsExactly(
              Json.object(
                  "volume",
                  "shop_data",
                  "zone",
                  "us-east-1a",
                  "id",
                  "vol-1",
                  "gibibytes",
                  20,
                  "usedPercent",
                  null,
                  "service",
                  "shop_db",
                  "state",
                  "waiting",
                  "node",
                  holder.hostname(),
                  "instance",
                  instance,
                  "reason",
                  reason),
              Json.object(
                  "volume",
                  "new",
                  "zone",
                  "us-east-1b",
                  "id",
                  null,
                  "gibibytes",
                  0,
                  "usedPercent",
                  null,
                  "service",
                  "",
                  "state",
                  "refused",
                  "node",
                  null,
                  "instance",
                  null,
                  "reason",
                  "no quota"));
    }

    @Test
    void showsTheMemoryThatManagersReport() {
      Node manager = bench.swarm.nodes().getFirst();
      new ControllerMemory(bench.leases, bench.clock.instant())
          .put(
              MemoryUse.MEMORY_USED,
              manager.instance().orElseThrow().value(),
              new MemoryUse(43, bench.clock.instant()));

      assertThat(Json.listAt(report(), "nodes"))
          .extracting(node -> Json.at(node, "memoryUsed"))
          .containsExactly(43, null, null);
      assertThat(bench.send("GET", "/v1/metrics", "").body())
          .contains(
              "apiarist_manager_memory_used_percent{node_id=\"%s\",node_name=\"%s\"} 43"
                  .formatted(manager.id(), manager.hostname()));
    }

    @Test
    void showsPublishedPortsWithTheirPublicAddresses() {
      publish("web", new HostPort("tcp", 80));
      publish("db", new HostPort("tcp", 5432));
      assertThat(ports()).containsExactly("[{port=80/tcp}]", "[{port=5432/tcp}]");

      bench.ingressAddress = "shop.example.com";
      bench.ingressPorts = List.of("53/udp", "80/tcp");

      assertThat(ports())
          .containsExactly(
              "[{port=80/tcp, address=shop.example.com:80}]",
              "[{port=5432/tcp, problem=not in ingress.ports}]");

      publish("phone", new HostPort("sctp", 5060));
      bench.ingressPorts = List.of("80/tcp", "5000-5999");

      assertThat(ports())
          .containsExactly(
              "[{port=80/tcp, address=shop.example.com:80}]",
              "[{port=5432/tcp, address=shop.example.com:5432}]",
              "[{port=5060/sctp, problem=not in ingress.ports}]");

      new ControllerMemory(bench.leases, bench.clock.instant())
          .put(
              PublishedPorts.CLOSED_PORTS,
              ControllerMemory.CLUSTER,
              Map.of("5432/tcp", "not open at the load balancer: it is full"));

      assertThat(ports())
          .contains("[{port=5432/tcp, problem=not open at the load balancer: it is full}]");
    }

    @Test
    void listsServicesWhoseImageCannotBePulledOrWhoseLabelsAreRefused() {
      ServiceId web = bench.swarm.createService("web", 2, Map.of(), List.of());
      bench.swarm.tick();
      bench.swarm.reject(web, "No such image: shop/web:9", bench.clock.instant());
      bench.swarm.tick();
      ControllerMemory memory = new ControllerMemory(bench.leases, bench.clock.instant());
      memory.restart(ClusterState.MINUTE_DONE, "cluster");
      memory.put(
          ConfigurationPublisher.REFUSED_LABELS,
          "route",
          Map.of("api", "/api/ belongs to the older service web"));

      Map<String, @Nullable Object> report = report();

      assertThat(report).containsEntry("status", "OK");
      assertThat(Json.listAt(report, "problems"))
          .extracting(String::valueOf)
          .contains(
              "{subject=web, problem=its tasks fail: No such image: shop/web:9: check the image's"
                  + " name; if it is private, log in and deploy with --with-registry-auth,"
                  + " action=docker service ps --no-trunc web,"
                  + " docs=docs/runbook.md#what-the-doctor-finds}",
              "{subject=api, problem=/api/ belongs to the older service web, action=change its"
                  + " labels: see docs/traffic.md#routing-by-host-and-path,"
                  + " docs=docs/traffic.md#routing-by-host-and-path}");
    }

    private void publish(String service, HostPort port) {
      ServiceId id = bench.swarm.createService(service, 1, Map.of(), List.of());
      bench.swarm.change(id, it -> it.ingressPort(port));
    }

    private List<String> ports() {
      return Json.listAt(report(), "services").stream()
          .map(service -> String.valueOf(Json.at(service, "ports")))
          .toList();
    }

    @Test
    void waitsForTheFirstManagerOfANewCluster() {
      bench.swarm.setUnresponsive(true);

      assertThat(Json.write(report().get("summary")))
          .isEqualTo("{\"level\":\"work\",\"text\":\"The first manager is starting\"}");
      assertThat(Json.listAt(report(), "problems")).isEmpty();

      bench.clock.advance(Duration.ofMinutes(10));
      assertThat(Json.listAt(report(), "problems")).hasSize(1);
    }

    @Test
    void showsGroupsWhenTheSwarmDoesNotRespond() {
      bench.clock.advance(Duration.ofMinutes(10));
      bench.swarm.setUnresponsive(true);

      Map<String, @Nullable Object> report = report();

      assertThat(report)
          .containsEntry("status", "NOK")
          .containsEntry("swarmError", "SWARM_UNREACHABLE: no manager answered in time");
      assertThat(Json.textAt(Json.listAt(report, "problems").getFirst(), "", "problem"))
          .isEqualTo("SWARM_UNREACHABLE: no manager answered in time");
      assertThat(Json.listAt(report, "groups")).hasSize(2);
    }

    @Test
    void showsNodesWhenAwsDoesNotRespond() {
      bench.rememberManagers();
      bench.failing.before("groups", ErrorCode.THROTTLED);

      Map<String, @Nullable Object> report = report();

      assertThat(report).containsKey("cloudError");
      assertThat(Json.listAt(report, "nodes")).hasSize(3);
    }

    @Test
    void blamesAwsWhenTheTableDoesNotRespond() {
      bench.failing.before("notes", ErrorCode.THROTTLED);

      assertThat(report()).containsKey("cloudError").doesNotContainKey("swarmError");
      assertThat(Json.listAt(report(), "nodes")).hasSize(3);
    }

    private Map<String, @Nullable Object> report() {
      Answer answer = bench.send("GET", "/v1/status", "");
      assertThat(answer.status()).isEqualTo(200);
      return Json.parseObject(answer.body());
    }
  }

  @Nested
  class APlan {
    private static final String WAITING =
        """
        {"ID": "t1", "ServiceID": "s1", "DesiredState": "running", "Status": {"State": "pending"},
          "Spec": {"ContainerSpec": {"Env": ["KEY=hush"]},
            "Placement": {"Constraints": ["node.hostname==x"]}}}\
        """;
    private static final String SERVICE =
        """
        {"ID": "s1", "Spec": {"Name": "odd", "Mode": {"Replicated": {"Replicas": 1}},
          "TaskTemplate": {"ContainerSpec": {"Env": ["KEY=hush"]},
            "Placement": {"Constraints": ["node.hostname==x"]}}}}\
        """;

    private static final String API =
        """
        {"ID": "s2", "Spec": {"Name": "api", "Mode": {"Replicated": {"Replicas": 1}},
          "TaskTemplate": {}}}\
        """;
    private static final String API_TASK =
        """
        {"ID": "t2", "ServiceID": "s2", "DesiredState": "running", "Status": {"State": "pending"},
          "Spec": {}}\
        """;

    @Test
    void showsTheChangesWithoutMakingThem() {
      bench.swarm.showElements(this::show);

      Answer answer = bench.post("/v1/plan?orders=3");

      assertThat(answer.status()).isEqualTo(200);
      assertThat(answer.body())
          .startsWith("{\"simulation\":{\"orders\":3,")
          .contains("\"schedulability\":\"cannot\"", "node.hostname==x matches no group")
          .endsWith("}\n");
      assertThat(bench.desired("web")).isEqualTo(1);
    }

    @Test
    void canIncludeTheRedactedSnapshot() {
      bench.swarm.showElements(this::show);

      String answer = bench.post("/v1/plan?snapshot=yes").body();

      assertThat(answer).doesNotContain("hush");
      assertThat(Json.listAt(Json.parse(answer), "snapshot", "groups")).hasSize(2);
      String plan = Json.write(Json.at(Json.parse(answer), "plan"));
      assertThat(plan + "\n").isEqualTo(bench.post("/v1/plan").body());
      assertThat(plan).contains("\"scaleUp\":[{\"group\":\"web\"");
      assertThat(plan).isEqualTo(planOf(Json.write(Json.at(Json.parse(answer), "snapshot"))));
    }

    private static String planOf(String snapshot) {
      return CapacityPlanJson.write(
          CapacityPlanner.plan(
              SnapshotReader.read(
                  new ByteArrayInputStream(snapshot.getBytes(StandardCharsets.UTF_8))),
              SimulationRuns.DEFAULT));
    }

    private void show(BiConsumer<String, @Nullable Object> elements) {
      elements.accept("services", Json.parse(SERVICE));
      elements.accept("tasks", Json.parse(WAITING));
      elements.accept("services", Json.parse(API));
      elements.accept("tasks", Json.parse(API_TASK));
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders=0", "orders=101", "orders=ten", "orders=", "snapshot=maybe"})
    void refusesInvalidParameters(String query) {
      Answer answer = bench.post("/v1/plan?" + query);

      assertThat(answer.status()).isEqualTo(400);
      assertThat(answer.body()).contains("Incorrect " + query.substring(0, query.indexOf('=')));
    }

    @Test
    void failsWhenTheSwarmDoesNotRespond() {
      bench.swarm.setUnresponsive(true);

      Answer answer = bench.post("/v1/plan");

      assertThat(answer.status()).isEqualTo(500);
      assertThat(answer.body()).contains("Unable to plan: no manager answered in time");
    }

    @Test
    void needsAPostRequest() {
      assertThat(bench.send("GET", "/v1/plan", "").status()).isEqualTo(405);
    }
  }

  @Nested
  class Decisions {
    @Test
    void areListedNewestFirst() {
      bench.post("/v1/scale-nodes?scale=up&type=worker");
      bench.post("/v1/scale-nodes?scale=sideways&type=worker");

      Map<String, @Nullable Object> report =
          Json.parseObject(bench.send("GET", "/v1/decisions", "").body());

      List<@Nullable Object> decisions = Json.listAt(report, "decisions");
      assertThat(decisions).hasSize(2);
      assertThat(Json.textAt(decisions.getFirst(), "", "reason"))
          .isEqualTo("Incorrect scale direction");
      assertThat(Json.textAt(decisions.get(1), "", "outcome")).isEqualTo("done");
      assertThat(Json.textAt(decisions.get(1), "", "subject")).isEqualTo("web");
      assertThat(Json.textAt(decisions.get(1), "", "inputs", "to")).isEqualTo("2");
      assertThat(Json.objectAt(decisions.get(1), "inputs"))
          .containsEntry("requestedBy", "request")
          .doesNotContainKey("askedBy");
    }

    @Test
    void areThoseAboutASubjectItsInstancesAndItsName() {
      record("web", "Scaling web from 1 to 2", Map.of());
      record("i-1", "it joined", Map.of("group", "web"));
      record("i-2", "it joined", Map.of("group", "shop"));
      record(
          "i-3",
          "shop_web and web-2 run elsewhere",
          Map.of(),
          Subject.service("shop_web"),
          Subject.service("web-2"));
      record("i-4", "a task of web runs elsewhere", Map.of(), Subject.service("web"));

      Answer answer = bench.send("GET", "/v1/decisions?subject=web", "");

      assertThat(Json.listAt(Json.parseObject(answer.body()), "decisions"))
          .extracting(decision -> Json.textAt(decision, "", "subject"))
          .containsExactly("i-4", "i-1", "web");
      assertThat(bench.send("GET", "/v1/decisions?subject=", "").body())
          .isEqualTo(bench.send("GET", "/v1/decisions", "").body());
    }

    private void record(
        String subject, String reason, Map<String, String> inputs, Subject... concerns) {
      bench.journal.record(
          new Decision(
              bench.clock.instant(),
              DecisionKind.CONTROLLER.word(),
              Subject.other(subject),
              Outcome.DONE,
              reason,
              inputs,
              Set.of(concerns)));
    }

    @Test
    void areLimitedToTheRequestedNumber() {
      bench.post("/v1/scale-nodes?scale=up&type=worker");
      bench.post("/v1/scale-nodes?scale=up&type=worker");

      Answer answer = bench.send("GET", "/v1/decisions?limit=1", "");

      assertThat(Json.listAt(Json.parseObject(answer.body()), "decisions")).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "501", "-1", "many", "", "99999999999999999999"})
    void areRefusedWithAnInvalidLimit(String limit) {
      Answer answer = bench.send("GET", "/v1/decisions?limit=" + limit, "");

      assertThat(answer.status()).isEqualTo(400);
      assertThat(answer.summary()).contains("from 1 to 500");
    }

    @Test
    void areAnswered500WhenTheJournalFails() {
      bench.failing.before("recent", ErrorCode.THROTTLED);

      assertThat(bench.send("GET", "/v1/decisions", "").status()).isEqualTo(500);
    }
  }

  @Nested
  class Metrics {
    private List<String> samples() {
      Answer answer = bench.send("GET", "/v1/metrics", "");
      assertThat(answer.status()).isEqualTo(200);
      return answer.body().lines().filter(line -> !line.startsWith("#")).toList();
    }

    @Test
    void useThePrometheusTextFormat() {
      Answer answer = bench.send("GET", "/v1/metrics", "");

      assertThat(answer.body())
          .startsWith(
              """
              # HELP apiarist_up Whether this data source answers.
              # TYPE apiarist_up gauge
              apiarist_up{side=\
              """);
      assertThat(answer.body().lines())
          .allMatch(
              line ->
                  line.matches(
                      "# (HELP|TYPE) .+|[a-z_]+\\{([a-z]+=\".*\",?)*} -?[0-9]+(\\.[0-9]+)?"));
    }

    @Test
    void describeGroupsNodesServicesAndDecisions() {
      bench.service("shop_web", Map.of());
      bench.desired("web", 2);
      bench.post("/v1/scale-nodes?scale=up&type=worker");

      assertThat(samples())
          .contains(
              "apiarist_group_desired{group=\"web\",role=\"worker\"} 3",
              "apiarist_service_running{service=\"shop_web\"} 0",
              "apiarist_service_new_tasks{service=\"shop_web\"} 0",
              "apiarist_group_launching{group=\"web\"} 1",
              "apiarist_group_coming{group=\"web\"} 1",
              "apiarist_group_leaving{group=\"web\"} 0",
              "apiarist_group_pending_tasks{group=\"web\"} 0",
              "apiarist_group_reserved_cpu_percent{group=\"web\"} 0.0",
              "apiarist_group_reserved_memory_percent{group=\"web\"} 0.0",
              "apiarist_up{side=\"cloud\"} 1",
              "apiarist_up{side=\"swarm\"} 1",
              "apiarist_up{side=\"journal\"} 1")
          .anyMatch(line -> line.startsWith("apiarist_nodes{group="))
          .anyMatch(line -> line.startsWith("apiarist_group_instances{group=\"web\",state="))
          .anyMatch(
              line ->
                  line.startsWith(
                      "apiarist_decision_timestamp_seconds{kind=\"scale-nodes\",subject=\"web\","
                          + "outcome=\"done\",reason=\"Changing the number"));
    }

    @Test
    void containEachDecisionOnceWithEscapedLabels() {
      bench.post("/v1/scale-nodes?scale=up&type=%22a%5Cb%22%0A");
      bench.post("/v1/scale-nodes?scale=up&type=%22a%5Cb%22%0A");

      assertThat(samples())
          .filteredOn(line -> line.startsWith("apiarist_decision_timestamp_seconds"))
          .singleElement()
          .asString()
          .contains("Incorrect node type: \\\"a\\\\b\\\"\\n, type");
    }

    @Test
    void reportADataSourceThatDoesNotRespond() {
      bench.swarm.setUnresponsive(true);

      assertThat(samples())
          .contains("apiarist_up{side=\"swarm\"} 0", "apiarist_up{side=\"cloud\"} 1")
          .noneMatch(line -> line.startsWith("apiarist_nodes"));
    }

    @Test
    void needAToken() {
      assertThat(
              bench
                  .sendRaw(
                      """
                      {"rawPath":"/v1/metrics","requestContext":{"http":{"method":"GET"}}}\
                      """)
                  .status())
          .isEqualTo(401);
    }
  }
}
