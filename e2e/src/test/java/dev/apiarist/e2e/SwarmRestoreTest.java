package dev.apiarist.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cli.maintain.BackupCommand;
import dev.apiarist.cli.maintain.RestoreCommand;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.port.BackupStore;
import dev.apiarist.cluster.port.BackupStore.Backup;
import dev.apiarist.program.Polling;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Loses all managers of a swarm and restores it from the backup of an earlier manager. */
@Tag("integration")
@Order(3)
class SwarmRestoreTest {
  private static final String CONFIGURATION =
      """
      cluster: small
      managers: {count: 3}
      groups:
        web: {min: 2, max: 2}
      """;

  /** Swarm starts the tasks of a worker again that comes back later than after 30 seconds. */
  private static final Duration LONGER_THAN_SWARM_WAITS = Duration.ofSeconds(35);

  /** After this time, a restore gives up a new manager that still waits, and tries another. */
  private static final Duration FAILED_LAUNCH = Duration.ofMinutes(8);

  @Test
  void bringsBackTheSwarmWithItsWorkersAndTasks(@TempDir Path home) throws Exception {
    try (SmallCloud cloud = SmallCloud.start(home, CONFIGURATION)) {
      cloud.await("the managers", () -> managers(cloud).size() == 3);
      cloud.run(
          """
          echo secret | docker secret create key -
          echo config | docker config create settings -
          docker network create --driver overlay shop
          """);
      cloud.deploy("web", 4, "--secret key --config settings --network shop");
      cloud.await("its tasks", () -> cloud.cluster().runningCount("web") == 4);
      backUp(cloud);
      assertThat(WebhookApi.of(cloud).send("GET", "/v1/status", "").body())
          .doesNotContain("there is no backup", "not everything can be read");
      Backup backup = newestBackup(cloud);
      replaceManager(cloud, backup.address());
      Map<String, String> containers = containers(cloud);
      List<String> lost = managers(cloud);
      String late = cloud.workers().getFirst();
      cloud.engine().exec(late, "iptables -A OUTPUT -p tcp --dport 2377 -j DROP");

      lost.forEach(manager -> cloud.cloud().services().ec2().terminate(manager));
      assertThat(containers(cloud)).isEqualTo(containers);
      Instant start = Instant.now();
      RestoreCommand restore = new RestoreCommand();
      new CommandLine(restore).parseArgs(SmallCloud.CLUSTER, backup.name(), "--yes");
      FutureTask<Void> command = start(() -> restore.run(cloud.forCommands()));
      cloud.await("the restored manager", () -> !restoredManager(cloud).isEmpty());
      String restored = restoredManager(cloud);
      Polling.pause(LONGER_THAN_SWARM_WAITS);
      cloud.engine().exec(late, "iptables -D OUTPUT -p tcp --dport 2377 -j DROP");
      command.get();
      cloud.await("all tasks", () -> cloud.cluster().runningCount("web") == 4);

      assertThat(Duration.between(start, Instant.now()).minus(LONGER_THAN_SWARM_WAITS))
          .isLessThan(FAILED_LAUNCH);
      assertThat(cloud.engine().exec(restored, "docker secret ls; docker config ls"))
          .contains("key", "settings");
      cloud.await("the other managers", () -> managers(cloud).size() == 3);
      cloud.await("the restored manager gone", () -> !managers(cloud).contains(restored));
      cloud.await("its successor", () -> managers(cloud).size() == 3);
      cloud.await("all nodes", () -> readyNodes(cloud) == 5);
      cloud.awaitGossipWith(cloud.workers());
      assertThat(containers(cloud)).isEqualTo(containers);
      String inspect = "docker info; docker network inspect ingress";
      assertThat(cloud.engine().exec(managers(cloud).getFirst(), inspect))
          .contains("Heartbeat Period: 5", "100.64.0.0/20");
    }
  }

  private static Backup newestBackup(SmallCloud cloud) {
    Group managers =
        cloud.forCommands().groups().groups().stream()
            .filter(it -> it.role() == Node.Role.MANAGER)
            .findFirst()
            .orElseThrow();
    return cloud.aws().backups().list(BackupStore.bucket(managers)).getLast();
  }

  /** Returns when the workers have forgotten this manager, and know its successor. */
  private static void replaceManager(SmallCloud cloud, String address) {
    String old =
        managers(cloud).stream()
            .filter(it -> cloud.address(it).equals(address))
            .findFirst()
            .orElseThrow();
    cloud.cloud().services().ec2().terminate(old);
    cloud.await(
        "the successor of the backup's manager",
        () -> !managers(cloud).contains(old) && managers(cloud).size() == 3);
    String[] present =
        managers(cloud).stream().map(it -> cloud.address(it) + ":").toArray(String[]::new);
    for (String worker : cloud.workers()) {
      cloud.await(
          "a worker that knows only the present managers",
          () -> {
            String known = cloud.engine().exec(worker, "cat /var/lib/docker/swarm/state.json");
            return !known.contains(address + ":") && Stream.of(present).allMatch(known::contains);
          });
    }
  }

  private static void backUp(SmallCloud cloud) throws Exception {
    await(
        cloud,
        "a backup",
        () -> {
          FutureTask<Void> command = start(() -> BackupCommand.run(cloud.forCommands()));
          // The managers' service does this every two minutes.
          while (!command.isDone()) {
            managers(cloud)
                .forEach(
                    manager ->
                        cloud
                            .engine()
                            .tryExec(
                                manager,
                                "bash <(sed '$s/.*/back_up/' /usr/local/sbin/apiarist-backup)"));
          }
          command.get();
        });
  }

  /** A command of the CLI. */
  private interface Step {
    void run() throws Exception;
  }

  private static FutureTask<Void> start(Step step) {
    Callable<Void> call =
        () -> {
          step.run();
          return null;
        };
    FutureTask<Void> task = new FutureTask<>(call);
    Thread.ofVirtual().start(task);
    return task;
  }

  private static void await(SmallCloud cloud, String what, Step step) throws Exception {
    FutureTask<Void> task = start(step);
    cloud.await(what, task::isDone);
    task.get();
  }

  private static long readyNodes(SmallCloud cloud) {
    return cloud.cluster().swarm().nodes().stream().filter(Node::isReady).count();
  }

  /** It has borrowed addresses. Other managers may be in service too. */
  private static String restoredManager(SmallCloud cloud) {
    return cloud
        .aws()
        .instances()
        .describe(managers(cloud).stream().map(InstanceId::new).toList())
        .values()
        .stream()
        .filter(instance -> !instance.network().secondaryAddresses().isEmpty())
        .findFirst()
        .orElseThrow()
        .id()
        .value();
  }

  /** The managers in service. */
  private static List<String> managers(SmallCloud cloud) {
    return cloud.members("managers").stream()
        .filter(Group.Member::isInService)
        .map(member -> member.instance().value())
        .toList();
  }

  /** The IDs of the containers on each worker. */
  private static Map<String, String> containers(SmallCloud cloud) {
    return cloud.workers().stream()
        .collect(
            Collectors.toMap(
                Function.identity(), worker -> cloud.engine().exec(worker, "docker ps -q")));
  }
}
