package dev.apiarist.service;

import dev.apiarist.cluster.Hash;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.StackDeployment;
import dev.apiarist.cluster.Task;
import dev.apiarist.json.Json;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.Guard;
import dev.apiarist.service.ServiceUpdate.Action;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.ControllerMemory.Kind;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.JournalWriter;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Writes the updates and rollbacks of services to the journal, whoever has made them. It changes no
 * service. A killed function can repeat an entry.
 */
public record UpdateRecorder(JournalWriter journal, InstantSource clock) {
  private static final Duration LIFETIME = Duration.ofDays(3650);

  /** An older service without a record is not new: it may come from a backup. */
  private static final Duration NEW_SERVICE = Duration.ofHours(1);

  /** By service ID. */
  private static final Kind<ServiceUpdate> LAST_UPDATE =
      Kind.of("LAST_UPDATE", LIFETIME, ServiceUpdate::read, ServiceUpdate::tree).in("updates");

  /** A hash of all that is recorded, so that an idle pass need not read the list of updates. */
  private static final Kind<String> UPDATES_RECORDED =
      Kind.text("UPDATES_RECORDED", LIFETIME, "hash");

  /** Adds what the controller remembers to an unfinished update that Swarm shows. */
  public static ServiceUpdate complete(
      Service service, ServiceUpdate seen, ControllerMemory memory) {
    return memory
        .get(LAST_UPDATE, service.id().value())
        .map(last -> last.successor(service, seen).orElseGet(() -> last.continued(seen)))
        .filter(it -> !it.hasEnded())
        .orElse(seen);
  }

  public void run(ClusterState state, Guard guard) {
    // As they were before this pass wrote any, because a write resets the update status.
    List<Service> services =
        state.swarmState().services().stream().filter(it -> !it.isOneOff()).toList();
    String hash = hash(state, services);
    if (state.memory().get(UPDATES_RECORDED, ControllerMemory.CLUSTER).equals(Optional.of(hash))) {
      return;
    }
    Set<String> ids = services.stream().map(it -> it.id().value()).collect(Collectors.toSet());
    state.memory().retain(LAST_UPDATE, ids::contains);
    List<Service> recorded = new ArrayList<>();
    for (Service service : services) {
      guard.run(
          Subject.of(service),
          () -> {
            record(state, service);
            recorded.add(service);
          });
    }
    if (recorded.size() == services.size()) {
      state.memory().put(UPDATES_RECORDED, ControllerMemory.CLUSTER, hash);
    }
  }

  private String hash(ClusterState state, List<Service> services) {
    String all =
        services.stream()
            .map(
                service -> {
                  ServiceUpdate it = seen(state, service);
                  return service.id()
                      + it.spec().hash()
                      + it.status()
                      + it.startedAt().toEpochMilli()
                      + service.specs().isRollback();
                })
            .sorted()
            .collect(Collectors.joining(" "));
    return HexFormat.of().formatHex(Hash.sha256(all), 0, 8);
  }

  private ServiceUpdate seen(ClusterState state, Service service) {
    return ServiceUpdate.of(service, state.tasksOf(service), clock.instant());
  }

  private void record(ClusterState state, Service service) {
    ServiceUpdate seen = seen(state, service);
    ServiceUpdate next =
        state
            .memory()
            .get(LAST_UPDATE, service.id().value())
            .map(last -> recordChange(state, service, last, seen))
            .orElseGet(() -> recordUnknown(state, service, seen));
    state.memory().put(LAST_UPDATE, service.id().value(), next);
  }

  /** The first pass, and the first one after a lost table, only learn what runs. */
  private ServiceUpdate recordUnknown(ClusterState state, Service service, ServiceUpdate seen) {
    if (state.memory().has(UPDATES_RECORDED, ControllerMemory.CLUSTER)
        && service.createdAt().plus(NEW_SERVICE).isAfter(clock.instant())) {
      announce(state, service, seen.hasEnded() ? seen.with(Action.CREATE, service.image()) : seen);
    }
    return seen;
  }

  private ServiceUpdate recordChange(
      ClusterState state, Service service, ServiceUpdate last, ServiceUpdate seen) {
    Optional<ServiceUpdate> successor = last.successor(service, seen);
    ServiceUpdate next = successor.orElseGet(() -> last.continued(seen));
    if (successor.isPresent() && next.action() == Action.AUTOMATIC_ROLLBACK) {
      return announceRollback(state, service, next);
    }
    if (successor.isPresent() || next.status() != last.status()) {
      announce(state, service, next);
    }
    return next;
  }

  /** Swarm drops the specification that has failed, so only its tasks may still have the image. */
  private ServiceUpdate announceRollback(ClusterState state, Service service, ServiceUpdate seen) {
    List<Task> tasks = newTasks(state, service, seen);
    ServiceUpdate rollback =
        tasks.stream()
            .sorted(Comparator.comparing(Task::created))
            .map(it -> it.revision().image())
            .filter(it -> !it.isEmpty() && !it.equals(service.image()))
            .findFirst()
            .map(image -> seen.with(seen.action(), image))
            .orElse(seen);
    write(service, rollback, Outcome.FAILED, cause(tasks));
    return rollback;
  }

  private void announce(ClusterState state, Service service, ServiceUpdate update) {
    switch (update.status()) {
      case IN_PROGRESS -> write(service, update, Outcome.WAITING, "");
      case PAUSED ->
          write(service, update, Outcome.FAILED, cause(newTasks(state, service, update)));
      case COMPLETED -> write(service, update, Outcome.DONE, "");
    }
  }

  private static List<Task> newTasks(ClusterState state, Service service, ServiceUpdate update) {
    return state.swarm().tasksOf(service.id()).stream()
        .filter(it -> !it.created().isBefore(update.startedAt()))
        .toList();
  }

  private static String cause(List<Task> tasks) {
    String errors = RolloutMonitor.errors(tasks);
    return ", because new tasks failed or ended" + (errors.isEmpty() ? "" : ": " + errors);
  }

  private void write(Service service, ServiceUpdate update, Outcome outcome, String cause) {
    Map<String, String> inputs = new HashMap<>(Json.texts(update.facts()));
    Optional.ofNullable(service.labels().get(StackDeployment.NAMESPACE))
        .ifPresent(it -> inputs.put("stack", it));
    journal.record(Subject.of(service), outcome, update.describe() + cause, inputs);
  }
}
