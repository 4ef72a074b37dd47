package dev.apiarist.controller.load;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.load.LoadTarget;
import dev.apiarist.cluster.load.UseTarget;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.replicas.WakeThreshold;
import dev.apiarist.request.ScalingPolicy;
import dev.apiarist.request.ScalingRecord;
import java.util.List;
import java.util.Optional;

/** Gives nodes and routers the thresholds at which they wake the controller. */
record ThresholdPublisher(
    ClusterClients clients, ScalingPolicy.ServiceDefaults rules, ClusterState state) {
  /** Call it after decisions, because a router's threshold depends on the replicas. */
  void publishToRouters(List<Service> decided) {
    RouterThresholds routers = new RouterThresholds(state);
    for (Service service : decided) {
      Optional<LoadTarget> target = ServiceLoads.requestsOf(service);
      if (target.isPresent()) {
        ScalingRecord decision = ScalingRecord.of(service, state.memory());
        double capacity = target.get().perTask() * decision.replicas();
        threshold(service, decision)
            .ifPresentOrElse(
                it -> routers.publish(service, capacity, it), () -> routers.remove(service));
      }
    }
  }

  /** Routers keep counting the requests of a service that is held, and nothing decides for it. */
  void withdrawFromRouters(List<Service> notScaled) {
    RouterThresholds routers = new RouterThresholds(state);
    notScaled.stream().filter(it -> it.label("requests").isPresent()).forEach(routers::remove);
  }

  /** Does nothing unless this pass has read the reports, which show what the nodes know. */
  void publishToNodes(List<Service> scaled) {
    if (state.loadWatches().isEmpty()) {
      return;
    }
    NodeThresholds nodes = new NodeThresholds(clients, state);
    for (Service service : scaled) {
      Optional<UseTarget> target = rules.labelsOf(service).cpuTarget();
      if (target.isPresent()) {
        threshold(service, ScalingRecord.of(service, state.memory()))
            .ifPresent(it -> nodes.add(service, target.get(), it));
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
