package dev.apiarist.status;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.dns.TasksDomains;
import dev.apiarist.routing.ServiceRoutes;
import java.util.List;
import java.util.Map;

/**
 * Finds the services whose requests the router could send to a stranger while they have no task.
 */
final class PublicNames {
  private PublicNames() {}

  /** Returns their names under the key of the status, or nothing. */
  static Map<String, List<String>> find(SwarmState swarm) {
    if (swarm.services().stream().noneMatch(it -> it.name().equals(ServiceRoutes.ROUTER))) {
      return Map.of();
    }
    TasksDomains domains = ServiceRoutes.domains(swarm);
    List<String> names =
        swarm.services().stream()
            .filter(domains::couldBePublic)
            .filter(ServiceRoutes::exist)
            .map(Service::name)
            .sorted()
            .toList();
    return names.isEmpty() ? Map.of() : Map.of("publicNames", names);
  }
}
