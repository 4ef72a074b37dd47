package dev.apiarist.infra.stack;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dev.apiarist.infra.config.ClusterConfig;
import dev.apiarist.infra.config.ConfigReader;
import dev.apiarist.json.Json;
import java.util.Map;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ResourceNamesTest {
  @Test
  void limitsTheNamesOfRolesAndKeepsThemDifferent() {
    String groups = "g".repeat(23);
    ClusterConfig config =
        ConfigReader.parse(
            "test.yaml",
            "{cluster: %s, groups: {%2$sa: {max: 1}, %2$sb: {max: 1}, %2$s: {max: 1}}}"
                .formatted("c".repeat(24), groups));
    ResourceNames names = new ResourceNames(config.cluster());

    assertThat(config.groups().stream().map(names::nodeRole))
        .doesNotHaveDuplicates()
        .allMatch(role -> role.startsWith("apiarist-" + config.cluster() + "-worker-ggg"))
        .allMatch(role -> role.length() <= 64)
        .contains("apiarist-" + config.cluster() + "-worker-" + groups);
  }

  /**
   * The limits are those of each resource's page in CloudFormation's and the service's reference.
   */
  private static final Map<String, Integer> LIMITS =
      Map.ofEntries(
          entry("AWS::AutoScaling::AutoScalingGroup AutoScalingGroupName", 255),
          entry("AWS::CloudWatch::Alarm AlarmName", 255),
          entry("AWS::DynamoDB::Table TableName", 255),
          entry("AWS::EC2::LaunchTemplate LaunchTemplateName", 128),
          entry("AWS::ElasticLoadBalancingV2::LoadBalancer Name", 32),
          entry("AWS::ElasticLoadBalancingV2::TargetGroup Name", 32),
          entry("AWS::Events::Rule Name", 64),
          entry("AWS::IAM::InstanceProfile InstanceProfileName", 128),
          entry("AWS::IAM::ManagedPolicy ManagedPolicyName", 128),
          entry("AWS::IAM::Role RoleName", 64),
          entry("AWS::ImageBuilder::Component Name", 128),
          entry("AWS::ImageBuilder::DistributionConfiguration Name", 128),
          entry("AWS::ImageBuilder::ImagePipeline Name", 128),
          entry("AWS::ImageBuilder::ImageRecipe Name", 128),
          entry("AWS::ImageBuilder::InfrastructureConfiguration Name", 128),
          entry("AWS::KMS::Alias AliasName", 256),
          entry("AWS::Lambda::Function FunctionName", 64),
          entry("AWS::Logs::LogGroup LogGroupName", 512),
          entry("AWS::SNS::Topic TopicName", 256),
          entry("AWS::SQS::Queue QueueName", 80));

  @Test
  @Tag("slow")
  void awsAcceptsAllNamesOfTheLongestClusterAndGroup() {
    String cluster = "c".repeat(24);
    StackView stack =
        Stacks.of(
            """
            cluster: %s
            groups:
              %s: {min: 1, max: 2, scaling: {reservedAbove: 80%%, reservedBelow: 30%%}}
            ingress: {group: %2$s}
            image: {from: debian-13, pipeline: build}
            notify: {email: ops@example.com}
            storage: {efs: true}
            """
                .formatted(cluster, "g".repeat(24)));

    SoftAssertions names = new SoftAssertions();
    for (StackView.Resource resource : stack.resources().values()) {
      Json.objectAt(resource.definition(), "Properties")
          .forEach(
              (property, value) -> {
                if (property.endsWith("Name")
                    && value instanceof String name
                    && name.contains("cc")) {
                  String named = resource.type() + " " + property;
                  names
                      .assertThat(name)
                      .as(named)
                      .hasSizeLessThanOrEqualTo(LIMITS.getOrDefault(named, 0));
                }
              });
    }
    names.assertAll();
  }
}
