package dev.apiarist.aws;

import static java.util.Comparator.comparing;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.group.Instance;
import dev.apiarist.cluster.group.ScheduledEvent;
import dev.apiarist.cluster.port.Instances;
import dev.apiarist.json.Json;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads instances and instance types from EC2 (query protocol, version 2016-11-15). */
final class AwsInstances implements Instances {
  static final String API_VERSION = "2016-11-15";

  /** A filter takes at most 200 values, and DescribeInstanceStatus 100 instances. */
  private static final int BATCH = 100;

  private final AwsRetryClient aws;

  /** The On-Demand prices by type. They change rarely, and a function's memory lasts for hours. */
  private final Map<String, Optional<Double>> onDemandPrices = new ConcurrentHashMap<>();

  private SpotPrices spot = new SpotPrices(Instant.EPOCH, Set.of(), Map.of());

  /**
   * @param prices by type and zone
   */
  private record SpotPrices(Instant readAt, Set<String> types, Map<String, Double> prices) {
    /** Spot prices change gradually (https://aws.amazon.com/ec2/spot/pricing/). */
    private static final Duration VALIDITY = Duration.ofHours(1);

    boolean include(Set<String> others, Instant now) {
      return types.containsAll(others) && readAt.plus(VALIDITY).isAfter(now);
    }
  }

  AwsInstances(AwsRetryClient aws) {
    this.aws = aws;
  }

  /**
   * {@inheritDoc}
   *
   * <p>It names the instances as parameters. A request with a filter fails while any Availability
   * Zone is disrupted, and one with parameters only if it names an instance of that zone
   * (https://docs.aws.amazon.com/AWSEC2/latest/APIReference/API_DescribeInstances.html).
   */
  @Override
  public Map<InstanceId, Instance> describe(Collection<InstanceId> instances) {
    Map<InstanceId, Instance> found = new LinkedHashMap<>();
    readKnown(instances, this::items).map(AwsInstances::read).forEach(it -> found.put(it.id(), it));
    return found;
  }

  /**
   * {@inheritDoc}
   *
   * <p>Without {@code IncludeAllInstances}, EC2 leaves out instances that do not run
   * (https://docs.aws.amazon.com/AWSEC2/latest/APIReference/API_DescribeInstanceStatus.html).
   */
  @Override
  public Map<InstanceId, ScheduledEvent> scheduledEvents(Collection<InstanceId> instances) {
    Map<InstanceId, ScheduledEvent> found = new HashMap<>();
    for (XmlElement status : readKnown(instances, this::statuses).toList()) {
      status.child("eventsSet").children().stream()
          .filter(event -> !hasEnded(event))
          .map(it -> new ScheduledEvent(it.text("code"), Instant.parse(it.text("notBefore"))))
          .min(comparing(ScheduledEvent::notBefore))
          .ifPresent(event -> found.put(new InstanceId(status.text("instanceId")), event));
    }
    return found;
  }

  private Stream<XmlElement> statuses(Map<String, String> instances) {
    Map<String, String> parameters = new HashMap<>(instances);
    parameters.put("IncludeAllInstances", "true");
    return list("DescribeInstanceStatus", parameters, "instanceStatusSet").stream();
  }

  /**
   * Whether an event is completed or cancelled. EC2 lists it for up to a week, and marks only its
   * description
   * (https://docs.aws.amazon.com/AWSEC2/latest/APIReference/API_InstanceStatusEvent.html,
   * https://docs.aws.amazon.com/AWSEC2/latest/UserGuide/monitoring-instances-status-check_sched.html).
   */
  private static boolean hasEnded(XmlElement event) {
    return Stream.of("[Completed]", "[Canceled]").anyMatch(event.text("description")::startsWith);
  }

  /** Makes a call with the IDs of instances as parameters, and leaves out those that EC2 misses. */
  private static Stream<XmlElement> readKnown(
      Collection<InstanceId> instances, Function<Map<String, String>, Stream<XmlElement>> call) {
    return batches(instances.stream().map(InstanceId::value).toList()).stream()
        .flatMap(batch -> readBatch(batch, call));
  }

  private static Stream<XmlElement> readBatch(
      List<String> instances, Function<Map<String, String>, Stream<XmlElement>> call) {
    try {
      return call.apply(numbered("InstanceId.", instances));
    } catch (DependencyException refused) {
      String reason = refused.reason();
      List<String> others = instances.stream().filter(id -> !reason.contains(id)).toList();
      if (!refused.awsCode().startsWith("InvalidInstanceID.")
          || others.size() == instances.size()) {
        throw refused;
      }
      // EC2 describes none if it does not know them all. The error names those that it misses.
      return others.isEmpty() ? Stream.empty() : readBatch(others, call);
    }
  }

  /** Returns all that EC2 says about an instance; empty if EC2 does not know it. */
  Optional<XmlElement> item(InstanceId instance) {
    return readKnown(List.of(instance), this::items).findFirst();
  }

  private Stream<XmlElement> items(Map<String, String> parameters) {
    return list("DescribeInstances", parameters, "reservationSet").stream()
        .flatMap(reservation -> reservation.child("instancesSet").children().stream());
  }

  @Override
  public List<Instance> at(Collection<String> addresses) {
    Map<String, List<Instance>> byVpc = new HashMap<>();
    for (List<String> batch : batches(addresses)) {
      Map<String, String> parameters = numbered("Filter.1.Value.", batch);
      parameters.put("Filter.1.Name", "private-ip-address");
      parameters.put("Filter.2.Name", "instance-state-name");
      parameters.put("Filter.2.Value.1", "running");
      items(parameters)
          .forEach(
              item ->
                  byVpc
                      .computeIfAbsent(item.text("vpcId"), it -> new ArrayList<>())
                      .add(read(item)));
    }
    return byVpc.values().stream().max(Comparator.comparingInt(List::size)).orElse(List.of());
  }

  @Override
  public Map<String, Instances.InstanceType> describeTypes(Collection<String> types) {
    Map<String, Instances.InstanceType> found = new HashMap<>();
    for (List<String> batch : batches(types)) {
      for (XmlElement item : list("DescribeInstanceTypes", typeFilter(batch), "instanceTypeSet")) {
        found.put(item.text("instanceType"), typeInfo(item));
      }
    }
    return found;
  }

  @Override
  public void assignAddress(Instance.NetworkInterface network, String address) {
    Map<String, String> parameters =
        Map.of("NetworkInterfaceId", network.id(), "PrivateIpAddress.1", address);
    XmlElement _ = aws.query("ec2", API_VERSION, "AssignPrivateIpAddresses", parameters);
  }

  @Override
  public String consoleOutput(InstanceId instance) {
    Map<String, String> parameters = Map.of("InstanceId", instance.value(), "Latest", "true");
    String output = aws.query("ec2", API_VERSION, "GetConsoleOutput", parameters).text("output");
    return new String(Base64.getMimeDecoder().decode(output), StandardCharsets.UTF_8);
  }

  @Override
  public Map<InstanceId, Double> hourlyPrices(Collection<Instance> instances) {
    Map<String, Double> spotPrices =
        spotPrices(
            instances.stream()
                .filter(Instance::spot)
                .map(Instance::type)
                .collect(Collectors.toSet()));
    Map<InstanceId, Double> prices = new HashMap<>();
    for (Instance instance : instances) {
      Optional<Double> price =
          instance.spot()
              ? Optional.ofNullable(spotPrices.get(instance.type() + instance.zone()))
              : onDemandPrice(instance.type());
      price.ifPresent(it -> prices.put(instance.id(), it));
    }
    return prices;
  }

  @Override
  public Optional<Double> onDemandPrice(String type) {
    return onDemandPrices.computeIfAbsent(type, this::listedPrice);
  }

  /** Asks the nearest endpoint of the price list, and another one if that is denied. */
  private Optional<Double> listedPrice(String type) {
    try {
      return listedPrice(type, aws);
    } catch (DependencyException failed) {
      if (failed.code() != ErrorCode.ACCESS_DENIED) {
        throw failed;
      }
      AwsEnvironment other = aws.environment().withOtherPriceList().orElseThrow(() -> failed);
      return listedPrice(type, new AwsRetryClient(other, aws.http(), aws.pause()));
    }
  }

  /** The filters are those of Karpenter (aws/karpenter-provider-aws {@code pricing.go}). */
  private Optional<Double> listedPrice(String type, AwsRetryClient priceList) {
    List<Map<String, String>> filters =
        Stream.of(
                "instanceType=" + type,
                "regionCode=" + aws.region(),
                "operatingSystem=Linux",
                "preInstalledSw=NA",
                "tenancy=Shared",
                "capacitystatus=Used",
                "marketoption=OnDemand")
            .map(filter -> filter.split("=", 2))
            .map(it -> Map.of("Type", "TERM_MATCH", "Field", it[0], "Value", it[1]))
            .toList();
    Map<String, Object> request =
        new HashMap<>(Map.of("ServiceCode", "AmazonEC2", "Filters", filters));
    while (true) {
      Map<String, @Nullable Object> page =
          priceList.json("pricing", "1.1", "AWSPriceListService", "GetProducts", request);
      Optional<Double> price = firstPrice(page);
      String next = Json.textAt(page, "", "NextToken");
      if (price.isPresent() || next.isEmpty()) {
        return price;
      }
      request.put("NextToken", next);
    }
  }

  private static Optional<Double> firstPrice(Map<String, @Nullable Object> page) {
    return Json.listAt(page, "PriceList").stream()
        .map(product -> Json.parseObject(String.valueOf(product)))
        .flatMap(product -> Json.objectAt(product, "terms", "OnDemand").values().stream())
        .flatMap(term -> Json.objectAt(term, "priceDimensions").values().stream())
        .map(dimension -> Double.parseDouble(Json.textAt(dimension, "0", "pricePerUnit", "USD")))
        .filter(price -> price > 0)
        .findFirst();
  }

  private synchronized Map<String, Double> spotPrices(Set<String> types) {
    Instant now = Instant.now();
    if (spot.include(types, now)) {
      return spot.prices();
    }
    Map<String, Double> prices = new HashMap<>();
    for (List<String> batch : batches(types)) {
      Map<String, String> parameters = typeFilter(batch);
      // The result includes the last change before this time.
      parameters.put("StartTime", now.truncatedTo(ChronoUnit.SECONDS).toString());
      parameters.put("ProductDescription.1", "Linux/UNIX");
      parameters.put("ProductDescription.2", "Linux/UNIX (Amazon VPC)");
      for (XmlElement item : list("DescribeSpotPriceHistory", parameters, "spotPriceHistorySet")) {
        prices.put(
            item.text("instanceType") + item.text("availabilityZone"),
            Double.valueOf(item.text("spotPrice")));
      }
    }
    spot = new SpotPrices(now, types, prices);
    return prices;
  }

  private static List<List<String>> batches(Collection<String> values) {
    return values.stream().distinct().gather(Gatherers.<String>windowFixed(BATCH)).toList();
  }

  /** EC2 refuses a request whose parameters name unknown types. */
  private static Map<String, String> typeFilter(List<String> types) {
    Map<String, String> parameters = numbered("Filter.1.Value.", types);
    parameters.put("Filter.1.Name", "instance-type");
    return parameters;
  }

  private static Map<String, String> numbered(String prefix, List<String> values) {
    Map<String, String> parameters = new HashMap<>();
    for (int i = 0; i < values.size(); i++) {
      parameters.put(prefix + (i + 1), values.get(i));
    }
    return parameters;
  }

  private List<XmlElement> list(String action, Map<String, String> parameters, String name) {
    return aws.list("ec2", API_VERSION, action, parameters, name);
  }

  private static Instance read(XmlElement item) {
    String hops = item.at("metadataOptions", "httpPutResponseHopLimit").text();
    return new Instance(
        new InstanceId(item.text("instanceId")),
        item.at("instanceState", "name").text(),
        network(item),
        item.text("instanceType"),
        item.at("placement", "availabilityZone").text(),
        item.text("instanceLifecycle").equals("spot"),
        Instant.parse(item.text("launchTime")),
        hops.isEmpty() ? 1 : Integer.parseInt(hops));
  }

  private static Instance.NetworkInterface network(XmlElement item) {
    XmlElement primary =
        item.child("networkInterfaceSet").children().stream()
            .filter(each -> each.at("attachment", "deviceIndex").text().equals("0"))
            .findFirst()
            .orElse(item);
    List<String> addresses =
        primary.child("privateIpAddressesSet").children().stream()
            // The primary address comes first.
            .sorted(comparing(each -> !each.text("primary").equals("true")))
            .map(each -> each.text("privateIpAddress"))
            .toList();
    return new Instance.NetworkInterface(
        primary.text("networkInterfaceId"),
        primary.text("subnetId"),
        addresses,
        Optional.of(primary.at("attachment", "attachTime").text())
            .filter(it -> !it.isEmpty())
            .map(Instant::parse));
  }

  private static Instances.InstanceType typeInfo(XmlElement item) {
    List<String> architectures =
        item.at("processorInfo", "supportedArchitectures").children().stream()
            .map(XmlElement::text)
            .toList();
    return new Instances.InstanceType(
        item.text("instanceType"),
        Integer.parseInt(item.at("vCpuInfo", "defaultVCpus").text()),
        Long.parseLong(item.at("memoryInfo", "sizeInMiB").text()) << 20,
        architectures.contains("arm64") ? "aarch64" : "x86_64",
        item.at("gpuInfo", "gpus").children().stream()
            .filter(gpu -> gpu.text("manufacturer").equals("NVIDIA"))
            .mapToInt(AwsInstances::devices)
            .sum());
  }

  /**
   * A fraction of a GPU has the count 0, but the instance sees a device
   * (https://docs.aws.amazon.com/AWSEC2/latest/APIReference/API_GpuDeviceInfo.html).
   */
  private static int devices(XmlElement gpu) {
    String logical = gpu.text("logicalGpuCount");
    return Integer.parseInt(logical.isEmpty() ? gpu.text("count") : logical);
  }
}
