package dev.apiarist.local.engine;

import dev.apiarist.local.ec2.Disks;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.function.Function;

/**
 * Volumes as NVMe disks of guests. Unlike on EC2, a new disk reads as zeros, a guest releases a
 * disk even if it is mounted, and it sees a new size only at the next attachment.
 *
 * @param guests finds a guest by its instance ID
 */
record GuestDisks(Path folder, Function<String, Guest> guests) implements Disks {
  @Override
  public void create(String volumeId, int gibibytes) {
    enlarge(volumeId, gibibytes);
  }

  @Override
  public void attach(String volumeId, String instanceId) {
    guests.apply(instanceId).attach(volumeId, fileOf(volumeId));
  }

  @Override
  public boolean detach(String volumeId, String instanceId, boolean force) {
    return guests.apply(instanceId).detach(volumeId);
  }

  @Override
  public void enlarge(String volumeId, int gibibytes) {
    try (RandomAccessFile file = new RandomAccessFile(fileOf(volumeId).toFile(), "rw")) {
      file.setLength((long) gibibytes << 30);
    } catch (IOException unwritable) {
      throw new UncheckedIOException(unwritable);
    }
  }

  @Override
  public void copy(String sourceId, String targetId) {
    throw new UnsupportedOperationException("the disks of guests have no snapshots");
  }

  /** The file stays until the end of the test. */
  @Override
  public void delete(String id) {}

  /** {@link GuestMachines#close} removes the files. */
  @Override
  public void close() {}

  private Path fileOf(String volumeId) {
    return folder.resolve(volumeId + ".disk");
  }
}
