package dev.apiarist.routing;

import dev.apiarist.cluster.Service;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/** Answers questions about the routes that HAProxy would have for a service. */
public final class ServiceRoutes {
  private ServiceRoutes() {}

  public static boolean exist(Service service) {
    return !of(service).orElse(List.of()).isEmpty();
  }

  public static boolean areRefused(Service service) {
    return of(service).isEmpty();
  }

  public static boolean allowPlainHttp(Service service) {
    return of(service).orElse(List.of()).stream()
        .anyMatch(it -> !it.port().equals("443") && !it.backend().requiresHttps());
  }

  private static Optional<List<HttpRoute>> of(Service service) {
    try {
      return Optional.of(HttpRoute.of(service, new HashSet<>()));
    } catch (IllegalArgumentException refused) {
      return Optional.empty();
    }
  }
}
