package dev.apiarist.cli.stack.plan;

import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.watch.Failure;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.change.Routers;
import dev.apiarist.routing.ServiceRoutes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the routes that the bundled router would accept, but could not serve. */
final class RouterReach {
  private RouterReach() {}

  /** Leaves out a service that another proxy may serve, because they share a network. */
  static List<Failure> obstacles(List<Spec> changed, List<LiveService> allServices) {
    Optional<Spec> router =
        allServices.stream()
            .map(LiveService::spec)
            .filter(it -> Routers.isBundled(it.service()))
            .findFirst();
    if (router.isEmpty()) {
      return List.of();
    }
    List<Service> otherProxies =
        Stream.concat(allServices.stream().map(LiveService::spec), changed.stream())
            .map(Spec::service)
            .filter(it -> Routers.hasWebPort(it) && !Routers.isBundled(it))
            .toList();
    List<Failure> obstacles = new ArrayList<>();
    for (Spec spec : changed) {
      Service service = spec.service();
      if (ServiceRoutes.exist(service)
          && otherProxies.stream().noneMatch(it -> shareNetwork(it, service))) {
        obstacle(service, router.get())
            .ifPresent(it -> obstacles.add(new Failure(spec.name(), it)));
      }
    }
    return obstacles;
  }

  private static Optional<String> obstacle(Service service, Spec router) {
    if (!shareNetwork(service, router.service())) {
      return Optional.of(
          "the router could not pass on its requests, because they share no network. Add proxy to its networks, and to the file's networks: proxy: {external: true}");
    }
    return ServiceRoutes.secretsWithUsers(service).stream()
        .filter(it -> !router.configsAndSecrets().containsValue(it))
        .findFirst()
        .map(
            "nobody could log in, because the router lacks the secret %s. Create it, and run ./apiarist router again: docs/traffic.md#passwords"
                ::formatted);
  }

  private static boolean shareNetwork(Service one, Service other) {
    return !Collections.disjoint(
        one.currentRevision().networks(), other.currentRevision().networks());
  }
}
