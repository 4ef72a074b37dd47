package dev.apiarist.local.ec2;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** An EBS volume and its attachment. */
final class Volume {
  final String id;
  final String zone;
  final Map<String, String> tags;
  final Instant created;
  final List<Instant> modifications = new ArrayList<>();
  int gibibytes;
  String type;
  String iops;
  Attachment attachment = Attachment.NONE;
  Instant attached;
  boolean isForced;
  boolean deleteOnTermination;

  /** Whether its instance has booted from it. A root volume that outlives its instance is none. */
  boolean isRoot;

  String instance = "";
  String device = "";
  String snapshot = "";

  Volume(
      String id,
      String zone,
      int gibibytes,
      String type,
      String iops,
      Map<String, String> tags,
      Instant created) {
    this.id = id;
    this.zone = zone;
    this.gibibytes = gibibytes;
    this.type = type;
    this.iops = iops;
    this.tags = new HashMap<>(tags);
    this.created = created;
    this.attached = created;
  }

  String status() {
    return attachment == Attachment.NONE ? "available" : "in-use";
  }

  String attachmentStatus() {
    return attachment.name().toLowerCase(Locale.ROOT);
  }

  boolean isAttachedTo(String instanceId) {
    return attachment != Attachment.NONE && instance.equals(instanceId);
  }

  /**
   * The state of the attachment. A volume that is mounted when it is detached becomes busy
   * (https://docs.aws.amazon.com/ebs/latest/userguide/ebs-detaching-volume.html).
   */
  enum Attachment {
    NONE,
    ATTACHING,
    ATTACHED,
    DETACHING,
    BUSY
  }
}
