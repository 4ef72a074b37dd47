package dev.apiarist.cli.maintain;

import dev.apiarist.bootstrap.SwarmJoiner;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.group.Instance;
import dev.apiarist.cluster.port.BackupStore.Backup;
import dev.apiarist.cluster.port.InstanceDescriptions;
import dev.apiarist.pass.PendingLifecycleAction;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.LeaseStore;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Restores a swarm on one new manager. The manager gets the address of the manager in the backup,
 * and {@code enroll} tells it to load the backup. EC2 assigns an address only once, so two machines
 * never restore the same swarm.
 *
 * <p>If the workers have forgotten that address, the manager also gets one of their last managers.
 */
final class Restore {
  /** A new manager's bootstrap stops trying to join after some minutes. */
  private static final Duration TRYING = Duration.ofMinutes(8);

  /** A manager that is terminating keeps its address for a while. */
  private static final Duration ADDRESS_TIMEOUT = Duration.ofMinutes(2);

  private final LostManagers managers;
  private final LeaseStore leases;
  private final Backup backup;
  private final KnownManagers known;
  private final PrintStream out;
  private final Map<InstanceId, Instant> firstAttempts = new HashMap<>();
  private String lastMessage = "";
  private boolean hasBegun;

  Restore(
      LostManagers managers,
      LeaseStore leases,
      Backup backup,
      KnownManagers known,
      PrintStream out) {
    this.managers = managers;
    this.leases = leases;
    this.backup = backup;
    this.known = known;
    this.out = out;
  }

  /**
   * Takes the next step.
   *
   * @return whether the restored manager is in service
   */
  boolean step(Instant now) {
    List<Group.Member> members = managers.group().members();
    Map<InstanceId, Instance> instances =
        InstanceDescriptions.read(managers.instances(), members).found();
    ControllerMemory memory = new ControllerMemory(leases, now);
    if (isRestored(members, instances)) {
      out.println(result());
      return true;
    }
    if (!hasBegun) {
      hasBegun = true;
      out.println("restoring " + backup.name());
      out.println("If you interrupt this command, run it again to go on.");
    }
    List<Instance> launching =
        members.stream()
            .filter(Group.Member::isLaunching)
            .flatMap(member -> Optional.ofNullable(instances.get(member.instance())).stream())
            .filter(instance -> instance.isRunning() || instance.isTerminating())
            .filter(instance -> !replace(instance, memory, now))
            .toList();
    launching.stream()
        .filter(instance -> instance.network().subnet().equals(backup.subnet()))
        .min(Comparator.comparing(instance -> !hasAddress(instance)))
        .ifPresentOrElse(instance -> order(instance, memory, now), () -> relaunch(launching));
    return false;
  }

  private boolean isRestored(List<Group.Member> members, Map<InstanceId, Instance> instances) {
    return instances.values().stream()
        .anyMatch(it -> hasAddress(it) && !it.isTerminating() && isInService(members, it));
  }

  private String result() {
    String done =
        hasBegun ? "The swarm is restored on one manager." : "The swarm is restored already.";
    if (managers.group().desired() <= 1) {
      return done;
    }
    return done
        + " The other managers join now, and then replace the restored one unless it runs replicas.";
  }

  /** Launches new managers in the subnet of the backup's manager, if all others have none there. */
  private void relaunch(List<Instance> launching) {
    Group group = managers.group();
    if (launching.size() < group.desired()) {
      say("waiting for new managers. Start or terminate any that you have stopped");
      return;
    }
    say(
        "launching a new manager in "
            + backup.subnet()
            + ", the subnet of the old manager's address");
    managers.groups().launchOnlyIn(group.name(), Optional.of(backup.subnet()));
    launching.forEach(instance -> managers.abandon(instance.id()));
  }

  private boolean hasAddress(Instance instance) {
    return instance.network().addresses().contains(backup.address());
  }

  private static boolean isInService(List<Group.Member> members, Instance instance) {
    return members.stream()
        .anyMatch(member -> member.instance().equals(instance.id()) && member.isInService());
  }

  /** Replaces a new manager that will not join. */
  private boolean replace(Instance instance, ControllerMemory memory, Instant now) {
    Optional<String> fault = fault(instance, memory, now);
    if (fault.isPresent()) {
      say("replacing the new manager %s, because it %s".formatted(instance.id(), fault.get()));
      managers.abandon(instance.id());
    }
    return fault.isPresent();
  }

  private Optional<String> fault(Instance instance, ControllerMemory memory, Instant now) {
    if (instance.isTerminating()) {
      return Optional.of("is " + instance.state());
    }
    Optional<String> failure =
        memory.get(PendingLifecycleAction.BOOTSTRAP_FAILED, instance.id().value());
    if (failure.isEmpty()
        && !hasAddress(instance)
        && instance.launchedAt().plus(TRYING).isBefore(now)) {
      return Optional.of("has waited for the swarm for too long");
    }
    return failure.map("failed: "::concat);
  }

  private void order(Instance instance, ControllerMemory memory, Instant now) {
    Optional<String> refusal =
        hasAddress(instance) ? Optional.empty() : assign(instance, backup.address());
    if (refusal.isPresent()) {
      say("waiting for the old manager's address: " + refusal.get());
      return;
    }
    managers.launchInAllSubnets();
    if (!memory.has(SwarmJoiner.RESTORE, instance.id().value())
        && assignKnownAddress(instance, now)) {
      return;
    }
    memory.put(SwarmJoiner.RESTORE, instance.id().value(), backup.name());
    say("the new manager " + instance.id() + " restores the swarm");
  }

  /**
   * Assigns an address that the workers know. EC2 refuses one that is in use or in another subnet,
   * and a third one for the smallest instance types.
   *
   * @return whether the order must wait. The manager configures only the addresses that EC2 shows
   *     at its order
   */
  private boolean assignKnownAddress(Instance instance, Instant now) {
    List<String> present = new ArrayList<>(instance.network().addresses());
    present.add(backup.address());
    List<String> missing = known.missing(present);
    if (missing.isEmpty()) {
      return false;
    }
    Instant end = firstAttempts.computeIfAbsent(instance.id(), _ -> now).plus(ADDRESS_TIMEOUT);
    List<String> refusals = new ArrayList<>();
    for (String address : missing) {
      Optional<String> refusal = assign(instance, address);
      if (refusal.isEmpty()) {
        return true;
      }
      if (known.mayFit(address, backup)) {
        refusals.add(refusal.get());
      }
    }
    if (!refusals.isEmpty() && now.isBefore(end)) {
      say("waiting up to two minutes for an address that the workers know: " + refusals.getFirst());
      return true;
    }
    say("warning: EC2 assigns none of %s, where workers look for a manager".formatted(missing));
    return false;
  }

  /** Returns why EC2 has refused the address. */
  private Optional<String> assign(Instance instance, String address) {
    try {
      managers.instances().assignAddress(instance.network(), address);
      return Optional.empty();
    } catch (DependencyException refused) {
      if (refused.code() != ErrorCode.REFUSED) {
        throw refused;
      }
      return Optional.of(refused.reason());
    }
  }

  private void say(String message) {
    if (!message.equals(lastMessage)) {
      lastMessage = message;
      out.println(message);
    }
  }
}
