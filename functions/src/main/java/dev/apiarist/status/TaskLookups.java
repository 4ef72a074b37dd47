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
import java.util.stream.Stream;

/** Finds the services for which DNS can give the router or Prometheus no tasks, or wrong ones. */
final class TaskLookups {
  private final Client router;
  private final Client prometheus;

  /** A router or Prometheus, and the services that it looks up. */
  private record Client(TasksDomains domains, List<Service> targets) {
    /**
     * Without the client, a service's labels may be meant for another program.
     *
     * @param isServed whether its configuration is published, perhaps for a user's own
     */
    static Client of(TasksDomains domains, boolean isServed, Stream<Service> targets) {
      return new Client(domains, domains.hasClient() || isServed ? targets.toList() : List.of());
    }

    Stream<Service> targetsWith(BiPredicate<TasksDomains, Service> fault) {
      return targets.stream().filter(it -> fault.test(domains, it));
    }
  }

  private TaskLookups(SwarmState swarm, NetworkNames networks, Optional<ControllerMemory> memory) {
    this.router =
        Client.of(
            new TasksDomains(swarm, networks, BundledClient.ROUTER),
            memory.filter(ConfigurationPublisher::publishesRoutes).isPresent(),
            swarm.services().stream().filter(ServiceRoutes::exist));
    this.prometheus =
        Client.of(
            new TasksDomains(swarm, networks, BundledClient.PROMETHEUS),
            memory.filter(ConfigurationPublisher::publishesRules).isPresent(),
            swarm.services().stream().filter(PrometheusFiles::scrapes));
  }

  /** Returns their names under the keys of the status. A key without names is left out. */
  static Map<String, List<String>> find(
      SwarmState swarm, NetworkNames networks, Optional<ControllerMemory> memory) {
    return new TaskLookups(swarm, networks, memory).byKey();
  }

  private Map<String, List<String>> byKey() {
    Map<String, List<String>> found = new LinkedHashMap<>();
    found.put("unreachableRoutes", names(TasksDomains::isOutOfReach, router));
    found.put("ambiguousNames", names(TasksDomains::isAmbiguous, router, prometheus));
    found.values().removeIf(List::isEmpty);
    return found;
  }

  private static List<String> names(BiPredicate<TasksDomains, Service> fault, Client... clients) {
    return Stream.of(clients)
        .flatMap(it -> it.targetsWith(fault))
        .map(Service::name)
        .distinct()
        .sorted()
        .toList();
  }
}
