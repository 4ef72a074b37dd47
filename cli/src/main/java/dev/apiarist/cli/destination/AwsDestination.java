package dev.apiarist.cli.destination;

import dev.apiarist.cli.access.AwsAccess;
import dev.apiarist.cli.access.Cluster;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.ContextSetup;
import dev.apiarist.cli.access.SwarmChoice;
import dev.apiarist.cli.release.image.Registry;
import dev.apiarist.cli.release.needs.MissingResource;
import dev.apiarist.cli.release.needs.Repositories;
import dev.apiarist.cli.release.settings.Destination;
import dev.apiarist.cli.release.settings.ReleaseSettings;
import dev.apiarist.cli.release.site.Site;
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
  public Map<String, String> connectToManager() {
    if (ContextSetup.run(destination.regionVariables(), cluster.name()) != 0) {
      throw new CommandException("cannot connect to the cluster " + cluster.name());
    }
    return Map.of(
        "DOCKER_HOST", ContextSetup.host(cluster.name(), destination.region(), caller.account()));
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

  @Override
  public String awsCommand() {
    return "aws --region " + destination.region();
  }

  /** {@link #connectToManager} creates the context. */
  @Override
  public String putInto(String advice) {
    return SwarmChoice.withContext(cluster.name(), advice);
  }

  @Override
  public String clusterUpdate() {
    return "./apiarist deploy";
  }
}
