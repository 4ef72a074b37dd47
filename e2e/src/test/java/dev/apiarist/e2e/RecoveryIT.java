package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.port.BackupStore;
import dev.apiarist.local.autoscaling.InstanceFleet;
import dev.apiarist.local.ec2.Ec2;
import dev.apiarist.local.engine.DjangoImage;
import dev.apiarist.program.Command;
import dev.apiarist.program.ShellWord;
import dev.apiarist.program.Wait;
import dev.apiarist.store.Decision;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Loses the managers of a shop under steady writes, and follows
 * docs/runbook.md#recover-the-managers. {@code ./apiarist test --week RecoveryIT} runs this class.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RecoveryIT {
  private static final Path FILES = Path.of("src/test/resources/dev/apiarist/e2e").toAbsolutePath();
  private static final String RESTORE = "./apiarist restore --local small ";
  private static final String CONFIGURATION =
      """
      cluster: small
      managers: {count: 3}
      groups:
        web: {min: 1, max: 2}
        data: {min: 1, max: 2, zone: 1}
      ingress: {group: web, ports: [80]}
      storage: {volumes: true}
      """;

  private SmallCloud cloud;
  private OperatorShell shell;
  private ShopLoad load;
  private String images = "";
  private int firstWrite;

  @BeforeAll
  void openTheShop(@TempDir Path home, @TempDir Path folder) throws IOException {
    cloud = SmallCloud.start(home, CONFIGURATION);
    images =
        "SHOP_IMAGE=%s POSTGRES_IMAGE=%s"
            .formatted(DjangoImage.publishShop(cloud.images().registry()), cloud.publishPostgres());
    awaitNodes();
    shell = OperatorShell.open(cloud, folder);
    shell.succeed(
        "INGRESS_GROUP=web HAPROXY_IMAGE=%s sh '%s'"
            .formatted(
                cloud.images().publishRouter(),
                Path.of("../stacks/ingress/deploy.sh").toAbsolutePath()));
    deploy("TAG=first");
    load =
        new ShopLoad(
            URI.create(shell.variables().getOrDefault("LOAD_BALANCER", "")), Optional.empty());
  }

  @BeforeEach
  void awaitAHealthyCluster() throws IOException {
    awaitNodes();
    shell = OperatorShell.open(cloud, shell.folder());
    awaitWrites();
    firstWrite = load.count();
  }

  @AfterAll
  void removeTheCloud() throws IOException {
    try (SmallCloud _ = cloud;
        ShopLoad _ = load) {
      Progress.say("removing the cloud");
    }
  }

  @Test
  @Order(1)
  void twoManagersAreTerminated() {
    List<String> before = containers();
    managers().subList(0, 2).forEach(ec2()::terminate);

    assertThat(shell.succeed(RESTORE + "--from-survivor --yes"))
        .contains("leads the swarm", "2 of 2 workers");

    assertUndisturbed(before);
  }

  /** The one that can still start rejoins, and then leaves. */
  @Test
  @Order(2)
  void twoManagersGoSilentAreStoppedAndStartAgain() {
    List<String> before = containers();
    List<String> silent = managers().subList(0, 2);
    String survivor = managers().getLast();
    silent.forEach(
        it ->
            cloud
                .engine()
                .exec(it, "iptables -I INPUT -i eth0 -j DROP; iptables -I OUTPUT -o eth0 -j DROP"));
    cloud.await("the loss of the leader", () -> !hasLeader(survivor));
    assertThat(shell.run(RESTORE + "--from-survivor --yes 2>&1").output())
        .contains("stop-instances")
        .contains(silent);

    silent.forEach(ec2()::stop);
    String restarted = recoverAndStart(survivor, silent);

    assertUndisturbed(before);
    assertThat(cloud.journal("leave", restarted, Decision.Outcome.DONE))
        .map(Decision::reason)
        .anyMatch(it -> it.startsWith("its node is drained and removed"));
  }

  /** They could reach each other and the workers, but not the survivor. */
  @Test
  @Order(3)
  void twoStoppedManagersStartAgainButAreCutOff() {
    List<String> before = containers();
    List<String> old = managers().subList(0, 2);
    String survivor = managers().getLast();
    List<String> addresses = old.stream().map(cloud::address).toList();
    String rule = " INPUT -j DROP -s " + String.join(",", addresses);
    old.forEach(ec2()::stop);
    cloud.engine().exec(survivor, "iptables -I" + rule);
    cloud.await("the loss of the leader", () -> !hasLeader(survivor));

    String restarted = recoverAndStart(survivor, old);

    Set<String> peers = new HashSet<>();
    cloud.await(
        "the end of the old managers",
        () -> {
          peers.addAll(cloud.gossipPeers(survivor));
          assertThat(old).as("no second swarm").noneMatch(this::hasLeader);
          return isGivenUp(restarted);
        });
    cloud.await(
        "their termination",
        () ->
            cloud.members("managers").stream()
                .noneMatch(it -> old.contains(it.instance().value())));
    cloud.engine().exec(survivor, "iptables -D" + rule);
    assertThat(peers).contains(cloud.address(survivor)).doesNotContainAnyElementsOf(addresses);
    assertUndisturbed(before);
  }

  private boolean isGivenUp(String manager) {
    return cloud.journal("leave", manager, Decision.Outcome.FORCED).stream()
        .anyMatch(it -> it.reason().contains("it is cut off"));
  }

  /** Returns the only manager that could start again. */
  private String recoverAndStart(String survivor, List<String> stopped) {
    var command =
        CompletableFuture.supplyAsync(
            () -> shell.succeed(RESTORE + "--from-survivor --yes"), Thread::startVirtualThread);
    cloud.await("the recovery", () -> command.isDone() || hasLeader(survivor));
    stopped.forEach(ec2()::start);
    List<String> started =
        stopped.stream().filter(it -> ec2().health(it) != InstanceFleet.Health.TERMINATED).toList();
    assertThat(command.join()).contains("2 of 2 workers");
    assertThat(started).hasSize(1);
    return started.getFirst();
  }

  /** The manager of that zone runs on, and can reach the others again after the recovery. */
  @Test
  @Order(4)
  void aZoneIsDisruptedAndAnotherManagerIsTerminated() {
    List<String> before = containers();
    Group.Member unseen = managerInAZoneWithoutWorkers();
    String lost = unseen.instance().value();
    String rule = " INPUT ! -i lo -j DROP";
    cloud.engine().exec(lost, "iptables -I" + rule);
    ec2().disrupt(unseen.zone());
    managers().stream().filter(it -> !it.equals(lost)).limit(1).forEach(ec2()::terminate);

    try {
      assertThat(shell.run(RESTORE + "--from-survivor --yes 2>&1").output())
          .contains("--lost " + lost);
      Command.Result result = recoverWithout(lost);
      assertThat(result.output()).contains("leads the swarm", "2 of 2 workers");
      assertThat(result.succeeded()).as(result.output()).isTrue();
    } finally {
      ec2().endDisruption(unseen.zone());
      cloud.engine().exec(lost, "iptables -D" + rule);
    }

    cloud.await("its return or replacement", () -> managers().stream().allMatch(this::hasLeader));
    awaitNodes();
    assertThat(managers().stream().map(this::nodesAsSeenBy).distinct()).as("swarms").hasSize(1);
    assertUndisturbed(before);
  }

  /**
   * If the survivor was the leader, it may have reported the others as unreachable. The controller
   * then forgets their addresses, which EC2 cannot look up now, so the command asks about them.
   */
  private Command.Result recoverWithout(String lost) {
    String command = RESTORE + "--from-survivor --yes --lost %s 2>&1";
    String all = lost + ",existing";
    Command.Result first = shell.run(command.formatted(lost));
    return first.output().contains("--lost " + all) ? shell.run(command.formatted(all)) : first;
  }

  private String nodesAsSeenBy(String manager) {
    return cloud.engine().exec(manager, "docker node ls --format '{{.ID}} {{.ManagerStatus}}'");
  }

  private Group.Member managerInAZoneWithoutWorkers() {
    List<String> zones =
        Stream.of("web", "data").map(it -> cloud.members(it).getFirst().zone()).toList();
    return cloud.members("managers").stream()
        .filter(it -> !zones.contains(it.zone()))
        .findFirst()
        .orElseThrow();
  }

  @Test
  @Order(5)
  void allManagersAreLostAfterARelease() {
    query("create role second superuser login password 'new'");
    deploy("TAG=new-column LOGIN=second:new");
    query("alter role postgres password 'closed'");
    awaitBackup();
    List<String> before = containers();
    managers().forEach(ec2()::terminate);

    assertThat(shell.succeed(RESTORE + "--yes")).contains("2 of 2 workers");

    assertUndisturbed(before);
    assertThat(load.since(firstWrite).getLast().answer()).isEqualTo("new-column");
  }

  @Test
  @Order(6)
  void anOlderBackupIsChosen() throws IOException {
    cloud.deploy("migration", 1, "--label apiarist.migration=true");
    String backup = awaitBackup();
    shell.succeed("docker service rm migration");
    String newer = cloud.addWorker();
    String release = "TAG=new-column VOLUME=second";
    deploy(release, "--allow-empty-volumes");
    cloud.awaitInService(newer);
    awaitWrites();
    firstWrite = load.count();
    managers().forEach(ec2()::terminate);

    assertThat(shell.succeed(RESTORE + backup + " --dry-run"))
        .contains(
            "service shop_db",
            "shop_db now uses us-east-1a/second",
            "these workers cannot return",
            newer);
    assertThat(shell.succeed(RESTORE + backup + " --yes"))
        .contains("migration: it is not restored", "shop_db: it is not restored", "--no-rollback");
    cloud.await("the end of the unknown worker", () -> !cloud.workers().contains(newer));
    awaitNodes();
    shell = OperatorShell.open(cloud, shell.folder());
    deploy(release);

    awaitWrites();
    assertNoRowIsLost();
  }

  private void assertUndisturbed(List<String> before) {
    awaitNodes();
    cloud.awaitGossipWith(cloud.workers());
    awaitWrites();
    assertThat(load.since(firstWrite)).noneMatch(ShopLoad.Write::hasFailed);
    assertThat(containers()).isEqualTo(before);
    assertThat(cloud.engine().exec(cloud.manager(), "docker info")).contains("Heartbeat Period: 5");
    assertNoRowIsLost();
  }

  private void assertNoRowIsLost() {
    List<ShopLoad.Write> writes = load.since(firstWrite);
    List<String> rows =
        writes.stream().filter(it -> !it.hasFailed()).map(ShopLoad.Write::row).toList();
    assertThat(rows)
        .doesNotHaveDuplicates()
        .isSubsetOf(query("select id from shop_row").lines().toList());
    Progress.say(rows.size() + " of " + writes.size() + " writes have succeeded");
  }

  private String awaitBackup() {
    Instant since = Instant.now();
    String bucket = BackupStore.bucket(cloud.group("managers").own());
    Progress.await(
        "a backup",
        Wait.ENGINES.every(Duration.ofSeconds(1)),
        () -> !cloud.aws().backups().list(bucket, since).isEmpty());
    return cloud.aws().backups().list(bucket, since).getLast().name();
  }

  /** Also waits until a restored manager is replaced. */
  private void awaitNodes() {
    Progress.say("waiting for all nodes");
    cloud.await(
        "all nodes",
        () ->
            cloud.forCommands().groups().groups().stream().allMatch(ProductionShop::isComplete)
                && managers().stream()
                    .allMatch(
                        it -> cloud.nodesOf(it).getFirst().address().equals(cloud.address(it))));
  }

  private void awaitWrites() {
    int count = load.count();
    ProductionShop.await("writes", () -> load.isSteadySince(count));
  }

  private boolean hasLeader(String manager) {
    return cloud.engine().tryExec(manager, "docker node ls").contains("Leader");
  }

  private List<String> containers() {
    return Stream.of("web", "data")
        .flatMap(it -> cloud.members(it).stream())
        .map(
            it ->
                cloud
                    .engine()
                    .exec(
                        it.instance().value(),
                        "docker ps -q -f name=shop_web -f name=shop_db -f name=ingress"))
        .toList();
  }

  private void deploy(String variables, String... options) {
    shell.succeed(
        "%s %s ./apiarist stack deploy --no-rollback --watch 5s --timeout 5m %s -c '%s' -c '%s' shop"
            .formatted(
                images,
                variables,
                String.join(" ", options),
                FILES.resolve("update/shop.yml"),
                FILES.resolve("recovery/changes.yml")));
  }

  private String query(String sql) {
    return cloud
        .engine()
        .exec(
            cloud.members("data").getFirst().instance().value(),
            "docker exec $(docker ps -q -f name=shop_db) psql -Atc " + ShellWord.quote(sql));
  }

  private List<String> managers() {
    return cloud.members("managers").stream().map(it -> it.instance().value()).toList();
  }

  private Ec2 ec2() {
    return cloud.cloud().services().ec2();
  }
}
