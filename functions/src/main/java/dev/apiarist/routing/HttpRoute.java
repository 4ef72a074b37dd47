package dev.apiarist.routing;

import dev.apiarist.cluster.Service;
import dev.apiarist.routing.RouteLabels.Format;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A route from a host and a path to a service. It comes from the service labels of Docker Flow
 * Proxy (https://github.com/docker-flow/docker-flow-proxy/blob/master/docs/usage.md).
 *
 * @param port the router's port, 80 or 443; empty for both
 * @param host a domain in lower case, possibly with {@code *.} before it; empty for every host
 * @param path the path without a slash at the end; empty for every path
 * @param prefix how all longer paths of the route begin
 */
record HttpRoute(String port, String host, String path, String prefix, HaproxyBackend backend) {
  /** All routes share the room of one {@link RouterConfiguration}. */
  private static final int MAX_PER_SERVICE = 250;

  private static final Pattern DESTINATION =
      Pattern.compile("(?:port|servicePath|serviceDomain)((?:\\.\\d+)?)");

  /**
   * Reads the routes of a service.
   *
   * @param ignored receives why labels have no effect
   * @throws IllegalArgumentException with the reason when a label is missing, or limits access in a
   *     way that is not supported
   */
  static List<HttpRoute> of(Service service, RouterSetup setup, Set<String> ignored) {
    Map<String, String> labels = labelsOf(service);
    Set<String> numbers = numbers(labels);
    if (numbers.isEmpty() || !service.isOn("notify", true)) {
      return List.of();
    }
    if (!service.name().matches("[\\w-]+")) {
      throw new IllegalArgumentException("its name is not valid");
    }
    for (String key : labels.keySet()) {
      UnsupportedLabels.reason(service, key, numbers).ifPresent(ignored::add);
    }
    labels.keySet().removeIf(key -> UnsupportedLabels.hasWrongPrefix(service, key));
    if (numbers.size() > 1 && !hasRouteWithoutNumber(labels, numbers)) {
      numbers.remove("");
    }
    List<RouteLabels> ports =
        numbers.stream().map(number -> new RouteLabels(service, labels, number, ignored)).toList();
    requireFew(ports);
    return ports.stream().flatMap(it -> routes(it, setup).stream()).toList();
  }

  /** Counts the ports that the labels of a service name, without checking the labels. */
  static int countPorts(Service service) {
    return numbers(labelsOf(service)).size();
  }

  /** Returns the labels without their prefix. */
  private static Map<String, String> labelsOf(Service service) {
    Map<String, String> labels = new TreeMap<>();
    for (String prefix : List.of("com.df.", "apiarist.")) {
      service.labels().entrySet().stream()
          .filter(label -> label.getKey().startsWith(prefix))
          .forEach(
              label -> labels.put(label.getKey().substring(prefix.length()), label.getValue()));
    }
    return labels;
  }

  /** Returns how the labels of each port end, such as {@code .1}. */
  private static Set<String> numbers(Map<String, String> labels) {
    Set<String> numbers = new TreeSet<>();
    for (String key : labels.keySet()) {
      Matcher destination = DESTINATION.matcher(key);
      if (destination.matches()) {
        numbers.add(destination.group(1));
      }
    }
    return numbers;
  }

  /** Counts before any route is built, because a few labels can describe millions. */
  private static void requireFew(List<RouteLabels> ports) {
    long count =
        ports.stream().mapToLong(it -> it.count("serviceDomain") * it.count("servicePath")).sum();
    if (count > MAX_PER_SERVICE) {
      throw new IllegalArgumentException(
          "it has %d routes, one for each domain and path, but a service can have at most %d: use *.example.com, or fewer paths"
              .formatted(count, MAX_PER_SERVICE));
    }
  }

  /**
   * Returns whether the labels without a number are a route, and not only defaults: each number has
   * another host or path instead.
   */
  private static boolean hasRouteWithoutNumber(Map<String, String> labels, Set<String> numbers) {
    return labels.containsKey("port")
        && numbers.stream()
            .allMatch(
                number ->
                    Stream.of("servicePath", "serviceDomain")
                        .anyMatch(
                            key -> labels.containsKey(key) && labels.containsKey(key + number)));
  }

  private static List<HttpRoute> routes(RouteLabels labels, RouterSetup setup) {
    List<String> domains = labels.values("serviceDomain", Format.DOMAIN);
    List<String> paths = labels.values("servicePath", Format.PATH);
    if ((domains.getFirst() + paths.getFirst()).isEmpty()) {
      throw new IllegalArgumentException("its label apiarist.servicePath is missing");
    }
    labels.value("reqMode", Format.REQUEST_MODE);
    String port = labels.value("srcPort", Format.SOURCE_PORT);
    boolean matchesSegments = labels.value("pathType", Format.PATH_TYPE).isEmpty();
    HaproxyBackend backend = HaproxyBackend.of(labels, setup);
    List<HttpRoute> routes = new ArrayList<>();
    for (String domain : domains) {
      String host = domain.replaceFirst("\\.$", "").toLowerCase(Locale.ROOT);
      for (String text : paths) {
        String path = text.replaceFirst("/+$", "");
        String prefix = matchesSegments || text.isEmpty() ? path + "/" : text;
        routes.add(new HttpRoute(port, host, path, prefix, backend));
      }
    }
    return routes;
  }

  /** Takes a host in lower case, without a port or a final dot. */
  boolean matchesTarget(String requestedHost, int routerPort) {
    if (!port.isEmpty() && !port.equals(Integer.toString(routerPort))) {
      return false;
    }
    if (host.startsWith("*")) {
      return requestedHost.endsWith(host.substring(1));
    }
    return host.isEmpty() || host.equals(requestedHost);
  }

  boolean matchesPath(String requestedPath) {
    return requestedPath.equals(path) || requestedPath.startsWith(prefix);
  }

  /** Whether other spellings of its path are refused, lest they get a shorter route's access. */
  boolean guardsPath() {
    return !path.isEmpty() && backend.limitsAccess();
  }
}
