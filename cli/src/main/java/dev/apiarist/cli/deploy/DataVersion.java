package dev.apiarist.cli.deploy;

import dev.apiarist.cli.access.MinorVersion;

/**
 * The first version whose functions keep the disks of nodes, pin each single replica, and refuse
 * routes that leak.
 */
final class DataVersion {
  static final MinorVersion FIRST = new MinorVersion(0, 8);

  private DataVersion() {}

  /** An unknown version may be an earlier one. */
  static boolean isReachedBy(String version) {
    return MinorVersion.read(version).filter(it -> !FIRST.isAfter(it)).isPresent();
  }
}
