package dev.apiarist.routing;

import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.Task;
import dev.apiarist.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Collects Traefik's service labels as the JSON of its HTTP provider
 * (https://doc.traefik.io/traefik/providers/http/). Its tree is the same, but lists must be lists,
 * every router names its service, and a server has an address instead of a port.
 */
final class TraefikConfiguration {
  /** A label consists of the name of an object, such as {@code http.routers.web}, and a field. */
  private static final Pattern LABEL =
      Pattern.compile("traefik\\.((?:http|tcp|tls|udp)\\.\\w+\\.[^.]+)\\.([^.]+(?:\\.[^.]+){0,9})");

  /**
   * These fields need the addresses of the tasks. A service has one address for all of them, unless
   * it has {@code endpoint_mode: dnsrr}.
   */
  private static final Pattern NEEDS_TASKS =
      Pattern.compile(
          "(?i)traefik\\.\\w+\\.services\\.[^.]+\\.loadbalancer\\.(sticky|(passive)?healthcheck)\\b.*");

  private final TraefikFilter filter;
  private final Function<Service, List<Task>> tasks;
  private final Map<String, Map<String, @Nullable Object>> objects = new TreeMap<>();

  /**
   * @param tasks returns the tasks of a service
   */
  TraefikConfiguration(TraefikFilter filter, Function<Service, List<Task>> tasks) {
    this.filter = filter;
    this.tasks = tasks;
  }

  /**
   * Adds the objects in the labels of a service, or none of them: a router without its own
   * middlewares might publish a protected service.
   *
   * @throws IllegalArgumentException with the reason when they are not added
   */
  void add(Service service) {
    if (!filter.includes(service)) {
      return;
    }
    Map<String, Map<String, @Nullable Object>> added = read(service);
    RouterConfiguration.requireRoom(Json.write(added).length());
    List<String> taken = new ArrayList<>();
    added.forEach(
        (name, object) -> {
          if (!objects.getOrDefault(name, object).equals(object)) {
            taken.add(name);
          }
        });
    if (!taken.isEmpty()) {
      throw new IllegalArgumentException(
          "an older service defines " + String.join(", ", taken) + " differently");
    }
    objects.putAll(added);
  }

  private Map<String, Map<String, @Nullable Object>> read(Service service) {
    Map<String, Map<String, @Nullable Object>> objects = new TreeMap<>();
    new TreeMap<>(service.labels())
        .forEach(
            (label, value) -> {
              Matcher parts = LABEL.matcher(label);
              if (parts.matches()) {
                String field = parts.group(2);
                put(
                    objects.computeIfAbsent(parts.group(1), name -> newObject()),
                    field.replace("[", ".["),
                    TraefikFields.read(parts.group(1), field, value));
              }
            });
    objects.forEach(
        (name, object) -> {
          if (name.contains(".routers.")) {
            object.computeIfAbsent("service", key -> onlyService(name, objects.keySet()));
          } else if (object.get("loadBalancer") instanceof Map<?, ?> loadBalancer) {
            setServers(name, Json.asObject(loadBalancer), hosts(service));
          }
        });
    return objects;
  }

  String json() {
    Map<String, Map<String, Map<String, @Nullable Object>>> tree = new TreeMap<>();
    objects.forEach(
        (name, object) -> {
          String[] path = name.split("\\.", 3);
          tree.computeIfAbsent(path[0], protocol -> new TreeMap<>())
              .computeIfAbsent(path[1], type -> new TreeMap<>())
              .put(path[2], withLists(object));
        });
    return Json.write(tree);
  }

  /** Returns the name of the only service that a Swarm service defines for its routers. */
  private static String onlyService(String router, Set<String> names) {
    String prefix = router.replaceFirst("routers\\..*", "services.");
    List<String> services = names.stream().filter(name -> name.startsWith(prefix)).toList();
    if (services.size() != 1) {
      throw new IllegalArgumentException(router + " needs a label with its service");
    }
    return services.getFirst().substring(prefix.length());
  }

  static boolean needsTasks(Service service) {
    return service.labels().keySet().stream()
        .anyMatch(label -> NEEDS_TASKS.matcher(label).matches());
  }

  /**
   * Returns the names under which Traefik reaches a service. Docker's DNS server knows a container
   * by the first 12 digits of its ID in all its networks (moby/moby {@code
   * daemon/container_operations.go}: {@code buildEndpointDNSNames}).
   */
  private List<String> hosts(Service service) {
    List<String> containers =
        needsTasks(service)
            ? tasks.apply(service).stream()
                .filter(Task::isRunning)
                .flatMap(task -> task.container().stream())
                .map(id -> id.substring(0, Math.min(12, id.length())))
                .sorted()
                .toList()
            : List.of();
    return containers.isEmpty() ? List.of(service.name()) : containers;
  }

  private static void setServers(
      String name, Map<String, @Nullable Object> loadBalancer, List<String> hosts) {
    Map<String, @Nullable Object> server = Json.objectAt(loadBalancer.remove("server"));
    Object port = server.remove("port");
    Object scheme = server.remove("scheme");
    if (server.containsKey("url")) {
      loadBalancer.put("servers", List.of(server));
      return;
    }
    if (port == null) {
      throw new IllegalArgumentException(name + " needs a label with its port");
    }
    boolean isHttp = name.startsWith("http");
    String start = isHttp ? (scheme == null ? "http" : scheme) + "://" : "";
    List<Map<String, @Nullable Object>> servers = new ArrayList<>();
    for (String host : hosts) {
      Map<String, @Nullable Object> each = new TreeMap<>(server);
      each.put(isHttp ? "url" : "address", start + host + ":" + port);
      servers.add(each);
    }
    loadBalancer.put("servers", servers);
  }

  /** Traefik ignores the letter case of fields. */
  private static Map<String, @Nullable Object> newObject() {
    return new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
  }

  /** Puts a value at a path such as {@code tls.domains.[0].main}. */
  private static void put(Map<String, @Nullable Object> tree, String path, Object value) {
    int dot = path.indexOf('.');
    if (dot < 0) {
      tree.put(path, value);
      return;
    }
    String key = path.substring(0, dot);
    Object present = tree.get(key);
    Map<String, @Nullable Object> child =
        present instanceof Map<?, ?> ? Json.asObject(present) : newObject();
    tree.put(key, child);
    put(child, path.substring(dot + 1), value);
  }

  /** Replaces objects with keys such as {@code [0]} by lists. */
  private static @Nullable Object withLists(@Nullable Object tree) {
    if (!(tree instanceof Map<?, ?>)) {
      return tree;
    }
    Map<String, @Nullable Object> object = Json.asObject(tree);
    object.replaceAll((key, value) -> withLists(value));
    return object.containsKey("[0]") ? new ArrayList<>(object.values()) : object;
  }
}
