package dev.apiarist.controller.load;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.ServiceId;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.change.Routers;
import dev.apiarist.pass.ClusterState;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What all running routers know about the requests of the services that may sleep.
 *
 * @param routers the report of each; empty if it has sent none
 * @param stored the number of reports, with those of routers that have just left
 */
record SwarmActivity(List<Optional<RouterActivity>> routers, int stored, Instant now) {
  /** A router whose reports have stopped may still serve. */
  private static final Duration CURRENT = Duration.ofMinutes(1);

  /** Routers of earlier versions count too. They send only other reports, or none. */
  static SwarmActivity read(ClusterState state, Instant now) {
    RouterReports<RouterActivity> reports = RouterActivity.reports(state.memory());
    Set<ServiceId> services = new HashSet<>();
    reports.routers(state.tasks()).forEach(it -> services.add(it.service()));
    RouterResponses.reports(state.memory())
        .routers(state.tasks())
        .forEach(it -> services.add(it.service()));
    state.services().stream().filter(Routers::isBundled).forEach(it -> services.add(it.id()));
    return new SwarmActivity(
        state.tasks().stream()
            .filter(Task::isRunning)
            .filter(it -> services.contains(it.service()))
            .map(reports::last)
            .toList(),
        state.memory().subjects(reports.kind()).size(),
        now);
  }

  /** Whether a router is silent or has just left, so that its last requests may be forgotten. */
  boolean hasGap() {
    return routers.stream().anyMatch(Optional::isEmpty) || stored > routers.size();
  }

  /** Whether there is a router, and each one would report a request. */
  boolean canWake(Service service) {
    return !routers.isEmpty()
        && routers.stream().allMatch(it -> it.isPresent() && it.get().watches(service.name()));
  }

  /** Whether every router has just reported so long a time without a request. */
  boolean isIdleFor(Duration time, Service service) {
    return canWake(service)
        && reports().stream()
            .allMatch(
                it ->
                    it.at().isAfter(now.minus(CURRENT))
                        && it.idleTime(service.name()).compareTo(time) >= 0);
  }

  boolean hasRequestWithin(Duration time, Service service) {
    return reports().stream()
        .anyMatch(it -> it.lastRequest(service.name()).isAfter(now.minus(time)));
  }

  private List<RouterActivity> reports() {
    return routers.stream().flatMap(Optional::stream).toList();
  }
}
