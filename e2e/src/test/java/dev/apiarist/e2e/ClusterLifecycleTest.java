package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.controller.EmfRules;
import dev.apiarist.json.Json;
import dev.apiarist.local.autoscaling.Faults;
import dev.apiarist.local.aws.SignedCall;
import dev.apiarist.local.iam.Credentials;
import dev.apiarist.store.Decision;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestClassOrder;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Follows one small cluster from its first boot to the deletion of its stack. Each nested class
 * continues where the previous one ended.
 */
@Tag("integration")
@Order(4)
@TestClassOrder(ClassOrderer.OrderAnnotation.class)
class ClusterLifecycleTest {
  private static final String LAUNCH = "EC2 Instance-launch Lifecycle Action";
  private static final String TERMINATE = "EC2 Instance-terminate Lifecycle Action";

  @TempDir private static Path home;
  private static SmallCloud cloud;
  private static String firstWorker;
  private static Credentials unknownInstance;
  private static SignedCall firstAnswerToUnknownInstance;

  @BeforeAll
  static void start() throws IOException, InterruptedException {
    cloud =
        SmallCloud.start(
            home, SpecialCharacterTags.configuration(SmallCloud.CLUSTER, SmallCloud.WEB));
    unknownInstance =
        cloud
            .cloud()
            .services()
            .identities()
            .assume("apiarist-small-worker-web", "i-0badc0ffee0badc0f");
    cloud.await("one worker", () -> cloud.workers().size() == 1);
    firstWorker = cloud.workers().getFirst();
    cloud.awaitInService(firstWorker);
    firstAnswerToUnknownInstance = enroll(unknownInstance, "join", "i-0badc0ffee0badc0f");
  }

  @AfterAll
  static void stop() throws IOException {
    if (cloud != null) {
      cloud.close();
    }
  }

  private static SignedCall enroll(Credentials credentials, String phase, String instance)
      throws IOException, InterruptedException {
    String body = "{\"phase\":\"%s\",\"instance\":\"%s\"}".formatted(phase, instance);
    return SignedCall.post(
        cloud.cloud().functionUrl("apiarist-small-enroll").orElseThrow().toString(),
        credentials,
        body);
  }

  private static Node nodeOf(String instanceId) {
    List<Node> nodes = cloud.nodesOf(instanceId);
    assertThat(nodes).as("nodes of " + instanceId).hasSize(1);
    return nodes.getFirst();
  }

  /** A worker that is in service. */
  private static String worker() {
    return cloud.workers().getFirst();
  }

  private static Faults autoScalingFaults() {
    return cloud.cloud().services().autoScaling().faults();
  }

  @Nested
  @Order(1)
  class AWorkerThatHasBooted {
    @Test
    void hasItsTagsAsEngineLabelsAndNodeLabels() {
      Node node = nodeOf(firstWorker);

      assertThat(node.isReady()).isTrue();
      assertThat(node.engineLabels()).containsAllEntriesOf(SpecialCharacterTags.LABELS);
      assertThat(node.nodeLabels()).containsAllEntriesOf(SpecialCharacterTags.LABELS);
      assertThat(node.engineLabels()).containsEntry("apiarist.instance", firstWorker);
      assertThat(node.nodeLabels()).containsEntry("apiarist.instance", firstWorker);
      assertThat(node.engineLabels()).doesNotContainKeys("example.db.host", "example.motto");
    }

    @ParameterizedTest
    @ValueSource(strings = {"engine", "node"})
    void getsTasksWhoseConstraintsMatchItsLabels(String kind) {
      String label = kind + ".labels.docker.role";
      cloud.deploy(kind + "-other", 1, "--constraint " + label + "==other");
      cloud.deploy(kind + "-web", 1, "--constraint " + label + "==web");

      cloud.await("the task", () -> cloud.cluster().running(kind + "-web").size() == 1);
      assertThat(cloud.cluster().running(kind + "-web")).containsOnlyKeys(nodeOf(firstWorker).id());
      assertThat(cloud.cluster().running(kind + "-other")).isEmpty();
      cloud.engine().exec(cloud.manager(), "docker service rm %1$s-web %1$s-other".formatted(kind));
    }

    @Test
    void writesTheLogsOfServicesToCloudWatch() {
      cloud.run(
          "docker service create --quiet --detach --name news --entrypoint sh "
              + cloud.images().publishWhoami("1")
              + " -c 'echo \"good news\"; sleep 1000'");

      cloud.await("the log", () -> logs("containers").containsValue(List.of("good news")));
      assertThat(logs("containers").keySet()).anyMatch(stream -> stream.startsWith("news.1."));
      assertThat(cloud.engine().exec(cloud.manager(), "docker service logs --raw news"))
          .contains("good news");
      cloud.await(
          "the log of the bootstrap",
          () ->
              logs("nodes")
                  .getOrDefault(firstWorker, List.of(""))
                  .getLast()
                  .contains("has joined as a worker"));
      cloud.run("docker service rm news");
    }

    private Map<String, List<String>> logs(String group) {
      return cloud.cloud().services().logs().messages("/apiarist/small/" + group);
    }

    @Test
    void runsCommandsOfAJobForAllNodes() {
      cloud.run(
          "docker service create --detach --name run --mode global-job --restart-condition none"
              + " --mount type=bind,source=/,target=/host --entrypoint busybox "
              + cloud.images().publishWhoami("1")
              + " chroot /host cat /etc/hostname");

      cloud.await(
          "its output",
          () ->
              cloud
                  .engine()
                  .exec(cloud.manager(), "docker service logs --raw run")
                  .equals(nodeOf(firstWorker).hostname()));
      cloud.run("docker service rm run");
    }

    @Test
    void hasMetricsOfItsEngineForPrometheus() {
      String metrics = cloud.address(firstWorker) + ":9323";

      assertThat(nodeOf(firstWorker).engineLabels()).containsEntry("apiarist.metrics", metrics);
      assertThat(cloud.engine().exec(cloud.manager(), "curl -s http://" + metrics + "/metrics"))
          .contains("engine_daemon_engine_info");
    }

    @Test
    void hasItsMappedTagsAsEnvironmentVariables() {
      assertThat(cloud.engine().exec(firstWorker, "cat /etc/apiarist/node.env").lines())
          .containsExactlyInAnyOrderElementsOf(
              SpecialCharacterTags.ENVIRONMENT.entrySet().stream()
                  .map(variable -> variable.getKey() + "=" + variable.getValue())
                  .toList());
      assertThat(
              cloud
                  .engine()
                  .exec(firstWorker, ". /etc/apiarist/environment && printf '%s' \"$MOTTO\""))
          .isEqualTo(SpecialCharacterTags.MOTTO);
    }

    @Test
    void hasStartedItsEngineOnceWithItsLabels() {
      assertThat(cloud.machines().console(firstWorker).lines())
          .filteredOn(line -> line.startsWith("apiarist: engine: "))
          .containsExactly("apiarist: engine: start");
      assertThat(
              cloud.engine().exec(firstWorker, "grep -c 'msg=\"Starting up\"' /var/log/docker.log"))
          .isEqualTo("1");
      assertThat(cloud.engine().exec(firstWorker, "cat /var/log/docker.log"))
          .doesNotContain("Reloaded configuration");
      assertThat(
              cloud
                  .engine()
                  .exec(
                      firstWorker,
                      "[[ /etc/docker/daemon.json -ot /var/run/docker.pid ]] && echo before"))
          .isEqualTo("before");
    }
  }

  @Nested
  @Order(1)
  class TheController {
    /** The last published value of a metric, or -1 if there is none. */
    private long latest(String dimension, String value, String metric) {
      return cloud.log("controller").reversed().stream()
          .filter(EmfRules::isEmbeddedMetrics)
          .map(Json::parse)
          .filter(line -> value.equals(Json.textAt(line, "", dimension)))
          .mapToLong(line -> Json.longAt(line, -1, metric))
          .findFirst()
          .orElse(-1);
    }

    private String problems() {
      String status = WebhookApi.of(cloud).send("GET", "/v1/status", "").body();
      return Json.write(Json.at(Json.parse(status), "problems"));
    }

    @Test
    void logsMetricsOfGroupsAndServicesInTheFormatOfCloudWatch() {
      cloud.deploy("measured", 2, "--reserve-memory 8m");
      cloud.await("both tasks", () -> cloud.cluster().runningCount("measured") == 2);
      cloud.wakeController();

      cloud.await("its metrics", () -> latest("Service", "measured", "DesiredTasks") == 2);
      assertThat(cloud.log("controller"))
          .filteredOn(EmfRules::isEmbeddedMetrics)
          .allSatisfy(EmfRules::check);
      assertThat(latest("Group", "managers", "NodesDrained")).isEqualTo(1);
      assertThat(latest("Group", "web", "Nodes")).isEqualTo(1);
      assertThat(latest("Group", "web", "PendingTasks")).isZero();
      cloud.engine().exec(cloud.manager(), "docker service rm measured");
    }

    @Test
    void countsPendingTasksAndReservedResourcesOfTheGroup() {
      long memory = nodeOf(firstWorker).resources().memoryBytes();
      cloud.deploy("large", 2, "--reserve-memory " + memory * 3 / 4);
      cloud.deploy("huge", 1, "--reserve-memory " + memory * 2);
      cloud.await("one pending task of large", () -> isPending("large"));
      cloud.await("the pending task of huge", () -> isPending("huge"));
      cloud.wakeController();

      cloud.await("the metrics", () -> latest("Group", "web", "PendingTasks") == 1);
      assertThat(latest("Group", "web", "ReservedMemory")).isEqualTo(75);
      assertThat(latest("Group", "web", "FreeCpu")).isEqualTo(100);
      cloud.await("the problem", () -> problems().contains("1 task of huge cannot run"));
      cloud.engine().exec(cloud.manager(), "docker service rm large huge");
      cloud.await("a cluster without problems", () -> problems().equals("[]"));
    }

    private boolean isPending(String service) {
      return cloud
          .engine()
          .exec(cloud.manager(), "docker service ps --no-trunc --format '{{.Error}}' " + service)
          .contains("insufficient resources");
    }
  }

  @Nested
  @Order(2)
  class TheManagersDockerApi {
    private String curl(String arguments) {
      return cloud
          .engine()
          .tryExec(
              cloud.manager(),
              "cd /tmp && curl -sS -m 60 --cacert /etc/apiarist/tls/ca.pem -w '%{http_code}' "
                  + arguments
                  + " https://"
                  + cloud.address(cloud.manager())
                  + ":2376/version");
    }

    @Test
    void acceptsACertificateFromTheCaOfTheCluster() {
      assertThat(cloud.cluster().swarm().nodes()).isNotEmpty();
    }

    @Test
    void refusesAClientWithoutACertificate() {
      assertThat(curl("")).contains("alert").contains("000").doesNotContain("ApiVersion");
    }

    @Test
    void refusesACertificateFromAnotherCa() {
      cloud
          .engine()
          .exec(
              cloud.manager(),
              "cd /tmp && openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes"
                  + " -subj /CN=functions -addext extendedKeyUsage=clientAuth -days 2"
                  + " -keyout other-key.pem -out other.pem 2>/dev/null");

      String answer = curl("--cert other.pem --key other-key.pem");
      cloud.engine().exec(cloud.manager(), "rm /tmp/other-key.pem /tmp/other.pem");

      assertThat(answer).contains("alert").contains("000").doesNotContain("ApiVersion");
    }

    @Test
    void refusesTheCertificateOfAManager() {
      String tls = "/etc/apiarist/tls/";

      assertThat(curl("--cert " + tls + "server.pem --key " + tls + "server-key.pem"))
          .contains("alert")
          .contains("000")
          .doesNotContain("ApiVersion");
    }
  }

  @Nested
  @Order(3)
  @TestMethodOrder(MethodOrderer.OrderAnnotation.class)
  class WhenTheGroupGrows {
    @Test
    @Order(1)
    void aWorkerIsPutInServiceOnlyOnceItIsReadyAndLabelled() {
      SecretScanner scanner = new SecretScanner(cloud);
      autoScalingFaults().failCalls("CompleteLifecycleAction");
      String instance = cloud.addWorker();
      cloud.await("its address", () -> cloud.machines().isRunning(instance));
      CompletableFuture<String> arguments =
          CompletableFuture.supplyAsync(
              () -> scanner.watchArguments(instance), Thread::startVirtualThread);

      cloud.await(
          "a labelled node while the hook is open",
          () ->
              cloud.nodesOf(instance).stream()
                  .anyMatch(node -> node.nodeLabels().containsKey("docker.phrase")));
      Node node = nodeOf(instance);
      assertThat(cloud.stateOf(instance)).isEqualTo("Pending:Wait");
      assertThat(node.isReady()).isTrue();
      assertThat(node.nodeLabels()).containsAllEntriesOf(SpecialCharacterTags.LABELS);
      assertThat(node.engineLabels()).containsAllEntriesOf(SpecialCharacterTags.LABELS);

      autoScalingFaults().restoreCalls();
      cloud.awaitInService(instance);
      scanner.stopWatching(instance);
      assertThat(arguments.join()).contains("user-data.txt").contains("--aws-sigv4");
      assertThat(SecretScanner.find(arguments.join(), scanner.secrets())).isEmpty();
    }

    @Test
    @Order(2)
    void aWorkerJoinsEvenIfItsLaunchEventIsLost() {
      cloud.cloud().eventFaults().loseNext(LAUNCH);
      String instance = cloud.addWorker();
      cloud.await("its node", () -> !cloud.nodesOf(instance).isEmpty());

      cloud.wakeController();

      cloud.awaitInService(instance);
      assertThat(nodeOf(instance).nodeLabels()).containsAllEntriesOf(SpecialCharacterTags.LABELS);
    }

    @Test
    @Order(3)
    void oneWorkerJoinsOnceIfItsLaunchEventComesTwice() {
      cloud.cloud().eventFaults().duplicateNext(LAUNCH);

      String instance = cloud.addWorker();

      cloud.awaitInService(instance);
      assertThat(nodeOf(instance).nodeLabels()).containsAllEntriesOf(SpecialCharacterTags.LABELS);
      assertThat(cloud.journal("join", instance, Decision.Outcome.DONE)).hasSize(1);
      assertThat(cloud.workers()).hasSize(4);
    }
  }

  @Nested
  @Order(4)
  class WhenAWorkerReboots {
    @Test
    void itIsReadyAgainAsTheSameNodeWithTheSameLabels() {
      Node before = nodeOf(firstWorker);
      String startedAt = cloud.engine().startedAt(firstWorker);

      cloud.cloud().services().ec2().reboot(firstWorker);

      assertThat(cloud.engine().startedAt(firstWorker)).isNotEqualTo(startedAt);
      cloud.await(
          "its engine in the swarm",
          () ->
              cloud
                  .engine()
                  .tryExec(firstWorker, "docker info -f '{{.Swarm.LocalNodeState}}'")
                  .contains("active"));
      cloud.await(
          "the node ready", () -> cloud.nodesOf(firstWorker).stream().allMatch(Node::isReady));
      Node after = nodeOf(firstWorker);
      assertThat(after.id()).isEqualTo(before.id());
      assertThat(after.engineLabels()).isEqualTo(before.engineLabels());
      assertThat(after.nodeLabels()).isEqualTo(before.nodeLabels());
      assertThat(after.availability()).isEqualTo(Node.Availability.ACTIVE);
      assertThat(cloud.stateOf(firstWorker)).isEqualTo("InService");
      assertThat(cloud.cluster().swarm().nodes()).hasSize(5);
    }
  }

  @Nested
  @Order(5)
  class WhenTheGroupShrinks {
    @Test
    void theLeastBusyWorkerIsDrainedAndRemovedOnceEvenIfTheEventComesTwice() {
      cloud.deploy("hello", 7);
      cloud.await("all replicas", () -> cloud.cluster().isComplete("hello"));
      List<String> before = cloud.workers();
      long fewest = fewestTasksInAFullestZone();
      cloud.cloud().eventFaults().duplicateNext(TERMINATE);

      assertThat(cloud.scale("down")).contains("3");
      cloud.await("a terminating worker", () -> !terminating().isEmpty());
      String chosen = terminating().getFirst();
      cloud.await("the worker gone", () -> !cloud.workers().contains(chosen));

      assertThat(cloud.journal("leave", chosen, Decision.Outcome.DONE))
          .extracting(Decision::reason)
          .contains("it is moving its tasks to other nodes: hello", "it is draining its node");
      assertThat(cloud.cluster().group(SmallCloud.WEB).desired()).isEqualTo(3);
      assertThat(cloud.workers()).hasSize(3).isSubsetOf(before);
      assertThat(cloud.cluster().swarm().nodes())
          .hasSize(4)
          .noneMatch(each -> each.state() == Node.State.DOWN);
      assertThat(cloud.cluster().runningCount("hello")).isGreaterThanOrEqualTo(7);
      cloud.await("no additional replicas", () -> cloud.cluster().isComplete("hello"));
      assertThat(cloud.journal("scale-down", chosen, Decision.Outcome.DONE))
          .singleElement()
          .satisfies(
              decision -> assertThat(decision.inputs()).containsEntry("serving", "" + fewest));
      assertThat(cloud.journal("leave", chosen, Decision.Outcome.DONE))
          .filteredOn(decision -> decision.reason().startsWith("its node is drained and removed"))
          .hasSize(1);
    }

    /** Zones stay balanced, so the worker comes from one that has the most. */
    private long fewestTasksInAFullestZone() {
      Map<NodeId, Long> tasks = cloud.cluster().running("hello");
      Map<String, List<Group.Member>> zones =
          cloud.members(SmallCloud.WEB).stream().collect(Collectors.groupingBy(Group.Member::zone));
      int most = zones.values().stream().mapToInt(List::size).max().orElseThrow();
      return zones.values().stream()
          .filter(members -> members.size() == most)
          .flatMap(List::stream)
          .mapToLong(it -> tasks.getOrDefault(nodeOf(it.instance().value()).id(), 0L))
          .min()
          .orElseThrow();
    }

    private List<String> terminating() {
      return cloud.members(SmallCloud.WEB).stream()
          .filter(member -> member.isTerminating())
          .map(member -> member.instance().value())
          .toList();
    }
  }

  @Nested
  @Order(6)
  class WhenAServiceIsScaled {
    @Test
    void onlyItsReplicasChangeAndTheJournalRecordsTheResult() {
      cloud.deploy("scaled", 1);
      cloud.await("its first replica", () -> cloud.cluster().isComplete("scaled"));
      String before = spec();

      assertThat(cloud.post("/v1/scale-service?service=scaled&scale=up&by=2"))
          .isEqualTo("Scaling scaled from 1 to 3 replicas (min: 1, max: 5)");
      cloud.await("its new replicas", () -> cloud.cluster().runningCount("scaled") == 3);
      cloud.wakeController();

      cloud.await(
          "the report",
          () -> !cloud.journal("converge", "scaled", Decision.Outcome.DONE).isEmpty());
      assertThat(spec()).isEqualTo(before.replace("\"Replicas\":1", "\"Replicas\":3"));
      assertThat(cloud.journal("scale-service", "scaled", Decision.Outcome.DONE)).hasSize(1);
      assertThat(cloud.journal("converge", "scaled", Decision.Outcome.DONE))
          .extracting(Decision::reason)
          .containsOnly("3 of 3 replicas of scaled run");
      assertThat(cloud.post("/v1/scale-service?service=scaled&scale=down&by=9"))
          .isEqualTo("Scaling scaled from 3 to 1 replicas (min: 1, max: 5)");
    }

    private String spec() {
      return cloud
          .engine()
          .exec(cloud.manager(), "docker service inspect --format '{{json .Spec}}' scaled");
    }
  }

  @Nested
  @Order(7)
  class EnrolmentOfAnUnauthorizedCaller {
    private void assertRefused(SignedCall answer) {
      assertThat(answer.status()).as(answer.body()).isEqualTo(403);
      assertThat(SecretScanner.find(answer.body(), new SecretScanner(cloud).secrets())).isEmpty();
    }

    @Test
    void isRefusedForUnknownCredentials() throws IOException, InterruptedException {
      assertRefused(enroll(new Credentials("AKIASTRANGER", "secret", "token"), "join", worker()));
    }

    @Test
    void isRefusedForTheRoleOfAFunction() throws IOException, InterruptedException {
      String role =
          cloud
              .cloud()
              .services()
              .lambda()
              .find("apiarist-small-webhook")
              .orElseThrow()
              .settings()
              .role();
      assertRefused(
          enroll(cloud.cloud().services().identities().assume(role, worker()), "join", worker()));
    }

    @Test
    void isRefusedForAWorkerWithTheRoleOfAManager() throws IOException, InterruptedException {
      Credentials claimed =
          cloud.cloud().services().identities().assume("apiarist-small-manager", worker());
      assertRefused(enroll(claimed, "join", worker()));
    }

    @Test
    void isRefusedForAWorkerThatNamesAnotherInstance() throws IOException, InterruptedException {
      Credentials credentials =
          cloud.cloud().services().identities().assume("apiarist-small-worker-web", worker());
      assertRefused(enroll(credentials, "join", cloud.manager()));
    }

    @Test
    void isDeferredAndThenRefusedForAnInstanceOfNoGroup() {
      assertThat(firstAnswerToUnknownInstance.status())
          .as(firstAnswerToUnknownInstance.body())
          .isEqualTo(202);
      assertThat(
              SecretScanner.find(
                  firstAnswerToUnknownInstance.body(), new SecretScanner(cloud).secrets()))
          .isEmpty();
      cloud.await("the final answer", () -> enrollUnknownInstance().status() != 202);
      assertRefused(enrollUnknownInstance());
    }

    private SignedCall enrollUnknownInstance() {
      try {
        return enroll(unknownInstance, "join", "i-0badc0ffee0badc0f");
      } catch (IOException | InterruptedException failed) {
        throw new AssertionError(failed);
      }
    }
  }

  @Nested
  @Order(7)
  class WhenEc2ReclaimsAWorker {
    @Test
    void itGetsNoNewTasksAndIsReplaced() {
      List<String> before = cloud.workers();
      String reclaimed = before.getFirst();

      cloud.cloud().services().ec2().interrupt(reclaimed);

      cloud.await(
          "the node to get no new tasks",
          () ->
              cloud.nodesOf(reclaimed).stream()
                  .noneMatch(node -> node.availability() == Node.Availability.ACTIVE));
      cloud.await("the reclaimed worker gone", () -> !cloud.workers().contains(reclaimed));
      cloud.await(
          "its replacement",
          () ->
              cloud.workers().size() == before.size()
                  && cloud.workers().stream()
                      .allMatch(worker -> cloud.stateOf(worker).equals("InService")));
    }
  }

  @Nested
  @Order(8)
  class TheSecrets {
    @Test
    void areNotInLogsTemplateJournalStatusEnvironmentOrArguments()
        throws IOException, InterruptedException {
      SecretScanner scanner = new SecretScanner(cloud);
      Map<String, String> secrets = scanner.secrets();
      Map<String, String> places = scanner.textsOfTheCloud();

      assertThat(places.keySet())
          .anyMatch(place -> place.endsWith("apiarist-small-enroll.log"))
          .contains("arguments of apiarist-small-enroll", "arguments of apiarist-small-webhook")
          .anyMatch(place -> place.endsWith(".template.json"));
      assertThat(places).allSatisfy((place, text) -> assertThat(text).isNotBlank());
      assertThat(places)
          .allSatisfy((place, text) -> assertThat(SecretScanner.find(text, secrets)).isEmpty());
    }

    @Test
    void areNotVisibleToAUserOfANode() {
      SecretScanner scanner = new SecretScanner(cloud);
      Map<String, String> secrets = scanner.secrets();
      for (String node : List.of(cloud.manager(), worker())) {
        assertThat(scanner.textsOfTheNode(node))
            .allSatisfy((place, text) -> assertThat(text).isNotBlank())
            .allSatisfy((place, text) -> assertThat(SecretScanner.find(text, secrets)).isEmpty());
      }
    }

    @Test
    void areInNoFileOfANodeExceptTheProtectedKeyOfAManager() {
      SecretScanner scanner = new SecretScanner(cloud);

      assertThat(scanner.filesWithSecrets(cloud.manager()))
          .containsExactly("etc/apiarist/tls/server-key.pem");
      assertThat(
              cloud.engine().exec(cloud.manager(), "stat -c %a /etc/apiarist/tls/server-key.pem"))
          .isEqualTo("600");
      assertThat(scanner.filesWithSecrets(worker())).isEmpty();
    }
  }

  @Nested
  @Order(9)
  class WhenTheStackIsDeleted {
    @Test
    void theWorkersAndThenTheManagerAreTerminated() {
      // Draining nodes that run tasks would take several more minutes.
      cloud.engine().exec(cloud.manager(), "docker service rm hello scaled");
      List<String> workers = cloud.workers();

      cloud.await(
          "the workers gone",
          () -> {
            cloud.cloud().deleteGroups();
            return cloud.cloud().services().autoScaling().describe().size() == 1;
          });
      assertThat(workers)
          .isNotEmpty()
          .allSatisfy(
              worker ->
                  assertThat(cloud.journal("leave", worker, Decision.Outcome.DONE))
                      .extracting(Decision::reason)
                      .anyMatch(reason -> reason.startsWith("its node is drained and removed")));
      cloud.await("the manager gone", () -> cloud.cloud().deleteGroups());
    }
  }
}
