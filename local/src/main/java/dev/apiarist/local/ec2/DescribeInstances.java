package dev.apiarist.local.ec2;

import dev.apiarist.local.aws.AwsException;
import dev.apiarist.local.aws.AwsRequest;
import dev.apiarist.local.aws.AwsResponse;
import dev.apiarist.local.aws.XmlWriter;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Writes the responses of DescribeInstances and DescribeInstanceTypes. Instances are selected by
 * their IDs or by filters, and types by a filter. The response is one page with the fields that
 * Apiarist reads.
 */
final class DescribeInstances {
  private static final Map<String, Function<Ec2Instance, String>> FILTERS =
      Map.of(
          "instance-id",
          Ec2Instance::id,
          "instance-state-name",
          instance -> instance.state().word(),
          "private-ip-address",
          instance -> instance.address().getNow(""));

  private DescribeInstances() {}

  /**
   * Describes instances. As on EC2, a request that names unknown instances fails, and so does one
   * that names an instance of a disrupted zone. A request with a filter fails while any zone is
   * disrupted (https://docs.aws.amazon.com/AWSEC2/latest/APIReference/API_DescribeInstances.html).
   */
  static AwsResponse instances(
      AwsRequest request,
      Map<String, Ec2Instance> all,
      Set<String> disruptedZones,
      Volumes volumes) {
    boolean filtered = request.form().containsKey("Filter.1.Name");
    List<String> ids = filtered ? matching(request, all.values()) : named(request, Set.of());
    if (filtered) {
      requireReadable(all.values(), disruptedZones);
    }
    List<Ec2Instance> described = select(ids, all, disruptedZones);
    XmlWriter xml = Ec2Protocol.response(request).open("reservationSet");
    described.forEach(instance -> write(xml, instance, volumes));
    return AwsResponse.xml(xml.end());
  }

  /** Returns the instances with these IDs, and fails if one is unknown or in a disrupted zone. */
  static List<Ec2Instance> select(
      List<String> ids, Map<String, Ec2Instance> all, Set<String> disruptedZones) {
    List<String> unknown = ids.stream().filter(id -> !all.containsKey(id)).toList();
    if (!unknown.isEmpty()) {
      // The text is EC2's (https://github.com/boto/boto3/issues/977).
      throw new AwsException(
          400,
          "InvalidInstanceID.NotFound",
          (unknown.size() == 1
                  ? "The instance ID '%s' does not exist"
                  : "The instance IDs '%s' do not exist")
              .formatted(String.join(", ", unknown)));
    }
    List<Ec2Instance> described =
        all.values().stream().filter(instance -> ids.contains(instance.id())).toList();
    requireReadable(described, disruptedZones);
    return described;
  }

  private static void requireReadable(Collection<Ec2Instance> instances, Set<String> disrupted) {
    if (instances.stream().anyMatch(it -> disrupted.contains(it.placement().zone()))) {
      throw new AwsException(503, "Unavailable", "The server is overloaded");
    }
  }

  private static List<String> matching(AwsRequest request, Collection<Ec2Instance> all) {
    request.requireFields(
        (field, value) ->
            field.startsWith("Filter.")
                && (!field.endsWith(".Name") || FILTERS.containsKey(value)));
    Stream<Ec2Instance> found = all.stream();
    for (AwsRequest.Filter filter : AwsRequest.filters(request.form())) {
      Function<Ec2Instance, String> property = Objects.requireNonNull(FILTERS.get(filter.name()));
      found = found.filter(instance -> filter.values().contains(property.apply(instance)));
    }
    return found.map(Ec2Instance::id).toList();
  }

  /** Returns the IDs that a request names. It may only have these other parameters. */
  static List<String> named(AwsRequest request, Set<String> others) {
    request.requireFields((field, _) -> field.startsWith("InstanceId.") || others.contains(field));
    return AwsRequest.values(request.form(), "InstanceId");
  }

  private static void write(XmlWriter xml, Ec2Instance instance, Volumes volumes) {
    xml.open("item")
        .open("instancesSet")
        .open("item")
        .text("instanceId", instance.id())
        .open("instanceState")
        .text("name", instance.state().word())
        .close()
        .text("instanceType", instance.template().instanceType())
        .text("launchTime", instance.launched().truncatedTo(ChronoUnit.SECONDS))
        .open("placement")
        .text("availabilityZone", instance.placement().zone())
        .close()
        .text("rootDeviceName", instance.template().root().device())
        .text("rootDeviceType", "ebs");
    if (!instance.address().isDone() || instance.state() == Ec2Instance.State.TERMINATED) {
      // EC2 lists no volumes in the first moments of an instance.
      xml.open("blockDeviceMapping").close();
    } else {
      volumes.writeMappings(xml, instance.id());
    }
    String address = instance.address().getNow("");
    if (!address.isEmpty() && instance.state().compareTo(Ec2Instance.State.STOPPED) <= 0) {
      xml.text("privateIpAddress", address)
          .open("networkInterfaceSet")
          .open("item")
          .text("networkInterfaceId", instance.networkInterface())
          .text("subnetId", instance.placement().subnetId())
          .open("attachment")
          .text("deviceIndex", 0)
          .text("attachTime", instance.created().truncatedTo(ChronoUnit.SECONDS))
          .close()
          .open("privateIpAddressesSet");
      address(xml, address, true);
      instance.secondaryAddresses().forEach(each -> address(xml, each, false));
      xml.close().close().close();
    }
    xml.close().close().close();
  }

  private static void address(XmlWriter xml, String address, boolean primary) {
    xml.open("item").text("privateIpAddress", address).text("primary", primary).close();
  }

  /** Describes types with the size of their machines. Invalid type names are left out. */
  static AwsResponse types(AwsRequest request, Machines.Size host) {
    XmlWriter xml = Ec2Protocol.response(request).open("instanceTypeSet");
    request.requireFields(
        (field, value) ->
            field.startsWith("Filter.1.Value.")
                || (field.equals("Filter.1.Name") && value.equals("instance-type")));
    List<String> types = AwsRequest.values(request.form(), "Filter.1.Value");
    for (String type : types.stream().filter(each -> each.contains(".")).toList()) {
      Machines.Size size = InstanceTypes.size(type, host);
      xml.open("item")
          .text("instanceType", type)
          .open("processorInfo")
          .open("supportedArchitectures")
          .text("item", size.architecture().equals("aarch64") ? "arm64" : size.architecture())
          .close()
          .close()
          .open("vCpuInfo")
          .text("defaultVCpus", size.cpus())
          .close()
          .open("memoryInfo")
          .text("sizeInMiB", size.memoryBytes() >> 20)
          .close()
          .close();
    }
    return AwsResponse.xml(xml.end());
  }
}
