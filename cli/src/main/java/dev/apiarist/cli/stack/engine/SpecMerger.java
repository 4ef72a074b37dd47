package dev.apiarist.cli.stack.engine;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Surge;
import dev.apiarist.cluster.change.DataPin;
import dev.apiarist.cluster.change.Relief;
import dev.apiarist.cluster.load.ScalingLabels;
import dev.apiarist.cluster.load.Sleep;
import dev.apiarist.cluster.load.SleepLabel;
import dev.apiarist.json.Json;
import dev.apiarist.request.ScalingPolicy.ServiceDefaults;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Completes a specification from a stack file or a release with what Apiarist and the engine have
 * set meanwhile.
 *
 * @param scaling knows the keys of the labels with the bounds
 */
public record SpecMerger(ServiceDefaults scaling) {
  /** Returns the specification to write, which ends a sleep. The service is empty if it is new. */
  public Spec next(Spec wanted, Optional<LiveService> live) {
    Spec checked = live.map(it -> keepHealthCheckOff(wanted, it.spec())).orElse(wanted);
    Spec next =
        scaled(checked.awake(), live.map(LiveService::service)).edit(SpecMerger::addJobDefaults);
    return live.map(it -> keepEquivalents(keepPin(next, it.service()), it.spec())).orElse(next);
  }

  /** Returns what a write of this specification would change, apart from the {@link DataPin}. */
  public Changes changes(Spec wanted, LiveService live) {
    return live.spec().withoutPin().changesTo(next(wanted, Optional.of(live)).withoutPin());
  }

  /** Whether a service runs a specification, however it has been scaled or moved. */
  public boolean runs(LiveService live, Spec spec) {
    return changes(spec, live).isOnlyScaling();
  }

  /** Whether two specifications differ only in what Apiarist and the engine set. */
  public boolean areSame(Spec one, Spec other) {
    return changes(one, LiveService.imagined(keepHealthCheckOff(other, one))).isEmpty();
  }

  /** Says that a write would lower the replicas, and which label keeps them. Otherwise empty. */
  public Optional<String> describeLostReplicas(Spec wanted, LiveService live) {
    int now = live.service().replicas().orElse(0);
    Replicas next = replicas(wanted.service(), Optional.of(live.service()));
    if (wanted.service().mode() != Service.Mode.REPLICATED || next.count() >= now) {
      return Optional.empty();
    }
    return Optional.of(
        "its replicas will go from %d to %d. %s".formatted(now, next.count(), next.advice()));
  }

  /**
   * Switches the health check of a job's image off, if another version of the job has it off. A
   * deployment has set that, so stack files and older releases lack it.
   */
  private static Spec keepHealthCheckOff(Spec spec, Spec other) {
    return other.isHealthCheckOff() && spec.isJobWithHealthCheckOfImage()
        ? spec.withoutHealthCheck()
        : spec;
  }

  /**
   * Keeps the pin of a service while it is needed, unless the plan has chosen another. A lifted pin
   * stays too, because any change of the constraints could restart the task.
   */
  private static Spec keepPin(Spec next, Service live) {
    Optional<DataPin> pin = DataPin.of(live);
    if (pin.isEmpty()
        || DataPin.of(next.service()).isPresent()
        || !(pin.get().equals(DataPin.NONE) || DataPin.isNeededBy(next.service()))) {
      return next;
    }
    Spec pinned =
        DataPin.hasLimit(live) ? next.with(pin.get()) : next.with(pin.get()).withoutPinLimit();
    return next.service().constraints().equals(DataPin.usersConstraints(live))
        ? pinned.withConstraints(live.constraints())
        : pinned;
  }

  private Spec scaled(Spec wanted, Optional<Service> present) {
    int replicas = replicas(wanted.service(), present).count();
    Optional<Surge> surge =
        present
            .flatMap(Service::surge)
            .filter(_ -> replicas > 0 && wanted.service().surgeRefusal().isEmpty())
            .map(it -> it.withReplicas(replicas));
    Optional<String> relief = present.map(it -> it.labels().get(Relief.Last.LABEL));
    return wanted
        .withReplicas(surge.map(Surge::tasks).orElse(replicas))
        .edit(
            json -> {
              Map<String, @Nullable Object> labels = Json.objectAt(json, "Labels");
              labels.keySet().removeAll(Set.of(Surge.LABEL, Relief.Last.LABEL, Spec.RESUMED));
              if (!wanted
                  .service()
                  .noPreviousImageLabel()
                  .equals(labels.get(Service.PREVIOUS_IMAGE))) {
                labels.remove(Service.PREVIOUS_IMAGE);
              }
              surge.ifPresent(it -> labels.put(Surge.LABEL, it.labelValue()));
              relief.ifPresent(it -> labels.put(Relief.Last.LABEL, it));
            });
  }

  /**
   * The replicas that a write gives a service.
   *
   * @param advice a sentence for the user if the service has more now
   */
  private record Replicas(int count, String advice) {}

  private Replicas replicas(Service target, Optional<Service> present) {
    if (target.isScheduled()) {
      int running =
          present.filter(Service::isScheduled).map(it -> it.replicas().orElse(0)).orElse(0);
      return new Replicas(running, "A scheduled job has a replica only during its runs");
    }
    int written = target.replicas().orElse(1);
    if (!target.isOn("autoscale", true)) {
      return new Replicas(
          written,
          "The label %s makes each deployment apply the number in the stack file"
              .formatted(target.labelKey("autoscale")));
    }
    ScalingLabels labels = scaling.labelsOf(target);
    int min = labels.min().orElse(0);
    // Without replicas, a service that cannot scale to zero is switched off.
    if (written == 0 && min > 0) {
      return new Replicas(0, "The stack file switches the service off");
    }
    int now = present.map(it -> presentReplicas(it, labels).orElse(written)).orElse(written);
    String advice = "To keep them, set the label apiarist.scaleMax to %d or more".formatted(now);
    if (labels.min().isEmpty() && labels.max().isEmpty()) {
      return new Replicas(written, advice);
    }
    // Nothing would start it again.
    int kept = now == 0 && labels.min().isEmpty() ? written : now;
    // Without its mark, no request would wake a service that may sleep.
    int least = written > 0 && SleepLabel.read(target).isPresent() ? Math.max(min, 1) : min;
    return new Replicas(
        Math.min(Math.max(kept, least), labels.max().orElse(Integer.MAX_VALUE)), advice);
  }

  /** A sleeping service counts with the replicas of its wake. */
  private static OptionalInt presentReplicas(Service service, ScalingLabels labels) {
    return Sleep.of(service)
        .map(it -> OptionalInt.of(it.replicasAtWake(labels)))
        .orElseGet(service::replicas);
  }

  private static void addJobDefaults(Map<String, @Nullable Object> spec) {
    Map<String, @Nullable Object> job = Json.objectAt(spec, "Mode", "ReplicatedJob");
    job.putIfAbsent("MaxConcurrent", 1);
    job.putIfAbsent("TotalCompletions", job.get("MaxConcurrent"));
  }

  /** Swarm restarts tasks for any difference, also for one without a meaning. */
  private static Spec keepEquivalents(Spec next, Spec live) {
    Changes changes = live.changesTo(next);
    Map<String, @Nullable Object> present = Json.objectAt(live.json(), "TaskTemplate");
    return next.edit(
        json -> {
          Map<String, @Nullable Object> template = Json.objectAt(json, "TaskTemplate");
          // Docker leaves the platforms out if it has not asked the registry.
          Optional.ofNullable(Json.at(present, "Placement", "Platforms"))
              .filter(_ -> next.image().equals(live.image()))
              .ifPresent(it -> Json.objectAt(template, "Placement").putIfAbsent("Platforms", it));
          if (!changes.affectsContainers()) {
            Map<String, @Nullable Object> placement = Json.objectAt(template, "Placement");
            template.clear();
            template.putAll(present);
            if (changes.affectsPlacement()) {
              template.put("Placement", placement);
            }
          }
          template.put("ForceUpdate", live.forcedUpdates());
          if (!changes.affectsEndpoint()) {
            json.compute("EndpointSpec", (key, _) -> live.json().get(key));
          }
        });
  }
}
