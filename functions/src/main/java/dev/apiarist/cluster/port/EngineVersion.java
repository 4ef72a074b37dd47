package dev.apiarist.cluster.port;

import dev.apiarist.cluster.Node;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A release of Docker Engine, without its patch number. */
public record EngineVersion(int major, int minor) implements Comparable<EngineVersion> {
  private static final Pattern SYNTAX = Pattern.compile("(\\d{1,4})\\.(\\d{1,4})(\\D.*)?");

  /**
   * The releases that added fields to the specification of services (moby {@code
   * daemon/cluster/convert}).
   */
  private static final List<EngineVersion> NEW_FIELDS =
      List.of(
          new EngineVersion(20, 10), // capabilities, ulimits, jobs
          new EngineVersion(23, 0), // cluster volumes
          new EngineVersion(25, 0), // seccomp, AppArmor, the start interval of health checks
          new EngineVersion(26, 1), // subpaths of volumes
          new EngineVersion(27, 0), // the OOM score, options of tmpfs mounts
          new EngineVersion(29, 0)); // swap

  /** Empty if the node has not reported a version, or that of a development build. */
  public static Optional<EngineVersion> of(Node node) {
    Matcher parts = SYNTAX.matcher(node.engineVersion());
    return parts.matches()
        ? Optional.of(
            new EngineVersion(Integer.parseInt(parts.group(1)), Integer.parseInt(parts.group(2))))
        : Optional.empty();
  }

  /**
   * Whether the other release has fields of services that this one does not know. Each major
   * release after the last known one is assumed to add some.
   */
  public boolean lacksFieldsOf(EngineVersion other) {
    return (other.major > major && other.major > NEW_FIELDS.getLast().major)
        || NEW_FIELDS.stream().anyMatch(it -> compareTo(it) < 0 && other.compareTo(it) >= 0);
  }

  @Override
  public int compareTo(EngineVersion other) {
    return Comparator.comparingInt(EngineVersion::major)
        .thenComparingInt(EngineVersion::minor)
        .compare(this, other);
  }

  @Override
  public String toString() {
    return major + "." + minor;
  }
}
