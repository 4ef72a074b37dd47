package dev.apiarist.cluster.use;

/** How full the file system of a mounted block volume is, as {@code df} shows it. */
public record VolumeSpace(int blocksPercent, int inodesPercent, long sizeMib) {
  private static final int NEARLY_FULL_PERCENT = 85;

  /** {@code df} leaves out ext4's journal and inode tables: 5% of 1 GiB, and 2.4% of 20 GiB. */
  private static final int MAX_OVERHEAD_PERCENT = 10;

  public int percent() {
    return Math.max(blocksPercent, inodesPercent);
  }

  public boolean isNearlyFull() {
    return percent() >= NEARLY_FULL_PERCENT;
  }

  /** Whether the file system leaves a part of a volume of this size unused. */
  public boolean isSmallerThan(int gibibytes) {
    return 100 * sizeMib < (100 - MAX_OVERHEAD_PERCENT) * 1024L * gibibytes;
  }

  public String describe() {
    return percent() + "% full" + (inodesPercent > blocksPercent ? ", counting inodes" : "");
  }
}
