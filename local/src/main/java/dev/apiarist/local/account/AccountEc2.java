package dev.apiarist.local.account;

import dev.apiarist.json.Json;
import dev.apiarist.local.account.ImitatedAccount.Trait;
import dev.apiarist.local.aws.AwsException;
import dev.apiarist.local.aws.AwsRequest;
import dev.apiarist.local.aws.AwsResponse;
import dev.apiarist.local.aws.AwsService;
import dev.apiarist.local.aws.XmlWriter;
import dev.apiarist.local.cloud.LocalCloud;
import dev.apiarist.local.ec2.Machines;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The EC2 API of an imitated account. */
record AccountEc2(AccountState state) implements AwsService {
  @Override
  public String signingName() {
    return "ec2";
  }

  @Override
  public AwsResponse handle(AwsRequest request) {
    Map<String, String> form = request.form();
    Map<String, ?> answer =
        switch (request.operation()) {
          case "DescribeAvailabilityZones" ->
              filtered(
                  form,
                  "availabilityZoneInfo",
                  state.zones.stream()
                      .map(it -> Map.of("zoneName", it, "zoneType", "availability-zone")));
          case "DescribeInstanceTypeOfferings" ->
              filtered(form, "instanceTypeOfferingSet", offerings(form));
          case "DescribeInstanceTypes" ->
              filtered(form, "instanceTypeSet", state.types().stream().map(AccountEc2::type));
          case "DescribeInstances" ->
              Map.of("reservationSet", List.of(Map.of("instancesSet", state.list("instancesSet"))));
          case "DescribeSubnets" -> filtered(form, "subnetSet");
          case "DescribeVpcs" -> filtered(form, "vpcSet");
          case "DescribeAddresses" -> filtered(form, "addressesSet");
          case "DescribeNatGateways" -> filtered(form, "natGatewaySet");
          case "DescribeRouteTables" ->
              filtered(form, "routeTableSet", state.list("subnetSet").stream().map(this::table));
          case "DescribeVpcAttribute" ->
              Map.of(form.getOrDefault("Attribute", ""), Map.of("value", true));
          case "DescribeImages" ->
              Map.of("imagesSet", List.of(image(form.getOrDefault("ImageId.1", ""))));
          case "GetEbsDefaultKmsKeyId" ->
              Map.of("kmsKeyId", state.is(Trait.CROWDED) ? AccountState.EBS_KEY : "alias/aws/ebs");
          case "CreateRoute" -> {
            state.exits.put(
                form.getOrDefault("RouteTableId", ""), form.getOrDefault("NatGatewayId", ""));
            yield Map.of("return", true);
          }
          case "RunInstances" -> throw dryRun(form);
          default -> throw request.unsupported();
        };
    XmlWriter xml =
        new XmlWriter(request.operation() + "Response", "http://ec2.amazonaws.com/doc/2016-11-15/");
    return AwsResponse.xml(write(xml, answer, "item").end());
  }

  private AwsException dryRun(Map<String, String> form) {
    if (!form.getOrDefault("DryRun", "").equals("true")) {
      return AwsException.unsupported("RunInstances without DryRun");
    }
    return state.is(Trait.UNVERIFIED)
        ? new AwsException(
            400,
            "PendingVerification",
            "Your request for accessing resources in this region is being validated.")
        : new AwsException(
            412, "DryRunOperation", "Request would have succeeded, but DryRun flag is set.");
  }

  private Stream<Map<String, String>> offerings(Map<String, String> form) {
    boolean byZone = form.containsKey("LocationType");
    return (byZone ? state.zones : List.of(LocalCloud.REGION))
        .stream()
            .flatMap(
                place ->
                    state.types().stream()
                        .filter(type -> !byZone || state.offers(type, place))
                        .map(type -> Map.of("instanceType", type, "location", place)));
  }

  private static Map<String, ?> type(String name) {
    Machines.Size size = AccountState.size(name);
    return Map.of(
        "instanceType", name,
        "freeTierEligible", AccountState.FREE_TYPES.contains(name),
        "vCpuInfo", Map.of("defaultVCpus", size.cpus()),
        "memoryInfo", Map.of("sizeInMiB", size.memoryBytes() >> 20));
  }

  private Map<String, ?> table(Map<String, ?> subnet) {
    String id = Json.textAt(subnet, "", "subnetId");
    List<Map<String, String>> routes = new ArrayList<>();
    routes.add(Map.of("destinationCidrBlock", "172.31.0.0/16", "gatewayId", "local"));
    String exit = state.exits.get(AccountState.tableOf(id));
    if (exit != null) {
      routes.add(
          Map.of(
              "destinationCidrBlock",
              "0.0.0.0/0",
              exit.startsWith("nat-") ? "natGatewayId" : "gatewayId",
              exit));
    }
    return Map.of(
        "routeTableId",
        AccountState.tableOf(id),
        "vpcId",
        AccountState.VPC,
        "associationSet",
        List.of(Map.of("subnetId", id)),
        "routeSet",
        routes);
  }

  /** An ID has eight times the digit a for arm64, or b for x86_64. */
  private static Map<String, ?> image(String id) {
    if (!id.matches("ami-[ab]{8}")) {
      throw new AwsException(
          400, "InvalidAMIID.NotFound", "The image id '[%s]' does not exist".formatted(id));
    }
    return Map.of(
        "imageId",
        id,
        "architecture",
        id.endsWith("a") ? "arm64" : "x86_64",
        "rootDeviceName",
        "/dev/xvda");
  }

  private Map<String, ?> filtered(Map<String, String> form, String list) {
    return filtered(form, list, state.list(list).stream());
  }

  /** The filter {@code vpc-id} is about the member {@code vpcId}. */
  private static Map<String, ?> filtered(
      Map<String, String> form, String list, Stream<? extends Map<String, ?>> all) {
    List<Map<String, ?>> items = new ArrayList<>(all.toList());
    for (AwsRequest.Filter filter : AwsRequest.filters(form)) {
      items.removeIf(item -> !filter.values().contains(member(item, filter.name())));
    }
    return Map.of(list, items);
  }

  private static String member(Map<String, ?> item, String filter) {
    return item.keySet().stream()
        .filter(filter.replace("-", "")::equalsIgnoreCase)
        .map(name -> String.valueOf(item.get(name)))
        .findFirst()
        .orElseThrow(() -> AwsException.unsupported("the filter " + filter));
  }

  /**
   * Writes a tree's members.
   *
   * @param item the name of a list's elements
   */
  static XmlWriter write(XmlWriter xml, Map<?, ?> tree, String item) {
    tree.forEach((name, value) -> write(xml, String.valueOf(name), value, item));
    return xml;
  }

  private static void write(XmlWriter xml, String name, Object value, String item) {
    switch (value) {
      case Map<?, ?> members -> write(xml.open(name), members, item).close();
      case List<?> items -> {
        xml.open(name);
        items.forEach(each -> write(xml, item, each, item));
        xml.close();
      }
      default -> xml.text(name, value);
    }
  }
}
