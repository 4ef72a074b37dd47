package dev.apiarist.infra.config;

import dev.apiarist.bootstrap.EnrollSettings;
import dev.apiarist.bootstrap.EnvironmentMapping;
import dev.apiarist.bootstrap.MachineSettings;
import dev.apiarist.bootstrap.SecretRotation;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.group.CostCeiling;
import dev.apiarist.cluster.group.TagLabelMapping;
import dev.apiarist.cluster.load.LoadPermissions;
import dev.apiarist.controller.health.EmbeddedMetrics;
import dev.apiarist.http.WebhookSettings;
import dev.apiarist.node.ExistingSwarm;
import dev.apiarist.node.NodeLifecyclePolicy;
import dev.apiarist.notification.NotifySettings;
import dev.apiarist.request.ScalingPolicy;
import dev.apiarist.scheduler.Constraint;
import dev.apiarist.settings.CapacitySettings;
import dev.apiarist.settings.CapacitySettings.GroupPolicy;
import dev.apiarist.settings.CapacitySettings.Headroom;
import dev.apiarist.settings.Conflict;
import dev.apiarist.settings.Quantities;
import dev.apiarist.settings.Section;
import dev.apiarist.settings.ServiceRole;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A validated cluster configuration from {@code apiarist.yaml}.
 *
 * @param existingSwarm the swarm that the cluster joins; empty if it creates its own
 * @param dataPort the UDP port of the swarm's overlay networks
 * @param ingress the load balancer; empty if the cluster has none
 * @param groups the worker groups in the order of the file; at least one
 * @param defaultGroup the group for requests that name no group
 * @param admins the ARNs of those who may decrypt the cluster's secrets; empty if IAM policies
 *     decide
 * @param efs whether the cluster has a file system for volumes
 * @param volumes whether services can use block volumes
 * @param logRetention how long logs are kept, in whole days
 * @param containerLogs whether CloudWatch keeps the logs of containers
 * @param engineMetrics whether engines have metrics for Prometheus
 * @param settings the whole file as the user wrote it; the functions read their part of it
 */
public record ClusterConfig(
    Name cluster,
    NetworkConfig network,
    Optional<ExistingSwarm> existingSwarm,
    int dataPort,
    Optional<IngressConfig> ingress,
    GroupConfig managers,
    List<GroupConfig> groups,
    Name defaultGroup,
    MachineImage image,
    List<String> admins,
    FunctionConfig functions,
    WebhookSettings webhook,
    SecretRotation rotation,
    NotifySettings notifications,
    boolean efs,
    boolean volumes,
    Duration logRetention,
    boolean containerLogs,
    boolean engineMetrics,
    Map<String, @Nullable Object> settings) {

  /** The limit of an event pattern, 2 KB, must fit the names of all groups. */
  private static final int MOST_GROUPS = 30;

  private static final List<Long> RETENTION_DAYS =
      List.of(1L, 3L, 5L, 7L, 14L, 30L, 60L, 90L, 120L, 150L, 180L, 365L);

  private static final Pattern ADMIN =
      Pattern.compile("arn:aws[a-z-]*:iam::\\d{12}:(role|user)/[A-Za-z0-9+=,.@_/*-]+");

  public ClusterConfig {
    // A pattern for the names of its sizes is longer than that of two groups.
    long patterns = groups.size() + 2 * groups.stream().filter(GroupConfig::hasSizes).count();
    if (groups.isEmpty() || patterns > MOST_GROUPS) {
      throw new Conflict(
          List.of("groups.*"),
          "groups: %d: a cluster has 1 to %d worker groups, of which one with sizes counts as three"
              .formatted(groups.size(), MOST_GROUPS));
    }
    if (groups.stream().noneMatch(group -> group.name().equals(defaultGroup))) {
      throw new Conflict(
          List.of("groups.*"), "defaultGroup: " + defaultGroup + ": there is no such group");
    }
    if (admins.size() > 50 || !admins.stream().allMatch(arn -> ADMIN.matcher(arn).matches())) {
      throw new IllegalArgumentException(
          "admins: %s: at most 50 roles and users such as arn:aws:iam::123456789012:role/admin. * stands for any characters"
              .formatted(admins));
    }
    if (ingress.isPresent()) {
      requireTargets(ingress.get(), groups);
      requireNetwork(ingress.get(), network);
      ingress.get().requireClosed(dataPort);
    }
    requireOtherTopic(cluster, webhook, notifications);
    groups.forEach(group -> requireZone(group, network));
    ingress.ifPresent(it -> groups.forEach(group -> requireBalancedZone(it, group, network)));
    requireOneArchitecture(image, managers, groups);
    requireDisk(image, "managers", managers);
    groups.forEach(group -> requireDisk(image, "groups." + group.name(), group));
    // An even number beside the odd one of the existing swarm.
    if (managers.count() % 2 == 0 && existingSwarm.isEmpty()) {
      throw new Conflict(
          List.of("swarm.join"),
          "managers.count: %d: a swarm has 1, 3, 5 or 7 managers: an even number tolerates no more failures than one manager fewer"
              .formatted(managers.count()));
    }
  }

  static ClusterConfig read(Section root, Map<String, @Nullable Object> settings) {
    Name cluster = root.required("cluster", Name.RULE, Name::new);
    Optional<Name> defaultGroup = root.value("defaultGroup", Name::new);
    EnrollSettings nodes = EnrollSettings.read(cluster.value(), root);
    CapacitySettings capacity = root.section("capacity", CapacitySettings::readCluster);
    List<GroupConfig> groups =
        List.copyOf(
            root.sections(
                    "groups",
                    (name, group) ->
                        GroupConfig.read(
                            name, group, nodes, GroupPolicy.read(group, root, capacity.standard())))
                .values());
    root.section(
        "services",
        services -> {
          ScalingPolicy.ServiceDefaults.read(services);
          return LoadPermissions.read(services);
        });
    Section notify = declinesAlarms(settings) ? noNotifications(root) : root.section("notify");
    NotifySettings notifications = notify.read(NotifySettings::read);
    if (!notify.names().isEmpty() && !notifications.hasTarget()) {
      throw notify
          .refusal(
              "has no target: add alertmanager, slack, topic, eventBus or email, or write"
                  + " notify: none")
          .dependingOn(List.of("notify.*"));
    }
    Section storage = root.section("storage");
    Section logs = root.section("logs");
    ClusterConfig config =
        new ClusterConfig(
            cluster,
            root.section("network", NetworkConfig::read),
            nodes.existingSwarm(),
            ExistingSwarm.readDataPort(root.section("swarm")),
            root.optionalSection("ingress", IngressConfig::read),
            root.section("managers", section -> GroupConfig.readManagers(section, nodes.labels())),
            groups,
            defaultGroup.orElseGet(
                () -> groups.isEmpty() ? new Name("none") : groups.getFirst().name()),
            root.section("image", MachineImage::read),
            root.texts("admins", List.of()),
            root.section("functions", FunctionConfig::read),
            root.section("webhook", WebhookSettings::read),
            root.section("rotate", SecretRotation::read),
            notifications,
            storage.isTrue("efs", false),
            storage.isTrue("volumes", false),
            logs.value("retention", "30d", ClusterConfig::parseRetention),
            logs.choice("containers", "json-file", List.of("json-file", "cloudwatch"))
                .equals("cloudwatch"),
            root.section("metrics", ClusterConfig::readMetrics),
            settings);
    storage.refuseUnknownKeys();
    logs.refuseUnknownKeys();
    requireVariables(nodes.environment(), "managers", config.managers.tags());
    for (GroupConfig group : groups) {
      requireVariables(nodes.environment(), "groups." + group.name(), group.tags());
    }
    nodes.roles().forEach(config::requireGroupsOf);
    return config;
  }

  /** Whether an alarm reaches somebody, or the file says that none should. */
  public boolean decidesAboutAlarms() {
    return notifications.sendsAlarms() || declinesAlarms(settings);
  }

  private static boolean declinesAlarms(Map<String, @Nullable Object> settings) {
    return settings.get("notify") instanceof String word && word.equalsIgnoreCase("none");
  }

  private static Section noNotifications(Section root) {
    boolean _ = root.has("notify");
    return Section.of("notify", Map.of());
  }

  private void requireGroupsOf(ServiceRole role) {
    List<GroupConfig> all = Stream.concat(Stream.of(managers), groups.stream()).toList();
    List<String> names = all.stream().map(it -> it.name().value()).toList();
    for (String name : role.groups()) {
      if (!names.contains(name)) {
        throw new Conflict(
            List.of("groups.*"),
            "roles.%s.groups: %s: there is no such group: name one of %s"
                .formatted(role.name(), name, names));
      }
    }
    for (GroupConfig group : all) {
      if (role.isFor(group.name().value()) && group.metadataHops() > 1) {
        throw new Conflict(
            List.of("roles.*.groups", "groups.*.metadataHops", "managers.metadataHops"),
            "roles.%s: every container of %s could assume it, because that group has metadataHops: 2: list other groups, or first remove that key, deploy, and upgrade the nodes"
                .formatted(role.name(), group.name()));
      }
    }
  }

  /** Whether CloudWatch gets the metrics of every group, and not only those that alarms read. */
  public boolean measuresAllGroups() {
    return EmbeddedMetrics.readAllGroups(Section.lenient("", settings).section("metrics"));
  }

  /** Returns the groups, with that of the managers, whose metrics CloudWatch gets. */
  public List<GroupConfig> measuredGroups() {
    return Stream.concat(Stream.of(managers), groups.stream())
        .filter(it -> measuresAllGroups() || !it.scaling().equals(ScalingConfig.NONE))
        .toList();
  }

  private static boolean readMetrics(Section section) {
    int _ = EmbeddedMetrics.readMaxServices(section);
    boolean _ = EmbeddedMetrics.readAllGroups(section);
    boolean _ = EnrollSettings.readMeasuresUsage(section);
    return EnrollSettings.readEngineMetrics(section);
  }

  private static Duration parseRetention(String text) {
    Duration time = Quantities.DURATION.parse(text);
    if (RETENTION_DAYS.stream().map(Duration::ofDays).noneMatch(time::equals)) {
      throw new IllegalArgumentException(
          "CloudWatch keeps logs for 1d, 3d, 5d, 7d, 14d, 30d, 60d, 90d, 120d, 150d, 180d or 365d");
    }
    return time;
  }

  private static void requireTargets(IngressConfig ingress, List<GroupConfig> groups) {
    int min =
        groups.stream()
            .filter(group -> group.name().equals(ingress.group()))
            .mapToInt(GroupConfig::min)
            .findFirst()
            .orElseThrow(
                () ->
                    new Conflict(
                        List.of("groups.*"),
                        "ingress.group: %s: there is no such group: name one of %s"
                            .formatted(
                                ingress.group(), groups.stream().map(GroupConfig::name).toList())));
    if (min == 0) {
      throw new Conflict(
          List.of("groups." + ingress.group() + ".min"),
          "ingress.group: %s: may have no nodes, so nothing would answer: set its min to 1, or to 2 to survive the loss of a node"
              .formatted(ingress.group()));
    }
  }

  /** A load balancer sends nothing to a node outside its zones. */
  private static void requireBalancedZone(
      IngressConfig ingress, GroupConfig group, NetworkConfig network) {
    int lastZone = group.zone().map(network::numberOf).orElse(network.zoneCount());
    if (group.name().equals(ingress.group()) && lastZone > ingress.zones().orElse(lastZone)) {
      throw new Conflict(
          List.of("groups." + group.name() + ".zone", "network.zones"),
          "ingress.zones: %d: the load balancer would not reach the nodes of %s in zone %d: remove this key, or give that group zone: 1"
              .formatted(ingress.zones().orElseThrow(), group.name(), lastZone));
    }
  }

  private static void requireNetwork(IngressConfig ingress, NetworkConfig network) {
    switch (network) {
      case NetworkConfig.ExistingVpc vpc -> {
        if (vpc.publicSubnets().isEmpty()) {
          throw new IllegalArgumentException(
              "network.publicSubnets: the load balancer of ingress needs a public subnet in the"
                  + " zone of each private one: add their IDs");
        }
      }
      case NetworkConfig.AddedSubnets vpc -> {}
      case NetworkConfig.NewVpc vpc ->
          ingress
              .certificateRegion()
              .filter(
                  region -> !vpc.zones().names().stream().allMatch(zone -> zone.startsWith(region)))
              .ifPresent(
                  region -> {
                    throw new IllegalArgumentException(
                        "ingress.certificate: is in %s, but network.zones in another region: request one there"
                            .formatted(region));
                  });
    }
  }

  private static void requireZone(GroupConfig group, NetworkConfig network) {
    List<String> zones = network.zoneNames();
    group
        .zone()
        .filter(zone -> !zones.contains(zone))
        .filter(zone -> !zone.matches("[1-" + network.zoneCount() + "]"))
        .ifPresent(
            zone -> {
              throw new Conflict(
                  List.of(
                      "network.vpcId",
                      "network.subnets",
                      "network.newSubnets",
                      "network.publicSubnets",
                      "network.zones"),
                  "groups.%s.zone: %s: is not in network.zones, which names %s: use the number of its subnet, 1 to %d, or list the zone of each subnet there"
                      .formatted(
                          group.name(),
                          zone,
                          zones.isEmpty() ? "none" : zones,
                          network.zoneCount()));
            });
  }

  /**
   * Prevents an endless loop: the webhook would record each notification that it cannot read, which
   * would cause another notification.
   */
  private static void requireOtherTopic(
      Name cluster, WebhookSettings webhook, NotifySettings notifications) {
    if (notifications.topic().isEmpty()) {
      return;
    }
    String topic = notifications.topic().get();
    if (webhook.snsTopics().contains(topic)
        || topic.endsWith(":apiarist-" + cluster.value() + "-alarms")) {
      throw new IllegalArgumentException(
          "notify.topic: " + topic + ": the webhook listens to it: name another topic");
    }
  }

  private static void requireOneArchitecture(
      MachineImage image, GroupConfig managers, List<GroupConfig> groups) {
    Architecture first = managers.architecture();
    boolean mixed = groups.stream().anyMatch(group -> group.architecture() != first);
    if (mixed && image.isSingleArchitecture()) {
      throw new Conflict(
          List.of("managers.instanceType", "groups.*.instanceType", "groups.*.instanceTypes"),
          "image.from: %s: one AMI has one architecture, but the instance types of managers and groups use both arm64 and x86_64"
              .formatted(image.from()));
    }
  }

  private static void requireDisk(MachineImage image, String owner, GroupConfig group) {
    int smallest =
        Distribution.named(image.from()).map(Distribution::smallestDiskGibibytes).orElse(0);
    if (group.diskGibibytes() < smallest) {
      throw new Conflict(
          List.of("image.from"),
          "%s.diskSize: %dGiB: the image %s needs at least %dGiB"
              .formatted(owner, group.diskGibibytes(), image.from(), smallest));
    }
  }

  /** Finds variables that the functions would refuse to give to a group's nodes. */
  private static void requireVariables(
      EnvironmentMapping environment, String owner, InstanceTags tags) {
    for (EnvironmentMapping.Variable variable : environment.variables()) {
      for (String fault :
          new EnvironmentMapping(List.of(variable)).resolve(tags.values()).faults()) {
        throw new Conflict(
            List.of("environment.*.*", owner + ".tags.*"),
            "environment.%s: nodes of %s would never join: %s: add the tag there, or a valid default"
                .formatted(variable.tag(), owner, fault));
      }
    }
  }

  /** Reads the size of the root disk in GiB. */
  private static int readDisk(Section section) {
    long bytes = section.quantity(Quantities.BYTES, "diskSize", 30L << 30, 8L << 30, 16L << 40);
    return (int) Math.ceilDiv(bytes, 1L << 30);
  }

  /**
   * A group of managers or workers.
   *
   * @param instanceTypes at least one, in order of preference, all of one architecture
   * @param sizes the other sizes that its nodes can have; {@code min} nodes have its own type
   * @param zone the Availability Zone of its instances, or the number of its subnet; empty for all
   *     of the network's
   * @param spot the percentage of Spot instances
   * @param warm the number of prepared, stopped instances in its warm pool
   */
  public record GroupConfig(
      Node.Role role,
      Name name,
      int min,
      int max,
      Optional<String> zone,
      List<InstanceType> instanceTypes,
      List<NodeSize> sizes,
      int spot,
      int warm,
      int diskGibibytes,
      int metadataHops,
      InstanceTags tags,
      NodeAccess access,
      ScalingConfig scaling) {
    public GroupConfig {
      if (max < min) {
        throw new IllegalArgumentException("max: " + max + ": is below min, which is " + min);
      }
      if (instanceTypes.stream().map(InstanceType::architecture).distinct().count() > 1) {
        throw new IllegalArgumentException(
            "instanceTypes: " + instanceTypes + ": arm64 and x86_64 do not mix in one group");
      }
      // https://aws.amazon.com/about-aws/whats-new/2025/11/ec2-auto-scaling-warm-pool-mixed-instances-policies/
      if (warm > 0 && spot > 0) {
        throw new IllegalArgumentException(
            "warm: %d: AWS keeps only On-Demand instances in warm pools: remove spot, or use another group for Spot instances"
                .formatted(warm));
      }
      if (!sizes.isEmpty()) {
        requireSizes(instanceTypes, sizes, spot, warm, scaling);
      }
    }

    /** Each size is an Auto Scaling group, so these settings would count for each size. */
    private static void requireSizes(
        List<InstanceType> own, List<NodeSize> sizes, int spot, int warm, ScalingConfig scaling) {
      if (own.size() > 1) {
        throw new IllegalArgumentException(
            "instanceTypes: cannot be combined with sizes: set instanceType to the type of the min"
                + " nodes, and list the others in sizes");
      }
      for (InstanceType type : sizes.stream().flatMap(size -> size.types().stream()).toList()) {
        if (type.architecture() != own.getFirst().architecture()) {
          throw new Conflict(
              List.of("groups.*.instanceType", "groups.*.instanceTypes"),
              "sizes: %s: is for %s, but the group's instanceType, %s, for %s: set another instanceType"
                  .formatted(
                      type,
                      type.architecture().awsName(),
                      own.getFirst(),
                      own.getFirst().architecture().awsName()));
        }
      }
      if (spot > 0 && spot < 100) {
        throw new IllegalArgumentException(
            "spot: %d%%: with sizes all nodes are Spot instances or none: set 0%% or 100%%, and use another group for the rest"
                .formatted(spot));
      }
      if (warm > 0) {
        throw new IllegalArgumentException(
            "warm: %d: cannot be combined with sizes, because prepared nodes have one size: remove one of the keys, or use another group for prepared nodes"
                .formatted(warm));
      }
      if (!scaling.equals(ScalingConfig.NONE)) {
        throw new IllegalArgumentException(
            "scaling: cannot be combined with sizes, because its alarms do not choose a size:"
                + " remove it, the group grows for pending tasks anyway");
      }
    }

    /** Managers have a fixed number and no Spot instances, to protect the quorum. */
    private static GroupConfig readManagers(Section section, TagLabelMapping labels) {
      NodeLifecyclePolicy.readAvailability(section);
      var _ = MachineSettings.read(Node.Role.MANAGER, section);
      int count = section.value("count", "3", Quantities.INTEGER::parse);
      if (count < 1 || count > 7) {
        throw section.refusal(
            "count: %d: a swarm has 1, 3, 5 or 7 managers: more than 7 slow down Raft"
                .formatted(count));
      }
      return new GroupConfig(
          Node.Role.MANAGER,
          new Name("managers"),
          count,
          count,
          Optional.empty(),
          List.of(section.value("instanceType", "t4g.small", InstanceType::new)),
          List.of(),
          0,
          0,
          readDisk(section),
          section.integer("metadataHops", 1, 1, 2),
          section.section("tags", tags -> InstanceTags.read(tags, labels)),
          NodeAccess.read(section),
          ScalingConfig.NONE);
    }

    private static GroupConfig read(
        String name, Section section, EnrollSettings nodes, GroupPolicy capacity) {
      Name checked = new Name(name);
      if (name.equals("managers") || name.equals("manager")) {
        throw section.refusal("\"" + name + "\" is reserved for the managers");
      }
      ScalingConfig scaling = section.section("scaling", ScalingConfig::read);
      capacity
          .headroom()
          .ifPresent(
              room -> requireConstraints(section.section("capacity").section("headroom"), room));
      if (capacity.scaleUp() && scaling.pendingTasks().isPresent()) {
        throw section.refusal(
            "capacity.scaleUp: on: cannot be combined with scaling.pendingTasks: both add nodes"
                + " for pending tasks");
      }
      var _ = CostCeiling.read(section);
      var _ = MachineSettings.read(Node.Role.WORKER, section);
      List<InstanceType> types = readInstanceTypes(section);
      return new GroupConfig(
          Node.Role.WORKER,
          checked,
          section.integer("min", 0, 0, 500, "DEFAULT_MIN_WORKER_NODES"),
          section.required(Quantities.INTEGER, "max", 1, 500, "DEFAULT_MAX_WORKER_NODES"),
          section.text("zone"),
          types,
          NodeSize.read(section, types.getFirst().architecture()),
          section.quantity(Quantities.PERCENT, "spot", 0, 0, 100),
          section.integer("warm", 0, 0, 50),
          readDisk(section),
          section.integer("metadataHops", 1, 1, 2),
          section.section("tags", tags -> InstanceTags.read(tags, nodes.labels())),
          NodeAccess.read(section),
          scaling);
    }

    private static List<InstanceType> readInstanceTypes(Section section) {
      InstanceType single = section.value("instanceType", "t4g.medium", InstanceType::new);
      List<InstanceType> several = section.values("instanceTypes", List.of(), InstanceType::new);
      if (!section.has("instanceTypes")) {
        return List.of(single);
      }
      if (section.has("instanceType")) {
        throw section.refusal("instanceTypes: set either instanceType or instanceTypes, not both");
      }
      if (several.isEmpty() || several.size() > 40) {
        throw section.refusal("instanceTypes: a group has 1 to 40 instance types");
      }
      return several;
    }

    private static void requireConstraints(Section section, Headroom room) {
      for (String constraint : room.constraints()) {
        if (Constraint.parseAll(List.of(constraint))
            .filter(parsed -> parsed.getFirst().key() != Constraint.Key.UNKNOWN)
            .isEmpty()) {
          throw section.refusal(
              "constraints: %s: is not a placement constraint, as in node.labels.disk==ssd"
                  .formatted(constraint));
        }
      }
    }

    public int count() {
      return max;
    }

    public InstanceType instanceType() {
      return instanceTypes.getFirst();
    }

    public Architecture architecture() {
      return instanceType().architecture();
    }

    public boolean hasSizes() {
      return !sizes.isEmpty();
    }

    /** Whether the group needs a mixed instances policy. */
    public boolean isMixed() {
      return instanceTypes.size() > 1 || spot > 0;
    }

    /**
     * The end of the IAM role's name. {@code enroll} uses it to distinguish managers from workers.
     */
    public String roleNameSuffix() {
      return role == Node.Role.MANAGER ? "manager" : "worker-" + name;
    }
  }

  /** The functions. */
  public record FunctionConfig(Architecture architecture, int memoryMebibytes) {
    private static FunctionConfig read(Section section) {
      return new FunctionConfig(
          section.choice("architecture", Architecture.ARM64, Architecture.values()),
          (int)
              (section.quantity(Quantities.BYTES, "memory", 1L << 30, 512L << 20, 10L << 30)
                  >> 20));
    }
  }
}
