package dev.apiarist.local.engine;

import dev.apiarist.program.Command;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The root disks of terminated machines. Such a disk is the machine's stopped container with its
 * Docker folder, under the volume's name. So keeping a disk copies nothing. {@link LoopDisks} turns
 * it into a file system at its first use.
 */
record KeptDisks(Docker docker, Installation installation) {
  private static final String VOLUMES = "/var/lib/docker/volumes";

  /** What the machine's own programs write. */
  private static final Pattern SYSTEM =
      Pattern.compile("/(dev|etc|run|tmp|usr|var/(cache|log|lib/(cloud|containerd|docker)))(/.*)?");

  /** Kills a machine and keeps its disk. Does nothing if the machine is gone. */
  void keep(String machine, String volumeId) {
    // It may have stopped already.
    Command.Result _ = docker.attempt("kill", machine);
    Command.Result _ = docker.attempt("wait", machine);
    Command.Result renamed = docker.attempt("rename", machine, containerOf(volumeId));
    if (!renamed.succeeded() && exists(machine)) {
      renamed.required("cannot keep the disk of " + machine);
    }
  }

  boolean has(String volumeId) {
    return exists(containerOf(volumeId));
  }

  /**
   * Returns where a disk can hold data: Docker's volumes, and what was added outside the system's
   * folders, such as the folders of bind mounts.
   */
  List<String> dataPaths(String volumeId) {
    List<String> paths = new ArrayList<>(List.of(VOLUMES));
    for (String change : docker.run("diff", containerOf(volumeId)).lines().sorted().toList()) {
      String path = change.substring(2);
      if (change.startsWith("A ")
          && !SYSTEM.matcher(path).matches()
          && !path.equals(SharedFolder.PATH)
          && paths.stream().noneMatch(parent -> path.startsWith(parent + "/"))) {
        paths.add(path);
      }
    }
    return paths;
  }

  /** The arguments of the Docker command that writes a path of a disk as a tar archive. */
  List<String> archive(String volumeId, String path) {
    return List.of("cp", containerOf(volumeId) + ":" + path, "-");
  }

  void remove(String volumeId) {
    docker.removeContainers(List.of(containerOf(volumeId)));
  }

  void removeAll() {
    docker.removeContainers(
        ResourceCleanup.of(docker, installation).containers().stream()
            .filter(name -> name.startsWith(containerOf("vol-")))
            .toList());
  }

  private boolean exists(String container) {
    return docker.inspect("container", container, "{{.Id}}").isPresent();
  }

  private String containerOf(String volumeId) {
    return installation.nameOf(volumeId);
  }
}
