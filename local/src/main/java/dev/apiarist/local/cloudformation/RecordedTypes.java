package dev.apiarist.local.cloudformation;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Resources that the local cloud does not need, such as networks, keys, file systems and
 * certificates. They get IDs, so that references to them resolve. Only the zones of subnets are
 * used.
 */
final class RecordedTypes {
  private final CloudServices services;
  private final Map<String, String> zones = new ConcurrentHashMap<>();

  RecordedTypes(CloudServices services) {
    this.services = services;
  }

  void addTo(Map<String, ResourceType> types) {
    for (String type :
        List.of(
            "AWS::CertificateManager::Certificate",
            "AWS::CloudFormation::WaitCondition",
            "AWS::CloudFormation::WaitConditionHandle",
            "AWS::DLM::LifecyclePolicy",
            "AWS::EC2::FlowLog",
            "AWS::EC2::Instance",
            "AWS::EC2::InternetGateway",
            "AWS::EC2::NatGateway",
            "AWS::EC2::Route",
            "AWS::EC2::RouteTable",
            "AWS::EC2::SecurityGroupEgress",
            "AWS::EC2::SecurityGroupIngress",
            "AWS::EC2::SubnetRouteTableAssociation",
            "AWS::EC2::VPC",
            "AWS::EC2::VPCEndpoint",
            "AWS::EC2::VPCGatewayAttachment",
            "AWS::EFS::FileSystem",
            "AWS::EFS::MountTarget",
            "AWS::ImageBuilder::Component",
            "AWS::ImageBuilder::DistributionConfiguration",
            "AWS::ImageBuilder::ImagePipeline",
            "AWS::ImageBuilder::ImageRecipe",
            "AWS::ImageBuilder::InfrastructureConfiguration",
            "AWS::KMS::Alias",
            "AWS::Logs::MetricFilter",
            "AWS::Route53::RecordSet",
            "AWS::S3::BucketPolicy")) {
      types.put(type, (resource, properties) -> CreatedResource.of(record(resource, properties)));
    }
    types.put(
        "AWS::EC2::EIP", (resource, properties) -> with("AllocationId", resource, properties));
    types.put(
        "AWS::EC2::SecurityGroup", (resource, properties) -> with("GroupId", resource, properties));
    types.put("AWS::EC2::Subnet", this::subnet);
    types.put("AWS::KMS::Key", (resource, properties) -> arn("kms", "key/", resource, properties));
    types.put("AWS::Logs::LogGroup", this::logGroup);
  }

  /** The zone of a subnet. Empty when the stack does not create the subnet. */
  String zone(String subnetId) {
    return zones.getOrDefault(subnetId, "");
  }

  private CreatedResource subnet(Resource resource, Properties properties) {
    String id = record(resource, properties);
    zones.put(id, properties.requiredText("AvailabilityZone"));
    return CreatedResource.of(id);
  }

  private CreatedResource logGroup(Resource resource, Properties properties) {
    String name = properties.text("LogGroupName").orElseGet(resource::generatedName);
    Duration retention = Duration.ofDays(properties.requiredNumber("RetentionInDays"));
    return CreatedResource.of(name, "Arn", services.logs().add(name, retention));
  }

  private CreatedResource arn(
      String service, String kind, Resource resource, Properties properties) {
    String id = record(resource, properties);
    return CreatedResource.of(id, "Arn", services.place().arn(service, kind + id));
  }

  private static CreatedResource with(String attribute, Resource resource, Properties properties) {
    String id = record(resource, properties);
    return CreatedResource.of(id, attribute, id);
  }

  static String record(Resource resource, Properties properties) {
    properties.all();
    return resource.generatedName();
  }
}
