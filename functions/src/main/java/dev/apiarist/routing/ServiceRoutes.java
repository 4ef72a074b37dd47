package dev.apiarist.routing;

import dev.apiarist.cluster.Service;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/** Answers questions about the routes that HAProxy would have for a service. */
public final class ServiceRoutes {
  /** The service that serves these routes. */
  public static final String ROUTER = "ingress_router";

  private ServiceRoutes() {}

  public static boolean exist(Service service) {
    return !of(service).isEmpty();
  }

  /** Returns why its labels leave it without any route. */
  public static Optional<String> refusal(Service service) {
    try {
      var _ = HttpRoute.of(service, new HashSet<>());
      return Optional.empty();
    } catch (IllegalArgumentException refused) {
      return Optional.of(String.valueOf(refused.getMessage()));
    }
  }

  public static boolean allowPlainHttp(Service service) {
    return of(service).stream()
        .anyMatch(it -> !it.port().equals("443") && !it.backend().requiresHttps());
  }

  private static List<HttpRoute> of(Service service) {
    return refusal(service).isPresent() ? List.of() : HttpRoute.of(service, new HashSet<>());
  }
}
