package dev.apiarist.local.ec2;

/** The disks behind EC2's volumes. Each can be attached to one machine. */
public interface Disks extends AutoCloseable {
  /** Creates a disk that reads as random bytes, as an encrypted volume does. */
  void create(String volumeId, int gibibytes);

  /** Gives a machine the disk, with the link that udev creates on EC2. */
  void attach(String volumeId, String instanceId);

  /**
   * Takes the disk from its machine.
   *
   * @param force whether the machine loses the disk although it is mounted. What it has not written
   *     yet is lost, and it gets errors from now on
   * @return false while the disk is mounted. Ask again then
   */
  boolean detach(String volumeId, String instanceId, boolean force);

  /** Enlarges a disk. */
  void enlarge(String volumeId, int gibibytes);

  /** Copies the disk of a volume or snapshot as it is at one moment, even if it is mounted. */
  void copy(String sourceId, String targetId);

  /** Removes the disk of a snapshot or of a detached volume. */
  void delete(String id);

  /** Removes all disks. */
  @Override
  void close();
}
