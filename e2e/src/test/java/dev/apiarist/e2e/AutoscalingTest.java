package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.report.PlanCommand;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.port.RegistryLogin;
import dev.apiarist.cluster.port.SwarmClient;
import dev.apiarist.json.Json;
import dev.apiarist.store.Decision;
import dev.apiarist.store.Remedies;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Scales a group from zero nodes to three and back to two, as its tasks reserve resources. */
@Tag("integration")
@Order(4)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class AutoscalingTest {
  private static final String CONFIGURATION =
      """
      cluster: small
      managers:
        count: 1
      groups:
        web:
          min: 0
          max: 4
          warm: 1
      capacity:
        scaleDown: on
        consolidateAfter: 10s
        stuckAfter: 5s
      """;

  private static final String MOST_OF_A_NODE = "--reserve-cpu 0.1 --reserve-memory 2500m";

  @TempDir private static Path home;
  private static SmallCloud cloud;

  @BeforeAll
  static void start() throws IOException {
    cloud = SmallCloud.start(home, CONFIGURATION);
    cloud.await(
        "the manager",
        () ->
            cloud.members("managers").stream().anyMatch(Group.Member::isInService)
                && !cloud.cluster().swarm().nodes().isEmpty());
  }

  @AfterAll
  static void stop() throws IOException {
    if (cloud != null) {
      cloud.close();
    }
  }

  private static List<String> scaleUps() {
    return cloud.journal().reversed().stream()
        .filter(decision -> decision.kind().equals("capacity"))
        .filter(decision -> decision.outcome() == Decision.Outcome.DONE)
        .map(Decision::reason)
        .filter(reason -> reason.startsWith("it grows from"))
        .map(reason -> reason.substring(0, reason.indexOf(':')))
        .toList();
  }

  @Test
  @Order(1)
  void addsTheFirstNodeForOneTaskFromTheWarmPool() {
    cloud.await("the warm pool", () -> stoppedInstances().size() == 1);
    List<String> warm = stoppedInstances();
    assertThat(cloud.cluster().swarm().nodes()).as("only the manager").hasSize(1);

    cloud.deploy("big", 1, MOST_OF_A_NODE);

    cloud.awaitReplicas("big", 1);
    assertThat(cloud.workers()).isEqualTo(warm);
    assertThat(scaleUps()).containsExactly("it grows from 0 to 1 for $25 a month");
    cloud.await("the refilled warm pool", () -> stoppedInstances().size() == 1);
    assertThat(stoppedInstances()).doesNotContainAnyElementsOf(warm);
  }

  private static List<String> stoppedInstances() {
    return cloud.group("web").own().warmPool().stream()
        .filter(member -> member.lifecycleState().equals("Warmed:Stopped"))
        .map(member -> member.instance().value())
        .toList();
  }

  @Test
  @Order(2)
  void addsAllNodesForSeveralTasksAtOnce() {
    cloud.engine().exec(cloud.manager(), "docker service scale --detach big=3");

    cloud.awaitReplicas("big", 3);

    assertThat(cloud.workers()).hasSize(3);
    assertThat(scaleUps())
        .containsExactly(
            "it grows from 0 to 1 for $25 a month", "it grows from 1 to 3 for $49 a month");
  }

  @Test
  @Order(3)
  void addsNoNodeForATaskThatFitsNoGroupAndExplainsItOnce() {
    cloud.deploy("odd", 2, "--constraint node.hostname==x");
    cloud.await("the explanation", () -> !explanations("odd").isEmpty());
    new WatchedCloud(cloud).awaitPasses();

    assertThat(explanations("odd"))
        .containsExactly("it has tasks that cannot run: node.hostname==x matches no group");
    assertThat(cloud.workers()).hasSize(3);
  }

  private static List<String> explanations(String service) {
    return cloud.journal().stream()
        .filter(decision -> decision.kind().equals("capacity"))
        .filter(decision -> decision.subject().name().equals(service))
        .filter(decision -> decision.outcome() == Decision.Outcome.REFUSED)
        .map(Decision::reason)
        .toList();
  }

  @Test
  @Order(4)
  void plansTheSameForASavedSnapshotAsTheFunction() throws IOException {
    String answer = WebhookApi.of(cloud).post("/v1/plan?snapshot=true").body();
    Map<String, ?> tree = Json.parseObject(answer);
    Path saved = home.resolve("snapshot.json");
    Files.writeString(saved, Json.write(tree.get("snapshot")));

    String replayed =
        Remedies.forCluster(
            SmallCloud.CLUSTER, plan("--snapshot", saved.toString(), "--format", "json"));

    assertThat(replayed).isEqualTo(Json.write(tree.get("plan")) + "\n");
    assertThat(replayed).contains("node.hostname==x matches no group");
    assertThat(answer).startsWith("{\"plan\":" + replayed.strip());
    assertThat(plan("--snapshot", saved.toString())).contains("group web: desired 3, min 0, max 4");
  }

  private static String plan(String... arguments) {
    return CommandLine.populateCommand(new PlanCommand(), arguments).render();
  }

  @Test
  @Order(5)
  void releasesAStuckTaskAndKeepsTheOthersRunning() {
    List<NodeId> nodes =
        cloud.workers().stream().map(id -> cloud.nodesOf(id).getFirst().id()).toList();
    label(nodes.get(0), "yes");
    cloud.deploy("forgetful", 2, "--constraint node.labels.test==yes --replicas-max-per-node 1");
    cloud.await("the first of two tasks", () -> cloud.cluster().runningCount("forgetful") == 1);
    Set<String> before = cloud.runningTasks("forgetful");
    cloud
        .engine()
        .exec(cloud.manager(), "docker service update --detach --label-add a=b forgetful");
    // Swarm forgets the second task when it next schedules others.
    cloud.deploy("other", 1, "--constraint node.hostname==x");
    cloud.await(
        "a task without a node",
        () ->
            cloud
                .engine()
                .exec(cloud.manager(), "docker service ps --no-trunc other")
                .contains("no suitable node"));

    label(nodes.get(1), "yes");

    cloud.await("both tasks", () -> cloud.cluster().runningCount("forgetful") == 2);
    assertThat(cloud.runningTasks("forgetful")).containsAll(before);
    assertThat(cloud.journal())
        .anySatisfy(
            decision -> assertThat(decision.reason()).contains("Swarm no longer schedules it"));
    cloud.engine().exec(cloud.manager(), "docker service rm forgetful odd other");
  }

  private static void label(NodeId node, String value) {
    cloud
        .engine()
        .exec(cloud.manager(), "docker node update --label-add test=" + value + " " + node);
  }

  @Test
  @Order(6)
  void removesAnIdleNodeWhileAllReplicasKeepRunning() {
    cloud.deploy("small", 6, "--reserve-cpu 0.01 --reserve-memory 16m");
    cloud.awaitReplicas("small", 6);
    assertThat(cloud.cluster().running("small")).hasSize(3);
    Map<NodeId, Set<String>> before = tasksByNode("small");
    SwarmClient swarm = cloud.cluster().swarm();
    assertThat(
            swarm.renewRegistryLogin(
                swarm.service("small"), new RegistryLogin("registry.example", "user", "new")))
        .isTrue();

    List<Long> counts =
        cloud.countReplicasDuring(
            "small",
            () -> {
              cloud.engine().exec(cloud.manager(), "docker service scale --detach big=1");
              cloud.awaitReplicas("big", 1);
              cloud.wakeController();
              // Another removal would put all replicas of small on one node.
              cloud.await("two nodes left", () -> cloud.workers().size() == 2);
              cloud.awaitReplicas("small", 6);
              cloud.awaitReplicas("big", 1);
            });

    assertThat(counts).hasSizeGreaterThan(50).allMatch(running -> running >= 6);
    assertThat(cloud.members("web")).hasSize(2);
    assertThat(scaleUps()).hasSize(2);
    cloud.await(
        "the removed node gone from the swarm", () -> cloud.cluster().swarm().nodes().size() == 3);
    cloud.await("the service restored", () -> isRestored("small"));
    for (String worker : cloud.workers()) {
      assertThat(cloud.runningTasks("small"))
          .as("tasks of the remaining nodes keep running, although their login is out of date")
          .containsAll(before.get(cloud.nodesOf(worker).getFirst().id()));
    }
  }

  private static boolean isRestored(String service) {
    Service now = cloud.cluster().swarm().service(service);
    return !now.hasSurge() && !now.isUpdating();
  }

  private static Map<NodeId, Set<String>> tasksByNode(String service) {
    ServiceId id = cloud.cluster().swarm().service(service).id();
    return cloud.cluster().swarm().state().tasks().stream()
        .filter(task -> task.service().equals(id) && task.isRunning())
        .collect(
            Collectors.groupingBy(
                task -> task.node().orElseThrow(),
                Collectors.mapping(Task::id, Collectors.toSet())));
  }
}
