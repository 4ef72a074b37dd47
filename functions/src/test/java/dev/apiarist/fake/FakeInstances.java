package dev.apiarist.fake;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.group.Instance;
import dev.apiarist.cluster.group.ScheduledEvent;
import dev.apiarist.cluster.port.Instances;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An in-memory fake of EC2. It numbers instances and addresses in launch order. */
public final class FakeInstances implements Instances {
  /** The type of instances, unless their group has another. */
  public static final String TYPE = "t4g.small";

  private final Map<String, String> subnets = new HashMap<>();
  private final Map<InstanceId, Instance> instances = new LinkedHashMap<>();
  private final Map<String, Instances.InstanceType> shapes = new HashMap<>();
  private final Map<String, Double> prices = new HashMap<>();
  private final Set<String> disruptedZones = new HashSet<>();
  private final Map<InstanceId, ScheduledEvent> events = new HashMap<>();
  private Optional<ErrorCode> eventFailure = Optional.empty();
  private Runnable beforePrice = () -> {};
  private Consumer<Instance> onLaunch = _ -> {};
  private Consumer<InstanceId> onTermination = _ -> {};
  private int launched;
  private int metadataHops = 1;
  private String console = "";
  private Optional<ErrorCode> setFailure = Optional.empty();

  public FakeInstances() {
    addType(new Instances.InstanceType(TYPE, 2, 2L << 30, "aarch64", 0));
  }

  @Override
  public Map<InstanceId, Instance> describe(Collection<InstanceId> ids) {
    failIfRequested("DescribeInstances");
    Map<InstanceId, Instance> found = new LinkedHashMap<>();
    for (InstanceId id : ids) {
      Instance instance = instances.get(id);
      if (instance != null && isDisrupted(instance.zone())) {
        throw new DependencyException(ErrorCode.CLOUD_UNAVAILABLE, "DescribeInstances failed");
      }
      if (instance != null) {
        found.put(id, instance);
      }
    }
    return found;
  }

  /**
   * A request without instance IDs fails while any zone is disrupted:
   * https://docs.aws.amazon.com/AWSEC2/latest/APIReference/API_DescribeInstances.html
   */
  @Override
  public List<Instance> at(Collection<String> addresses) {
    if (!disruptedZones.isEmpty()) {
      throw new DependencyException(ErrorCode.CLOUD_UNAVAILABLE, "DescribeInstances failed");
    }
    return instances.values().stream()
        .filter(instance -> instance.isRunning() && addresses.contains(instance.privateAddress()))
        .toList();
  }

  @Override
  public Map<InstanceId, ScheduledEvent> scheduledEvents(Collection<InstanceId> ids) {
    if (eventFailure.isPresent()) {
      throw new DependencyException(eventFailure.get(), "DescribeInstanceStatus failed");
    }
    Map<InstanceId, ScheduledEvent> found = new HashMap<>(events);
    found.keySet().retainAll(describe(ids).keySet());
    return found;
  }

  /** Announces an event. Nothing happens at its time. */
  public void schedule(InstanceId id, String code, Instant notBefore) {
    events.put(id, new ScheduledEvent(code, notBefore));
  }

  public void cancelEvent(InstanceId id) {
    events.remove(id);
  }

  /** Makes only the reading of events fail with an error, or succeed if it is empty. */
  public void setEventFailure(Optional<ErrorCode> code) {
    eventFailure = code;
  }

  @Override
  public Map<String, Instances.InstanceType> describeTypes(Collection<String> types) {
    failIfRequested("DescribeInstanceTypes");
    Map<String, Instances.InstanceType> found = new HashMap<>(shapes);
    found.keySet().retainAll(Set.copyOf(types));
    return found;
  }

  @Override
  public String consoleOutput(InstanceId instance) {
    failIfRequested("GetConsoleOutput");
    return console;
  }

  /** Sets the console output of all instances. */
  public void console(String output) {
    console = output;
  }

  @Override
  public Optional<Double> onDemandPrice(String type) {
    failIfRequested("GetProducts");
    beforePrice.run();
    return Optional.ofNullable(prices.get(type));
  }

  /** Sets what happens in each call of the Price List API, such as a delay or a failure. */
  public void beforePrice(Runnable action) {
    beforePrice = action;
  }

  /** Sets the On-Demand price of a type in dollars an hour. Others are not in the list. */
  public void price(String type, double dollars) {
    prices.put(type, dollars);
  }

  @Override
  public Map<InstanceId, Double> hourlyPrices(Collection<Instance> priced) {
    if (!priced.stream().allMatch(Instance::spot)) {
      beforePrice.run();
    }
    return priced.stream().collect(Collectors.toMap(Instance::id, instance -> 0.02));
  }

  /** Adds an instance type to the region. */
  public void addType(Instances.InstanceType shape) {
    shapes.put(shape.type(), shape);
  }

  /** Launches an instance. The first is {@code i-000000000000001a1} with address 10.0.0.1. */
  public Instance launch(String zone) {
    return launch(zone, MutableClock.START);
  }

  /** Sets the hop limit of the instances that launch from now on. */
  public void setMetadataHops(int hops) {
    metadataHops = hops;
  }

  /** Launches an instance at a time. */
  public Instance launch(String zone, Instant now) {
    return launch(zone, now, TYPE, false);
  }

  public Instance launch(String zone, Instant now, String type, boolean spot) {
    launched++;
    InstanceId id = new InstanceId("i-%015xa1".formatted(launched));
    Instance.NetworkInterface network =
        new Instance.NetworkInterface(
            "eni-" + launched,
            "subnet-" + zone,
            List.of("10.0.%d.%d".formatted(launched / 256, launched % 256)));
    Instance instance = new Instance(id, "running", network, type, zone, spot, now, metadataHops);
    instances.put(id, instance);
    subnets.put(instance.privateAddress(), network.subnet());
    onLaunch.accept(instance);
    return instance;
  }

  void observe(Consumer<Instance> launch, Consumer<InstanceId> termination) {
    onLaunch = launch;
    onTermination = termination;
  }

  /** Terminates an instance. EC2 still lists it. */
  public void terminate(InstanceId id) {
    state(id, "terminated");
  }

  /** Sets the EC2 state of an instance. */
  public void state(InstanceId id, String state) {
    Instance old = get(id);
    replace(old, state, state.equals("terminated") ? List.of() : old.network().addresses());
    if (state.equals("terminated")) {
      onTermination.accept(id);
    }
  }

  @Override
  public void assignAddress(Instance.NetworkInterface network, String address) {
    Instance old =
        instances.values().stream()
            .filter(instance -> instance.network().id().equals(network.id()))
            .findFirst()
            .orElseThrow();
    boolean isInUse =
        instances.values().stream().anyMatch(it -> it.network().addresses().contains(address));
    if (isInUse || !subnets.getOrDefault(address, network.subnet()).equals(network.subnet())) {
      throw new DependencyException(
          ErrorCode.REFUSED, address + (isInUse ? " is in use" : " is in another subnet"));
    }
    replace(
        old,
        old.state(),
        Stream.concat(old.network().addresses().stream(), Stream.of(address)).toList());
  }

  /** Starts a stopped instance. As on EC2, that renews its time of launch. */
  public void start(InstanceId id, Instant now) {
    replace(get(id), "running", get(id).network().addresses(), now);
  }

  private void replace(Instance old, String state, List<String> addresses) {
    replace(old, state, addresses, old.launchedAt());
  }

  private void replace(Instance old, String state, List<String> addresses, Instant launchedAt) {
    Instance.NetworkInterface network =
        new Instance.NetworkInterface(old.network().id(), old.network().subnet(), addresses);
    instances.put(
        old.id(),
        new Instance(
            old.id(),
            state,
            network,
            old.type(),
            old.zone(),
            old.spot(),
            launchedAt,
            old.metadataHops()));
  }

  /** Removes an instance from EC2's list, as happens about an hour after its termination. */
  public void forget(InstanceId id) {
    instances.remove(id);
    onTermination.accept(id);
  }

  /** Returns an instance. */
  public Instance get(InstanceId id) {
    Instance instance = instances.get(id);
    if (instance == null) {
      throw new IllegalArgumentException("never launched: " + id);
    }
    return instance;
  }

  boolean isDisrupted(String zone) {
    return disruptedZones.contains(zone);
  }

  /**
   * Disrupts an Availability Zone: requests that name an instance in it fail
   * (https://docs.aws.amazon.com/AWSEC2/latest/APIReference/API_DescribeInstances.html).
   */
  public void disrupt(String zone) {
    disruptedZones.add(zone);
  }

  /** Ends the disruption of a zone. */
  public void restore(String zone) {
    disruptedZones.remove(zone);
  }

  /** Makes all calls fail with an error, or succeed if it is empty. */
  public void setFailure(Optional<ErrorCode> code) {
    setFailure = code;
  }

  private void failIfRequested(String operation) {
    setFailure.ifPresent(
        code -> {
          throw new DependencyException(code, operation + " failed");
        });
  }
}
