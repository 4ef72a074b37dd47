package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.NodeId;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.Removal;
import dev.apiarist.local.autoscaling.AutoScaling;
import dev.apiarist.program.Polling;
import dev.apiarist.store.Decision;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.io.TempDir;

/**
 * No move harms an application, of whatever kind. The tests build on each other.
 *
 * <p>The group begins with two workers. One is protected, and finishes a long job until the last
 * test. So Apiarist can choose only the other one, which is called home here. Containers see their
 * node's {@code /srv} as {@code /host}, and files there tell them when to go on.
 */
@Tag("integration")
@Tag("daily")
@Order(2)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class UntidyApplicationsTest {
  private static final String CONFIGURATION =
      """
      cluster: small
      managers: {count: 1}
      network: {zones: [us-east-1a, us-east-1b]}
      groups:
        web: {min: 2, max: 3, zone: us-east-1b}
      capacity: {scaleDown: on, consolidateAfter: 0s, relieve: on, useInterval: 5s}
      timeouts: {drain: 40m}
      """;

  private static final String GROUP = "apiarist-small-web";
  private static final Duration LONGEST_START = Duration.ofMinutes(40);

  /** Lasts until the upgrade has launched a node and paused another, also on a busy machine. */
  private static final Duration RESTART_DELAY = Duration.ofSeconds(100);

  private static final String CREATE =
      "docker service create --quiet --detach --network back --endpoint-mode dnsrr"
          + " --mount type=bind,source=/srv,target=/host --update-order start-first"
          + " --label apiarist.disposable=/host"
          + " --reserve-cpu 0.01 --reserve-memory 16m --restart-delay 1s --name ";

  private static final String UPDATE = "docker service update --quiet --detach ";

  /** A node has two CPUs. */
  private static final String MOST_OF_A_NODE = " --reserve-cpu 1.2";

  private static final String SLOW =
      "slow --label apiarist.evacuate=true --health-cmd 'test -e /tmp/up'"
          + " --health-interval 2s --health-start-period 1h"
          + shell("while test -e /host/hold; do sleep 1; done; : >/tmp/up; exec /bin/whoami");

  @AutoClose private static SmallCloud cloud;
  private static WatchedCloud watched;
  private static String image;
  private static NodeId home;
  private static NodeId busy;

  @RegisterExtension
  static final TestExecutionExceptionHandler DIAGNOSIS =
      (_, failure) -> {
        System.out.println(watched.describe());
        throw failure;
      };

  private Instant began;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    cloud = SmallCloud.start(directory, CONFIGURATION);
    image = cloud.images().publishWhoami("1");
    cloud.await("two workers", () -> cloud.workers().size() == 2);
    cloud.workers().forEach(cloud::awaitInService);
    cloud.cloud().services().ec2().backdateLaunches(Duration.ofHours(1));
    cloud.deployImage("ami-trixie", SmallCloud.WEB);
    watched = new WatchedCloud(cloud);
    home = workers().getFirst();
    busy = workers().getLast();
    protect(busy);
    run("docker network create --driver overlay back");
    createOn(
        busy,
        "job --stop-grace-period 30m"
            + MOST_OF_A_NODE
            + shell("trap : TERM; until test -e /host/done; do sleep 1; done"));
    run("docker service scale --detach job=0");
  }

  @BeforeEach
  void noteTheTime() {
    began = Instant.now();
  }

  @AfterEach
  void removeTheApplications() {
    setMinimum(workers().size());
    run("docker service ls --format '{{.Name}}' | grep -vx job | xargs -r docker service rm");
    onAllWorkers("rm -f /srv/hold");
  }

  @Test
  @Order(1)
  void doctorNamesTheImagesThatAReliefMayChange() {
    String nowhere = " --constraint node.hostname==nowhere";
    run(CREATE + "pinned" + nowhere + " $IMAGE");
    run(CREATE + "tagged" + nowhere + " --no-resolve-image $IMAGE");
    run(CREATE + "stopped --replicas 0 --no-resolve-image $IMAGE");

    assertThat(watched.problems("images"))
        .containsExactly(
            "a relief may deploy a newer image of tagged, because Swarm knows only the tag");
  }

  @Test
  @Order(2)
  void labelsWaitForStalledReleases() {
    create("proxy --mode global --update-order stop-first $IMAGE", "shop --replicas 2 $IMAGE");
    watched.await("both proxies", () -> watched.runningTasks("proxy").size() == 2);
    run(UPDATE + "--mount-add type=bind,source=/missing,target=/missing proxy");
    watched.await(
        "the paused update",
        () -> watched.service("proxy").updateStatus() == Service.UpdateStatus.PAUSED);
    List<String> shop = watched.runningTasks("shop");
    List<String> proxy = watched.runningTasks("proxy");
    NodeId withProxy = nodesOf("proxy").getFirst();
    stallShop();

    create("db --replicas 2 --mount source=data,target=/data $IMAGE");
    watched.awaitPasses();
    run("docker service scale --detach db=0");
    watched.await("the data keeps home", () -> whyStays(home).contains("db ran on it"));

    assertThat(workers()).noneMatch(UntidyApplicationsTest::hasDataLabel);
    assertThat(watched.runningTasks("shop")).hasSize(2).isEqualTo(shop);
    assertThat(watched.problems("nodes")).anyMatch(it -> it.contains("could stop tasks of proxy"));

    run("docker service rm shop");
    watched.await("a label", () -> hasDataLabel(withProxy.equals(home) ? busy : home));
    watched.awaitPasses();

    assertThat(hasDataLabel(withProxy)).isFalse();
    assertThat(watched.runningTasks("proxy")).hasSize(1).isEqualTo(proxy);

    run(UPDATE + "--mount-rm /missing proxy");
    watched.await("the other label", () -> hasDataLabel(withProxy));

    run("docker service rm db");
    watched.await(
        "the unused data keeps home", () -> whyStays(home).contains("db has left the volume data"));
    cloud.giveUpLocalData();
  }

  @Test
  @Order(3)
  void aNodeThatComesBackStaysPausedUntilTheReleaseIsFixed() {
    createOn(home, "shop --replicas 2 $IMAGE", SLOW);
    onAllWorkers("touch /srv/hold");
    setMinimum(1);
    watched.await("the surge", () -> watched.runningTasks("shop").size() == 4);
    List<String> before = watched.runningTasks("shop");

    stallShop();
    watched.await("the held node", () -> watched.node(home).isHeld());
    setMinimum(2);
    watched.awaitPasses();

    assertThat(watched.node(home).isHeld()).isTrue();
    assertThat(watched.runningTasks("shop")).isEqualTo(before);
    assertThat(watched.problems(home.value()))
        .anyMatch(it -> it.contains("tasks of shop, whose release has stalled"));

    List<Long> replicas =
        cloud.countReplicasDuring(
            "shop",
            () -> {
              run(UPDATE + "--constraint-rm node.labels.ssd==yes shop");
              watched.await("the active node", () -> watched.node(home).isSchedulable());
              watched.await("the end of the surge", () -> !watched.service("shop").hasSurge());
              watched.awaitPasses();
            });

    assertThat(replicas).isNotEmpty().allMatch(running -> running >= 2);
    assertThat(watched.node(home).nodeLabels()).doesNotContainKey(LabelKeys.HELD);
  }

  /** Without a surge, the drain uses the only attempt. */
  @Test
  @Order(4)
  void aRollbackRestartsAServiceWhoseAttemptsAreUsedUp() {
    on(home, "mkdir /srv/files");
    createOn(
        home,
        "limited --restart-max-attempts 1 --restart-window 1h --label apiarist.evacuate=false"
            + " --mount type=bind,source=/srv/files,target=/files,readonly $IMAGE");

    setMinimum(1);
    watched.await("the failure", () -> !watched.tasks("limited", Task::hasFailed).isEmpty());
    watched.await("the task at home", () -> nodesOf("limited").equals(List.of(home)));
    List<String> restarted = watched.runningTasks("limited");
    watched.await("the end of the rollback", () -> removal(home).isEmpty());
    watched.await("the end of the update", () -> !watched.service("limited").isUpdating());
    watched.awaitPasses();

    assertThat(reasons("limited")).anyMatch(it -> it.contains("an update starts it again"));
    assertThat(reasons(instance(home))).containsOnlyOnce("its node is drained");
    assertThat(whyStays(home)).contains("limited did not run on other nodes");
    assertThat(watched.runningTasks("limited")).isEqualTo(restarted);
    assertThat(workers()).allMatch(it -> watched.node(it).isSchedulable());
  }

  @Test
  @Order(5)
  void aTaskThatWaitsForTheRoomOfALongJobGetsANode() {
    create("large --replicas 2" + MOST_OF_A_NODE + " $IMAGE");

    assertThat(workers()).hasSize(3);
    assertThat(nodesOf("large")).doesNotContain(busy);
    assertThat(isJobRunning()).isTrue();
    assertThat(watched.problems("job")).isEmpty();
  }

  /** The slow start keeps the node in the surge while the user works on the other services. */
  @Test
  @Order(6)
  void aNodeLeavesDespiteASlowStartAFixedReleaseAndScaling() {
    List<NodeId> staying = workers().stream().filter(it -> !it.equals(home)).toList();
    staying.forEach(UntidyApplicationsTest::protect);
    cloud.workers().forEach(cloud::awaitInService);
    cloud.cloud().services().ec2().backdateLaunches(Duration.ofHours(1));
    createOn(home, SLOW, "queue --update-order stop-first $IMAGE");
    create(
        "scaled --replicas 3 $IMAGE",
        "web --replicas 6"
            + shell("hostname >>/host/starts; trap \"sleep 5; exit\" TERM; sleep 1d & wait"));
    assertThat(nodesOf("web")).filteredOn(home::equals).hasSize(2);
    onAllWorkers("touch /srv/hold");
    String leaving = instance(home);

    List<Long> replicas =
        cloud.countReplicasDuring(
            "web",
            () -> {
              setMinimum(2);
              watched.await("a surge", () -> watched.runningTasks("scaled").size() == 4);
              run("docker service scale --detach scaled=4");
              letTheTimeOfTheSurgeRunOut();
              breakAndFixTheQueue();
              onAllWorkers("rm /srv/hold");
              watched.await("the termination", () -> !cloud.workers().contains(leaving));
            });

    assertThat(replicas).isNotEmpty().allMatch(running -> running >= 6);
    assertThat(reasons(leaving)).noneMatch(it -> it.contains("it comes back"));
    assertThat(watched.service("scaled").replicas()).hasValue(4);
    // If Swarm loses the scale-down, LostScaleDown repeats it after a minute.
    watched.await("the end of the surge", () -> watched.runningTasks("scaled").size() == 4);
    assertThat(nodesOf("slow")).singleElement().isIn(staying);
    // Six starts and six tasks: each moved task has started once, and no other has stopped.
    assertThat(staying.stream().flatMap(it -> on(it, "cat /srv/starts").lines())).hasSize(6);
    assertThat(watched.runningTasks("web")).hasSize(6);
  }

  /** The five minutes of a surge have no setting, so the test moves their end. */
  private static void letTheTimeOfTheSurgeRunOut() {
    watched.await(
        "the slow start",
        () -> !watched.tasks("slow", it -> it.state() == Task.State.STARTING).isEmpty());
    Removal due = removal(home).orElseThrow().withDeadline(Instant.now());
    watched.swarm().changeNode(home, due.change(Map.of()));
    watched.awaitPasses();
    assertThat(removal(home).orElseThrow().deadline()).isAfter(due.since().plus(LONGEST_START));
  }

  /** Scaling makes Swarm forget the update, but not the tasks that failed before it. */
  private static void breakAndFixTheQueue() {
    run(
        UPDATE
            + "--update-failure-action continue --update-monitor 5m --entrypoint 'sh -c false' queue");
    watched.await("a failure", () -> !watched.tasks("queue", Task::hasFailed).isEmpty());
    run(UPDATE + "--update-monitor 1s --entrypoint /bin/whoami queue");
    watched.await("the fixed release", () -> cloud.cluster().isComplete("queue"));
    run("docker service scale --detach queue=2");
    watched.awaitPasses();
    assertThat(watched.service("queue").updateStartedAt()).isEmpty();
    assertThat(watched.tasks("queue", Task::hasFailed)).isNotEmpty();
  }

  @Test
  @Order(7)
  void aNodeStaysForALongJobWhoseTaskSwarmHasDeleted() {
    assertThat(watched.tasks("job", _ -> true)).hasSize(1);
    run(UPDATE + "--label-add changed=yes job");
    watched.await("the deletion", () -> watched.tasks("job", _ -> true).isEmpty());

    run("docker node update --label-rm " + LabelKeys.PROTECT + " " + busy);
    setMinimum(1);
    watched.awaitPasses();

    assertThat(watched.api().post("/v1/scale-nodes?scale=down&type=worker").body())
        .contains("must stay");
    assertThat(whyStays(busy)).contains("a task of job is finishing its work");
    assertThat(watched.node(busy).isSchedulable()).isTrue();
    assertThat(isJobRunning()).isTrue();
    assertThat(watched.problems("job")).isEmpty();
  }

  @Test
  @Order(8)
  void anUpgradeWaitsForTheNextRunOfARepeatingJobAndForTheLongJob() {
    String leaving = instance(busy);
    onlyOn(
        busy,
        () -> {
          run(
              CREATE
                  + "cron --restart-delay "
                  + RESTART_DELAY.toSeconds()
                  + "s"
                  + shell("sleep 1"));
          watched.await(
              "its restart delay", () -> !watched.tasks("cron", Task::awaitsNextRun).isEmpty());
        });
    Instant nextRun = Instant.parse(watched.statusOf("cron", "nextRun"));

    CompletableFuture<Void> upgrade =
        CompletableFuture.runAsync(
            () -> cloud.upgrade(() -> Polling.pause(Duration.ofSeconds(1))),
            Thread::startVirtualThread);
    watched.await("the drain", () -> watched.node(busy).availability() == Node.Availability.DRAIN);
    watched.awaitPasses();

    assertThat(watched.journal(leaving, nextRun))
        .extracting(Decision::reason)
        .contains("its node is drained");
    assertThat(watched.tasks("cron", it -> it.state() == Task.State.COMPLETE))
        .extracting(it -> it.statusUpdatedAt().orElseThrow())
        .anySatisfy(ended -> assertThat(ended).isBetween(nextRun, nextRun.plus(RESTART_DELAY)));
    assertThat(watched.problems("cron")).isEmpty();
    assertThat(watched.statusOf(busy, "removal", "waits")).contains("job is finishing its work");
    assertThat(isJobRunning()).isTrue();

    on(busy, "touch /srv/done");
    watched.await("the end of the upgrade", upgrade::isDone);
    upgrade.join();

    assertThat(cloud.workers()).doesNotContain(leaving);
  }

  /** Its first new task finds no node, so the update neither goes on nor pauses. */
  private static void stallShop() {
    run(UPDATE + "--constraint-add node.labels.ssd==yes shop");
    watched.await("the stall", () -> !watched.tasks("shop", Task::hasNoSuitableNode).isEmpty());
  }

  private static String shell(String script) {
    return " --entrypoint sh $IMAGE -c '" + script + "'";
  }

  /** Each service is its name, its options and its image. */
  private static void create(String... services) {
    List.of(services).forEach(service -> run(CREATE + service));
    for (String service : services) {
      String name = service.substring(0, service.indexOf(' '));
      watched.await(
          name,
          () -> watched.runningTasks(name).size() >= watched.service(name).replicas().orElse(1));
    }
  }

  private static void createOn(NodeId node, String... services) {
    onlyOn(node, () -> create(services));
  }

  private static void onlyOn(NodeId node, Runnable deployment) {
    List<NodeId> others = workers().stream().filter(it -> !it.equals(node)).toList();
    others.forEach(other -> run("docker node update --availability pause " + other));
    deployment.run();
    others.forEach(other -> run("docker node update --availability active " + other));
  }

  private static void protect(NodeId node) {
    run("docker node update --label-add " + LabelKeys.PROTECT + "=true " + node);
  }

  private static void setMinimum(int min) {
    AutoScaling autoScaling = cloud.cloud().services().autoScaling();
    autoScaling.resizeGroup(GROUP, min, autoScaling.describe(GROUP).definition().max());
    cloud.wakeController();
  }

  private static void run(String script) {
    cloud.run("IMAGE=" + image + "\n" + script);
  }

  private static String on(NodeId node, String script) {
    return cloud.engine().exec(instance(node), script);
  }

  private static void onAllWorkers(String script) {
    workers().forEach(node -> on(node, script));
  }

  private static boolean isJobRunning() {
    return !on(busy, "docker ps --quiet --filter name=job").isBlank();
  }

  private static List<NodeId> workers() {
    return cloud.workers().stream()
        .flatMap(it -> cloud.nodesOf(it).stream())
        .map(Node::id)
        .toList();
  }

  private static List<NodeId> nodesOf(String service) {
    return watched.tasks(service, Task::isRunning).stream()
        .map(task -> task.node().orElseThrow())
        .toList();
  }

  private static String instance(NodeId node) {
    return watched.node(node).instance().orElseThrow().value();
  }

  private static Optional<Removal> removal(NodeId node) {
    return Removal.of(watched.node(node));
  }

  private static boolean hasDataLabel(NodeId node) {
    return watched.node(node).nodeLabels().containsKey(LabelKeys.DATA);
  }

  private static String whyStays(NodeId node) {
    return watched.statusOf(node, "stays", "why");
  }

  private List<String> reasons(String subject) {
    return watched.journal(subject, began).stream().map(Decision::reason).toList();
  }
}
