package dev.apiarist.fake.scenario;

import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.port.SwarmClient;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The swarm of one scenario: a drained manager and the active {@link #WORKERS}. */
public interface Stage extends AutoCloseable {
  List<Worker> WORKERS =
      List.of(new Worker("a", "east", 2), new Worker("b", "west", 0), new Worker("c", "west", 0));

  /** A worker, with an amount of the generic resource {@code GPU}. */
  record Worker(String name, String zone, int gpus) {
    public Map<String, String> engineLabels() {
      return Map.of("name", name, "zone", zone);
    }
  }

  SwarmClient client();

  /** Creates a service, or replaces the specification of the one with this name. */
  ServiceId deploy(App app);

  /** Does what {@code docker service scale} does. */
  void scale(ServiceId service, int replicas);

  /** Does what {@code docker service rollback} does. */
  void rollBack(ServiceId service);

  /** Lets the manager become the leader anew, and waits until the workers are Ready again. */
  void electLeader();

  /** Returns the IDs of the tasks whose containers run, as the workers know them. */
  Set<String> containers(ServiceId service);

  /** Returns the IDs of the tasks whose containers have ever started. */
  Set<String> started(ServiceId service);

  /** Returns how many signals each stopping container has got: see {@link App#countsSignals}. */
  List<Integer> stopSignals(ServiceId service);

  Instant now();

  /** How long a scenario waits for a state. A simulated clock gives the same time in each run. */
  default Duration patience() {
    return Duration.ofSeconds(45);
  }

  /** Lets at least this time pass. */
  void pass(Duration time);

  /** Removes the scenario's services. */
  @Override
  void close();
}
