package dev.apiarist.controller.load;

import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.Service;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.store.Subject;
import java.util.List;

/**
 * The services for which a pass answers a wake: their load is above a node's or router's threshold.
 */
record RisenServices(ClusterState state) {
  /** Also counts the rises of nodes that only report. */
  boolean include(Service service) {
    return state.loadWakes().has(Subject.of(service)) || !nodesWithRise(service).isEmpty();
  }

  /** Whether a rise of this service is a cause of the pass. */
  boolean hasWokenFor(Service service) {
    return state.loadWakes().has(Subject.of(service))
        || nodesWithRise(service).stream().map(Subject::of).anyMatch(state.loadWakes()::has);
  }

  private List<InstanceId> nodesWithRise(Service service) {
    return state.loadWakes().isFromNode() ? NodeThresholds.withRise(state, service) : List.of();
  }
}
