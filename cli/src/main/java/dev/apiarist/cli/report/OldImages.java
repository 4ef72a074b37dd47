package dev.apiarist.cli.report;

import dev.apiarist.aws.XmlElement;
import dev.apiarist.cli.access.Cluster;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.infra.config.Name;
import dev.apiarist.infra.stack.ResourceNames;
import dev.apiarist.store.Remedies;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the nodes and the NAT instance whose machine image is old, and so lacks security updates.
 * It asks EC2 with the user's credentials.
 */
record OldImages(Ec2 ec2) {
  private static final long MAX_DAYS = 90;
  private static final String FOR_NODES =
      "run ./apiarist deploy and ./apiarist upgrade: see docs/upgrade.md";
  private static final String FOR_NAT =
      "raise network.natRevision and run ./apiarist deploy: see docs/costs.md#a-nat-instance";

  /** Returns the items of a list in EC2's answer. */
  interface Ec2 {
    List<XmlElement> list(String action, Map<String, String> parameters, String list);
  }

  static OldImages of(Cluster cluster) {
    return new OldImages(
        (action, parameters, list) ->
            cluster.aws().forSlowCalls().aws().list("ec2", "2016-11-15", action, parameters, list));
  }

  /**
   * Returns a note for each old image; empty if there is none.
   *
   * @param hostnames the names of nodes by instance ID
   */
  String notes(String cluster, Map<String, String> hostnames, Instant now) {
    try {
      Stream<XmlElement> nodes =
          instances(Map.of("Filter.1.Name", "tag:apiarist:cluster", "Filter.1.Value.1", cluster))
              .filter(it -> hostnames.containsKey(it.text("instanceId")));
      return Remedies.forCluster(
          cluster,
          notes(nodes, hostnames::get, FOR_NODES, now)
              + notes(natInstances(cluster), _ -> "the NAT instance", FOR_NAT, now));
    } catch (DependencyException failed) {
      return "Note: the age of the nodes' images is unknown: " + failed.reason() + "\n\n";
    }
  }

  private String notes(
      Stream<XmlElement> all, UnaryOperator<String> nameOfId, String remedy, Instant now) {
    Map<String, List<XmlElement>> byImage =
        all.collect(
            Collectors.groupingBy(it -> it.text("imageId"), TreeMap::new, Collectors.toList()));
    Map<String, String> created = creationDates(List.copyOf(byImage.keySet()));
    StringBuilder notes = new StringBuilder();
    byImage.forEach(
        (image, instances) -> {
          // An image that its owner has removed is older than each of its instances.
          List<String> times =
              new ArrayList<>(instances.stream().map(it -> it.text("launchTime")).toList());
          times.add(created.getOrDefault(image, times.getFirst()));
          long days =
              Duration.between(
                      times.stream().map(Instant::parse).min(Instant::compareTo).orElseThrow(), now)
                  .toDays();
          if (days > MAX_DAYS) {
            notes.append(
                "Note: the image %s of %s is %s%d days old. To get a newer one, %s\n\n"
                    .formatted(
                        image,
                        instances.stream()
                            .map(it -> nameOfId.apply(it.text("instanceId")))
                            .sorted()
                            .collect(Collectors.joining(", ")),
                        created.containsKey(image) ? "" : "at least ",
                        days,
                        remedy));
          }
        });
    return notes.toString();
  }

  /** Finds it by name. The nodes of a group called nat have that name too, but do not forward. */
  private Stream<XmlElement> natInstances(String cluster) {
    return instances(
        Map.of(
            "Filter.1.Name", "tag:Name",
            "Filter.1.Value.1", new ResourceNames(new Name(cluster)).natInstance(),
            "Filter.2.Name", "source-dest-check",
            "Filter.2.Value.1", "false",
            "Filter.3.Name", "instance-state-name",
            "Filter.3.Value.1", "running"));
  }

  private Stream<XmlElement> instances(Map<String, String> filters) {
    return ec2.list("DescribeInstances", filters, "reservationSet").stream()
        .flatMap(reservation -> reservation.child("instancesSet").children().stream());
  }

  /** A filter, unlike a list of IDs, does not fail for an image that is gone. */
  private Map<String, String> creationDates(List<String> images) {
    if (images.isEmpty()) {
      return Map.of();
    }
    Map<String, String> parameters =
        new HashMap<>(Map.of("IncludeDeprecated", "true", "Filter.1.Name", "image-id"));
    images.forEach(image -> parameters.put("Filter.1.Value." + (images.indexOf(image) + 1), image));
    return ec2.list("DescribeImages", parameters, "imagesSet").stream()
        .filter(it -> !it.text("creationDate").isEmpty())
        .collect(Collectors.toMap(it -> it.text("imageId"), it -> it.text("creationDate")));
  }
}
