package dev.apiarist.aws;

import dev.apiarist.cluster.BlockVolumes;
import dev.apiarist.cluster.InstanceId;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * EBS volumes (query protocol, version 2016-11-15). They have a tag of their own, because the root
 * disks of nodes have the cluster's other tags.
 */
record AwsBlockVolumes(AwsRetryClient aws, String cluster) implements BlockVolumes {
  private static final String NAME = "apiarist:volume";
  private static final String DEFAULT_TYPE = "gp3";
  private static final String DEFAULT_SIZE = "20";

  @Override
  public List<Volume> volumes() {
    Map<String, String> filter =
        Map.of("Filter.1.Name", "tag:" + CLUSTER_TAG, "Filter.1.Value.1", cluster);
    return aws
        .list("ec2", AwsInstances.API_VERSION, "DescribeVolumes", filter, "volumeSet")
        .stream()
        .filter(item -> !item.text("status").startsWith("delet"))
        .map(AwsBlockVolumes::read)
        .toList();
  }

  /** https://docs.aws.amazon.com/AWSEC2/latest/APIReference/API_DescribeSnapshots.html */
  @Override
  public List<Snapshot> snapshots() {
    Map<String, String> own =
        Map.of(
            "Owner.1",
            "self",
            "Filter.1.Name",
            "tag:" + CLUSTER_TAG,
            "Filter.1.Value.1",
            cluster,
            "MaxResults",
            "1000");
    return aws
        .list("ec2", AwsInstances.API_VERSION, "DescribeSnapshots", own, "snapshotSet")
        .stream()
        .filter(item -> item.text("status").matches("pending|completed"))
        .map(
            item ->
                new Snapshot(
                    item.text("snapshotId"),
                    item.text("volumeId"),
                    Instant.parse(item.text("startTime")),
                    item.text("status").equals("completed")))
        .toList();
  }

  private static Volume read(XmlElement item) {
    XmlElement attachment = item.at("attachmentSet", "item");
    return new Volume(
        item.text("volumeId"),
        item.text("availabilityZone"),
        tag(item, NAME),
        new Options(
            Integer.parseInt(item.text("size")),
            item.text("volumeType"),
            Optional.of(item.text("iops")).filter(it -> !it.isEmpty()).map(Integer::valueOf),
            item.text("snapshotId")),
        state(item.text("status"), attachment.text("status")),
        Optional.of(attachment.text("instanceId")).filter(it -> !it.isEmpty()).map(InstanceId::new),
        attachment.text("device"),
        // Snapshots have the tags of their volume, and tools copy them to what they restore.
        tag(item, BLANK_TAG).equals("true") && item.text("snapshotId").isEmpty(),
        Instant.parse(item.text("createTime")));
  }

  private static String tag(XmlElement volume, String key) {
    return volume.child("tagSet").children().stream()
        .filter(tag -> tag.text("key").equals(key))
        .map(tag -> tag.text("value"))
        .findFirst()
        .orElse("");
  }

  /**
   * A volume that is {@code in-use} may still be attaching or detaching. {@code busy} means that it
   * is detaching, but still mounted
   * (https://docs.aws.amazon.com/ebs/latest/userguide/ebs-detaching-volume.html). For {@code
   * error}, see https://docs.aws.amazon.com/ebs/latest/userguide/ebs-describing-volumes.html.
   */
  private static State state(String volume, String attachment) {
    if (volume.equals("error")) {
      return State.FAILED;
    }
    return switch (attachment) {
      case "attaching" -> State.ATTACHING;
      case "attached" -> State.ATTACHED;
      case "detaching", "busy" -> State.DETACHING;
      default -> volume.equals("available") ? State.AVAILABLE : State.CREATING;
    };
  }

  @Override
  public String create(String zone, String name, Options options, String token) {
    Map<String, String> parameters = new HashMap<>();
    parameters.putAll(Map.of("AvailabilityZone", zone, "ClientToken", token, "Encrypted", "true"));
    parameters.put("VolumeType", DEFAULT_TYPE);
    if (options.snapshot().isEmpty()) {
      parameters.put("Size", DEFAULT_SIZE);
    } else {
      parameters.put("SnapshotId", options.snapshot());
    }
    parameters.putAll(parameters(options));
    parameters.put("TagSpecification.1.ResourceType", "volume");
    // In the same order each time: a repeated request with the token must have the same parameters.
    Map<String, String> tags =
        new TreeMap<>(Map.of(CLUSTER_TAG, cluster, NAME, name, "Name", cluster + "/" + name));
    if (options.snapshot().isEmpty()) {
      tags.put(BLANK_TAG, "true");
    }
    int tag = 0;
    for (Map.Entry<String, String> entry : tags.entrySet()) {
      tag++;
      parameters.put("TagSpecification.1.Tag." + tag + ".Key", entry.getKey());
      parameters.put("TagSpecification.1.Tag." + tag + ".Value", entry.getValue());
    }
    return call("CreateVolume", parameters).text("volumeId");
  }

  @Override
  public void markUsed(String volume) {
    XmlElement _ = call("DeleteTags", Map.of("ResourceId.1", volume, "Tag.1.Key", BLANK_TAG));
  }

  @Override
  public void attach(String volume, InstanceId instance, String device) {
    XmlElement _ =
        call(
            "AttachVolume",
            Map.of("VolumeId", volume, "InstanceId", instance.value(), "Device", device));
  }

  @Override
  public void detach(String volume, InstanceId instance, boolean force) {
    XmlElement _ =
        call(
            "DetachVolume",
            Map.of(
                "VolumeId",
                volume,
                "InstanceId",
                instance.value(),
                "Force",
                Boolean.toString(force)));
  }

  @Override
  public void modify(String volume, Options options) {
    Map<String, String> parameters = parameters(options);
    parameters.put("VolumeId", volume);
    XmlElement _ = call("ModifyVolume", parameters);
  }

  private static Map<String, String> parameters(Options options) {
    Map<String, String> parameters = new HashMap<>();
    if (options.gibibytes() > 0) {
      parameters.put("Size", Integer.toString(options.gibibytes()));
    }
    if (!options.type().isEmpty()) {
      parameters.put("VolumeType", options.type());
    }
    options.iops().ifPresent(iops -> parameters.put("Iops", iops.toString()));
    return parameters;
  }

  private XmlElement call(String action, Map<String, String> parameters) {
    return aws.query("ec2", AwsInstances.API_VERSION, action, parameters);
  }
}
