package dev.apiarist.http;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.change.Pause;
import dev.apiarist.cluster.load.ScalingLabels;
import dev.apiarist.pass.ManagerDirectory;
import dev.apiarist.pass.ManagerDirectory.SwarmView;
import dev.apiarist.request.RequestJournal;
import dev.apiarist.request.ScaleResult;
import dev.apiarist.request.ScaleResult.Kind;
import dev.apiarist.request.ServiceScaler;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.LeaseStore;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * {@code POST /v1/reschedule-services} and {@code /v1/reschedule-service}: forces an update of
 * services that opted in with a label, so that Swarm places their tasks again.
 */
record RescheduleEndpoint(
    ManagerDirectory directory, LeaseStore leases, InstantSource clock, RequestJournal journal) {
  private static final String LABEL = "com.df.reschedule";

  HttpResponse rescheduleService(String name) {
    return HttpResponse.of(
        journal.write(DecisionKind.RESCHEDULE, Subject.service(name), update(name), Map.of()));
  }

  private ScaleResult update(String name) {
    SwarmView view;
    Service service;
    try {
      if (name.isEmpty()) {
        throw new DependencyException(ErrorCode.NOT_FOUND, "no service name");
      }
      view = directory.open();
      service = view.api().service(name);
    } catch (DependencyException failed) {
      return ScaleResult.failed(
          failed.code(),
          "Unable to inspect service " + name + ": " + ServiceScaler.describeFailure(failed, name));
    }
    if (!service.isOn("reschedule", false)) {
      String found =
          service
              .label("reschedule")
              .map(value -> service.labelKey("reschedule") + "=" + value)
              .orElse("no label");
      return ScaleResult.of(
          Kind.UNSUPPORTED, "%s is not labeled with %s=true (%s)".formatted(name, LABEL, found));
    }
    try {
      return updateOncePerSecond(view, service)
          .map(why -> ScaleResult.of(Kind.REFUSED, name + " is not rescheduled: " + why))
          .orElseGet(() -> ScaleResult.of(Kind.CHANGED, "Rescheduled service: " + name));
    } catch (DependencyException failed) {
      return ScaleResult.failed("Unable to reschedule service: ", failed);
    }
  }

  HttpResponse rescheduleAll() {
    Set<Subject> optedIn = new HashSet<>();
    ScaleResult result = updateAll(optedIn);
    return HttpResponse.of(
        journal
            .concerning(optedIn)
            .write(DecisionKind.RESCHEDULE, Subject.other("services"), result, Map.of()));
  }

  /** Continues after a service that fails, but stops when no manager is reachable. */
  private ScaleResult updateAll(Set<Subject> optedIn) {
    SwarmView view;
    List<Service> services;
    try {
      view = directory.open();
      services = view.api().services().stream().filter(it -> it.isOn("reschedule", false)).toList();
    } catch (DependencyException failed) {
      return ScaleResult.failed("Unable to get service list to reschedule: ", failed);
    }
    services.forEach(service -> optedIn.add(Subject.of(service)));
    Optional<String> paused = Pause.refusal(view.pause(), clock.instant());
    if (paused.isPresent() && !services.isEmpty()) {
      return ScaleResult.of(Kind.REFUSED, "No service is rescheduled: " + paused.get());
    }
    List<String> done = new ArrayList<>();
    List<String> skipped = new ArrayList<>();
    List<String> failures = new ArrayList<>();
    boolean unreachable = false;
    for (Service service : services) {
      String name = service.name();
      if (unreachable) {
        failures.add(name);
        continue;
      }
      try {
        updateOncePerSecond(view, service)
            .ifPresentOrElse(why -> skipped.add(name + ": " + why), () -> done.add(name));
      } catch (DependencyException failed) {
        failures.add(name);
        journal.warn("service " + name + " is not rescheduled", failed);
        unreachable = failed.code().managersUnreachable();
      }
    }
    return summary(done, skipped, failures);
  }

  private static ScaleResult summary(
      List<String> done, List<String> skipped, List<String> failures) {
    String suffix = skipped.isEmpty() ? "" : "; skipped " + String.join(", ", skipped);
    String names = String.join(", ", done);
    if (failures.isEmpty()) {
      return ScaleResult.of(
          Kind.CHANGED,
          (done.isEmpty() ? "No services to reschedule" : names + " rescheduled") + suffix);
    }
    String others = done.isEmpty() ? "" : " (" + names + " succeeded)";
    return ScaleResult.of(
        Kind.FAILED, String.join(", ", failures) + " failed to reschedule" + others + suffix);
  }

  /**
   * Updates a service at most once per second, as Docker Scaler does. The time is stored after the
   * update: if the function is killed in between, a retry repeats the update.
   *
   * @return why the service is skipped; empty if it is not
   */
  private Optional<String> updateOncePerSecond(SwarmView view, Service service) {
    Instant now = clock.instant();
    Optional<String> paused = Pause.refusal(view.pause(), now);
    if (paused.isPresent()) {
      return paused;
    }
    String key = "rescheduled#" + service.id();
    if (claimed(key, now)) {
      return Optional.empty();
    }
    Optional<String> skipped = whySkipped(service);
    if (skipped.isPresent()) {
      return skipped;
    }
    view.api().forceUpdate(service.id());
    Instant nextSecond = now.truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
    try {
      leases.claim(key, now, Duration.between(now, nextSecond));
    } catch (DependencyException failed) {
      journal.warn("unable to store that service " + service.name() + " was rescheduled", failed);
    }
    return Optional.empty();
  }

  /** Returns the harm that a forced update would do. It would also restart an unfinished update. */
  private static Optional<String> whySkipped(Service service) {
    if (service.runsToCompletion()) {
      return Optional.of(
          "it is a job, and would run again. Remove its label " + service.labelKey("reschedule"));
    }
    if (ScalingLabels.losesDataAtZero(service)
        && !service.isGlobal()
        && !service.isOn("evacuate", false)) {
      return Optional.of(
          "its tasks could start on other nodes, with an empty local volume. If its data matters, add the constraint node.hostname==NODE. Otherwise add the label apiarist.evacuate=true");
    }
    return service.hasSurge()
        ? Optional.of("its tasks are being moved to other nodes")
        : service.updateStatus().unfinishedReason();
  }

  private boolean claimed(String key, Instant now) {
    try {
      return leases.claimedUntil(key, now).isPresent();
    } catch (DependencyException failed) {
      journal.warn("unable to check whether a service was just rescheduled", failed);
      return false;
    }
  }
}
