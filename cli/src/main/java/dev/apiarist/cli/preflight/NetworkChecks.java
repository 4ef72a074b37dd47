package dev.apiarist.cli.preflight;

import static java.util.stream.Collectors.toMap;

import dev.apiarist.infra.config.NetworkConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/** Checks the zones and quotas for the parts of the network that the stack creates. */
record NetworkChecks(Target target) {
  private static final Quota VPCS = new Quota("vpc", "L-F678F1CE", "VPCs");
  private static final Quota ADDRESSES = new Quota("ec2", "L-0263D0A3", "Elastic IP addresses");
  private static final Quota NAT_GATEWAYS =
      new Quota("vpc", "L-FE5A380F", "NAT gateways in one zone");

  List<Finding> zones() {
    NetworkConfig network = target.config.network();
    if (!(network instanceof NetworkConfig.NewVpc vpc)) {
      return List.of();
    }
    int usable = target.zones().size();
    if (usable == network.zoneCount()) {
      return List.of();
    }
    List<String> all = target.regionZones.ifKnown().orElseGet(target.defaultZones::get);
    List<String> chosen = all.stream().limit(network.zoneCount()).toList();
    boolean isCount = network.zoneNames().isEmpty();
    List<String> steps = new ArrayList<>();
    steps.add(Finding.set("network.zones", isCount && usable == chosen.size() ? usable : chosen));
    if (vpc.natGateways() > chosen.size()) {
      steps.add(Finding.set("network.natGateways", chosen.size()));
    }
    String text =
        isCount
            ? "CloudFormation finds only %d zones in %s, but network.zones is %d."
                .formatted(usable, target.region(), network.zoneCount())
            : "network.zones is %s, but %s has %s."
                .formatted(network.zoneNames(), target.region(), all);
    return List.of(
        Finding.problem(
                chosen.size() < 3
                    ? text + " With fewer than three zones, the loss of one can stop the managers."
                    : text)
            // Other zones would replace the subnets of a stack that exists.
            .fix(target.mayExist() ? List.of() : steps)
            .fix("choose another region"));
  }

  /** VPCs that other accounts share do not count. */
  List<Finding> vpcs() {
    return require(
        VPCS,
        target.config.network() instanceof NetworkConfig.NewVpc ? 1 : 0,
        "AWS::EC2::VPC",
        () -> target.aws.describe("DescribeVpcs", "vpcSet", "owner-id=" + target.account()).size());
  }

  /** Addresses that a service manages, or that the user has brought to AWS, do not count. */
  List<Finding> addresses() {
    return require(
        ADDRESSES,
        target.config.network().natInstance().isPresent() ? 1 : wantedNatGateways(),
        "AWS::EC2::EIP",
        () ->
            target.aws.describe("DescribeAddresses", "addressesSet").stream()
                .filter(
                    it ->
                        it.text("serviceManaged").isEmpty()
                            && it.text("publicIpv4Pool").equals("amazon"))
                .count());
  }

  /** Each gateway is in another zone, so the fullest of those zones decides. */
  List<Finding> natGateways() {
    if (wantedNatGateways() == 0 || !target.own("AWS::EC2::NatGateway").isEmpty()) {
      return List.of();
    }
    Map<String, String> zones =
        target.aws.describe("DescribeSubnets", "subnetSet").stream()
            .collect(toMap(it -> it.text("subnetId"), it -> it.text("availabilityZone")));
    List<String> occupied =
        target
            .aws
            .describe("DescribeNatGateways", "natGatewaySet", "state=pending,available")
            .stream()
            .map(it -> zones.getOrDefault(it.text("subnetId"), ""))
            .toList();
    return require(
        NAT_GATEWAYS,
        1,
        "AWS::EC2::NatGateway",
        () ->
            target.zones().stream()
                .limit(wantedNatGateways())
                .mapToLong(zone -> occupied.stream().filter(zone::equals).count())
                .max()
                .orElse(0));
  }

  private int wantedNatGateways() {
    return natGateways(target.config.network());
  }

  static int natGateways(NetworkConfig network) {
    return switch (network) {
      case NetworkConfig.NewVpc vpc -> vpc.natGateways();
      case NetworkConfig.AddedSubnets _ -> 1;
      case NetworkConfig.ExistingVpc _ -> 0;
    };
  }

  /**
   * @param existing counts the stack's own resources too
   */
  private List<Finding> require(Quota quota, int needed, String type, LongSupplier existing) {
    int own = needed == 0 ? 0 : target.own(type).size();
    if (own >= needed) {
      return List.of();
    }
    long value = quota.read(target);
    long others = existing.getAsLong() - own;
    return others + needed <= value
        ? List.of()
        : List.of(
            Finding.problem(quota.shortage(needed, value, others))
                .fix(quota.raise(target, others + needed)));
  }
}
