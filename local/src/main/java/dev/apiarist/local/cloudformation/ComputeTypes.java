package dev.apiarist.local.cloudformation;

import dev.apiarist.local.autoscaling.GroupDefinition;
import dev.apiarist.local.autoscaling.GroupDefinition.Placement;
import dev.apiarist.local.autoscaling.GroupDefinition.Tag;
import dev.apiarist.local.autoscaling.GroupDefinition.TemplateVersion;
import dev.apiarist.local.autoscaling.GroupHook;
import dev.apiarist.local.autoscaling.GroupHook.Result;
import dev.apiarist.local.autoscaling.GroupHook.Transition;
import dev.apiarist.local.autoscaling.WarmPool;
import dev.apiarist.local.ec2.LaunchTemplate;
import dev.apiarist.local.ec2.LaunchTemplate.RootVolume;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Launch templates and Auto Scaling groups. */
record ComputeTypes(
    CloudServices services, RecordedTypes recorded, IamTypes iam, List<String> zones) {
  static final String GROUP = "AWS::AutoScaling::AutoScalingGroup";

  void addTo(Map<String, ResourceType> types) {
    types.put("AWS::EC2::LaunchTemplate", this::launchTemplate);
    types.put(GROUP, this::group);
    types.put("AWS::AutoScaling::WarmPool", this::warmPool);
  }

  private CreatedResource launchTemplate(Resource resource, Properties properties) {
    // Only the NAT instance has a template without a name, and local nodes need no NAT.
    if (properties.text("LaunchTemplateName").isEmpty()) {
      return CreatedResource.of(RecordedTypes.record(resource, properties));
    }
    String name = properties.requiredText("LaunchTemplateName");
    Properties data = properties.required("LaunchTemplateData");
    data.accept("SecurityGroupIds");
    data.required("MetadataOptions")
        .acceptOnly("HttpTokens", "required")
        .acceptOnly("HttpEndpoint", "enabled")
        .accept("HttpPutResponseHopLimit", "InstanceMetadataTags");
    String userData =
        new String(
                Base64.getDecoder().decode(data.requiredText("UserData")), StandardCharsets.UTF_8)
            .replaceFirst(
                "\n",
                "\nexport AWS_ENDPOINT_URL_CLOUDWATCH_LOGS=%s AWS_ENDPOINT_URL_DYNAMODB=%<s AWS_ENDPOINT_URL_STS=%<s\n"
                    .formatted(services.place().nodeEndpoint()));
    TemplateVersion added =
        services
            .ec2()
            .add(
                new LaunchTemplate(
                    name,
                    data.requiredText("ImageId"),
                    data.requiredText("InstanceType"),
                    userData,
                    iam.roleOfProfile(data.required("IamInstanceProfile").requiredText("Arn")),
                    tags(data, "instance"),
                    rootVolume(data)));
    return CreatedResource.of(name, "LatestVersionNumber", added.version());
  }

  private static RootVolume rootVolume(Properties data) {
    Map<String, String> tags = tags(data, "volume");
    List<Properties> mappings = data.objects("BlockDeviceMappings");
    if (mappings.isEmpty()) {
      return RootVolume.ofImage(tags);
    }
    Properties ebs = mappings.getFirst().required("Ebs").accept("Encrypted");
    return new RootVolume(
        mappings.getFirst().requiredText("DeviceName"),
        ebs.requiredNumber("VolumeSize"),
        ebs.text("VolumeType").orElse("gp3"),
        ebs.text("DeleteOnTermination").map(Boolean::parseBoolean).orElse(true),
        tags);
  }

  private static Map<String, String> tags(Properties data, String resourceType) {
    Map<String, String> tags = new HashMap<>();
    for (Properties specification : data.objects("TagSpecifications")) {
      boolean isWanted = specification.requiredText("ResourceType").equals(resourceType);
      for (Properties tag : specification.objects("Tags")) {
        String key = tag.requiredText("Key");
        String value = tag.requiredText("Value");
        if (isWanted) {
          tags.put(key, value);
        }
      }
    }
    return tags;
  }

  private CreatedResource group(Resource resource, Properties properties) {
    String name = properties.requiredText("AutoScalingGroupName");
    Optional<Properties> mixed = properties.object("MixedInstancesPolicy").map(ComputeTypes::types);
    Properties template =
        mixed
            .map(it -> it.required("LaunchTemplateSpecification"))
            .orElseGet(() -> properties.required("LaunchTemplate"));
    properties.acceptOnly("HealthCheckType", "EC2");
    // It has no effect, because EC2 recommends no rebalancing here.
    properties.accept("CapacityRebalance");
    // It has no effect, because the local cloud has no zonal shifts.
    properties.accept("AvailabilityZoneImpairmentPolicy");
    if (!properties.flag("NewInstancesProtectedFromScaleIn")) {
      throw new StackException(
          "the local cloud supports only groups with NewInstancesProtectedFromScaleIn: true");
    }
    services
        .autoScaling()
        .createGroup(
            new GroupDefinition(
                name,
                properties.requiredNumber("MinSize"),
                properties.requiredNumber("MaxSize"),
                new TemplateVersion(
                    template.requiredText("LaunchTemplateId"), template.requiredText("Version")),
                mixed.stream()
                    .flatMap(it -> it.objects("Overrides").stream())
                    .map(override -> override.requiredText("InstanceType"))
                    .toList(),
                placements(properties),
                properties.objects("Tags").stream().map(ComputeTypes::tag).toList(),
                properties.objects("LifecycleHookSpecificationList").stream()
                    .map(ComputeTypes::hook)
                    .toList(),
                retain(properties)));
    return CreatedResource.of(name);
  }

  /**
   * Returns the launch template and types of a mixed instances policy. All its instances are
   * On-Demand.
   */
  private static Properties types(Properties policy) {
    policy
        .required("InstancesDistribution")
        .accept(
            "OnDemandPercentageAboveBaseCapacity",
            "OnDemandAllocationStrategy",
            "OnDemandBaseCapacity",
            "SpotAllocationStrategy");
    return policy.required("LaunchTemplate");
  }

  private CreatedResource warmPool(Resource resource, Properties properties) {
    String group = properties.requiredText("AutoScalingGroupName");
    properties.acceptOnly("PoolState", "Stopped");
    services
        .autoScaling()
        .putWarmPool(
            group,
            new WarmPool(
                properties.requiredNumber("MinSize"),
                properties.requiredNumber("MaxGroupPreparedCapacity"),
                true));
    return CreatedResource.of(group);
  }

  private List<Placement> placements(Properties properties) {
    List<Placement> placements = new ArrayList<>();
    for (String subnet : properties.texts("VPCZoneIdentifier")) {
      String known = recorded.zone(subnet);
      String zone = known.isEmpty() ? zones.get(placements.size() % zones.size()) : known;
      placements.add(new Placement(zone, subnet));
    }
    return placements;
  }

  private static Tag tag(Properties tag) {
    return new Tag(
        tag.requiredText("Key"), tag.requiredText("Value"), tag.flag("PropagateAtLaunch"));
  }

  private static GroupHook hook(Properties hook) {
    return new GroupHook(
        hook.requiredText("LifecycleHookName"),
        Transition.of(hook.requiredText("LifecycleTransition")),
        Duration.ofSeconds(hook.requiredNumber("HeartbeatTimeout")),
        Result.valueOf(hook.requiredText("DefaultResult")));
  }

  private static boolean retain(Properties properties) {
    return properties
        .object("InstanceLifecyclePolicy")
        .flatMap(policy -> policy.object("RetentionTriggers"))
        .flatMap(triggers -> triggers.text("TerminateHookAbandon"))
        .filter(action -> action.equals("retain"))
        .isPresent();
  }
}
