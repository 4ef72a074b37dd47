package dev.apiarist.cli.release.site;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.release.settings.ReleaseSettings;
import dev.apiarist.cli.stack.engine.Time;
import java.net.URI;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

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
  public Optional<PageCheck> check() {
    if (page().isEmpty()) {
      return Optional.empty();
    }
    URI address = address();
    var _ = service();
    Set<String> hosts = new HashSet<>(domains);
    hosts.addAll(routes.hosts());
    hosts.add(address.getHost());
    PageCheck check =
        new PageCheck(
            access.orElseThrow(),
            page().get(),
            hosts,
            routes.ownServices(),
            proof(address),
            Time.REAL);
    if (routes.hasRouter()) {
      check.requireConnection();
    }
    check.requireOwnAnswer();
    return Optional.of(check);
  }

  /** Whether the answer at the site's address could be another's, so its tasks must pass too. */
  public boolean mayGetAnotherAnswer() {
    return !routes.useRouter()
        || access.orElseThrow().mayLeadElsewhere()
        || routes.hasFormerServiceFor(address());
  }

  /**
   * Refuses a release whose tasks cannot be asked, if nothing else shows that it has answered.
   *
   * @param problem why they cannot
   */
  public void requireOwnAnswerWithoutTasks(String problem) {
    if (access.orElseThrow().mayLeadElsewhere() && proof(address()) == Proof.EXISTING_ROUTE) {
      throw new CommandException(
          "%s\n  The answer at %s could be from another site. Add what is missing. Or set x-apiarist.check to none, and pass a command that knows your release to --check"
              .formatted(problem, address()));
    }
  }

  /**
   * Returns the service that gets the check's page.
   *
   * @throws CommandException if the stack has none
   */
  public String service() {
    return serviceFor(address());
  }

  /** Returns how that service gets a page; empty if the page is another's, or its port unclear. */
  public Optional<DirectRequest> requestFor(URI page) {
    Optional<String> receiver =
        routes.useRouter() ? routes.serviceFor(page) : routes.serviceForOtherProxy(page);
    return receiver.filter(service()::equals).flatMap(it -> routes.directRequest(it, page));
  }

  /** Whether a service is seen to answer a path with a page or a redirect now. */
  public boolean servesNow(String service, String path) {
    return access
        .map(it -> Answer.ask(it, URI.create(it.address() + path)))
        .filter(it -> it.isSuccess() && it.service().orElse(service).equals(service))
        .isPresent();
  }

  private URI address() {
    return URI.create(access.orElseThrow().address() + page().orElseThrow());
  }

  private String serviceFor(URI page) {
    return routes.useRouter() ? routedService(page) : serviceBehindOtherProxy(page);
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

  private String serviceBehindOtherProxy(URI page) {
    Optional<String> service = routes.serviceForOtherProxy(page);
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
