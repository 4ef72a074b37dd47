package dev.apiarist.controller.recovery;

import static dev.apiarist.store.ControllerMemory.CLUSTER;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.port.ManagerEngine;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.Quorum;
import dev.apiarist.pass.SwarmKeySettings;
import dev.apiarist.store.ControllerMemory;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Makes the survivor the swarm's only manager. Docker restarts the survivor's own tasks, but no
 * others.
 *
 * <p>Workers try the addresses of the lost managers too, and Swarm gives them six heartbeats after
 * a leader's start. So the manager starts twice, the second time with longer heartbeats, as in
 * {@code restore.sh}. The lease for a change of managers keeps new ones out meanwhile.
 */
record SurvivorRestart(ClusterClients clients, ControllerMemory memory, Survivor survivor) {
  private static final Duration LONG_HEARTBEAT = Duration.ofSeconds(30);

  /** Returns why it cannot begin yet. */
  Optional<String> run() {
    Optional<String> otherChange = clients.managerChange().begin(survivor.instance());
    if (otherChange.isEmpty()) {
      memory.put(Survivor.SAVED, CLUSTER, survivor);
      try {
        start(Optional.empty());
        finish();
      } catch (DependencyException inDoubt) {
        // A start can report an error although the manager leads. The workers' time runs from then.
        finish();
      }
    }
    return otherChange;
  }

  /** Takes the steps that need a leader. After an interruption, others may have joined. */
  void finish() {
    ManagerEngine engine = engine();
    Duration original =
        memory
            .get(Survivor.SAVED, CLUSTER)
            .flatMap(Survivor::heartbeat)
            .orElseGet(engine::heartbeat);
    memory.put(Survivor.SAVED, CLUSTER, survivor.with(Optional.of(original)));
    boolean hasLease = clients.managerChange().begin(survivor.instance()).isEmpty();
    List<Node> nodes = nodes();
    try {
      if (original.compareTo(LONG_HEARTBEAT) < 0 && hasLease && Quorum.of(nodes).members() == 1) {
        engine.setHeartbeat(LONG_HEARTBEAT);
        start(Optional.of(original));
      } else {
        engine.setHeartbeat(original);
      }
    } finally {
      // Not earlier: until the second start, the workers' short time runs.
      clients.directory().followRecovery(nodes, memory);
    }
    end();
  }

  void end() {
    memory.forget(Survivor.SAVED, CLUSTER);
    clients.managerChange().end(survivor.instance());
  }

  private void start(Optional<Duration> heartbeat) {
    engine()
        .forceNewCluster(
            survivor.advertised(), SwarmKeySettings.lastKnown(memory).rotations(), heartbeat);
  }

  private List<Node> nodes() {
    return clients.managers().connect(List.of(survivor.address())).nodes();
  }

  private ManagerEngine engine() {
    return clients.managers().engine(survivor.address());
  }
}
