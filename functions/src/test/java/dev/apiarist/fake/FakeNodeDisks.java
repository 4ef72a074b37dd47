package dev.apiarist.fake;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.ErrorCode;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.group.Instance;
import dev.apiarist.cluster.group.KeptDisk;
import dev.apiarist.cluster.port.NodeDisks;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * An in-memory fake of the root disks of {@link FakeInstances}. Each instance gets a disk, which is
 * deleted or detached when the instance is terminated. Like the controller's role, the fake deletes
 * only marked disks without the user's tag.
 */
public final class FakeNodeDisks implements NodeDisks {
  public static final int GIBIBYTES = 30;
  private static final String DEVICE = "/dev/xvda";

  private final String cluster;
  private final FakeInstances instances;
  private final Map<String, Disk> disks = new LinkedHashMap<>();
  private final Map<String, Disk> marked = new LinkedHashMap<>();
  private Optional<ErrorCode> failure = Optional.empty();

  private static final class Disk {
    final String zone;
    final Map<String, String> tags = new HashMap<>();
    Optional<InstanceId> attachedTo;
    boolean isDeletedOnTermination = true;

    Disk(Instance instance) {
      zone = instance.zone();
      attachedTo = Optional.of(instance.id());
    }
  }

  public FakeNodeDisks(String cluster, FakeInstances instances) {
    this.cluster = cluster;
    this.instances = instances;
    instances.observe(it -> disks.put(idOf(it.id()), new Disk(it)), this::release);
  }

  /** Returns the ID of the disk with which an instance was launched. */
  public static String idOf(InstanceId instance) {
    return "vol-" + instance.value().substring("i-".length());
  }

  /** Whether the disk with which an instance was launched still exists. */
  public boolean exists(InstanceId instance) {
    return disks.containsKey(idOf(instance));
  }

  /** Whether the disk of an instance exists, and would survive its termination. */
  public boolean isKept(InstanceId instance) {
    return exists(instance) && !existing(idOf(instance)).isDeletedOnTermination;
  }

  /** Returns the IDs of all disks without an instance, marked or not. */
  public List<String> detached() {
    return disks.keySet().stream().filter(id -> existing(id).attachedTo.isEmpty()).toList();
  }

  /** Returns the marked disks. This call never fails. */
  public List<KeptDisk> view() {
    return marked.keySet().stream().map(this::view).toList();
  }

  private KeptDisk view(String id) {
    Disk disk = existing(id);
    return new KeptDisk(id, disk.zone, GIBIBYTES, disk.attachedTo, disk.tags);
  }

  /** Attaches a disk as the user does, so that it survives the instance. */
  public void attach(String disk, InstanceId instance) {
    existing(disk).attachedTo = Optional.of(instance);
  }

  public void detach(String disk) {
    existing(disk).attachedTo = Optional.empty();
  }

  /** Makes all calls fail with an error, or succeed if it is empty. */
  public void setFailure(Optional<ErrorCode> code) {
    failure = code;
  }

  @Override
  public Optional<RootDisk> rootOf(InstanceId instance) {
    failIfRequested("DescribeInstances");
    Disk disk = disks.get(idOf(instance));
    if (disk == null || !disk.attachedTo.equals(Optional.of(instance))) {
      return Optional.empty();
    }
    if (instances.isDisrupted(disk.zone)) {
      throw new DependencyException(ErrorCode.CLOUD_UNAVAILABLE, "DescribeInstances failed");
    }
    return Optional.of(new RootDisk(idOf(instance), DEVICE, disk.isDeletedOnTermination));
  }

  @Override
  public List<KeptDisk> list() {
    failIfRequested("DescribeVolumes");
    return view();
  }

  @Override
  public void mark(String disk, KeptDisk.Contents contents) {
    tag(disk, contents.tags(cluster, disk));
    marked.put(disk, existing(disk));
  }

  @Override
  public void unmark(String disk) {
    failIfRequested("DeleteTags");
    KeptDisk.MARK_TAGS.forEach(existing(disk).tags::remove);
    marked.remove(disk);
  }

  @Override
  public void tag(String disk, Map<String, String> tags) {
    failIfRequested("CreateTags");
    if (tags.values().stream().anyMatch(value -> value.length() > 256)) {
      throw new DependencyException(ErrorCode.REFUSED, "a tag's value is too long");
    }
    existing(disk).tags.putAll(tags);
  }

  @Override
  public void setDeleteOnTermination(InstanceId instance, RootDisk root, boolean isDeleted) {
    failIfRequested("ModifyInstanceAttribute");
    Disk disk = existing(root.id());
    if (!disk.attachedTo.equals(Optional.of(instance)) || instances.get(instance).isTerminating()) {
      throw DependencyException.fromAws(
          ErrorCode.REFUSED, "IncorrectInstanceState", instance + " is terminated");
    }
    disk.isDeletedOnTermination = isDeleted;
  }

  @Override
  public void delete(String id) {
    failIfRequested("DeleteVolume");
    if (!disks.containsKey(id)) {
      return;
    }
    if (!marked.containsKey(id) || view(id).hasKeepTag()) {
      throw new DependencyException(ErrorCode.ACCESS_DENIED, "may not delete " + id);
    }
    if (existing(id).attachedTo.isPresent()) {
      throw DependencyException.fromAws(ErrorCode.BUSY, "VolumeInUse", id + " is attached");
    }
    remove(id);
  }

  private void release(InstanceId instance) {
    for (Map.Entry<String, Disk> entry : Map.copyOf(disks).entrySet()) {
      Disk disk = entry.getValue();
      if (disk.attachedTo.equals(Optional.of(instance))) {
        disk.attachedTo = Optional.empty();
        if (disk.isDeletedOnTermination) {
          remove(entry.getKey());
        }
      }
    }
  }

  private void remove(String id) {
    disks.remove(id);
    marked.remove(id);
  }

  private Disk existing(String id) {
    if (!disks.containsKey(id)) {
      throw DependencyException.fromAws(ErrorCode.REFUSED, "InvalidVolume.NotFound", id);
    }
    return Objects.requireNonNull(disks.get(id));
  }

  private void failIfRequested(String operation) {
    if (failure.isPresent()) {
      throw new DependencyException(failure.get(), operation + " failed");
    }
  }
}
