package dev.apiarist.cli.maintain;

import dev.apiarist.aws.AwsClients;
import dev.apiarist.bootstrap.SwarmJoiner;
import dev.apiarist.cli.access.Advice;
import dev.apiarist.cli.access.Cluster;
import dev.apiarist.cli.access.ClusterOptions;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.Prompt;
import dev.apiarist.cli.access.Terminal;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.port.BackupStore;
import dev.apiarist.cluster.port.BackupStore.Backup;
import dev.apiarist.controller.recovery.SurvivorOrder;
import dev.apiarist.node.AbsentWorkers;
import dev.apiarist.pass.FormerManagers;
import dev.apiarist.store.Decision;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.Journal;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Restores a swarm that has lost all managers, or its quorum. */
@Command(
    name = "restore",
    header = "Restore a swarm that has lost all or most managers.",
    description = {
      "Restores the swarm's services, networks, secrets and configs from a backup."
          + " It first lists the changes that the backup lacks, and asks at a terminal if there are any. It then waits for the workers.",
      "The command refuses to run while any instance may still have the swarm's"
          + " state. If a manager is left, use `--from-survivor`. You can run the command again at any time.",
      "See docs/runbook.md#all-managers-are-lost."
    })
public final class RestoreCommand implements Callable<Integer> {
  private static final Duration TIMEOUT = Duration.ofMinutes(15);
  private static final Duration PAUSE = Duration.ofSeconds(2);
  private static final int DECISIONS = 1000;

  @Mixin private ClusterOptions.RequiredName options = new ClusterOptions.RequiredName();

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "BACKUP",
      description =
          "The name of a backup (default: the newest). If it is unknown, the command only lists the backups.")
  private String name = "";

  @Option(
      names = "--lost",
      split = ",",
      paramLabel = "INSTANCE",
      description =
          "Declare that these managers will never run again. Use this option if EC2"
              + " cannot describe them because their Availability Zone is disrupted. Write"
              + " `existing` to name all managers that Apiarist did not launch.")
  private List<String> lost = List.of();

  @Option(
      names = "--from-survivor",
      description =
          "Recover from the last manager that runs, instead of a backup. All others must be stopped or terminated, or `--lost` if EC2 cannot describe them.")
  private boolean fromSurvivor;

  @Option(names = "--dry-run", description = "Only show what would happen.")
  private boolean isDryRun;

  @Option(names = "--yes", description = "Do not ask for confirmation.")
  private boolean isConfirmed;

  @Override
  public Integer call() {
    if (fromSurvivor && !name.isEmpty()) {
      throw new CommandException("--from-survivor uses no backup: leave out " + name);
    }
    run(options.unambiguousCluster());
    return 0;
  }

  /** Runs the command for a cluster that is already chosen. */
  public void run(Cluster cluster) {
    LostManagers managers = LostManagers.of(cluster);
    if (fromSurvivor) {
      useSurvivor(cluster, managers);
    } else {
      useBackup(cluster, managers);
    }
  }

  private void useSurvivor(Cluster cluster, LostManagers managers) {
    var _ = managers.group(); // refuses an unknown cluster
    Advice.out()
        .println(
            "If the swarm has no leader, one manager will go on alone, and the others are terminated and replaced. Changes that had not reached it are lost, and its own tasks restart.");
    if (!isDryRun && !isConfirmed) {
      Advice.out().println("In a script, pass --yes.");
      Prompt.standard().requireName(cluster.name(), "recover from its last manager");
    }
    new SurvivorWait(managers.leases(), InstantSource.system(), RestoreCommand::pause, Advice.out())
        .run(new SurvivorOrder(UUID.randomUUID().toString(), lost, isDryRun));
    if (!isDryRun) {
      awaitWorkers(cluster, managers.workers(), _ -> {});
    }
  }

  private void useBackup(Cluster cluster, LostManagers managers) {
    List<Backup> backups = cluster.aws().backups().list(BackupStore.bucket(managers.group()));
    Backup named = choose(backups, name); // lists the backups for an unknown name
    Backup backup =
        isDryRun ? named : choose(backups, managers.backupToRestore(name, managers.memory()));
    checkManagers(managers);
    Journal journal = cluster.aws().journal(cluster.names().table());
    LaterChanges changes = LaterChanges.read(journal, backup, managers.workers());
    Advice.out().println("The backup " + backup.name() + " is from " + backup.createdAt() + ".");
    changes.describe().forEach(Advice.out()::println);
    KnownManagers known = KnownManagers.read(managers, changes.olderWorkers(), backups);
    List<String> warnings = known.warnings(backup, changes.olderWorkers());
    warnings.forEach(Advice.out()::println);
    changes.staleKeys(Instant.now()).ifPresent(Advice.out()::println);
    if (isDryRun) {
      return;
    }
    if ((changes.exist() || !warnings.isEmpty()) && !isConfirmed) {
      Prompt.standard().confirm("Restore this backup?", Terminal.isAttached());
      checkManagers(managers);
    }
    // The operator may have terminated some while the question was open.
    Workers workers = managers.workers();
    Instant start = Instant.now();

    restoreManager(managers, backup, known);
    AbsentWorkers absent = new AbsentWorkers(managers.memory());
    Consumer<InstanceId> noteAbsent = it -> absent.add(it, known.of(it));
    // Now too, because the wait may be interrupted. The controller forgets each worker that is
    // Ready.
    changes.olderWorkers().instances().forEach(it -> noteAbsent.accept(it.id()));
    printNextSteps(journal.recent(DECISIONS, start), changes);
    awaitWorkers(cluster, workers, noteAbsent);
  }

  /** A dry run is also useful while the swarm works. */
  private void checkManagers(LostManagers managers) {
    try {
      managers.requireNone(managers.memory().subjects(SwarmJoiner.RESTORE), lost);
    } catch (CommandException refused) {
      if (!isDryRun) {
        throw refused;
      }
      Advice.out()
          .println("warning: a restore would be refused now, because " + refused.getMessage());
    }
  }

  private static void restoreManager(LostManagers managers, Backup backup, KnownManagers known) {
    managers.launchInAllSubnets();
    Restore restore = new Restore(managers, managers.leases(), backup, known, Advice.out());
    Instant end = Instant.now().plus(TIMEOUT);
    while (!restore.step(Instant.now())) {
      if (Instant.now().isAfter(end)) {
        throw new CommandException("the swarm was not restored within 15 minutes: try again");
      }
      pause();
    }
  }

  private static void printNextSteps(List<Decision> decisions, LaterChanges changes) {
    decisions.stream()
        .filter(it -> it.is(DecisionKind.RESTORE))
        .forEach(it -> Advice.out().println(it.subject().name() + ": " + it.reason()));
    List<String> stacks = new ArrayList<>(changes.stacks());
    changes.doubt().ifPresent(_ -> stacks.add("any that you have changed since the backup"));
    if (!stacks.isEmpty()) {
      Advice.out()
          .println(
              "Deploy these stacks again when the workers are back: " + String.join(", ", stacks));
      Advice.out()
          .println(
              "Use ./apiarist stack deploy --no-rollback -c FILE STACK, because their restored releases may no longer work. After \"Address already in use\", deploy once more.");
    }
  }

  private static void awaitWorkers(
      Cluster cluster, Workers workers, Consumer<InstanceId> onAbsent) {
    new WorkerReturn(cluster::status, InstantSource.system(), Terminal::pause, Advice.out())
        .await(workers, onAbsent);
  }

  private static void pause() {
    AwsClients.sleep(PAUSE);
  }

  static Backup choose(List<Backup> backups, String name) {
    return backups.reversed().stream()
        .filter(backup -> name.isEmpty() || backup.name().equals(name))
        .findFirst()
        .orElseThrow(
            () ->
                new CommandException(
                    backups.isEmpty()
                        ? "there is no backup. " + FormerManagers.ADVICE
                        : "there is no backup %s. These exist:\n  %s"
                            .formatted(
                                name,
                                String.join("\n  ", backups.stream().map(Backup::name).toList()))));
  }
}
