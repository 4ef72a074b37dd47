package dev.apiarist.local.engine;

import java.util.List;

/**
 * Stands in for the file system (EFS): a Docker volume of this host, which every machine of an
 * installation mounts. It needs no NFS, which the host's kernel may lack.
 */
public final class SharedFolder {
  /** Where a machine has it. */
  public static final String PATH = "/mnt/efs";

  private SharedFolder() {}

  /** Returns the options of {@code docker run}. The first machine creates the volume. */
  static List<String> mount(Installation installation) {
    return List.of(
        "--mount",
        "type=volume,source=%s,target=%s,volume-label=%s"
            .formatted(volumeOf(installation), PATH, installation.label()));
  }

  /** Deletes it with its files, if it exists. The machines must be gone. */
  static void remove(Docker docker, Installation installation) {
    docker.run("volume", "rm", "--force", volumeOf(installation));
  }

  private static String volumeOf(Installation installation) {
    return installation.nameOf("efs");
  }
}
