package dev.apiarist.cli.destination;

import dev.apiarist.cli.access.AwsAccess;
import dev.apiarist.cli.access.AwsOptions;
import dev.apiarist.cli.access.Cluster;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.ContextSetup;
import dev.apiarist.cli.access.Server;
import dev.apiarist.cli.access.SwarmChoice;
import dev.apiarist.cli.release.image.Registry;
import dev.apiarist.cli.release.needs.MissingResource;
import dev.apiarist.cli.release.needs.Repositories;
import dev.apiarist.cli.release.settings.Destination;
import dev.apiarist.cli.release.settings.ReleaseSettings;
import dev.apiarist.cli.release.site.Site;
import dev.apiarist.cli.stack.engine.DockerContext;
import dev.apiarist.local.checkout.Checkout;
import dev.apiarist.program.ProgramException;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** A destination on AWS. */
record AwsDestination(
    Destination destination,
    Map<String, String> shell,
    AwsAccess aws,
    AwsAccess.Caller caller,
    Cluster cluster)
    implements ResolvedDestination {
  static AwsDestination find(Destination destination, Map<String, String> callersShell) {
    Destination.AwsCluster place = destination.onAws().orElseThrow();
    if (new Server(Checkout.here()).isUsedBy(callersShell)) {
      throw new CommandException(
          "%s is on AWS, but this shell's AWS_ENDPOINT_URL is the local cloud\n  Use another shell. For its rehearsal in the local cloud, add --local"
              .formatted(destination.name()));
    }
    Map<String, String> shell = new HashMap<>(callersShell);
    shell.putAll(destination.regionVariables());
    Cluster cluster = Cluster.onAws(place.name(), shell);
    AwsAccess aws = new AwsAccess(shell);
    AwsAccess.Caller caller = aws.caller();
    place.account().ifPresent(it -> caller.requireAccount(destination.name(), it));
    return new AwsDestination(destination, shell, aws, caller, cluster);
  }

  @Override
  public String place() {
    return "in the account %s in %s".formatted(caller.account(), destination.region());
  }

  @Override
  public Map<String, String> prepareConnection(boolean repointsContext) {
    Map<String, String> region = destination.regionVariables();
    int status =
        repointsContext
            ? ContextSetup.run(region, cluster.name())
            : ContextSetup.run(region, URI.create(host()).getAuthority(), "prepare");
    if (status != 0) {
      throw new CommandException("cannot connect to the cluster " + cluster.name());
    }
    return Map.of("DOCKER_HOST", host());
  }

  private String host() {
    return ContextSetup.host(cluster.name(), destination.region(), caller.account());
  }

  @Override
  public boolean hasManagerAt(String dockerHost) {
    return dockerHost.equals(host());
  }

  @Override
  public String clusterOptions(AwsOptions given) {
    boolean isAlsoLocal = new Server(Checkout.here()).cluster().equals(Optional.of(cluster.name()));
    return (isAlsoLocal ? " --aws" : "") + given.forRemedies(Optional.of(destination.region()));
  }

  @Override
  public Registry registry() {
    return Registry.inEcr(aws.clients().registryLogin());
  }

  @Override
  public Optional<String> platform(ReleaseSettings settings) {
    return settings.platform();
  }

  @Override
  public List<MissingResource> missingRepositories(List<String> names) {
    return new Repositories(aws, names).missing();
  }

  @Override
  public boolean hasQueuePolicies() {
    return true;
  }

  @Override
  public Optional<String> endpointForTasks(String queuesUrl) {
    return Optional.empty();
  }

  @Override
  public Optional<Site> site() {
    Optional<String> balancer = balancer();
    return destination
        .secureAddress()
        .or(() -> balancer.map(it -> URI.create("http://" + it.toLowerCase(Locale.ROOT))))
        .map(it -> new Site.OnAws(it, balancer));
  }

  @Override
  public Optional<String> hostForCertificate() {
    return balancer().isPresent()
        ? destination.secureAddress().map(URI::getHost)
        : Optional.empty();
  }

  private Optional<String> balancer() {
    return Optional.ofNullable(cluster.stack().outputs().get("DefaultDNSTarget"));
  }

  @Override
  public String describeAddress(Site site, Predicate<String> isRouted) {
    return "The site's address is " + site.address();
  }

  /** The context of the cluster's name may be missing, or lead to the local cloud. */
  @Override
  public String putInto(String advice) {
    String named = SwarmChoice.withContext(cluster.name(), advice);
    if (named.equals(advice) || hasContext()) {
      return named;
    }
    return COMMAND
        .matcher(advice)
        .replaceAll("./apiarist connect && $0 --context " + cluster.name());
  }

  private boolean hasContext() {
    try (DockerContext context = new DockerContext(cluster.name())) {
      return hasManagerAt(context.host());
    } catch (ProgramException missing) {
      return false;
    }
  }

  @Override
  public String clusterUpdate() {
    return "./apiarist deploy";
  }
}
