package dev.apiarist.infra.stack;

import dev.apiarist.bootstrap.ScriptFiles;
import dev.apiarist.cluster.Node;
import dev.apiarist.infra.config.Architecture;
import dev.apiarist.infra.config.MachineImage;
import java.util.List;
import software.amazon.awscdk.Stack;
import software.amazon.awscdk.services.iam.CfnInstanceProfile;
import software.amazon.awscdk.services.iam.ManagedPolicy;
import software.amazon.awscdk.services.iam.Role;
import software.amazon.awscdk.services.iam.ServicePrincipal;
import software.amazon.awscdk.services.imagebuilder.CfnComponent;
import software.amazon.awscdk.services.imagebuilder.CfnDistributionConfiguration;
import software.amazon.awscdk.services.imagebuilder.CfnDistributionConfiguration.DistributionProperty;
import software.amazon.awscdk.services.imagebuilder.CfnDistributionConfiguration.SsmParameterConfigurationProperty;
import software.amazon.awscdk.services.imagebuilder.CfnImagePipeline;
import software.amazon.awscdk.services.imagebuilder.CfnImagePipeline.ImageTestsConfigurationProperty;
import software.amazon.awscdk.services.imagebuilder.CfnImageRecipe;
import software.amazon.awscdk.services.imagebuilder.CfnImageRecipe.ComponentConfigurationProperty;
import software.amazon.awscdk.services.imagebuilder.CfnInfrastructureConfiguration;
import software.amazon.awscdk.services.imagebuilder.CfnInfrastructureConfiguration.InstanceMetadataOptionsProperty;
import software.constructs.Construct;

/**
 * The pipelines of EC2 Image Builder, one for each architecture. They install Docker into the
 * configured image, and store the new AMI's ID in a parameter. They have no schedule and cost
 * nothing until {@code ./apiarist image} starts them.
 *
 * <p>Image Builder picks a suitable instance type, and installs the Systems Manager agent if the
 * image has none, as Debian's
 * (https://docs.aws.amazon.com/imagebuilder/latest/APIReference/API_AdditionalInstanceConfiguration.html).
 */
final class ImagePipelines extends Construct {
  private final ResourceNames resourceNames;
  private final MachineImage image;
  private final String script;

  ImagePipelines(
      Construct scope,
      ResourceNames resourceNames,
      MachineImage image,
      List<Architecture> architectures,
      ClusterNetwork network,
      SecurityGroups securityGroups) {
    super(scope, "Images");
    this.resourceNames = resourceNames;
    this.image = image;
    this.script =
        ScriptFiles.read("packages.sh")
            + (image.docker().isEmpty() ? "" : "docker_version=" + image.docker() + "\n")
            + ScriptFiles.read("image.sh");
    CfnComponent component =
        CfnComponent.Builder.create(this, "Packages")
            .name(resourceNames.prefixed(""))
            .version(version(script))
            .platform("Linux")
            .data(document())
            .build();
    CfnInfrastructureConfiguration infrastructure =
        CfnInfrastructureConfiguration.Builder.create(this, "Infrastructure")
            .name(resourceNames.prefixed(""))
            .instanceProfileName(instanceProfile().getRef())
            .instanceMetadataOptions(
                InstanceMetadataOptionsProperty.builder().httpTokens("required").build())
            .subnetId(network.privateSubnets().getFirst().getSubnetId())
            .securityGroupIds(List.of(securityGroups.of(Node.Role.WORKER).getSecurityGroupId()))
            .build();
    architectures.forEach(architecture -> pipeline(architecture, component, infrastructure));
  }

  private void pipeline(
      Architecture architecture,
      CfnComponent component,
      CfnInfrastructureConfiguration infrastructure) {
    // Image Builder replaces underscores in names.
    String name = resourceNames.prefixed(architecture.awsName().replace('_', '-'));
    String parent =
        image.parameter(architecture).map(parameter -> "ssm:" + parameter).orElse(image.from());
    CfnImageRecipe recipe =
        CfnImageRecipe.Builder.create(this, architecture + "Recipe")
            .name(name)
            .version(version(script + parent))
            .parentImage(parent)
            .components(
                List.of(
                    ComponentConfigurationProperty.builder()
                        .componentArn(component.getRef())
                        .build()))
            .build();
    CfnDistributionConfiguration distribution =
        CfnDistributionConfiguration.Builder.create(this, architecture + "Distribution")
            .name(name)
            .distributions(
                List.of(
                    DistributionProperty.builder()
                        .region(Stack.of(this).getRegion())
                        .ssmParameterConfigurations(
                            List.of(
                                SsmParameterConfigurationProperty.builder()
                                    .parameterName(resourceNames.builtImage(image, architecture))
                                    .dataType("aws:ec2:image")
                                    .build()))
                        .build()))
            .build();
    CfnImagePipeline.Builder.create(this, architecture + "Pipeline")
        .name(name)
        .imageRecipeArn(recipe.getRef())
        .infrastructureConfigurationArn(infrastructure.getRef())
        .distributionConfigurationArn(distribution.getRef())
        // There are no tests, for which another instance would start.
        .imageTestsConfiguration(
            ImageTestsConfigurationProperty.builder().imageTestsEnabled(false).build())
        .build();
  }

  /**
   * Derives a version from the content, because components and recipes cannot change. A number has
   * up to 30 bits
   * (https://docs.aws.amazon.com/imagebuilder/latest/userguide/ibhow-semantic-versioning.html).
   */
  private static String version(String content) {
    return "1.0." + (content.hashCode() & 0x3fffffff);
  }

  private String document() {
    return """
    schemaVersion: 1.0
    phases:
      - name: build
        steps:
          - name: packages
            action: ExecuteBash
            inputs:
              commands:
                - |
    """
        + script.indent(14);
  }

  /**
   * The policies that Image Builder requires
   * (https://docs.aws.amazon.com/imagebuilder/latest/userguide/security-iam-awsmanpol.html). They
   * allow reading parameters, but not those of the cluster.
   */
  private CfnInstanceProfile instanceProfile() {
    PolicyStatements policyStatements = new PolicyStatements(Stack.of(this), resourceNames);
    Role role =
        Role.Builder.create(this, "Role")
            .description("Builds images for the nodes of " + resourceNames.cluster())
            .assumedBy(new ServicePrincipal("ec2.amazonaws.com"))
            .managedPolicies(
                List.of(
                    ManagedPolicy.fromAwsManagedPolicyName("EC2InstanceProfileForImageBuilder"),
                    ManagedPolicy.fromAwsManagedPolicyName("AmazonSSMManagedInstanceCore")))
            .inlinePolicies(
                PolicyStatements.inline("apiarist", NodeRoles.noParameters(policyStatements)))
            .build();
    NagExemptions.imageRole(role);
    return CfnInstanceProfile.Builder.create(this, "Profile")
        .roles(List.of(role.getRoleName()))
        .build();
  }
}
