package dev.apiarist.cli.access;

import dev.apiarist.cluster.DependencyException;
import dev.apiarist.cluster.Version;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A version of Apiarist without its patch and its build, such as 0.7. */
public record MinorVersion(int major, int minor) {
  private static final Pattern START = Pattern.compile("(\\d{1,6})\\.(\\d{1,6})");

  /** Reads a text such as {@code 0.7.0-SNAPSHOT+1a2b3c4d}; empty if it is no version. */
  public static Optional<MinorVersion> read(String text) {
    Matcher start = START.matcher(text);
    if (!start.lookingAt()) {
      return Optional.empty();
    }
    return Optional.of(
        new MinorVersion(Integer.parseInt(start.group(1)), Integer.parseInt(start.group(2))));
  }

  /**
   * Returns the version of a cluster's functions; empty if it cannot be read. A role that deploys
   * may read the tag. Only a stack's output has a version of 0.6 or earlier.
   */
  public static Optional<MinorVersion> of(Cluster cluster) {
    try {
      return cluster.aws().groupsWithoutWarmPools(cluster.name()).stream()
          .flatMap(it -> read(it.tags().getOrDefault(Version.TAG, "")).stream())
          .findFirst()
          .or(() -> read(cluster.stack().version()));
    } catch (CommandException | DependencyException unknown) {
      return Optional.empty();
    }
  }

  public boolean isAfter(MinorVersion other) {
    return major == other.major ? minor > other.minor : major > other.major;
  }

  @Override
  public String toString() {
    return major + "." + minor;
  }
}
