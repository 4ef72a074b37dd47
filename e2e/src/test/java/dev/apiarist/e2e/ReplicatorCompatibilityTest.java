package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.demo.ClusterProbe;
import dev.apiarist.cluster.Task;
import dev.apiarist.e2e.CompatibilityCoverageTest.Covers;
import dev.apiarist.json.Json;
import dev.apiarist.store.Decision;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Sends requests of Replicator's users to the deployed artifact, on one real swarm. Services use
 * DNS round robin, because virtual IP addresses need kernel modules that test machines do not have.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class ReplicatorCompatibilityTest {
  private static final Pattern ADDRESS = Pattern.compile("\\d+(\\.\\d+){3}");

  private static SmallCloud cloud;
  private static ClusterProbe cluster;
  private static WebhookApi api;
  private static String worker;

  @BeforeAll
  static void start() {
    cloud = SharedCloudTest.withoutServices();
    worker = cloud.workers().getFirst();
    cluster = cloud.cluster();
    api = WebhookApi.of(cloud);
    onManager("docker network create --driver overlay --attachable front");
    onManager("docker network create --driver overlay back");
    onManager("echo hush | docker secret create pass -");
    cloud.deploy("web", 1, "--network name=front,alias=shop --network back --secret pass");
    cloud.deploy("other", 1, "--label com.df.scaleMax=1");
    onManager("docker service create --quiet --detach --mode global --name everywhere " + image());
    cloud.await(
        "their tasks",
        () ->
            cluster.isComplete("web")
                && cluster.isComplete("other")
                && cluster.runningCount("everywhere") == 1);
  }

  @Test
  @Order(1)
  @Covers(1)
  void addsAReplicaForAContainerThatSendsItsId() {
    String before = onManager("docker service inspect --format '{{json .Spec}}' web");
    String container = containerOf("web");
    String hostname = onWorker("docker exec " + container + " hostname").strip();
    assertThat(container).as("what docker ps shows").isEqualTo(hostname);

    HttpResponse<String> answer = api.post("/v1/replicate?container=" + hostname);

    assertThat(answer.body())
        .isEqualTo(
            "{\"status\":\"OK\",\"message\":\"Scaling web from 1 to 2 replicas (min: 1, max: 5)\","
                + "\"service\":\"web\",\"from\":1,\"to\":2}");
    cloud.await("its new task", () -> cluster.runningCount("web") == 2);
    assertThat(onManager("docker service inspect --format '{{json .Spec}}' web"))
        .isEqualTo(before.replace("\"Replicas\":1", "\"Replicas\":2"));
    List<String> tasks = tasks("web").stream().map(Task::id).toList();
    for (String part : List.of(".Spec.Networks", ".Spec.ContainerSpec")) {
      assertThat(tasks.stream().map(task -> taskPart(task, part)).distinct())
          .as(part + " of both tasks")
          .hasSize(1);
    }
    assertThat(tasks)
        .allSatisfy(
            task ->
                assertThat(taskPart(task, ".NetworksAttachments"))
                    .contains("\"Name\":\"front\"", "\"Name\":\"back\""));
    assertThat(taskPart(tasks.getFirst(), ".Spec.ContainerSpec")).contains("\"pass\"");
    assertThat(taskPart(tasks.getFirst(), ".Spec.Networks")).contains("\"shop\"");
  }

  @Test
  @Order(2)
  @Covers(12)
  void findsTheNewReplicaByTheNameOfItsService() {
    Set<String> names = new TreeSet<>();
    tasks("web").forEach(task -> names.add(task.container().orElseThrow().substring(0, 12)));
    assertThat(names).hasSize(2);
    Set<String> answered = new TreeSet<>();

    cloud.await(
        "answers of " + names,
        () -> {
          addresses("shop").forEach(address -> answered.add(hostNameAt(address)));
          return answered.containsAll(names);
        });
  }

  @Test
  @Order(3)
  @Covers(1)
  void recordsTheResultInTheJournal() {
    cloud.wakeController();

    cloud.await(
        "the report", () -> !cloud.journal("converge", "web", Decision.Outcome.DONE).isEmpty());
    assertThat(cloud.journal("replicate", "web", Decision.Outcome.DONE)).hasSize(1);
    assertThat(cloud.journal("converge", "web", Decision.Outcome.DONE))
        .extracting(Decision::reason)
        .containsOnly("2 of 2 replicas of web run");
  }

  @Test
  @Order(4)
  @Covers(5)
  void letsAnAppScaleOnlyItselfWithItsOwnToken() {
    HttpResponse<String> issued = api.post("/v1/app-token?service=web");
    assertThat(issued.statusCode()).as(issued.body()).isEqualTo(200);
    WebhookApi app = api.with(Json.textAt(Json.parse(issued.body()), "", "token"));

    String web = containerOf("web");
    String other = containerOf("other");
    assertThat(app.post("/v1/replicate?container=" + other).statusCode()).isEqualTo(403);
    HttpResponse<String> tooSoon = app.post("/v1/replicate?container=" + web);
    assertThat(tooSoon.statusCode()).as(tooSoon.body()).isEqualTo(429);
    assertThat(tooSoon.headers().firstValueAsLong("Retry-After").orElseThrow()).isBetween(1L, 5L);
    assertThat(app.post("/v1/scale-service?service=web&scale=up").statusCode()).isEqualTo(403);
    assertThat(app.send("GET", "/v1/status", "").statusCode()).isEqualTo(403);
    cloud.await(
        "the end of the rate limit",
        () ->
            WebhookApi.messageOf(app.post("/v1/replicate?container=" + web))
                .equals("OK: Scaling web from 2 to 3 replicas (min: 1, max: 5)"));
    cloud.await("its new task", () -> cluster.runningCount("web") == 3);
  }

  @Test
  @Order(5)
  @Covers(11)
  void removesReplicasAgain() {
    assertThat(WebhookApi.messageOf(api.post("/v1/scale-service?service=web&scale=down&by=2")))
        .isEqualTo("OK: Scaling web from 3 to 1 replicas (min: 1, max: 5)");
    cloud.await("one task", () -> cluster.runningCount("web") == 1);
  }

  @Test
  @Order(6)
  @Covers(4)
  void carriesOutAllConcurrentRequests() {
    String task = tasks("web").getFirst().id();

    List<CompletableFuture<HttpResponse<String>>> answers =
        IntStream.range(0, 3)
            .mapToObj(
                i ->
                    CompletableFuture.supplyAsync(
                        () -> api.post("/v1/replicate/" + task), Thread::startVirtualThread))
            .toList();

    assertThat(answers.stream().map(answer -> WebhookApi.messageOf(answer.join())))
        .containsExactlyInAnyOrder(
            "OK: Scaling web from 1 to 2 replicas (min: 1, max: 5)",
            "OK: Scaling web from 2 to 3 replicas (min: 1, max: 5)",
            "OK: Scaling web from 3 to 4 replicas (min: 1, max: 5)");
    scaleDownToOne();
  }

  @Test
  @Order(6)
  @Covers(6)
  void addsAReplicaForAnAlarmAMessageAndAnAlert() {
    String topic = cloud.cloud().outputs().getOrDefault("AlarmTopicArn", "");
    String container = containerOf("web");
    AwsQuery.createAlarm(
        cloud.cloud(), "busy", "apiarist: type=replicate container=" + container, topic);

    AwsQuery.raiseAlarm(cloud.cloud(), "busy");
    cloud.await("the alarm's", () -> cluster.runningCount("web") == 2);
    AwsQuery.publish(
        cloud.cloud(), topic, "{\"type\":\"replicate\",\"container\":\"" + container + "\"}");
    cloud.await("the message's", () -> cluster.runningCount("web") == 3);
    String alert =
        "{\"version\":\"4\",\"groupKey\":\"busy\",\"status\":\"firing\",\"alerts\":[],"
            + "\"groupLabels\":{\"container\":\"%s\"}}".formatted(container);
    assertThat(WebhookApi.messageOf(api.send("POST", "/v1/replicate", alert)))
        .isEqualTo("OK: Scaling web from 3 to 4 replicas (min: 1, max: 5)");
    scaleDownToOne();
  }

  @Test
  @Order(6)
  @Covers(8)
  void acceptsOnlyPostAndActsOncePerRequestId() {
    String target = "/v1/replicate?request-id=once&container=" + containerOf("web");

    assertThat(api.send("GET", target, "").statusCode()).isEqualTo(405);
    assertThat(api.with("wrong").post(target).statusCode()).isEqualTo(401);
    assertThat(WebhookApi.messageOf(api.post(target))).contains("from 1 to 2");
    assertThat(WebhookApi.messageOf(api.post(target)))
        .isEqualTo("OK: Notification already handled: web stays at 2 replicas");
    scaleDownToOne();
  }

  @Test
  @Order(6)
  @Covers(2)
  void answers404ForAnUnknownId() {
    for (String target :
        List.of("?container=0123456789ab", "?task=zzzzzzzzzzzz", "/zzzzzzzzzzzz")) {
      assertThat(api.post("/v1/replicate" + target).statusCode()).as(target).isEqualTo(404);
    }
  }

  @Test
  @Order(6)
  @Covers(3)
  void answers400ForAMissingId() {
    assertThat(api.post("/v1/replicate").statusCode()).isEqualTo(400);
    assertThat(api.post("/v1/replicate?container=web").statusCode()).isEqualTo(400);
  }

  @Test
  @Order(6)
  @Covers(9)
  void refusesAGlobalService() {
    HttpResponse<String> answer = api.post("/v1/replicate/" + containerOf("everywhere"));

    assertThat(answer.statusCode()).isEqualTo(409);
    assertThat(WebhookApi.messageOf(answer))
        .isEqualTo("NOK: everywhere is a global service (can not be scaled)");
  }

  @Test
  @Order(6)
  @Covers(10)
  void keepsTheMaximumOfTheService() {
    HttpResponse<String> answer = api.post("/v1/replicate/" + containerOf("other"));

    assertThat(answer.body())
        .isEqualTo(
            "{\"status\":\"OK\",\"message\":\"other is already scaled to the maximum number of 1"
                + " replicas\",\"service\":\"other\",\"from\":1,\"to\":1}");
    assertThat(cluster.swarm().service("other").replicas()).hasValue(1);
  }

  /**
   * Scales {@code web} down to one replica after all replicas have started. Swarm's orchestrator
   * drops the removal of a task whose status changes at the same moment, and does not retry it.
   *
   * @see <a
   *     href="https://github.com/moby/swarmkit/blob/master/manager/orchestrator/replicated/services.go">
   *     setTasksDesiredState, which only logs the conflict</a>
   */
  private static void scaleDownToOne() {
    int replicas = cluster.swarm().service("web").replicas().orElseThrow();
    cloud.await("all tasks", () -> cluster.runningCount("web") == replicas);
    api.post("/v1/scale-service?service=web&scale=down&by=" + (replicas - 1));
    cloud.await("one task", () -> cluster.runningCount("web") == 1);
  }

  @Test
  @Order(7)
  @Covers(13)
  void promotesAPlainContainerToAService() {
    String id =
        onWorker(
                "docker run -d --name plain --restart always --network front --network-alias old"
                    + " -e A=1 -v data:/data -p 127.0.0.1:8099:8080 -l com.df.scaleMax=3 "
                    + image())
            .strip();
    HttpResponse<String> unknown = api.post("/v1/replicate?container=" + id);
    assertThat(unknown.statusCode()).isEqualTo(404);
    assertThat(WebhookApi.messageOf(unknown)).contains("/v1/promote");
    String inspection =
        onWorker("docker inspect plain $(docker inspect --format '{{.Image}}' plain)");

    HttpResponse<String> planned = api.send("POST", "/v1/promote?dry-run", inspection);
    assertThat(planned.statusCode()).as(planned.body()).isEqualTo(200);
    assertThat(planned.body())
        .contains("HostConfig.PortBindings.8080/tcp", "HostConfig.Binds./data")
        .doesNotContain("\"kind\":\"unknown\"");
    assertThat(onManager("docker service ls --format '{{.Name}}'")).doesNotContain("plain");

    HttpResponse<String> promoted = api.send("POST", "/v1/promote?name=grown", inspection);
    assertThat(promoted.statusCode()).as(promoted.body()).isEqualTo(200);
    assertThat(promoted.body()).doesNotContain("\"key\":\"Spec.");
    cloud.await("its task", () -> cluster.runningCount("grown") == 1);
    assertThat(onManager("docker service inspect --format '{{json .Spec}}' grown"))
        .contains("\"A=1\"", "@sha256:", "\"old\"", "\"plain\"", "\"Source\":\"data\"");
    assertThat(WebhookApi.messageOf(api.post("/v1/replicate?container=" + containerOf("grown"))))
        .isEqualTo("OK: Scaling grown from 1 to 2 replicas (min: 1, max: 3)");
    assertThat(WebhookApi.messageOf(api.send("POST", "/v1/promote?name=grown", inspection)))
        .isEqualTo("OK: Service grown was already created from this container");
  }

  @Test
  @Order(8)
  @Covers(13)
  void plansThePromotionOfAContainerOnAManagerByItsId() {
    String id = onManager("docker run -d --name lonely " + image()).strip();

    HttpResponse<String> refused = api.post("/v1/replicate?container=" + id.substring(0, 12));
    assertThat(refused.statusCode()).isEqualTo(409);
    assertThat(WebhookApi.messageOf(refused)).contains("/v1/promote");
    HttpResponse<String> planned = api.post("/v1/promote?dry-run&container=" + id.substring(0, 12));
    assertThat(planned.statusCode()).as(planned.body()).isEqualTo(200);
    assertThat(planned.body())
        .contains("Would create service lonely", "@sha256:")
        .doesNotContain("\"kind\":\"unknown\"");
  }

  /**
   * All addresses that a name resolves to. A client that takes only the first one would always
   * reach itself, because the C library sorts them (RFC 6724).
   */
  private static Set<String> addresses(String name) {
    String answer = onWorker("docker exec %s nslookup %s".formatted(containerOf("web"), name));
    return ADDRESS
        .matcher(answer)
        .results()
        .map(MatchResult::group)
        .filter(address -> !address.startsWith("127."))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static String hostNameAt(String address) {
    String get = "printf \"GET / HTTP/1.0\\r\\n\\r\\n\" | nc %s 8080".formatted(address);
    return onWorker("docker exec %s sh -c '%s'".formatted(containerOf("web"), get))
        .lines()
        .reduce("", (earlier, line) -> line)
        .strip();
  }

  /** The short ID of the first running container of a service. */
  private static String containerOf(String service) {
    return tasks(service).getFirst().container().orElseThrow().substring(0, 12);
  }

  private static List<Task> tasks(String service) {
    return cluster.swarm().state().tasks().stream()
        .filter(Task::isRunning)
        .filter(task -> task.service().equals(cluster.swarm().service(service).id()))
        .toList();
  }

  /** The image of all services here, without its digest. */
  private static String image() {
    String spec = onManager("docker service inspect --format '{{json .Spec}}' web");
    return Json.textAt(Json.parse(spec), "", "TaskTemplate", "ContainerSpec", "Image")
        .replaceFirst("@.*", "");
  }

  private static String taskPart(String task, String part) {
    return onManager("docker inspect --type task --format '{{json %s}}' %s".formatted(part, task));
  }

  private static String onManager(String script) {
    return cloud.engine().exec(cloud.manager(), script);
  }

  private static String onWorker(String script) {
    return cloud.engine().exec(worker, script);
  }
}
