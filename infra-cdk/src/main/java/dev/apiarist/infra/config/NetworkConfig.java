package dev.apiarist.infra.config;

import dev.apiarist.settings.Conflict;
import dev.apiarist.settings.Section;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The VPC of the nodes and functions. */
public sealed interface NetworkConfig {
  /** The names of the private subnets' zones, in the subnets' order; empty if they are unknown. */
  default List<String> zoneNames() {
    return switch (this) {
      case NewVpc vpc -> vpc.zones().names();
      case AddedSubnets vpc -> vpc.zones();
      case ExistingVpc vpc -> vpc.zones();
    };
  }

  /**
   * Returns the position of a zone, from 1. It takes a name from {@link #zoneNames}, or a number.
   */
  default int numberOf(String zone) {
    return zoneNames().contains(zone) ? zoneNames().indexOf(zone) + 1 : Integer.parseInt(zone);
  }

  /** Reads the section {@code network}. */
  static NetworkConfig read(Section section) {
    Ipv4Block cidr = section.value("cidr", "172.30.0.0/16", Ipv4Block::parse);
    int natGateways = section.integer("natGateways", 1, 1, 3);
    boolean hasInstance =
        section.choice("nat", "gateway", List.of("gateway", "instance")).equals("instance");
    int natRevision = section.integer("natRevision", 1, 1, 1_000_000);
    String flowLogs = section.choice("flowLogs", "rejected", List.of("true", "false", "rejected"));
    boolean _ = readZonalShift(section);
    Optional<String> vpcId = section.text("vpcId");
    List<String> subnets = section.texts("subnets", List.of());
    List<String> publicSubnets = section.texts("publicSubnets", List.of());
    Optional<Ipv4Block> newSubnets = section.value("newSubnets", Ipv4Block::parse);
    if (vpcId.isEmpty() && !section.has("subnets") && !section.has("publicSubnets")) {
      if (hasInstance && section.has("natGateways")) {
        throw section.refusal(
            "natGateways", "cannot be combined with nat: instance: remove one of the keys");
      }
      return new NewVpc(
          cidr,
          Zones.read(section),
          hasInstance ? 0 : natGateways,
          hasInstance ? Optional.of(new NatInstanceConfig(natRevision, cidr)) : Optional.empty(),
          !flowLogs.equals("false"),
          flowLogs.equals("true"));
    }
    boolean namesZones = newSubnets.isPresent() || section.has("subnets");
    for (String key : List.of("cidr", "zones", "natGateways", "nat", "natRevision", "flowLogs")) {
      if (section.has(key) && !(namesZones && key.equals("zones"))) {
        throw new Conflict(
            key.equals("zones") ? List.of("network.subnets", "network.newSubnets") : List.of(),
            key + ": applies only to a new VPC, but vpcId or subnets select an existing one");
      }
    }
    if (vpcId.isEmpty()) {
      throw section.refusal("vpcId", "is required: `vpc-` and hexadecimal digits");
    }
    if (newSubnets.isPresent()) {
      return new AddedSubnets(
          vpcId.get(), newSubnets.get(), section.texts("zones", List.of()), publicSubnets);
    }
    if (!section.has("subnets")) {
      throw section
          .refusal("subnets", "is required: 1 to 6 `subnet-` IDs")
          .dependingOn(List.of("network.newSubnets"));
    }
    return new ExistingVpc(vpcId.get(), subnets, section.texts("zones", List.of()), publicSubnets);
  }

  /** Reads from the section {@code network} whether a zonal shift can move the groups' launches. */
  static boolean readZonalShift(Section section) {
    return section.isTrue("zonalShift", false);
  }

  /** Returns the instance that takes the place of NAT gateways. */
  default Optional<NatInstanceConfig> natInstance() {
    return Optional.empty();
  }

  /**
   * An instance that forwards the traffic of the private subnets.
   *
   * @param revision a higher one replaces it, with the newest image
   * @param clients the addresses that may use it
   */
  record NatInstanceConfig(int revision, Ipv4Block clients) {
    /** With less memory, dnf is killed. */
    public static final String TYPE = "t4g.micro";

    public static final int CPUS = 2;
    public static final int DISK_GIBIBYTES = 8;
  }

  /** The number of private subnets, each in a zone of its own. */
  default int zoneCount() {
    return switch (this) {
      case NewVpc vpc -> vpc.zones().count();
      case AddedSubnets vpc -> vpc.zones().size();
      case ExistingVpc vpc -> vpc.subnets().size();
    };
  }

  /**
   * A new VPC with a public subnet for NAT and a private subnet for nodes and functions in each
   * zone.
   *
   * @param flowLogs whether CloudWatch stores the VPC's flow logs
   * @param logsAcceptedFlows whether they have accepted traffic too, and not only rejected traffic
   */
  record NewVpc(
      Ipv4Block cidr,
      Zones zones,
      int natGateways,
      Optional<NatInstanceConfig> natInstance,
      boolean flowLogs,
      boolean logsAcceptedFlows)
      implements NetworkConfig {
    public NewVpc {
      if (cidr.prefix() < 16 || cidr.prefix() > 22 || !cidr.isPrivate()) {
        throw new IllegalArgumentException(
            "cidr: "
                + cidr
                + ": is not a private block of /16 to /22 (in 10.0.0.0/8, 100.64.0.0/10,"
                + " 172.16.0.0/12 or 192.168.0.0/16)");
      }
      cidr.overlapWithDocker()
          .ifPresent(
              taken -> {
                throw new IllegalArgumentException(
                    "cidr: " + cidr + ": overlaps " + taken + ", which Docker uses inside nodes");
              });
      if (natGateways > zones.count()) {
        throw new IllegalArgumentException(
            "natGateways: " + natGateways + ": there are only " + zones.count() + " zones");
      }
    }
  }

  /**
   * The Availability Zones of a new VPC.
   *
   * @param names the zones' names; empty for the region's first zones
   */
  record Zones(int count, List<String> names) {
    private static final Pattern ZONE = Pattern.compile("([a-z]+(-[a-z]+)+-\\d)[a-z]");

    private static Zones read(Section section) {
      return section.isList("zones")
          ? named(section.texts("zones", List.of()))
          : new Zones(section.integer("zones", 3, 1, 3), List.of());
    }

    private static Zones named(List<String> names) {
      long regions =
          names.stream().map(name -> ZONE.matcher(name).replaceFirst("$1")).distinct().count();
      if (names.size() > 6
          || regions != 1
          || !names.stream().allMatch(name -> ZONE.matcher(name).matches())
          || names.stream().distinct().count() != names.size()) {
        throw new IllegalArgumentException(
            "zones: "
                + names
                + ": is not 1 to 6 different zones of one region, such as [us-east-1a,"
                + " us-east-1b]");
      }
      return new Zones(names.size(), names);
    }
  }

  /**
   * An existing VPC without suitable private subnets. The stack adds them, with a NAT gateway.
   *
   * @param block free addresses for the private subnets
   * @param zones the zones of the public subnets, in their order
   * @param publicSubnets subnets for the load balancer and the NAT gateway
   */
  record AddedSubnets(String vpcId, Ipv4Block block, List<String> zones, List<String> publicSubnets)
      implements NetworkConfig {
    public AddedSubnets {
      zones = List.copyOf(zones);
      publicSubnets = List.copyOf(publicSubnets);
      if (zones.isEmpty() || zones.size() > 6 || zones.size() != publicSubnets.size()) {
        throw new Conflict(
            List.of("network.zones", "network.publicSubnets"),
            "newSubnets: needs a public subnet in each zone, in the same order: zones: [eu-west-1a]"
                + " and publicSubnets: [subnet-…]");
      }
      // AWS's smallest subnet is a /28, and each node and function needs an address.
      if (block.prefix() > 24 || !block.isPrivate()) {
        throw new IllegalArgumentException(
            "newSubnets: " + block + ": is not a private block of at least /24");
      }
    }
  }

  /**
   * An existing VPC.
   *
   * @param subnets private subnets that have internet access through NAT
   * @param zones the zones of these subnets, in their order; may be empty
   * @param publicSubnets subnets for the load balancer, in the same zones; may be empty
   */
  record ExistingVpc(
      String vpcId, List<String> subnets, List<String> zones, List<String> publicSubnets)
      implements NetworkConfig {
    private static final Pattern VPC = Pattern.compile("vpc-[0-9a-f]{8,17}");
    private static final Pattern SUBNET = Pattern.compile("subnet-[0-9a-f]{8,17}");

    public ExistingVpc {
      if (!VPC.matcher(vpcId).matches()) {
        throw new IllegalArgumentException("vpcId: " + vpcId + ": is not a VPC's ID");
      }
      if (subnets.isEmpty()
          || subnets.size() > 6
          || !subnets.stream().allMatch(subnet -> SUBNET.matcher(subnet).matches())) {
        throw new IllegalArgumentException(
            "subnets: " + subnets + ": vpcId requires 1 to 6 IDs of private subnets");
      }
      if (!zones.isEmpty() && zones.size() != subnets.size()) {
        throw new IllegalArgumentException(
            "zones: " + zones + ": name the zone of each of subnets, in the same order");
      }
      if (!publicSubnets.isEmpty()
          && (publicSubnets.size() != subnets.size()
              || !publicSubnets.stream().allMatch(subnet -> SUBNET.matcher(subnet).matches()))) {
        throw new IllegalArgumentException(
            "publicSubnets: "
                + publicSubnets
                + ": name one public subnet in the zone of each of subnets, which are "
                + subnets.size());
      }
    }
  }
}
