package dev.apiarist.controller.load;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.load.ScalingLabels;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.replicas.WakeThreshold;
import dev.apiarist.request.ScalingPolicy;
import dev.apiarist.request.ScalingRecord;
import dev.apiarist.store.Subject;
import java.util.List;
import java.util.Optional;

/**
 * What nodes and routers watch for the controller between its decisions: it gives them thresholds,
 * and they report the services whose load has risen above these.
 */
record LoadRises(ClusterClients clients, ScalingPolicy.ServiceDefaults rules, ClusterState state) {
  /** Whether this pass answers a wake, and has new figures of a service. */
  boolean include(Service service) {
    return !state.loadWakes().isEmpty()
        && (hasWokenFor(service) || !NodeThresholds.withRise(state, service).isEmpty());
  }

  /** Whether a rise of this service is a cause of the pass. */
  boolean hasWokenFor(Service service) {
    return !state.loadWakes().isEmpty()
        && (state.loadWakes().has(Subject.of(service))
            || NodeThresholds.hasWokenFor(state, service));
  }

  /** Follows each decision, because a router's threshold depends on the replicas. */
  void tellRouters(Service service, ScalingRecord decision) {
    RouterThresholds.publish(state, service, decision.replicas(), threshold(service, decision));
  }

  /** Does nothing unless this pass has read the reports, which show what the nodes know. */
  void tellNodes(List<Service> scaled) {
    if (state.loadWatches().isEmpty()) {
      return;
    }
    NodeThresholds nodes = new NodeThresholds(clients, state);
    for (Service service : scaled) {
      ScalingLabels labels = rules.labelsOf(service);
      Optional<WakeThreshold> threshold =
          threshold(service, ScalingRecord.of(service, state.memory()));
      if (labels.cpuTarget().isPresent() && threshold.isPresent()) {
        nodes.add(service, labels.cpuTarget().get(), threshold.get());
      }
    }
    nodes.publish();
  }

  /** Empty while a wake could add no replica. */
  private Optional<WakeThreshold> threshold(Service service, ScalingRecord decision) {
    boolean canGrow =
        decision.replicas() > 0
            && decision.replicas() < ScalingPolicy.ofService(service, rules).max()
            && decision.replicas() >= decision.needed()
            && !service.isUpdating();
    return canGrow ? Optional.of(decision.wakeThreshold()) : Optional.empty();
  }
}
