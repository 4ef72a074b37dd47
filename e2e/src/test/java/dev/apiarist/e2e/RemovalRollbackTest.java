package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.change.Removal;
import dev.apiarist.cluster.change.Removal.Step;
import dev.apiarist.cluster.change.Rollback;
import dev.apiarist.cluster.port.SwarmClient;
import dev.apiarist.json.Json;
import dev.apiarist.local.autoscaling.AutoScaling;
import dev.apiarist.program.Polling;
import dev.apiarist.store.Decision;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Apiarist chooses a node whose services do not run elsewhere. The group has two workers. One is
 * protected, so the choice is always the other one, which is called home here.
 */
@Tag("integration")
@Order(3)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class RemovalRollbackTest {
  private static final String CONFIGURATION =
      """
      cluster: small
      managers: {count: 1}
      network: {zones: [us-east-1a, us-east-1b]}
      groups:
        web: {min: 2, max: 3, zone: us-east-1b}
      capacity: {scaleDown: on, consolidateAfter: 0s}
      """;

  private static final String GROUP = "apiarist-small-web";

  private static final String CREATE =
      "docker service create --quiet --detach --no-resolve-image --endpoint-mode dnsrr"
          + " --reserve-cpu 0.01 --reserve-memory 16m --restart-delay 1s --name ";

  private static final String BIND =
      CREATE + "bind --mount type=bind,source=/srv/files,target=/data,readonly $IMAGE\n";

  private static final String IMAGE = CREATE + "image localhost:1/only-here\n";

  /** It is Running on other nodes too, for a while. Its monitor makes the watch long enough. */
  private static final String CRASH =
      CREATE
          + "crash --mount type=bind,source=/etc,target=/host,readonly --update-monitor 30s"
          + " --entrypoint sh $IMAGE -c 'test -e /host/licence && exec /bin/whoami; sleep 2; exit 1'\n";

  private static final List<String> AT_HOME = List.of("bind", "image", "crash");

  @TempDir private static Path directory;
  private static SmallCloud cloud;
  private static SwarmClient swarm;
  private static String image;
  private static String home;
  private static Node other;
  private static Set<String> bystanders;

  @BeforeAll
  static void start() throws IOException {
    cloud = SmallCloud.start(directory, CONFIGURATION);
    image = cloud.images().publishWhoami("1");
    cloud.await("two workers", () -> cloud.workers().size() == 2);
    cloud.workers().forEach(cloud::awaitInService);
    cloud.cloud().services().ec2().backdateLaunches(Duration.ofHours(1));
    swarm = cloud.cluster().swarm();
    home = cloud.workers().getFirst();
    other = cloud.nodesOf(cloud.workers().getLast()).getFirst();
    cloud
        .engine()
        .exec(
            home,
            "mkdir /srv/files && touch /etc/licence && docker pull -q %1$s && docker tag %1$s localhost:1/only-here"
                .formatted(image));
    cloud.run("docker node update --label-add " + LabelKeys.PROTECT + "=true " + other.id());
    run(CREATE + "bystander --replicas 3 --constraint node.id==" + other.id() + " $IMAGE");
    cloud.awaitReplicas("bystander", 3);
    bystanders = cloud.runningTasks("bystander");
  }

  @AfterAll
  static void stop() throws IOException {
    if (cloud != null) {
      cloud.close();
    }
  }

  @AfterEach
  void checkThatTheOtherNodeWasLeftAlone() {
    setMinimum(cloud.workers().contains(home) ? 2 : 1);
    cloud.run(
        "docker service ls --format '{{.Name}}' | grep -vx bystander | xargs -r docker service rm");
    assertThat(cloud.runningTasks("bystander")).isEqualTo(bystanders);
  }

  @Test
  @Order(1)
  void aScaleDownGivesTheNodeBackToItsServices() {
    deployAtHome(BIND + IMAGE + CRASH, AT_HOME);
    Set<String> before = cloud.runningTasks("bind");

    setMinimum(1);

    awaitServicesBackAtHome(before);
    Decision failure = cloud.journal("removal", home, Decision.Outcome.FAILED).getFirst();
    assertThat(failure.inputs().get("service")).isIn(AT_HOME);
    assertThat(failure.inputs().get("error"))
        .containsAnyOf("bind source path does not exist", "No such image", "non-zero exit (1)");
    Object status = Json.parse(WebhookApi.of(cloud).send("GET", "/v1/status", "").body());
    assertThat(Json.write(Json.at(status, "problems"))).contains(node().hostname() + " came back");
    assertThat(cloud.journal("removal", home, Decision.Outcome.FAILED)).hasSize(1);
  }

  /** Swarm prefers the node with the fewest tasks. Here that is the protected node. */
  @Test
  @Order(2)
  void anUpgradeGivesTheNodeBackAlthoughOthersHaveFewerTasks() {
    deployAtHome(BIND + IMAGE + CRASH, AT_HOME);
    for (int agent = 1; agent <= 6; agent++) {
      run(
          CREATE
              + "agent%d --mode global --constraint node.id!=%s $IMAGE"
                  .formatted(agent, other.id()));
    }
    Set<String> before = cloud.runningTasks("bind");
    cloud.deployImage("ami-trixie", SmallCloud.WEB);

    assertThatExceptionOfType(CommandException.class)
        .isThrownBy(RemovalRollbackTest::upgrade)
        .withMessageContainingAll(shortName(), "did not run on other nodes");

    awaitServicesBackAtHome(before);
  }

  @Test
  @Order(3)
  void aServiceWithABrokenReleaseKeepsItsFourReplicas() {
    run(CREATE + "shop --replicas 4 --update-order start-first $IMAGE");
    cloud.awaitReplicas("shop", 4);
    assertThat(cloud.cluster().running("shop")).containsKey(node().id());
    Set<String> before = cloud.runningTasks("shop");
    run("docker service update --detach --no-resolve-image --image localhost:1/broken shop");
    cloud.await(
        "the paused update",
        () -> swarm.service("shop").updateStatus() == Service.UpdateStatus.PAUSED);

    List<Long> replicas =
        cloud.countReplicasDuring(
            "shop",
            () -> {
              setMinimum(1);
              assertThat(WebhookApi.of(cloud).post("/v1/scale-nodes?scale=down&type=worker").body())
                  .contains("must stay", "shop");
              assertThatExceptionOfType(CommandException.class)
                  .isThrownBy(RemovalRollbackTest::upgrade)
                  .withMessageContainingAll(shortName(), "shop");
              awaitOnlyTheFirstWorkers();
            });

    assertThat(replicas).isNotEmpty().allMatch(running -> running >= 4);
    assertThat(cloud.runningTasks("shop")).isEqualTo(before);
  }

  @Test
  @Order(4)
  void aControllerThatIsKilledInEachStepLeavesNoNodePaused() {
    deployAtHome(CRASH + CREATE + "moves --replicas 2 $IMAGE", List.of("crash", "moves"));
    Set<Step> killed = EnumSet.noneOf(Step.class);

    setMinimum(1);
    killInEachNewStep(
        killed, "the rollback", () -> killed.contains(Step.DRAIN) && isAsBefore(node()));
    assertThat(Rollback.of(node()).orElseThrow().error()).contains("non-zero exit (1)");
    assertThat(cloud.stateOf(home)).isEqualTo("InService");

    cloud.run("docker service rm crash");
    killInEachNewStep(killed, "the termination", () -> find().isEmpty());

    assertThat(killed).containsExactly(Step.values());
    cloud.await("the instance gone", () -> cloud.workers().size() == 1);
    assertThat(cloud.cluster().nodesOf(SmallCloud.WEB))
        .singleElement()
        .matches(RemovalRollbackTest::isAsBefore);
    cloud.awaitReplicas("moves", 2);
  }

  private static void killInEachNewStep(Set<Step> killed, String what, BooleanSupplier end) {
    cloud.await(
        what,
        () -> {
          if (find().flatMap(Removal::of).filter(it -> killed.add(it.step())).isPresent()) {
            cloud.killController();
          }
          return end.getAsBoolean();
        });
  }

  /** Swarm has no other node for the services while they start. */
  private static void deployAtHome(String script, List<String> services) {
    cloud.run("docker node update --availability pause " + other.id());
    run(script);
    cloud.await("the services", () -> services.stream().allMatch(RemovalRollbackTest::runsAtHome));
    cloud.run("docker node update --availability active " + other.id());
  }

  private static void awaitServicesBackAtHome(Set<String> tasksOfBind) {
    cloud.await(
        "new tasks at home",
        () ->
            !cloud.runningTasks("bind").equals(tasksOfBind)
                && AT_HOME.stream().allMatch(RemovalRollbackTest::runsAtHome));
    awaitOnlyTheFirstWorkers();
  }

  private static void awaitOnlyTheFirstWorkers() {
    cloud.await("two workers", () -> cloud.workers().size() == 2 && isAsBefore(node()));
    assertThat(cloud.workers())
        .containsExactlyInAnyOrder(home, other.instance().orElseThrow().value());
    assertThat(cloud.stateOf(home)).isEqualTo("InService");
    assertThat(cloud.group(SmallCloud.WEB).desired()).isEqualTo(2);
  }

  private static boolean runsAtHome(String service) {
    return cloud.cluster().isComplete(service)
        && cloud.cluster().running(service).keySet().equals(Set.of(node().id()));
  }

  private static boolean isAsBefore(Node node) {
    return node.availability() == Node.Availability.ACTIVE
        && !node.nodeLabels().containsKey(LabelKeys.REMOVAL)
        && !node.nodeLabels().containsKey(LabelKeys.CORDONED);
  }

  private static void upgrade() {
    cloud.upgrade(
        () -> {
          cloud.wakeController();
          Polling.pause(Duration.ofSeconds(3));
        });
  }

  /** With a minimum of one, home is not needed. */
  private static void setMinimum(int min) {
    AutoScaling autoScaling = cloud.cloud().services().autoScaling();
    autoScaling.resizeGroup(GROUP, min, autoScaling.describe(GROUP).definition().max());
    cloud.wakeController();
  }

  private static void run(String script) {
    cloud.run("set -e; IMAGE=" + image + "\n" + script);
  }

  private static String shortName() {
    return node().hostname().replace(".ec2.internal", "");
  }

  private static Node node() {
    return find().orElseThrow();
  }

  private static Optional<Node> find() {
    return swarm.nodes().stream()
        .filter(node -> node.instance().filter(it -> it.value().equals(home)).isPresent())
        .findFirst();
  }
}
