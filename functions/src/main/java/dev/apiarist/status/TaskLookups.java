package dev.apiarist.status;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.dns.BundledClient;
import dev.apiarist.cluster.dns.NetworkNames;
import dev.apiarist.cluster.dns.TasksDomains;
import dev.apiarist.controller.labels.ConfigurationPublisher;
import dev.apiarist.monitoring.PrometheusFiles;
import dev.apiarist.routing.ServiceRoutes;
import dev.apiarist.store.ControllerMemory;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the services for which DNS can give the router or Prometheus no tasks, or wrong ones. */
final class TaskLookups {
  private final List<Service> services;
  private final Client router;
  private final Client prometheus;

  /**
   * A router or Prometheus. Without one, a service's labels may be meant for another program.
   *
   * @param isServed whether its configuration is published, perhaps for a user's own
   */
  private record Client(TasksDomains domains, boolean isServed, Predicate<Service> calls) {
    boolean has(BiPredicate<TasksDomains, Service> fault, Service service) {
      return (domains.hasClient() || isServed)
          && fault.test(domains, service)
          && calls.test(service);
    }
  }

  private TaskLookups(SwarmState swarm, NetworkNames networks, Optional<ControllerMemory> memory) {
    this.services = swarm.services();
    this.router =
        new Client(
            new TasksDomains(swarm, networks, BundledClient.ROUTER),
            memory.filter(ConfigurationPublisher::publishesRoutes).isPresent(),
            ServiceRoutes::exist);
    this.prometheus =
        new Client(
            new TasksDomains(swarm, networks, BundledClient.PROMETHEUS),
            memory.filter(ConfigurationPublisher::publishesRules).isPresent(),
            PrometheusFiles::scrapes);
  }

  /** Returns their names under the keys of the status. A key without names is left out. */
  static Map<String, List<String>> find(
      SwarmState swarm, NetworkNames networks, Optional<ControllerMemory> memory) {
    return new TaskLookups(swarm, networks, memory).byKey();
  }

  private Map<String, List<String>> byKey() {
    Map<String, List<String>> found = new LinkedHashMap<>();
    found.put("unreachableRoutes", names(TasksDomains::isOutOfReach, router));
    found.put(
        "publicNames", names((domains, it) -> domains.of(it).couldBePublic(), router, prometheus));
    found.put("ambiguousNames", names(TasksDomains::isAmbiguous, router, prometheus));
    found.values().removeIf(List::isEmpty);
    return found;
  }

  private List<String> names(BiPredicate<TasksDomains, Service> fault, Client... clients) {
    return services.stream()
        .filter(service -> Stream.of(clients).anyMatch(it -> it.has(fault, service)))
        .map(Service::name)
        .sorted()
        .toList();
  }
}
