package dev.apiarist.cli.access;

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
  private static final Pattern ON_AWS =
      Pattern.compile("ssh://(?<cluster>[^.]+)\\.(?<region>[^.]+)\\.\\d+\\.apiarist");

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

  /** Returns the version of the cluster's functions; empty if it is unknown. */
  public Optional<MinorVersion> version() {
    return anyCluster().flatMap(MinorVersion::of);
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
