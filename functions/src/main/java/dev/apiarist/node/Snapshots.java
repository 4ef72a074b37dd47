package dev.apiarist.node;

import dev.apiarist.cluster.SwarmState;
import dev.apiarist.settings.UsePolicy;
import dev.apiarist.snapshot.ClusterSnapshot;

/** Shows a request the cluster as plans see it. */
public interface Snapshots {
  UsePolicy usePolicy();

  /** Adds the groups, the settings and the controller's facts to a swarm that was just read. */
  ClusterSnapshot snapshotOf(SwarmState swarm);
}
