package dev.apiarist.aws;

import dev.apiarist.cluster.BlockVolumes;
import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.group.KeptDisk;
import dev.apiarist.cluster.port.NodeDisks;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The root volumes of EC2 instances (query protocol, version 2016-11-15). */
record AwsNodeDisks(AwsRetryClient aws, String cluster) implements NodeDisks {
  @Override
  public Optional<RootDisk> rootOf(InstanceId instance) {
    return new AwsInstances(aws).item(instance).flatMap(AwsNodeDisks::readRoot);
  }

  private static Optional<RootDisk> readRoot(XmlElement instance) {
    String device = instance.text("rootDeviceName");
    return instance.child("blockDeviceMapping").children().stream()
        .filter(mapping -> mapping.text("deviceName").equals(device))
        .map(mapping -> mapping.child("ebs"))
        .map(
            ebs ->
                new RootDisk(
                    ebs.text("volumeId"), device, !ebs.text("deleteOnTermination").equals("false")))
        .findFirst();
  }

  @Override
  public List<KeptDisk> list() {
    Map<String, String> filter =
        Map.of("Filter.1.Name", "tag:" + KeptDisk.CLUSTER_TAG, "Filter.1.Value.1", cluster);
    return aws
        .list("ec2", AwsInstances.API_VERSION, "DescribeVolumes", filter, "volumeSet")
        .stream()
        .filter(item -> !item.text("status").startsWith("delet"))
        .map(AwsNodeDisks::read)
        .filter(disk -> disk.id().equals(disk.tags().get(KeptDisk.DISK_TAG)))
        .filter(disk -> !disk.tags().containsKey(BlockVolumes.CLUSTER_TAG))
        .toList();
  }

  private static KeptDisk read(XmlElement item) {
    Map<String, String> tags = new HashMap<>();
    item.child("tagSet").children().forEach(tag -> tags.put(tag.text("key"), tag.text("value")));
    return new KeptDisk(
        item.text("volumeId"),
        item.text("availabilityZone"),
        Integer.parseInt(item.text("size")),
        item.child("attachmentSet").children().stream()
            .filter(attachment -> !attachment.text("status").equals("detached"))
            .map(attachment -> attachment.text("instanceId"))
            .filter(id -> !id.isEmpty())
            .map(InstanceId::new)
            .findFirst(),
        tags);
  }

  @Override
  public void mark(String disk, KeptDisk.Contents contents) {
    tag(disk, contents.tags(cluster, disk));
  }

  @Override
  public void tag(String disk, Map<String, String> tags) {
    List<String> keys = tags.keySet().stream().sorted().toList();
    Map<String, String> parameters = tagKeys(disk, keys);
    for (int i = 0; i < keys.size(); i++) {
      parameters.put("Tag." + (i + 1) + ".Value", tags.getOrDefault(keys.get(i), ""));
    }
    call("CreateTags", parameters);
  }

  @Override
  public void unmark(String disk) {
    call("DeleteTags", tagKeys(disk, KeptDisk.MARK_TAGS));
  }

  private static Map<String, String> tagKeys(String disk, List<String> keys) {
    Map<String, String> parameters = new HashMap<>(Map.of("ResourceId.1", disk));
    for (int i = 0; i < keys.size(); i++) {
      parameters.put("Tag." + (i + 1) + ".Key", keys.get(i));
    }
    return parameters;
  }

  /** https://docs.aws.amazon.com/AWSEC2/latest/UserGuide/preserving-volumes-on-termination.html */
  @Override
  public void setDeleteOnTermination(InstanceId instance, RootDisk disk, boolean isDeleted) {
    call(
        "ModifyInstanceAttribute",
        Map.of(
            "InstanceId", instance.value(),
            "BlockDeviceMapping.1.DeviceName", disk.device(),
            "BlockDeviceMapping.1.Ebs.DeleteOnTermination", Boolean.toString(isDeleted)));
  }

  @Override
  public void delete(String disk) {
    try {
      call("DeleteVolume", Map.of("VolumeId", disk));
    } catch (DependencyException refused) {
      if (!refused.hasAwsCode("InvalidVolume.NotFound")) {
        throw refused;
      }
    }
  }

  private void call(String action, Map<String, String> parameters) {
    XmlElement _ = aws.query("ec2", AwsInstances.API_VERSION, action, parameters);
  }
}
