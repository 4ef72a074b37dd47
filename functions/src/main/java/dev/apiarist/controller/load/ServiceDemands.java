package dev.apiarist.controller.load;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.load.ScalingLabels;
import dev.apiarist.cluster.load.UseTarget;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.replicas.ReplicaDemand;
import dev.apiarist.settings.Schedule;
import java.util.ArrayList;
import java.util.List;

/** Says how many tasks each label of a service asks for. */
record ServiceDemands(ClusterClients clients, ClusterState state, ServiceLoads loads) {
  List<ReplicaDemand> ofAllLabels(Service service, ScalingLabels labels) {
    return of(service, labels, labels.useTargets());
  }

  /** Leaves out memory, whose trials need one decision a minute. */
  List<ReplicaDemand> withoutMemory(Service service, ScalingLabels labels) {
    return of(service, labels, labels.cpuTarget().stream().toList());
  }

  /** Leaves out CPU, memory and requests, which sleep overrides. */
  List<ReplicaDemand> withoutTraffic(Service service, ScalingLabels labels) {
    List<ReplicaDemand> demands = new ArrayList<>(loads.withoutRequests(service));
    demands.addAll(ofSchedules(labels));
    return demands;
  }

  /**
   * Whether its tasks lack CPU or memory. Workers of a queue never count: they may take all that
   * they get.
   */
  boolean isOverloaded(Service service, ScalingLabels labels, List<ReplicaDemand> demands) {
    return !labels.has("queue")
        && !labels.has("metric")
        && (demands.stream().anyMatch(it -> it.kind() == ReplicaDemand.Kind.OVERLOADED)
            || use().isThrottled(service));
  }

  private UseDemand use() {
    return new UseDemand(clients.usage(), clients.clock(), state);
  }

  private List<ReplicaDemand> of(Service service, ScalingLabels labels, List<UseTarget> targets) {
    List<ReplicaDemand> demands = new ArrayList<>(loads.of(service));
    demands.addAll(ofSchedules(labels));
    for (UseTarget target : targets) {
      ReplicaDemand use = use().of(service, labels, target);
      // An idle task uses something too, which must not keep the last replica.
      boolean isIdle = labels.scalesToZero() && use.tasks() < 1;
      demands.add(isIdle ? new ReplicaDemand(use.kind(), 0, use.reason(), use.inputs()) : use);
    }
    return demands;
  }

  /** A label that cannot be read counts as missing, because it may be a schedule. */
  private List<ReplicaDemand> ofSchedules(ScalingLabels labels) {
    List<ReplicaDemand> demands = new ArrayList<>();
    labels.schedules().forEach(scheduled -> demands.add(demand(scheduled)));
    labels.wrongSources().forEach(why -> demands.add(ReplicaDemand.missing(why)));
    return demands;
  }

  private ReplicaDemand demand(ScalingLabels.Scheduled scheduled) {
    Schedule schedule = scheduled.schedule();
    String asks = "its schedule asks for " + scheduled.replicas();
    return schedule.contains(clients.now())
        ? ReplicaDemand.exactly(scheduled.replicas(), asks + " on " + schedule)
        : ReplicaDemand.exactly(
            0,
            "%s, but not before %s %s"
                .formatted(
                    asks, schedule.describe(schedule.nextStart(clients.now())), schedule.zone()));
  }
}
