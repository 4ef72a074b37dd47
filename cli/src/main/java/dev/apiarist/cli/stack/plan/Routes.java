package dev.apiarist.cli.stack.plan;

import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.watch.Failure;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.change.Routers;
import dev.apiarist.routing.Certificate;
import dev.apiarist.routing.ServiceRoutes;
import dev.apiarist.snapshot.SwarmReader;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Asks Apiarist's router which routes it would refuse after a deployment. */
public final class Routes {
  private Routes() {}

  /**
   * Whether another proxy takes the router's place, and may read the same labels in its own way.
   */
  private static boolean haveOtherProxy(List<Service> services) {
    return services.stream().noneMatch(Routers::isBundled)
        && services.stream().anyMatch(Routers::hasWebPort);
  }

  /**
   * Returns the refusals that stop a deployment: those of its new and changed services, and those
   * that they cause.
   */
  public static List<Failure> obstacles(
      List<Spec> changed, Set<String> removed, List<LiveService> allServices, Instant now) {
    if (haveOtherProxy(after(changed, removed, allServices, now))) {
      return List.of();
    }
    return refused(changed, removed, allServices, now).stream().map(Routes::asObstacle).toList();
  }

  /**
   * Returns the new and changed services whose password could travel in the clear.
   *
   * @param hasCertificate asks the cluster, which only a route with a password needs
   */
  static List<Failure> exposedPasswords(
      List<Spec> changed, List<Service> after, BooleanSupplier hasCertificate) {
    List<Service> dependent =
        changed.stream()
            .map(Spec::service)
            .filter(it -> ServiceRoutes.refusal(it).isEmpty())
            .filter(
                it ->
                    Stream.of(Certificate.values())
                        .anyMatch(state -> ServiceRoutes.refusal(it, state).isPresent()))
            .toList();
    if (dependent.isEmpty() || haveOtherProxy(after)) {
      return List.of();
    }
    Certificate certificate = Certificate.of(hasCertificate.getAsBoolean());
    List<Failure> refusals = new ArrayList<>();
    for (Service service : dependent) {
      ServiceRoutes.refusal(service, certificate)
          .ifPresent(why -> refusals.add(asObstacle(new Failure(service.name(), why))));
    }
    return refusals;
  }

  private static Failure asObstacle(Failure refusal) {
    return new Failure(refusal.subject(), "the router would refuse its route: " + refusal.reason());
  }

  /**
   * Returns the written services that would lack a route, and the others that would lose one. A
   * label without effect is no refusal.
   *
   * @param removed the names of services that are removed before the writes
   * @param allServices the services of all stacks
   */
  static List<Failure> refused(
      List<Spec> written, Set<String> removed, List<LiveService> allServices, Instant now) {
    Set<String> known =
        refusals(allServices.stream().map(LiveService::service).toList()).stream()
            .map(Failure::subject)
            .collect(Collectors.toCollection(HashSet::new));
    written.forEach(it -> known.remove(it.name()));
    return refusals(after(written, removed, allServices, now)).stream()
        .filter(it -> !known.contains(it.subject()))
        .toList();
  }

  /** Returns the services of all stacks as the router will see them after a deployment. */
  public static List<Service> after(
      List<Spec> written, Set<String> removed, List<LiveService> allServices, Instant now) {
    Map<String, Service> services = new TreeMap<>();
    allServices.forEach(it -> services.put(it.name(), it.service()));
    services.keySet().removeAll(removed);
    for (Spec spec : written) {
      services.compute(
          spec.name(), (_, live) -> createdAt(spec, live == null ? now : live.createdAt()));
    }
    return List.copyOf(services.values());
  }

  /** Returns a warning for each label of the service that has no effect on its routes. */
  static List<String> ignoredLabels(Spec spec) {
    return ServiceRoutes.problems(List.of(spec.service())).values().stream()
        .flatMap(it -> it.warnings().stream())
        .map(it -> spec.name() + ": " + it)
        .toList();
  }

  /** The older service gets a route that two want. */
  private static Service createdAt(Spec spec, Instant created) {
    return SwarmReader.readService(
        Map.of("ID", spec.name(), "CreatedAt", created.toString(), "Spec", spec.json()));
  }

  private static List<Failure> refusals(List<Service> services) {
    List<Failure> refusals = new ArrayList<>();
    ServiceRoutes.problems(services)
        .forEach((name, it) -> it.refusal().ifPresent(why -> refusals.add(new Failure(name, why))));
    return refusals;
  }
}
