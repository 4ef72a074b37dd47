package dev.apiarist.cluster;

/**
 * A volume or a folder of the node in a service's containers. Sockets and system folders are not
 * listed as mounts.
 *
 * @param source the volume's name, or the folder's path on the node; empty for an anonymous volume
 * @param target the path in the container
 */
public record Mount(Kind kind, String source, String target, boolean isReadOnly) {
  /** Where the files are stored. */
  public enum Kind {
    /** A volume on the node's disk. */
    LOCAL_VOLUME,
    /** A block volume, a network volume, or a volume of any other driver. */
    OTHER_VOLUME,
    /** A volume without a name. Each task gets an empty one. */
    ANONYMOUS_VOLUME,
    /** A bind mount. */
    FOLDER
  }

  /** Whether a task can store files on its node's disk that outlive the task. */
  public boolean writesToNode() {
    return (kind == Kind.LOCAL_VOLUME || kind == Kind.FOLDER) && !isReadOnly;
  }
}
