package dev.apiarist.cluster.port;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.InstanceId;
import dev.apiarist.cluster.group.KeptDisk;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The root disks of the cluster's instances. Calls fail with {@link DependencyException} as {@link
 * AutoScalingGroups} do. Reads can lag behind writes.
 */
public interface NodeDisks {
  /** Empty if EC2 does not know the instance, or lists no disk: before its start, after its end. */
  Optional<RootDisk> rootOf(InstanceId instance);

  /** Lists the disks that are marked for this cluster, attached or not. */
  List<KeptDisk> list();

  /** Marks a disk for this cluster, or replaces what its mark says. */
  void mark(String disk, KeptDisk.Contents contents);

  /** Removes the tags that {@link #mark} has written. */
  void unmark(String disk);

  /** Adds tags of {@link KeptDisk} to a marked disk. */
  void tag(String disk, Map<String, String> tags);

  /** Sets whether EC2 deletes the disk when its instance terminates. */
  void setDeleteOnTermination(InstanceId instance, RootDisk disk, boolean isDeleted);

  /** Deletes a detached disk. It is no error if the disk is gone. */
  void delete(String disk);

  /**
   * The disk from which an instance has booted.
   *
   * @param id such as {@code vol-0123456789abcdef0}
   * @param device such as {@code /dev/xvda}
   */
  record RootDisk(String id, String device, boolean isDeletedOnTermination) {}
}
