package dev.apiarist.cluster;

import java.util.Optional;

/**
 * What Swarm keeps about the last write of a service.
 *
 * @param previous empty for a new service, and after Swarm's automatic rollback (moby/swarmkit
 *     {@code manager/orchestrator/update/updater.go}: {@code rollbackUpdate})
 * @param isRollback whether Swarm's update status is that of a rollback. The next write resets it
 */
public record SpecHistory(Spec current, Optional<Spec> previous, boolean isRollback) {
  /**
   * What a service runs.
   *
   * @param hash covers the tasks and ports, but nothing that the controller writes: replicas, the
   *     service's labels, constraints and forced updates
   */
  public record Spec(String image, String hash) {}
}
