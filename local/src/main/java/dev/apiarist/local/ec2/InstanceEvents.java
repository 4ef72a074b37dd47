package dev.apiarist.local.ec2;

import dev.apiarist.local.aws.AwsException;
import dev.apiarist.local.aws.AwsRequest;
import dev.apiarist.local.aws.AwsResponse;
import dev.apiarist.local.aws.XmlWriter;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The scheduled events of instances, for DescribeInstanceStatus
 * (https://docs.aws.amazon.com/AWSEC2/latest/APIReference/API_DescribeInstanceStatus.html). An
 * event is only announced: nothing happens at its time.
 */
public final class InstanceEvents {
  private static final int MAX_IDS = 100;
  private static final String INCLUDE_ALL = "IncludeAllInstances";

  private record Event(String code, String description, Instant notBefore) {}

  private final Map<String, Event> byInstance = new ConcurrentHashMap<>();

  InstanceEvents() {}

  /** Announces an event with a code such as {@code instance-stop}. */
  public void schedule(String instanceId, String code, Instant notBefore) {
    byInstance.put(instanceId, new Event(code, "scheduled " + code, notBefore));
  }

  /** Cancels an instance's event. As on EC2, it stays in the list with another description. */
  public void cancel(String instanceId) {
    byInstance.computeIfPresent(
        instanceId, (_, it) -> new Event(it.code, "[Canceled] " + it.description, it.notBefore));
  }

  AwsResponse describe(
      AwsRequest request, Map<String, Ec2Instance> all, Set<String> disruptedZones) {
    List<String> ids = DescribeInstances.named(request, Set.of(INCLUDE_ALL));
    if (ids.isEmpty() || ids.size() > MAX_IDS) {
      throw AwsException.unsupported("%s with %d instances".formatted(request.name(), ids.size()));
    }
    boolean includesAll = Boolean.parseBoolean(request.form().get(INCLUDE_ALL));
    XmlWriter xml = Ec2Protocol.response(request).open("instanceStatusSet");
    DescribeInstances.select(ids, all, disruptedZones).stream()
        .filter(it -> includesAll || it.state() == Ec2Instance.State.RUNNING)
        .forEach(it -> write(xml, it));
    return AwsResponse.xml(xml.end());
  }

  private void write(XmlWriter xml, Ec2Instance instance) {
    xml.open("item").text("instanceId", instance.id());
    Event event = byInstance.get(instance.id());
    if (event != null) {
      xml.open("eventsSet")
          .open("item")
          .text("code", event.code)
          .text("description", event.description)
          .text("notBefore", event.notBefore.truncatedTo(ChronoUnit.SECONDS))
          .close()
          .close();
    }
    xml.close();
  }
}
