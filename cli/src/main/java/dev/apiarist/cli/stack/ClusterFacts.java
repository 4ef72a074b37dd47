package dev.apiarist.cli.stack;

import dev.apiarist.cli.access.MinorVersion;
import dev.apiarist.cluster.group.KeptDisk;
import dev.apiarist.request.ScalingPolicy.ServiceDefaults;
import java.util.List;
import java.util.Optional;

/** What Apiarist knows about a swarm, and the swarm does not. */
interface ClusterFacts {
  /** Returns the settings for services, with the keys of the labels for their bounds. */
  ServiceDefaults scaling();

  /** Whether a node is known to be on its way. */
  boolean isNodeLaunching();

  /** Returns the version of the functions; empty if it is unknown, or the swarm has none. */
  Optional<MinorVersion> version();

  /** Returns the disks that outlive their nodes; empty if they cannot be listed. */
  Optional<List<KeptDisk>> keptDisks();

  /** Whether the cluster's load balancer is known to have a certificate. */
  boolean hasCertificate();
}
