package dev.apiarist.cluster.port;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.group.Instance;
import dev.apiarist.cluster.group.ScheduledEvent;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads EC2 instances and instance types. Calls fail with {@link DependencyException} as {@link
 * AutoScalingGroups} do.
 */
public interface Instances {
  /** Describes instances. Instances that EC2 does not know are missing from the result. */
  Map<InstanceId, Instance> describe(Collection<InstanceId> instances);

  /** Describes running instances by their private addresses, in the VPC that has most of them. */
  List<Instance> at(Collection<String> addresses);

  /** Returns the earliest event of each instance that is neither completed nor cancelled. */
  Map<InstanceId, ScheduledEvent> scheduledEvents(Collection<InstanceId> instances);

  /** Describes instance types. Types that the region does not offer are missing from the result. */
  Map<String, InstanceType> describeTypes(Collection<String> types);

  /** Assigns a secondary private address. It must be free, and in the range of the subnet. */
  void assignAddress(Instance.NetworkInterface network, String address);

  /** At most 64 KB. Instance types before the Nitro system have none. */
  String consoleOutput(InstanceId instance);

  /** In US dollars an hour; empty if AWS's price list does not have the type. */
  Optional<Double> onDemandPrice(String type);

  /** In US dollars an hour, On-Demand or Spot; without instances whose price is unknown. */
  Map<InstanceId, Double> hourlyPrices(Collection<Instance> instances);

  /**
   * The size and architecture of an instance type.
   *
   * @param type such as {@code t4g.medium}
   * @param memoryBytes the nominal memory; the operating system sees slightly less
   * @param architecture the architecture as Docker nodes report it: {@code x86_64} or {@code
   *     aarch64}
   * @param gpus the number of NVIDIA's GPUs
   */
  record InstanceType(String type, int cpus, long memoryBytes, String architecture, int gpus) {}
}
