package dev.apiarist.cli.release;

import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.MinorVersion;
import dev.apiarist.cli.bundled.ClusterTemplate;
import dev.apiarist.cli.release.needs.ClusterGaps;
import dev.apiarist.cli.release.needs.Conflicts;
import dev.apiarist.cli.release.settings.Destination;
import dev.apiarist.cli.release.settings.ProjectFiles;
import dev.apiarist.cli.release.settings.ReleaseSettings;
import dev.apiarist.cli.release.site.PageCheck;
import dev.apiarist.cli.release.site.Proof;
import dev.apiarist.cli.release.site.Site;
import dev.apiarist.cli.release.site.StackRoutes;
import dev.apiarist.cli.stack.DeployFlags;
import dev.apiarist.cli.stack.engine.Swarm;
import dev.apiarist.cli.stack.engine.Time;
import dev.apiarist.cli.stack.files.StackOutline;
import dev.apiarist.cli.stack.files.Variables;
import dev.apiarist.cli.stack.plan.AddedLabels;
import dev.apiarist.cli.stack.plan.Step;
import dev.apiarist.cluster.LabelKeys;
import dev.apiarist.cluster.group.Group;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * What a release knows before it builds or creates anything, and the faults that it can see then.
 *
 * @param site empty if the cluster has no load balancer for the destination
 */
record StackPreflight(
    ProjectFiles project,
    ResolvedDestination target,
    Optional<Site> site,
    Swarm swarm,
    StackVariables variables,
    StackOutline outline,
    StackRoutes routes,
    ClusterGaps gaps) {
  static StackPreflight take(
      ProjectFiles project,
      ResolvedDestination target,
      Optional<Site> site,
      Swarm swarm,
      DeployFlags flags) {
    StackVariables variables =
        new StackVariables(project, Variables.read(flags.envFiles()), target.groups());
    StackOutline outline = variables.outline(target.destination());
    StackRoutes routes =
        new StackRoutes(
            target.stack(), outline.services(), swarm.allServices(), flags.prunes(), swarm.now());
    ClusterGaps gaps =
        new ClusterGaps(
            groupNames(variables.groups(), swarm), ClusterTemplate.text(target.cluster()));
    return new StackPreflight(project, target, site, swarm, variables, outline, routes, gaps);
  }

  /** Refuses what another destination or another stack of the cluster uses. */
  void requireNoConflicts(Consumer<String> warnings) {
    Destination own = target.destination();
    Conflicts conflicts = new Conflicts(outline, project.settings().shared());
    for (Destination other : project.settings().neighboursOf(own)) {
      try {
        conflicts.compareWith(other.name(), variables.outline(other), other.mayShareCluster(own));
      } catch (CommandException unreadable) {
        warnings.accept(
            "cannot compare with the destination " + other.name() + ": " + unreadable.getMessage());
      }
    }
    conflicts.compareWith(swarm);
    conflicts.requireNone();
  }

  /** Refuses a stack that needs more than the cluster's file has. */
  void requireCompleteCluster() {
    List<String> lines = new ArrayList<>(gaps.of(outline.services()));
    if (page().isPresent() && site.isEmpty()) {
      lines.add("ingress: {group: web, ports: [80, 443]}");
    }
    if (routes.useRouter()
        && site.orElse(null) instanceof Site.OnAws aws
        && aws.balancer().isPresent()
        && aws.hasHttps()) {
      gaps.ofHttps(aws.address().getHost()).ifPresent(lines::add);
    }
    if (!lines.isEmpty()) {
      throw new CommandException(
          "the file of the cluster %s lacks these lines:\n    %s\n  Merge them into its apiarist.yaml, and run %s"
              .formatted(
                  target.cluster().name(),
                  String.join("\n    ", lines),
                  target.local().isPresent()
                      ? "./apiarist down and ./apiarist up. That deletes the local cloud's data"
                      : "./apiarist deploy"));
    }
  }

  /** Refuses a label that could cost a route on this cluster, before anything is built. */
  void requireKnownLabels() {
    AddedLabels.requireCurrentCluster(
        outline.services(), swarm.allServices(), () -> MinorVersion.of(target.cluster()));
  }

  /** The nodes of an adopted swarm can have a group's label without being in a group. */
  private static Set<String> groupNames(List<Group> groups, Swarm swarm) {
    Set<String> names = new HashSet<>(groups.stream().map(Group::pool).toList());
    swarm.nodes().forEach(it -> names.add(it.nodeLabels().getOrDefault(LabelKeys.GROUP, "")));
    return names;
  }

  /** Returns the path that the release must pass. By default, only a routed stack has one. */
  private Optional<String> page() {
    return project
        .settings()
        .check()
        .or(() -> routes.exist() ? Optional.of("/") : Optional.empty())
        .filter(it -> !it.equals(ReleaseSettings.NO_CHECK));
  }

  /**
   * Returns the release's check.
   *
   * @throws CommandException when its request would not reach this stack
   */
  Optional<Step.Probe> check(Consumer<String> warnings) {
    if (page().isEmpty()) {
      return Optional.empty();
    }
    URI address = URI.create(site.orElseThrow().address() + page().get());
    String service = routes.useRouter() ? routedService(address) : serviceBehindOtherProxy();
    Set<String> hosts = new HashSet<>(target.destination().domains());
    hosts.addAll(routes.hosts());
    hosts.add(address.getHost());
    Proof proof = proof(address);
    if (proof != Proof.BACKEND_HEADER) {
      warnings.accept(
          "the proxy does not say which service answers, so the check relies on the labels");
    }
    PageCheck check =
        new PageCheck(site.get(), page().get(), hosts, routes.ownServices(), proof, Time.REAL);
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
                        .formatted(page, target.stack())));
  }

  private String serviceBehindOtherProxy() {
    Optional<String> service = routes.serviceForOtherProxy();
    if (service.isEmpty()) {
      throw new CommandException(
          "the check would not reach the stack %s, because %s\n  Add the labels for a route, or set x-apiarist.check to none"
              .formatted(
                  target.stack(),
                  routes
                      .otherProxy()
                      .map(
                          it ->
                              it + " runs in place of the router, and no service has labels for it")
                      .orElse("no service has a route")));
    }
    return service.get();
  }

  /** Returns the sentence that says how to open the site, if the stack has one. */
  Optional<String> describeAddress() {
    if (site.isEmpty() || (page().isEmpty() && !routes.useRouter())) {
      return Optional.empty();
    }
    if (!(site.get() instanceof Site.Local local)) {
      return Optional.of("The site's address is " + site.get().address());
    }
    int port = local.localPort(local.address());
    String host = target.destination().localHost();
    String path = page().orElse("/");
    String request =
        "curl -H 'Host: %s' http://127.0.0.1:%d".formatted(local.address().getHost(), port);
    if (routes
        .serviceFor(URI.create(local.address().getScheme() + "://" + host + path))
        .isEmpty()) {
      return Optional.of("To ask the site: " + request);
    }
    String advice =
        local.hasHttps()
            ? "If the application accepts only its own host, give it ${HOSTS} in the stack file, or run: "
                + request
                + "\n"
            : "";
    return Optional.of(advice + "The site's address is http://%s:%d".formatted(host, port));
  }
}
