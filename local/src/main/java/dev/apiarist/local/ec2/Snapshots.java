package dev.apiarist.local.ec2;

import static dev.apiarist.local.ec2.Ec2Protocol.error;
import static dev.apiarist.local.ec2.Ec2Protocol.required;
import static dev.apiarist.local.ec2.Ec2Protocol.response;

import dev.apiarist.local.aws.AwsException;
import dev.apiarist.local.aws.AwsRequest;
import dev.apiarist.local.aws.XmlWriter;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * EBS snapshots. A snapshot has the data of its start, but is pending for a while:
 * https://docs.aws.amazon.com/ebs/latest/userguide/ebs-creating-snapshot.html
 */
final class Snapshots {
  private static final Duration PENDING = Duration.ofSeconds(5);

  private final Disks disks;
  private final InstantSource clock;
  private final SecureRandom random = new SecureRandom();

  /** EC2 promises no order. */
  private final Map<String, Snapshot> snapshots = new HashMap<>();

  private record Snapshot(
      String id,
      String volume,
      int gibibytes,
      Instant started,
      String description,
      Map<String, String> tags) {}

  Snapshots(Disks disks, InstantSource clock) {
    this.disks = disks;
    this.clock = clock;
  }

  String create(AwsRequest request, Volume volume) {
    Snapshot snapshot =
        new Snapshot(
            "snap-0%016x".formatted(random.nextLong()),
            volume.id,
            volume.gibibytes,
            clock.instant(),
            request.form().getOrDefault("Description", ""),
            Volumes.readTags(request, Set.of("VolumeId", "Description")));
    disks.copy(volume.id, snapshot.id);
    snapshots.put(snapshot.id, snapshot);
    return write(response(request), snapshot).end();
  }

  String describe(AwsRequest request) {
    Map<String, String> form = request.form();
    List<Snapshot> named = AwsRequest.values(form, "SnapshotId").stream().map(this::find).toList();
    List<Snapshot> found = new ArrayList<>(named.isEmpty() ? snapshots.values() : named);
    request.requireFields(
        (name, value) ->
            name.matches("Filter\\.\\d+\\.(Name|Value\\.\\d+)|SnapshotId\\.\\d+|MaxResults")
                || (name.equals("Owner.1") && value.equals("self")));
    for (AwsRequest.Filter filter : AwsRequest.filters(form)) {
      found.removeIf(it -> !filter.values().contains(property(it, filter.name())));
    }
    XmlWriter xml = response(request).open("snapshotSet");
    found.forEach(it -> write(xml.open("item"), it).close());
    return xml.end();
  }

  String delete(AwsRequest request) {
    String id = find(required(request.form(Set.of("SnapshotId")), "SnapshotId")).id;
    disks.delete(id);
    snapshots.remove(id);
    return response(request).end();
  }

  /** Returns the GiB of a snapshot from which a volume can be created. */
  int sizeOfCompleted(String id) {
    Snapshot snapshot = find(id);
    if (status(snapshot).equals("pending")) {
      throw error("IncorrectState", "Snapshot is in invalid state - pending");
    }
    return snapshot.gibibytes;
  }

  private String property(Snapshot snapshot, String filter) {
    if (filter.startsWith("tag:")) {
      return snapshot.tags.getOrDefault(filter.substring(4), "\0");
    }
    return switch (filter) {
      case "volume-id" -> snapshot.volume;
      case "status" -> status(snapshot);
      default -> throw AwsException.unsupported("filter " + filter + " of DescribeSnapshots");
    };
  }

  private String status(Snapshot snapshot) {
    return snapshot.started.plus(PENDING).isAfter(clock.instant()) ? "pending" : "completed";
  }

  private XmlWriter write(XmlWriter xml, Snapshot snapshot) {
    xml.text("snapshotId", snapshot.id)
        .text("volumeId", snapshot.volume)
        .text("volumeSize", snapshot.gibibytes)
        .text("status", status(snapshot))
        .text("startTime", snapshot.started)
        .text("description", snapshot.description);
    return Volumes.writeTags(xml, snapshot.tags);
  }

  private Snapshot find(String id) {
    Snapshot snapshot = snapshots.get(id);
    if (snapshot == null) {
      throw error("InvalidSnapshot.NotFound", "The snapshot '%s' does not exist.", id);
    }
    return snapshot;
  }
}
