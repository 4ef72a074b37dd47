package dev.apiarist.cli.destination;

import dev.apiarist.cli.stack.engine.DeclaredMount;
import dev.apiarist.local.engine.SharedFolder;
import java.util.Map;
import java.util.Optional;

/**
 * How a volume of Docker's {@code local} driver reaches the cluster's file system.
 *
 * @param root the beginning of the volume's {@code device}. A slash and the folder follow
 * @param options the volume's {@code o}
 */
public record ClusterFileSystem(String root, String options) {
  /** The beginning of its variables' names. */
  static final String VARIABLE = "FILE_SYSTEM";

  /**
   * Linux ignores the type of a bind mount (mount(2)). So the volume keeps the type {@code nfs},
   * and all checks judge it as on AWS.
   */
  public static final ClusterFileSystem IN_LOCAL_CLOUD =
      new ClusterFileSystem(SharedFolder.PATH, "bind");

  /**
   * https://docs.aws.amazon.com/efs/latest/ug/mounting-fs-nfs-mount-settings.html. A node keeps the
   * options of a volume that it has used, so a release refuses a deployed volume if they change.
   */
  private static final String NFS_OPTIONS =
      "nfsvers=4.1,rsize=1048576,wsize=1048576,hard,timeo=600,retrans=2,noresvport";

  public static ClusterFileSystem onAws(String address) {
    return new ClusterFileSystem(":", "addr=" + address + "," + NFS_OPTIONS);
  }

  Map<String, String> variables() {
    return Map.of(VARIABLE + "_ROOT", root, VARIABLE + "_OPTIONS", options);
  }

  /** Returns the options of a volume for one of its folders, such as {@code /shop/uploads}. */
  public Map<String, String> driverOptions(String folder) {
    return Map.of("type", "nfs", "device", root + folder, "o", options);
  }

  /** Returns the folder that a mount leads to; empty if the mount is not on this file system. */
  public Optional<String> folderOf(DeclaredMount mount) {
    if (mount.hasLocalDriver()
        && options.equals(mount.options().get("o"))
        && mount.options().get("device") instanceof String device
        && device.startsWith(root + "/")) {
      return Optional.of(device.substring(root.length()));
    }
    return Optional.empty();
  }
}
