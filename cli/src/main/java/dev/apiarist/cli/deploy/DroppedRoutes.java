package dev.apiarist.cli.deploy;

import dev.apiarist.cluster.Excerpt;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.Service;
import dev.apiarist.controller.labels.ConfigurationPublisher;
import dev.apiarist.json.Json;
import dev.apiarist.routing.Certificate;
import dev.apiarist.routing.ServiceRoutes;
import dev.apiarist.snapshot.SwarmReader;
import dev.apiarist.store.ControllerMemory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The routes that a cluster serves now, and would refuse after an update. A snapshot lacks
 * passwords, the names of networks, and most labels of other programs, so the stored routes supply
 * them.
 *
 * @param certificate after the update
 * @param losesCertificate whether the redirects that nobody has asked for end with the update
 */
record DroppedRoutes(ControllerMemory memory, Certificate certificate, boolean losesCertificate) {
  /** How 0.7 has marked a name that could be public, unless only for other routers. */
  private static final Pattern PUBLIC_NAME =
      Pattern.compile("(?s)(?:(?!\\.else).)*?\\.notice \"([^\"]*)");

  private static final String TRAEFIK =
      "Traefik will get only services with the label traefik.enable: \"true\". Label them, and add &exposedByDefault=false to its endpoint";

  /**
   * Returns why the update must not start, with the lines to add.
   *
   * @param cluster is asked only if routes are stored
   */
  Optional<String> refusal(Supplier<List<Service>> cluster) {
    Optional<Map<String, String>> stored =
        memory.get(ConfigurationPublisher.ROUTES, ConfigurationPublisher.SUBJECT);
    if (stored.isEmpty()) {
      return Optional.empty();
    }
    List<Service> services = cluster.get();
    List<String> sections =
        List.of(stored.get().getOrDefault("haproxy", "").split("\nbackend ", -1));
    List<String> lines = new ArrayList<>();
    for (Service service : services) {
      List<String> backends =
          sections.stream()
              .filter(it -> nameOf(it).replaceFirst("\\.\\d+$", "").equals(service.name()))
              .toList();
      if (!backends.isEmpty()) {
        whyPublic(backends.getFirst())
            .or(() -> refusalOfLabels(service, sections.getFirst(), backends))
            .ifPresent(why -> lines.add(service.name() + ": " + why));
      }
    }
    if (mayServeUnaskedByTraefik(stored.get(), services)) {
      lines.add(TRAEFIK);
    }
    if (lines.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        "this update would take services offline:\n%s\n  Change them first. To update anyway, add %s"
            .formatted(
                lines.stream()
                    .map(it -> "  " + Excerpt.printable(it))
                    .collect(Collectors.joining("\n")),
                CdkCommand.ALLOW_DROPPED_ROUTES));
  }

  private static String nameOf(String backend) {
    return backend.lines().findFirst().orElse("");
  }

  private static Optional<String> whyPublic(String backend) {
    Matcher notice = PUBLIC_NAME.matcher(backend);
    return notice.lookingAt() ? Optional.of(notice.group(1)) : Optional.empty();
  }

  /** Asks the router's rules about labels that would give the service its present routes. */
  private Optional<String> refusalOfLabels(
      Service service, String frontend, List<String> backends) {
    Map<String, String> labels = new HashMap<>(service.labels());
    labels
        .keySet()
        .removeIf(it -> !it.matches("apiarist\\.(httpsOnly|denyHttp|redirect(When|Unless)).*"));
    for (String backend : backends) {
      String number = nameOf(backend).substring(service.name().length());
      routeLabels(frontend, backend)
          .forEach((key, value) -> labels.put(LabelKeys.PREFIX + key + number, value));
    }
    Service whole =
        SwarmReader.readService(
            Json.object("ID", "id", "Spec", Json.object("Name", service.name(), "Labels", labels)));
    return ServiceRoutes.refusal(whole, certificate);
  }

  private Map<String, String> routeLabels(String frontend, String backend) {
    String rule = "  use_backend " + nameOf(backend) + " if ";
    List<String> rules = frontend.lines().filter(it -> it.startsWith(rule)).toList();
    Map<String, String> labels = new HashMap<>();
    labels.put("port", "80");
    labels.put("servicePath", "/" + ",/".repeat(Math.max(0, rules.size() - 1)));
    if (rules.stream().anyMatch(it -> it.startsWith(rule + "{ dst_port 80 }"))) {
      labels.put("srcPort", "80");
    }
    if (backend.contains("http-request auth")) {
      labels.put("users", "stand:in");
    }
    if (backend.contains("x-forwarded-proto") && !losesCertificate) {
      labels.put("httpsOnly", "true");
    }
    return labels;
  }

  /** Before 0.8, a Traefik that named no filter got all services, from the item of HAProxy. */
  private boolean mayServeUnaskedByTraefik(Map<String, String> stored, List<Service> services) {
    long traefiks = services.stream().filter(it -> it.image().contains("traefik")).count();
    long filters =
        memory.subjects(ConfigurationPublisher.TRAEFIK_FILTER).stream()
            .filter(it -> it.startsWith("false"))
            .count();
    return stored.getOrDefault("traefik", "").contains("\"routers\"")
        && filters < Math.max(1, traefiks);
  }
}
