package dev.apiarist.controller.volume;

import dev.apiarist.pass.ControllerTrigger;
import dev.apiarist.store.ControllerMemory;
import dev.apiarist.store.ControllerMemory.Kind;
import dev.apiarist.store.LeaseStore;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Answers the volume drivers of nodes from the controller's notes. A request attaches nothing: the
 * controller attaches volumes for the tasks that Swarm has placed.
 *
 * <p>A request with {@code canFormat} learns whether the volume is blank. Any other request may
 * give the volume to a task, so it waits until the volume is no longer blank. A driver sends such a
 * request after mkfs. Drivers of version 0.2 send no other, and report nothing about mkfs.
 */
public record VolumeRequests(LeaseStore leases, InstantSource clock, ControllerTrigger controller) {
  private static final VolumeNote UNKNOWN =
      new VolumeNote("", "", "the controller has not seen its task yet", false);

  /** The instance that has not mounted a block volume, or has written all files since. */
  public static final Kind<String> VOLUME_WRITTEN =
      Kind.text("VOLUME_WRITTEN", Duration.ofDays(365), "instance").in("volumes");

  /** The instance that has a block volume, if its driver proves who releases the volume. */
  static final Kind<String> VOLUME_PROOF =
      Kind.text("VOLUME_PROOF", Duration.ofDays(365), "instance").in("volumes");

  /** A node waits to give a blank volume to a task, by the volume's ID. */
  public static final Kind<Boolean> VOLUME_WANTED =
      Kind.present("VOLUME_WANTED", Duration.ofMinutes(2)).in("volumes");

  /** A node has just asked for a volume that no node has, by the volume's ID. */
  static final Kind<Boolean> VOLUME_ASKED =
      Kind.present("VOLUME_ASKED", Duration.ofSeconds(30)).in("volumes");

  /**
   * How long EC2 waits before it forces a reboot:
   * https://docs.aws.amazon.com/AWSEC2/latest/UserGuide/ec2-instance-reboot.html
   */
  public static final Duration LONGEST_SHUTDOWN = Duration.ofMinutes(4);

  /** An instance is stopping its tasks. Its node is Down, but will still release its volumes. */
  public static final Kind<Boolean> NODE_STOPPING =
      Kind.present("NODE_STOPPING", LONGEST_SHUTDOWN).in("volumes");

  /** Lets an instance keep its volumes until it has released them, or its shutdown must be over. */
  public void keepWhileStopping(String instance) {
    new ControllerMemory(leases, clock.instant()).renew(NODE_STOPPING, instance, true);
  }

  /**
   * Returns a note that names this instance if it may mount the volume, or says why not. Needs no
   * proof: nodes send this every second, and a forged request can lose no data.
   */
  public VolumeNote mount(String instance, String subject, boolean canFormat) {
    ControllerMemory memory = new ControllerMemory(leases, clock.instant());
    VolumeNote note = memory.get(VolumeNote.VOLUME, subject).orElse(UNKNOWN);
    if (note.instance().isEmpty() && !note.volume().isEmpty()) {
      memory.put(VOLUME_ASKED, note.volume(), true);
    }
    if (!note.instance().equals(instance)) {
      controller.wake();
      return note;
    }
    if (note.handling().isBlank() && !canFormat) {
      memory.put(VOLUME_WANTED, note.volume(), true);
      controller.wake();
      return new VolumeNote("", "", "the controller is recording its first use", false);
    }
    if (canFormat) {
      memory.put(VOLUME_PROOF, subject, instance);
    }
    memory.forget(VOLUME_WRITTEN, subject);
    return note;
  }

  /**
   * Records that a node has written all files, which lets the controller detach the volume.
   *
   * @param proof checks who has sent the request; empty if the request has no proof
   * @return false if the request is not genuine
   */
  public boolean release(String instance, String subject, Optional<BooleanSupplier> proof) {
    ControllerMemory memory = new ControllerMemory(leases, clock.instant());
    Optional<String> holder = memory.get(VolumeNote.VOLUME, subject).map(VolumeNote::instance);
    // After each start a node releases all volumes that it ever had.
    if (holder.filter(it -> it.isEmpty() || it.equals(instance)).isEmpty()) {
      return true;
    }
    // Drivers of version 0.2 send no proof.
    boolean isGenuine =
        proof.isPresent()
            ? proof.get().getAsBoolean()
            : !memory.get(VOLUME_PROOF, subject).equals(Optional.of(instance));
    if (isGenuine) {
      memory.put(VOLUME_WRITTEN, subject, instance);
    }
    return isGenuine;
  }
}
