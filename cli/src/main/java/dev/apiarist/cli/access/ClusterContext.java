package dev.apiarist.cli.access;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.Excerpt;
import dev.apiarist.json.Json;
import dev.apiarist.json.JsonException;
import dev.apiarist.local.checkout.Checkout;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A Docker context that may lead to a cluster.
 *
 * @param name the cluster that its description names, as in a context from {@code connect}
 * @param host Docker's endpoint
 */
public record ClusterContext(Optional<String> name, String host, Map<String, String> shell) {
  private static final Pattern DESCRIPTION = Pattern.compile("Apiarist cluster (\\S+)");
  private static final Pattern ON_AWS =
      Pattern.compile("ssh://(?<cluster>[^.]+)\\.(?<region>[^.]+)\\.(?<account>\\d+)\\.apiarist");

  /** Returns the context that the {@code docker} command uses. */
  static ClusterContext current(Map<String, String> shell) {
    Object context = DockerCommandTransport.inspectContext();
    return new ClusterContext(
        clusterIn(Json.textAt(context, "", "Metadata", "Description")),
        Json.textAt(context, "", "Endpoints", "docker", "Host"),
        shell);
  }

  /** Returns the cluster that the description of a context from {@code connect} names. */
  public static Optional<String> clusterIn(String description) {
    Matcher cluster = DESCRIPTION.matcher(description);
    return cluster.matches() ? Optional.of(cluster.group(1)) : Optional.empty();
  }

  /** Returns the cluster that the description names, in the region of the host. */
  public Optional<Cluster> cluster() {
    return name.map(it -> host.startsWith("ssh:") ? onAws(it) : Cluster.inLocalCloud(it));
  }

  /** Also finds the cluster of {@code DOCKER_HOST}, which has no description, by its host. */
  public Optional<Cluster> anyCluster() {
    return cluster()
        .or(() -> partOfHost("cluster").map(this::onAws))
        .or(() -> new Server(Checkout.here()).clusterAt(host));
  }

  /** Returns the region of a context from {@code connect} for a cluster on AWS. */
  Optional<String> region() {
    return partOfHost("region");
  }

  /**
   * Returns the cluster on AWS that the host names, if its functions answer. Otherwise returns the
   * context's swarm, with the reason.
   */
  Cluster clusterOrSwarm() {
    Cluster cluster = onAws(partOfHost("cluster").orElseThrow());
    try {
      requireAccount();
    } catch (CommandException | DependencyException withoutLogin) {
      return swarmOf(cluster, withoutLogin, false);
    }
    try (WebhookClient webhook = cluster.webhook()) {
      var _ = webhook.status();
      return cluster.asClusterOfContext();
    } catch (WebhookException refused) {
      return swarmOf(cluster, refused, !refused.isDenial());
    } catch (DependencyException failed) {
      return swarmOf(cluster, failed, failed.code() != ErrorCode.ACCESS_DENIED);
    } catch (CommandException | JsonException failed) {
      return swarmOf(cluster, failed, true);
    }
  }

  /** Returns the swarm of a cluster that only the description names, as in another local cloud. */
  Optional<Cluster> swarmOfUnknownCloud() {
    String reason = "It is neither on AWS nor in a local cloud that this copy of Apiarist runs";
    return name.map(it -> Cluster.swarmOf(new UncheckedCluster(it, reason, false), shell));
  }

  /** Refuses a {@code --region} that is not the host's. */
  public void requireRegion(AwsOptions options) {
    region().ifPresent(it -> options.requireRegion("the cluster of your Docker context", it));
  }

  /** Refuses credentials for another account than the host's. */
  public void requireAccount() {
    Optional<String> account = partOfHost("account");
    if (account.isPresent()) {
      AwsAccess aws = new AwsAccess(shell).withRegion(region().orElseThrow());
      aws.caller().requireAccount("it", account.get());
    }
  }

  private Cluster swarmOf(Cluster cluster, RuntimeException failure, boolean isProblem) {
    String reason =
        Excerpt.printable(String.valueOf(failure.getMessage()).replaceAll("\\s*\n\\s*", " "));
    return Cluster.swarmOf(new UncheckedCluster(cluster.name(), reason, isProblem), shell);
  }

  private Cluster onAws(String cluster) {
    Map<String, String> inRegion = new HashMap<>(shell);
    partOfHost("region").ifPresent(it -> inRegion.put("AWS_REGION", it));
    return Cluster.onAws(cluster, inRegion);
  }

  private Optional<String> partOfHost(String group) {
    return Optional.of(ON_AWS.matcher(host)).filter(Matcher::matches).map(it -> it.group(group));
  }
}
