package dev.apiarist.infra.stack;

import dev.apiarist.infra.config.Ipv4Block;
import dev.apiarist.infra.config.NetworkConfig;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import software.amazon.awscdk.Fn;
import software.amazon.awscdk.Stack;
import software.amazon.awscdk.Tags;
import software.amazon.awscdk.services.ec2.CfnEIP;
import software.amazon.awscdk.services.ec2.CfnNatGateway;
import software.amazon.awscdk.services.ec2.FlowLog;
import software.amazon.awscdk.services.ec2.FlowLogDestination;
import software.amazon.awscdk.services.ec2.FlowLogOptions;
import software.amazon.awscdk.services.ec2.FlowLogTrafficType;
import software.amazon.awscdk.services.ec2.GatewayVpcEndpointAwsService;
import software.amazon.awscdk.services.ec2.GatewayVpcEndpointOptions;
import software.amazon.awscdk.services.ec2.ISubnet;
import software.amazon.awscdk.services.ec2.IVpc;
import software.amazon.awscdk.services.ec2.IpAddresses;
import software.amazon.awscdk.services.ec2.PrivateSubnet;
import software.amazon.awscdk.services.ec2.SubnetConfiguration;
import software.amazon.awscdk.services.ec2.SubnetSelection;
import software.amazon.awscdk.services.ec2.SubnetType;
import software.amazon.awscdk.services.ec2.Vpc;
import software.amazon.awscdk.services.ec2.VpcAttributes;
import software.amazon.awscdk.services.iam.Role;
import software.amazon.awscdk.services.iam.ServicePrincipal;
import software.constructs.Construct;
import software.constructs.DependencyGroup;
import software.constructs.IConstruct;
import software.constructs.IDependable;

/** The new or existing VPC. Nodes and functions use its private subnets. */
final class ClusterNetwork extends Construct {
  private final ResourceNames resourceNames;
  private final IVpc vpc;
  private final List<ISubnet> addedSubnets = new ArrayList<>();

  ClusterNetwork(
      Construct scope,
      NetworkConfig config,
      Optional<IVpc> given,
      LogGroups logGroups,
      ResourceNames resourceNames) {
    super(scope, "Network");
    this.resourceNames = resourceNames;
    this.vpc = given.orElseGet(() -> vpc(config, logGroups));
    if (privateSubnets().isEmpty()) {
      throw new IllegalArgumentException(
          "the swarm's VPC needs private subnets with internet access (PRIVATE_WITH_EGRESS)");
    }
  }

  private IVpc vpc(NetworkConfig config, LogGroups logGroups) {
    return switch (config) {
      case NetworkConfig.NewVpc settings -> create(settings, logGroups);
      case NetworkConfig.ExistingVpc settings ->
          lookUp(settings.vpcId(), settings.subnets(), settings.publicSubnets(), settings.zones());
      case NetworkConfig.AddedSubnets settings -> addSubnets(settings);
    };
  }

  IVpc vpc() {
    return vpc;
  }

  List<ISubnet> privateSubnets() {
    return addedSubnets.isEmpty() ? vpc.getPrivateSubnets() : addedSubnets;
  }

  SubnetSelection privateSelection() {
    return SubnetSelection.builder().subnets(privateSubnets()).build();
  }

  /** The routes that nodes and functions need to reach AWS. */
  IDependable internetRoutes() {
    DependencyGroup routes = new DependencyGroup();
    privateSubnets().forEach(subnet -> routes.add(subnet.getInternetConnectivityEstablished()));
    return routes;
  }

  private IVpc create(NetworkConfig.NewVpc config, LogGroups logGroups) {
    Vpc created =
        Vpc.Builder.create(this, "Vpc")
            .ipAddresses(IpAddresses.cidr(config.cidr().toString()))
            .availabilityZones(
                config.zones().names().isEmpty()
                    ? firstZones(config.zones().count())
                    : config.zones().names())
            .natGateways(config.natGateways())
            .subnetConfiguration(subnetKinds())
            .gatewayEndpoints(freeEndpoints())
            // Restricting the unused default group would require an additional CDK function.
            .restrictDefaultSecurityGroup(false)
            .build();
    config.natInstance().ifPresent(it -> new NatInstance(this, created, it, resourceNames));
    if (!config.zones().names().isEmpty()) {
      NagExemptions.namedZones(created);
    }
    if (config.flowLogs()) {
      logFlows(created, config, logGroups);
    } else {
      NagExemptions.noFlowLogs(created);
    }
    Stream.of(List.of(created), created.getPublicSubnets(), created.getPrivateSubnets())
        .flatMap(List::stream)
        .forEach(ClusterNetwork::name);
    return created;
  }

  /** Sets the tag {@code Name} to the stack's name and the path without its hidden part. */
  private static void name(IConstruct part) {
    Stack stack = Stack.of(part);
    String path = part.getNode().getPath().substring(stack.getNode().getPath().length());
    Tags.of(part).add("Name", stack.getStackName() + path.replace("/Default/", "/"));
  }

  private static List<SubnetConfiguration> subnetKinds() {
    return List.of(
        SubnetConfiguration.builder()
            .name("public")
            .subnetType(SubnetType.PUBLIC)
            .mapPublicIpOnLaunch(false)
            .build(),
        SubnetConfiguration.builder()
            .name("private")
            .subnetType(SubnetType.PRIVATE_WITH_EGRESS)
            .build());
  }

  private void logFlows(Vpc created, NetworkConfig.NewVpc config, LogGroups logGroups) {
    Role writer =
        Role.Builder.create(this, "FlowLogWriter")
            .assumedBy(new ServicePrincipal("vpc-flow-logs.amazonaws.com"))
            .build();
    FlowLog flows =
        created.addFlowLog(
            "FlowLog",
            FlowLogOptions.builder()
                .destination(
                    FlowLogDestination.toCloudWatchLogs(
                        logGroups.group(this, "FlowLogs", ""), writer))
                .trafficType(
                    config.logsAcceptedFlows() ? FlowLogTrafficType.ALL : FlowLogTrafficType.REJECT)
                .build());
    name(flows);
  }

  /** Adds private subnets, whose traffic to the internet leaves through one NAT gateway. */
  private IVpc addSubnets(NetworkConfig.AddedSubnets config) {
    CfnNatGateway nat =
        CfnNatGateway.Builder.create(this, "Nat")
            .subnetId(config.publicSubnets().getFirst())
            .allocationId(
                CfnEIP.Builder.create(this, "NatAddress")
                    .domain("vpc")
                    .build()
                    .getAttrAllocationId())
            .build();
    List<Ipv4Block> blocks = config.block().parts(config.zones().size());
    for (int i = 0; i < blocks.size(); i++) {
      PrivateSubnet subnet =
          PrivateSubnet.Builder.create(this, "Private" + (i + 1))
              .vpcId(config.vpcId())
              .availabilityZone(config.zones().get(i))
              .cidrBlock(blocks.get(i).toString())
              .mapPublicIpOnLaunch(false)
              .build();
      subnet.addDefaultNatRoute(nat.getRef());
      name(subnet);
      addedSubnets.add(subnet);
    }
    return lookUp(config.vpcId(), List.of(), config.publicSubnets(), config.zones());
  }

  private IVpc lookUp(
      String vpcId, List<String> subnets, List<String> publicSubnets, List<String> zones) {
    return Vpc.fromVpcAttributes(
        this,
        "Vpc",
        VpcAttributes.builder()
            .vpcId(vpcId)
            .privateSubnetIds(subnets)
            .publicSubnetIds(publicSubnets)
            // Required. Used only for groups that are bound to a zone.
            .availabilityZones(
                zones.isEmpty()
                    ? firstZones(Math.max(subnets.size(), publicSubnets.size()))
                    : zones)
            .build());
  }

  /**
   * Returns the free gateway endpoints. They avoid NAT charges for DynamoDB and for image layers in
   * S3.
   */
  private static Map<String, GatewayVpcEndpointOptions> freeEndpoints() {
    Map<String, GatewayVpcEndpointOptions> endpoints = new LinkedHashMap<>();
    endpoints.put("DynamoDb", endpoint(GatewayVpcEndpointAwsService.DYNAMODB));
    endpoints.put("S3", endpoint(GatewayVpcEndpointAwsService.S3));
    return endpoints;
  }

  private static GatewayVpcEndpointOptions endpoint(GatewayVpcEndpointAwsService service) {
    return GatewayVpcEndpointOptions.builder().service(service).build();
  }

  /**
   * Returns the region's first zones. CloudFormation resolves them, so synthesis needs no AWS
   * account.
   */
  private static List<String> firstZones(int count) {
    return IntStream.range(0, count).mapToObj(index -> Fn.select(index, Fn.getAzs())).toList();
  }
}
