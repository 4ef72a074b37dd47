package dev.apiarist.cli.release.site;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.release.settings.ReleaseSettings;
import dev.apiarist.cli.stack.engine.Time;
import dev.apiarist.cli.stack.plan.Step;
import java.net.URI;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The site of a stack after a release, and the page that the release must pass.
 *
 * @param access empty if the cluster has no load balancer for the destination
 * @param domains those of the destination
 * @param chosenPage the value of {@code x-apiarist.check}
 */
public record StackSite(
    Optional<Site> access, StackRoutes routes, List<String> domains, Optional<String> chosenPage) {
  /** Whether the release has a check, but this machine has no way to the routers. */
  public boolean lacksLoadBalancer() {
    return page().isPresent() && access.isEmpty();
  }

  /** Whether the stack has anything that a browser could open. */
  public boolean exists() {
    return access.isPresent() && (page().isPresent() || routes.useRouter());
  }

  /** Whether the router sends the site's page to this stack under a host. */
  public boolean isRouted(String host) {
    String scheme = access.orElseThrow().address().getScheme();
    return routes.serviceFor(URI.create(scheme + "://" + host + page().orElse("/"))).isPresent();
  }

  /** Returns the path that the release must pass. By default, only a routed stack has one. */
  private Optional<String> page() {
    return chosenPage
        .or(() -> routes.exist() ? Optional.of("/") : Optional.empty())
        .filter(it -> !it.equals(ReleaseSettings.NO_CHECK));
  }

  /**
   * Returns the release's check.
   *
   * @throws CommandException when its request would not reach this stack
   */
  public Optional<Step.Probe> check(Consumer<String> warnings) {
    if (page().isEmpty()) {
      return Optional.empty();
    }
    URI address = URI.create(access.orElseThrow().address() + page().get());
    String service = routes.useRouter() ? routedService(address) : serviceBehindOtherProxy();
    Set<String> hosts = new HashSet<>(domains);
    hosts.addAll(routes.hosts());
    hosts.add(address.getHost());
    Proof proof = proof(address);
    if (proof != Proof.BACKEND_HEADER) {
      warnings.accept(
          "the proxy does not say which service answers, so the check relies on the labels");
    }
    PageCheck check =
        new PageCheck(access.get(), page().get(), hosts, routes.ownServices(), proof, Time.REAL);
    if (routes.hasRouter()) {
      check.requireConnection();
    }
    check.requireOwnAnswer();
    return Optional.of(check.asStep(service));
  }

  private Proof proof(URI page) {
    if (routes.useRouter()) {
      return Proof.BACKEND_HEADER;
    }
    return routes.keepPage(page) ? Proof.EXISTING_ROUTE : Proof.NEW_PAGE;
  }

  private String routedService(URI page) {
    return routes
        .serviceFor(page)
        .orElseThrow(
            () ->
                new CommandException(
                    "the check of %s would not reach the stack %s\n  Give a service a route for it, as with apiarist.serviceDomain: ${HOSTS}. Or set x-apiarist.check to another page, or to none"
                        .formatted(page, routes.stack())));
  }

  private String serviceBehindOtherProxy() {
    Optional<String> service = routes.serviceForOtherProxy();
    if (service.isEmpty()) {
      throw new CommandException(
          "the check would not reach the stack %s, because %s\n  Add the labels for a route, or set x-apiarist.check to none"
              .formatted(
                  routes.stack(),
                  routes
                      .otherProxy()
                      .map(
                          it ->
                              it + " runs in place of the router, and no service has labels for it")
                      .orElse("no service has a route")));
    }
    return service.get();
  }
}
