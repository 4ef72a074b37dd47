package dev.apiarist.cli.preflight;

import static dev.apiarist.cluster.DependencyException.unless;
import static java.util.stream.Collectors.toMap;

import dev.apiarist.aws.AwsError;
import dev.apiarist.aws.SdkClients;
import dev.apiarist.aws.XmlElement;
import dev.apiarist.cli.access.AccountLimits;
import dev.apiarist.cli.access.AwsAccess;
import dev.apiarist.cli.access.ClusterStack.StackResource;
import dev.apiarist.cli.access.UnknownNameException;
import dev.apiarist.cluster.Node;
import dev.apiarist.infra.config.ClusterConfig;
import dev.apiarist.infra.config.ClusterConfig.GroupConfig;
import dev.apiarist.infra.config.NetworkConfig;
import dev.apiarist.infra.stack.ResourceNames;
import dev.apiarist.json.Json;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Stream;

/** A configuration, and the answers of its account that several checks need. */
final class Target {
  final AwsAccess aws;
  final ClusterConfig config;
  final ResourceNames names;
  final AccountLimits limits;

  /** The ARN of the user's credentials. */
  final Answer<String> caller;

  /** The resources that the cluster's stack has now. */
  final Answer<List<StackResource>> stack;

  final Answer<Set<String>> regionTypes;
  final Answer<List<String>> regionZones;

  /** The zones of {@code Fn::GetAZs}. */
  final Answer<List<String>> defaultZones;

  /** Those of the user's subnets in the configuration that exist, by ID. */
  final Answer<Map<String, XmlElement>> subnets;

  private final Duration limit;

  /** Starts the reads. Each must end within the limit. */
  Target(AwsAccess aws, ClusterConfig config, Duration limit) {
    this.aws = aws;
    this.config = config;
    this.limit = limit;
    this.names = new ResourceNames(config.cluster());
    this.limits = new AccountLimits(aws);
    this.caller =
        start(() -> aws.query("sts", "2011-06-15", "GetCallerIdentity", Map.of()).text("Arn"));
    this.stack = start(this::readStack);
    this.regionTypes = start(limits::instanceTypes);
    this.regionZones = start(this::readZones);
    this.defaultZones = start(this::readDefaultZones);
    this.subnets = start(this::readSubnets);
  }

  <T> Answer<T> start(Callable<T> read) {
    return new Answer<>(limit, read);
  }

  /** Starts a read that a check can do without. The check has time left when the read times out. */
  <T> Answer<T> startOptional(Callable<T> read) {
    return new Answer<>(limit.dividedBy(2), read);
  }

  /** Makes a call with the SDK, and translates its exceptions. */
  <T> T call(String name, Function<SdkClients, T> call) {
    return call(aws, name, call);
  }

  private static <T> T call(AwsAccess aws, String name, Function<SdkClients, T> call) {
    return AwsError.call(name, () -> call.apply(aws.clients().forSlowCalls().sdk()));
  }

  String region() {
    return aws.clients().region();
  }

  String account() {
    return caller.get().split(":", -1)[4];
  }

  String roleArn(String name) {
    return "arn:%s:iam::%s:role/%s".formatted(caller.get().split(":", -1)[1], account(), name);
  }

  /** Returns the step that runs a command of the AWS CLI in this account and region. */
  String run(String command) {
    return "run: aws %s --region %s%s".formatted(command, region(), aws.profileOption());
  }

  /** Returns the value of an SSM parameter; empty if there is none. */
  static Optional<String> parameter(AwsAccess aws, String name) {
    return unless(
            "ParameterNotFound",
            () -> call(aws, "ssm GetParameter", sdk -> sdk.ssm().getParameter(it -> it.name(name))))
        .map(answer -> answer.parameter().value());
  }

  List<GroupConfig> groups() {
    return groups(config);
  }

  static List<GroupConfig> groups(ClusterConfig config) {
    return Stream.concat(Stream.of(config.managers()), config.groups().stream()).toList();
  }

  /** Returns a group's section in the configuration. */
  static String key(GroupConfig group) {
    return group.role() == Node.Role.MANAGER ? "managers" : "groups." + group.name();
  }

  /** Returns the step that sets a group's own instance types. */
  String setTypes(GroupConfig group, List<String> types) {
    return Json.at(config.settings(), "groups", group.name().value(), "instanceTypes") == null
        ? Finding.set(key(group) + ".instanceType", types.getFirst())
        : Finding.set(key(group) + ".instanceTypes", types);
  }

  /** Whether the stack exists, or may. */
  boolean mayExist() {
    return stack.ifKnown().map(resources -> !resources.isEmpty()).orElse(true);
  }

  /** Returns the IDs of the stack's resources of a type. */
  List<String> own(String type) {
    return stack.get().stream()
        .filter(it -> it.type().equals(type))
        .map(StackResource::physicalId)
        .toList();
  }

  /** Returns the zones of the nodes, in the order of their subnets, as far as they exist. */
  List<String> zones() {
    NetworkConfig network = config.network();
    if (network instanceof NetworkConfig.ExistingVpc vpc) {
      return vpc.subnets().stream()
          .flatMap(id -> Stream.ofNullable(subnets.get().get(id)))
          .map(subnet -> subnet.text("availabilityZone"))
          .toList();
    }
    return network.zoneNames().isEmpty()
        ? defaultZones.get().stream().limit(network.zoneCount()).toList()
        : network.zoneNames().stream().filter(regionZones.get()::contains).toList();
  }

  /** The CDK deletes a stack whose creation has failed, and ignores what its rollback has kept. */
  private List<StackResource> readStack() {
    try {
      return aws.stack(config.cluster().value()).resources().stream()
          .filter(it -> !it.status().equals("DELETE_SKIPPED"))
          .toList();
    } catch (UnknownNameException noStack) {
      return List.of();
    }
  }

  private List<String> readZones() {
    return sorted(
        aws.describe(
            "DescribeAvailabilityZones", "availabilityZoneInfo", "zone-type=availability-zone"),
        "zoneName");
  }

  /**
   * CloudFormation knows the zones with a default subnet, or all if there are none
   * (https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/intrinsic-function-reference-getavailabilityzones.html).
   */
  private List<String> readDefaultZones() {
    List<String> zones =
        sorted(
            aws.describe("DescribeSubnets", "subnetSet", "default-for-az=true"),
            "availabilityZone");
    return zones.isEmpty() ? regionZones.get() : zones;
  }

  private static List<String> sorted(List<XmlElement> items, String member) {
    return items.stream().map(it -> it.text(member)).sorted().toList();
  }

  private Map<String, XmlElement> readSubnets() {
    List<String> ids =
        switch (config.network()) {
          case NetworkConfig.NewVpc _ -> List.of();
          case NetworkConfig.AddedSubnets vpc -> vpc.publicSubnets();
          case NetworkConfig.ExistingVpc vpc ->
              Stream.concat(vpc.subnets().stream(), vpc.publicSubnets().stream()).toList();
        };
    return ids.isEmpty()
        ? Map.of()
        : aws
            .describe("DescribeSubnets", "subnetSet", "subnet-id=" + String.join(",", ids))
            .stream()
            .collect(toMap(it -> it.text("subnetId"), it -> it));
  }
}
