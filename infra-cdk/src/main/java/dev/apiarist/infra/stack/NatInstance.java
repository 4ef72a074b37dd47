package dev.apiarist.infra.stack;

import dev.apiarist.infra.config.Architecture;
import dev.apiarist.infra.config.MachineImage;
import dev.apiarist.infra.config.NetworkConfig.NatInstanceConfig;
import dev.apiarist.settings.PackagedText;
import java.util.List;
import java.util.Map;
import software.amazon.awscdk.CfnWaitCondition;
import software.amazon.awscdk.CfnWaitConditionHandle;
import software.amazon.awscdk.Duration;
import software.amazon.awscdk.Fn;
import software.amazon.awscdk.Tags;
import software.amazon.awscdk.services.cloudwatch.Alarm;
import software.amazon.awscdk.services.cloudwatch.ComparisonOperator;
import software.amazon.awscdk.services.cloudwatch.Metric;
import software.amazon.awscdk.services.cloudwatch.TreatMissingData;
import software.amazon.awscdk.services.cloudwatch.actions.Ec2Action;
import software.amazon.awscdk.services.cloudwatch.actions.Ec2InstanceAction;
import software.amazon.awscdk.services.ec2.AddRouteOptions;
import software.amazon.awscdk.services.ec2.CfnEIP;
import software.amazon.awscdk.services.ec2.CfnInstance;
import software.amazon.awscdk.services.ec2.CfnLaunchTemplate;
import software.amazon.awscdk.services.ec2.CfnLaunchTemplate.LaunchTemplateDataProperty;
import software.amazon.awscdk.services.ec2.CfnLaunchTemplate.MetadataOptionsProperty;
import software.amazon.awscdk.services.ec2.ISubnet;
import software.amazon.awscdk.services.ec2.Peer;
import software.amazon.awscdk.services.ec2.Port;
import software.amazon.awscdk.services.ec2.RouterType;
import software.amazon.awscdk.services.ec2.SecurityGroup;
import software.amazon.awscdk.services.ec2.Subnet;
import software.amazon.awscdk.services.ec2.Vpc;
import software.constructs.Construct;

/**
 * An instance that forwards the traffic of the private subnets, in place of a NAT gateway. It is
 * built like that of the CDK's {@code NatInstanceProviderV2}, with the differences that
 * docs/adr/0207-a-nat-instance.md explains.
 */
final class NatInstance extends Construct {
  private static final Duration TIME_TO_FORWARD = Duration.minutes(15);

  NatInstance(Construct scope, Vpc vpc, NatInstanceConfig config, ResourceNames resourceNames) {
    super(scope, "NatInstance");
    SecurityGroup group =
        SecurityGroup.Builder.create(this, "SecurityGroup")
            .vpc(vpc)
            .description("Apiarist NAT instance")
            .build();
    group.addIngressRule(Peer.ipv4(config.clients().toString()), Port.allTraffic(), "The VPC");
    // Its IDs change with the revision, so that a new instance starts beside the old one.
    Construct machine = new Construct(this, "Revision" + config.revision());
    CfnWaitConditionHandle signal = new CfnWaitConditionHandle(machine, "Signal");
    CfnInstance instance =
        instance(machine, template(machine, signal), vpc.getPublicSubnets().getFirst(), group);
    Tags.of(instance).add("Name", resourceNames.natInstance());
    CfnWaitCondition.Builder.create(machine, "Forwards")
        .handle(signal.getRef())
        .timeout(String.valueOf(TIME_TO_FORWARD.toSeconds().intValue()))
        .build()
        .getNode()
        .addDependency(instance);
    CfnEIP address =
        CfnEIP.Builder.create(this, "Address").domain("vpc").instanceId(instance.getRef()).build();
    address.getNode().addDependency(machine);
    for (ISubnet subnet : vpc.getPrivateSubnets()) {
      route((Subnet) subnet, instance, address);
    }
    rebootWhenItHangs(instance, resourceNames);
  }

  private static CfnLaunchTemplate template(Construct scope, CfnWaitConditionHandle signal) {
    String script = PackagedText.of(NatInstance.class, "nat.sh");
    return CfnLaunchTemplate.Builder.create(scope, "Template")
        .launchTemplateData(
            LaunchTemplateDataProperty.builder()
                .imageId(
                    LaunchTemplates.latestImage(
                        scope, MachineImage.amazonLinux(Architecture.ARM64)))
                .metadataOptions(MetadataOptionsProperty.builder().httpTokens("required").build())
                .blockDeviceMappings(
                    List.of(LaunchTemplates.disk("/dev/xvda", NatInstanceConfig.DISK_GIBIBYTES)))
                .userData(Fn.base64(script.replace("@SIGNAL_URL@", signal.getRef())))
                .build())
        .build();
  }

  /**
   * Creates the instance. A newer image or script only adds a version to the template, and the
   * instance keeps the first. It boots with a public address of its own, because the Elastic IP
   * comes after its signal.
   */
  private static CfnInstance instance(
      Construct scope, CfnLaunchTemplate template, ISubnet subnet, SecurityGroup group) {
    CfnInstance instance =
        CfnInstance.Builder.create(scope, "Instance")
            .instanceType(NatInstanceConfig.TYPE)
            .launchTemplate(
                CfnInstance.LaunchTemplateSpecificationProperty.builder()
                    .launchTemplateId(template.getRef())
                    .version("1")
                    .build())
            .networkInterfaces(
                List.of(
                    CfnInstance.NetworkInterfaceProperty.builder()
                        .deviceIndex("0")
                        .subnetId(subnet.getSubnetId())
                        .groupSet(List.of(group.getSecurityGroupId()))
                        .associatePublicIpAddress(true)
                        .build()))
            .sourceDestCheck(false)
            .build();
    instance.getNode().addDependency(subnet.getInternetConnectivityEstablished());
    NagExemptions.natInstance(instance);
    return instance;
  }

  /**
   * Routes a subnet through the instance. The route has the ID of a gateway's, so that a change of
   * {@code network.nat} only updates it.
   */
  private static void route(Subnet subnet, CfnInstance instance, CfnEIP address) {
    subnet.addRoute(
        "DefaultRoute",
        AddRouteOptions.builder()
            .routerType(RouterType.INSTANCE)
            .routerId(instance.getRef())
            .enablesInternetConnectivity(true)
            .build());
    subnet.getNode().findChild("DefaultRoute").getNode().addDependency(address);
  }

  /**
   * Adds the alarm that reboots the instance. EC2 itself moves an instance whose host fails. AWS
   * advises three periods for a reboot, so that it does not disturb that:
   * https://docs.aws.amazon.com/AWSEC2/latest/UserGuide/UsingAlarmActions.html#AddingRebootActions
   */
  private void rebootWhenItHangs(CfnInstance instance, ResourceNames resourceNames) {
    Alarm.Builder.create(this, "Hangs")
        .alarmName(resourceNames.prefixed("nat-hangs"))
        .alarmDescription(
            "The NAT instance fails its status check, so nodes and functions reach neither AWS nor the internet. EC2 reboots it. If that does not help, raise network.natRevision and deploy.")
        .metric(
            Metric.Builder.create()
                .namespace("AWS/EC2")
                .metricName("StatusCheckFailed_Instance")
                .dimensionsMap(Map.of("InstanceId", instance.getRef()))
                .statistic("Minimum")
                .period(Duration.minutes(1))
                .build())
        .comparisonOperator(ComparisonOperator.GREATER_THAN_THRESHOLD)
        .threshold(0)
        .evaluationPeriods(3)
        .treatMissingData(TreatMissingData.MISSING)
        .build()
        .addAlarmAction(new Ec2Action(Ec2InstanceAction.REBOOT));
  }
}
