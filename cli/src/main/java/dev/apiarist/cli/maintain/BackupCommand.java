package dev.apiarist.cli.maintain;

import dev.apiarist.aws.AwsClients;
import dev.apiarist.bootstrap.BackupScheduler;
import dev.apiarist.cli.access.Cluster;
import dev.apiarist.cli.access.ClusterOptions;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cluster.port.BackupStore;
import dev.apiarist.store.Decision;
import dev.apiarist.store.DecisionKind;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Makes a backup of the swarm's state, and lists all. */
@Command(
    name = "backup",
    header = "Back up the swarm's state now, and list all backups.",
    description = {
      "A backup contains the swarm's services, networks, secrets and configs. It does"
          + " not contain volumes or images. Once the swarm has a service, the managers also"
          + " create a backup after each change, and every six hours.",
      "See docs/runbook.md#backups."
    })
public final class BackupCommand implements Callable<Integer> {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final Duration PAUSE = Duration.ofSeconds(2);

  @Mixin private ClusterOptions.OptionalName options = new ClusterOptions.OptionalName();

  @Override
  public Integer call() throws InterruptedException {
    run(options.unambiguousCluster());
    return 0;
  }

  /** Waits for a new backup of a cluster, and prints the names of all. */
  public static void run(Cluster cluster) throws InterruptedException {
    AwsClients aws = cluster.aws();
    String bucket = BackupStore.bucket(LostManagers.of(cluster).group());
    String table = cluster.names().table();
    Instant started = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    System.out.println("waiting for a manager, up to two minutes");
    BackupScheduler.request(aws.leases(table), started);
    while (aws.backups().list(bucket, started).isEmpty()) {
      refuseIfFailed(aws.journal(table).recent(20), started);
      if (started.plus(TIMEOUT).isBefore(Instant.now())) {
        throw new CommandException(
            "no manager has created a backup within five minutes. If the managers are older than this"
                + " command: ./apiarist upgrade "
                + cluster.name());
      }
      Thread.sleep(PAUSE);
    }
    aws.backups().list(bucket).forEach(backup -> System.out.println(backup.name()));
  }

  private static void refuseIfFailed(List<Decision> decisions, Instant started) {
    decisions.stream()
        .filter(decision -> decision.is(DecisionKind.BACKUP) && !decision.at().isBefore(started))
        .filter(decision -> decision.outcome() == Decision.Outcome.FAILED)
        .findFirst()
        .ifPresent(
            failed -> {
              throw new CommandException(failed.reason());
            });
  }
}
