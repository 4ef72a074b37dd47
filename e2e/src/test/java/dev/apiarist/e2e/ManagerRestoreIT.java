package dev.apiarist.e2e;

import static dev.apiarist.e2e.GuestCloud.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.maintain.BackupCommand;
import dev.apiarist.cli.maintain.RestoreCommand;
import dev.apiarist.local.engine.Guest;
import dev.apiarist.local.engine.GuestImage;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import picocli.CommandLine;

/**
 * Loses the only manager, and restores its backup on a real machine. The lost manager and the
 * worker are containers, so only one guest boots. {@code ./apiarist test --machines} runs this
 * class.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ManagerRestoreIT {
  /** With one zone, the first new manager is in the backup's subnet. */
  private static final String CONFIGURATION =
      """
      cluster: small
      managers: {count: 1, instanceType: t3.small, availability: active, tags: {local-guest: yes}}
      network: {zones: [us-east-1a]}
      groups:
        web: {min: 1, max: 1}
      capacity: {scaleUp: off, scaleDown: off}
      """;

  private static final String DESCRIBE_SWARM =
      """
      docker info --format '{{.Swarm.Cluster.ID}} {{.Swarm.Cluster.Spec.Dispatcher.HeartbeatPeriod}}'
      docker service ls --format '{{.ID}} {{.Name}}'
      docker secret ls --format '{{.ID}} {{.Name}}'
      """;

  @RegisterExtension static final GuestFailure failure = new GuestFailure();

  @AutoClose private static GuestCloud cloud;
  private static Guest guest;
  private static String swarmBefore;
  private static String workersContainerBefore;

  @BeforeAll
  static void loseAndRestoreTheManager() throws IOException, InterruptedException {
    GuestImage image = GuestImage.PREPARED.unlessOverridden();
    cloud = GuestCloud.start(ManagerRestoreIT.class, CONFIGURATION, image, 0, failure);
    SmallCloud small = cloud.small();
    deploy();
    BackupCommand.run(small.forCommands());
    swarmBefore = small.engine().exec(small.manager(), DESCRIBE_SWARM);
    workersContainerBefore = workersContainer();
    String lostAddress = small.address(small.manager());

    guest = cloud.replaceManagerWithGuest();
    guest.assignAddress(lostAddress);
    Thread command = Thread.ofVirtual().start(ManagerRestoreIT::restore);
    try {
      GuestCloud.awaitUserData(guest);
      command.join();
    } finally {
      command.interrupt();
    }
  }

  /** Apiarist keeps a restored manager that runs a replica. */
  private static void deploy() {
    cloud.small().run("printf swordfish | docker secret create key -");
    cloud.create("tool", "--constraint node.role==manager --secret key", "serve");
    cloud.create("web", "--constraint node.role==worker", "serve");
    cloud.awaitTask("tool");
    cloud.awaitTask("web");
  }

  private static void restore() {
    RestoreCommand command = new RestoreCommand();
    new CommandLine(command).parseArgs(SmallCloud.CLUSTER, "--yes");
    try {
      command.run(cloud.small().forCommands());
    } catch (RuntimeException failed) {
      failure.report("restore has failed: " + failed + "\n" + guest.journal());
    }
  }

  @Test
  @Order(1)
  void hasTheSameSwarmServicesAndSecret() {
    assertThat(guest.run(DESCRIBE_SWARM)).contains("tool", "web", "key").isEqualTo(swarmBefore);
    assertThat(guest.run("cat " + toolsProcess() + "/root/run/secrets/key")).isEqualTo("swordfish");
  }

  @Test
  @Order(2)
  void theWorkerReturnsWithItsContainer() {
    String worker = cloud.small().workers().getFirst();

    await("the worker", () -> cloud.small().nodesOf(worker).getFirst().isReady());

    assertThat(workersContainer()).isNotEmpty().isEqualTo(workersContainerBefore);
  }

  /** The disk's own limit for containerd is 1,024. */
  @Test
  @Order(3)
  void aContainerMayOpenManyFiles() {
    assertThat(guest.run("cat " + toolsProcess() + "/limits"))
        .containsPattern("Max open files +32768 +524288 ");
  }

  @Test
  @Order(4)
  void sendsTheLogsOfAllUnits() {
    List<String> units = units();
    assertThat(units).contains("apiarist-backup.service", "apiarist-gossip.service");

    for (String unit : units) {
      await("the log of " + unit, () -> log().contains("Started " + unit));
    }
  }

  @Test
  @Order(5)
  void createsTheNextBackup() throws InterruptedException {
    BackupCommand.run(cloud.small().forCommands());

    assertThat(cloud.small().members("managers"))
        .extracting(it -> it.instance().value())
        .containsExactly(guest.instance());
  }

  /** A unit that always restarts never counts as failed. */
  @Test
  @Order(6)
  void noUnitHasFailed() {
    assertThat(guest.run("systemctl --failed --no-legend --type=service,socket")).isEmpty();
    assertThat(guest.journal().lines())
        .filteredOn(it -> it.matches(".*(Failed with result|Scheduled restart|ordering cycle).*"))
        .isEmpty();
  }

  @Test
  @Order(7)
  void reachesOnlyItsLocalCloud() {
    assertThat(guest.countNewPacketsToOutside()).isZero();
  }

  /** The units of the programs that always run. */
  private static List<String> units() {
    return guest.run("cd /etc/systemd/system; ls apiarist-*[a-z].service").lines().toList();
  }

  /** The folder in {@code /proc} of the task on the manager. */
  private static String toolsProcess() {
    String list = "docker ps --quiet --filter name=tool";
    await("the manager's task", () -> !guest.run(list).isEmpty());
    return guest.run("docker inspect --format '/proc/{{.State.Pid}}' $(%s)".formatted(list));
  }

  private static String workersContainer() {
    return cloud.small().engine().exec(cloud.small().workers().getFirst(), "docker ps --quiet");
  }

  private static String log() {
    return String.join("\n", cloud.logOf(guest));
  }
}
