package dev.apiarist.cli.maintain;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.group.Instance;
import dev.apiarist.cluster.port.BackupStore.Backup;
import dev.apiarist.cluster.port.InstanceDescriptions;
import dev.apiarist.node.AbsentWorkers;
import dev.apiarist.pass.ManagerDirectory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The addresses at which workers look for a restored manager. A worker keeps only those of its last
 * managers (moby/swarmkit {@code agent/agent.go}, {@code handleSessionMessage}).
 *
 * @param addresses by worker; none if they are unknown
 * @param subnets by address, as far as they are known
 * @param backups all backups, the oldest first
 * @param hasSpareAddress whether a new manager can have an address beside its own and the backup's
 */
record KnownManagers(
    Map<InstanceId, List<String>> addresses,
    Map<String, String> subnets,
    List<Backup> backups,
    boolean hasSpareAddress) {
  /** These have two addresses: https://docs.aws.amazon.com/ec2/latest/instancetypes/gp.html */
  private static final String SMALLEST_TYPES = ".*\\.(nano|micro)";

  static KnownManagers read(LostManagers managers, Workers workers, List<Backup> backups) {
    Map<InstanceId, String> last = ManagerDirectory.lastKnownByInstance(managers.parameters());
    AbsentWorkers absent = new AbsentWorkers(managers.memory());
    Map<InstanceId, List<String>> addresses = new HashMap<>();
    for (Instance worker : workers.instances()) {
      addresses.put(worker.id(), absent.managersOf(worker.id()).orElse(List.copyOf(last.values())));
    }
    Map<String, String> subnets =
        subnetsByAddress(managers, last, subnetsByZone(managers, workers, backups));
    backups.forEach(it -> subnets.put(it.address(), it.subnet()));
    boolean hasSpareAddress =
        managers.group().instanceTypes().stream().noneMatch(it -> it.matches(SMALLEST_TYPES));
    return new KnownManagers(addresses, subnets, backups, hasSpareAddress);
  }

  /**
   * Returns the managers' subnet in each zone. New managers show it, and so does a worker in the
   * subnet of a backup.
   */
  private static Map<String, String> subnetsByZone(
      LostManagers managers, Workers workers, List<Backup> backups) {
    List<String> used = backups.stream().map(Backup::subnet).toList();
    List<Instance> instances =
        new ArrayList<>(workers.only(it -> used.contains(it.network().subnet())).instances());
    instances.addAll(
        InstanceDescriptions.read(managers.instances(), managers.group().members())
            .found()
            .values());
    Map<String, String> subnets = new HashMap<>();
    instances.stream()
        .filter(it -> !it.isTerminating() && !it.network().subnet().isEmpty())
        .forEach(it -> subnets.put(it.zone(), it.network().subnet()));
    return subnets;
  }

  /** Returns the subnet of each last manager. EC2 shows only the zone of a terminated instance. */
  private static Map<String, String> subnetsByAddress(
      LostManagers managers, Map<InstanceId, String> last, Map<String, String> byZone) {
    Map<String, String> subnets = new HashMap<>();
    last.forEach(
        (manager, address) ->
            zone(managers, manager).map(byZone::get).ifPresent(it -> subnets.put(address, it)));
    return subnets;
  }

  private static Optional<String> zone(LostManagers managers, InstanceId manager) {
    try {
      return Optional.ofNullable(managers.instances().describe(List.of(manager)).get(manager))
          .map(Instance::zone);
    } catch (DependencyException _) {
      return Optional.empty(); // its zone may be disrupted
    }
  }

  List<String> of(InstanceId worker) {
    return addresses.getOrDefault(worker, List.of());
  }

  /** Returns the addresses that would let further workers find a manager that has these. */
  List<String> missing(List<String> present) {
    return addresses.values().stream()
        .filter(it -> Collections.disjoint(it, present))
        .flatMap(List::stream)
        .distinct()
        .toList();
  }

  /** Whether the manager that restores a backup can have this address, or that is unknown. */
  boolean mayFit(String address, Backup backup) {
    return hasRoomFor(address, backup)
        && subnets.getOrDefault(address, backup.subnet()).equals(backup.subnet());
  }

  /** Says which workers may not find the manager that restores a backup. */
  List<String> warnings(Backup backup, Workers workers) {
    Workers atRisk =
        workers.only(worker -> of(worker.id()).stream().noneMatch(it -> surelyFits(it, backup)));
    if (atRisk.isEmpty()) {
      return List.of();
    }
    Workers lost = atRisk.only(it -> cannotFind(it.id(), backup));
    Workers uncertain = atRisk.only(it -> !cannotFind(it.id(), backup));
    List<String> lines = new ArrayList<>();
    if (!lost.isEmpty()) {
      lines.add("warning: these workers cannot return, because " + whyNoReturn(backup) + ":");
      lines.add(lost.describe());
    }
    if (!uncertain.isEmpty()) {
      lines.add(
          "warning: these workers return only if one of their last managers was in %s, the backup's subnet, which is unknown:"
              .formatted(backup.subnet()));
      lines.add(uncertain.describe());
    }
    lines.add(
        "Apiarist replaces a worker that stays away like any Down node, and until then its services may run twice. Save its local volumes first.");
    newerBackup(backup, atRisk)
        .ifPresent(it -> lines.add("They know the manager of the newer backup " + it.name() + "."));
    return lines;
  }

  private boolean surelyFits(String address, Backup backup) {
    return hasRoomFor(address, backup) && backup.subnet().equals(subnets.get(address));
  }

  private boolean hasRoomFor(String address, Backup backup) {
    return hasSpareAddress || address.equals(backup.address());
  }

  private String whyNoReturn(Backup backup) {
    return hasSpareAddress
        ? "none of their last managers was in %s, the backup's subnet".formatted(backup.subnet())
        : "they have forgotten the backup's manager, and managers.instanceType is too small for a further address";
  }

  private boolean cannotFind(InstanceId worker, Backup backup) {
    return !of(worker).isEmpty() && of(worker).stream().noneMatch(it -> mayFit(it, backup));
  }

  /** Returns the first later backup whose manager these workers know. */
  private Optional<Backup> newerBackup(Backup backup, Workers workers) {
    return backups.stream()
        .filter(it -> it.createdAt().isAfter(backup.createdAt()))
        .filter(newer -> workers.only(it -> !of(it.id()).contains(newer.address())).isEmpty())
        .findFirst();
  }
}
