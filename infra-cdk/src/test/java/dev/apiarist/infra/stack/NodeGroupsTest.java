package dev.apiarist.infra.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.cluster.Version;
import dev.apiarist.infra.stack.StackView.Resource;
import dev.apiarist.json.Json;
import dev.apiarist.node.NodeSettings;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

class NodeGroupsTest {
  private static final String LAUNCHING = "autoscaling:EC2_INSTANCE_LAUNCHING";
  private static final String TERMINATING = "autoscaling:EC2_INSTANCE_TERMINATING";

  /** The tags that the group's instances receive. */
  private static Map<String, String> tags(Resource group) {
    Map<String, String> tags = new LinkedHashMap<>();
    for (Object tag : group.list("Tags")) {
      if (Boolean.TRUE.equals(Json.at(tag, "PropagateAtLaunch"))) {
        tags.put(Json.textAt(tag, "", "Key"), Json.textAt(tag, "", "Value"));
      }
    }
    return tags;
  }

  private static List<String> hooks(Resource group) {
    List<String> hooks = new ArrayList<>();
    for (Object hook : group.list("LifecycleHookSpecificationList")) {
      hooks.add(
          String.join(
              " ",
              Json.textAt(hook, "", "LifecycleHookName"),
              Json.textAt(hook, "", "LifecycleTransition"),
              Json.textAt(hook, "", "DefaultResult"),
              String.valueOf(Json.at(hook, "HeartbeatTimeout"))));
    }
    return hooks;
  }

  @Test
  void tagValuesMayHave256CharactersWithMoreBytes() {
    String longest = "é".repeat(256);
    StackView stack =
        Stacks.of(
            """
            cluster: demo
            groups:
              web:
                max: 1
                tags:
                  docker.longest: "%s"
            """
                .formatted(longest));

    assertThat(tags(stack.group("apiarist-demo-web"))).containsEntry("docker.longest", longest);
  }

  @Test
  void aWarmPoolHasAFixedSizeOfStoppedInstances() {
    StackView stack = Stacks.of("{cluster: demo, groups: {web: {max: 4, warm: 2}}}");

    Resource pool = stack.only("AWS::AutoScaling::WarmPool");
    assertThat(stack.referenced(pool.at("AutoScalingGroupName")))
        .isEqualTo(stack.group("apiarist-demo-web"));
    assertThat(pool.json())
        .contains("\"MinSize\":2", "\"MaxGroupPreparedCapacity\":2", "\"PoolState\":\"Stopped\"");
  }

  @Nested
  class TheExampleConfiguration {
    private final StackView stack = Stacks.example();
    private final Resource managers = stack.group("apiarist-demo-managers");
    private final Resource web = stack.group("apiarist-demo-web");
    private final Resource front = stack.group("apiarist-demo-front");

    @Test
    void createsOneGroupOfManagersAndEachWorkerGroup() {
      assertThat(stack.all("AWS::AutoScaling::AutoScalingGroup"))
          .contains(managers, web, front)
          .as("with the eight further sizes of web")
          .hasSize(3 + 8);
      assertThat(stack.all("AWS::AutoScaling::LaunchConfiguration")).isEmpty();
    }

    @Test
    void createsManagersWithRoomForAReplacement() {
      assertThat(managers.at("MinSize")).isEqualTo("3");
      assertThat(managers.at("MaxSize")).isEqualTo("4");
    }

    @Test
    void tagsWorkerGroupsWithTheirMaximumAndAsksSetupForTheirSize() {
      Resource size = stack.referenced(front.at("MaxSize"));

      assertThat(web.at("MinSize")).isEqualTo("1");
      assertThat(front.at("MinSize")).isEqualTo("0");
      assertThat(front.json("Tags"))
          .contains("{\"Key\":\"apiarist:max\",\"PropagateAtLaunch\":false,\"Value\":\"2\"}");
      assertThat(front.json("Tags")).contains("[\"max=2 MaxSize=\"," + front.json("MaxSize") + "]");
      assertThat(size.type()).isEqualTo("Custom::ApiaristMaxSize");
      assertThat(size.at("Group")).isEqualTo("front");
      assertThat(size.at("Max")).isEqualTo("2");
      assertThat(size.definition()).containsEntry("DeletionPolicy", "Retain");
    }

    @Test
    void setsNoDesiredCapacity() {
      assertThat(stack.all("AWS::AutoScaling::AutoScalingGroup"))
          .allSatisfy(group -> assertThat(group.at("DesiredCapacity")).isNull());
    }

    @Test
    void protectsInstancesFromScaleIn() {
      assertThat(stack.all("AWS::AutoScaling::AutoScalingGroup"))
          .allSatisfy(
              group -> assertThat(group.at("NewInstancesProtectedFromScaleIn")).isEqualTo(true));
    }

    @Test
    void includesLifecycleHooksInTheGroups() {
      assertThat(stack.all("AWS::AutoScaling::LifecycleHook")).isEmpty();
      assertThat(hooks(web))
          .isEqualTo(hooks(front))
          .containsExactly(
              "apiarist-launch " + LAUNCHING + " ABANDON 300",
              "apiarist-terminate " + TERMINATING + " CONTINUE 300");
      assertThat(hooks(managers))
          .containsExactly(
              "apiarist-launch " + LAUNCHING + " ABANDON 1800",
              "apiarist-terminate " + TERMINATING + " ABANDON 300");
    }

    @Test
    void retainsOnlyManagersWhenTheirTerminateHookTimesOut() {
      assertThat(managers.json("InstanceLifecyclePolicy"))
          .isEqualTo("{\"RetentionTriggers\":{\"TerminateHookAbandon\":\"retain\"}}");
      assertThat(web.at("InstanceLifecyclePolicy")).isNull();
      assertThat(front.at("InstanceLifecyclePolicy")).isNull();
    }

    @Test
    void addsConfiguredTargetGroups() {
      String arn = "arn:aws:elasticloadbalancing:eu-west-1:123456789012:targetgroup/";
      StackView rich = Stacks.rich();
      assertThat(rich.group("apiarist-big-hive-managers").list("TargetGroupARNs"))
          .isEqualTo(List.of(arn + "traefik/0123456789abcdef"));
      assertThat(rich.group("apiarist-big-hive-web").list("TargetGroupARNs"))
          .isEqualTo(List.of(arn + "shop/fedcba9876543210"));
      assertThat(web.definition().toString()).doesNotContain("TargetGroupARNs");
    }

    @Test
    void usesAHeartbeatThatAllowsEveryConfigurableTimeout() {
      assertThat(NodeGroups.HEARTBEAT.multipliedBy(100).toHours()).isGreaterThanOrEqualTo(8);
    }

    @Test
    void usesTheLatestVersionOfALaunchTemplateForEachGroup() {
      assertThat(List.of(managers, web, front))
          .allSatisfy(
              group -> {
                Resource template =
                    stack.referenced(group.at("LaunchTemplate", "LaunchTemplateId"));
                assertThat(template.at("LaunchTemplateName"))
                    .isEqualTo(group.at("AutoScalingGroupName"));
                assertThat(group.json("LaunchTemplate", "Version"))
                    .isEqualTo(
                        "{\"Fn::GetAtt\":[\"" + template.id() + "\",\"LatestVersionNumber\"]}");
              });
    }

    @Test
    void createsGroupsAfterTheResourcesThatHandleTheirHooks() {
      List<String> answering =
          stack.resources().values().stream()
              .filter(
                  resource ->
                      List.of(
                              "Custom::ApiaristCluster",
                              "Custom::ApiaristFunctionCheck",
                              "AWS::Lambda::EventSourceMapping",
                              "AWS::Lambda::Url",
                              "AWS::Lambda::Permission",
                              "AWS::Events::Rule",
                              "AWS::SQS::QueuePolicy",
                              "AWS::DynamoDB::Table",
                              "AWS::EC2::SecurityGroupIngress")
                          .contains(resource.type()))
              .map(Resource::id)
              .toList();
      assertThat(answering).hasSizeGreaterThan(20);
      assertThat(stack.all("AWS::AutoScaling::AutoScalingGroup"))
          .allSatisfy(
              group ->
                  assertThat(group.dependsOn()).extracting(String::valueOf).containsAll(answering));
    }

    @Test
    void deletesWorkerGroupsBeforeTheManagers() {
      String managers = stack.group("apiarist-demo-managers").id();

      assertThat(stack.all("AWS::AutoScaling::AutoScalingGroup"))
          .hasSizeGreaterThan(1)
          .allMatch(group -> group.id().equals(managers) || group.dependsOn().contains(managers));
    }
  }

  @Nested
  class InstanceTagsOfGroups {
    private final StackView stack = Stacks.example();

    @Test
    void includeTheClustersTagsAndTheirOwn() {
      assertThat(tags(stack.group("apiarist-demo-web")))
          .containsExactlyInAnyOrderEntriesOf(
              Map.of(
                  "Name", "apiarist-demo-web",
                  "apiarist:cluster", "demo",
                  "apiarist:group", "web",
                  "apiarist:pool", "web",
                  "apiarist:role", "worker"));
      assertThat(tags(stack.group("apiarist-demo-front")))
          .containsExactlyInAnyOrderEntriesOf(
              Map.of(
                  "Name", "apiarist-demo-front",
                  "apiarist:cluster", "demo",
                  "apiarist:group", "front",
                  "apiarist:role", "worker",
                  "docker.role", "front-end",
                  "example.db.host", "db.internal"));
      assertThat(tags(stack.group("apiarist-demo-managers")))
          .containsEntry("apiarist:role", "manager")
          .containsEntry("apiarist:group", "managers");
    }

    @Test
    void showTheVersionOnlyOnTheManagersGroup() {
      assertThat(stack.group("apiarist-demo-managers").list("Tags"))
          .contains(
              Map.of("Key", Version.TAG, "Value", Version.current(), "PropagateAtLaunch", false));
    }

    @Test
    void includeTheInstanceTypeAndTheLimitsOnlyOnTheGroup() {
      assertThat(stack.group("apiarist-demo-web").list("Tags"))
          .filteredOn(tag -> Boolean.FALSE.equals(Json.at(tag, "PropagateAtLaunch")))
          .filteredOn(tag -> !NodeSettings.TAG.equals(Json.at(tag, "Key")))
          .extracting(tag -> Json.textAt(tag, "", "Key") + " " + Json.textAt(tag, "", "Value"))
          .containsExactly(
              "apiarist:deployed ",
              "apiarist:instance-type t4g.medium",
              "apiarist:max 4",
              "apiarist:max-dollars-per-month 400");
    }

    @Test
    void haveTheCeilingOfEachSizeButDoNotPassItToInstances() {
      StackView limited =
          Stacks.of(
              "{cluster: demo, groups: {web: {max: 4, sizes: any, maxDollarsPerMonth: 500}}}");

      assertThat(limited.all("AWS::AutoScaling::AutoScalingGroup"))
          .filteredOn(it -> !it.json("AutoScalingGroupName").contains("managers"))
          .hasSizeGreaterThan(1)
          .allSatisfy(
              it ->
                  assertThat(it.json("Tags"))
                      .contains(
                          "{\"Key\":\"apiarist:max-dollars-per-month\",\"PropagateAtLaunch\":false,\"Value\":\"500\"}"));
    }

    @Test
    void nameOnlyCustomKeysOfBounds() {
      StackView custom =
          Stacks.of("{cluster: demo, groups: {web: {max: 4}}, services: {maxLabel: my.max}}");

      assertThat(tags(custom.group("apiarist-demo-managers")))
          .containsEntry("apiarist:max-label", "my.max")
          .doesNotContainKey("apiarist:min-label");
    }

    @Test
    void keepTheirValuesUnchanged() {
      assertThat(tags(Stacks.rich().group("apiarist-big-hive-web")))
          .containsEntry("docker.role", "front \"end\"");
      assertThat(tags(Stacks.rich().group("apiarist-big-hive-managers")))
          .containsEntry("team", "bees");
    }
  }

  @Nested
  class AGroupWithSeveralSizes {
    private final StackView stack = Stacks.of(Stacks.SIZES);
    private final Resource own = stack.group("apiarist-hive-web");
    private final Resource size = stack.group("apiarist-hive-web.4x16");

    private String types(String group) {
      return stack
          .group("apiarist-hive-" + group)
          .json("MixedInstancesPolicy", "LaunchTemplate", "Overrides")
          .replaceAll("InstanceType|[^a-z0-9.,]", "");
    }

    @Test
    void hasAnAutoScalingGroupForEach() {
      assertThat(stack.all("AWS::AutoScaling::AutoScalingGroup"))
          .extracting(group -> group.at("AutoScalingGroupName"))
          .contains(
              "apiarist-hive-web",
              "apiarist-hive-web.4x8",
              "apiarist-hive-web.8x16",
              "apiarist-hive-web.2x8",
              "apiarist-hive-web.4x16",
              "apiarist-hive-web.8x32",
              "apiarist-hive-web.2x16",
              "apiarist-hive-web.4x32",
              "apiarist-hive-web.8x64",
              "apiarist-hive-few.m7g.xlarge",
              "apiarist-hive-few.r7g.large")
          .hasSize(1 + 9 + 9 + 3);
    }

    @Test
    void keepsItsMinimumInItsOwnType() {
      assertThat(own.at("MinSize")).isEqualTo("1");
      assertThat(size.at("MinSize")).isEqualTo("0");
      assertThat(size.at("MaxSize")).isEqualTo(own.at("MaxSize"));
      assertThat(stack.referenced(own.at("MaxSize")).at("Max")).isEqualTo("10");
      assertThat(own.at("MixedInstancesPolicy")).isNull();
    }

    @Test
    void hasOneLaunchTemplate() {
      assertThat(size.json("MixedInstancesPolicy", "LaunchTemplate", "LaunchTemplateSpecification"))
          .isEqualTo(own.json("LaunchTemplate"));
    }

    @Test
    void takesTypesOfTheArchitectureInOrderOfPreference() {
      assertThat(types("web.4x16")).isEqualTo("m7g.xlarge,m8g.xlarge,m6g.xlarge");
      assertThat(types("web.8x64")).isEqualTo("r7g.2xlarge,r8g.2xlarge,r6g.2xlarge");
      assertThat(types("batch.4x8")).isEqualTo("c6i.xlarge,c7i.xlarge,c5.xlarge");
      assertThat(types("few.r7g.large")).isEqualTo("r7g.large");
    }

    @Test
    void namesThePoolInTheTagsOfAll() {
      assertThat(tags(own))
          .containsEntry("apiarist:group", "web")
          .containsEntry("apiarist:pool", "web");
      assertThat(tags(size))
          .containsExactlyInAnyOrderEntriesOf(
              Map.of(
                  "Name", "apiarist-hive-web.4x16",
                  "apiarist:cluster", "hive",
                  "apiarist:group", "web.4x16",
                  "apiarist:pool", "web",
                  "apiarist:role", "worker",
                  "team", "bees"));
    }
  }

  @Nested
  class AGroupWithSeveralInstanceTypesAndSpotInstances {
    private final Resource web = Stacks.rich().group("apiarist-big-hive-web");

    @Test
    void hasNoInstanceTypeTag() {
      assertThat(web.json("Tags")).doesNotContain("apiarist:instance-type");
    }

    @Test
    void hasAMixedInstancesPolicyInOrderOfPreference() {
      assertThat(web.at("LaunchTemplate")).isNull();
      assertThat(web.json("MixedInstancesPolicy", "LaunchTemplate", "Overrides"))
          .isEqualTo("[{\"InstanceType\":\"m7g.large\"},{\"InstanceType\":\"m6g.large\"}]");
      assertThat(web.json("MixedInstancesPolicy", "InstancesDistribution"))
          .isEqualTo(
              "{\"OnDemandAllocationStrategy\":\"prioritized\",\"OnDemandBaseCapacity\":0,"
                  + "\"OnDemandPercentageAboveBaseCapacity\":30,"
                  + "\"SpotAllocationStrategy\":\"price-capacity-optimized\"}");
      assertThat(web.at("CapacityRebalance")).isEqualTo(true);
    }
  }

  @Test
  void allowAZonalShiftOnlyOnRequestAndWithAnotherZone() {
    String policy = "AvailabilityZoneImpairmentPolicy";
    StackView shifting =
        Stacks.of("{cluster: hive, network: {zonalShift: true}, groups: {db: {max: 1, zone: 1}}}");

    assertThat(shifting.group("apiarist-hive-managers").at(policy))
        .isEqualTo(
            Map.of(
                "ZonalShiftEnabled", true, "ImpairedZoneHealthCheckBehavior", "IgnoreUnhealthy"));
    assertThat(shifting.group("apiarist-hive-db").at(policy)).isNull();
    assertThat(Stacks.example().group("apiarist-demo-managers").at(policy)).isNull();
  }
}
