package dev.apiarist.cluster;

import dev.apiarist.settings.PackagedText;

/** The version of this build, from dev/version.sh. */
public final class Version {
  /** Shows the version on the managers' group, which every role that deploys stacks may read. */
  public static final String TAG = "apiarist:version";

  private Version() {}

  public static String current() {
    return PackagedText.of(Version.class, "version.txt").strip();
  }
}
