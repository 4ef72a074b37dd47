package dev.apiarist.local.engine;

import dev.apiarist.local.ec2.Disks;
import dev.apiarist.local.ec2.MachineSpec;
import dev.apiarist.local.ec2.Machines;
import dev.apiarist.program.ProgramException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** Runs the first instances that have the tag {@code local-guest} in QEMU, and others as usual. */
public final class GuestMachines implements Machines, AutoCloseable {
  private final Docker docker = new Docker();
  private final Map<String, Guest> guests = new ConcurrentHashMap<>();
  private final Machines containers;
  private final MachineNetwork network;
  private final Path disk;
  private final Path folder;
  private final Consumer<String> onFailure;
  private final AtomicInteger guestsLeft;
  private final Process cleanup;

  /**
   * Starts no machine yet. From now on, the installation is removed if this JVM is killed.
   *
   * @param count the number of guests. Each needs a CPU, so their replacements are containers
   * @param folder gets a folder for each guest
   * @param onFailure gets the reason and QEMU's log when a guest stops unexpectedly
   */
  public GuestMachines(
      Machines containers,
      MachineNetwork network,
      GuestImage image,
      int count,
      Path folder,
      Consumer<String> onFailure) {
    this.containers = containers;
    this.network = network;
    this.folder = folder;
    this.onFailure = onFailure;
    this.guestsLeft = new AtomicInteger(count);
    this.cleanup = prepareCleanup(network.installation(), folder);
    this.disk = image.ensure();
  }

  /** In its own session, the script outlives Ctrl-C. */
  private static Process prepareCleanup(Installation installation, Path folder) {
    String script = Guest.RESOURCES.resolve("guest-cleanup.sh").toString();
    try {
      return new ProcessBuilder("setsid", "bash", script, installation.label(), folder.toString())
          .redirectErrorStream(true)
          .redirectOutput(folder.resolve("cleanup.log").toFile())
          .start();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** All guests, also those that have ended. */
  public List<Guest> guests() {
    return List.copyOf(guests.values());
  }

  /** Runs the next instance that has the tag as a guest, even if it is a replacement. */
  public void allowAnotherGuest() {
    guestsLeft.set(1);
  }

  @Override
  public String start(MachineSpec spec) {
    if (!spec.tags().containsKey("local-guest") || guestsLeft.getAndDecrement() <= 0) {
      return containers.start(spec);
    }
    String id = spec.instanceId();
    Guest guest = new Guest(spec, createLink(id), disk, folder.resolve(id), onFailure);
    guests.put(id, guest);
    return guest.address();
  }

  /** An idle container lends its network namespace. It stays, because it has counted packets. */
  private Guest.Link createLink(String instanceId) {
    String name = network.installation().nameOf(instanceId);
    docker.start(
        name,
        List.of(
            "--pull=never",
            "--label=" + network.installation().label(),
            "--network=" + network.name(),
            "--dns=127.0.0.1",
            "--entrypoint=sleep",
            NodeImage.TRIXIE.tag(),
            "infinity"));
    String process = docker.inspect("container", name, "{{.State.Pid}}").orElseThrow();
    return new Guest.Link(
        Path.of("/proc", process, "ns/net"),
        network.newAddress(),
        network.gateway(),
        imageRegistry());
  }

  private Optional<Guest> find(String instanceId) {
    return Optional.ofNullable(guests.get(instanceId));
  }

  @Override
  public void stop(String instanceId) {
    find(instanceId).ifPresentOrElse(Guest::kill, () -> containers.stop(instanceId));
  }

  /** A guest's disk stays in its folder. No other machine can get a kept disk here. */
  @Override
  public void stopAndKeepDisk(String instanceId, String volumeId) {
    find(instanceId)
        .ifPresentOrElse(Guest::kill, () -> containers.stopAndKeepDisk(instanceId, volumeId));
  }

  @Override
  public void powerOff(String instanceId) {
    find(instanceId).ifPresentOrElse(Guest::powerOff, () -> containers.powerOff(instanceId));
  }

  @Override
  public void powerOn(String instanceId) {
    find(instanceId).ifPresentOrElse(Guest::powerOn, () -> containers.powerOn(instanceId));
  }

  @Override
  public boolean isRunning(String instanceId) {
    return find(instanceId).map(Guest::isRunning).orElseGet(() -> containers.isRunning(instanceId));
  }

  @Override
  public String console(String instanceId) {
    return find(instanceId).map(Guest::console).orElseGet(() -> containers.console(instanceId));
  }

  @Override
  public String imageRegistry() {
    return containers.imageRegistry();
  }

  @Override
  public Size size() {
    return containers.size();
  }

  @Override
  public Disks disks() {
    return new GuestDisks(
        folder,
        id ->
            find(id).orElseThrow(() -> new ProgramException("only guests get volumes, not " + id)));
  }

  /** Removes the disks, and what is left of the installation. */
  @Override
  public void close() throws IOException {
    cleanup.getOutputStream().close();
    cleanup.onExit().join();
  }
}
