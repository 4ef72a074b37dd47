package dev.apiarist.local.engine;

import dev.apiarist.local.ec2.MachineSpec;
import dev.apiarist.program.Command;
import dev.apiarist.program.Polling;
import dev.apiarist.program.ProgramException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * A machine in QEMU, with its own kernel. {@code guest.sh} has its commands. Its folder keeps
 * {@code console.log} and {@code journal.log}.
 */
public final class Guest {
  static final Path RESOURCES =
      Path.of("src/test/resources/dev/apiarist/local/engine").toAbsolutePath();

  /** After this time, EC2 turns a reboot into a hard one. */
  private static final Duration SHUTDOWN_TIMEOUT = Duration.ofMinutes(4);

  private static final Duration COMMAND_TIMEOUT = Duration.ofMinutes(10);

  private final MachineSpec spec;
  private final Link link;
  private final Path disk;
  private final Path folder;
  private final Consumer<String> onFailure;
  private final Map<String, Path> volumes = new ConcurrentHashMap<>();
  private final AtomicLong countedPackets = new AtomicLong();
  private volatile Qemu qemu;

  /**
   * A guest's place in the machines' network.
   *
   * @param namespace the file of a network namespace whose {@code eth0} is in that network
   * @param registry {@code host:port} of the registry without TLS
   */
  record Link(Path namespace, String address, String gateway, String registry) {}

  /** Creates a guest, and boots it from a copy of the disk. */
  Guest(MachineSpec spec, Link link, Path disk, Path folder, Consumer<String> onFailure) {
    this.spec = spec;
    this.link = link;
    this.disk = disk;
    this.folder = folder;
    this.onFailure = onFailure;
    // systemd has this variable too. With both, the loader never uses EC2's address.
    String export = "\nexport APIARIST_IMDS=" + spec.metadataService() + "\n";
    try {
      Files.createDirectories(folder);
      Files.writeString(folder.resolve("user-data"), spec.userData().replaceFirst("\n", export));
    } catch (IOException unwritable) {
      throw new UncheckedIOException(unwritable);
    }
    onHost("create");
    qemu = boot();
  }

  public String instance() {
    return spec.instanceId();
  }

  public String address() {
    return link.address();
  }

  /** This host's address in the guest's network. */
  public String gateway() {
    return link.gateway();
  }

  /**
   * Runs a script as root, and returns its output.
   *
   * @throws ProgramException when one of its commands fails
   */
  public String run(String script) {
    return Command.run(COMMAND_TIMEOUT, shell(script), new byte[0]).required(script);
  }

  /** The command that runs a script as root. */
  public ProcessBuilder shell(String script) {
    return command("ssh", "set -e\n" + script);
  }

  /** The kernel's warnings, of all boots. */
  public String console() {
    return read("console.log");
  }

  /** The journal of all boots, without the kernel's lines. Reading it costs the guest nothing. */
  public String journal() {
    return read("journal.log");
  }

  /** Lets the guest use a secondary address. As on EC2, it must configure the address itself. */
  public void assignAddress(String address) {
    onHost("assign", address);
  }

  /** Runs an action while the guest cannot reach a port of its local cloud. */
  public void withoutPort(int port, Runnable action) {
    onHost("block", String.valueOf(port));
    try {
      action.run();
    } finally {
      onHost("unblock", String.valueOf(port));
    }
  }

  /**
   * Counts the packets for addresses outside the machines' network since the last call. All were
   * dropped.
   */
  public long countNewPacketsToOutside() {
    long all = Long.parseLong(onHost("count-outside"));
    return all - countedPackets.getAndSet(all);
  }

  public boolean isRunning() {
    return qemu.isRunning();
  }

  /** Presses the power button, and waits as long as EC2 does. */
  public void powerOff() {
    qemu.pressPowerButton();
    if (!Polling.until(SHUTDOWN_TIMEOUT, () -> !isRunning())) {
      System.out.println(instance() + " has not shut down in time, and loses its power");
    }
    kill();
  }

  synchronized void powerOn() {
    qemu = boot();
  }

  void kill() {
    qemu.kill();
    Command.Result _ = Command.run(COMMAND_TIMEOUT, List.of(command("end-ssh")));
  }

  /** How long the guest has waited for a CPU of the host since it was switched on. */
  public Duration stolenTime() {
    return qemu.stolenTime();
  }

  /** Adds an NVMe disk whose serial number is the volume's ID, as on EC2. */
  synchronized void attach(String volume, Path file) {
    volumes.put(volume, file);
    if (isRunning()) {
      plugIn(qemu, volume, file);
    }
  }

  /** Asks the guest to release a disk, and returns whether it has. */
  synchronized boolean detach(String volume) {
    volumes.remove(volume);
    if (!isRunning()) {
      return true;
    }
    qemu.monitor("device_del " + volume);
    return !qemu.monitor("info pci").contains(volume);
  }

  private Qemu boot() {
    Qemu paused = new Qemu(command("run"), folder.resolve("qemu.log"), onFailure);
    volumes.forEach((volume, file) -> plugIn(paused, volume, file));
    paused.monitor("cont");
    return paused;
  }

  private void plugIn(Qemu qemu, String volume, Path file) {
    String serial = volume.replace("-", "");
    // QEMU runs in the guest's folder. The monitor would split an absolute path at spaces.
    qemu.monitor(
        "drive_add 0 if=none,format=raw,cache=unsafe,id=%s,file=%s"
            .formatted(serial, folder.relativize(file)));
    qemu.execute(
        "device_add", Map.of("driver", "nvme", "id", volume, "drive", serial, "serial", serial));
  }

  private String read(String file) {
    try {
      return Files.readString(folder.resolve(file), StandardCharsets.ISO_8859_1);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private String onHost(String... arguments) {
    return Command.run(COMMAND_TIMEOUT, List.of(command(arguments)))
        .required("guest.sh " + arguments[0]);
  }

  private ProcessBuilder command(String... arguments) {
    ProcessBuilder command = new ProcessBuilder("bash", RESOURCES.resolve("guest.sh").toString());
    command.command().addAll(List.of(arguments));
    Map<String, String> variables = command.environment();
    variables.put("instance", instance());
    variables.put("address", address());
    variables.put("gateway", gateway());
    variables.put("link", link.namespace().toString());
    variables.put("registry", link.registry());
    variables.put("accelerator", Qemu.accelerator(System.getProperties()));
    variables.put("disk", disk.toString());
    variables.put("memory", String.valueOf(spec.size().orElseThrow().memoryBytes() >> 20));
    variables.put("imds", spec.metadataService().toString());
    variables.put("ecr", spec.ecr().toString());
    return command.directory(folder.toFile());
  }
}
