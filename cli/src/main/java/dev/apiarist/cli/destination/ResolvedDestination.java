package dev.apiarist.cli.destination;

import dev.apiarist.cli.access.AwsAccess;
import dev.apiarist.cli.access.AwsOptions;
import dev.apiarist.cli.access.Cluster;
import dev.apiarist.cli.access.CommandException;
import dev.apiarist.cli.access.SwarmChoice;
import dev.apiarist.cli.release.image.Registry;
import dev.apiarist.cli.release.needs.MissingResource;
import dev.apiarist.cli.release.settings.Destination;
import dev.apiarist.cli.release.settings.ReleaseSettings;
import dev.apiarist.cli.release.site.Site;
import dev.apiarist.cli.stack.engine.DockerContext;
import dev.apiarist.cluster.group.Group;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A destination, with the account and the cluster that it means now. Its two implementations hold
 * all that commands do differently on AWS and in the local cloud.
 */
public sealed interface ResolvedDestination extends SwarmChoice
    permits AwsDestination, LocalDestination {
  /**
   * Finds the account and the cluster.
   *
   * @throws CommandException when the credentials are for another account than the destination's
   */
  static ResolvedDestination of(Destination destination, Map<String, String> callersShell) {
    return destination.isLocal()
        ? LocalDestination.find(destination)
        : AwsDestination.find(destination, callersShell);
  }

  Destination destination();

  /** Returns the variables for every call to AWS. */
  Map<String, String> shell();

  AwsAccess aws();

  AwsAccess.Caller caller();

  Cluster cluster();

  /** Says where the cluster is, such as "in the local cloud". */
  String place();

  /**
   * Prepares the connection to a manager, and returns the variables with its address.
   *
   * @param repointsContext whether an existing Docker context with the cluster's name must lead
   *     here afterwards. The local cloud never changes a context
   */
  Map<String, String> prepareConnection(boolean repointsContext);

  /** Whether a Docker endpoint leads to its cluster. */
  boolean hasManagerAt(String dockerHost);

  /** Returns the options that lead a command with the cluster's name here, each after a space. */
  String clusterOptions(AwsOptions given);

  Registry registry();

  /** Returns the platform of the images to build; empty for that of this machine. */
  Optional<String> platform(ReleaseSettings settings);

  List<MissingResource> missingRepositories(List<String> names);

  /** Whether its queues have a policy, which tells whether the command has created them. */
  boolean hasQueuePolicies();

  /** Returns the address that tasks must use in place of AWS's, given the queues' base URL. */
  Optional<String> endpointForTasks(String queuesUrl);

  /** Empty if the cluster has no load balancer for it. */
  Optional<Site> site();

  /** Returns the host for which the cluster's own load balancer needs a certificate. */
  Optional<String> hostForCertificate();

  /**
   * Says how to open its site.
   *
   * @param isRouted whether the stack has a route for a host
   */
  String describeAddress(Site site, Predicate<String> isRouted);

  /** Returns what the user must run after a change of the cluster's file. */
  String clusterUpdate();

  default String stack() {
    return destination().stack();
  }

  /** Returns the swarm's name for a service of the stack file. */
  default String fullName(String service) {
    return stack() + "_" + service;
  }

  default String describe() {
    return "%s is the stack %s in the cluster %s, %s"
        .formatted(destination().name(), stack(), cluster().name(), place());
  }

  /** Throws a {@link CommandException} if there is no such cluster. */
  default void requireCluster() {
    var _ = cluster().stack().outputs();
  }

  /** Returns the beginning of a command of the AWS CLI that the user can paste. */
  default String awsCommand() {
    return cluster().awsCommand();
  }

  /** Does what {@code ./apiarist connect} does on AWS, and returns Docker's variables. */
  default Map<String, String> connectAndRepointContext() {
    return dockerVariables(prepareConnection(true));
  }

  /** Connects, and leaves an existing Docker context as it is. The caller closes the result. */
  default DockerContext openManager() {
    return DockerContext.of(dockerVariables(prepareConnection(false)));
  }

  /**
   * Returns the variables that lead Docker's command to a manager. They name no context, because
   * another command can point that to a cluster of the same name in another account.
   */
  private Map<String, String> dockerVariables(Map<String, String> manager) {
    Map<String, String> docker = new HashMap<>(destination().regionVariables());
    docker.putAll(manager);
    docker.put("DOCKER_CONTEXT", "default");
    return docker;
  }

  default List<Group> groups() {
    return cluster().aws().groupsWithoutWarmPools(cluster().name());
  }

  /** Returns the beginning of the account's ARNs in IAM. */
  default String iamAccount() {
    return "arn:%s:iam::%s".formatted(caller().partition(), caller().account());
  }
}
