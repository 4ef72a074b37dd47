package dev.apiarist.infra.stack;

import dev.apiarist.bootstrap.MachineSettings;
import dev.apiarist.infra.config.Architecture;
import dev.apiarist.infra.config.ClusterConfig.GroupConfig;
import dev.apiarist.infra.config.MachineImage;
import dev.apiarist.infra.config.MachineImage.Pipeline;
import dev.apiarist.settings.ServiceRole;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import software.amazon.awscdk.CfnTag;
import software.amazon.awscdk.Fn;
import software.amazon.awscdk.services.ec2.CfnLaunchTemplate;
import software.amazon.awscdk.services.ec2.CfnLaunchTemplate.BlockDeviceMappingProperty;
import software.amazon.awscdk.services.ec2.CfnLaunchTemplate.EbsProperty;
import software.amazon.awscdk.services.ec2.CfnLaunchTemplate.IamInstanceProfileProperty;
import software.amazon.awscdk.services.ec2.CfnLaunchTemplate.LaunchTemplateDataProperty;
import software.amazon.awscdk.services.ec2.CfnLaunchTemplate.MetadataOptionsProperty;
import software.amazon.awscdk.services.ec2.CfnLaunchTemplate.TagSpecificationProperty;
import software.amazon.awscdk.services.ssm.ParameterValueType;
import software.amazon.awscdk.services.ssm.StringParameter;
import software.constructs.Construct;

/**
 * Creates the launch templates. Instances have no key pair, encrypted disks, and metadata that
 * requires tokens and includes their tags.
 */
record LaunchTemplates(
    ResourceNames resourceNames,
    NodeRoles roles,
    List<ServiceRole> serviceRoles,
    SecurityGroups securityGroups,
    MachineImage image,
    String userData) {

  CfnLaunchTemplate of(Construct scope, GroupConfig group, MachineSettings machine) {
    LaunchTemplateDataProperty data =
        LaunchTemplateDataProperty.builder()
            .imageId(imageId(scope, group.architecture()))
            .instanceType(group.instanceType().value())
            .iamInstanceProfile(
                IamInstanceProfileProperty.builder().arn(roles.profile(group).getAttrArn()).build())
            .securityGroupIds(
                Stream.concat(
                        Stream.of(securityGroups.of(group.role()).getSecurityGroupId()),
                        group.access().securityGroups().stream())
                    .toList())
            .metadataOptions(metadata(group))
            .blockDeviceMappings(List.of(disk(image.rootDevice(), group.diskGibibytes())))
            .tagSpecifications(List.of(volumeTags(group)))
            .userData(Fn.base64(machine.addTo(userData) + programs(group)))
            .build();
    return CfnLaunchTemplate.Builder.create(scope, "Template")
        .launchTemplateName(resourceNames.group(group.name().value()))
        .launchTemplateData(data)
        .build();
  }

  /** Makes the nodes out of date that have started without the program for roles. */
  private String programs(GroupConfig group) {
    return ServiceRole.hasProgram(serviceRoles, group.name().value()) ? "# with roles\n" : "";
  }

  /**
   * Returns the AMI ID. CloudFormation reads it from the SSM parameter at each deployment, so all
   * instances of a template version have the same image.
   */
  private String imageId(Construct scope, Architecture architecture) {
    return (image.pipeline() == Pipeline.USE
            ? Optional.of(resourceNames.builtImage(image, architecture))
            : image.parameter(architecture))
        .map(name -> latestImage(scope, name))
        .orElse(image.from());
  }

  static String latestImage(Construct scope, String parameter) {
    return StringParameter.valueForTypedStringParameterV2(
        scope, parameter, ParameterValueType.AWS_EC2_IMAGE_ID);
  }

  private static MetadataOptionsProperty metadata(GroupConfig group) {
    return MetadataOptionsProperty.builder()
        .httpEndpoint("enabled")
        .httpTokens("required")
        .httpPutResponseHopLimit(group.metadataHops())
        .instanceMetadataTags("enabled")
        .build();
  }

  static BlockDeviceMappingProperty disk(String device, int gibibytes) {
    return BlockDeviceMappingProperty.builder()
        .deviceName(device)
        .ebs(
            EbsProperty.builder()
                .volumeType("gp3")
                .volumeSize(gibibytes)
                .encrypted(true)
                .deleteOnTermination(true)
                .build())
        .build();
  }

  /** Tags the disks, which do not receive the group's tags. */
  private TagSpecificationProperty volumeTags(GroupConfig group) {
    return TagSpecificationProperty.builder()
        .resourceType("volume")
        .tags(
            List.of(
                tag("Name", resourceNames.group(group.name().value())),
                tag("apiarist:cluster", resourceNames.cluster().value()),
                tag("apiarist:group", group.name().value())))
        .build();
  }

  private static CfnTag tag(String key, String value) {
    return CfnTag.builder().key(key).value(value).build();
  }
}
