package dev.apiarist.local.engine;

import dev.apiarist.local.ec2.Disks;
import dev.apiarist.program.Command;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Disks with loop devices. Their files are in a container that starts with the first disk, so that
 * this needs no rights on the host. {@code disks.sh} has the commands.
 */
record LoopDisks(Docker docker, Installation installation) implements Disks {
  private static final String SCRIPT =
      new String(ResourceFolder.read("disks.sh"), StandardCharsets.UTF_8);

  /** Runs a command of {@code disks.sh} in a container. */
  private static Command.Result attempt(Docker docker, String container, String... command) {
    return docker.attempt(
        Stream.concat(
                Stream.of("exec", container, "bash", "-c", SCRIPT, "disks.sh"), Stream.of(command))
            .toList());
  }

  private static String containerOf(Installation installation) {
    return installation.nameOf("disks");
  }

  private String run(String... command) {
    return attempt(docker, containerOf(installation), command).required("disks.sh " + command[0]);
  }

  @Override
  public void create(String volumeId, int gibibytes) {
    String name = containerOf(installation);
    if (docker.inspect("container", name, "{{.Id}}").isEmpty()) {
      List<String> options = new ArrayList<>(List.of("--label", installation.label()));
      options.addAll(List.of("--network", "none", "--volume", "/dev:/dev"));
      options.addAll(List.of("--cap-add", "SYS_ADMIN", "--cap-add", "MKNOD"));
      options.addAll(DockerMachines.UNCONFINED);
      options.addAll(List.of("--entrypoint", "sleep", NodeImage.TRIXIE.tag(), "infinity"));
      docker.start(name, options);
    }
    run("create", volumeId, Integer.toString(gibibytes));
  }

  @Override
  public void attach(String volumeId, String instanceId) {
    String device = run("attach", volumeId);
    attempt(docker, installation.nameOf(instanceId), "connect", volumeId, device)
        .required("cannot attach " + volumeId);
  }

  @Override
  public boolean detach(String volumeId, String instanceId, boolean force) {
    String machine = installation.nameOf(instanceId);
    if (force) {
      // The machine may be gone.
      Command.Result _ = attempt(docker, machine, "cut", volumeId);
      run("copy", volumeId);
    } else if (!attempt(docker, containerOf(installation), "detach", volumeId).succeeded()) {
      return false;
    }
    Command.Result _ = attempt(docker, machine, "disconnect", volumeId);
    return true;
  }

  /** Makes a machine lose what it has not written to its disks yet, as in a power cut. */
  static void cut(Docker docker, String machine) {
    Command.Result _ = attempt(docker, machine, "cut");
  }

  @Override
  public void enlarge(String volumeId, int gibibytes) {
    run("enlarge", volumeId, Integer.toString(gibibytes));
  }

  @Override
  public void copy(String sourceId, String targetId) {
    run("clone", sourceId, targetId);
  }

  @Override
  public void delete(String id) {
    run("delete", id);
  }

  @Override
  public void close() {
    remove(docker, installation);
  }

  /** Removes the disks of an installation, if it has any. */
  static void remove(Docker docker, Installation installation) {
    String name = containerOf(installation);
    if (docker.inspect("container", name, "{{.Id}}").isPresent()) {
      // Ctrl-C may have ended the command. Without the container, nothing finds its loop devices.
      if (!attempt(docker, name, "clear").succeeded()) {
        Command.Result _ = attempt(docker, name, "clear");
      }
      docker.removeContainers(List.of(name));
    }
  }
}
