package dev.apiarist.cli.stack;

import dev.apiarist.cli.access.MinorVersion;
import dev.apiarist.cli.stack.plan.ClusterQuestions;
import dev.apiarist.request.ScalingPolicy.ServiceDefaults;
import java.util.Optional;

/** What Apiarist knows about a swarm, and the swarm does not. */
interface ClusterFacts extends ClusterQuestions {
  /** Returns the settings for services, with the keys of the labels for their bounds. */
  ServiceDefaults scaling();

  /** Whether a node is known to be on its way. */
  boolean isNodeLaunching();

  /** Returns the version of the functions; empty if it is unknown, or the swarm has none. */
  Optional<MinorVersion> version();
}
