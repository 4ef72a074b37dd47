package dev.apiarist.bootstrap;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.port.BackupStore;
import dev.apiarist.cluster.port.BackupStore.Backup;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.ManagerDirectory.SwarmView;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.LeaseKeys;
import dev.apiarist.store.LeaseStore;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Decides when a manager backs up the swarm's state. The leader does it only if it is the only
 * manager. A backup pauses the engine for some ten milliseconds. That is safe with any number of
 * managers, because the others elect a new leader only after ten seconds.
 *
 * <p>Backups begin with the swarm's first service, or when an operator requests one. Until then the
 * bucket stays empty, so that CloudFormation can delete it if the first deployment fails.
 */
public record BackupScheduler(ClusterClients clients) {
  private static final Duration INTERVAL = Duration.ofHours(6);

  /** A backup that takes longer counts as failed. */
  public static final Duration LONGEST = Duration.ofMinutes(15);

  private static final Duration RETRY_AFTER_FAILURE = Duration.ofMinutes(10);
  private static final Duration REPORT_INTERVAL = Duration.ofDays(1);
  private static final Duration RETRY = Duration.ofSeconds(30);

  /** Begins the owner of the lease while a backup runs or waits for its next attempt. */
  private static final String UNFINISHED = "unfinished-";

  /** Makes a backup due now, also for a swarm without services. */
  public static void request(LeaseStore leases, Instant now) {
    keepGoing(leases, now);
    leases.forget(LeaseKeys.BACKUP);
  }

  /** A swarm whose services were removed still has its secrets, configs and networks. */
  private static void keepGoing(LeaseStore leases, Instant now) {
    leases.renew(LeaseKeys.BACKUPS_BEGUN, "cluster", now, Duration.ofDays(365));
  }

  /** Ends the wait for the regular backup if the swarm has changed. */
  void lookForChanges() {
    Optional<String> holder = clients.leases().holder(LeaseKeys.BACKUP, clients.now());
    if (holder.isEmpty()) {
      return;
    }
    BackupChanges changes = changes();
    Optional<SwarmInventory> present = observe(clients.directory().open(), changes);
    if (!holder.get().startsWith(UNFINISHED) && present.filter(changes::needBackup).isPresent()) {
      clients.leases().release(LeaseKeys.BACKUP, holder.get());
    }
  }

  /** Empty if the swarm cannot be read, which must not prevent the regular backup. */
  private Optional<SwarmInventory> observe(SwarmView swarm, BackupChanges changes) {
    Optional<SwarmInventory> present = Optional.empty();
    try {
      present = Optional.of(SwarmInventory.read(swarm, clients.now()));
      if (changes.record(present.get()) || isDue()) {
        new LastPlacement(changes.memory()).save(swarm.api().state());
      }
    } catch (DependencyException failed) {
      changes
          .journal()
          .recordOnce(
              Subject.CLUSTER,
              Outcome.WAITING,
              "its changes cannot be read: " + failed.reason(),
              Map.of());
    }
    return present;
  }

  private BackupChanges changes() {
    return new BackupChanges(
        clients.memory(), clients.journalWriter(DecisionKind.BACKUP), clients.now());
  }

  private boolean claimUnfinished(Duration time) {
    return clients
        .leases()
        .renew(LeaseKeys.BACKUP, UNFINISHED + UUID.randomUUID(), clients.now(), time);
  }

  boolean isDue() {
    return clients.leases().claimedUntil(LeaseKeys.BACKUP, clients.now()).isEmpty();
  }

  /** Returns the URL for a backup, unless another manager makes it. */
  EnrollResponse begin(JoiningInstance instance) {
    Instant now = clients.now();
    SwarmView swarm = clients.directory().open();
    if (clients.leases().claimedUntil(LeaseKeys.BACKUPS_BEGUN, now).isEmpty()
        && swarm.api().services().isEmpty()) {
      return new EnrollResponse.Wait(RETRY, "the swarm has had no service yet");
    }
    List<Node> managers =
        swarm.nodes().stream()
            .filter(node -> node.manager().map(Node.ManagerStatus::reachable).orElse(false))
            .toList();
    Optional<Node> own =
        managers.stream()
            .filter(node -> node.isBoundTo(instance.id()))
            .filter(node -> managers.size() == 1 || !node.manager().orElseThrow().leader())
            .findFirst();
    BackupChanges changes = changes();
    Optional<SwarmInventory> present = observe(swarm, changes);
    if (own.isEmpty() || !claimUnfinished(LONGEST)) {
      return new EnrollResponse.Wait(RETRY, "another manager makes the backup");
    }
    keepGoing(clients.leases(), now);
    present.ifPresent(changes::save);
    String address = own.get().address();
    Backup backup = new Backup(clients.now(), instance.instance().network().subnet(), address);
    return new EnrollResponse.Text(
        clients.backups().uploadUrl(BackupStore.bucket(instance.group()), backup).toString());
  }

  /**
   * Ends a backup. A failure raises an alarm, and a manager tries again later.
   *
   * @param result {@code stored}, or why the backup failed
   */
  EnrollResponse end(JoiningInstance instance, String result) {
    boolean stored = result.equals("stored");
    // If the managers have changed meanwhile, the next backup is due already.
    if (!isDue()) {
      clients.leases().forget(LeaseKeys.BACKUP);
      if (stored) {
        clients.leases().claim(LeaseKeys.BACKUP, clients.now(), INTERVAL);
      } else {
        claimUnfinished(RETRY_AFTER_FAILURE);
      }
    }
    String reason = stored ? "it backed up the swarm's state" : "the backup failed: " + result;
    clients
        .journalWriter(DecisionKind.BACKUP)
        .record(
            Subject.of(instance.id()),
            stored ? Outcome.DONE : Outcome.FAILED,
            reason,
            instance.inputs());
    if (!stored) {
      clients
          .journals()
          .writer(DecisionKind.ALARM, REPORT_INTERVAL)
          .recordOnce(Subject.other("backup"), Outcome.FAILED, reason, instance.inputs());
    }
    return new EnrollResponse.Accepted();
  }
}
