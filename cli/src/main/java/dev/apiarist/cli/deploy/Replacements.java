package dev.apiarist.cli.deploy;

import dev.apiarist.cli.access.ClusterStack.StackResource;
import dev.apiarist.cluster.use.UsageReports;
import dev.apiarist.infra.config.ClusterConfig;
import dev.apiarist.json.Json;
import dev.apiarist.node.ExistingSwarm;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds the changes of an update that cost nodes, data or the overlay networks.
 *
 * @param deployed the stack's resources
 * @param before the stack's template; without entries if it cannot be read
 * @param after the new template
 */
record Replacements(
    List<StackResource> deployed,
    Map<String, @Nullable Object> before,
    Map<String, @Nullable Object> after) {
  /**
   * A type of resource whose loss does harm. The properties are those with "Update requires:
   * Replacement" in https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/.
   *
   * @param name the property that sets the physical ID; empty if AWS chooses it
   * @param fixed the other properties that an update cannot change
   */
  private record Kind(String type, String noun, String name, List<String> fixed, String harm) {}

  private static final Kind GROUP =
      new Kind(
          "AWS::AutoScaling::AutoScalingGroup",
          "group",
          "AutoScalingGroupName",
          List.of(),
          "The nodes of such a group are terminated.");

  private static final List<Kind> KINDS =
      List.of(
          new Kind(
              "AWS::EC2::Subnet",
              "subnet",
              "",
              List.of("AvailabilityZone", "CidrBlock", "VpcId"),
              "Nodes cannot move to another subnet, nor block volumes to another zone. Keep the section network as it was."),
          GROUP,
          new Kind(
              "AWS::EC2::Instance",
              "NAT instance",
              "",
              List.of(),
              "Its successor starts first. Connections from nodes to the internet then break once, and new ones can fail for about a minute."),
          new Kind(
              "AWS::DynamoDB::Table",
              "table",
              "TableName",
              List.of("KeySchema"),
              "The cluster loses its journal."),
          new Kind(
              "AWS::S3::Bucket",
              "bucket",
              "BucketName",
              List.of(),
              "The cluster no longer finds its backups."));

  /** Returns a warning for each kind of harm. */
  List<String> warnings(ClusterConfig config) {
    // Switching the measurements off removes their table, which holds nothing that must stay.
    String usageTable = UsageReports.table(config.cluster().value());
    List<String> warnings = new ArrayList<>();
    for (Kind kind : KINDS) {
      List<String> changes =
          deployed.stream()
              .filter(it -> it.type().equals(kind.type()) && !it.physicalId().equals(usageTable))
              .flatMap(it -> change(kind, it).stream())
              .toList();
      if (!changes.isEmpty()) {
        warnings.add(String.join("\n", changes) + "\n  " + kind.harm());
      }
    }
    changeOfDataPort(config.dataPort()).ifPresent(warnings::add);
    return warnings;
  }

  /** Returns the names of the Auto Scaling groups that the update removes or replaces. */
  List<String> removedGroups() {
    return deployed.stream()
        .filter(it -> it.type().equals(GROUP.type()) && change(GROUP, it).isPresent())
        .map(StackResource::physicalId)
        .toList();
  }

  private Optional<String> change(Kind kind, StackResource resource) {
    String start = "Warning: this update %s the %s %s";
    String id = resource.physicalId();
    if (Json.at(after, "Resources", resource.logicalId()) == null) {
      return Optional.of(start.formatted("removes", kind.noun(), id) + ".");
    }
    if (property(after, resource, kind.name()) instanceof String name && !name.equals(id)) {
      return Optional.of(start.formatted("replaces", kind.noun(), id) + " with " + name + ".");
    }
    for (String key : kind.fixed()) {
      Object old = property(before, resource, key);
      Object next = property(after, resource, key);
      if (old instanceof String && next instanceof String && !old.equals(next)) {
        return Optional.of(
            start.formatted("replaces", kind.noun(), id)
                + ": its %s changes from %s to %s.".formatted(key, old, next));
      }
      // Only CloudFormation knows the value of an expression, such as the region's first zone.
      if (old != null && !old.equals(next)) {
        return Optional.of(
            start.formatted("may replace", kind.noun(), id)
                + ": its %s is set differently.".formatted(key));
      }
    }
    return Optional.empty();
  }

  private static @Nullable Object property(
      Map<String, @Nullable Object> template, StackResource resource, String key) {
    return Json.at(template, "Resources", resource.logicalId(), "Properties", key);
  }

  private Optional<String> changeOfDataPort(int next) {
    long old = deployedDataPort().orElse((long) next);
    if (old == next) {
      return Optional.empty();
    }
    String change =
        next == ExistingSwarm.DATA_PORT
            ? "removes swarm.dataPort: " + old
            : "changes swarm.dataPort from %d to %d".formatted(old, next);
    return Optional.of(
        """
        Warning: this update %s.
          A swarm cannot change that port. Overlay networks fail unless the key has the Data Path Port of docker info.\
        """
            .formatted(change));
  }

  /** Reads the port from a rule of the security groups. Only its description identifies it. */
  private Optional<Long> deployedDataPort() {
    return Json.objectAt(before, "Resources").values().stream()
        .map(it -> Json.objectAt(it, "Properties"))
        .filter(it -> "Overlay networks".equals(it.get("Description")))
        .map(it -> Json.longAt(it, 0, "FromPort"))
        .filter(port -> port > 0)
        .findFirst();
  }
}
