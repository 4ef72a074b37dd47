package dev.apiarist.routing;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.dns.TasksDomains;
import dev.apiarist.cluster.load.SleepLabel;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * The configurations of HTTP routers, from the labels of all services. If two services want the
 * same route, the older one gets it.
 */
public final class RouterConfiguration {
  private RouterConfiguration() {}

  /**
   * Returns the configuration file of HAProxy.
   *
   * @param refused receives the name of a service and the reason for refusing its routes
   */
  public static String haproxy(
      List<Service> services, TasksDomains domains, BiConsumer<String, String> refused) {
    HaproxyConfiguration haproxy = new HaproxyConfiguration(domains);
    for (Service service : oldestFirst(services)) {
      String problems = haproxy.add(service).text();
      if (!problems.isEmpty()) {
        refused.accept(service.name(), problems);
      }
    }
    return haproxy.text();
  }

  /** Returns that file for services without networks, as in tests and benchmarks. */
  public static String haproxy(List<Service> services, BiConsumer<String, String> refused) {
    return haproxy(services, ServiceRoutes.USUAL_DOMAINS, refused);
  }

  /**
   * Returns the JSON for Traefik's HTTP provider.
   *
   * @param filter selects the services
   * @param tasks returns the tasks of a service
   * @param refused receives the name of a service and the reason for refusing its labels
   */
  public static String traefik(
      List<Service> services,
      TraefikFilter filter,
      Function<Service, List<Task>> tasks,
      BiConsumer<String, String> refused) {
    TraefikConfiguration traefik = new TraefikConfiguration(filter, tasks);
    for (Service service : oldestFirst(services)) {
      try {
        traefik.add(service);
      } catch (IllegalArgumentException reason) {
        refused.accept(service.name(), String.valueOf(reason.getMessage()));
      }
    }
    return traefik.json();
  }

  /** Returns after how long without a request a service sleeps; empty if it never does. */
  public static Optional<Duration> sleepAfter(Service service) {
    Optional<Duration> time = SleepLabel.read(service);
    return time.isPresent() && ServiceRoutes.exist(service) ? time : Optional.empty();
  }

  public static boolean needsTasks(Service service) {
    return TraefikConfiguration.needsTasks(service);
  }

  static List<Service> oldestFirst(List<Service> services) {
    return services.stream()
        .sorted(Comparator.comparing(Service::createdAt).thenComparing(Service::name))
        .toList();
  }
}
