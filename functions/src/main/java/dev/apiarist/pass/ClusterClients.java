package dev.apiarist.pass;

import dev.apiarist.cluster.BlockVolumes;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.port.AutoScalingGroups;
import dev.apiarist.cluster.port.BackupStore;
import dev.apiarist.cluster.port.Instances;
import dev.apiarist.cluster.port.LoadSources;
import dev.apiarist.cluster.port.NodeDisks;
import dev.apiarist.cluster.port.ParameterStore;
import dev.apiarist.cluster.port.SwarmClient;
import dev.apiarist.cluster.use.UsageReports;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.Journal;
import dev.apiarist.store.JournalWriter;
import dev.apiarist.store.LeaseStore;
import dev.apiarist.store.Locks;
import dev.apiarist.store.Subject;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;

/**
 * The external services that Apiarist uses. A class that needs only a few of them takes these
 * instead.
 *
 * @param volumes empty unless {@code storage.volumes} is set
 * @param usage empty if the nodes do not measure their use
 */
public record ClusterClients(
    AutoScalingGroups groups,
    Instances instances,
    NodeDisks disks,
    Optional<BlockVolumes> volumes,
    Optional<UsageReports> usage,
    LoadSources loadSources,
    SwarmClient.Factory managers,
    ParameterStore parameters,
    BackupStore backups,
    Journal journal,
    LeaseStore leases,
    Locks locks,
    InstantSource clock,
    JournalWriter.Factory journals) {

  public JournalWriter journalWriter(DecisionKind kind) {
    return journals.writer(kind);
  }

  public ManagerDirectory directory() {
    return new ManagerDirectory(this);
  }

  public UsageStore usageStore() {
    return new UsageStore(usage, leases, clock);
  }

  public GroupCapacity capacity() {
    return new GroupCapacity(this);
  }

  public ControllerMemory memory() {
    return new ControllerMemory(leases, now());
  }

  public ManagerChange managerChange() {
    return new ManagerChange(leases, clock);
  }

  /** Connects to the swarm as {@link ManagerDirectory#open}. */
  public SwarmClient swarm() {
    return directory().open().api();
  }

  /** Terminates an instance through its termination hook, and records why. */
  public void terminate(InstanceId instance, String why, Map<String, ?> inputs) {
    journalWriter(DecisionKind.CONTROLLER).record(Subject.of(instance), Outcome.DONE, why, inputs);
    groups.terminate(instance);
  }

  public Instant now() {
    return clock.instant();
  }
}
