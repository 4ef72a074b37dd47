package dev.apiarist.local.account;

import dev.apiarist.local.account.ImitatedAccount.Trait;
import dev.apiarist.local.cloud.LocalCloud;
import dev.apiarist.local.ec2.InstanceTypes;
import dev.apiarist.local.ec2.Machines;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What an imitated account has and allows. */
final class AccountState {
  /** Every account has the VPC of the example in docs/without-init.md. */
  static final String VPC = "vpc-0123456789abcdef0";

  /** Every account has this hosted zone for {@link #DOMAIN}. */
  static final String ZONE = "Z0123456789ABC";

  static final String DOMAIN = "example.com";

  static final String EBS_KEY =
      "arn:aws:kms:us-east-1:000000000000:key/11111111-1111-1111-1111-111111111111";
  static final String CPUS = "ec2/L-1216C47A";
  static final String ADDRESSES = "ec2/L-0263D0A3";
  static final String VPCS = "vpc/L-F678F1CE";
  static final String NAT_GATEWAYS = "vpc/L-FE5A380F";

  /** By what {@code DescribeInstanceTypes} answers with the filter {@code free-tier-eligible}. */
  static final Set<String> FREE_TYPES =
      Set.of("t3.micro", "t3.small", "t4g.micro", "t4g.small", "c7i-flex.large", "m7i-flex.large");

  final Set<Trait> traits = ConcurrentHashMap.newKeySet();
  final Map<String, Long> quotas = new ConcurrentHashMap<>();
  final long lambdaRuns;
  final List<String> zones;

  /** The names of log groups, aliases, parameters, roles and Auto Scaling groups. */
  final Set<String> names = ConcurrentHashMap.newKeySet();

  /** The type of each record in {@link #ZONE}, by its name. */
  final Map<String, String> records = new ConcurrentHashMap<>(Map.of(DOMAIN, "SOA"));

  /** The principals that may use {@link #EBS_KEY}. */
  final Set<String> grantees = ConcurrentHashMap.newKeySet();

  /** The next hop to the internet of each route table that has one. */
  final Map<String, String> exits = new ConcurrentHashMap<>();

  /** The reserved concurrency of each function that has one. */
  final Map<String, Long> reservations = new ConcurrentHashMap<>();

  /** The members of lists in AWS's answers, by the list's name. */
  private final Map<String, List<Map<String, ?>>> lists = new ConcurrentHashMap<>();

  AccountState(Set<Trait> traits) {
    this.traits.addAll(traits);
    boolean isNew = traits.contains(Trait.NEW);
    lambdaRuns = isNew ? 10 : 1000;
    zones =
        Stream.of("a", "b", "c", "d")
            .limit(traits.contains(Trait.TWO_ZONES) ? 2 : 4)
            .map(LocalCloud.REGION::concat)
            .toList();
    quotas.putAll(Map.of(CPUS, isNew ? 5L : 64L, ADDRESSES, 5L, VPCS, 5L, NAT_GATEWAYS, 5L));
    quotas.putAll(Map.of("ec2/L-34B43A08", isNew ? 5L : 64L, "ec2/L-DB2E81BA", 0L));
    addVpc(VPC);
    for (int i = 0; i < 4; i++) {
      String id = "subnet-0" + "abcd".substring(i, i + 1).repeat(16);
      list("subnetSet")
          .add(
              Map.of(
                  "subnetId",
                  id,
                  "vpcId",
                  VPC,
                  "availabilityZone",
                  zones.get(i % 2),
                  "cidrBlock",
                  "172.31.%d.0/24".formatted(i),
                  "availableIpAddressCount",
                  250,
                  "defaultForAz",
                  false));
      if (i != 1 || !traits.contains(Trait.NO_ROUTE)) {
        exits.put(tableOf(id), i < 2 ? "nat-00" : "igw-01");
      }
    }
    addNatGateway();
    if (traits.contains(Trait.USED_DOMAIN)) {
      records.putAll(Map.of("shop." + DOMAIN, "A", "*.shop." + DOMAIN, "CNAME"));
    }
    if (traits.contains(Trait.CROWDED)) {
      for (int i = 1; i < 5; i++) {
        addVpc("vpc-0" + i);
        addNatGateway();
      }
      IntStream.range(0, 15).forEach(_ -> addInstance("m7g.xlarge", "other"));
      names.addAll(List.of("/aws/lambda/apiarist-demo-enroll", "/aws/lambda/apiarist-demo-other"));
      names.addAll(List.of("alias/apiarist-demo", "/apiarist/demo/ca-key"));
    }
  }

  boolean is(Trait trait) {
    return traits.contains(trait);
  }

  List<Map<String, ?>> list(String name) {
    return lists.computeIfAbsent(name, _ -> new CopyOnWriteArrayList<>());
  }

  static String tableOf(String subnet) {
    return subnet.replace("subnet-", "rtb-");
  }

  void addVpc(String id) {
    Object block =
        Map.of("cidrBlock", "172.31.0.0/16", "cidrBlockState", Map.of("state", "associated"));
    list("vpcSet")
        .add(
            Map.of(
                "vpcId",
                id,
                "ownerId",
                LocalCloud.ACCOUNT,
                "cidrBlockAssociationSet",
                List.of(block)));
  }

  /** Adds a gateway in the first zone, and its address. */
  void addNatGateway() {
    String id = "nat-0" + list("natGatewaySet").size();
    list("natGatewaySet")
        .add(
            Map.of(
                "natGatewayId",
                id,
                "vpcId",
                VPC,
                "subnetId",
                "subnet-0" + "c".repeat(16),
                "state",
                "available"));
    list("addressesSet").add(Map.of("publicIpv4Pool", "amazon"));
  }

  void addInstance(String type, String group) {
    list("instancesSet")
        .add(
            Map.of(
                "instanceType", type,
                "cpuOptions", Map.of("coreCount", size(type).cpus(), "threadsPerCore", 1),
                "tagSet", List.of(Map.of("key", "aws:autoscaling:groupName", "value", group))));
  }

  static Machines.Size size(String type) {
    return InstanceTypes.size(
        type, new Machines.Size(type.startsWith("g") ? 4 : 192, 16L << 30, ""));
  }

  /** Returns the instance types of the region. */
  List<String> types() {
    return Stream.of(
            "t3",
            "t3a",
            "t4g",
            "c6i",
            "m6i",
            "r6i",
            "c7i-flex",
            "m7i-flex",
            "c7g",
            "m7g",
            "r7g",
            "g4dn")
        .filter(family -> !(is(Trait.MISSING_TYPE) && family.equals("t3")))
        .flatMap(
            family ->
                Stream.of("micro", "small", "medium", "large", "xlarge", "2xlarge")
                    .skip(family.startsWith("t") ? 0 : 3)
                    .map(size -> family + "." + size))
        .filter(type -> !type.startsWith("g") || type.endsWith(".xlarge"))
        .toList();
  }

  boolean offers(String type, String zone) {
    return types().contains(type)
        && !(is(Trait.MISSING_TYPE) && type.startsWith("c7g") && zone.endsWith("c"));
  }

  long unreservedRuns() {
    return lambdaRuns - reservations.values().stream().mapToLong(Long::longValue).sum();
  }
}
