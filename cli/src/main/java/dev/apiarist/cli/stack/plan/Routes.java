package dev.apiarist.cli.stack.plan;

import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.watch.Failure;
import dev.apiarist.cluster.Service;
import dev.apiarist.routing.RouterConfiguration;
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
    Map<String, Service> services = new TreeMap<>();
    situation.allServices().forEach(it -> services.put(it.name(), it.service()));
    Set<String> known =
        refusals(services).stream()
            .map(Failure::subject)
            .collect(Collectors.toCollection(HashSet::new));
    for (Step step : plan.steps().toList()) {
      known.remove(step.subject());
      if (step instanceof Step.Write write) {
        services.put(step.subject(), written(write.spec(), situation));
      } else if (step instanceof Step.Remove) {
        services.remove(step.subject());
      }
    }
    return refusals(services).stream().filter(it -> !known.contains(it.subject())).toList();
  }

  /** Returns why a service that the router serves would lose its routes, as by a mistyped label. */
  static Optional<String> loss(Spec spec, Situation situation) {
    boolean isServed =
        situation.live(spec).filter(it -> ServiceRoutes.exist(it.service())).isPresent()
            && situation.allServices().stream()
                .anyMatch(it -> it.name().equals(ServiceRoutes.ROUTER));
    return isServed
        ? ServiceRoutes.refusal(spec.service()).map("it would go offline, because "::concat)
        : Optional.empty();
  }

  /** The older service gets a route that two want. */
  private static Service written(Spec spec, Situation situation) {
    Instant created =
        situation.live(spec).map(it -> it.service().createdAt()).orElse(situation.state().now());
    return SwarmReader.readService(
        Map.of("ID", spec.name(), "CreatedAt", created.toString(), "Spec", spec.json()));
  }

  private static List<Failure> refusals(Map<String, Service> services) {
    List<Failure> refusals = new ArrayList<>();
    var _ =
        RouterConfiguration.haproxy(
            List.copyOf(services.values()), (name, why) -> refusals.add(new Failure(name, why)));
    return refusals;
  }
}
