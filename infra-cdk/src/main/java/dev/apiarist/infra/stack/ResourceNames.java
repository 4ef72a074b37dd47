package dev.apiarist.infra.stack;

import dev.apiarist.cluster.use.UsageReports;
import dev.apiarist.infra.config.Architecture;
import dev.apiarist.infra.config.ClusterConfig;
import dev.apiarist.infra.config.ClusterConfig.GroupConfig;
import dev.apiarist.infra.config.MachineImage;
import dev.apiarist.infra.config.Name;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The fixed names of a cluster's resources. Functions and users refer to them. They also prevent a
 * second stack for the same cluster. A cluster's name must be unique in the account, because IAM
 * role names contain it.
 */
public record ResourceNames(Name cluster) {
  /** The managers' short group name. */
  static final String MANAGERS = "managers";

  /** The names of the lifecycle hooks in each group. */
  static final String LAUNCH_HOOK = "apiarist-launch";

  static final String TERMINATE_HOOK = "apiarist-terminate";

  public String stack() {
    return "Apiarist-" + cluster;
  }

  public String table() {
    return prefixed("");
  }

  String usageTable() {
    return UsageReports.table(cluster.value());
  }

  String function(FunctionKind kind) {
    return prefixed(kind.shortName());
  }

  String logGroup(FunctionKind kind) {
    return "/aws/lambda/" + function(kind);
  }

  /** The log group for the bootstrap and the engines of all nodes. */
  String nodeLogs() {
    return "/apiarist/" + cluster + "/nodes";
  }

  /** The log group for all containers. */
  String containerLogs() {
    return "/apiarist/" + cluster + "/containers";
  }

  /** The log groups that have fixed names. */
  public List<String> logGroups(ClusterConfig config) {
    List<String> names = new ArrayList<>(List.of(nodeLogs(), containerLogs()));
    for (FunctionKind kind : FunctionKind.values()) {
      if (kind != FunctionKind.NOTIFY || config.notifications().hasTarget()) {
        names.add(logGroup(kind));
      }
    }
    return names;
  }

  String events() {
    return prefixed("events");
  }

  /** The topic through which CloudWatch alarms reach the cluster. */
  public String alarms() {
    return prefixed("alarms");
  }

  /** The topic for {@code notify.email}. */
  public String mail() {
    return prefixed("mail");
  }

  String webhookDeadLetters() {
    return prefixed("webhook-dead-letters");
  }

  /** The dead-letter queue for notifications. */
  String undelivered() {
    return prefixed("notify-dead-letters");
  }

  /** Returns an Auto Scaling group's name for its short name. */
  String group(String shortName) {
    return prefixed(shortName);
  }

  /** Matches the names of all Auto Scaling groups in an event. */
  List<Object> groupPatterns(ClusterConfig config) {
    List<Object> patterns = new ArrayList<>(List.of(group(MANAGERS)));
    for (GroupConfig group : config.groups()) {
      patterns.add(group(group.name().value()));
      if (group.hasSizes()) {
        // No name in the file has a dot.
        patterns.add(Map.of("prefix", group(group.name() + ".")));
      }
    }
    return patterns;
  }

  String nodeRole(GroupConfig group) {
    return shortened(prefixed(group.roleNameSuffix()), 64);
  }

  String loadBalancer() {
    return shortened(prefixed(""), 32);
  }

  /** Ends a name with a hash if AWS refuses it. Functions only read the beginning. */
  private static String shortened(String name, int longest) {
    String hash = "-%04x".formatted(name.hashCode() & 0xffff);
    return name.length() <= longest ? name : name.substring(0, longest - hash.length()) + hash;
  }

  /** The prefix of the cluster's parameters, without a trailing slash. */
  public String parameters() {
    return "/apiarist/" + cluster;
  }

  /**
   * The parameter with the AMI that {@code ./apiarist image} has built from an image. The original
   * image is a part of the name, because its root device is a part of the launch template.
   */
  public String builtImage(MachineImage image, Architecture architecture) {
    return MachineImage.BUILDER_PARAMETERS
        + String.join("/", prefixed(""), architecture.awsName(), image.from().replaceAll("^/", ""));
  }

  /** The namespace of the cluster's metrics in CloudWatch. */
  String metrics() {
    return "Apiarist/" + cluster;
  }

  public String prefixed(String suffix) {
    return suffix.isEmpty() ? "apiarist-" + cluster : "apiarist-" + cluster + "-" + suffix;
  }

  /** The tag {@code Name} of the NAT instance. */
  public String natInstance() {
    return prefixed("nat");
  }
}
