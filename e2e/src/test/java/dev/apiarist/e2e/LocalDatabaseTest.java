package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.apiarist.ManualPage;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.group.KeptDisk;
import dev.apiarist.program.ShellWord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.io.TempDir;

/**
 * A PostgreSQL on a local volume keeps its rows, although its stack file has no constraint and no
 * label. It begins on the worker that is called home here, and Swarm would prefer the other one.
 */
@Tag("integration")
@Order(3)
class LocalDatabaseTest {
  private static final String CONFIGURATION =
      """
      cluster: small
      managers: {count: 1}
      network: {zones: [us-east-1a, us-east-1b]}
      groups:
        web: {min: 2, max: 3, zone: us-east-1b}
      capacity: {consolidateAfter: 0s}
      """;

  private static final String STACK =
      """
      services:
        db:
          image: IMAGE
          environment: {POSTGRES_PASSWORD_FILE: /run/secrets/password}
          secrets: [password]
          volumes: [data:/var/lib/postgresql/data]
          healthcheck: {test: [CMD, pg_isready, -h, 127.0.0.1], interval: 1s, start_period: 5m}
          stop_signal: SIGINT
          networks: [back]
          deploy: {endpoint_mode: dnsrr, restart_policy: {delay: 1s}}
      volumes: {data: }
      networks: {back: {external: true}}
      secrets: {password: {external: true}}
      """;

  private static final String DATABASE = "shop_db";
  private static final String VOLUME = "shop_data";
  private static final int ROWS_OF_A_STEP = 1000;

  @TempDir private Path state;
  @TempDir private Path folder;
  @AutoClose private SmallCloud cloud;
  private WatchedCloud watched;
  private OperatorShell shell;
  private Node home;
  private int rows;

  @RegisterExtension
  final TestExecutionExceptionHandler diagnosis =
      (_, failure) -> {
        System.out.println(watched.describe());
        throw failure;
      };

  @BeforeEach
  void startTheDatabase() throws IOException {
    assumeTrue(Files.exists(Path.of("/dev/loop-control")), "this machine has no loop devices");
    cloud = SmallCloud.start(state, CONFIGURATION);
    Files.writeString(folder.resolve("stack.yml"), STACK.replace("IMAGE", cloud.publishPostgres()));
    cloud.await("two workers", () -> cloud.workers().size() == 2);
    cloud.workers().forEach(cloud::awaitInService);
    watched = new WatchedCloud(cloud);
    shell = OperatorShell.open(cloud, folder);
    cloud.run(
        "printf secret | docker secret create password - && docker network create --driver overlay back");
    deploy();
    home = nodeOfDatabase();
    query("create table rows (n int primary key)");
    findAllRowsAndAddSome();
  }

  @Test
  void keepsAllItsRows() throws IOException {
    removeTheStackAndDeployItAgain();
    findAllRowsAndAddSome();

    upgrade();
    findAllRowsAndAddSome();

    cutOffItsNode();
    findAllRowsAndAddSome();

    String disk = interruptItsNode();
    followTheRunbook(disk);
    findAllRowsAndAddSome();

    List<String> task = watched.runningTasks(DATABASE);
    deploy();
    assertThat(watched.runningTasks(DATABASE)).as("after the same stack file").isEqualTo(task);
  }

  /** Meanwhile the group may shrink, and home is the only node that it could lose. */
  private void removeTheStackAndDeployItAgain() {
    cloud.wakeController();
    watched.await(
        "the note", () -> watched.node(home.id()).nodeLabels().containsKey(LabelKeys.DATA));
    String protect =
        "docker node update --label-add %s=%%s %s".formatted(LabelKeys.PROTECT, other().id());
    cloud.run(protect.formatted(true) + " && docker stack rm shop");
    setMinimum(1);
    watched.awaitPasses();

    assertThat(watched.statusOf(home.id(), "stays", "why"))
        .contains("shop_db has left the volume shop_data");
    assertThat(watched.node(home.id()).isSchedulable()).isTrue();

    setMinimum(2);
    cloud.run(protect.formatted(false));
    cloud.deploy("agent", 1, "--constraint node.id==" + home.id());
    cloud.awaitReplicas("agent", 1);
    deploy();
    cloud.run("docker service rm agent");
  }

  private void upgrade() {
    String replaced = instance(other());
    List<String> task = watched.runningTasks(DATABASE);
    cloud.deployImage("ami-trixie", SmallCloud.WEB);

    var command =
        CompletableFuture.supplyAsync(
            () -> shell.run("./apiarist upgrade --local small 2>&1"), Thread::startVirtualThread);
    cloud.await("the end of the upgrade", command::isDone);

    assertThat(command.join().output())
        .containsPattern("must stay: .*shop_db")
        .contains("--instance-id " + instance(home));
    assertThat(command.join().succeeded()).isFalse();
    cloud.await("two workers", () -> cloud.workers().size() == 2);
    assertThat(cloud.workers()).contains(instance(home)).doesNotContain(replaced);
    assertThat(watched.runningTasks(DATABASE)).isEqualTo(task);
  }

  private void cutOffItsNode() {
    String rules = "iptables -%1$s INPUT -i eth0 -j DROP && iptables -%1$s OUTPUT -o eth0 -j DROP";
    on(home, rules.formatted("I"));
    awaitTaskWithoutNode();

    on(home, rules.formatted("D"));
    watched.await(
        "one server, in a new task",
        () ->
            watched.runningTasks(DATABASE).size() == 1
                && on(home, "docker ps --format '{{.Names}}' --filter name=shop_db")
                    .equals("shop_db.1." + watched.runningTasks(DATABASE).getFirst()));
  }

  /** Returns the ID of the disk that is left. */
  private String interruptItsNode() {
    cloud.cloud().services().ec2().interrupt(instance(home));

    cloud.await("a disk without an instance", () -> keptDisk().isPresent());
    awaitTaskWithoutNode();
    String disk = keptDisk().orElseThrow().id();
    assertThat(shell.succeed("./apiarist volumes --local small"))
        .containsPattern(disk + ".*shop_db");
    return disk;
  }

  private Optional<KeptDisk> keptDisk() {
    return cloud.aws().nodeDisks(SmallCloud.CLUSTER).list().stream()
        .filter(it -> it.attachedTo().isEmpty())
        .findFirst();
  }

  /**
   * The suite needs no AWS CLI, so the test makes the runbook's calls to attach and detach itself.
   */
  private void followTheRunbook(String disk) throws IOException {
    ManualPage runbook = new ManualPage("runbook.md");
    Node target = other();
    ec2(
        "AttachVolume",
        Map.of("VolumeId", disk, "InstanceId", instance(target), "Device", "/dev/sdz"));
    cloud.await("the attachment", () -> attachmentOf(disk).equals("attached"));
    on(target, "set -- %s %s\n%s".formatted(disk, VOLUME, runbook.file("copy-volume.sh")));
    ec2("DetachVolume", Map.of("VolumeId", disk));
    shell.succeed(
        "set -- %s %s\n%s".formatted(DATABASE, target.id(), runbook.file("move-service.sh")));
    cloud.awaitReplicas(DATABASE, 1);
    home = target;
  }

  private void awaitTaskWithoutNode() {
    watched.await(
        "a task that waits",
        () -> !watched.tasks(DATABASE, it -> it.isDesired() && it.hasNoSuitableNode()).isEmpty());
    watched.awaitPasses();
    assertThat(watched.tasks(DATABASE, Task::isDesired)).allMatch(it -> it.node().isEmpty());
    assertThat(on(other(), "docker volume ls --quiet")).doesNotContain(VOLUME);
  }

  private void findAllRowsAndAddSome() {
    assertThat(nodeOfDatabase().id()).isEqualTo(home.id());
    assertThat(query("select count(*), coalesce(max(n), 0) from rows"))
        .isEqualTo(rows + "|" + rows);
    query(
        "insert into rows select generate_series(%d, %d)"
            .formatted(rows + 1, rows + ROWS_OF_A_STEP));
    rows += ROWS_OF_A_STEP;
    Progress.say(rows + " rows");
  }

  private void deploy() {
    shell.succeed("./apiarist stack deploy --watch 1s --timeout 8m -c stack.yml shop");
  }

  private void setMinimum(int min) {
    cloud.cloud().services().autoScaling().resizeGroup("apiarist-small-web", min, 3);
  }

  private Node nodeOfDatabase() {
    return watched.node(watched.tasks(DATABASE, Task::isRunning).getFirst().node().orElseThrow());
  }

  /** The oldest worker beside home. */
  private Node other() {
    String instance =
        cloud.workers().stream().filter(it -> !it.equals(instance(home))).findFirst().orElseThrow();
    return cloud.nodesOf(instance).getFirst();
  }

  private String query(String sql) {
    return on(
        home,
        "docker exec $(docker ps --quiet --filter name=shop_db) psql -qAtc "
            + ShellWord.quote(sql));
  }

  private String on(Node node, String script) {
    return cloud.engine().exec(instance(node), script);
  }

  private String attachmentOf(String disk) {
    return cloud
        .aws()
        .forSlowCalls()
        .aws()
        .list("ec2", "2016-11-15", "DescribeVolumes", Map.of("VolumeId.1", disk), "volumeSet")
        .getFirst()
        .child("attachmentSet")
        .child("item")
        .text("status");
  }

  private void ec2(String action, Map<String, String> input) {
    var _ = cloud.aws().forSlowCalls().aws().query("ec2", "2016-11-15", action, input);
  }

  private static String instance(Node node) {
    return node.instance().orElseThrow().value();
  }
}
