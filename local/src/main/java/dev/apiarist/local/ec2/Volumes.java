package dev.apiarist.local.ec2;

import static dev.apiarist.local.ec2.Ec2Protocol.error;
import static dev.apiarist.local.ec2.Ec2Protocol.required;
import static dev.apiarist.local.ec2.Ec2Protocol.response;

import dev.apiarist.local.aws.AwsException;
import dev.apiarist.local.aws.AwsRequest;
import dev.apiarist.local.aws.AwsResponse;
import dev.apiarist.local.aws.XmlWriter;
import dev.apiarist.local.ec2.LaunchTemplate.RootVolume;
import dev.apiarist.local.ec2.Volume.Attachment;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * EBS volumes. An attachment makes its next step whenever volumes are described. Error codes are
 * those of https://docs.aws.amazon.com/AWSEC2/latest/APIReference/errors-overview.html.
 */
final class Volumes {
  /**
   * Most instances have 28 attachments. The network interface takes one
   * (https://docs.aws.amazon.com/AWSEC2/latest/UserGuide/volume_limits.html).
   */
  private static final int LIMIT = 27;

  /** https://docs.aws.amazon.com/AWSEC2/latest/UserGuide/Using_Tags.html#tag-restrictions */
  private static final int TAG_VALUE_LENGTH = 256;

  /** https://docs.aws.amazon.com/AWSEC2/latest/APIReference/API_ModifyVolume.html */
  private static final int MODIFICATIONS_A_DAY = 4;

  private final Map<String, Ec2Instance> instances;
  private final Disks disks;
  private final Snapshots snapshots;
  private final InstantSource clock;
  private final SecureRandom random = new SecureRandom();
  private final Map<String, Volume> volumes = new LinkedHashMap<>();
  private final Map<String, Created> created = new HashMap<>();

  /** The request and result of a client token. */
  private record Created(Map<String, String> form, Volume volume) {}

  Volumes(Map<String, Ec2Instance> instances, Disks disks, InstantSource clock) {
    this.instances = instances;
    this.disks = disks;
    this.snapshots = new Snapshots(disks, clock);
    this.clock = clock;
  }

  synchronized AwsResponse handle(AwsRequest request) {
    return AwsResponse.xml(
        switch (request.operation()) {
          case "DescribeVolumes" -> describe(request);
          case "CreateVolume" -> create(request);
          case "AttachVolume" -> attach(request);
          case "DetachVolume" -> detach(request);
          case "ModifyVolume" -> modify(request);
          case "DeleteVolume" -> delete(request);
          case "CreateSnapshot" -> snapshots.create(request, findDisk(request));
          case "DescribeSnapshots" -> snapshots.describe(request);
          case "DeleteSnapshot" -> snapshots.delete(request);
          case "CreateTags" -> createTags(request);
          case "DeleteTags" -> deleteTags(request);
          default -> throw request.unsupported();
        });
  }

  /** Creates the root volume of a new instance. */
  synchronized void addRoot(Ec2Instance instance) {
    RootVolume root = instance.template().root();
    Volume volume =
        new Volume(
            newId(),
            instance.placement().zone(),
            root.gibibytes(),
            root.type(),
            "",
            root.tags(),
            instance.created());
    volume.isRoot = true;
    volume.instance = instance.id();
    volume.device = root.device();
    volume.attachment = Attachment.ATTACHED;
    volume.deleteOnTermination = root.deleteOnTermination();
    volumes.put(volume.id, volume);
  }

  /** Returns the ID of an instance's root volume, if that volume is to outlive the instance. */
  synchronized Optional<String> rootToKeep(String instanceId) {
    return root(instanceId).filter(it -> !it.deleteOnTermination).map(it -> it.id);
  }

  /**
   * Deletes the root volume of a terminated instance, or makes it available
   * (https://docs.aws.amazon.com/AWSEC2/latest/UserGuide/preserving-volumes-on-termination.html).
   */
  synchronized void releaseRoot(String instanceId) {
    root(instanceId)
        .ifPresent(
            volume -> {
              volume.isRoot = false;
              volume.attachment = Attachment.NONE;
              if (volume.deleteOnTermination) {
                volumes.remove(volume.id);
              }
            });
  }

  /** https://docs.aws.amazon.com/AWSEC2/latest/APIReference/API_ModifyInstanceAttribute.html */
  synchronized AwsResponse modifyMapping(AwsRequest request, Ec2Instance instance) {
    String mapping = "BlockDeviceMapping.1.";
    Map<String, String> form =
        request.form(
            Set.of(
                "InstanceId",
                mapping + "DeviceName",
                mapping + "Ebs.VolumeId",
                mapping + "Ebs.DeleteOnTermination"));
    if (instance.isTerminating()) {
      throw error(
          "IncorrectInstanceState",
          "The instance '%s' is not in a valid state for this operation.",
          instance.id());
    }
    String device = required(form, mapping + "DeviceName");
    Volume volume =
        attachedTo(instance.id()).stream()
            .filter(it -> it.device.equals(device))
            .filter(it -> it.id.equals(form.getOrDefault(mapping + "Ebs.VolumeId", it.id)))
            .findFirst()
            .orElseThrow(
                () ->
                    error(
                        "InvalidInstanceAttributeValue",
                        "No device is currently mapped at %s",
                        device));
    if (!volume.isRoot) {
      throw AwsException.unsupported(request.name() + " for other volumes than the root volume");
    }
    volume.deleteOnTermination =
        Boolean.parseBoolean(required(form, mapping + "Ebs.DeleteOnTermination"));
    return AwsResponse.xml(response(request).text("return", true).end());
  }

  /** Writes the block device mappings of an instance. */
  synchronized void writeMappings(XmlWriter xml, String instanceId) {
    xml.open("blockDeviceMapping");
    for (Volume volume : attachedTo(instanceId)) {
      xml.open("item")
          .text("deviceName", volume.device)
          .open("ebs")
          .text("volumeId", volume.id)
          .text("status", volume.attachmentStatus())
          .text("attachTime", volume.attached)
          .text("deleteOnTermination", volume.deleteOnTermination)
          .close()
          .close();
    }
    xml.close();
  }

  private List<Volume> attachedTo(String instanceId) {
    return volumes.values().stream().filter(it -> it.isAttachedTo(instanceId)).toList();
  }

  private Optional<Volume> root(String instanceId) {
    return attachedTo(instanceId).stream().filter(it -> it.isRoot).findFirst();
  }

  private String newId() {
    return "vol-0%016x".formatted(random.nextLong());
  }

  private String describe(AwsRequest request) {
    volumes.values().forEach(this::advance);
    List<Volume> named =
        AwsRequest.values(request.form(), "VolumeId").stream().map(this::find).toList();
    Predicate<Volume> filters = VolumeFilters.of(request);
    XmlWriter xml = response(request).open("volumeSet");
    (named.isEmpty() ? volumes.values() : named)
        .stream().filter(filters).forEach(volume -> write(xml.open("item"), volume).close());
    return xml.end();
  }

  private static XmlWriter write(XmlWriter xml, Volume volume) {
    xml.text("volumeId", volume.id)
        .text("size", volume.gibibytes)
        .text("snapshotId", volume.snapshot)
        .text("availabilityZone", volume.zone)
        .text("status", volume.status())
        .text("createTime", volume.created)
        .text("volumeType", volume.type);
    if (!volume.iops.isEmpty()) {
      xml.text("iops", volume.iops);
    }
    writeTags(xml, volume.tags).open("attachmentSet");
    if (volume.attachment != Attachment.NONE) {
      writeAttachment(xml.open("item"), volume).close();
    }
    return xml.close();
  }

  private static XmlWriter writeAttachment(XmlWriter xml, Volume volume) {
    return xml.text("volumeId", volume.id)
        .text("instanceId", volume.instance)
        .text("device", volume.device)
        .text("status", volume.attachmentStatus())
        .text("attachTime", volume.attached)
        .text("deleteOnTermination", volume.deleteOnTermination);
  }

  /** Makes the next step of an attachment. A terminated instance loses its volumes. */
  private void advance(Volume volume) {
    Ec2Instance instance = instances.get(volume.instance);
    if (instance == null || volume.isRoot || volume.attachment == Attachment.NONE) {
      return;
    }
    if (instance.state() == Ec2Instance.State.TERMINATED) {
      volume.attachment = Attachment.DETACHING;
      volume.isForced = true;
    }
    switch (volume.attachment) {
      case ATTACHING -> {
        if (instance.state() == Ec2Instance.State.RUNNING) {
          disks.attach(volume.id, volume.instance);
          volume.attachment = Attachment.ATTACHED;
        }
      }
      case DETACHING, BUSY -> {
        boolean isFree = disks.detach(volume.id, volume.instance, volume.isForced);
        volume.attachment = isFree ? Attachment.NONE : Attachment.BUSY;
      }
      case ATTACHED, NONE -> {}
    }
  }

  private String create(AwsRequest request) {
    Map<String, String> form = request.form();
    Map<String, String> tags =
        readTags(
            request,
            Set.of(
                "AvailabilityZone",
                "ClientToken",
                "Encrypted",
                "Iops",
                "Size",
                "SnapshotId",
                "VolumeType"));
    String zone = required(form, "AvailabilityZone");
    String snapshot = form.getOrDefault("SnapshotId", "");
    int size = snapshot.isEmpty() ? size(required(form, "Size")) : restoredSize(snapshot, form);
    String token = form.getOrDefault("ClientToken", "");
    Created earlier = created.get(token);
    if (earlier != null && !earlier.form().equals(form)) {
      throw error(
          "IdempotentParameterMismatch",
          "The client token '%s' was used with other parameters",
          token);
    }
    if (earlier != null) {
      return write(response(request), earlier.volume()).end();
    }
    Volume volume =
        new Volume(
            newId(),
            zone,
            size,
            form.getOrDefault("VolumeType", "gp2"),
            form.getOrDefault("Iops", ""),
            tags,
            clock.instant());
    volume.snapshot = snapshot;
    if (snapshot.isEmpty()) {
      disks.create(volume.id, size);
    } else {
      disks.copy(snapshot, volume.id);
      disks.enlarge(volume.id, size);
    }
    volumes.put(volume.id, volume);
    if (!token.isEmpty()) {
      created.put(token, new Created(form, volume));
    }
    return write(response(request), volume).end();
  }

  private int restoredSize(String snapshot, Map<String, String> form) {
    int least = snapshots.sizeOfCompleted(snapshot);
    int size = size(form.getOrDefault("Size", Integer.toString(least)));
    if (size < least) {
      throw error("InvalidParameterValue", "The volume is smaller than snapshot '%s'", snapshot);
    }
    return size;
  }

  private String delete(AwsRequest request) {
    Volume volume = find(required(request.form(Set.of("VolumeId")), "VolumeId"));
    advance(volume);
    if (volume.attachment != Attachment.NONE) {
      throw error(
          "VolumeInUse", "Volume %s is currently attached to %s", volume.id, volume.instance);
    }
    disks.delete(volume.id);
    volumes.remove(volume.id);
    return response(request).end();
  }

  private String attach(AwsRequest request) {
    Map<String, String> form = request.form(Set.of("VolumeId", "InstanceId", "Device"));
    Volume volume = find(required(form, "VolumeId"));
    String id = required(form, "InstanceId");
    String device = required(form, "Device");
    Ec2Instance instance = instances.get(id);
    if (instance == null) {
      throw error("InvalidInstanceID.NotFound", "The instance ID '%s' does not exist", id);
    }
    advance(volume);
    if (volume.attachment != Attachment.NONE) {
      throw error("VolumeInUse", "%s is already attached to an instance", volume.id);
    }
    if (!instance.placement().zone().equals(volume.zone)) {
      throw error(
          "InvalidVolume.ZoneMismatch",
          "The volume '%s' is not in the same availability zone as instance '%s'",
          volume.id,
          id);
    }
    if (instance.state() != Ec2Instance.State.RUNNING
        && instance.state() != Ec2Instance.State.STOPPED) {
      throw error("IncorrectState", "Instance '%s' is not 'running'.", id);
    }
    List<Volume> others = attachedTo(id);
    if (others.stream().anyMatch(each -> each.device.equals(device))) {
      throw error(
          "InvalidParameterValue",
          "Invalid value '%s' for unixDevice. Attachment point %s is already in use",
          device,
          device);
    }
    if (others.size() >= LIMIT) {
      throw error("AttachmentLimitExceeded", "%s has too many attachments", id);
    }
    volume.instance = id;
    volume.device = device;
    volume.attached = clock.instant();
    volume.attachment = Attachment.ATTACHING;
    return writeAttachment(response(request), volume).end();
  }

  private String detach(AwsRequest request) {
    Map<String, String> form = request.form(Set.of("VolumeId", "InstanceId", "Device", "Force"));
    Volume volume = findDisk(request);
    if (volume.attachment == Attachment.NONE) {
      throw error("IncorrectState", "Volume '%s' is in the 'available' state.", volume.id);
    }
    String instance = form.getOrDefault("InstanceId", volume.instance);
    if (!instance.equals(volume.instance)) {
      throw error(
          "InvalidAttachment.NotFound",
          "The volume '%s' is not attached to instance '%s'.",
          volume.id,
          instance);
    }
    volume.isForced = Boolean.parseBoolean(form.get("Force"));
    volume.attachment = Attachment.DETACHING;
    return writeAttachment(response(request), volume).end();
  }

  private String modify(AwsRequest request) {
    Map<String, String> form = request.form(Set.of("VolumeId", "Size", "VolumeType", "Iops"));
    Volume volume = findDisk(request);
    int size = size(form.getOrDefault("Size", Integer.toString(volume.gibibytes)));
    if (size < volume.gibibytes) {
      throw error(
          "InvalidParameterValue",
          "New size cannot be smaller than existing size: %s",
          Integer.toString(volume.gibibytes));
    }
    Instant yesterday = clock.instant().minus(Duration.ofDays(1));
    volume.modifications.removeIf(yesterday::isAfter);
    if (volume.modifications.size() >= MODIFICATIONS_A_DAY) {
      throw error(
          "VolumeModificationRateExceeded",
          "You've reached the maximum modification rate per volume limit of %s",
          volume.id);
    }
    volume.modifications.add(clock.instant());
    int original = volume.gibibytes;
    if (size > original) {
      disks.enlarge(volume.id, size);
    }
    volume.gibibytes = size;
    volume.type = form.getOrDefault("VolumeType", volume.type);
    volume.iops = form.getOrDefault("Iops", volume.iops);
    return response(request)
        .open("volumeModification")
        .text("volumeId", volume.id)
        .text("modificationState", "modifying")
        .text("originalSize", original)
        .text("targetSize", size)
        .end();
  }

  /** https://docs.aws.amazon.com/AWSEC2/latest/APIReference/API_CreateTags.html */
  private String createTags(AwsRequest request) {
    Map<String, String> tags = tags(request.form(), "Tag");
    if (tags.values().stream().anyMatch(value -> value.length() > TAG_VALUE_LENGTH)) {
      throw error(
          "InvalidParameterValue", "Tag value exceeds the maximum length of 256 characters");
    }
    resources(request, "Key|Value").forEach(volume -> volume.tags.putAll(tags));
    return response(request).end();
  }

  /** A tag that does not exist is no error. */
  private String deleteTags(AwsRequest request) {
    required(request.form(), "Tag.1.Key");
    List<String> keys = AwsRequest.values(request.form(), "Tag");
    resources(request, "Key").forEach(volume -> keys.forEach(volume.tags::remove));
    return response(request).end();
  }

  /** Returns the volumes of a request whose tags may have only these parts. */
  private List<Volume> resources(AwsRequest request, String parts) {
    Map<String, String> form = request.form();
    required(form, "ResourceId.1");
    AwsRequest.requireKnown(
        request.name(),
        form.keySet(),
        it -> it.matches("ResourceId\\.\\d+|Tag\\.\\d+\\.(" + parts + ")"));
    return AwsRequest.values(form, "ResourceId").stream().map(this::find).toList();
  }

  /**
   * A machine runs on its root disk, so {@link Disks} has that disk only after the machine's end.
   */
  private Volume findDisk(AwsRequest request) {
    Volume volume = find(required(request.form(), "VolumeId"));
    if (volume.isRoot) {
      throw AwsException.unsupported(request.name() + " for the root volume of an instance");
    }
    return volume;
  }

  private Volume find(String id) {
    Volume volume = volumes.get(id);
    if (volume == null) {
      throw error("InvalidVolume.NotFound", "The volume '%s' does not exist.", id);
    }
    return volume;
  }

  private static int size(String text) {
    if (!text.matches("[1-9]\\d{0,4}")) {
      throw error("InvalidParameterValue", "Volume size %s GiB is not valid", text);
    }
    return Integer.parseInt(text);
  }

  /** Returns the tags for a new resource. The request may have only these other parameters. */
  static Map<String, String> readTags(AwsRequest request, Set<String> others) {
    Map<String, String> form = request.form();
    AwsRequest.requireKnown(
        request.name(),
        form.keySet(),
        it -> it.startsWith("TagSpecification.1.") || others.contains(it));
    return tags(form, "TagSpecification.1.Tag");
  }

  private static Map<String, String> tags(Map<String, String> form, String list) {
    Map<String, String> tags = new HashMap<>();
    for (String tag : AwsRequest.prefixes(form, list, "Key")) {
      tags.put(form.getOrDefault(tag + "Key", ""), form.getOrDefault(tag + "Value", ""));
    }
    return tags;
  }

  static XmlWriter writeTags(XmlWriter xml, Map<String, String> tags) {
    xml.open("tagSet");
    tags.forEach((key, value) -> xml.open("item").text("key", key).text("value", value).close());
    return xml.close();
  }
}
