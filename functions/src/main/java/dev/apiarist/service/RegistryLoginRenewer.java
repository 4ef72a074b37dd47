package dev.apiarist.service;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Service.UpdateStatus;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.TaskError;
import dev.apiarist.cluster.port.RegistryLogin;
import dev.apiarist.cluster.port.SwarmClient;
import dev.apiarist.pass.ClusterState;
import dev.apiarist.pass.Guard;
import dev.apiarist.store.Decision.Outcome;
import dev.apiarist.store.DecisionKind;
import dev.apiarist.store.JournalWriter;
import dev.apiarist.store.LeaseStore;
import dev.apiarist.store.Subject;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Renews the login that a service stores for its image in the account's Amazon ECR. After 12 hours
 * the login expires, and nodes without the image reject the service's tasks
 * (https://github.com/moby/moby/issues/31063).
 *
 * <p>Swarm treats a renewal as an update. It restarts only tasks that started with other placement
 * constraints than the service has now (moby/swarmkit {@code manager/orchestrator/task.go}). But
 * {@code docker service rollback} loses its earlier version, a paused update resumes, and a job
 * runs again. So a login is renewed only after a failed pull, and at most once while the new login
 * is valid.
 */
public record RegistryLoginRenewer(
    JournalWriter.Factory journals,
    LeaseStore leases,
    InstantSource clock,
    Supplier<RegistryLogin> logins) {
  private static final Duration VALIDITY = Duration.ofHours(12);

  /** Swarm replaces rejected tasks all the time, so older ones do not count. */
  private static final Duration RECENTLY = Duration.ofMinutes(5);

  public void renew(ClusterState state, Guard guard) {
    for (Service service : state.services()) {
      if (service.isImageInEcr()
          && !service.runsToCompletion()
          && service.updateStatus() != UpdateStatus.IN_PROGRESS
          && !state.tasksOf(service).stream().allMatch(Task::isRunning)) {
        guard.run(Subject.of(service), () -> renew(state.swarm(), service));
      }
    }
  }

  private void renew(SwarmClient swarm, Service service) {
    String renewed = "registry-login#" + service.id() + "#" + service.image();
    if (leases.claimedUntil(renewed, clock.instant()).isPresent()
        || !isPullFailing(swarm, service)) {
      return;
    }
    RegistryLogin login = logins.get();
    if (service.image().startsWith(login.registry() + "/")
        && swarm.renewRegistryLogin(service, login)) {
      leases.claim(renewed, clock.instant(), VALIDITY);
      journals
          .writer(DecisionKind.CONTROLLER)
          .record(
              Subject.of(service),
              Outcome.DONE,
              "its login to Amazon ECR is renewed: nodes could not pull its image",
              Map.of("image", service.image()));
    }
  }

  /**
   * A scheduled run has only one attempt, so its login must be fresh. Returns whether the service
   * has changed.
   */
  public boolean renewBeforeRun(SwarmClient swarm, Service service) {
    String renewed = "registry-login#" + service.id() + "#run";
    if (!service.isImageInEcr() || leases.claimedUntil(renewed, clock.instant()).isPresent()) {
      return false;
    }
    RegistryLogin login = logins.get();
    boolean isOurs = service.image().startsWith(login.registry() + "/");
    if (!isOurs || swarm.renewRegistryLogin(service, login)) {
      leases.claim(renewed, clock.instant(), RECENTLY);
    }
    return isOurs;
  }

  /** While an update is paused, this must be the error of all its failed tasks. */
  private boolean isPullFailing(SwarmClient swarm, Service service) {
    boolean isPaused = service.updateStatus() == UpdateStatus.PAUSED;
    Instant since =
        isPaused
            ? service.updateStartedAt().orElse(Instant.EPOCH)
            : clock.instant().minus(RECENTLY);
    List<Task> failed =
        swarm.tasksOf(service.id()).stream()
            .filter(Task::hasFailed)
            .filter(task -> task.statusUpdatedAt().filter(since::isBefore).isPresent())
            .toList();
    return failed.stream().anyMatch(task -> task.failedBy(TaskError.PULL_REFUSED))
        && (!isPaused || failed.stream().allMatch(task -> task.failedBy(TaskError.PULL_REFUSED)));
  }
}
