package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.apiarist.ManualPage;
import dev.apiarist.cluster.BlockVolumes;
import dev.apiarist.cluster.Node;
import dev.apiarist.program.Polling;
import dev.apiarist.store.Decision;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Drops a table of a PostgreSQL under steady writes, restores it as docs/data.md says, and fills
 * the volume. {@code ./apiarist test --week VolumeRecoveryIT} runs this class.
 */
class VolumeRecoveryIT {
  private static final String CONFIGURATION =
      """
      cluster: small
      managers: {count: 1}
      network: {zones: [us-east-1a, us-east-1b]}
      groups:
        web: {min: 1, max: 1, zone: us-east-1a}
      storage: {volumes: true}
      capacity: {useInterval: 5s}
      """;

  private static final String DATABASE =
      """
      printf secret | docker secret create password -
      docker service create --quiet --name shop_db --secret password --env POSTGRES_PASSWORD_FILE=/run/secrets/password \\
        --health-cmd 'pg_isready -h 127.0.0.1' --health-interval 2s --health-start-period 5m \\
        --mount type=volume,source=shop_data,target=/var/lib/postgresql/data,volume-driver=ebs-us-east-1a,volume-opt=size=1GiB IMAGE
      """;

  /** Logs each confirmed number, and each error. */
  private static final String WRITER =
      """
      docker exec --detach CONTAINER sh -c 'while n=$((n + 1)); do
        psql -qAtc "insert into orders values ($n) returning n" shop || echo failed
        sleep 0.25
      done >/tmp/writes 2>&1'
      """;

  /** Takes so much room that the volume is filled to a percentage. */
  private static final String FILL =
      """
      cd /var/lib/apiarist/volumes/shop_data
      set -- $(df --output=used,avail . | tail -n 1)
      more=$((($1 + $2) * PERCENT / 100 - $1))
      [ "$more" -le 0 ] || fallocate --length "${more}K" "$(mktemp -p .)"
      """;

  @TempDir private Path home;
  @TempDir private Path folder;
  @AutoClose private SmallCloud cloud;
  private OperatorShell shell;
  private String node;
  private String container;

  @BeforeEach
  void startTheDatabase() throws IOException {
    assumeTrue(Files.exists(Path.of("/dev/loop-control")), "this machine has no loop devices");
    cloud = SmallCloud.start(home, CONFIGURATION);
    String image = cloud.publishPostgres();
    cloud.await("a worker", () -> cloud.workers().size() == 1);
    node = cloud.workers().getFirst();
    cloud.awaitInService(node);
    shell = OperatorShell.open(cloud, folder);
    shell.succeed(DATABASE.replace("IMAGE", image));
    container = onNode("docker ps --quiet --filter name=shop_db").strip();
    onNode("docker exec " + container + " psql -c 'create database shop'");
    query(
        "create table orders (n int); create table customers (id serial primary key); insert into customers select from generate_series(1, 100)");
    onNode(WRITER.replace("CONTAINER", container));
  }

  @Test
  void losesNoWriteWhileATableIsRestoredAndTheVolumeFills() throws IOException {
    awaitMoreWrites();
    String snapshot = takeSnapshot();
    query("drop table customers");
    awaitMoreWrites();

    Files.writeString(
        folder.resolve("restore-table.sh"), new ManualPage("data.md").file("restore-table.sh"));
    shell.succeed("PATH=$PWD:$PATH sh restore-table.sh " + snapshot + " customers");
    assertThat(query("select count(*) from customers")).containsExactly("100");

    fillUntilTheAlarm();
    assertThat(shell.succeed("./apiarist volumes --local small"))
        .containsPattern("shop_data .* (8[5-9]|9\\d)% +" + snapshot);
    assertThat(shell.run("./apiarist doctor --local small").output())
        .contains("raise driver_opts.size above 1GiB");
    assertThat(cloud.nodesOf(node)).singleElement().matches(Node::isSchedulable);

    awaitMoreWrites();
    List<String> writes = writes();
    assertThat(writes).allMatch(line -> line.matches("\\d+"));
    assertThat(query("select n from orders")).containsAll(writes);
    Progress.say(writes.size() + " writes, and none has failed");
  }

  private String takeSnapshot() {
    BlockVolumes ec2 = cloud.aws().blockVolumes("small");
    BlockVolumes.Volume volume = ec2.volumes().getFirst();
    Map<String, String> request =
        Map.of(
            "VolumeId",
            volume.id(),
            "TagSpecification.1.ResourceType",
            "snapshot",
            "TagSpecification.1.Tag.1.Key",
            BlockVolumes.CLUSTER_TAG,
            "TagSpecification.1.Tag.1.Value",
            "small");
    String id =
        cloud
            .aws()
            .forSlowCalls()
            .aws()
            .query("ec2", "2016-11-15", "CreateSnapshot", request)
            .text("snapshotId");
    cloud.await("the snapshot", () -> volume.newestOf(ec2.snapshots()).isPresent());
    return id;
  }

  /** Adds a percent for each reading of the controller, which by default would be each minute. */
  private void fillUntilTheAlarm() {
    int percent = 80;
    while (cloud.journal("alarm", "us-east-1a/shop_data", Decision.Outcome.FAILED).isEmpty()) {
      percent++;
      assertThat(percent).as("how full the volume is without an alarm").isLessThan(98);
      onNode(FILL.replace("PERCENT", Integer.toString(percent)));
      cloud.wakeController();
      Polling.pause(Duration.ofSeconds(5));
    }
    Progress.say("the alarm has come at " + percent + "%");
    assertThat(percent).isGreaterThan(81);
  }

  private void awaitMoreWrites() {
    int before = query("select n from orders").size();
    cloud.await("more writes", () -> writes().size() > before + 3);
  }

  private List<String> writes() {
    return onNode("docker exec " + container + " cat /tmp/writes").lines().toList();
  }

  private List<String> query(String sql) {
    return onNode("docker exec %s psql -qAtc '%s' shop".formatted(container, sql)).lines().toList();
  }

  private String onNode(String script) {
    return cloud.engine().exec(node, script);
  }
}
