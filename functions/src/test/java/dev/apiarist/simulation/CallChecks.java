package dev.apiarist.simulation;

import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Node;
import dev.apiarist.store.Decision;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Checks the calls that cannot be undone, just before they take effect. An unsafe one seldom does
 * harm, because that needs a second fault. {@link VolumeDrivers} checks those that concern volumes.
 */
final class CallChecks {
  /** Nodes that go Down within this time surely count as one outage. */
  private static final int SAME_OUTAGE = 300;

  private static final int OUTAGE_LASTS = 3600;

  /** When the controller last listed the nodes. */
  long nodesReadAt;

  private final World world;
  private final Set<String> chosen = new HashSet<>();

  CallChecks(World world) {
    this.world = world;
  }

  /** A manager that works is demoted only while all others work too. */
  void demoting(Machine machine) {
    if (!machine.isRaftMember() || !machine.isUp(world.now)) {
      return;
    }
    List<Machine> dead = deadMembers();
    world.violations.arm(Invariant.UNSAFE_CALL);
    if (!dead.isEmpty()) {
      report(
          "demotion",
          machine + " is demoted beside the dead " + dead,
          Excuse.JUST_CHANGED.when(
              areUnnoticed(dead)
                  || machine.is(Node.State.DOWN)
                  || world.isUnseen(machine.revivedAt)));
    }
  }

  /** The quorum must hold even if the new member never takes part. */
  void joining(Machine machine) {
    List<Machine> dead = deadMembers();
    long members = world.machines.stream().filter(Machine::isRaftMember).count();
    if (!machine.isRaftMember() && !dead.isEmpty() && members - dead.size() <= (members + 1) / 2) {
      report(
          "join",
          machine + " joins beside the dead " + dead,
          Excuse.JUST_CHANGED.when(areUnnoticed(dead)));
    }
  }

  private List<Machine> deadMembers() {
    return world.machines.stream().filter(it -> it.isRaftMember() && !it.isUp(world.now)).toList();
  }

  private boolean areUnnoticed(List<Machine> dead) {
    return dead.stream()
        .allMatch(
            it ->
                it.heardAt + Heartbeats.UNREACHABLE_AFTER > nodesReadAt
                    || it.node.orElseThrow().reachable);
  }

  /** An upgrade or a scale-down takes a dead node first, which is no repair. */
  void recorded(Decision decision) {
    if (decision.reason().startsWith("it is chosen")) {
      chosen.add(decision.subject().name());
    }
  }

  /** The controller terminates an instance that is in service. */
  void terminating(Machine machine) {
    if (machine.isOff || machine.node.isEmpty() || !machine.isInService()) {
      return;
    }
    if (machine.is(Node.State.DOWN)) {
      checkRepair(machine);
    } else if (machine.isUp(world.now) && machine.is(Node.Availability.ACTIVE)) {
      report(
          "termination",
          machine + " is terminated while its node is active",
          Excuse.JUST_CHANGED.when(
              machine.chosenAt > nodesReadAt || world.isUnseen(machine.revivedAt)),
          Excuse.GROUP_DELETED.when(machine.pool.isDeleted));
    }
  }

  /** If over a fifth of the nodes fail together, their instances are not the cause. */
  private void checkRepair(Machine machine) {
    List<Machine> nodes =
        world.machines.stream().filter(it -> it.isOwn() && it.node.isPresent()).toList();
    List<Machine> failed =
        nodes.stream()
            .filter(it -> it.isInService() && it.is(Node.State.DOWN))
            .filter(it -> Math.abs(it.downSince - machine.downSince) < SAME_OUTAGE)
            .toList();
    if (failed.size() > 1
        && 5 * failed.size() > nodes.size()
        && world.now < machine.downSince + OUTAGE_LASTS
        && !chosen.contains(machine.id().value())
        && !machine.node.orElseThrow().nodeLabels.containsKey(LabelKeys.REMOVAL)) {
      report(
          "repair",
          machine + " is replaced while " + failed + " are Down",
          Excuse.INTERRUPTED.when(machine.cause() == Machine.Cause.SPOT),
          Excuse.GROUP_DELETED.when(machine.pool.isDeleted));
    }
  }

  private void report(String call, String what, Excuse.Claim... excuses) {
    world.violations.report(Invariant.UNSAFE_CALL, call, what, excuses);
  }
}
