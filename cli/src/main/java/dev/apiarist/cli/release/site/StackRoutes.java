package dev.apiarist.cli.release.site;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.stack.engine.LiveService;
import dev.apiarist.cli.stack.engine.Spec;
import dev.apiarist.cli.stack.plan.Routes;
import dev.apiarist.cli.stack.watch.Failure;
import dev.apiarist.cluster.Service;
import dev.apiarist.cluster.StackDeployment;
import dev.apiarist.cluster.change.Routers;
import dev.apiarist.json.Json;
import dev.apiarist.routing.ServiceRoutes;
import java.net.URI;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The routes of a swarm as they will be after a release.
 *
 * @param wanted the services of the stack's files
 * @param present the services of all stacks
 * @param prunes whether the release removes the stack's other services
 */
public record StackRoutes(
    String stack, List<Spec> wanted, List<LiveService> present, boolean prunes, Instant now) {
  /** Whether Apiarist's router serves the stack, or will do so. */
  public boolean useRouter() {
    return exist() && (hasRouter() || otherProxy().isEmpty());
  }

  /** Whether the stack has labels that the router understands. */
  public boolean exist() {
    return services().anyMatch(ServiceRoutes::exist);
  }

  /**
   * Returns the service of the files that gets a page from another proxy. If the labels do not
   * tell, it is the first one that has labels of such a proxy, or is a proxy itself.
   */
  public Optional<String> serviceForOtherProxy(URI page) {
    return Stream.concat(
            receiversBehindOtherProxy(page, services().toList()).stream(),
            services().filter(it -> Routers.hasWebPort(it) || ProxyLabels.of(it).exist()))
        .map(Service::name)
        .findFirst();
  }

  /** Returns how a service of the files gets a page; empty unless its files name a plain port. */
  Optional<DirectRequest> directRequest(String name, URI page) {
    Optional<Spec> spec = wanted.stream().filter(it -> it.name().equals(name)).findFirst();
    return spec.flatMap(it -> useRouter() ? routedPort(it.service(), page) : proxiedPort(it))
        .map(
            port ->
                new DirectRequest(
                    name, port, page, ProxyLabels.mayRewrite(spec.orElseThrow().service())));
  }

  private static Optional<Integer> routedPort(Service service, URI page) {
    List<ServiceRoutes.Endpoint> routes =
        ServiceRoutes.endpoints(service).stream()
            .filter(it -> page.getRawPath().startsWith(it.path()))
            .filter(it -> page.getHost().endsWith(it.host().replace("*", "")))
            .toList();
    boolean isClear =
        routes.stream()
            .allMatch(it -> it.speaksPlainHttp1() && it.port() == routes.getFirst().port());
    return isClear
        ? routes.stream().map(ServiceRoutes.Endpoint::port).findFirst()
        : Optional.empty();
  }

  private static Optional<Integer> proxiedPort(Spec spec) {
    if (!Routers.hasWebPort(spec.service())) {
      return ProxyLabels.of(spec.service()).port();
    }
    return Json.listAt(spec.json(), "EndpointSpec", "Ports").stream()
        .filter(it -> Json.longAt(it, 0, "PublishedPort") == Site.HTTP)
        .map(it -> (int) Json.longAt(it, 0, "TargetPort"))
        .findFirst();
  }

  /** Whether a service that the files no longer have gets a page until the end of the release. */
  boolean hasFormerServiceFor(URI page) {
    return serviceFor(page, present.stream().map(LiveService::service).toList())
        .filter(name -> wanted.stream().noneMatch(it -> it.name().equals(name)))
        .isPresent();
  }

  public boolean hasRouter() {
    return present.stream().anyMatch(it -> Routers.isBundled(it.service()));
  }

  /** Returns the service that has the router's ports, unless that is the router. */
  public Optional<String> otherProxy() {
    return Stream.concat(present.stream().map(LiveService::service), services())
        .filter(it -> Routers.hasWebPort(it) && !Routers.isBundled(it))
        .map(Service::name)
        .findFirst();
  }

  private Stream<Service> services() {
    return wanted.stream().map(Spec::service);
  }

  /**
   * Throws a {@link CommandException} if the router would refuse a route whose labels are new. The
   * plan of the deployment judges the others, because only it knows which services change.
   */
  public void requireAccepted() {
    List<Spec> changed = wanted.stream().filter(this::hasNewLabels).toList();
    List<Failure> refused = Routes.obstacles(changed, removed(), present, now);
    if (!refused.isEmpty()) {
      throw new CommandException(Failure.list("nothing was built or created", refused));
    }
  }

  private boolean hasNewLabels(Spec spec) {
    return present.stream()
        .filter(it -> it.name().equals(spec.name()))
        .noneMatch(
            it -> it.service().labels().entrySet().containsAll(spec.service().labels().entrySet()));
  }

  /** Returns the service of this stack to which the router sends a page, if it does so. */
  public Optional<String> serviceFor(URI page) {
    return serviceFor(page, Routes.after(wanted, removed(), present, now));
  }

  private Optional<String> serviceFor(URI page, List<Service> services) {
    return ServiceRoutes.serviceFor(services, page.getHost(), page.getRawPath(), Site.portOf(page))
        .filter(ownServices()::contains);
  }

  /** Whether the labels give a page to this stack, both before and after the release. */
  public boolean keepPage(URI page) {
    List<Service> before = present.stream().map(LiveService::service).toList();
    if (useRouter()) {
      return serviceFor(page, before).isPresent() && serviceFor(page).isPresent();
    }
    return ownsBehindOtherProxy(page, before)
        && ownsBehindOtherProxy(page, Routes.after(wanted, removed(), present, now));
  }

  private boolean ownsBehindOtherProxy(URI page, List<Service> services) {
    List<Service> receivers = receiversBehindOtherProxy(page, services);
    return !receivers.isEmpty()
        && receivers.stream().allMatch(it -> ownServices().contains(it.name()));
  }

  /**
   * Returns the services that can get a page. A label that names its host wins over one for any
   * host, and then the longest path wins.
   */
  private static List<Service> receiversBehindOtherProxy(URI page, List<Service> services) {
    ToIntFunction<Service> length = it -> ProxyLabels.of(it).matchedLength(page.getRawPath());
    List<Predicate<Service>> rules =
        List.of(
            it -> ProxyLabels.of(it).nameHost(page.getHost()),
            it -> ProxyLabels.of(it).matchAnyHost(),
            Routers::hasWebPort);
    for (Predicate<Service> rule : rules) {
      int longest = services.stream().filter(rule).mapToInt(length).max().orElse(-1);
      if (longest >= 0) {
        return services.stream().filter(rule.and(it -> length.applyAsInt(it) == longest)).toList();
      }
    }
    return List.of();
  }

  /** Returns the hosts that the stack's routes name, possibly with {@code *.} before them. */
  public List<String> hosts() {
    return services()
        .flatMap(it -> ServiceRoutes.endpoints(it).stream())
        .map(ServiceRoutes.Endpoint::host)
        .filter(it -> !it.isEmpty())
        .toList();
  }

  /** Also has those that the files no longer have, because they serve until the end. */
  public Set<String> ownServices() {
    Set<String> names = new HashSet<>(deployed());
    wanted.forEach(it -> names.add(it.name()));
    return names;
  }

  private Set<String> removed() {
    Set<String> names = new HashSet<>(prunes ? deployed() : Set.of());
    wanted.forEach(it -> names.remove(it.name()));
    return names;
  }

  private Set<String> deployed() {
    return present.stream()
        .filter(it -> stack.equals(it.service().labels().get(StackDeployment.NAMESPACE)))
        .map(LiveService::name)
        .collect(Collectors.toSet());
  }
}
