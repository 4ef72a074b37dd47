package dev.apiarist.cli.destination;

import dev.apiarist.cli.access.AwsAccess;
import dev.apiarist.cli.access.AwsOptions;
import dev.apiarist.cli.access.Cluster;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.Server;
import dev.apiarist.cli.access.SwarmChoice;
import dev.apiarist.cli.release.image.Registry;
import dev.apiarist.cli.release.needs.MissingResource;
import dev.apiarist.cli.release.needs.Queues;
import dev.apiarist.cli.release.settings.Destination;
import dev.apiarist.cli.release.settings.ReleaseSettings;
import dev.apiarist.cli.release.site.Site;
import dev.apiarist.local.checkout.Checkout;
import dev.apiarist.local.checkout.EndpointsFile;
import dev.apiarist.program.ShellWord;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** A destination in the local cloud. */
record LocalDestination(
    Destination destination,
    EndpointsFile endpoints,
    AwsAccess aws,
    AwsAccess.Caller caller,
    Cluster cluster)
    implements ResolvedDestination {
  static LocalDestination find(Destination destination) {
    Cluster cluster = Cluster.inLocalCloud(new Server(Checkout.here()).requiredCluster());
    EndpointsFile endpoints = cluster.local().orElseThrow();
    if (endpoints.managers().isEmpty()) {
      throw new CommandException("no manager is in service yet");
    }
    AwsAccess aws = new AwsAccess(endpoints.environment());
    return new LocalDestination(destination, endpoints, aws, aws.caller(), cluster);
  }

  @Override
  public Map<String, String> shell() {
    return endpoints.environment();
  }

  @Override
  public String place() {
    return "in the local cloud";
  }

  @Override
  public Map<String, String> prepareConnection(boolean repointsContext) {
    return endpoints.managers().getFirst().environment();
  }

  @Override
  public boolean hasManagerAt(String dockerHost) {
    return endpoints.managers().stream().anyMatch(it -> it.dockerHost().equals(dockerHost));
  }

  @Override
  public String clusterOptions(AwsOptions given) {
    return " --local";
  }

  @Override
  public Registry registry() {
    return Registry.inLocalCloud(endpoints.registry());
  }

  @Override
  public Optional<String> platform(ReleaseSettings settings) {
    return Optional.empty();
  }

  /** Its registry creates a repository at the first push. */
  @Override
  public List<MissingResource> missingRepositories(List<String> names) {
    return List.of();
  }

  /** The local cloud evaluates no policy of a queue. */
  @Override
  public boolean hasQueuePolicies() {
    return false;
  }

  @Override
  public Optional<String> endpointForTasks(String queuesUrl) {
    return Optional.of(Queues.endpointOf(queuesUrl));
  }

  @Override
  public Optional<Site> site() {
    URI address =
        destination.secureAddress().orElse(URI.create("http://" + destination.localHost()));
    if (!endpoints.loadBalancerPorts().containsKey(Site.portOf(address))) {
      return Optional.empty();
    }
    return Optional.of(new Site.Local(address, localPort(Site.HTTP), localPort(Site.HTTPS)));
  }

  private int localPort(int port) {
    return endpoints.loadBalancerPorts().getOrDefault(port, 0);
  }

  @Override
  public Optional<String> hostForCertificate() {
    return Optional.empty();
  }

  @Override
  public String describeAddress(Site site, Predicate<String> isRouted) {
    int port = localPort(Site.portOf(site.address()));
    String host = destination.localHost();
    String request =
        "curl -H 'Host: %s' http://127.0.0.1:%d".formatted(site.address().getHost(), port);
    if (!isRouted.test(host)) {
      return "To ask the site: " + request;
    }
    String advice =
        site.hasHttps()
            ? "If the application accepts only its own host, give it ${HOSTS} in the stack file, or run: "
                + request
                + "\n"
            : "";
    return advice + "The site's address is http://%s:%d".formatted(host, port);
  }

  /** Names no context, because one with the cluster's name may lead to production. */
  @Override
  public String putInto(String advice) {
    return SwarmChoice.after(loadVariables(), advice);
  }

  private static String loadVariables() {
    return ". " + ShellWord.quote(Checkout.here().environmentFile().toString());
  }

  @Override
  public String clusterUpdate() {
    return "./apiarist down and ./apiarist up. That deletes the local cloud's data";
  }
}
