package dev.apiarist.cli.stack.plan;

import dev.apiarist.cluster.group.KeptDisk;
import dev.apiarist.cluster.load.LoadPermissions;
import java.util.List;
import java.util.Optional;

/**
 * What a plan asks AWS about the cluster. Each question costs a call, so it is asked only at need.
 */
public interface ClusterQuestions {
  /** Returns the disks that outlive their nodes; empty if they cannot be listed. */
  Optional<List<KeptDisk>> keptDisks();

  /** Whether the cluster's load balancer is known to have a certificate. */
  boolean hasCertificate();

  /** Returns the queues and metrics that the controller may read; empty if they are unknown. */
  Optional<LoadPermissions> loadPermissions();
}
