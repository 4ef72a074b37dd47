package dev.apiarist.infra.stack;

import dev.apiarist.bootstrap.EnrollSettings;
import dev.apiarist.bootstrap.MachineSettings;
import dev.apiarist.bootstrap.setup.MaxSize;
import dev.apiarist.bootstrap.setup.StackCheck;
import dev.apiarist.cluster.Node;
import dev.apiarist.cluster.Version;
import dev.apiarist.cluster.group.CostCeiling;
import dev.apiarist.cluster.group.DeployedMax;
import dev.apiarist.cluster.group.Group;
import dev.apiarist.cluster.port.BackupStore;
import dev.apiarist.infra.config.ClusterConfig.GroupConfig;
import dev.apiarist.infra.config.InstanceType;
import dev.apiarist.infra.config.NetworkConfig;
import dev.apiarist.infra.config.NodeSize;
import dev.apiarist.node.NodeSettings;
import dev.apiarist.request.BoundKeys;
import dev.apiarist.request.ScalingPolicy.ServiceDefaults;
import dev.apiarist.settings.Section;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import software.amazon.awscdk.CustomResource;
import software.amazon.awscdk.RemovalPolicy;
import software.amazon.awscdk.services.autoscaling.CfnAutoScalingGroup;
import software.amazon.awscdk.services.autoscaling.CfnAutoScalingGroup.AvailabilityZoneImpairmentPolicyProperty;
import software.amazon.awscdk.services.autoscaling.CfnAutoScalingGroup.InstanceLifecyclePolicyProperty;
import software.amazon.awscdk.services.autoscaling.CfnAutoScalingGroup.InstancesDistributionProperty;
import software.amazon.awscdk.services.autoscaling.CfnAutoScalingGroup.LaunchTemplateOverridesProperty;
import software.amazon.awscdk.services.autoscaling.CfnAutoScalingGroup.LaunchTemplateProperty;
import software.amazon.awscdk.services.autoscaling.CfnAutoScalingGroup.LaunchTemplateSpecificationProperty;
import software.amazon.awscdk.services.autoscaling.CfnAutoScalingGroup.LifecycleHookSpecificationProperty;
import software.amazon.awscdk.services.autoscaling.CfnAutoScalingGroup.MixedInstancesPolicyProperty;
import software.amazon.awscdk.services.autoscaling.CfnAutoScalingGroup.RetentionTriggersProperty;
import software.amazon.awscdk.services.autoscaling.CfnAutoScalingGroup.TagPropertyProperty;
import software.amazon.awscdk.services.autoscaling.CfnWarmPool;
import software.amazon.awscdk.services.ec2.CfnLaunchTemplate;
import software.amazon.awscdk.services.ec2.ISubnet;
import software.constructs.Construct;
import software.constructs.IDependable;

/**
 * The Auto Scaling groups.
 *
 * <ul>
 *   <li>They have no desired capacity, because each deployment would reset it.
 *   <li>They allow one instance more than configured, so that a new node can replace an old one.
 *       After their maximum was lowered they allow more: see {@link MaxSize}.
 *   <li>They protect their instances from scale-in, because Apiarist selects the instances to
 *       terminate.
 *   <li>They include their lifecycle hooks, because separate hooks would miss the first instances
 *       (aws-cdk#16356).
 * </ul>
 */
final class NodeGroups extends Construct {
  /**
   * The heartbeat timeout of lifecycle hooks. The controller sends a heartbeat every minute. If it
   * is killed, its lease must end before the next one can start, so the timeout is longer. Auto
   * Scaling ends a lifecycle action after 100 timeouts, here 8 h 20 min, which is longer than any
   * configurable timeout.
   */
  static final Duration HEARTBEAT = Duration.ofMinutes(5);

  /**
   * The longer heartbeat timeout of a manager's launch hook. A new manager joins without the
   * controller, and then counts for the quorum. AWS documents retention only for terminate hooks,
   * so the manager may be lost when its launch hook times out.
   */
  private static final Duration MANAGER_LAUNCH_HEARTBEAT = Duration.ofMinutes(30);

  private static final int LONGEST_TAG_BYTES = 256;

  private final ResourceNames resourceNames;
  private final LaunchTemplates templates;
  private final List<ISubnet> subnets;
  private final Functions functions;
  private final Section settings;
  private final IDependable[] prerequisites;

  /**
   * @param prerequisites the resources that handle lifecycle hooks and enroll requests; they are
   *     created before the first instance and deleted after the last one
   */
  NodeGroups(
      Construct scope,
      ResourceNames resourceNames,
      LaunchTemplates templates,
      List<ISubnet> subnets,
      Functions functions,
      List<IDependable> prerequisites,
      List<GroupConfig> groups,
      Section settings) {
    super(scope, "Nodes");
    this.settings = settings;
    this.resourceNames = resourceNames;
    this.templates = templates;
    this.subnets = subnets;
    this.functions = functions;
    this.prerequisites = prerequisites.toArray(IDependable[]::new);
    List<CfnAutoScalingGroup> managers = add(groups, Node.Role.MANAGER);
    // The stack's deletion must terminate the workers first, because draining them needs managers.
    add(groups, Node.Role.WORKER)
        .forEach(workers -> managers.forEach(workers.getNode()::addDependency));
  }

  private List<CfnAutoScalingGroup> add(List<GroupConfig> groups, Node.Role role) {
    return groups.stream().filter(group -> group.role() == role).flatMap(this::add).toList();
  }

  /** Adds the group with its own instance type, and one for each other size. */
  private Stream<CfnAutoScalingGroup> add(GroupConfig group) {
    Construct scope = new Construct(this, group.name() + "-group");
    CfnLaunchTemplate template = templates.of(scope, group, machineSettings(group));
    String maxSize = maxSize(scope, group);
    return Stream.concat(
            Stream.of(Optional.<NodeSize>empty()), group.sizes().stream().map(Optional::of))
        .map(size -> add(scope, template, group, size, maxSize));
  }

  private MachineSettings machineSettings(GroupConfig group) {
    Section parent = group.role() == Node.Role.MANAGER ? settings : settings.section("groups");
    return MachineSettings.read(group.role(), parent.section(group.name().value()));
  }

  /**
   * Returns a group's {@code MaxSize}. For workers, the custom resource {@link MaxSize} computes
   * it. Managers need none: surplus managers wait for neither room nor a window, so CloudFormation
   * can wait for them.
   */
  private String maxSize(Construct scope, GroupConfig group) {
    if (group.role() == Node.Role.MANAGER) {
      return Integer.toString(group.max() + Group.REPLACEMENTS);
    }
    Map<String, String> properties = new LinkedHashMap<>();
    properties.put(MaxSize.GROUP, group.name().value());
    properties.put(MaxSize.MAX, Integer.toString(group.max()));
    CustomResource size =
        functions
            .customResource(scope, "MaxSize", StackCheck.MAX_SIZE)
            .properties(properties)
            // As in FunctionCheckResource: an earlier setup must not receive its deletion.
            .removalPolicy(RemovalPolicy.RETAIN)
            .build();
    // The webhook is updated after setup, which gives IAM time to spread a new permission.
    size.getNode().addDependency(functions.of(FunctionKind.WEBHOOK));
    return size.getAttString(MaxSize.ATTRIBUTE);
  }

  private CfnAutoScalingGroup add(
      Construct scope,
      CfnLaunchTemplate template,
      GroupConfig group,
      Optional<NodeSize> size,
      String maxSize) {
    String suffix = size.map(it -> "." + it.name()).orElse("");
    String shortName = group.name() + suffix;
    boolean isMixed = group.isMixed() || size.isPresent();
    CfnAutoScalingGroup.Builder autoScaling =
        CfnAutoScalingGroup.Builder.create(scope, "AutoScaling" + suffix)
            .autoScalingGroupName(resourceNames.group(shortName))
            .minSize(size.isPresent() ? "0" : Integer.toString(group.min()))
            .maxSize(maxSize)
            .vpcZoneIdentifier(subnets(group))
            .healthCheckType("EC2")
            .newInstancesProtectedFromScaleIn(true)
            .lifecycleHookSpecificationList(hooks(group.role()))
            .tags(tags(group, shortName, isMixed, maxSize));
    if (isMixed) {
      autoScaling
          .mixedInstancesPolicy(
              mixed(
                  size.map(NodeSize::types).orElse(group.instanceTypes()), group.spot(), template))
          .capacityRebalance(group.spot() > 0);
    } else {
      autoScaling.launchTemplate(specification(template));
    }
    if (!group.access().targetGroups().isEmpty()) {
      autoScaling.targetGroupArns(group.access().targetGroups());
    }
    if (NetworkConfig.readZonalShift(settings.section("network")) && subnets(group).size() > 1) {
      autoScaling.availabilityZoneImpairmentPolicy(zonalShift());
    }
    retainAbandonedManagers(autoScaling, group.role());
    CfnAutoScalingGroup created = autoScaling.build();
    created.getNode().addDependency(prerequisites);
    NagExemptions.group(created);
    if (group.tags().values().values().stream().anyMatch(NodeGroups::exceedsLimitInBytes)) {
      NagExemptions.longTags(created);
    }
    if (isMixed) {
      NagExemptions.mixedGroup(created);
    }
    if (group.warm() > 0) {
      addWarmPool(scope, created, group.warm());
    }
    return created;
  }

  /**
   * Enables zonal shifts. Auto Scaling must not replace the instances of the impaired zone, because
   * they may have data
   * (https://docs.aws.amazon.com/autoscaling/ec2/userguide/ec2-auto-scaling-zonal-shift.html).
   */
  private static AvailabilityZoneImpairmentPolicyProperty zonalShift() {
    return AvailabilityZoneImpairmentPolicyProperty.builder()
        .zonalShiftEnabled(true)
        .impairedZoneHealthCheckBehavior("IgnoreUnhealthy")
        .build();
  }

  private List<String> subnets(GroupConfig group) {
    List<String> inZone =
        subnets.stream()
            .filter(
                subnet ->
                    group.zone().isEmpty()
                        || group.zone().get().equals(subnet.getAvailabilityZone())
                        || group.zone().get().equals("" + (subnets.indexOf(subnet) + 1)))
            .map(ISubnet::getSubnetId)
            .toList();
    if (inZone.isEmpty()) {
      throw new IllegalArgumentException(
          "groups.%s.zone: %s: the VPC has no private subnet there"
              .formatted(group.name().value(), group.zone().orElse("")));
    }
    return inZone;
  }

  /**
   * Adds a warm pool. It has a fixed size only if both numbers are equal
   * (https://docs.aws.amazon.com/autoscaling/ec2/APIReference/API_PutWarmPool.html).
   */
  private static void addWarmPool(Construct scope, CfnAutoScalingGroup group, int size) {
    CfnWarmPool.Builder.create(scope, "WarmPool")
        .autoScalingGroupName(group.getRef())
        .minSize(size)
        .maxGroupPreparedCapacity(size)
        .poolState("Stopped")
        .build();
  }

  private static boolean exceedsLimitInBytes(String tag) {
    return tag.getBytes(StandardCharsets.UTF_8).length > LONGEST_TAG_BYTES;
  }

  /**
   * Returns the lifecycle hooks. After a timeout, a worker is terminated, but a manager is
   * retained.
   */
  private static List<LifecycleHookSpecificationProperty> hooks(Node.Role role) {
    String onTerminate =
        switch (role) {
          case MANAGER -> "ABANDON";
          case WORKER -> "CONTINUE";
        };
    Duration launch = role == Node.Role.MANAGER ? MANAGER_LAUNCH_HEARTBEAT : HEARTBEAT;
    return List.of(
        hook(ResourceNames.LAUNCH_HOOK, "autoscaling:EC2_INSTANCE_LAUNCHING", "ABANDON", launch),
        hook(
            ResourceNames.TERMINATE_HOOK,
            "autoscaling:EC2_INSTANCE_TERMINATING",
            onTerminate,
            HEARTBEAT));
  }

  /**
   * Retains a manager's instance when its terminate hook times out. It still counts for the quorum
   * until it is removed from the swarm.
   */
  private static void retainAbandonedManagers(
      CfnAutoScalingGroup.Builder autoScaling, Node.Role role) {
    switch (role) {
      case MANAGER ->
          autoScaling.instanceLifecyclePolicy(
              InstanceLifecyclePolicyProperty.builder()
                  .retentionTriggers(
                      RetentionTriggersProperty.builder().terminateHookAbandon("retain").build())
                  .build());
      case WORKER -> {}
    }
  }

  private static LifecycleHookSpecificationProperty hook(
      String name, String transition, String defaultResult, Duration heartbeat) {
    return LifecycleHookSpecificationProperty.builder()
        .lifecycleHookName(name)
        .lifecycleTransition(transition)
        .defaultResult(defaultResult)
        .heartbeatTimeout(heartbeat.toSeconds())
        .build();
  }

  private static MixedInstancesPolicyProperty mixed(
      List<InstanceType> types, int spot, CfnLaunchTemplate template) {
    List<LaunchTemplateOverridesProperty> overrides = new ArrayList<>();
    types.forEach(
        type ->
            overrides.add(
                LaunchTemplateOverridesProperty.builder().instanceType(type.value()).build()));
    return MixedInstancesPolicyProperty.builder()
        .launchTemplate(
            LaunchTemplateProperty.builder()
                .launchTemplateSpecification(specification(template))
                .overrides(overrides)
                .build())
        .instancesDistribution(
            InstancesDistributionProperty.builder()
                .onDemandAllocationStrategy("prioritized")
                .onDemandBaseCapacity(0)
                .onDemandPercentageAboveBaseCapacity(100 - spot)
                .spotAllocationStrategy("price-capacity-optimized")
                .build())
        .build();
  }

  private static LaunchTemplateSpecificationProperty specification(CfnLaunchTemplate template) {
    return LaunchTemplateSpecificationProperty.builder()
        .launchTemplateId(template.getRef())
        .version(template.getAttrLatestVersionNumber())
        .build();
  }

  private List<TagPropertyProperty> tags(
      GroupConfig group, String shortName, boolean isMixed, String maxSize) {
    Map<String, String> tags = new LinkedHashMap<>();
    tags.put("Name", resourceNames.group(shortName));
    tags.put("apiarist:cluster", resourceNames.cluster().value());
    tags.put("apiarist:group", shortName);
    if (group.hasSizes()) {
      tags.put(Group.POOL_TAG, group.name().value());
    }
    tags.put("apiarist:role", group.role().word());
    if (group.role() == Node.Role.MANAGER) {
      tags.put(BackupStore.BUCKET_TAG, functions.backups().getBucketName());
      tags.putAll(BoundKeys.tags(settings.section("services", ServiceDefaults::read)));
    }
    tags.putAll(group.tags().values());
    List<TagPropertyProperty> all = new ArrayList<>();
    tags.forEach((key, value) -> all.add(tag(key, value, true)));
    if (!isMixed) {
      // The Auto Scaling API returns a group's type only if it overrides the template's.
      all.add(tag("apiarist:instance-type", group.instanceType().value(), false));
    }
    // Not propagated, because the instances would keep an earlier value.
    all.add(tag(NodeSettings.TAG, settingsHash(group), false));
    if (group.role() == Node.Role.WORKER) {
      all.add(tag(Group.MAX_TAG, Integer.toString(group.max()), false));
      all.add(tag(DeployedMax.TAG, DeployedMax.value(group.max(), maxSize), false));
    } else {
      all.add(tag(Version.TAG, Version.current(), false));
    }
    CostCeiling.read(settings.section("groups").section(group.name().value()))
        .ifPresent(dollars -> all.add(tag(CostCeiling.TAG, dollars.toString(), false)));
    return all;
  }

  private String settingsHash(GroupConfig group) {
    return EnrollSettings.read(resourceNames.cluster().value(), settings)
        .hash(group.tags().values(), settings.section("storage").isTrue("volumes", false));
  }

  private static TagPropertyProperty tag(String key, String value, boolean propagated) {
    return TagPropertyProperty.builder()
        .key(key)
        .value(value)
        .propagateAtLaunch(propagated)
        .build();
  }
}
