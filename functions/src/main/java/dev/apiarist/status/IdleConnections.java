package dev.apiarist.status;

import dev.apiarist.cluster.Service;
import java.util.List;
import java.util.Map;

/** Finds the databases that lose idle connections. Jobs and stopped services have no clients. */
public final class IdleConnections {
  private IdleConnections() {}

  /** Returns their names under the key of the status, or nothing. */
  public static Map<String, List<String>> find(List<Service> services) {
    List<String> names =
        services.stream()
            .filter(Service::losesIdleConnections)
            .filter(it -> !it.runsToCompletion() && it.replicas().orElse(1) > 0)
            .map(Service::name)
            .sorted()
            .toList();
    return names.isEmpty() ? Map.of() : Map.of("losesIdleConnections", names);
  }
}
