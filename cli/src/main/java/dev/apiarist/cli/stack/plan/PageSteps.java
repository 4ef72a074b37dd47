package dev.apiarist.cli.stack.plan;

import dev.apiarist.cli.stack.engine.Changes;
import dev.apiarist.cli.stack.files.WantedService;
import dev.apiarist.cluster.Service;
import dev.apiarist.routing.ServiceRoutes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the earliest moment at which a deployment can request its page.
 *
 * @param services those that are left after the migrations, by their names
 */
record PageSteps(Situation situation, Page page, Map<String, WantedService> services) {
  /** Returns the page's service, if it gets new tasks and one of them can run beside the others. */
  private Optional<WantedService> tried() {
    return Optional.ofNullable(services.get(page.service()))
        .filter(it -> changes(it).filter(Changes::affectsContainers).isPresent())
        .filter(it -> page.versionCheck().isPresent() && mayOverlap(it));
  }

  private boolean mayOverlap(WantedService wanted) {
    Service next = situation.complete(wanted.spec()).service();
    return next.replicas().orElse(1) > 0
        && !next.runsToCompletion()
        && next.surgeRefusal().isEmpty()
        && !next.keepsFiles()
        && (next.startsFirst() || next.allowsAdditionalTasks());
  }

  /** Empty for a new service. */
  private Optional<Changes> changes(WantedService wanted) {
    return situation.live(wanted.spec()).map(it -> situation.merger().changes(wanted.spec(), it));
  }

  /**
   * Returns the services that change before the {@link #versionCheck}: those that the file names as
   * dependencies, and those with another image that are new or do not work.
   */
  List<WantedService> neededFirst() {
    return tried()
        .map(tried -> changedOthers(tried).stream().filter(it -> isNeeded(it, tried)).toList())
        .orElse(List.of());
  }

  private List<WantedService> changedOthers(WantedService tried) {
    return services.values().stream()
        .filter(it -> !it.equals(tried) && !it.spec().service().isScheduled())
        .filter(it -> changes(it).map(changes -> !changes.isEmpty()).orElse(true))
        .toList();
  }

  private boolean isNeeded(WantedService other, WantedService tried) {
    return dependencies(tried, new TreeSet<>()).contains(other.name())
        || (hasOtherImage(other, tried)
            && situation.live(other.spec()).filter(it -> !situation.isBroken(it)).isEmpty());
  }

  private static boolean hasOtherImage(WantedService other, WantedService tried) {
    return !other.spec().image().equals(tried.spec().image());
  }

  private Set<String> dependencies(WantedService service, Set<String> found) {
    for (String name : service.dependsOn()) {
      WantedService needed = services.get(name);
      if (needed != null && found.add(name)) {
        dependencies(needed, found);
      }
    }
    return found;
  }

  Optional<Step> versionCheck() {
    return tried()
        .map(
            it ->
                new Step.CheckVersion(
                    page.versionCheck().orElseThrow(), it.spec(), it.login(), advice(it)));
  }

  private String advice(WantedService tried) {
    String earlier = shortNames(neededFirst().stream());
    String later =
        shortNames(
            changedOthers(tried).stream()
                .filter(it -> !isNeeded(it, tried))
                .filter(it -> hasOtherImage(it, tried) || changes(it).isEmpty()));
    StringBuilder advice = new StringBuilder();
    if (!earlier.isEmpty()) {
      advice.append(". The cause may also be a service that has started first: " + earlier);
    }
    if (!later.isEmpty()) {
      advice.append(
          ". If it needs the new version of another service, write under it: depends_on: [%s]"
              .formatted(later));
    }
    return advice.toString();
  }

  private String shortNames(Stream<WantedService> named) {
    return named
        .map(it -> it.name().substring(situation.stack().length() + 1))
        .collect(Collectors.joining(", "));
  }

  /**
   * Returns the request during the watch, for a service without a temporary task. Its route must be
   * known to the proxies already, or they could give the error.
   */
  Optional<Step> earlyProbe() {
    boolean keepsRoute =
        Optional.ofNullable(services.get(page.service())).filter(this::keepsRoute).isPresent();
    boolean restartsAny =
        services.values().stream()
            .flatMap(it -> changes(it).stream())
            .anyMatch(Changes::affectsContainers);
    return keepsRoute && restartsAny && tried().isEmpty()
        ? Optional.of(new Step.EarlyProbe(page))
        : Optional.empty();
  }

  /** Whether its route stays. Without one of the router, any label may be another proxy's. */
  private boolean keepsRoute(WantedService wanted) {
    Service next = situation.complete(wanted.spec()).service();
    return situation
        .live(wanted.spec())
        .filter(it -> ServiceRoutes.exist(it.service()))
        .map(it -> ServiceRoutes.areSame(it.service(), next))
        .orElseGet(() -> changes(wanted).filter(it -> !it.affectsOwnLabels()).isPresent());
  }
}
