package dev.apiarist.local.engine;

import dev.apiarist.local.ec2.Disks;
import dev.apiarist.program.Command;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Disks with loop devices. Their files are in a container that starts with the first disk, so that
 * this needs no rights on the host. {@code disks.sh} has the commands.
 */
record LoopDisks(Docker docker, Installation installation) implements Disks {
  private static final String SCRIPT = ResourceFolder.read("disks.sh");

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
    start();
    run("create", volumeId, Integer.toString(gibibytes));
  }

  private KeptDisks kept() {
    return new KeptDisks(docker, installation);
  }

  /** Turns a kept root disk into a file system, if it is none yet. */
  private void convert(String volumeId) {
    if (!kept().has(volumeId)) {
      return;
    }
    start();
    for (String path : kept().dataPaths(volumeId)) {
      docker.pipe(
          kept().archive(volumeId, path),
          List.of(
              "exec",
              "--interactive",
              containerOf(installation),
              "bash",
              "-c",
              SCRIPT,
              "disks.sh",
              "unpack",
              volumeId,
              path));
    }
    run("format", volumeId);
    kept().remove(volumeId);
  }

  private void start() {
    String name = containerOf(installation);
    if (docker.inspect("container", name, "{{.Id}}").isEmpty()) {
      List<String> options = new ArrayList<>(List.of("--label", installation.label()));
      options.addAll(List.of("--network", "none", "--volume", "/dev:/dev"));
      options.addAll(List.of("--cap-add", "SYS_ADMIN", "--cap-add", "MKNOD"));
      options.addAll(DockerMachines.UNCONFINED);
      options.addAll(List.of("--entrypoint", "sleep", NodeImage.TRIXIE.tag(), "infinity"));
      docker.start(name, options);
    }
  }

  @Override
  public void attach(String volumeId, String instanceId) {
    convert(volumeId);
    String device = run("attach", volumeId);
    attempt(docker, installation.nameOf(instanceId), "connect", volumeId, device)
        .required("cannot attach " + volumeId);
  }

  @Override
  public boolean detach(String volumeId, String instanceId, boolean force) {
    convert(volumeId);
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
    convert(volumeId);
    run("enlarge", volumeId, Integer.toString(gibibytes));
  }

  @Override
  public void copy(String sourceId, String targetId) {
    convert(sourceId);
    run("clone", sourceId, targetId);
  }

  @Override
  public void delete(String id) {
    if (kept().has(id)) {
      kept().remove(id);
    } else {
      run("delete", id);
    }
  }

  @Override
  public void close() {
    kept().removeAll();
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
