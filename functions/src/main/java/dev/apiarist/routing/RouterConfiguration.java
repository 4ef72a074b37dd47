package dev.apiarist.routing;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Task;
import dev.apiarist.cluster.load.SleepLabel;
import dev.apiarist.json.Json;
import dev.apiarist.json.NoteText;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * The configurations of HTTP routers, from the labels of all services. If two services want the
 * same route, the older one gets it.
 */
public final class RouterConfiguration {
  /** Lambda's responses have at most 6 MB. */
  private static final int MAX_LENGTH = 4_000_000;

  /** So that no single service takes the room of the others. */
  private static final int MAX_BYTES_PER_SERVICE = 100_000;

  private static final String NO_ROOM =
      "the routes of older services take all of the cluster's room: remove some domains or paths";

  /**
   * A configuration.
   *
   * @param problems by the name of the service
   */
  public record Result(String text, Map<String, RouteProblems> problems) {
    /** Passes on the name of each service with problems, and these as one text. */
    public void describeProblems(BiConsumer<String, String> receiver) {
      problems.forEach(
          (service, it) -> {
            if (!it.text().isEmpty()) {
              receiver.accept(service, it.text());
            }
          });
    }

    /** Returns why services lack a route, by their names. */
    public Map<String, String> refusals() {
      Map<String, String> refusals = new LinkedHashMap<>();
      problems.forEach((service, it) -> it.refusal().ifPresent(why -> refusals.put(service, why)));
      return refusals;
    }

    private boolean fits() {
      return text.length() <= MAX_LENGTH && NoteText.fits(Json.write(text));
    }
  }

  private RouterConfiguration() {}

  /** Returns the configuration file of HAProxy. */
  public static Result haproxy(List<Service> services, RouterSetup setup) {
    RouterSetup sized = setup.sizedFor(services);
    return fitted(
        services,
        some -> {
          HaproxyConfiguration haproxy = new HaproxyConfiguration(sized);
          Map<String, RouteProblems> problems = new LinkedHashMap<>();
          some.forEach(it -> problems.put(it.name(), haproxy.add(it)));
          return new Result(haproxy.text(), problems);
        });
  }

  /**
   * Returns that file for services without networks, as in tests and benchmarks.
   *
   * @param refused receives the name of a service and its problems
   */
  public static String haproxy(List<Service> services, BiConsumer<String, String> refused) {
    Result result = haproxy(services, RouterSetup.UNKNOWN);
    result.describeProblems(refused);
    return result.text();
  }

  /**
   * Returns the JSON for Traefik's HTTP provider.
   *
   * @param filter selects the services
   * @param tasks returns the tasks of a service
   */
  public static Result traefik(
      List<Service> services, TraefikFilter filter, Function<Service, List<Task>> tasks) {
    return fitted(
        services,
        some -> {
          TraefikConfiguration traefik = new TraefikConfiguration(filter, tasks);
          Map<String, RouteProblems> problems = new LinkedHashMap<>();
          for (Service service : some) {
            try {
              traefik.add(service);
            } catch (IllegalArgumentException reason) {
              problems.put(service.name(), RouteProblems.refused(reason.getMessage()));
            }
          }
          return new Result(traefik.json(), problems);
        });
  }

  /**
   * Builds a configuration of the oldest services that fit. One that is too large could not be
   * stored, and routers would keep the former routes and passwords of all services.
   */
  private static Result fitted(List<Service> services, Function<List<Service>, Result> build) {
    List<Service> all = oldestFirst(services);
    Result whole = build.apply(all);
    if (whole.fits()) {
      return whole;
    }
    int fitting = 0;
    int tooMany = all.size();
    while (tooMany - fitting > 1) {
      int middle = (fitting + tooMany) / 2;
      if (build.apply(all.subList(0, middle)).fits()) {
        fitting = middle;
      } else {
        tooMany = middle;
      }
    }
    Map<String, RouteProblems> problems = new LinkedHashMap<>(whole.problems());
    String withoutRoutes = build.apply(List.of()).text();
    for (Service late : all.subList(fitting, all.size())) {
      if (!build.apply(List.of(late)).text().equals(withoutRoutes)) {
        problems.put(late.name(), RouteProblems.refused(NO_ROOM));
      }
    }
    return new Result(build.apply(all.subList(0, fitting)).text(), problems);
  }

  /** Throws {@link IllegalArgumentException} with the reason if one service takes too much room. */
  static void requireRoom(long bytes) {
    if (bytes > MAX_BYTES_PER_SERVICE) {
      throw new IllegalArgumentException(
          "its routes take %d KB, but a service can have at most %d: remove some"
              .formatted(bytes / 1000, MAX_BYTES_PER_SERVICE / 1000));
    }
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
