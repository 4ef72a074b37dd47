package dev.apiarist.cli.stack.plan;

import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.watch.Failure;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.change.Routers;
import dev.apiarist.routing.ServiceRoutes;
import dev.apiarist.snapshot.SwarmReader;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Asks Apiarist's router which routes it would refuse after a deployment. */
public final class Routes {
  private Routes() {}

  /** Returns the refusals that concern the services of a plan, or that they cause. */
  public static List<Failure> refused(Plan plan, Situation situation) {
    Set<String> removed =
        plan.steps()
            .filter(Step.Remove.class::isInstance)
            .map(Step::subject)
            .collect(Collectors.toSet());
    return refused(specs(plan), removed, situation.allServices(), situation.state().now());
  }

  /**
   * Returns the written services that would lack a route, and the others that would lose one. A
   * label without effect is no refusal.
   *
   * @param removed the names of services that are removed before the writes
   * @param allServices the services of all stacks
   */
  public static List<Failure> refused(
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

  /** Returns why a service that the router serves would lose its routes, as by a mistyped label. */
  static Optional<String> loss(Spec spec, Situation situation) {
    boolean isServed =
        situation.live(spec).filter(it -> ServiceRoutes.exist(it.service())).isPresent()
            && situation.allServices().stream().anyMatch(it -> Routers.isBundled(it.service()));
    return isServed
        ? ServiceRoutes.refusal(spec.service()).map("it would go offline, because "::concat)
        : Optional.empty();
  }

  private static List<Spec> specs(Plan plan) {
    List<Spec> specs = new ArrayList<>();
    for (Step step : plan.steps().toList()) {
      if (step instanceof Step.Write write) {
        specs.add(write.spec());
      } else if (step instanceof Step.Keep keep) {
        specs.add(keep.spec());
      }
    }
    return specs;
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
