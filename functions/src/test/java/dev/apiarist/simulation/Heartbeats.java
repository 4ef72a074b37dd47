package dev.apiarist.simulation;

import dev.apiarist.cluster.Node;
import dev.apiarist.fake.FakeNode;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the managers learn about the machines, and when (moby/swarmkit {@code manager/dispatcher}).
 * Without a leader, nothing happens in the swarm.
 */
final class Heartbeats {
  static final int UNREACHABLE_AFTER = 5;
  private static final int DOWN_AFTER = 15;

  /** How long a node may take to register after it has joined, or with a new leader. */
  private static final int REGISTER_WITHIN = 30;

  private static final int ELECTION = 12;
  private static final int HANDOVER = 2;

  /** How often a leader was elected. The first manager needs no election. */
  int elections;

  private final World world;
  private @Nullable FakeNode leader;
  private long electionAt;

  Heartbeats(World world) {
    this.world = world;
  }

  boolean hasLeader() {
    return leader != null;
  }

  /** Whether enough managers would really run without these machines. */
  boolean hasQuorumWithout(Collection<Machine> lost) {
    int members = 0;
    int up = 0;
    for (Machine machine : world.machines.present) {
      if (machine.isRaftMember()) {
        members++;
        up += machine.isUp(world.now) && !lost.contains(machine) ? 1 : 0;
      }
    }
    return up > members / 2;
  }

  void join(Machine machine, FakeNode node) {
    node.described = false;
    world.swarm.put(node);
    world.swarm.state(node.id, Node.State.UNKNOWN);
    leader = node.leader ? node : leader;
    expect(machine, 2);
  }

  private void expect(Machine machine, int seconds) {
    machine.heardAt = world.now;
    machine.registersAt = world.now + seconds;
    machine.downAt = world.now + REGISTER_WITHIN;
  }

  void loseLeader(int seconds) {
    leader = null;
    electionAt = world.now + seconds;
    world.swarm.setLeaderless(true);
  }

  void step() {
    for (Machine machine : world.machines.present) {
      if (machine.node.isPresent()) {
        FakeNode node = machine.node.get();
        node.connected = machine.isUp(world.now);
        machine.heardAt = node.connected ? world.now : machine.heardAt;
        node.reachable = world.now - machine.heardAt < UNREACHABLE_AFTER;
      }
    }
    boolean hasQuorum = hasQuorumWithout(List.of());
    if (leader != null && !(leader.connected && hasQuorum)) {
      loseLeader(ELECTION);
    }
    if (leader == null && hasQuorum && world.now >= electionAt) {
      elect();
    }
    if (leader != null) {
      FakeNode before = leader;
      world.machines.present.forEach(this::watch);
      world.swarm.tick();
      if (!before.member) {
        loseLeader(HANDOVER);
      }
    }
  }

  private void elect() {
    List<Machine> candidates =
        world.machines.stream().filter(it -> it.isRaftMember() && it.isUp(world.now)).toList();
    Machine elected = candidates.get(world.jitter(world.now, candidates.size()));
    world.log("the leader is " + elected);
    elections++;
    leader = elected.node.orElseThrow();
    world.swarm.changeLeader(leader.id);
    world.machines.present.forEach(it -> expect(it, 1 + world.jitter(world.now + it.number, 8)));
  }

  private void watch(Machine machine) {
    if (machine.node.isEmpty()) {
      return;
    }
    FakeNode node = machine.node.get();
    if (node.connected) {
      machine.downAt = Math.max(machine.downAt, world.now + DOWN_AFTER);
      if (node.state != Node.State.READY && world.now >= machine.registersAt) {
        node.described = true;
        machine.revivedAt = node.state == Node.State.DOWN ? world.now : machine.revivedAt;
        world.swarm.state(node.id, Node.State.READY);
      }
    } else if (node.state != Node.State.DOWN && world.now >= machine.downAt) {
      world.log(machine + " is Down");
      world.workloads.on(machine).forEach(workload -> workload.disturbedAt = world.now);
      world.swarm.state(node.id, Node.State.DOWN);
      machine.downSince = world.now;
      machine.wasKeptForLong = false;
    } else if (node.state == Node.State.DOWN && !machine.wasKeptForLong) {
      long limit = machine.downSince + Node.TASK_HISTORY_LIMIT.toSeconds();
      machine.wasKeptForLong = world.now >= limit && world.workloads.pins(machine);
    }
  }
}
