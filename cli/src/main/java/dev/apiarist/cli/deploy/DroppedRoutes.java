package dev.apiarist.cli.deploy;

import dev.apiarist.cluster.Excerpt;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.SwarmState;
import dev.apiarist.cluster.dns.BundledClient;
import dev.apiarist.cluster.dns.TasksDomains;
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
import java.util.stream.Collectors;

/**
 * The routes that a cluster serves now, and would refuse after an update. A snapshot has neither
 * passwords nor Traefik's labels, so the stored routes supply them.
 */
final class DroppedRoutes {
  private static final String TRAEFIK =
      "Traefik will get only services with the label traefik.enable: \"true\". Label them, and add &exposedByDefault=false to its endpoint";

  private DroppedRoutes() {}

  /**
   * Returns why the update must not start, with the lines to add.
   *
   * @param cluster is asked only if routes are stored
   * @param certificate after the update
   */
  static Optional<String> refusal(
      ControllerMemory memory, Supplier<SwarmState> cluster, Certificate certificate) {
    Optional<Map<String, String>> stored =
        memory.get(ConfigurationPublisher.ROUTES, ConfigurationPublisher.SUBJECT);
    if (stored.isEmpty()) {
      return Optional.empty();
    }
    SwarmState swarm = cluster.get();
    List<String> lines = new ArrayList<>();
    List<String> backends =
        List.of(stored.get().getOrDefault("haproxy", "").split("\nbackend ", -1));
    TasksDomains domains = TasksDomains.in(swarm, BundledClient.ROUTER);
    for (Service service : swarm.services()) {
      List<String> own =
          backends.stream()
              .filter(it -> ServiceRoutes.serviceOfBackend(nameOf(it)).equals(service.name()))
              .toList();
      if (!own.isEmpty()) {
        domains
            .whyPublic(service)
            .or(() -> refusalOfLabels(service, own, certificate))
            .ifPresent(why -> lines.add(service.name() + ": " + why));
      }
    }
    if (mayServeUnaskedByTraefik(stored.get(), memory, swarm)) {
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

  /** Asks the router's rules, with stand-ins for the labels that the snapshot lacks. */
  private static Optional<String> refusalOfLabels(
      Service service, List<String> backends, Certificate certificate) {
    Map<String, String> labels = new HashMap<>(service.labels());
    for (String backend : backends) {
      String number = nameOf(backend).substring(service.name().length()).replace(".waiting", "");
      labels.putIfAbsent("apiarist.port" + number, "80");
      labels.putIfAbsent("apiarist.servicePath" + number, "/stand-in" + number);
      if (backend.contains("http-request auth") && !backend.contains("x-forwarded-proto")) {
        labels.put("apiarist.users" + number, "stand:in");
      }
    }
    Service whole =
        SwarmReader.readService(
            Json.object("ID", "id", "Spec", Json.object("Name", service.name(), "Labels", labels)));
    return ServiceRoutes.refusal(whole, certificate);
  }

  /** Before 0.8, a Traefik that named no filter got all services, from the item of HAProxy. */
  private static boolean mayServeUnaskedByTraefik(
      Map<String, String> stored, ControllerMemory memory, SwarmState swarm) {
    return stored.getOrDefault("traefik", "").contains("\"routers\"")
        && swarm.services().stream().anyMatch(it -> it.image().contains("traefik"))
        && memory.subjects(ConfigurationPublisher.TRAEFIK_FILTER).stream()
            .noneMatch(it -> it.startsWith("false"));
  }
}
