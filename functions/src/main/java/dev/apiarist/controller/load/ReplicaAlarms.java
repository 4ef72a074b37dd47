package dev.apiarist.controller.load;

import dev.apiarist.cluster.Service;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.replicas.BeyondMaximum;
import dev.apiarist.request.ScalingRecord;
import dev.apiarist.request.ServiceStops;
import dev.apiarist.store.Alarms;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Raises the alarms for services whose labels cannot give them the replicas that they need. */
public record ReplicaAlarms(ClusterClients clients, ClusterState state) {
  /** The topic of the alarm for a service at zero whose queue or metric gives no number. */
  public static final String NO_DATA = "no-data";

  /** The topic of the alarm for an overloaded service that needs more than its maximum. */
  public static final String SCALE_MAX = "scale-max";

  private static final Duration NO_DATA_FOR = Duration.ofMinutes(10);

  /** A service without replicas lacks no tasks, so no other alarm tells that its jobs wait. */
  void reportMissingData(List<Service> scaled) {
    ServiceStops stops = new ServiceStops(clients, state.memory());
    Map<Subject, String> causes = new HashMap<>();
    for (Service service : scaled) {
      if (service.replicas().orElse(0) == 0 && !stops.isSwitchedOff(service)) {
        ServiceAutoscaler.unread(service, state.memory(), clients.now())
            .ifPresent(
                why ->
                    causes.put(
                        Subject.of(service),
                        "it has no replicas, and work may be waiting: " + why));
      }
    }
    alarms().report(NO_DATA, causes, NO_DATA_FOR);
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
