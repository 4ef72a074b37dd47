package dev.apiarist.controller.load;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.load.ScalingLabels;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.replicas.BeyondMaximum;
import dev.apiarist.request.ReplicaChanges;
import dev.apiarist.request.ScalingPolicy;
import dev.apiarist.request.ScalingRecord;
import dev.apiarist.request.ServiceStops;
import dev.apiarist.store.Alarms;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.Subject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reports the services whose labels do not give them the replicas that they need. */
public record ReplicaAlarms(ClusterClients clients, ClusterState state) {
  /** The topic of the alarm for an overloaded service that needs more than its maximum. */
  public static final String SCALE_MAX = "scale-max";

  /** Begins the cause of an alarm, and is followed by the reason. */
  static final String UNKNOWN = "Apiarist cannot tell how many replicas it needs: ";

  /**
   * Notes in the state what the last decision has left open. It reads the stored decision, so that
   * one which keeps failing is noted too.
   */
  void noteNeeds(Service service, ScalingPolicy.ServiceDefaults rules) {
    Subject subject = Subject.of(service);
    ScalingRecord last = ScalingRecord.of(service, state.memory());
    if (new ServiceStops(clients, state.memory()).isSwitchedOff(service)) {
      StopMonitor.waitingWork(service, state.memory())
          .ifPresent(why -> state.unmetNeeds().put(subject, why));
    } else if (!last.isCurrent(clients.now())) {
      state.unknownNeeds().put(subject, UNKNOWN + "its decisions fail. The journal says why");
    } else {
      whyUnknown(service, rules.labelsOf(service))
          .ifPresent(why -> state.unknownNeeds().put(subject, UNKNOWN + why));
      if (last.needed() > last.replicas()
          && ReplicaChanges.inPass(clients, state, rules)
              .whyNot(service, last.needed(), ReplicaChanges.Purpose.LABELS)
              .filter(it -> it.limit().isUsersBound())
              .isEmpty()) {
        String why = "it has %d replicas: %s".formatted(last.replicas(), last.reason());
        state.unmetNeeds().put(subject, why);
      }
    }
  }

  /** Makes no call: the decision has stored what its queues and metrics answered. */
  private Optional<String> whyUnknown(Service service, ScalingLabels labels) {
    Optional<String> unread = ServiceAutoscaler.unread(service, state.memory(), clients.now());
    List<String> causes = new ArrayList<>(unread.stream().toList());
    causes.addAll(labels.wrongSources());
    causes.addAll(ServiceLoads.problems(service, clients.loadSources()));
    ServiceLoads.uncountedRequests(state, service).ifPresent(causes::add);
    if (!labels.useTargets().isEmpty()) {
      new UseDemand(clients.usage(), clients.clock(), state)
          .whyUnmeasured(service)
          .ifPresent(causes::add);
    }
    return causes.stream().findFirst();
  }

  void reportMaximum(List<Service> scaled) {
    Map<Subject, String> causes = new HashMap<>();
    for (Service service : scaled) {
      ScalingRecord last = ScalingRecord.of(service, state.memory());
      if (last.lastingExcess(clients.now()).filter(BeyondMaximum::isOverloaded).isPresent()) {
        causes.put(
            Subject.of(service),
            "it is overloaded, and scaleMax allows only %d replicas".formatted(last.needed()));
      }
    }
    alarms().report(SCALE_MAX, causes);
  }

  /**
   * Describes a need beyond {@code scaleMax} that has lasted, whether or not it raises an alarm.
   */
  public static Optional<String> beyondMaximum(
      Service service, ControllerMemory memory, Instant now) {
    ScalingRecord last = ScalingRecord.of(service, memory);
    return last.lastingExcess(now)
        .map(
            it ->
                "it needs %s%d replicas, and scaleMax has allowed only %d for over %d minutes"
                    .formatted(
                        it.isOverloaded() ? "at least " : "",
                        it.replicas(),
                        last.needed(),
                        BeyondMaximum.PROBLEM_AFTER.toMinutes()));
  }

  private Alarms alarms() {
    return new Alarms(clients.journals(), state.memory(), clients.now());
  }
}
