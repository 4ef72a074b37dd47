package dev.apiarist.controller.load;

import static dev.apiarist.request.ScalingRecord.SCALING;

import dev.apiarist.autoscaling.ReplicaDemand;
import dev.apiarist.autoscaling.ReplicaRule;
import dev.apiarist.autoscaling.ReplicaWindow;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.EngineCompatibility;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.Pause;
import dev.apiarist.cluster.ScalingLabels;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.UseTarget;
import dev.apiarist.pass.ClusterClients;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.Guard;
import dev.apiarist.request.RequestedReplicas;
import dev.apiarist.request.ScaleResult;
import dev.apiarist.request.ScalingPolicy;
import dev.apiarist.request.ScalingRecord;
import dev.apiarist.request.ServiceScaler;
import dev.apiarist.settings.Schedule;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gives services the replicas that their labels ask for, by the {@link ReplicaRule}. It decides
 * once a minute for each service, and at once when a deployment has taken replicas away. A swarm
 * without such labels costs no call.
 */
public record ServiceAutoscaler(ClusterClients clients, ServiceScaler scaler) {
  /** After this time without any number, the replicas are their user's again. */
  private static final Duration RESTORES_FOR = Duration.ofHours(1);

  public void run(ClusterState state, Guard guard) {
    List<Service> services = state.services().stream().filter(ServiceAutoscaler::isOn).toList();
    if (services.isEmpty()) {
      return;
    }
    Set<String> ids = services.stream().map(it -> it.id().value()).collect(Collectors.toSet());
    state.memory().retain(SCALING, ids::contains);
    List<Service> due = services.stream().filter(service -> isDue(state, service)).toList();
    if (!due.isEmpty()) {
      ServiceLoads loads = ServiceLoads.read(clients, state, due);
      due.forEach(service -> guard.run(Subject.of(service), () -> decide(state, service, loads)));
    }
  }

  /** Says why services have their replicas. Each text completes "12 replicas: ". */
  public static Map<ServiceId, String> reasons(
      List<Service> services, ControllerMemory memory, Instant now) {
    Map<ServiceId, String> reasons = new HashMap<>();
    for (Service service : services) {
      if (isOn(service)) {
        memory
            .get(SCALING, service.id().value())
            .filter(last -> last.isCurrent(now) && last.replicas() == replicas(service))
            .ifPresent(last -> reasons.put(service.id(), last.reason()));
      } else if (ScalingLabels.of(service).scales()) {
        reasons.put(service.id(), "it is switched off until it gets a replica");
      }
    }
    return reasons;
  }

  /** A service without replicas is switched off, unless its labels may start it. */
  private static boolean isOn(Service service) {
    ScalingLabels labels = ScalingLabels.of(service);
    return labels.scales() && (replicas(service) > 0 || labels.scalesToZero());
  }

  private static int replicas(Service service) {
    return service.replicas().orElse(0);
  }

  private static ScalingRecord last(ClusterState state, Service service) {
    return state.memory().get(SCALING, service.id().value()).orElse(ScalingRecord.NONE);
  }

  private boolean isDue(ClusterState state, Service service) {
    ScalingRecord last = last(state, service);
    Instant next = last.window().decidedAt().plus(state.usePolicy().scaled(ClusterState.MINUTE));
    return !clients.now().isBefore(next)
        || (service.version() != last.version() && replicas(service) < last.window().replicas());
  }

  private void decide(ClusterState state, Service service, ServiceLoads loads) {
    Instant now = clients.now();
    int replicas = replicas(service);
    ScalingLabels labels = ScalingLabels.of(service);
    List<ReplicaDemand> demands = demands(state, service, labels, loads);
    ScalingRecord last = last(state, service);
    Instant knownAt = demands.stream().anyMatch(ReplicaDemand::isKnown) ? now : last.knownAt();
    ReplicaWindow earlier = RequestedReplicas.addTo(last, service, state.memory());
    if (knownAt.plus(RESTORES_FOR).isBefore(now)) {
      earlier = earlier.loweredTo(replicas);
    }
    ReplicaRule.Result result =
        rule(state, service, labels).decide(replicas, demands, earlier, now);

    int reached = result.replicas();
    String reason = result.reason();
    ReplicaWindow window = result.window();
    Optional<String> obstacle =
        reached == replicas ? Optional.empty() : scale(state, service, result);
    if (obstacle.isPresent()) {
      reason = "%d are needed, but %s; %s".formatted(reached, obstacle.get(), reason);
      int kept = Math.max(replicas, Math.min(reached, earlier.replicas()));
      window = new ReplicaWindow(now, kept, window.peaks());
      reached = replicas;
    }
    state
        .memory()
        .put(
            SCALING,
            service.id().value(),
            new ScalingRecord(
                service.version(), reached, reason, result.needed(), knownAt, window));
  }

  private ReplicaRule rule(ClusterState state, Service service, ScalingLabels labels) {
    ScalingPolicy policy = ScalingPolicy.ofService(service, scaler.rules());
    boolean onlyQueue =
        labels.has("queue")
            && Stream.of("cpu", "memory", "metric", "requests").noneMatch(labels::has);
    Duration downAfter = onlyQueue ? ReplicaRule.DOWN_AFTER_FOR_QUEUES : ReplicaRule.DOWN_AFTER;
    boolean hasStep =
        service.label("scaleDownBy").isPresent()
            || service.labels().containsKey(scaler.rules().labels().downBy());
    int min = Math.max(policy.min(), labels.scalesToZero() ? 0 : 1);
    return new ReplicaRule(
        min,
        Math.max(min, policy.max()),
        labels.downAfter().orElse(state.usePolicy().scaled(downAfter)),
        hasStep ? policy.downBy() : Integer.MAX_VALUE);
  }

  private List<ReplicaDemand> demands(
      ClusterState state, Service service, ScalingLabels labels, ServiceLoads loads) {
    List<ReplicaDemand> demands = new ArrayList<>(loads.of(service));
    labels.schedules().forEach(scheduled -> demands.add(demand(scheduled)));
    labels.wrongSources().forEach(why -> demands.add(ReplicaDemand.missing(why)));
    for (UseTarget target : labels.useTargets()) {
      ReplicaDemand use = new UseDemand(clients, state).of(service, target);
      // An idle task uses something too, which must not keep the last replica.
      boolean isIdle = labels.scalesToZero() && use.tasks() <= 1;
      demands.add(isIdle ? new ReplicaDemand(use.kind(), 0, use.reason()) : use);
    }
    return demands;
  }

  private ReplicaDemand demand(ScalingLabels.Scheduled scheduled) {
    Schedule schedule = scheduled.schedule();
    String asks = "its schedule asks for " + scheduled.replicas();
    return schedule.contains(clients.now())
        ? ReplicaDemand.exactly(scheduled.replicas(), asks + " on " + schedule)
        : ReplicaDemand.exactly(
            0,
            "%s from %s %s"
                .formatted(
                    asks, schedule.describe(schedule.nextStart(clients.now())), schedule.zone()));
  }

  /** Returns why the service was not scaled. */
  private Optional<String> scale(ClusterState state, Service service, ReplicaRule.Result wanted) {
    Optional<Pause> pause = state.view().pause().filter(it -> it.isInForce(clients.now()));
    if (pause.isPresent() && wanted.replicas() < replicas(service)) {
      return Optional.of("Apiarist is " + pause.get().describe());
    }
    if (service.isUpdating()) {
      return service.updateStatus().unfinishedReason();
    }
    Optional<String> noEdits = EngineCompatibility.whyNoEdits(state.nodes());
    if (noEdits.isPresent()) {
      String why = "it is not scaled by its labels: " + noEdits.get();
      clients
          .journalWriter(DecisionKind.SCALE_SERVICE)
          .recordOnce(Subject.of(service), Outcome.WAITING, why, Map.of(), Duration.ofHours(1));
      return noEdits;
    }
    ScaleResult result;
    try {
      result = scaler.scaleByLabels(service, wanted.replicas(), wanted.reason());
    } catch (DependencyException failed) {
      if (failed.code() != ErrorCode.BUSY) {
        throw failed;
      }
      return Optional.of(failed.reason());
    }
    if (result.changed()) {
      state.inProgress().put(service.name(), "it was scaled to " + wanted.replicas());
      state.refresh(service);
      return Optional.empty();
    }
    // A refusal starts with the service and both numbers.
    return Optional.of(result.message().replaceFirst("^.*? replicas: ", ""));
  }
}
