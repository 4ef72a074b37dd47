package dev.apiarist.cluster;

import dev.apiarist.cluster.TaskTemplate.Mount;
import dev.apiarist.settings.Quantities;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Says which files of a service are a cache. No guard for data applies to them. */
public final class Disposable {
  /** Service label: {@code true}, or the paths of mounts in the container. */
  public static final String LABEL = LabelKeys.PREFIX + "disposable";

  /** The mount paths of the bundled stacks' caches, by service. */
  private static final Map<String, String> BUNDLED =
      Map.of("ingress_router", "/var/lib/haproxy", "registry_mirror", "/var/lib/registry");

  private Disposable() {}

  /** Whether the files at this path of the service's containers are a cache. */
  public static boolean covers(Service service, String target) {
    String path = Mount.plainPath(target);
    return path.equals(BUNDLED.get(service.name()))
        || Quantities.readSwitch(value(service)).orElseGet(() -> paths(service).contains(path));
  }

  /** Returns why the label has no effect on a part of its value, which then stays protected. */
  public static Optional<String> problem(Service service) {
    return paths(service).stream()
        .filter(path -> !path.startsWith("/"))
        .findFirst()
        .map("must be true, or list paths of mounts such as /cache, not \"%s\""::formatted);
  }

  private static String value(Service service) {
    return service.labels().getOrDefault(LABEL, "");
  }

  private static List<String> paths(Service service) {
    if (Quantities.readSwitch(value(service)).isPresent()) {
      return List.of();
    }
    return Stream.of(value(service).split("[,\\s]+", -1))
        .filter(path -> !path.isEmpty())
        .map(Mount::plainPath)
        .toList();
  }
}
