package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.apiarist.cluster.NodeId;
import dev.apiarist.local.engine.DockerMachines;
import dev.apiarist.program.Polling;
import dev.apiarist.store.Decision.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Moves the PostgreSQL of {@code stacks/database-volume.yml} between nodes, while a client inserts
 * numbered rows.
 */
@Tag("integration")
@Tag("daily")
@Order(2)
class VolumeMoveTest {
  private static final String CONFIGURATION =
      """
      cluster: small
      managers: {count: 1, availability: active}
      network: {zones: [us-east-1a, us-east-1b]}
      groups:
        web: {min: 3, max: 5, zone: us-east-1b}
      storage: {volumes: true}
      """;

  /** Inserts each number once. A row is confirmed when its number is in the file. */
  private static final String CLIENT =
      """
      docker run --detach --name client --network shop_database --env PGHOST=tasks.database \
        --env PGUSER=postgres --env PGPASSWORD=secret --env PGCONNECT_TIMEOUT=2 --entrypoint sh IMAGE -c '
          until psql -qc "create table rows (n int)"; do sleep 1; done
          while n=$((n + 1)); do
            timeout 5 psql -qAtF " " -c "insert into rows values ($n)
              returning n, inet_server_addr(), extract(epoch from clock_timestamp())" >>/tmp/confirmed
            sleep 0.1
          done'
      """;

  private SmallCloud cloud;

  /** A confirmed row, and the address and the time of the server that wrote it. */
  private record Row(String number, String server, double seconds) {
    static Row parse(String line) {
      String[] fields = line.split(" ", -1);
      return new Row(fields[0], fields[1], Double.parseDouble(fields[2]));
    }
  }

  @BeforeEach
  void start(@TempDir Path home) throws IOException {
    assumeTrue(Files.exists(Path.of("/dev/loop-control")), "this machine has no loop devices");
    cloud = SmallCloud.start(home, CONFIGURATION);
  }

  @AfterEach
  void stop() throws IOException {
    if (cloud != null) {
      cloud.close();
    }
  }

  @Test
  void losesNoRowWhenItsNodeFailsOrLeaves() {
    String image = cloud.publishPostgres();
    cloud.await("three workers", () -> cloud.workers().size() == 3);
    cloud.workers().forEach(cloud::awaitInService);
    deployTwoTasksWithOneVolume();
    cloud.run(
        "printf secret | docker secret create database-password -\n"
            + "POSTGRES_IMAGE=%s ZONE=us-east-1b docker stack deploy --compose-file - shop <<'END'\n"
                .formatted(image)
            + SmallCloud.read(Path.of("../stacks/database-volume.yml"))
            + "\nEND");
    cloud.run(CLIENT.replace("IMAGE", image));
    cloud.await("the first row", () -> !confirmed().isEmpty());

    move("a scale-down", this::scaleDown);
    cloud.deployImage("ami-trixie", SmallCloud.WEB);
    cloud.scale("up");
    removeTheSecondTaskThatNeverGotTheVolume();
    move("an upgrade", this::upgrade);
    move("a power cut", this::cutPower);
    assertThat(
            cloud.engine().exec(findNode(), "docker logs $(docker ps -qf name=shop_database) 2>&1"))
        .contains("automatic recovery in progress");
    move("a network cut", node -> cloud.engine().exec(node, "ip link set eth0 down"));
  }

  /** The nodes of these tasks must stay, so the database's node is the one that can leave. */
  private void deployTwoTasksWithOneVolume() {
    cloud.run(
        "docker node ls --quiet --filter role=worker | head -n 2"
            + " | xargs -n 1 docker node update --label-add pair=yes");
    String place = "--constraint node.labels.pair==yes ";
    cloud.deploy("other", 2, place + "--replicas-max-per-node 1");
    cloud.deploy(
        "pair",
        2,
        place
            + "--mount"
            + " type=volume,source=pair,target=/data,volume-driver=ebs-us-east-1b,volume-opt=size=1GiB");
    cloud.await("one task", () -> cloud.cluster().runningCount("pair") == 1);
  }

  private void removeTheSecondTaskThatNeverGotTheVolume() {
    String tasks = "docker service ps --no-trunc --format '{{.CurrentState}} {{.Error}}' pair";
    cloud.await(
        "why the second task waits",
        () -> cloud.engine().exec(cloud.manager(), tasks).contains("it is attached to ip-"));
    assertThat(cloud.engine().exec(cloud.manager(), tasks).lines())
        .filteredOn(line -> line.startsWith("Running"))
        .hasSize(1);
    cloud.run("docker service rm pair other");
  }

  private void scaleDown(String node) {
    cloud.cloud().services().autoScaling().resizeGroup("apiarist-small-web", 2, 5);
    assertThat(cloud.scale("down")).contains("2");
    cloud.await("its removal", () -> !cloud.journal("scale-down", node, Outcome.DONE).isEmpty());
  }

  private void upgrade(String node) {
    cloud.upgrade(
        () -> {
          Polling.pause(Duration.ofSeconds(5));
          cloud.wakeController();
        },
        "--max-unavailable=2");
    assertThat(cloud.workers()).hasSize(3).doesNotContain(node);
  }

  private void cutPower(String node) {
    DockerMachines.kill(cloud.engine().docker(), cloud.engine().installation(), node);
  }

  private boolean isReady(String instance) {
    return cloud.nodesOf(instance).stream().anyMatch(node -> node.isReady());
  }

  /** Waits until another server confirms rows, and checks that it has all of them once. */
  private void move(String what, Consumer<String> event) {
    String node = findNode();
    cloud.await(
        "another worker",
        () -> cloud.workers().stream().anyMatch(it -> !it.equals(node) && isReady(it)));
    int before = confirmed().size();
    String server = confirmed().getLast().server();

    event.accept(node);

    cloud.await("rows after " + what, () -> !confirmed().getLast().server().equals(server));
    List<Row> confirmed = confirmed();
    List<String> rows = client("psql -Atc 'select n from rows'").lines().toList();
    assertThat(new HashSet<>(rows))
        .hasSameSizeAs(rows)
        .containsAll(confirmed.stream().map(Row::number).toList());
    double longest = 0;
    for (int i = before; i < confirmed.size(); i++) {
      longest = Math.max(longest, confirmed.get(i).seconds() - confirmed.get(i - 1).seconds());
    }
    System.out.printf("%s: %d rows, none for %.0f s%n", what, rows.size(), longest);
  }

  /** Returns the instance on which the database runs. */
  private String findNode() {
    Set<NodeId> nodes = cloud.cluster().running("shop_database").keySet();
    return cloud.workers().stream()
        .filter(it -> cloud.nodesOf(it).stream().anyMatch(each -> nodes.contains(each.id())))
        .findFirst()
        .orElseThrow();
  }

  private List<Row> confirmed() {
    return client("cat /tmp/confirmed").lines().map(Row::parse).toList();
  }

  private String client(String command) {
    return cloud.engine().exec(cloud.manager(), "docker exec client " + command);
  }
}
