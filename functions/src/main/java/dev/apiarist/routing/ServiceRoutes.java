package dev.apiarist.routing;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.dns.BundledClient;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Answers questions about the routes that HAProxy would have for a service. */
public final class ServiceRoutes {
  /** The service that serves these routes. */
  public static final String ROUTER = BundledClient.ROUTER.service();

  /** A request with this header, of any value, gets {@link #BACKEND_HEADER} in its response. */
  public static final String CHECK_HEADER = "Apiarist-Check";

  /** Names the backend that has answered a check: see {@link #serviceOfBackend}. */
  public static final String BACKEND_HEADER = "Apiarist-Backend";

  /**
   * One route of a service.
   *
   * @param host a domain in lower case, possibly with {@code *.} before it; empty for every host
   * @param path the path without a slash at the end; empty for every path
   * @param port the port of the containers
   * @param speaksPlainHttp1 whether the containers get HTTP/1 without TLS
   */
  public record Endpoint(String host, String path, int port, boolean speaksPlainHttp1) {}

  private ServiceRoutes() {}

  /** Returns an endpoint for each route; none if the router refuses the service's labels. */
  public static List<Endpoint> endpoints(Service service) {
    return of(service).stream()
        .map(
            it ->
                new Endpoint(
                    it.host(), it.path(), it.backend().port(), it.backend().speaksPlainHttp1()))
        .toList();
  }

  /**
   * Returns the name of the service whose route gets a request.
   *
   * @param services all services of the swarm
   * @param host the header Host, which may have a port
   * @param path may have a query
   * @param routerPort 80 or 443
   */
  public static Optional<String> serviceFor(
      List<Service> services, String host, String path, int routerPort) {
    HaproxyConfiguration haproxy = new HaproxyConfiguration(RouterSetup.UNKNOWN);
    RouterConfiguration.oldestFirst(services).forEach(haproxy::add);
    return haproxy.serviceFor(
        host.replaceFirst("\\.*(:\\d*)?$", "").toLowerCase(Locale.ROOT),
        path.replaceFirst("\\?.*", ""),
        routerPort);
  }

  /**
   * Returns the service of a backend. The router's own names stay as they are: {@code not.found},
   * {@code ambiguous.path}, and {@code the.router} for a request that it refuses before any route.
   */
  public static String serviceOfBackend(String backend) {
    return backend.replaceFirst("(\\.\\d+)?(\\" + WaitingBackend.SUFFIX + ")?$", "");
  }

  /** Returns the problems of each service of a swarm, by its name. */
  public static Map<String, RouteProblems> problems(List<Service> services) {
    return RouterConfiguration.haproxy(services, RouterSetup.UNKNOWN).problems();
  }

  /** Whether the router treats the requests for two versions of a service alike. */
  public static boolean areSame(Service one, Service other) {
    return of(one).equals(of(other));
  }

  public static boolean exist(Service service) {
    return !of(service).isEmpty();
  }

  /** Returns the names of the secrets from which the router reads the users of its routes. */
  public static List<String> secretsWithUsers(Service service) {
    return of(service).stream()
        .flatMap(it -> UserList.secretIn(it.backend().text()).stream())
        .toList();
  }

  /** Returns why its labels leave it without any route. */
  public static Optional<String> refusal(Service service) {
    return refusal(service, Certificate.UNKNOWN);
  }

  /** Returns why its labels leave it without any route, with or without a certificate. */
  public static Optional<String> refusal(Service service, Certificate certificate) {
    try {
      var _ =
          HttpRoute.of(service, new RouterSetup(Optional.empty(), certificate), new HashSet<>());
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
    try {
      return HttpRoute.of(service, RouterSetup.UNKNOWN, new HashSet<>());
    } catch (IllegalArgumentException refused) {
      return List.of();
    }
  }
}
