package dev.apiarist.cli.release;

import dev.apiarist.cli.access.AwsAccess;
import dev.apiarist.cli.access.Cluster;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.Server;
import dev.apiarist.cli.deploy.ContextSetup;
import dev.apiarist.cli.release.image.Registry;
import dev.apiarist.cli.release.settings.Destination;
import dev.apiarist.cli.release.site.Site;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.local.checkout.Checkout;
import dev.apiarist.local.checkout.EndpointsFile;
import dev.apiarist.program.ShellWord;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * A destination, with the account and the cluster that it means now.
 *
 * @param shell the variables for every call to AWS
 * @param local empty on AWS
 */
record ResolvedDestination(
    Destination destination,
    Map<String, String> shell,
    AwsAccess aws,
    String partition,
    String account,
    Cluster cluster,
    Optional<EndpointsFile> local) {
  /**
   * Finds the account and the cluster.
   *
   * @throws CommandException when the credentials are for another account than the destination's
   */
  static ResolvedDestination of(Destination destination, Map<String, String> callersShell) {
    return destination
        .onAws()
        .map(it -> onAws(destination, it, callersShell))
        .orElseGet(() -> inLocalCloud(destination));
  }

  private static ResolvedDestination onAws(
      Destination destination, Destination.AwsCluster place, Map<String, String> callersShell) {
    Map<String, String> shell = new HashMap<>(callersShell);
    shell.putAll(region(destination));
    ResolvedDestination target =
        of(destination, shell, Cluster.onAws(place.name(), shell), Optional.empty());
    AwsAccess.Caller caller = new AwsAccess.Caller(target.partition, target.account);
    place.account().ifPresent(it -> caller.requireAccount(destination.name(), it));
    return target;
  }

  private static ResolvedDestination inLocalCloud(Destination destination) {
    Cluster cluster = Cluster.inLocalCloud(new Server(Checkout.here()).requiredCluster());
    EndpointsFile local = cluster.local().orElseThrow();
    if (local.managers().isEmpty()) {
      throw new CommandException("no manager is in service yet");
    }
    return of(destination, local.environment(), cluster, Optional.of(local));
  }

  private static ResolvedDestination of(
      Destination destination,
      Map<String, String> shell,
      Cluster cluster,
      Optional<EndpointsFile> local) {
    AwsAccess aws = new AwsAccess(shell);
    AwsAccess.Caller caller = aws.caller();
    return new ResolvedDestination(
        destination, shell, aws, caller.partition(), caller.account(), cluster, local);
  }

  private static Map<String, String> region(Destination destination) {
    return Map.of("AWS_REGION", destination.region(), "AWS_DEFAULT_REGION", destination.region());
  }

  String stack() {
    return destination.stack();
  }

  String describe() {
    return "%s is the stack %s in the cluster %s, %s"
        .formatted(
            destination.name(),
            stack(),
            cluster.name(),
            local.isPresent()
                ? "in the local cloud"
                : "in the account %s in %s".formatted(account, destination.region()));
  }

  /**
   * Returns the variables that lead Docker's command to a manager. They name no context, because
   * another command can point that to a cluster of the same name in another account.
   */
  Map<String, String> connect() {
    Map<String, String> docker = new HashMap<>(region(destination));
    if (local.isPresent()) {
      docker.putAll(local.get().managers().getFirst().environment());
    } else if (ContextSetup.run(docker, cluster.name()) == 0) {
      docker.put("DOCKER_HOST", ContextSetup.host(cluster.name(), destination.region(), account));
    } else {
      throw new CommandException("cannot connect to the cluster " + cluster.name());
    }
    docker.put("DOCKER_CONTEXT", "default");
    return docker;
  }

  List<Group> groups() {
    return cluster.aws().groupsWithoutWarmPools(cluster.name());
  }

  /** Returns the beginning of the account's ARNs in IAM. */
  String iamAccount() {
    return "arn:%s:iam::%s".formatted(partition, account);
  }

  Registry registry() {
    return local
        .map(it -> Registry.inLocalCloud(it.registry()))
        .orElseGet(() -> Registry.inEcr(aws.clients().registryLogin()));
  }

  /** Empty if the cluster has no load balancer for it. */
  Optional<Site> site() {
    Optional<URI> secure =
        destination.domains().stream().findFirst().map(it -> URI.create("https://" + it));
    if (local.isPresent()) {
      URI address = secure.orElse(URI.create("http://" + destination.localHost()));
      Map<Integer, Integer> ports = local.get().loadBalancerPorts();
      if (!ports.containsKey(Site.portOf(address))) {
        return Optional.empty();
      }
      return Optional.of(
          new Site.Local(
              address, ports.getOrDefault(Site.HTTP, 0), ports.getOrDefault(Site.HTTPS, 0)));
    }
    Optional<String> balancer =
        Optional.ofNullable(cluster.stack().outputs().get("DefaultDNSTarget"));
    return secure
        .or(() -> balancer.map(it -> URI.create("http://" + it.toLowerCase(Locale.ROOT))))
        .map(it -> new Site.OnAws(it, balancer));
  }

  /** Returns the beginning of a command of the AWS CLI that the user can paste. */
  String awsCommand() {
    if (local.isEmpty()) {
      return "aws --region " + destination.region();
    }
    return ". %s && aws --endpoint-url %s"
        .formatted(
            ShellWord.quote(Checkout.here().environmentFile().toString()),
            local.get().awsEndpoint());
  }
}
